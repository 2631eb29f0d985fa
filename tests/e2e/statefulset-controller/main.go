// Runs only the StatefulSet controller of the Kubernetes release in go.mod, with that release's default feature gates. The control-plane
// tests use it, because their other programs are older.
//
// Usage: statefulset-controller KUBECONFIG
package main

import (
	"context"
	"log"
	"os"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/kubernetes/pkg/controller/statefulset"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("Usage: statefulset-controller KUBECONFIG")
	}
	config, err := clientcmd.BuildConfigFromFlags("", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	config.QPS, config.Burst = 20, 30 // These are the defaults of kube-controller-manager.
	client, ctx := kubernetes.NewForConfigOrDie(config), context.Background()
	factory := informers.NewSharedInformerFactory(client, 0)
	core, apps := factory.Core().V1(), factory.Apps().V1()
	controller := statefulset.NewStatefulSetController(ctx, core.Pods(), apps.StatefulSets(), core.PersistentVolumeClaims(),
		apps.ControllerRevisions(), client)
	factory.Start(ctx.Done())
	controller.Run(ctx, 5)
}
