package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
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

// upstreamOperators answers the read of all Deployments, in which the library looks only for containers with the variable
// WATCH_NAMESPACE. A large cluster has more Deployments than the library can parse.
func (c *apiClient) upstreamOperators(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	namespaces := c.upstreamNamespaces
	if len(namespaces) == 0 {
		namespaces = []string{""}
	}
	items := answerBuffer{ctx: ctx}
	keep := func(item map[string]json.RawMessage) error {
		if !bytes.Contains(item["spec"], []byte("WATCH_NAMESPACE")) {
			return nil
		}
		var metadata struct{ Namespace, Name string }
		if err := json.Unmarshal(item["metadata"], &metadata); err != nil {
			return err
		}
		item["metadata"] = fmt.Appendf(nil, `{"namespace":%q,"name":%q}`, metadata.Namespace, metadata.Name)
		text, err := json.Marshal(item)
		if err == nil {
			_, err = items.Write(append(text, ','))
		}
		return err
	}
	for _, namespace := range namespaces {
		for token, isFirst := "", true; isFirst || token != ""; isFirst = false {
			request, err := c.request(http.MethodGet, pravegagen.Reference{APIVersion: read.APIVersion, Kind: read.Kind, Namespace: namespace})
			if err != nil {
				return nil, err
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
	return fmt.Appendf(nil, `{"apiVersion":%q,"kind":"%sList","items":[%s]}`, read.APIVersion, read.Kind, bytes.TrimSuffix(items.data, []byte(","))), nil
}

// visitItems decodes one item of a list at a time, and returns the token of the next page.
func visitItems(list *json.Decoder, visit func(map[string]json.RawMessage) error) (string, error) {
	var metadata struct{ Continue string }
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
			for _, err = list.Token(); err == nil && list.More(); {
				var item map[string]json.RawMessage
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
	return metadata.Continue, err
}
