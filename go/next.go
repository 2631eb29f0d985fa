//go:build go1.21

package pravegagen

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
)

// Step is the next group of actions to perform on a cluster. If it has no actions, the cluster is up to date.
type Step struct {
	Title     string
	Component string   // empty if the step affects several components
	Risk      string   // "none", "rolling", "disruptive", "irreversible" or "data loss"
	Notes     []string // information to read before running the step
	Actions   []Action // to be performed in order
}

// Operation identifies what an Action does. Every operation is safe to repeat.
type Operation string

// Values of Operation. docs/plan.schema.json documents which fields of an Action each one uses, and when it is complete.
const (
	OpApply            Operation = "apply"
	OpChange           Operation = "change"
	OpDelete           Operation = "delete"
	OpOrphan           Operation = "orphan"
	OpScale            Operation = "scale"
	OpPatch            Operation = "patch"
	OpLabel            Operation = "label"
	OpExec             Operation = "exec"
	OpReplacePods      Operation = "replacePods"
	OpDeleteBrokenPods Operation = "deleteBrokenPods"
	OpSkipIfGone       Operation = "skipIfGone"
	OpRestart          Operation = "restart"
	OpWait             Operation = "wait"
)

// Action is one operation on one object, or an apply of several objects.
type Action struct {
	What      string // a human-readable description
	Operation Operation
	Object    Reference
	Manifests []json.RawMessage
	Replicas  int64
	First     int64
	Patch     json.RawMessage
	Labels    map[string]string
	Container string
	Script    string
	Until     string // the condition that completes a wait
	Failed    string // the condition that means that the wait has failed

	Strict       bool   // if true, the condition noneMissing requires every pod to be ready
	Wait         *bool  // if false, OpDelete is complete as soon as the deletion is requested
	Force        bool   // if true, OpDelete uses a grace period of 0
	FieldManager string // if set, the field manager for OpApply and OpChange
}

// Reference identifies a Kubernetes object.
type Reference struct {
	APIVersion string
	Kind       string
	Namespace  string
	Name       string
	UID        string // if set, the action applies only to the object with this UID
}

// Blocker is a change that would lose data or cannot be applied.
type Blocker struct {
	Risk    string
	Code    string // a diagnostic code, as in Diagnostic.Code; empty if a Loop is blocked by something else, such as a failed Job
	Object  string // a rendered object such as "StatefulSet/bk-bookie", or the custom resource that contains the field
	Path    string // the path of that field, or empty
	Message string
	Hint    string
}

// AcceptKey returns the value for Options.Accept that acknowledges this blocker, if its Risk is "data loss".
func (b Blocker) AcceptKey() string { return b.Code + "=" + b.Object }

// Stages is the FormatJSON output of Plan and Teardown. Read it with Output.Decode.
type Stages struct {
	Blockers []Blocker // if there are blockers, Stages is empty
	Stages   []Stage
	Notes    []string
}

// Stage is a Step with gates and rollback actions. The next stage starts when all gates have passed.
type Stage struct {
	Step
	Gates    []Action // conditions to wait for after the actions
	Rollback []Action // the actions that undo the stage; empty if it cannot be rolled back
}

// BlockedError reports that the clusters cannot be updated safely to match the inputs. Do not retry until the inputs change.
type BlockedError struct{ Blockers []Blocker }

func (e *BlockedError) Error() string {
	var lines []string
	for _, b := range e.Blockers {
		if b.Code == "" {
			lines = append(lines, b.Message)
		} else {
			lines = append(lines, fmt.Sprintf("%s: %s [%s]", b.Object, b.Message, b.Code))
		}
	}
	return "pravegagen: " + strings.Join(lines, "\n")
}

// Next returns the first step of the plan from the live objects to the inputs. For a first installation, pass no live objects. Progress
// is derived from the live objects, even after an interrupted step. Call Next again after each step, and whenever a wait is not yet
// complete.
//
// Deprecated: Use a [Loop], which also selects the objects to read, checks preconditions, evaluates the waits and reports failed Jobs.
func Next(live, inputs []Input, options Options) (Step, error) {
	return NextContext(context.Background(), live, inputs, options)
}

// NextContext is like [Next], but returns ctx.Err() as soon as the context ends.
//
// Deprecated: Use a [Loop].
func NextContext(ctx context.Context, live, inputs []Input, options Options) (Step, error) {
	state := StateLive
	if len(live) == 0 {
		state = StateResources
	}
	options.Restart, options.Replace = nil, nil // Every new plan would start them again.
	output, err := PlanContext(ctx, live, state, inputs, options, FormatJSON)
	if err != nil {
		return Step{}, err
	}
	var plan Stages
	if err := output.Decode(&plan); err != nil {
		return Step{}, fmt.Errorf("%w: %w", ErrInternal, err)
	}
	if len(plan.Blockers) > 0 {
		return Step{}, &BlockedError{plan.Blockers}
	}
	if len(plan.Stages) == 0 {
		return Step{}, nil
	}
	step := plan.Stages[0].Step
	step.Actions = append(step.Actions, plan.Stages[0].Gates...)
	return step, nil
}
