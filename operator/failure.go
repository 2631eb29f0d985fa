package main

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

const (
	failureReason = "ReconcileFailed"
	silentRetries = 3 // This many consecutive passes can fail before the status reports it.
)

// passError returns why a pass has not reached the groups of its namespace, or nil.
func passError(namespace string, outcomes []pravegagen.Outcome, err error) error {
	if err == nil && len(outcomes) == 1 && outcomes[0].ID == "Namespace/"+namespace {
		return errors.New(outcomes[0].Message)
	}
	return err
}

// reportFailure marks the custom resources of a namespace as stalled. The library cannot do that, because it is the part that has failed.
func (o *operator) reportFailure(ctx context.Context, namespace string, cause error) error {
	line, _, _ := strings.Cut(cause.Error(), "\n")
	message := "The operator cannot reconcile this namespace, and keeps trying: " + line
	resources, err := o.storedResources(ctx, namespace)
	for _, resource := range resources {
		err = errors.Join(err, o.markStalled(ctx, resource, message))
	}
	return errors.Join(err, o.reportToFlux(ctx, namespace))
}

func (o *operator) markStalled(ctx context.Context, resource storedResource, message string) error {
	about, conditions := resource.reference(), resource.Status.Conditions
	// The text of an error can differ in each pass, and each write starts another pass.
	if resource.Status.ObservedGeneration == resource.Metadata.Generation && resource.condition("Stalled")["reason"] == failureReason {
		return nil
	}
	recorded := o.record(ctx, pravegagen.Event{Object: about, Type: "Warning", Reason: failureReason, Message: message})
	if resource.Status.ObservedGeneration == 0 && len(conditions) > 0 {
		return recorded // An upstream operator has written this status.
	}
	for _, wanted := range [][2]string{{"Error", "True"}, {"Ready", "False"}, {"Reconciling", "False"}, {"Stalled", "True"}} {
		i := slices.IndexFunc(conditions, func(c map[string]string) bool { return c["type"] == wanted[0] })
		if i < 0 {
			i, conditions = len(conditions), append(conditions, map[string]string{"type": wanted[0]})
		}
		if conditions[i]["status"] != wanted[1] {
			conditions[i]["lastTransitionTime"] = o.now(about.Namespace).UTC().Format(time.RFC3339)
		}
		maps.Copy(conditions[i], map[string]string{"status": wanted[1], "reason": failureReason, "message": message})
	}
	body, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"resourceVersion": resource.Metadata.ResourceVersion},
		"status":   map[string]any{"observedGeneration": resource.Metadata.Generation, "conditions": conditions},
	})
	if err != nil {
		return err
	}
	write := pravegagen.Write{Verb: pravegagen.VerbPatch, Object: about, Subresource: "status", Body: body, FieldManager: "pravegagen"}
	return errors.Join(recorded, namespaceClient{o, about.Namespace}.Write(ctx, write))
}
