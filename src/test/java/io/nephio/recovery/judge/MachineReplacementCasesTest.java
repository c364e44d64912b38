package io.nephio.recovery.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.ClusterObjects;
import io.nephio.recovery.observe.ClusterObjects.Contract;
import io.nephio.recovery.plan.Plan;
import io.nephio.recovery.plan.TestPlans;
import io.nephio.recovery.plan.TestPolicies;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cases that the tests of Cluster API's MachineHealthCheck distinguish, and those in which
 * a Machine that looks dead must not be replaced, in both contracts.
 *
 * <p>Objects of v1beta1 without a condition of v1beta2 come from Cluster API 1.8. Where it decides
 * otherwise than later versions, its decision comes first, before a slash.
 *
 * <p>Its pods were not read, unless a line says so. A line is: name | changes to a healthy cluster
 * | changes to the default policy | findings | decisions. The default thresholds are 20m to start,
 * 5m not Ready, 15m of pressure, 1h to delete, and a longInterval of 5m.
 */
class MachineReplacementCasesTest {
  private static final String CASES =
      """
      starts | w1 without Node; w1 since 9m | | |
      has a while to go | w1 without Node; w1 since 19m | | MachineNotRunning w1 Pending |
      took too long | w1 without Node; w1 since 20m | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      may take longer | w1 without Node; w1 since 20m | machineStartupTimeout: '30m' | MachineNotRunning w1 Pending |
      its infrastructure came late | w1 without Node; w1 InfrastructureReady=True@5m | | |
      its infrastructure never came | w1 without Node; w1 InfrastructureReady=False@47h | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      the cluster's infrastructure came late | w1 without Node; c InfrastructureReady=True@5m | | |
      the cluster's infrastructure went | w1 without Node; c InfrastructureReady=False@1m | | InfraUnready c Due | Manual None c
      nobody knows of the infrastructure | w1 without Node; c InfrastructureReady=Unknown@1m | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      the control plane came late | w1 without Node; c ControlPlaneInitialized=True@5m | | |
      the control plane came late and a member takes too long | cp1 without Node; c ControlPlaneInitialized=True@5m | | MachineNotRunning cp1 Due | Propose ReplaceMachine cp1
      failed at its start | w1 without Node; w1 since 5m; w1 failure CreateError | | MachineFailed w1 Due | Propose ReplaceMachine w1
      its template is wrong | w1 without Node; w1 since 5m; w1 failure InvalidConfiguration | | MachineFailed w1 Due | Manual None w1
      failed with a reason | w1 failure UpdateError | | MachineFailed w1 Due | Propose ReplaceMachine w1
      failed with a message alone | w1 message gone | | MachineFailed w1 Due | Propose ReplaceMachine w1
      failed by its phase alone | w1 phase Failed | | MachineFailed w1 Due | Propose ReplaceMachine w1
      its phase is odd | w1 phase Provisioning | | |
      its infrastructure is ready no more | w1 InfrastructureReady=False@1h | | |
      its infrastructure was deleted | w1 InfrastructureReady=False@1h/ObjectDeleted | | MachineFailed w1 Due | Propose ReplaceMachine w1
      its infrastructure exists no more | w1 InfrastructureReady=False@1h/ObjectDoesNotExist | | MachineFailed w1 Due | Propose ReplaceMachine w1
      its infrastructure does not exist yet | w1 without Node; w1 since 5m; w1 InfrastructureReady=False@5m/ObjectDoesNotExist | | |
      its infrastructure never existed | w1 without Node; w1 since 25m; w1 InfrastructureReady=False@25m/ObjectDoesNotExist | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      failed and goes | w1 failure UpdateError; w1 deleted 5m | | |
      failed and paused | w1 failure UpdateError; w1 paused | | MachineFailed w1 Due | Defer ReplaceMachine w1
      failed and to be left alone | w1 failure UpdateError; w1 annotated cluster.x-k8s.io/skip-remediation | | MachineFailed w1 Due | Defer ReplaceMachine w1
      failed and first to go | w1 failure UpdateError; w1 annotated cluster.x-k8s.io/delete-machine | | MachineFailed w1 Due | Defer ReplaceMachine w1
      failed in a paused cluster | w1 failure UpdateError; c paused | | |
      failed in a cluster paused by its spec | w1 failure UpdateError; c suspended | | |
      failed in a cluster that goes | w1 failure UpdateError; c deleted | | |
      failed and nobody would make a new one | w1 failure UpdateError; w1 without controller | | MachineFailed w1 Due | Manual None w1
      being deleted | w1 deleted 59m | | |
      deleted for too long | w1 deleted 60m | | MachineDeletionStuck w1 Due | Manual None w1
      may be deleted longer | w1 deleted 60m | machineDeletionTimeout: '2h' | |
      silent for a moment | node w1 Ready=Unknown@4m59s | | NodeNotReady w1 Pending |
      silent for long | node w1 Ready=Unknown@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      may be silent longer | node w1 Ready=Unknown@5m | nodeNotReadyThreshold: '6m' | NodeNotReady w1 Pending |
      not Ready for a moment | node w1 Ready=False@4m59s | | NodeNotReady w1 Pending |
      not Ready for long | node w1 Ready=False@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      says nothing of itself | node w1 mute | | |
      Ready again | node w1 Ready=True@1s | | |
      under pressure for a while | node w1 MemoryPressure=True@14m59s | | NodePressure w1 Pending |
      under pressure for long, its pods not looked at | node w1 MemoryPressure=True@15m | | NodePressure w1 Due | Manual None w1
      nobody knows of pressure | node w1 MemoryPressure=Unknown@1h | | |
      under pressure, and the policy minds it sooner | node w1 DiskPressure=True@5m | unhealthyNodeConditions: [{type: 'DiskPressure', status: 'True', timeoutSeconds: 300}] | NodePressure w1 Due | Manual None w1
      under pressure, and the policy minds none | node w1 DiskPressure=True@1h | unhealthyNodeConditions: [] | |
      its kernel hangs | node w1 KernelDeadlock=True@15m; pods read | | NodeUnhealthy w1 Due | Propose ReplaceNode w1
      its kernel hangs, and a check will see to it | node w1 KernelDeadlock=True@1h; check KernelDeadlock=True@58m; pods read | | NodeUnhealthy w1 Due | Defer ReplaceNode w1
      its kernel hangs for a while | node w1 KernelDeadlock=True@14m | | NodeUnhealthy w1 Pending |
      its kernel does not hang | node w1 KernelDeadlock=False@1h | | |
      its filesystem is read-only | node w1 ReadonlyFilesystem=True@1h; pods read | | NodeUnhealthy w1 Due | Propose ReplaceNode w1
      its filesystem is read-only, and nobody knows what runs on its host | w1 metal3 h; node w1 ReadonlyFilesystem=True@1h | | NodeUnhealthy w1 Due | Manual None w1
      its filesystem is read-only, and hosts are not rebooted | w1 metal3 h; node w1 ReadonlyFilesystem=True@1h; pods read | rebootFirst: 'Never' | NodeUnhealthy w1 Due | Propose ReplaceNode w1
      the kernel of a member hangs | node cp1 KernelDeadlock=True@1h | | NodeUnhealthy cp1 Due | Propose ReplaceMachine cp1
      the kernels of most hang | node w1 KernelDeadlock=True@1h; node w2 KernelDeadlock=True@1h | | NodeUnhealthy w1 Due, NodeUnhealthy w2 Due | Manual None md
      its kernel hangs, and it is under pressure | node w1 KernelDeadlock=True@1h; node w1 DiskPressure=True@2h; pods read | | NodeUnhealthy w1 Due, NodePressure w1 Due | Propose ReplaceNode w1
      its clock is wrong | node w1 NTPProblem=True@1h | | |
      its clock is wrong, and the policy minds | node w1 NTPProblem=True@1h | unhealthyNodeConditions: [{type: 'NTPProblem', status: 'True', timeoutSeconds: 60}] | NodeProblem w1 Due | Manual None w1
      its clock is wrong for a moment, and the policy minds | node w1 NTPProblem=True@30s | unhealthyNodeConditions: [{type: 'NTPProblem', status: 'True', timeoutSeconds: 60}] | NodeProblem w1 Pending |
      it is a voter of etcd | node w1 EtcdIsVoter=True@1h | | |
      silent, and the policy waits longer | node w1 Ready=Unknown@6m | unhealthyNodeConditions: [{type: 'Ready', status: 'Unknown', timeoutSeconds: 600}] | NodeNotReady w1 Pending |
      not Ready, and the policy waits longer for silent ones | node w1 Ready=False@6m | unhealthyNodeConditions: [{type: 'Ready', status: 'Unknown', timeoutSeconds: 600}] | NodeNotReady w1 Due | Propose ReplaceNode w1
      silent for a moment, under pressure for long | node w1 Ready=Unknown@4m; node w1 DiskPressure=True@1h | | NodeNotReady w1 Pending |
      a condition that only a health check knows | node w1 NTPProblem=True@1h; check NTPProblem=True@5m | | |
      its Node is gone | node w1 gone | | MachineNodeMissing w1 Due | Propose ReplaceMachine w1
      the Node of a young one is gone | node w1 gone; w1 since 5m | | MachineNodeMissing w1 Pending |
      its Node went with it | node w1 gone; w1 deleted 5m | | |
      its Node falls silent while it goes | node w1 Ready=Unknown@1h; w1 deleted 5m | | |
      marked to be remediated, and well | w1 annotated cluster.x-k8s.io/remediate-machine; check Ready=Unknown@5m | | |
      marked to be remediated, and nobody looks | w1 annotated cluster.x-k8s.io/remediate-machine; w1 failure UpdateError | | MachineFailed w1 Due | Propose ReplaceMachine w1
      a check will see to it | node w1 Ready=Unknown@6m; check Ready=Unknown@5m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a check should have seen to it | node w1 Ready=Unknown@10m; check Ready=Unknown@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check is more patient | node w1 Ready=Unknown@6m; check Ready=Unknown@30m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a check looks for another status | node w1 Ready=Unknown@6m; check Ready=False@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check has a time for each status | node w1 Ready=False@12m; check Ready=Unknown@30m; check Ready=False@10m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a check has a time for each status, and the other's is over | node w1 Ready=False@30m; check Ready=Unknown@30m; check Ready=False@10m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check looks for another condition | node w1 Ready=Unknown@6m; check DiskPressure=True@1m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check looks at the Machine | node w1 Ready=Unknown@6m; w1 NodeHealthy=Unknown@6m; check machine NodeHealthy=Unknown@5m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a check is for others | node w1 Ready=Unknown@6m; check Ready=Unknown@5m; check selects b | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check is our own | node w1 Ready=Unknown@6m; check Ready=Unknown@5m; check approves | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check is short-circuited | node w1 Ready=Unknown@6m; check Ready=Unknown@5m; check short-circuited | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check has marked it and is short-circuited | node w1 Ready=Unknown@6m; w1 HealthCheckSucceeded=False@1m; check Ready=Unknown@5m; check short-circuited | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check has marked it | node w1 Ready=Unknown@12m; w1 HealthCheckSucceeded=False@4m; check Ready=Unknown@5m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a check has marked it and nothing came of it | node w1 Ready=Unknown@12m; w1 HealthCheckSucceeded=False@5m; check Ready=Unknown@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check has marked it well | node w1 Ready=Unknown@12m; w1 HealthCheckSucceeded=True@1m; check Ready=Unknown@5m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check is paused | node w1 Ready=Unknown@6m; check Ready=Unknown@5m; check paused | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check is being deleted | node w1 Ready=Unknown@6m; check Ready=Unknown@5m; check deleted | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a check waits ten minutes for a Node if it says nothing | w1 without Node; w1 since 24m; check Ready=Unknown@5m | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      a check waits as long for a Node | w1 without Node; w1 since 24m; check starts 20m | | MachineNotRunning w1 Due | Defer ReplaceMachine w1
      a check waits for a Node for ever | w1 without Node; w1 since 24m; check starts 0s | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      a check sees that the Node is gone | node w1 gone; check Ready=Unknown@5m | | MachineNodeMissing w1 Due | Defer ReplaceMachine w1
      a check saw long ago that the Node is gone | node w1 gone; w1 NodeHealthy=False@6m; check Ready=Unknown@5m | | MachineNodeMissing w1 Due | Propose ReplaceMachine w1
      too many at once | w1 failure UpdateError; w2 failure UpdateError | | MachineFailed w1 Due, MachineFailed w2 Due | Manual None md
      not too many by policy | w1 failure UpdateError; w2 failure UpdateError | maxUnhealthy: '70%' | MachineFailed w1 Due, MachineFailed w2 Due | Propose ReplaceMachine w1, Propose ReplaceMachine w2
      a number instead of a share | w1 failure UpdateError; w2 failure UpdateError | maxUnhealthy: 1 | MachineFailed w1 Due, MachineFailed w2 Due | Manual None c
      one that goes counts as well | w1 failure UpdateError; w2 deleted 5m | | MachineFailed w1 Due | Manual None md
      a paused deployment | w1 failure UpdateError; md paused | | MachineFailed w1 Due | Defer ReplaceMachine w1
      a deployment paused by its spec | w1 failure UpdateError; md suspended | | MachineFailed w1 Due | Defer ReplaceMachine w1
      a paused set | w1 failure UpdateError; ms paused | | MachineFailed w1 Due | Defer ReplaceMachine w1
      an old one in a rollout | w1 failure UpdateError; md rolling; w1 UpToDate=False@1h | | MachineFailed w1 Due | Defer ReplaceMachine w1
      a new one in a rollout | w1 failure UpdateError; md rolling; w1 UpToDate=True@1h | | MachineFailed w1 Due | Propose ReplaceMachine w1
      an old one in a rollout that waits for its deletion | w1 failure UpdateError; md rolling; md on-delete; w1 UpToDate=False@1h | | MachineFailed w1 Due | Propose ReplaceMachine w1
      an old set that makes none, its deployment does | w1 failure UpdateError; md on-delete; ms annotated cluster.x-k8s.io/disable-machine-create true | | MachineFailed w1 Due | Propose ReplaceMachine w1
      a set of its own that makes none | w1 failure UpdateError; w1 without deployment; ms annotated cluster.x-k8s.io/disable-machine-create true | | MachineFailed w1 Due | Defer ReplaceMachine w1
      a set of its own that makes some | w1 failure UpdateError; w1 without deployment; ms annotated cluster.x-k8s.io/disable-machine-create false | | MachineFailed w1 Due | Propose ReplaceMachine w1
      its Node is down while it is updated in place | node w1 Ready=False@10m; w1 Updating=True@19m | | |
      its Node is down, and the update does not end | node w1 Ready=False@10m; w1 Updating=True@20m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      updated in place | w1 failure UpdateError; w1 Updating=True@1m | | MachineFailed w1 Due | Defer ReplaceMachine w1
      a member fell silent | node cp1 Ready=Unknown@6m; kcp ready 2 | | ControlPlaneUnhealthy kcp Pending, NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      a member fell silent and another is not known to be well | node cp1 Ready=Unknown@6m; kcp ready 2; cp2 EtcdMemberHealthy=Unknown@1m | | ControlPlaneUnhealthy kcp Pending, NodeNotReady cp1 Due | Manual None cp1
      a member fell silent and another starts | node cp1 Ready=Unknown@6m; kcp ready 2; cp2 without Node; cp2 since 5m | | NodeNotReady cp1 Due | Defer ReplaceMachine cp1
      a sick member holds up a rollout | node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; kcp rolling | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      a new member holds up a rollout | node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; kcp rolling; cp1 UpToDate=True@1h | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      a member whose parts are well does not hold up a rollout | node cp1 Ready=False@6m; kcp rolling | | NodeNotReady cp1 Due | Defer ReplaceMachine cp1
      the parts of a member are sick, its Node is well, in a rollout | cp1 APIServerPodHealthy=False@1h; kcp ControlPlaneComponentsHealthy=False@1h; kcp rolling | | ControlPlaneUnhealthy kcp Due | Propose ReplaceMachine cp1
      they are sick for a moment in a rollout | cp1 APIServerPodHealthy=False@9m; kcp ControlPlaneComponentsHealthy=False@9m; kcp rolling | | ControlPlaneUnhealthy kcp Pending |
      they are sick while a rollout makes another member | cp1 APIServerPodHealthy=False@1h; kcp ControlPlaneComponentsHealthy=False@1h; kcp rolling; cp2 without Node; cp2 since 5m | | |
      one of two members fell silent | node cp1 Ready=Unknown@6m; kcp ready 1; cp3 gone | | ControlPlaneUnhealthy kcp Pending, NodeNotReady cp1 Due | Defer ReplaceMachine cp1
      two of three members fell silent beside an external etcd | node cp1 Ready=Unknown@6m; node cp2 Ready=Unknown@6m; kcp external-etcd | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Defer ReplaceMachine cp1, Defer ReplaceMachine cp2
      one of three members fell silent beside an external etcd | node cp1 Ready=Unknown@6m; kcp external-etcd | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      two of three run, and one of them fails in part | node cp1 Ready=Unknown@6m; cp2 SchedulerPodHealthy=False@6m | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      a member failed | cp1 failure UpdateError | | MachineFailed cp1 Due | Propose ReplaceMachine cp1
      a member fails, and another is dead though etcd lists it as healthy | cp1 APIServerPodHealthy=False@2h; kcp ControlPlaneComponentsHealthy=False@2h; node cp2 Ready=Unknown@1h | | ControlPlaneUnhealthy kcp Due, NodeNotReady cp2 Due | Propose ReplaceMachine cp2
      a member fails, and all others live | cp1 APIServerPodHealthy=False@2h; kcp ControlPlaneComponentsHealthy=False@2h | | ControlPlaneUnhealthy kcp Due | Propose ReplaceMachine cp1
      two members are dead though etcd lists them as healthy | node cp1 Ready=Unknown@1h; node cp2 Ready=Unknown@1h | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Manual None kcp
      the control plane is being upgraded | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.29.4; md version v1.29.4 | | NodeNotReady w1 Due | Defer ReplaceNode w1
      the control plane has been upgraded | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.0 | | NodeNotReady w1 Due | Propose ReplaceNode w1
      nobody knows whether it is being upgraded | node w1 Ready=Unknown@1h; kcp version v1.30.1; md version v1.30.1 | | NodeNotReady w1 Due | Propose ReplaceNode w1
      kubeadm of the workers is older | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.29.4 | | NodeNotReady w1 Due | Defer ReplaceNode w1
      kubeadm of the workers is older, and people accept that | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.29.4; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks KubeadmVersionSkew | | NodeNotReady w1 Due | Propose ReplaceNode w1
      the workers are too old | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.26.4; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks KubeadmVersionSkew | | NodeNotReady w1 Due | Defer ReplaceNode w1
      the workers are old enough | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.27.4; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks KubeadmVersionSkew | | NodeNotReady w1 Due | Propose ReplaceNode w1
      the workers are ahead | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.31.0; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks KubeadmVersionSkew | | NodeNotReady w1 Due | Defer ReplaceNode w1
      people accept everything | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.29.4; md version v1.20.0; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks All | | NodeNotReady w1 Due | Propose ReplaceNode w1
      kubeadm of the workers is older, and 1.8 does not check | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.29.4; md Available=True@47h | | NodeNotReady w1 Due | Propose ReplaceNode w1 / Defer ReplaceNode w1
      kubeadm of the workers is older, and 1.9 checks | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.30.1; md version v1.29.4; md Available=True@47h; md Deleting=False@47h | | NodeNotReady w1 Due | Defer ReplaceNode w1
      the control plane is being upgraded, and 1.8 does not check | node w1 Ready=Unknown@1h; kcp version v1.30.1; kcp runs v1.29.4; md version v1.29.4; md Available=True@47h | | NodeNotReady w1 Due | Propose ReplaceNode w1 / Defer ReplaceNode w1
      a patch behind in a topology | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.30.1; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.0 | | NodeNotReady w1 Due | Defer ReplaceNode w1
      a patch behind in a topology, and 1.8 does not mind | node w1 Ready=Unknown@1h; c topology v1.30.1; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.0 | | NodeNotReady w1 Due | Propose ReplaceNode w1 / Defer ReplaceNode w1
      a patch behind in a topology, and people accept that | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.30.1; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.0; md annotated machineset.cluster.x-k8s.io/skip-preflight-checks ControlPlaneVersionSkew | | NodeNotReady w1 Due | Propose ReplaceNode w1
      all has the version of the topology | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.30.1; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.1 | | NodeNotReady w1 Due | Propose ReplaceNode w1
      the topology's version has not reached the control plane | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.31.0; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.1 | | NodeNotReady w1 Due | Defer ReplaceNode w1
      the control plane has no version | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.31.0; md version v1.31.0 | | NodeNotReady w1 Due | Propose ReplaceNode w1
      the control plane has reached the first of two steps | node w1 Ready=Unknown@1h; c Deleting=False@47h; c topology v1.31.0; c annotated topology.internal.cluster.x-k8s.io/upgrade-step v1.30.1; kcp version v1.30.1; kcp runs v1.30.1; md version v1.30.1 | | NodeNotReady w1 Due | Propose ReplaceNode w1
      a member fell silent before the topology's version came | node cp1 Ready=Unknown@6m; c Deleting=False@47h; c topology v1.31.0; kcp version v1.30.1 | | NodeNotReady cp1 Due | Defer ReplaceMachine cp1
      a member fell silent before the topology's version came, and 1.8 does not mind | node cp1 Ready=Unknown@6m; c topology v1.31.0; kcp version v1.30.1 | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1 / Defer ReplaceMachine cp1
      a member fell silent after the topology's version came | node cp1 Ready=Unknown@6m; c Deleting=False@47h; c topology v1.30.1; kcp version v1.30.1 | | NodeNotReady cp1 Due | Propose ReplaceMachine cp1
      Cluster API does not reach the cluster | node w1 Ready=Unknown@1h; c RemoteConnectionProbe=False@1m | | NodeNotReady w1 Due | Defer ReplaceNode w1
      Cluster API reaches the cluster | node w1 Ready=Unknown@1h; c RemoteConnectionProbe=True@1m | | NodeNotReady w1 Due | Propose ReplaceNode w1
      Cluster API says so of the Machine alone | node w1 Ready=Unknown@1h; w1 NodeHealthy=Unknown@1m/ConnectionDown | | NodeNotReady w1 Due | Defer ReplaceNode w1
      its host runs under another name | node w1 Ready=Unknown@1h; w1 host a; node new host:a | | NodeNotReady w1 Due | Manual None w1
      its host runs under another name, as its UUID tells | node w1 Ready=Unknown@1h; node w1 uuid:u; node new uuid:U | | NodeNotReady w1 Due | Manual None w1
      a vendor gives all hosts one UUID | node w1 Ready=Unknown@1h; node w1 uuid:u; node w1 host:a; node new uuid:u; node new host:b | | NodeNotReady w1 Due | Propose ReplaceNode w1
      another Machine has the same UUID | node w1 Ready=Unknown@1h; node w1 uuid:u; node w2 uuid:u | | NodeNotReady w1 Due | Propose ReplaceNode w1
      its host is dead under both names | node w1 Ready=Unknown@1h; w1 host a; node new host:a; node new Ready=Unknown@1h | | NodeNotReady new Due, NodeNotReady w1 Due | Manual None new, Propose ReplaceNode w1
      its Node is gone, its host runs under another name | node w1 gone; w1 host a; node new host:a | | MachineNodeMissing w1 Due | Manual None w1
      another fails while its host runs under another name | node w1 Ready=Unknown@1h; w1 host a; node new host:a; node w2 Ready=Unknown@1h | | NodeNotReady w1 Due, NodeNotReady w2 Due | Manual None w1, Propose ReplaceNode w2
      its Node is there and not linked | w1 without Node; w1 since 1h; w1 host a; node new host:a | | MachineNotRunning w1 Due | Manual None w1
      its Node has just come and is not linked | w1 without Node; w1 since 1h; w1 host a; node new host:a; node new Ready=False@1m | | NodeNotReady new Pending |
      its Node is dead and was never linked | w1 without Node; w1 since 1h; w1 host a; node new host:a; node new Ready=False@1h | | NodeNotReady new Due | Propose ReplaceNode new
      one deletion is stuck, and another fails | w1 deleted 9h; node w2 Ready=Unknown@1h | | MachineDeletionStuck w1 Due, NodeNotReady w2 Due | Manual None w1, Propose ReplaceNode w2
      one is being deleted, and another fails | w1 deleted 5m; node w2 Ready=Unknown@1h | | NodeNotReady w2 Due | Manual None md
      the only etcd of Rancher | node w1 Ready=Unknown@1h; w1 labelled rke.cattle.io/etcd-role true | | NodeNotReady w1 Due | Manual None w1
      a control plane of Rancher | node w1 Ready=Unknown@1h; w1 labelled rke.cattle.io/control-plane-role true | | NodeNotReady w1 Due | Manual None w1
      a worker of Rancher | node w1 Ready=Unknown@1h; w1 labelled rke.cattle.io/worker-role true; w2 labelled rke.cattle.io/etcd-role true | | NodeNotReady w1 Due | Propose ReplaceNode w1
      its Node runs etcd | node w1 Ready=Unknown@1h; node w1 role:etcd | | NodeNotReady w1 Due | Manual None w1
      its Node runs a control plane | node w1 Ready=Unknown@1h; node w1 role:control-plane | | NodeNotReady w1 Due | Manual None w1
      its Node is a worker | node w1 Ready=Unknown@1h; node w1 role:worker | | NodeNotReady w1 Due | Propose ReplaceNode w1
      one of three members on hosts is silent | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m | | NodeNotReady cp1 Due | Propose RebootMachine cp1
      two of three are silent, and the API server answers | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Manual None kcp
      all three are silent, and the API server answers | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m; cp3 metal3 hcp3; node cp3 Ready=Unknown@6m; cp3 APIServerPodHealthy=Unknown@6m; cp3 EtcdPodHealthy=Unknown@6m | maxUnhealthy: 3 | NodeNotReady cp1 Due, NodeNotReady cp2 Due, NodeNotReady cp3 Due | Manual None kcp
      one of three is silent, and etcd of another has ended | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=False@6m | | NodeNotReady cp1 Due | Manual None cp1
      one of three is silent with an ended etcd, and another is silent | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=False@6m/PodFailed; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Propose RebootMachine cp1, Manual None cp2
      one of three is silent with an etcd that waits for its probes, and another is silent | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=False@6m/PodProvisioning; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Manual None kcp
      two are silent with an ended etcd, which cannot be while the API server answers | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=False@6m/PodFailed; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=False@6m/PodFailed | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Manual None kcp
      one of two members on hosts is silent | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp3 gone | | NodeNotReady cp1 Due | Manual None cp1
      two of three on hosts are silent beside an external etcd | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp2 metal3 hcp2; node cp2 Ready=Unknown@6m; cp2 APIServerPodHealthy=Unknown@6m; cp2 EtcdPodHealthy=Unknown@6m; kcp external-etcd | | NodeNotReady cp1 Due, NodeNotReady cp2 Due | Propose RebootMachine cp1, Defer RebootMachine cp2
      one of three is silent, and another goes | cp1 metal3 hcp1; node cp1 Ready=Unknown@6m; cp1 APIServerPodHealthy=Unknown@6m; cp1 EtcdPodHealthy=Unknown@6m; cp2 deleted 5m | | NodeNotReady cp1 Due | Defer RebootMachine cp1
      the only etcd of Rancher on a host, in a pool of workers | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/etcd-role true; w1 labelled rke.cattle.io/worker-role true; w2 labelled rke.cattle.io/control-plane-role true | | NodeNotReady w1 Due | Manual None w1
      the same, as its Nodes tell | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; node w1 role:etcd; node w2 role:control-plane; node w3 role:control-plane | | NodeNotReady w1 Due | Manual None w1
      one of three etcds of Rancher | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/etcd-role true; w1 labelled rke.cattle.io/worker-role true; w2 labelled rke.cattle.io/etcd-role true; w2 labelled rke.cattle.io/control-plane-role true; w3 labelled rke.cattle.io/etcd-role true | | NodeNotReady w1 Due | Propose RebootMachine w1
      one of two etcds of Rancher | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/etcd-role true; w1 labelled rke.cattle.io/worker-role true; w2 labelled rke.cattle.io/etcd-role true; w2 labelled rke.cattle.io/control-plane-role true | | NodeNotReady w1 Due | Manual None w1
      the only API server of Rancher | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/control-plane-role true; w2 labelled rke.cattle.io/etcd-role true | | NodeNotReady w1 Due | Manual None w1
      one of two API servers of Rancher | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/control-plane-role true; w2 labelled rke.cattle.io/control-plane-role true; w3 labelled rke.cattle.io/etcd-role true | | NodeNotReady w1 Due | Propose RebootMachine w1
      a worker of Rancher on a host | w1 metal3 h; node w1 Ready=Unknown@6m; kcp gone; cp1 gone; cp2 gone; cp3 gone; w1 labelled rke.cattle.io/worker-role true; w2 labelled rke.cattle.io/etcd-role true; w2 labelled rke.cattle.io/control-plane-role true | | NodeNotReady w1 Due | Propose RebootMachine w1
      etcd of EKS Anywhere never becomes a Node | w1 without Node; w1 labelled cluster.x-k8s.io/etcd-cluster c-etcd | | |
      another Machine never became a Node | w1 without Node | | MachineNotRunning w1 Due | Propose ReplaceMachine w1
      it does not count as a healthy one | w1 labelled cluster.x-k8s.io/etcd-cluster c-etcd; w2 failure UpdateError; w3 failure UpdateError | maxUnhealthy: '70%' | MachineFailed w2 Due, MachineFailed w3 Due | Manual None md
      a member failed of one never initialized | cp1 failure UpdateError; kcp uninitialized | | ControlPlaneUnhealthy kcp Due, MachineFailed cp1 Due | Manual None cp1
      """;

