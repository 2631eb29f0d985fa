//go:build go1.21

package pravegagen

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"
)

// Client performs requests to the Kubernetes API server for a [Loop] or a [Reconciler]. If the server rejects a request, the method
// must return an error that wraps an [*APIError]. The library decides whether the failure matters.
type Client interface {
	// Read returns the JSON of an object or a list. It must read from the API server, never from a cache. It is called
	// from several goroutines at a time.
	Read(ctx context.Context, read Read) ([]byte, error)
	// Write performs one write.
	Write(ctx context.Context, write Write) error
}

// APIError is a failure that the API server reported.
type APIError struct {
	Code    int // the HTTP status code; use 404 also for a kind that the server does not know
	Message string
}

func (e *APIError) Error() string { return e.Message }

// statusCode returns the code of an APIError, or 0 for any other error.
func statusCode(err error) int {
	var rejected *APIError
	if errors.As(err, &rejected) {
		return rejected.Code
	}
	return 0
}

// Read is a request for one object or a list of objects.
type Read struct {
	ID            string
	APIVersion    string
	Kind          string
	Namespace     string // empty for a cluster-scoped kind; for other kinds, see Loop and Reconciler
	Name          string // empty for a list
	LabelSelector string // restricts a list; can be empty
	// If DryRun is set, send it to the named object as a server-side apply with force=true, dryRun=All and fieldManager=pravegagen, and
	// return the response. This validates a replacement before the old object is deleted. A Client that ignores it skips the validation.
	DryRun JSONText `json:",omitempty"`
	// If Query is set, send it to the named pod, and return {"output": TEXT}. With a Client that ignores it, the library checks only the
	// readiness of the pods, and not the state of their servers.
	Query *Query `json:",omitempty"`
}

// Query requests the standard output of a command that changes nothing, or some recent lines of a log. Give up after about 20 seconds,
// because the request hangs if the node of the pod is lost.
type Query struct {
	Container    string
	Command      []string // an exit code other than 0 is an error; if it is empty, read the log
	SinceSeconds int64    // the period of the log
	Contains     []string // return only the lines of the log that contain one of these texts
}

// JSONText is encoded JSON. Unlike json.RawMessage it is comparable, so a [Read] can be a map key.
type JSONText string

// UnmarshalJSON stores the data without decoding it.
func (t *JSONText) UnmarshalJSON(data []byte) error {
	if string(data) != "null" {
		*t = JSONText(data)
	}
	return nil
}

// MarshalJSON returns the text, or null if it is empty.
func (t JSONText) MarshalJSON() ([]byte, error) {
	if t == "" {
		return []byte("null"), nil
	}
	return []byte(t), nil
}

// Verb identifies what a Write does.
type Verb string

// Values of Verb.
const (
	VerbApply  Verb = "apply"  // server-side apply of Body, with force
	VerbPatch  Verb = "patch"  // a JSON merge patch with Body
	VerbDelete Verb = "delete" // deletion, with Object.UID as a precondition if it is set
	VerbExec   Verb = "exec"   // runs Command in a container of the pod; an exit code other than 0 is an error
)

// Write is a request that changes the cluster.
type Write struct {
	Verb               Verb
	Object             Reference
	Subresource        string          // "status" or empty
	Body               json.RawMessage // for VerbApply and VerbPatch
	FieldManager       string          // for VerbApply and VerbPatch
	PropagationPolicy  string          // for VerbDelete; can be empty
	GracePeriodSeconds *int64          // for VerbDelete; can be nil
	Container          string          // for VerbExec
	Command            []string        // for VerbExec
}

// String describes the write, such as "apply StatefulSet/zk".
func (w Write) String() string {
	text := fmt.Sprintf("%s %s/%s", w.Verb, w.Object.Kind, w.Object.Name)
	if w.Subresource != "" {
		text += "/" + w.Subresource
	}
	return text
}

// Phase tells the caller what to do after a step.
type Phase string

// Values of Phase.
const (
	PhaseWrite   Phase = "write"   // the step changes the cluster; continue immediately
	PhaseWait    Phase = "wait"    // continue after a few seconds, or when an object changes
	PhaseDone    Phase = "done"    // the cluster matches the input
	PhaseBlocked Phase = "blocked" // manual action is required; see Message and Blockers
)

