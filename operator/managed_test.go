package main

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"

	"pravegagen.io/operator/internal/pravegagen"
)

const stack = `
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv}
`

// managed is a namespace that the operator manages. All of them share one operator, which has the permissions of the chart.
type managed struct {
	*space
	isMortal bool            // the operator is killed after each write that it has not been killed after before
	killedAt map[string]bool // guarded by pass
	kills    atomic.Int32
	passes   atomic.Int32
	isDown   atomic.Bool
	skew     atomic.Int64                            // added to the operator's clock
	hook     atomic.Pointer[func(*pravegagen.Write)] // called before each write

	lacksCount atomic.Bool // autoscaled bookies have no spec.replicas, so the operator must set it
	hasServers atomic.Bool // the bookies answer queries, although simulated pods have no containers

	pass    sync.Mutex // held during a call of Reconcile
	kill    context.CancelFunc
	lastErr error
}

// testOperator wraps the operator, its client and its clock.
type testOperator struct {
	*operator
	api    pravegagen.Client
	spaces sync.Map
}

var startOperator = sync.OnceValue(func() *testOperator {
	config := rest.CopyConfig(connect().config)
	config.Impersonate.UserName = "system:serviceaccount:" + name + ":" + name
	manager, operator, err := newOperator(config, options{metricsAddress: "0", memoryLimitMiB: 128})
	o := &testOperator{operator: must(operator, err), api: operator.client}
	operator.client = o
	operator.now = func(namespace string) time.Time { return time.Now().Add(time.Duration(o.space(namespace).skew.Load())) }
	must(0, operator.register(manager, o))
	go func() { must(0, manager.Start(context.Background())) }()
	for !o.isWatching() {
		time.Sleep(10 * time.Millisecond)
	}
	return o
})

func (o *testOperator) isWatching() bool {
	o.watches.mutex.Lock()
	defer o.watches.mutex.Unlock()
	return len(o.watches.started) > 0
}

func (o *testOperator) space(namespace string) *managed {
	m, _ := o.spaces.Load(namespace)
	found, _ := m.(*managed)
	return found
}

type spaceKey struct{}

// Reconcile simulates a kill by ending the pass and discarding everything that the operator remembers about the namespace.
func (o *testOperator) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	m := o.space(request.Name)
	if m == nil {
		return ctrl.Result{}, nil
	}
	m.pass.Lock()
	defer m.pass.Unlock()
	if m.isDown.Load() {
		return ctrl.Result{}, nil
	}
	m.passes.Add(1)
	ctx, m.kill = context.WithCancel(context.WithValue(ctx, spaceKey{}, m))
	defer m.kill()
	result, err := o.operator.Reconcile(ctx, request)
	if ctx.Err() != nil {
		o.reconcilers.Delete(m.namespace)
		return ctrl.Result{RequeueAfter: time.Millisecond}, nil
	}
	m.lastErr = err
	return result, err
}

func (m *managed) checkPermission(err error) {
	if isStatus(err, 403) && !strings.Contains(err.Error(), "being terminated") && !strings.Contains(err.Error(), "simulated pods") {
		m.Errorf("the chart lacks a permission: %v", err)
	}
}

func (o *testOperator) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	m := ctx.Value(spaceKey{}).(*managed)
	if read.Query != nil && read.Query.Container == "bookie" && m.hasServers.Load() {
		writable := strings.Join(read.Query.Command[4:], `": null, "`)
		return fmt.Appendf(nil, `{"output": %q}`, "{}\n[]\n{\""+writable+"\": null}\n"), nil
	}
	text, err := o.api.Read(ctx, read)
	m.checkPermission(err)
	return text, err
}

var volatileValues = regexp.MustCompile(`"resourceVersion": ?"\d+"|[0-9a-f]{8}-[-0-9a-f]{27}|\d{4}-\d\d-\d\dT[\d:]+Z`)

func (o *testOperator) Write(ctx context.Context, write pravegagen.Write) error {
	m := ctx.Value(spaceKey{}).(*managed)
	if ctx.Err() != nil || write.Object.Kind == "Event" {
		return errors.Join(ctx.Err(), o.api.Write(ctx, write))
	}
	if write.Verb == pravegagen.VerbDelete {
		m.checkClaimDeletion(write.Object)
	}
	if strings.HasSuffix(write.Object.Kind, "Cluster") && strings.Contains(string(write.Body), `"spec"`) && !m.lacksCount.Load() {
		m.Errorf("the operator wrote to a spec: %s %s", write, write.Body)
	}
	if hook := m.hook.Load(); hook != nil {
		(*hook)(&write)
	}
	var err error
	if write.Verb != pravegagen.VerbExec { // Simulated pods have no containers.
		err = o.api.Write(ctx, write)
	}
	m.checkPermission(err)
	if err != nil {
		m.space.mutex.Lock()
		defer m.space.mutex.Unlock()
		m.writes = append(m.writes, fmt.Sprintf("FAILED: %v", err))
		return err
	}
	m.logWrite(write)
	// An operator that is killed after every write could never finish a check, which takes several writes.
	if key := write.String() + volatileValues.ReplaceAllString(string(write.Body), ""); m.isMortal && !m.killedAt[key] {
		m.killedAt[key] = true
		m.kills.Add(1)
		m.kill()
	}
	return nil
}

