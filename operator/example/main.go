// An example of an operator with its own custom resource. Each StreamingPlatform gets a Pravega deployment, which it owns.
//
//	kubectl apply -f operator/example/crd.yaml
//	go -C operator run ./example
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"time"

	"github.com/go-logr/logr/funcr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	crlog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/manager/signals"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"pravegagen.io/operator/internal/pravegagen" // In your module, import the repository's directory go.
)

const resources = `
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: %[1]q}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: %[1]q}
spec: {replicas: %[2]d}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: %[1]q}
`

// pauses states when to reconcile again. After PhaseDone, the next pass repairs the objects that were changed or deleted.
var pauses = map[pravegagen.Phase]time.Duration{pravegagen.PhaseWrite: time.Millisecond, pravegagen.PhaseWait: 2 * time.Second,
	pravegagen.PhaseDone: time.Minute, pravegagen.PhaseBlocked: time.Minute}

func newPlatform() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.com/v1", "kind": "StreamingPlatform"}}
}

// teamOverlay annotates the Service that applications connect to.
func teamOverlay(team string) func(json.RawMessage, []pravegagen.Overlay) (json.RawMessage, error) {
	return func(rendered json.RawMessage, _ []pravegagen.Overlay) (json.RawMessage, error) {
		var objects map[string]any
		if err := json.Unmarshal(rendered, &objects); err != nil {
			return nil, err
		}
		if err := unstructured.SetNestedField(objects, team, "controller", "service", "metadata", "annotations", "example.com/team"); err != nil {
			return nil, err
		}
		return json.Marshal(objects)
	}
}

type reconciler struct {
	api   *apiClient
	loops map[types.NamespacedName]*pravegagen.Loop // A Loop remembers its plan. After a restart, a new Loop plans again.
}

func (r *reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	platform := newPlatform()
	if err := r.api.Get(ctx, request.NamespacedName, platform); err != nil || platform.GetDeletionTimestamp() != nil {
		delete(r.loops, request.NamespacedName) // Kubernetes deletes the owned objects, and keeps the PVCs.
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	loop := r.loops[request.NamespacedName]
	if loop == nil {
		loop = &pravegagen.Loop{Client: r.api}
		r.loops[request.NamespacedName] = loop
	}
	team, _, _ := unstructured.NestedString(platform.Object, "spec", "team")
	bookies, _, _ := unstructured.NestedInt64(platform.Object, "spec", "bookies")
	loop.Inputs = []pravegagen.Input{{Data: fmt.Appendf(nil, resources, platform.GetName(), bookies)}}
	loop.Options = pravegagen.Options{Namespace: platform.GetNamespace(), Overlay: teamOverlay(team), MemoryLimit: 256 << 20,
		Owner: &pravegagen.Reference{APIVersion: platform.GetAPIVersion(), Kind: platform.GetKind(), Name: platform.GetName(), UID: string(platform.GetUID())}}

	step, err := loop.Step(ctx)
	if invalid := (*pravegagen.InvalidInputError)(nil); errors.As(err, &invalid) {
		step = &pravegagen.Result{Phase: pravegagen.PhaseBlocked, Message: invalid.Error()}
	} else if err != nil {
		return reconcile.Result{}, err
	}
	log.Printf("%s: %s, %d writes: %s", request, step.Phase, len(step.Writes), step.Message)
	return reconcile.Result{RequeueAfter: pauses[step.Phase]}, r.setStatus(ctx, platform, step)
}

func (r *reconciler) setStatus(ctx context.Context, platform *unstructured.Unstructured, step *pravegagen.Result) error {
	current, _, _ := unstructured.NestedStringMap(platform.Object, "status")
	if current["phase"] == string(step.Phase) && current["message"] == step.Message {
		return nil
	}
	before := platform.DeepCopy()
	platform.Object["status"] = map[string]any{"phase": string(step.Phase), "message": step.Message}
	return r.api.Status().Patch(ctx, platform, client.MergeFrom(before))
}

func run() error {
	crlog.SetLogger(funcr.New(func(_, line string) { log.Print(line) }, funcr.Options{}))
	cluster, err := config.GetConfig()
	if err != nil {
		return err
	}
	api, err := newAPIClient(cluster)
	if err != nil {
		return err
	}
	operator, err := manager.New(cluster, manager.Options{Metrics: server.Options{BindAddress: "0"}})
	if err != nil {
		return err
	}
	err = builder.ControllerManagedBy(operator).For(newPlatform()).Complete(&reconciler{api, map[types.NamespacedName]*pravegagen.Loop{}})
	if err != nil {
		return err
	}
	return operator.Start(signals.SetupSignalHandler())
}

func main() {
	flag.Parse() // controller-runtime registers --kubeconfig.
	if err := run(); err != nil {
		log.Fatal(err)
	}
}