// Result describes one step of a [Loop] or a [Reconciler].
type Result struct {
	Phase    Phase  `json:"state"`
	Origin   string // the creator of the running cluster: "none", "pravegagen", "operator" (one built on this library) or "upstream"
	Title    string // the current stage
	Risk     string // as in Step.Risk
	Message  string // the current action, the condition that a wait is missing, or the reason why the step is blocked
	Writes   []Write
	Blockers []Blocker
	Statuses []ResourceStatus // only from a Loop
	Plan     *Stages          // only from a Loop, if the step starts a new plan
	Warnings []Diagnostic     // only from a Loop
}

// ResourceStatus is the status that an operator would write to a custom resource.
type ResourceStatus struct {
	Kind      string
	Namespace string
	Name      string
	Status    json.RawMessage
}

// Loop updates a cluster to match a set of custom resources. The library selects the objects to read, detects a first installation,
// and evaluates every wait. An interrupted update is safe: a new Loop continues from the live objects.
//
// If the resources have no namespace, neither do the reads and writes, and the Client uses its default namespace. A Loop is not safe
// for concurrent use.
type Loop struct {
	Client  Client
	Inputs  []Input // the custom resources; they can change between steps
	Options Options
	Now     func() time.Time // the clock for timeouts and periodic checks; the default is time.Now

	progress string // lets the library continue a plan without repeating its checks
	origin   string
}

// Origin returns the latest Result.Origin, or an empty string if the Loop has not read the cluster yet. If it is "upstream" or "operator",
// an operator manages the cluster and can undo the changes. To check this before any write, call [Loop.Preview] first.
func (l *Loop) Origin() string { return l.origin }

// Preview reads the cluster and returns the next step without performing it.
func (l *Loop) Preview(ctx context.Context) (*Result, error) {
	result, _, err := l.next(ctx)
	return result, err
}

// Step reads the cluster and performs the next step. If a write fails, it returns the step and the error, and can be called again.
func (l *Loop) Step(ctx context.Context) (*Result, error) {
	result, progress, err := l.next(ctx)
	if err != nil {
		return nil, err
	}
	if err := performWrites(ctx, l.Client, result.Writes); err != nil {
		return result, err
	}
	l.progress = progress
	return result, nil
}

// Run performs steps until the cluster matches the input. It pauses for the interval after a wait, and after a write that conflicts
// with a concurrent change. It returns a [*BlockedError] if manual action is required, or if a wait makes no progress for 30 minutes.
// Use the context to limit the total time.
func (l *Loop) Run(ctx context.Context, interval time.Duration) error {
	for {
		result, err := l.Step(ctx)
		switch {
		case err != nil && statusCode(err) != codeConflict:
			return err
		case err != nil || result.Phase == PhaseWait:
			select {
			case <-time.After(interval):
			case <-ctx.Done():
				return fmt.Errorf("pravegagen: %s: %w", result.Message, ctx.Err())
			}
		case result.Phase == PhaseBlocked:
			if len(result.Blockers) == 0 {
				return &BlockedError{[]Blocker{{Message: result.Message}}}
			}
			return &BlockedError{result.Blockers}
		case result.Phase == PhaseDone:
			return nil
		}
	}
}

func (l *Loop) next(ctx context.Context) (result *Result, progress string, err error) {
	now := time.Now
	if l.Now != nil {
		now = l.Now
	}
	request := l.Options.request(Request{Action: "next", Inputs: l.Inputs}, FormatJSON)
	request.Options["now"] = now().UTC().Format(time.RFC3339)
	if l.progress != "" {
		request.Live = []Input{{Name: "progress", Data: []byte(l.progress)}}
	}
	var step struct {
		Result
		Progress string
	}
	if step.Warnings, err = (&conversation{client: l.Client, request: request}).call(ctx, &step); err != nil {
		return nil, "", err
	}
	if step.Origin != "" {
		l.origin = step.Origin
	}
	return &step.Result, step.Progress, nil
}

const (
	codeNotFound = 404
	codeConflict = 409
)

// performWrites stops at the first write that fails.
func performWrites(ctx context.Context, client Client, writes []Write) error {
	for _, write := range writes {
		err := ctx.Err()
		if err == nil {
			err = client.Write(ctx, write)
		}
		if err != nil && (write.Verb != VerbDelete || statusCode(err) != codeNotFound) {
			return fmt.Errorf("%s: %w", write, err)
		}
	}
	return nil
}
