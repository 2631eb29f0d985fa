package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"pravegagen.io/operator/internal/pravegagen"
)

var (
	all      = flag.Bool("all", false, "also run the slow scenarios")
	patience = flag.Duration("patience", 6*time.Minute, "the time limit of each wait")
)

const (
	pollInterval = 500 * time.Millisecond
	zkKind       = "ZookeeperCluster"
	bkKind       = "BookkeeperCluster"
	pvKind       = "PravegaCluster"
)

var apiVersions = map[string]string{
	zkKind: "zookeeper.pravega.io/v1beta1", bkKind: "bookkeeper.pravega.io/v1alpha1", pvKind: "pravega.pravega.io/v1beta1",
	"StatefulSet": "apps/v1", "Deployment": "apps/v1", "Job": "batch/v1", "PodDisruptionBudget": "policy/v1",
	"NetworkPolicy": "networking.k8s.io/v1", "HorizontalPodAutoscaler": "autoscaling/v2", "Lease": "coordination.k8s.io/v1",
}

func apiVersion(kind string) string {
	if version, known := apiVersions[kind]; known {
		return version
	}
	return "v1"
}

// plane is the test control plane. The variable is set only by tests/e2e/control-plane/test_operator.py, so that the tests never
// write to another cluster.
type plane struct {
	config *rest.Config
	admin  *apiClient
	pods   toolscache.SharedIndexInformer
}

func clientFor(config *rest.Config) *apiClient {
	return must(newAPIClient(config, must(apiutil.NewDynamicRESTMapper(config, must(rest.HTTPClientFor(config))))))
}

var connect = sync.OnceValue(func() *plane {
	ctrl.SetLogger(logr.Discard())
	rest.SetDefaultWarningHandler(rest.NoWarnings{})
	config := must(clientcmd.BuildConfigFromFlags("", os.Getenv("PLANE_KUBECONFIG")))
	config.QPS = -1
	source := toolscache.NewListWatchFromClient(must(kubernetes.NewForConfig(config)).CoreV1().RESTClient(), "pods", "", fields.Everything())
	pods := toolscache.NewSharedIndexInformer(source, &corev1.Pod{}, 0, nil)
	go pods.Run(nil)
	toolscache.WaitForCacheSync(nil, pods.HasSynced)
	return &plane{config, clientFor(config), pods}
})

// space is the namespace of one test.
type space struct {
	*testing.T
	*plane
	namespace string

	allowsClaimDeletion atomic.Bool // the test has requested a deletion or a replacement

	mutex  sync.Mutex
	ready  map[string]map[string]bool // the names of the ready pods of each workload
	lowest map[string]int             // the lowest number of ready pods of each workload since resetLowest
	writes []string                   // the writes of the code under test
}

func requirePlane(t testing.TB) *plane {
	if os.Getenv("PLANE_KUBECONFIG") == "" {
		t.Skip("requires a control plane; run tests/e2e/control-plane/test_operator.py")
	}
	return connect()
}

var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// newSpace creates a namespace that is named after the test, and lets the test run in parallel with others.
func newSpace(t *testing.T) *space {
	p := requirePlane(t)
	t.Parallel()
	namespace := notInNames.ReplaceAllString(strings.ToLower(strings.TrimPrefix(t.Name(), "Test")), "-")
	s := &space{T: t, plane: p, namespace: fmt.Sprintf("%.40s-%d", namespace, os.Getpid()), ready: map[string]map[string]bool{}, lowest: map[string]int{}}
	s.apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + s.namespace + "}}")
	registration := must(p.pods.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(pod any) { s.observe(pod, true) },
		UpdateFunc: func(_, pod any) { s.observe(pod, true) },
		DeleteFunc: func(pod any) { s.observe(pod, false) },
	}))
	t.Cleanup(func() {
		_ = p.pods.RemoveEventHandler(registration)
		if t.Failed() {
			writes := s.writesSince(0)
			t.Logf("the last of %d writes:\n%s", len(writes), strings.Join(writes[max(0, len(writes)-30):], "\n"))
		}
	})
	return s
}

var podSuffix = regexp.MustCompile(`-([0-9]{1,2}|[a-z0-9]{6,10}-[a-z0-9]{5})$`)

