# What the API server of a training run answers, by the last part of the path: one cluster with one failed Machine.
others: &empty {metadata: &version {resourceVersion: "1"}, items: []}
remediations: *empty
configmaps: *empty
version: {}
fleet: &policy
  apiVersion: recovery.nephio.io/v1alpha1
  kind: ClusterPolicy
  metadata: {namespace: default, name: fleet, uid: a, generation: 1, resourceVersion: "1", creationTimestamp: &old "2026-01-01T00:00:00Z"}
  spec: {clusterSelector: {}, repository: nephio/mgmt}
clusterpolicies: {metadata: *version, items: [*policy]}
git-user-secret: {apiVersion: v1, kind: Secret, data: {username: YQ==, password: YQ==}}
edge-kubeconfig: {apiVersion: v1, kind: Secret, data: {value: KUBECONFIG}}
kube-system: {apiVersion: v1, kind: Namespace, metadata: {uid: b}}
cluster.x-k8s.io: {apiVersion: v1, kind: APIGroup, versions: [{version: v1beta1}]}
v1beta1:
  apiVersion: v1
  kind: APIResourceList
  resources:
  - {name: clusters, kind: Cluster, namespaced: true}
  - {name: machines, kind: Machine, namespaced: true}
  - {name: machinesets, kind: MachineSet, namespaced: true}
  - {name: machinehealthchecks, kind: MachineHealthCheck, namespaced: true}
clusters:
  metadata: *version
  items:
  - metadata: {namespace: default, name: edge, uid: c, creationTimestamp: *old}
    status:
      infrastructureReady: true
      controlPlaneReady: true
      conditions: &ready [{type: Ready, status: "True", lastTransitionTime: *old}]
machines:
  metadata: *version
  items:
  - metadata: {namespace: default, name: one, uid: d, creationTimestamp: *old, ownerReferences: &set [{kind: MachineSet, name: a, controller: true}]}
    spec: {clusterName: edge}
    status: {phase: Running, nodeRef: {name: one}, conditions: *ready}
  - metadata: {namespace: default, name: two, uid: e, creationTimestamp: *old, ownerReferences: *set}
    spec: {clusterName: edge}
    status: {phase: Failed, failureReason: UpdateError, lastUpdated: *old}
nodes:
  metadata: *version
  items:
  - metadata: {name: one, uid: f, creationTimestamp: *old}
    status: {conditions: *ready}
pods:
  metadata: *version
  items:
  - metadata: {namespace: default, name: one, uid: g, creationTimestamp: *old, labels: {app: a}}
    spec: {nodeName: one}
    status: {phase: Running, conditions: *ready, containerStatuses: [{name: a, ready: true, restartCount: 0, state: {running: {}}}]}
