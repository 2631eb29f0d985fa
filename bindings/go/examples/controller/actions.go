package controller

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"pravegagen"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// do performs an action and reports whether it is complete. The next action must not start until it is.
func (r *Reconciler) do(ctx context.Context, action pravegagen.Action) (bool, error) {
	if action.Operation == pravegagen.OpApply || action.Operation == pravegagen.OpChange {
		return true, r.apply(ctx, action)
	}
	if action.Operation == pravegagen.OpDelete && action.Object.Name == "" {
		return r.deleteAll(ctx, action)
	}
	object, err := r.get(ctx, action.Object)
	if apierrors.IsNotFound(err) {
		isGone := action.Operation == pravegagen.OpDelete || action.Operation == pravegagen.OpOrphan || action.Until == "deleted"
		return isGone || action.Operation == pravegagen.OpPatch && action.Object.UID == "", nil
	}
	if err != nil {
		return false, err
	}
	if uid := action.Object.UID; uid != "" && uid != string(object.GetUID()) {
		return false, nil // The object was recreated, so the step must be planned again.
	}
	switch action.Operation {
	case pravegagen.OpWait:
		return r.holds(ctx, object, action)
	case pravegagen.OpDelete:
		isDone := action.Wait != nil && !*action.Wait
		if action.Force {
			uid := object.GetUID()
			return isDone, client.IgnoreNotFound(r.Delete(ctx, object, client.GracePeriodSeconds(0), client.Preconditions{UID: &uid}))
		}
		return isDone, r.delete(ctx, object, metav1.DeletePropagationForeground)
	case pravegagen.OpOrphan:
		return false, r.delete(ctx, object, metav1.DeletePropagationOrphan)
	case pravegagen.OpScale:
		return r.scale(ctx, object, action.Replicas)
	case pravegagen.OpPatch:
		return true, r.Patch(ctx, object, client.RawPatch(types.MergePatchType, action.Patch))
	case pravegagen.OpLabel:
		patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"labels": action.Labels}})
		if err != nil {
			return false, err
		}
		return true, r.Patch(ctx, object, client.RawPatch(types.MergePatchType, patch))
	case pravegagen.OpReplacePods, pravegagen.OpDeleteBrokenPods:
		return r.replacePods(ctx, object, action)
	}
	return false, fmt.Errorf("this example operator does not support the action: %s", action.What)
}

func (r *Reconciler) get(ctx context.Context, reference pravegagen.Reference) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(reference.APIVersion)
	object.SetKind(reference.Kind)
	return object, r.Get(ctx, client.ObjectKey{Namespace: reference.Namespace, Name: reference.Name}, object)
}

// apply handles both OpApply and OpChange. This controller is the only field manager, so server-side apply removes the fields that a
// manifest no longer sets.
func (r *Reconciler) apply(ctx context.Context, action pravegagen.Action) error {
	for _, manifest := range action.Manifests {
		object := &unstructured.Unstructured{}
		if err := object.UnmarshalJSON(manifest); err != nil {
			return err
		}
		if action.Operation == pravegagen.OpChange {
			if err := r.keepReplicas(ctx, action.Object, object); err != nil {
				return err
			}
		}
		if err := r.applyAs(ctx, "pravegagen", object); err != nil {
			return fmt.Errorf("%s: %w", action.What, err)
		}
	}
	return nil
}

func (r *Reconciler) applyAs(ctx context.Context, owner client.FieldOwner, object *unstructured.Unstructured) error {
	return r.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), owner, client.ForceOwnership)
}

// keepReplicas transfers ownership of spec.replicas to the autoscaler when the manifest no longer sets it. Otherwise it would reset to
// 1.
func (r *Reconciler) keepReplicas(ctx context.Context, reference pravegagen.Reference, manifest *unstructured.Unstructured) error {
	if _, isSaid, _ := unstructured.NestedInt64(manifest.Object, "spec", "replicas"); isSaid {
		return nil
	}
	live, err := r.get(ctx, reference)
	replicas, isThere, _ := unstructured.NestedInt64(live.Object, "spec", "replicas")
	if err != nil || !isThere {
		return err
	}
	number := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"replicas": replicas}}}
	number.SetGroupVersionKind(live.GroupVersionKind())
	number.SetNamespace(live.GetNamespace())
	number.SetName(live.GetName())
	return r.applyAs(ctx, "autoscaler", number)
}

func (r *Reconciler) delete(ctx context.Context, object *unstructured.Unstructured, policy metav1.DeletionPropagation) error {
	if object.GetDeletionTimestamp() != nil {
		return nil
	}
	uid := object.GetUID()
	return client.IgnoreNotFound(r.Delete(ctx, object, client.PropagationPolicy(policy), client.Preconditions{UID: &uid}))
}

