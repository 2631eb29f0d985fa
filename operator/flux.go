package main

import (
	"context"
	"errors"
	"fmt"

	"pravegagen.io/operator/internal/pravegagen"
)

const fluxGroup = "kustomize.toolkit.fluxcd.io"

// reportToFlux records the message of each stalled resource as an Event on its Kustomization, because Flux's health check omits it.
// Each call renews the Events, so they do not expire while the resource is stalled.
func (o *operator) reportToFlux(ctx context.Context, namespace string) error {
	resources, err := o.storedResources(ctx, namespace)
	isRecorded := map[pravegagen.Event]bool{} // The resources of a group often have the same message.
	for _, resource := range resources {
		labels := resource.Metadata.Labels
		owner := pravegagen.Reference{APIVersion: fluxGroup + "/v1", Kind: "Kustomization", Namespace: labels[fluxGroup+"/namespace"], Name: labels[fluxGroup+"/name"]}
		stalled := resource.condition("Stalled")
		event := pravegagen.Event{Object: owner, Type: "Warning", Reason: stalled["reason"], Message: fmt.Sprintf("Namespace %s: %s", namespace, stalled["message"])}
		if owner.Namespace == "" || owner.Name == "" || stalled["status"] != "True" || isRecorded[event] {
			continue
		}
		isRecorded[event] = true
		err = errors.Join(err, o.record(ctx, event))
	}
	return err
}