  static Stream<Arguments> cases() {
    return CASES
        .lines()
        .flatMap(
            line ->
                Stream.of(Contract.values())
                    .map(contract -> Arguments.of(contract, line.split("\\|", -1))));
  }

  private static Cluster cluster(Contract contract, String changes) {
    String read = "; pods read";
    Cluster cluster = ClusterObjects.of(contract, changes.replace(read, ""));
    return changes.contains(read)
        ? cluster.withResources(cluster.clusterApi(), FleetSample.contents().contents())
        : cluster;
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("cases")
  void isDecided(Contract contract, String[] line) {
    Plan plan =
        TestPlans.plan(
            TestPolicies.policy(line[2].strip()),
            new Fleet(List.of(cluster(contract, line[1]))),
            Ledger.empty(),
            FleetSample.NOW);

    assertThat(findings(plan)).as(line[0]).isEqualTo(line[3].strip());
    String[] decided = line[4].strip().split(" / ", -1);
    assertThat(decisions(plan))
        .as(line[0])
        .isEqualTo(decided[contract == Contract.V1BETA1 ? 0 : decided.length - 1]);
  }

  private static String findings(Plan plan) {
    return plan.findings().stream()
        .map(
            v ->
                v.finding().reason()
                    + " "
                    + v.finding().object().name()
                    + (v.due() ? " Due" : " Pending"))
        .collect(Collectors.joining(", "));
  }

  private static String decisions(Plan plan) {
    return plan.decisions().stream()
        .map(
            d ->
                d.getClass().getSimpleName()
                    + " "
                    + d.plannedAction().action()
                    + " "
                    + d.plannedAction().target().name())
        .collect(Collectors.joining(", "));
  }
}