// checkClaimDeletion fails the test if a bookie that keeps running loses a PVC before a Job has verified the ledgers.
func (s *space) checkClaimDeletion(target pravegagen.Reference) {
	if target.Kind != "PersistentVolumeClaim" || !strings.Contains(target.Name, "-bk-bookie-") || s.allowsClaimDeletion.Load() {
		return
	}
	volume, pod, _ := strings.Cut(target.Name, "-")
	// The journal's PVC is deleted first, and the Job after it.
	if volume == "journal" && trueCondition(s.get("Job", pod+"-retire"), "Complete") == nil {
		s.Errorf("%s is deleted although the Job that verifies the ledgers is not complete", target.Name)
	}
	if s.get("Pod", pod).GetUID() != "" {
		s.Errorf("%s is deleted although its pod exists", target.Name)
	}
}

func (s *space) hasBookies(count int) {
	s.Helper()
	if replicas := number(s.get("StatefulSet", "bk-bookie"), "spec.replicas"); replicas != int64(count) {
		s.Errorf("got %d bookies, want %d", replicas, count)
	}
	claims := s.uids("PersistentVolumeClaim")
	for ordinal := range count + 2 {
		for _, volume := range []string{"journal", "ledger", "index"} {
			key := fmt.Sprintf("PersistentVolumeClaim/%s-bk-bookie-%d", volume, ordinal)
			if _, exists := claims[key]; exists != (ordinal < count) {
				s.Errorf("with %d bookies, %s exists: %t", count, key, exists)
			}
		}
	}
}

// scenario runs a function twice: with an operator that keeps running, and with one that is killed after each of its writes in turn.
// Without -all, only the variant that is named by quick runs.
func scenario(t *testing.T, quick string, run func(*managed)) {
	requirePlane(t)
	t.Parallel()
	for _, variant := range []string{"steady", "killed"} {
		t.Run(variant, func(t *testing.T) {
			if !*all && variant != quick {
				t.Skip("requires --all")
			}
			m := &managed{space: newSpace(t), isMortal: variant == "killed", killedAt: map[string]bool{}}
			startOperator().spaces.Store(m.namespace, m)
			t.Cleanup(func() {
				m.stop()
				t.Logf("%d writes, %d passes, %d kills; last error: %v", m.writeCount(), m.passes.Load(), m.kills.Load(), m.lastErr)
			})
			run(m)
		})
	}
}

// stop stops the operator in this namespace.
func (m *managed) stop() {
	m.isDown.Store(true)
	m.pass.Lock()
	defer m.pass.Unlock()
	startOperator().reconcilers.Delete(m.namespace)
}

func (m *managed) start() {
	m.isDown.Store(false)
	m.wake()
}

func (m *managed) wake() {
	startOperator().watches.wake(m.namespace)
}

// forgetKills makes the operator die again after writes that it has already performed in an earlier change.
func (m *managed) forgetKills() {
	m.pass.Lock()
	defer m.pass.Unlock()
	clear(m.killedAt)
}

func (m *managed) onWrite(hook func(*pravegagen.Write)) { m.hook.Store(&hook) }

// await waits for a condition that refers to the current generation of a resource, and returns it.
func (s *space) await(kind, name, conditionType string) map[string]any {
	s.Helper()
	var condition map[string]any
	s.until(fmt.Sprintf("%s/%s to be %s", kind, name, conditionType), func() error {
		resource := s.get(kind, name)
		if condition = trueCondition(resource, conditionType); condition == nil || number(resource, "status.observedGeneration") != resource.GetGeneration() {
			return fmt.Errorf("generation %d has the status %v", resource.GetGeneration(), field(resource, "status"))
		}
		return nil
	})
	return condition
}

// allReady waits until every custom resource in the namespace is ready.
func (m *managed) allReady() {
	m.Helper()
	for _, kind := range []string{zkKind, bkKind, pvKind} {
		for _, resource := range m.read(kind, "") {
			m.await(kind, resource.GetName(), "Ready")
		}
	}
	m.forgetKills()
}

// quiet waits until the operator has not written for the duration, and returns the number of passes in that time.
func (m *managed) quiet(duration time.Duration) int32 {
	m.Helper()
	var passes int32
	m.until("the writes to end", func() error {
		before := m.writeCount()
		passes = m.passes.Load()
		time.Sleep(duration)
		if writes := m.writesSince(before); len(writes) > 0 {
			return fmt.Errorf("%v", writes)
		}
		return nil
	})
	return m.passes.Load() - passes
}

// onePass returns after a complete pass that started after the call.
func (m *managed) onePass() {
	m.Helper()
	before := m.passes.Load()
	m.wake()
	m.until("a pass", func() error { return expect(m.passes.Load() > before, "none has started") })
	m.pass.Lock()
	defer m.pass.Unlock()
	if m.lastErr != nil {
		m.Error(m.lastErr)
	}
}

func expect(holds bool, format string, arguments ...any) error {
	if holds {
		return nil
	}
	return fmt.Errorf(format, arguments...)
}

// inOrder checks that the first write that matches each pattern comes after the one that matches the previous pattern.
func (m *managed) inOrder(since int, patterns ...string) {
	m.Helper()
	writes, previous := strings.Join(m.writesSince(since), "\n"), -1
	for _, pattern := range patterns {
		found := regexp.MustCompile("(?m)" + pattern + "$").FindStringIndex(writes)
		if found == nil || found[0] < previous {
			m.Errorf("the write %q is missing or too early in:\n%s", pattern, writes)
			return
		}
		previous = found[0]
	}
}

func (m *managed) awaitEvent(text string) {
	m.Helper()
	m.until("an Event", func() error {
		for _, event := range m.read("Event", "") {
			if field(event, "source.component") == name && strings.Contains(fmt.Sprint(field(event, "reason"), field(event, "message")), text) {
				return nil
			}
		}
		return fmt.Errorf("none contains %q", text)
	})
}
