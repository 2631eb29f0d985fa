package main

import (
	"context"
	"encoding/json"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"pravegagen.io/operator/internal/pravegagen"
)

// storedResource contains the fields of a custom resource that the operator reads without the library.
type storedResource struct {
	metav1.TypeMeta
	Metadata metav1.ObjectMeta
	Status   struct {
		ObservedGeneration int64
		Conditions         []map[string]string
	}
}

func (r storedResource) reference() pravegagen.Reference {
	return pravegagen.Reference{APIVersion: r.APIVersion, Kind: r.Kind, Namespace: r.Metadata.Namespace, Name: r.Metadata.Name, UID: string(r.Metadata.UID)}
}

// condition returns nil if the resource has no condition of that type.
func (r storedResource) condition(conditionType string) map[string]string {
	for _, condition := range r.Status.Conditions {
		if condition["type"] == conditionType {
			return condition
		}
	}
	return nil
}

// storedResources lists the custom resources of a namespace. If one kind cannot be read, it returns the others with the error.
func (o *operator) storedResources(ctx context.Context, namespace string) (resources []storedResource, err error) {
	for _, kind := range resourceKinds {
		var list struct{ Items []storedResource }
		text, readErr := o.client.Read(ctx, pravegagen.Read{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Namespace: namespace})
		if readErr == nil {
			readErr = json.Unmarshal(text, &list)
		}
		resources, err = append(resources, list.Items...), errors.Join(err, readErr)
	}
	return resources, err
}