func (s *space) observe(event any, exists bool) {
	pod, ok := event.(*corev1.Pod)
	if !ok || pod.Namespace != s.namespace || pod.Spec.RestartPolicy != corev1.RestartPolicyAlways {
		return
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	workload := podSuffix.ReplaceAllString(pod.Name, "")
	if s.ready[workload] == nil {
		s.ready[workload] = map[string]bool{}
	}
	isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	if exists && pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.Conditions, isReady) {
		s.ready[workload][pod.Name] = true
	} else {
		delete(s.ready[workload], pod.Name)
	}
	s.lowest[workload] = min(s.lowest[workload], len(s.ready[workload]))
}

// resetLowest waits until the informer has seen the given numbers of ready pods, and starts a new measurement.
func (s *space) resetLowest(counts map[string]int) {
	s.Helper()
	s.until("the pods to be ready", func() error {
		s.mutex.Lock()
		defer s.mutex.Unlock()
		for workload, count := range counts {
			if len(s.ready[workload]) != count {
				return fmt.Errorf("%s has %d ready pods, want %d", workload, len(s.ready[workload]), count)
			}
			s.lowest[workload] = count
		}
		return nil
	})
}

// neverBelow checks the lowest numbers of ready pods since resetLowest.
func (s *space) neverBelow(counts map[string]int) {
	s.Helper()
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for workload, count := range counts {
		if s.lowest[workload] < count {
			s.Errorf("%s had only %d ready pods at one time, want at least %d", workload, s.lowest[workload], count)
		}
	}
}

func (s *space) logWrite(write pravegagen.Write) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.writes = append(s.writes, write.String())
}

func (s *space) writesSince(count int) []string {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.Clone(s.writes[count:])
}

func (s *space) writeCount() int { return len(s.writesSince(0)) }

func (s *space) until(what string, check func() error) {
	s.Helper()
	for end := time.Now().Add(*patience); ; time.Sleep(pollInterval) {
		if err := check(); err == nil {
			return
		} else if time.Now().After(end) {
			s.Fatalf("timed out waiting for %s: %v", what, err)
		}
	}
}

func (s *space) write(verb pravegagen.Verb, apiVersion, kind, name string, body []byte) {
	s.Helper()
	write := pravegagen.Write{Verb: verb, Object: pravegagen.Reference{APIVersion: apiVersion, Kind: kind, Namespace: s.namespace, Name: name}, Body: body}
	if verb != pravegagen.VerbDelete {
		write.FieldManager = "test"
	}
	if err := s.admin.Write(s.Context(), write); err != nil {
		s.Fatalf("%s: %v", write, err)
	}
}

// apply applies YAML documents in the test's namespace.
func (s *space) apply(text string) {
	s.Helper()
	for _, o := range parse([]byte("---\n" + text)) {
		s.applyObject(o)
	}
}

func (s *space) applyObject(o *object) {
	s.Helper()
	if o.GetNamespace() != "" {
		o.SetNamespace(s.namespace)
	}
	s.write(pravegagen.VerbApply, o.GetAPIVersion(), o.GetKind(), o.GetName(), must(o.MarshalJSON()))
}

// patch applies a JSON merge patch that is written in YAML.
func (s *space) patch(kind, name, patch string) {
	s.Helper()
	s.write(pravegagen.VerbPatch, apiVersion(kind), kind, name, must(json.Marshal(parse([]byte("---\n" + patch))[0].Object)))
}

func (s *space) annotate(kind, name, key, value string) {
	s.Helper()
	s.patch(kind, name, fmt.Sprintf("{metadata: {annotations: {pravegagen.io/%s: %q}}}", key, value))
}

func (s *space) delete(kind, name string) {
	s.Helper()
	s.write(pravegagen.VerbDelete, apiVersion(kind), kind, name, nil)
}

// read returns one object, or all objects of the kind if the name is empty. It is safe to call from any goroutine.
func (s *space) read(kind, name string) []*object {
	text, err := s.admin.Read(context.Background(), pravegagen.Read{APIVersion: apiVersion(kind), Kind: kind, Namespace: s.namespace, Name: name})
	if isStatus(err, 404) {
		return nil
	}
	objects := parse(must(text, err))
	for _, o := range objects {
		o.SetAPIVersion(apiVersion(kind))
		o.SetKind(kind)
	}
	return objects
}

// get returns an empty object if the object does not exist.
func (s *space) get(kind, name string) *object {
	if found := s.read(kind, name); len(found) > 0 {
		return found[0]
	}
	return &object{}
}

