package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"pravegagen.io/operator/internal/pravegagen"
)

const workers = 4

// delays are the times until the next step, unless an object changes sooner. The servers can fail without a change to any object.
var delays = map[pravegagen.Phase]time.Duration{
	pravegagen.PhaseWrite:   time.Millisecond,
	pravegagen.PhaseWait:    5 * time.Second,
	pravegagen.PhaseBlocked: time.Minute,
	pravegagen.PhaseDone:    time.Minute,
}

var (
	writeCount = promauto.With(metrics.Registry).NewCounterVec(prometheus.CounterOpts{
		Name: "pravegagen_operator_writes_total", Help: "Number of writes to the API server, without Events and the Lease.",
	}, []string{"verb", "result"})
	groupCount = promauto.With(metrics.Registry).NewGaugeVec(prometheus.GaugeOpts{
		Name: "pravegagen_operator_groups", Help: "Number of groups of linked custom resources, by the phase of their last step. A stalled group counts as blocked.",
	}, []string{"namespace", "phase"})
)

// operator reconciles namespaces. The name of a request is the name of a namespace.
type operator struct {
	client      pravegagen.Client
	watches     *watches
	memoryLimit int64
	now         func(namespace string) time.Time
	backoff     workqueue.TypedRateLimiter[ctrl.Request] // after failed writes
	failures    workqueue.TypedRateLimiter[ctrl.Request] // counts the consecutive failed passes
	reconcilers sync.Map                                 // a *pravegagen.Reconciler for each namespace that has custom resources
}

func newBackoff() workqueue.TypedRateLimiter[ctrl.Request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[ctrl.Request](250*time.Millisecond, time.Minute)
}

func newOperator(config *rest.Config, o options) (ctrl.Manager, *operator, error) {
	manager, err := newManager(config, o)
	if err != nil {
		return nil, nil, err
	}
	client, err := newAPIClient(config, manager.GetRESTMapper())
	client.upstreamNamespaces = o.upstreamNamespaces
	return manager, &operator{client: client, watches: newWatches(manager, o), memoryLimit: o.memoryLimitMiB << 20,
		now: func(string) time.Time { return time.Now() }, backoff: newBackoff(), failures: newBackoff()}, err
}

// register adds the controller to the manager. The reconciler is the operator itself, or a wrapper in tests.
func (o *operator) register(manager ctrl.Manager, reconciler reconcile.Reconciler) error {
	return ctrl.NewControllerManagedBy(manager).Named("namespace").WatchesRawSource(o.watches).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers, RateLimiter: newBackoff()}).Complete(reconciler)
}

func (o *operator) reconciler(namespace string) *pravegagen.Reconciler {
	reconciler, _ := o.reconcilers.LoadOrStore(namespace,
		&pravegagen.Reconciler{Client: namespaceClient{o, namespace}, Namespace: namespace, MemoryLimit: o.memoryLimit})
	return reconciler.(*pravegagen.Reconciler)
}

// Reconcile performs one step for each group of linked resources in a namespace.
func (o *operator) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	namespace, log := request.Name, ctrl.LoggerFrom(ctx)
	outcomes, err := o.reconciler(namespace).Reconcile(withPassLimits(ctx, o.memoryLimit), o.now(namespace))
	if err = passError(namespace, outcomes, err); err != nil {
		if o.failures.NumRequeues(request) >= silentRetries && ctx.Err() == nil {
			groupCount.DeletePartialMatch(prometheus.Labels{"namespace": namespace})
			groupCount.WithLabelValues(namespace, string(pravegagen.PhaseBlocked)).Set(1)
			err = errors.Join(err, o.reportFailure(ctx, namespace, err))
		}
		o.failures.When(request)
		return ctrl.Result{}, err
	}
	o.failures.Forget(request)
	if len(outcomes) == 0 {
		o.reconcilers.Delete(namespace)
		o.watches.unsubscribe(namespace)
	}
	var result ctrl.Result
	var retry time.Duration
	groupCount.DeletePartialMatch(prometheus.Labels{"namespace": namespace})
	for _, outcome := range outcomes {
		groupCount.WithLabelValues(namespace, string(reportedPhase(outcome))).Inc()
		delay := delays[outcome.Phase]
		if outcome.Err != nil {
			log.Error(outcome.Err, "A write failed and will be retried", "group", outcome.ID)
			if retry == 0 {
				retry = o.backoff.When(request)
			}
			delay = retry
		} else if len(outcome.Writes) > 0 {
			log.Info(outcome.Message, "group", outcome.ID, "phase", outcome.Phase, "stage", outcome.Title, "writes", fmt.Sprint(outcome.Writes))
		}
		if delay > 0 && (result.RequeueAfter == 0 || delay < result.RequeueAfter) {
			result.RequeueAfter = delay
		}
		for _, event := range outcome.Events {
			if err := o.record(ctx, event); err != nil {
				log.Info("An Event was not recorded", "reason", event.Reason, "error", err.Error())
			}
		}
	}
	if slices.ContainsFunc(outcomes, func(outcome pravegagen.Outcome) bool { return outcome.Stalled }) {
		if err := o.reportToFlux(ctx, namespace); err != nil {
			log.Info("An Event for Flux was not recorded", "error", err.Error())
		}
	}
	if retry == 0 {
		o.backoff.Forget(request)
	}
	return result, nil
}

// reportedPhase counts a stalled group as blocked, because it needs attention although the operator keeps trying.
func reportedPhase(outcome pravegagen.Outcome) pravegagen.Phase {
	if outcome.Stalled {
		return pravegagen.PhaseBlocked
	}
	return outcome.Phase
}

// record names the Event after its content, so that a repeated Event updates the existing one, even after a restart.
func (o *operator) record(ctx context.Context, event pravegagen.Event) error {
	about := event.Object
	digest := sha256.Sum256([]byte(about.UID + event.Reason + event.Message))
	reference := pravegagen.Reference{APIVersion: "v1", Kind: "Event", Namespace: about.Namespace, Name: fmt.Sprintf("%s.%x", about.Name, digest[:8])}
	now := metav1.Now()
	body, err := json.Marshal(corev1.Event{
		TypeMeta:       metav1.TypeMeta{APIVersion: reference.APIVersion, Kind: reference.Kind},
		ObjectMeta:     metav1.ObjectMeta{Namespace: reference.Namespace, Name: reference.Name},
		InvolvedObject: corev1.ObjectReference{APIVersion: about.APIVersion, Kind: about.Kind, Namespace: about.Namespace, Name: about.Name, UID: types.UID(about.UID)},
		Type:           event.Type, Reason: event.Reason, Message: event.Message,
		Source: corev1.EventSource{Component: name}, FirstTimestamp: now, LastTimestamp: now, Count: 1,
	})
	if err != nil {
		return err
	}
	return o.client.Write(ctx, pravegagen.Write{Verb: pravegagen.VerbApply, Object: reference, Body: body, FieldManager: name})
}

// namespaceClient subscribes to the reads in its namespace, and counts the writes.
type namespaceClient struct {
	operator  *operator
	namespace string
}

func (c namespaceClient) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	if read.Namespace == c.namespace && read.DryRun == "" && read.Query == nil {
		if err := c.operator.watches.subscribe(ctx, read); err != nil {
			return nil, err
		}
	}
	return c.operator.client.Read(ctx, read)
}

func (c namespaceClient) Write(ctx context.Context, write pravegagen.Write) error {
	err := c.operator.client.Write(ctx, write)
	result := "success"
	if err != nil {
		result = "error"
	}
	writeCount.WithLabelValues(string(write.Verb), result).Inc()
	return err
}
