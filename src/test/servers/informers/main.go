// Keeps informers over the kinds that the operator watches, for the benchmark of a fleet: what a program in Go
// with client-go needs for the same clusters, without judging them.
//
//	informers KUBECONFIG...
package main

import (
	"fmt"
	"log"
	"net"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

func main() {
	forever := make(chan struct{})
	var factories []informers.SharedInformerFactory
	for _, kubeconfig := range os.Args[1:] {
		config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
		if err != nil {
			log.Fatal(err)
		}
		// Clients with the same certificates and dialer would share connections, as no two clusters can.
		config.Dial = (&net.Dialer{}).DialContext
		config.Timeout = 0
		factory := informers.NewSharedInformerFactoryWithOptions(
			kubernetes.NewForConfigOrDie(config), 0, informers.WithTransform(facts))
		watch(factory)
		factory.Start(forever)
		factories = append(factories, factory)
	}
	for _, factory := range factories {
		factory.WaitForCacheSync(forever)
	}
	fmt.Println("synced")
	time.Sleep(24 * time.Hour)
}

func watch(factory informers.SharedInformerFactory) {
	core, apps := factory.Core().V1(), factory.Apps().V1()
	core.Nodes().Informer()
	core.Pods().Informer()
	core.PersistentVolumes().Informer()
	apps.Deployments().Informer()
	apps.StatefulSets().Informer()
	apps.DaemonSets().Informer()
	apps.ReplicaSets().Informer()
	apps.ControllerRevisions().Informer()
	factory.Batch().V1().Jobs().Informer()
	factory.Policy().V1().PodDisruptionBudgets().Informer()
	factory.Coordination().V1().Leases().Informer()
}

// facts drops what the operator does not keep either.
func facts(object any) (any, error) {
	if accessor, err := meta.Accessor(object); err == nil {
		accessor.SetManagedFields(nil)
	}
	pod, ok := object.(*corev1.Pod)
	if !ok {
		return object, nil
	}
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID, ResourceVersion: pod.ResourceVersion,
			Labels: pod.Labels, OwnerReferences: pod.OwnerReferences, CreationTimestamp: pod.CreationTimestamp,
		},
		Spec:   corev1.PodSpec{NodeName: pod.Spec.NodeName},
		Status: pod.Status,
	}, nil
}