// uids maps "Kind/name" to the UID of each object of the kinds, without the pods of Jobs.
func (s *space) uids(kinds ...string) map[string]string {
	uids := map[string]string{}
	for _, kind := range kinds {
		for _, o := range s.read(kind, "") {
			if kind != "Pod" || o.GetLabels()["job-name"] == "" {
				uids[kind+"/"+o.GetName()] = string(o.GetUID())
			}
		}
	}
	return uids
}

// unchanged checks that the objects still exist and have not been recreated.
func (s *space) unchanged(before map[string]string) {
	s.Helper()
	for key, uid := range before {
		kind, name, _ := strings.Cut(key, "/")
		if o := s.get(kind, name); string(o.GetUID()) != uid || o.GetDeletionTimestamp() != nil {
			s.Errorf("%s was deleted or recreated", key)
		}
	}
}

func isStatus(err error, code int) bool {
	var rejected *pravegagen.APIError
	return errors.As(err, &rejected) && rejected.Code == code
}

func field(o *object, path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, strings.Split(path, ".")...)
	return value
}

func number(o *object, path string) int64 {
	value, _ := field(o, path).(int64)
	return value
}

// trueCondition returns the condition if its status is True, and otherwise nil.
func trueCondition(o *object, conditionType string) map[string]any {
	conditions, _ := field(o, "status.conditions").([]any)
	for _, one := range conditions {
		if condition := one.(map[string]any); condition["type"] == conditionType && condition["status"] == "True" {
			return condition
		}
	}
	return nil
}

const tier2 = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s},
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}`

var upstreamFinalizers = map[string]string{pvKind: "cleanUpZookeeper", bkKind: "cleanUpZookeeper_pravega", zkKind: "cleanUpZookeeper"}

// createRecordedCluster creates the recorded objects of the upstream operators, and returns their custom resources.
func (s *space) createRecordedCluster() []*object {
	const recording = "../tests/parity/cases/stack-zk-bk-pravega/"
	moved := strings.NewReplacer("zookeeper-headless.default", "zookeeper-headless."+s.namespace, ".default:", "."+s.namespace+":",
		`"namespace": "default"`, `"namespace": "`+s.namespace+`"`)
	s.apply(fmt.Sprintf(tier2, "pravega-tier2"))
	owners := s.createAsUpstream(must(os.ReadFile(recording+"input.yaml")), []byte(moved.Replace(string(must(os.ReadFile(recording+"expected.json"))))))
	s.resetLowest(upstreamPods)
	return slices.Collect(maps.Values(owners))
}

// createAsUpstream creates custom resources with the upstream finalizers, and objects that they own. It returns the resources by name.
func (s *space) createAsUpstream(resources, objects []byte) map[string]*object {
	owners := map[string]*object{}
	for _, resource := range parse(resources) {
		finalizer := upstreamFinalizers[resource.GetKind()]
		s.applyObject(resource)
		if finalizer != "" {
			s.patch(resource.GetKind(), resource.GetName(), "{metadata: {finalizers: ["+finalizer+"]}}")
			owners[resource.GetName()] = s.get(resource.GetKind(), resource.GetName())
		}
	}
	for _, o := range parse(objects) {
		prefix, _, _ := strings.Cut(o.GetName(), "-")
		if owner := owners[prefix]; owner != nil {
			references := []any{map[string]any{"apiVersion": owner.GetAPIVersion(), "kind": owner.GetKind(), "name": owner.GetName(),
				"uid": string(owner.GetUID()), "controller": true, "blockOwnerDeletion": true}}
			o.Object["metadata"].(map[string]any)["ownerReferences"] = references
			templates, _ := field(o, "spec.volumeClaimTemplates").([]any)
			for _, template := range templates {
				metadata := template.(map[string]any)["metadata"].(map[string]any)
				if owner.GetKind() == zkKind {
					metadata["labels"].(map[string]any)["uid"] = string(owner.GetUID())
				} else {
					metadata["ownerReferences"] = references
				}
			}
			if owner.GetKind() == zkKind && o.GetKind() == "StatefulSet" {
				field(o, "metadata.labels").(map[string]any)["owner-rv"] = owner.GetResourceVersion()
			}
		}
		s.applyObject(o)
	}
	return owners
}

var upstreamPods = map[string]int{"zookeeper": 3, "bookkeeper-bookie": 3, "pravega-pravega-segment-store": 3, "pravega-pravega-controller": 1}
