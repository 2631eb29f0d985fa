package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

// ensembleClient answers the queries for the ZookeeperCluster "zk", and fails the test if a pass performs a read twice.
type ensembleClient struct {
	*apiClient
	test  *testing.T
	state string
	reads sync.Map
}

func (c *ensembleClient) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	if _, isRepeated := c.reads.LoadOrStore(read.ID, true); isRepeated {
		c.test.Errorf("one pass has read %s twice", read.ID)
	}
	if read.Query != nil {
		return fmt.Appendf(nil, `{"output": "zk-0=%[1]s\nzk-1=%[1]s\nzk-2=%[1]s\n"}`, c.state), nil
	}
	return c.apiClient.Read(ctx, read)
}

func TestIdleNamespace(t *testing.T) {
	s := newSpace(t)
	client := &ensembleClient{apiClient: s.admin, test: t, state: "serving"}
	reconciler, now := pravegagen.Reconciler{Client: client, Namespace: s.namespace}, time.Now()
	pass := func(memoryLimit int64) error {
		client.reads.Clear()
		reconciler.MemoryLimit, now = memoryLimit, now.Add(time.Minute)
		outcomes, err := reconciler.Reconcile(t.Context(), now)
		return errors.Join(err, expect(len(outcomes) == 1, "got the outcomes %v", outcomes))
	}
	awaitIdle := func() {
		s.until("a pass that does not run the library", func() error {
			err := pass(0)
			// This write changes the resourceVersion of the lists of ConfigMaps, but not their items.
			s.apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: unrelated}, data: {time: %q}}", now))
			return errors.Join(err, pass(1)) // The library cannot run with one byte of memory.
		})
	}
	s.apply(fmt.Sprintf(ensemble, "zk"))
	for _, state := range []string{"serving", "down", "serving"} {
		client.state = state
		must(0, pass(0))
		if state == "serving" {
			awaitIdle()
		}
		if isReady := trueCondition(s.get(zkKind, "zk"), "Ready") != nil; isReady != (state == "serving") {
			t.Errorf("the members are %s, but Ready is %t", state, isReady)
		}
	}
	s.delete("Service", "zk-client")
	awaitIdle()
	if s.get("Service", "zk-client").GetUID() == "" {
		t.Error("the deleted Service was not repaired")
	}
}
