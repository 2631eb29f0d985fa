package pravegagen_test

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"pravegagen"
)

// scriptedClient serves a cluster that contains at most one ZookeeperCluster. The tests in operator/ use a real API server.
type scriptedClient struct {
	resource  string
	readError error
	fail      func(pravegagen.Write) error
	writes    []pravegagen.Write
}

func (c *scriptedClient) Read(_ context.Context, read pravegagen.Read) ([]byte, error) {
	switch {
	case c.readError != nil:
		return nil, c.readError
	case read.Name != "":
		return nil, &pravegagen.APIError{Code: 404, Message: "not found"}
	case read.Kind == "ZookeeperCluster":
		return []byte(`{"apiVersion": "v1", "kind": "List", "items": [` + c.resource + `]}`), nil
	}
	return []byte(`{"apiVersion": "v1", "kind": "List", "items": []}`), nil
}

func (c *scriptedClient) Write(_ context.Context, write pravegagen.Write) error {
	c.writes = append(c.writes, write)
	if c.fail != nil {
		return c.fail(write)
	}
	return nil
}

func TestLoopRepeatsAFailedStep(t *testing.T) {
	ctx := context.Background()
	denied := &pravegagen.APIError{Code: 403, Message: "denied"}
	client := &scriptedClient{fail: func(pravegagen.Write) error { return denied }}
	loop := pravegagen.Loop{Client: client, Inputs: inputs(zk)}
	preview, err := loop.Preview(ctx)
	if err != nil || len(preview.Writes) == 0 || len(client.writes) > 0 {
		t.Fatalf("preview: %+v, %v; performed %v", preview, err, client.writes)
	}
	if err := loop.Run(ctx, time.Millisecond); !errors.Is(err, denied) || len(client.writes) != 1 {
		t.Fatalf("a rejected write: %v; performed %v", err, client.writes)
	}
	client.fail, client.writes = nil, nil
	if _, err := loop.Step(ctx); err != nil || !reflect.DeepEqual(client.writes, preview.Writes) {
		t.Errorf("%v; performed %v, want %v", err, client.writes, preview.Writes)
	}
}

func TestLoopDoesNotTreatAFailedReadAsAnEmptyCluster(t *testing.T) {
	for want, failure := range map[pravegagen.Phase]error{
		pravegagen.PhaseWait:    errors.New("connection refused"),
		pravegagen.PhaseBlocked: &pravegagen.APIError{Code: 403, Message: "denied"},
	} {
		client := &scriptedClient{readError: failure}
		loop := pravegagen.Loop{Client: client, Inputs: inputs(zk)}
		result, err := loop.Step(context.Background())
		if err != nil || result.Phase != want || !strings.Contains(result.Message, failure.Error()) || len(client.writes) > 0 {
			t.Errorf("%v: got %+v, %v; performed %v", failure, result, err, client.writes)
		}
	}
}

func TestLoopEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	client := &scriptedClient{fail: func(pravegagen.Write) error { cancel(); return nil }}
	loop := pravegagen.Loop{Client: client, Inputs: inputs(zk)}
	if err := loop.Run(ctx, time.Hour); !errors.Is(err, context.Canceled) || len(client.writes) != 1 {
		t.Errorf("%v; performed %v", err, client.writes)
	}
}

func TestReconcilerReportsAFailedWriteInTheStatus(t *testing.T) {
	client := &scriptedClient{}
	reconciler := pravegagen.Reconciler{Client: client, Namespace: "s"}
	if outcomes, err := reconciler.Reconcile(context.Background(), time.Now()); err != nil || len(outcomes) > 0 {
		t.Fatalf("an empty namespace: %+v, %v", outcomes, err)
	}
	client.resource = `{"apiVersion": "zookeeper.pravega.io/v1beta1", "kind": "ZookeeperCluster",
		"metadata": {"name": "zk", "namespace": "s", "uid": "0b9d1c52-5a0e-4c57-9d0a-3f6f4a6f1e11", "generation": 1, "resourceVersion": "1"}}`
	var status string
	client.fail = func(write pravegagen.Write) error {
		if write.Subresource == "status" {
			status = string(write.Body)
		} else if write.Verb == pravegagen.VerbApply {
			return &pravegagen.APIError{Code: 403, Message: "exceeded quota"}
		}
		return nil
	}
	for pass := 0; pass < 2; pass++ {
		outcomes, err := reconciler.Reconcile(context.Background(), time.Now())
		if err != nil || len(outcomes) != 1 || outcomes[0].Err == nil || len(outcomes[0].Events) > 0 {
			t.Fatalf("%+v, %v", outcomes, err)
		}
	}
	if !strings.Contains(status, "exceeded quota") {
		t.Errorf("the status does not name the failure: %s", status)
	}
}

func TestLoopSuppliesTheTimeAndReportsTheOrigin(t *testing.T) {
	fixed := func() time.Time { return time.Date(2020, 1, 2, 4, 4, 5, 0, time.FixedZone("", 3600)) }
	for want, now := range map[string]func() time.Time{"lastTransitionTime": nil, "2020-01-02T03:04:05Z": fixed} {
		loop := pravegagen.Loop{Client: &scriptedClient{}, Inputs: inputs(zk), Now: now}
		result, err := loop.Preview(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		if status := string(result.Statuses[0].Status); !strings.Contains(status, want) || loop.Origin() != "none" {
			t.Errorf("origin %q, status %s; want none and %s", loop.Origin(), status, want)
		}
	}
}

func TestReadKeepsTheManifestOfADryRun(t *testing.T) {
	var read, decoded pravegagen.Read
	if err := json.Unmarshal([]byte(`{"dryRun":{"kind":"Service"}}`), &read); err != nil || read.DryRun != `{"kind":"Service"}` {
		t.Fatalf("%+v, %v", read, err)
	}
	data, err := json.Marshal(read)
	if err != nil || json.Unmarshal(data, &decoded) != nil || decoded != read {
		t.Errorf("%s, %v", data, err)
	}
}
