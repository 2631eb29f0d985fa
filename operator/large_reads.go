package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

// queryTimeout limits all queries of one pass together.
const queryTimeout = 45 * time.Second

// passLimits keeps the objects and pods of one namespace from using the memory and the workers that all namespaces share.
type passLimits struct {
	queryDeadline time.Time
	bytes         atomic.Int64 // the remaining size of all responses
}

type passLimitsKey struct{}

func withPassLimits(ctx context.Context, memoryLimit int64) context.Context {
	limits := &passLimits{queryDeadline: time.Now().Add(queryTimeout)}
	limits.bytes.Store(memoryLimit)
	return context.WithValue(ctx, passLimitsKey{}, limits)
}

var errTooLarge = errors.New("the objects are larger than the operator's memory limit; delete unused ones, or increase memoryLimit in the operator's chart")

// answerBuffer collects a response. A write fails when the pass has no memory left.
type answerBuffer struct {
	ctx  context.Context
	data []byte
}

func (b *answerBuffer) Write(data []byte) (int, error) {
	if limits, ok := b.ctx.Value(passLimitsKey{}).(*passLimits); ok && limits.bytes.Add(-int64(len(data))) < 0 {
		return 0, errTooLarge
	}
	b.data = append(b.data, data...)
	return len(data), nil
}

// listItem has the fields that decide how much of an object the library needs.
type listItem struct {
	Metadata struct {
		Namespace, Name string
		Labels          map[string]string
		OwnerReferences []struct{ APIVersion string }
	}
	Status struct {
		Active int
		Phase  string
	}
}

// mayBeOurs is true for every Job or PVC that the library's ownership rule can accept by its marks.
func (item *listItem) mayBeOurs() bool {
	labels := item.Metadata.Labels
	for _, owner := range item.Metadata.OwnerReferences {
		if strings.Contains(owner.APIVersion, ".pravega.io/") {
			return true
		}
	}
	return labels["app.kubernetes.io/managed-by"] == "pravegagen" || labels["app.kubernetes.io/part-of"] == "pravega" ||
		labels["pravega_cluster"] != "" || labels["bookkeeper_cluster"] != ""
}

// An abridger returns the part of an item that the library needs, or nil. The library drops the objects of other applications too, but
// their text alone can exceed the memory limit.
type abridger func(item *listItem, text []byte) ([]byte, error)

// abridgerFor returns nil unless other applications can make the answer to the read very long.
func abridgerFor(read pravegagen.Read) abridger {
	switch {
	case read.Name != "":
		return nil
	case read.Kind == "Deployment" && read.Namespace == "":
		return abridgeUpstreamOperator
	case read.Kind == "Job" || read.Kind == "PersistentVolumeClaim" || selectsOtherPods(read):
		return func(item *listItem, text []byte) ([]byte, error) {
			switch {
			case item.mayBeOurs():
				return text, nil
			case item.Status.Phase == "Succeeded" || item.Status.Phase == "Failed":
				return nil, nil
			case read.Kind == "Job" && item.Status.Active == 0: // It uses nothing, but a plan can need its name.
				return fmt.Appendf(nil, `{"metadata":{"namespace":%q,"name":%q},"spec":{}}`, item.Metadata.Namespace, item.Metadata.Name), nil
			}
			return withoutManagedFields(text)
		}
	}
	return nil
}

// selectsOtherPods recognizes the pods of other applications, which a plan reads once before it deletes an object.
func selectsOtherPods(read pravegagen.Read) bool { return strings.HasPrefix(read.LabelSelector, "!") }

// In the Deployments of all namespaces, the library looks only for containers with the variable WATCH_NAMESPACE.
func abridgeUpstreamOperator(_ *listItem, text []byte) ([]byte, error) {
	if !bytes.Contains(text, []byte("WATCH_NAMESPACE")) {
		return nil, nil
	}
	return withoutManagedFields(text)
}

func withoutManagedFields(text []byte) ([]byte, error) {
	var object struct {
		Metadata map[string]json.RawMessage `json:"metadata"`
		Spec     json.RawMessage            `json:"spec,omitempty"`
		Status   json.RawMessage            `json:"status,omitempty"`
	}
	if err := json.Unmarshal(text, &object); err != nil {
		return nil, err
	}
	delete(object.Metadata, "managedFields")
	return json.Marshal(object)
}

// abridgedList reads a list in pages, and keeps only one whole item in memory.
func (c *apiClient) abridgedList(ctx context.Context, read pravegagen.Read, abridge abridger) ([]byte, error) {
	namespaces := []string{read.Namespace}
	if read.Namespace == "" && len(c.upstreamNamespaces) > 0 {
		namespaces = c.upstreamNamespaces
	}
	answer := answerBuffer{ctx: ctx, data: fmt.Appendf(nil, `{"apiVersion":%q,"kind":"%sList","items":[`, read.APIVersion, read.Kind)}
	keep := func(text []byte) error {
		var item listItem
		err := json.Unmarshal(text, &item)
		if err == nil {
			text, err = abridge(&item, text)
		}
		if err == nil && text != nil {
			_, err = answer.Write(append(text, ','))
		}
		return err
	}
	for _, namespace := range namespaces {
		for token, isFirst := "", true; isFirst || token != ""; isFirst = false {
			request, err := c.request(http.MethodGet, pravegagen.Reference{APIVersion: read.APIVersion, Kind: read.Kind, Namespace: namespace})
			if err != nil {
				return nil, err
			}
			if read.LabelSelector != "" {
				request.Param("labelSelector", read.LabelSelector)
			}
			err = stream(ctx, request.Param("limit", "500").Param("continue", token), func(page io.Reader) (err error) {
				token, err = visitItems(json.NewDecoder(page), keep)
				return err
			})
			if err != nil {
				return nil, err
			}
		}
	}
	return append(bytes.TrimSuffix(answer.data, []byte(",")), "]}"...), nil
}

// visitItems decodes one item of a list at a time, and returns the token of the next page.
func visitItems(list *json.Decoder, visit func([]byte) error) (string, error) {
	var item json.RawMessage
	var metadata struct{ Continue string }
	hasItems := false
	_, err := list.Token()
	for err == nil && list.More() {
		var key json.Token
		if key, err = list.Token(); err != nil {
			break
		}
		switch key {
		case "metadata":
			err = list.Decode(&metadata)
		case "items":
			hasItems = true
			for _, err = list.Token(); err == nil && list.More(); {
				if err = list.Decode(&item); err == nil {
					err = visit(item)
				}
			}
			if err == nil {
				_, err = list.Token()
			}
		default:
			err = list.Decode(new(json.RawMessage))
		}
	}
	if err == nil {
		_, err = list.Token() // This fails if the response is incomplete.
	}
	if err == nil && !hasItems {
		err = errors.New("the response is not a list")
	}
	return metadata.Continue, err
}