func (r *Reconciler) deleteAll(ctx context.Context, action pravegagen.Action) (bool, error) {
	kind := schema.FromAPIVersionAndKind(action.Object.APIVersion, action.Object.Kind)
	list, err := r.list(ctx, kind, client.InNamespace(action.Object.Namespace), client.MatchingLabels(action.Labels))
	for i := range list {
		err = errors.Join(err, r.delete(ctx, &list[i], metav1.DeletePropagationForeground))
	}
	return len(list) == 0, err
}

// scale removes one pod at a time.
func (r *Reconciler) scale(ctx context.Context, workload *unstructured.Unstructured, replicas int64) (bool, error) {
	wanted := number(workload, "spec", "replicas")
	if wanted <= replicas {
		return true, nil
	}
	if number(workload, "status", "replicas") > wanted {
		return false, nil
	}
	patch := fmt.Sprintf(`{"spec":{"replicas":%d}}`, wanted-1)
	return wanted-1 == replicas, r.Patch(ctx, workload, client.RawPatch(types.MergePatchType, []byte(patch)))
}

// holds reports whether the condition of a wait is met.
func (r *Reconciler) holds(ctx context.Context, object *unstructured.Unstructured, action pravegagen.Action) (bool, error) {
	switch action.Until {
	case "deleted":
		return false, nil
	case "Complete":
		if hasCondition(object, action.Failed) {
			return false, fmt.Errorf("%s/%s has failed", object.GetKind(), object.GetName())
		}
		return hasCondition(object, action.Until), nil
	case "Ready":
		return object.GetDeletionTimestamp() == nil && hasCondition(object, action.Until), nil
	case "replicas", "readyReplicas", "updatedReplicas":
		return number(object, "status", action.Until) == action.Replicas, nil
	case "rolledOut":
		wanted := number(object, "spec", "replicas")
		return isSeen(object) && number(object, "status", "replicas") == wanted && number(object, "status", "updatedReplicas") == wanted &&
			number(object, "status", "readyReplicas") == wanted, nil
	case "noneMissing":
		if action.Strict {
			return isSeen(object) && number(object, "status", "readyReplicas") >= action.Replicas, nil
		}
		if number(object, "status", "readyReplicas") == 0 {
			return true, nil
		}
		for i := range action.Replicas {
			pod, err := r.pod(ctx, object, i)
			if err != nil || !pod.isReady && !(pod.isNew && text(object, "status", "currentRevision") != text(object, "status", "updateRevision")) {
				return false, err
			}
		}
		return true, nil
	}
	return false, fmt.Errorf("this example operator does not support the action: %s", action.What)
}

func (r *Reconciler) replacePods(ctx context.Context, set *unstructured.Unstructured, action pravegagen.Action) (bool, error) {
	if !isSeen(set) {
		return false, nil
	}
	for i := range action.Replicas {
		if action.First > 0 {
			i = action.First - i
		}
		pod, err := r.pod(ctx, set, i)
		if err != nil {
			return false, err
		}
		isBroken := pod.object != nil && !pod.isNew && !pod.isReady
		switch {
		case action.Operation == pravegagen.OpDeleteBrokenPods && !isBroken, pod.isNew && pod.isReady:
			continue
		case pod.object != nil && !pod.isNew:
			return false, r.delete(ctx, pod.object, metav1.DeletePropagationBackground)
		default:
			return false, nil
		}
	}
	return true, nil
}

type pod struct {
	object  *unstructured.Unstructured // nil if the pod does not exist
	isNew   bool                       // true if the pod has the StatefulSet's latest revision
	isReady bool
}

func (r *Reconciler) pod(ctx context.Context, set *unstructured.Unstructured, ordinal int64) (pod, error) {
	object, err := r.get(ctx, pravegagen.Reference{APIVersion: "v1", Kind: "Pod", Namespace: set.GetNamespace(),
		Name: fmt.Sprintf("%s-%d", set.GetName(), ordinal)})
	if err != nil {
		return pod{}, client.IgnoreNotFound(err)
	}
	isNew := object.GetLabels()["controller-revision-hash"] == text(set, "status", "updateRevision")
	return pod{object, isNew, hasCondition(object, "Ready")}, nil
}

func isSeen(workload *unstructured.Unstructured) bool {
	return number(workload, "status", "observedGeneration") >= workload.GetGeneration()
}

func hasCondition(object *unstructured.Unstructured, name string) bool {
	conditions, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, one := range conditions {
		if condition, ok := one.(map[string]any); ok && condition["type"] == name && condition["status"] == "True" {
			return true
		}
	}
	return false
}

func number(object *unstructured.Unstructured, path ...string) int64 {
	found, _, _ := unstructured.NestedInt64(object.Object, path...)
	return found
}

func text(object *unstructured.Unstructured, path ...string) string {
	found, _, _ := unstructured.NestedString(object.Object, path...)
	return found
}
