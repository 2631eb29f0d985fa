package main

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"pravegagen.io/operator/internal/pravegagen"
)

const (
	bookies       = "bk-bookie"
	segmentStores = "pv-pravega-segment-store"
	controllers   = "pv-pravega-controller"
	ensemble      = "{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, metadata: {name: %s}, spec: {replicas: 3}}"
)

// install creates the README's resources, with a patch for the BookkeeperCluster.
func (m *managed) install(bookkeeperSpec string) {
	m.Helper()
	m.apply(strings.Replace(stack, "metadata: {name: bk}", "metadata: {name: bk}\nspec: "+bookkeeperSpec, 1))
	m.allReady()
}

func (m *managed) podsOf(workloads ...string) map[string]string {
	pods := m.uids("Pod")
	maps.DeleteFunc(pods, func(key, _ string) bool {
		return !slices.Contains(workloads, podSuffix.ReplaceAllString(strings.TrimPrefix(key, "Pod/"), ""))
	})
	if len(pods) == 0 {
		m.Fatalf("%v have no pods", workloads)
	}
	return pods
}

func (m *managed) awaitRecreated(before map[string]string) {
	m.Helper()
	m.until("the objects to be recreated", func() error {
		now := m.uids("Pod", "PersistentVolumeClaim")
		for key, uid := range before {
			if now[key] == uid {
				return fmt.Errorf("%s is still the same", key)
			}
		}
		return nil
	})
}

// steerJob sets an annotation for the simulated kubelet on a Job that the operator creates, and disables its retries.
func steerJob(write *pravegagen.Write, key, value string) {
	job := parse(write.Body)[0]
	must(0, unstructured.SetNestedField(job.Object, value, "spec", "template", "metadata", "annotations", key))
	must(0, unstructured.SetNestedField(job.Object, int64(0), "spec", "backoffLimit"))
	write.Body = must(job.MarshalJSON())
}

func TestInstallChangeUpgrade(t *testing.T) {
	scenario(t, "killed", func(m *managed) {
		m.apply(strings.NewReplacer("{name: bk}", "{name: bk}\nspec: {version: 0.12.0}", "{name: pv}", "{name: pv}\nspec: {version: 0.12.0}").Replace(stack))
		m.await(pvKind, "pv", "Ready")
		m.inOrder(0, "StatefulSet/zk", "StatefulSet/"+bookies, "Deployment/"+controllers, "apply Job/pv-stream-check")
		m.allReady()

		m.resetLowest(map[string]int{"zk": 3, bookies: 4, segmentStores: 3, controllers: 2})
		others, old := m.podsOf("zk", segmentStores, controllers), m.podsOf(bookies)
		m.patch(bkKind, "bk", `{spec: {options: {gcWaitTime: "900001"}}}`)
		m.allReady()
		m.unchanged(others)
		m.awaitRecreated(old)

		m.stop()
		start := m.writeCount()
		m.patch(pvKind, "pv", "{spec: {version: 0.13.0}}")
		m.patch(bkKind, "bk", "{spec: {version: 0.13.0}}")
		m.start()
		m.allReady()
		m.inOrder(start, "StatefulSet/"+bookies, "StatefulSet/"+segmentStores, "Deployment/"+controllers)
		m.neverBelow(map[string]int{"zk": 3, bookies: 3, segmentStores: 2, controllers: 1})
		if version := field(m.get(pvKind, "pv"), "status.currentVersion"); version != "0.13.0" {
			m.Errorf("status.currentVersion is %v", version)
		}
	})
}

// The simulated kubelet pulls no image, so an annotation keeps the new pod from becoming ready.
func TestMissingImage(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{version: 0.13.0}")
		m.resetLowest(map[string]int{bookies: 4})
		others := m.podsOf("zk", segmentStores, controllers)
		m.patch(bkKind, "bk", `{spec: {version: 0.13.9, annotations: {plane/ready: "false"}}}`)
		m.until("the broken pod", func() error {
			return expect(m.get("Pod", "bk-bookie-3").GetAnnotations()["plane/ready"] == "false", "it does not exist")
		})
		m.quiet(3 * time.Second)
		m.await(bkKind, "bk", "Reconciling")
		m.until("the timeout", func() error {
			m.skew.Add(int64(11 * time.Minute))
			m.onePass()
			return expect(trueCondition(m.get(bkKind, "bk"), "Stalled") != nil, "not stalled")
		})
		if message := m.await(bkKind, "bk", "Stalled")["message"].(string); !strings.Contains(message, "bk-bookie-3") {
			m.Errorf("the condition does not name the pod: %s", message)
		}
		m.until("the metric", func() error {
			m.skew.Add(int64(11 * time.Minute)) // A killed operator measures the timeout again.
			m.onePass()
			// Deleting a series reports whether it existed. The next pass creates it again.
			return expect(groupCount.DeleteLabelValues(m.namespace, "blocked"), "the stalled group does not count as blocked")
		})
		m.patch(bkKind, "bk", "{spec: {version: 0.13.0, annotations: null}}")
		m.allReady()
		m.unchanged(others)
		m.neverBelow(map[string]int{bookies: 3})
	})
}

var approval = regexp.MustCompile(`pravegagen.io/approve\W+([0-9a-f]{8,})`)

// The test changes the StatefulSet to what an earlier release could have rendered.
func TestNewDefaults(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.apply(fmt.Sprintf(ensemble, "zk"))
		m.allReady()
		m.stop()
		first := m.podsOf("zk")
		m.patch("StatefulSet", "zk", "{spec: {template: {spec: {terminationGracePeriodSeconds: 77}}}}")
		m.awaitRecreated(first)
		m.resetLowest(map[string]int{"zk": 3})
		pods := m.podsOf("zk")
		m.start()
		condition := m.await(zkKind, "zk", "Stalled")
		digest := approval.FindStringSubmatch(condition["message"].(string))
		if condition["reason"] != "ApprovalRequired" || digest == nil {
			m.Fatalf("got %v", condition)
		}
		m.annotate(zkKind, "zk", "approve", "0123456789ab")
		m.onePass()
		m.quiet(3 * time.Second)
		m.unchanged(pods)
		m.annotate(zkKind, "zk", "approve", digest[1])
		m.awaitRecreated(pods)
		m.allReady()
	})
}

func TestAdoption(t *testing.T) {
	scenario(t, "killed", func(m *managed) {
		m.stop()
		m.createRecordedCluster()
		m.apply(fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: old}, spec: {selector: {matchLabels: {name: old}}, template: {
		  metadata: {labels: {name: old}},
		  spec: {containers: [{name: operator, image: "pravega/bookkeeper-operator:0.1.9", env: [{name: WATCH_NAMESPACE, value: %s}]}]}}}}`, m.namespace))
		m.resetLowest(map[string]int{"old": 1})
		pods := m.podsOf(slices.Collect(maps.Keys(upstreamPods))...)
		claims := m.uids("PersistentVolumeClaim")
		m.start()
		m.awaitEvent("old")
		m.onePass()
		if writes := m.writesSince(0); len(writes) > 0 {
			m.Errorf("while the old operator runs: %v", writes)
		}

		m.patch("Deployment", "old", "{spec: {replicas: 0}}")
		m.allReady()
		m.quiet(3 * time.Second)
		m.unchanged(pods)
		m.unchanged(claims)
		for _, kind := range []string{zkKind, bkKind, pvKind} {
			if finalizers := m.read(kind, "")[0].GetFinalizers(); len(finalizers) > 0 {
				m.Errorf("the %s still has the finalizers %v", kind, finalizers)
			}
		}

		// The upstream operators made the resources the owners of the bookies' PVCs.
		m.deleteResources(pvKind, bkKind, zkKind)
		m.awaitNone("StatefulSet", "Pod")
		m.unchanged(claims)
	})
}

// listedClients allows the first NetworkPolicies of a running cluster.
const listedClients = "{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, metadata: {name: config}, spec: {networkPolicy: {clients: [{podSelector: {}}]}}}"

func TestAdoptionThenHardenedMode(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.stop()
		resources := bytes.ReplaceAll(must(os.ReadFile("../tests/e2e/control-plane/plans/migration.yaml")), []byte(": migration"), []byte(": "+m.namespace))
		rendered := must(pravegagen.RenderText([]pravegagen.Input{{Data: resources}}, pravegagen.Options{Mode: pravegagen.ModeOperator}, pravegagen.FormatYAML))
		m.apply(fmt.Sprintf(tier2, "tier2"))
		m.createAsUpstream(resources, rendered.Text)
		m.resetLowest(map[string]int{"zk": 3, bookies: 4, segmentStores: 3, controllers: 2})
		pods, claims := m.uids("Pod"), m.uids("PersistentVolumeClaim")
		m.start()
		m.allReady()
		m.unchanged(pods)
		m.apply(listedClients)
		m.annotate(pvKind, "pv", "mode", "hardened")
		m.awaitRecreated(pods)
		m.allReady()
		m.neverBelow(map[string]int{"zk": 2, bookies: 3, segmentStores: 2, controllers: 1})
		m.unchanged(claims)
	})
}

func (m *managed) deleteResources(kinds ...string) {
	for _, kind := range kinds {
		m.delete(kind, m.read(kind, "")[0].GetName())
	}
}

// awaitNone waits until no object matches a pattern of the form KIND or KIND/PREFIX.
func (m *managed) awaitNone(patterns ...string) {
	m.Helper()
	m.until("the objects to be deleted", func() error {
		for _, pattern := range patterns {
			kind, prefix, _ := strings.Cut(pattern, "/")
			for _, o := range m.read(kind, "") {
				if strings.HasPrefix(o.GetName(), prefix) && o.GetName() != "default" && o.GetName() != "kube-root-ca.crt" {
					return fmt.Errorf("%s/%s exists, with the status %v", kind, o.GetName(), field(o, "status.conditions"))
				}
			}
		}
		return nil
	})
}

var installedKinds = []string{zkKind, bkKind, pvKind, "StatefulSet", "Deployment", "Job", "Pod", "Service", "ConfigMap", "ServiceAccount", "PodDisruptionBudget"}

func (m *managed) requestDataDeletion() {
	m.Helper()
	m.allowsClaimDeletion.Store(true)
	m.annotate(pvKind, "pv", "delete-data", "true")
	m.until("the finalizers", func() error {
		return expect(len(m.get(zkKind, "zk").GetFinalizers())+len(m.get(bkKind, "bk").GetFinalizers())+len(m.get(pvKind, "pv").GetFinalizers()) == 3, "some are missing")
	})
}

func TestDeletionKeepsData(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		claims := m.uids("PersistentVolumeClaim")
		m.deleteResources(pvKind, bkKind, zkKind)
		m.awaitNone(installedKinds...)
		m.unchanged(claims)
		m.install("{}")
		m.unchanged(claims)
	})
}

func TestDeletionWithData(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.install("{}")
		m.annotate(zkKind, "zk", "delete-data", "true")
		m.requestDataDeletion()
		m.deleteResources(zkKind, bkKind, pvKind)
		m.awaitNone(append(installedKinds, "PersistentVolumeClaim")...)
	})
}

// If the ensemble stays, a Job must remove the metadata from it.
func TestDeletionKeepsEnsemble(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		m.requestDataDeletion()
		members, start := m.podsOf("zk"), m.writeCount()
		m.deleteResources(pvKind, bkKind)
		m.awaitNone(pvKind, bkKind, "Deployment", "StatefulSet/bk", "StatefulSet/pv", "PersistentVolumeClaim/ledger", "PersistentVolumeClaim/pv")
		m.inOrder(start, "delete StatefulSet/"+bookies, "apply Job/.*")
		m.allReady()
		m.unchanged(members)
	})
}

func TestNamespaceDeletion(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		storage := m.get("PersistentVolumeClaim", "pv-tier2").GetUID()
		m.stop()
		m.delete("Namespace", m.namespace)
		m.awaitNone(installedKinds...)
		if m.get("PersistentVolumeClaim", "pv-tier2").GetUID() != storage {
			m.Error("the PVC of long-term storage was deleted")
		}
		m.patch("PersistentVolumeClaim", "pv-tier2", "{metadata: {finalizers: null}}")
		m.until("the namespace to be deleted", func() error { return expect(m.get("Namespace", m.namespace).GetUID() == "", "it exists") })
	})
}

func TestNamespaceDeletionWithData(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		m.requestDataDeletion()
		m.stop()
		m.delete("Namespace", m.namespace)
		m.awaitNone("StatefulSet", "Pod")
		m.start()
		m.until("the namespace to be deleted", func() error { return expect(m.get("Namespace", m.namespace).GetUID() == "", "it exists") })
	})
}

func TestInvalidBesideValid(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.apply(`{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, metadata: {name: invalid},
		  spec: {pod: {resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}}}}`)
		m.apply(fmt.Sprintf(ensemble, "valid"))
		m.await(zkKind, "valid", "Ready")
		if message := m.await(zkKind, "invalid", "Stalled")["message"].(string); !strings.Contains(message, "PVG") {
			m.Errorf("the condition has no diagnostic: %s", message)
		}
		if !m.isMortal { // Events follow the status, so a kill between the two loses them.
			m.awaitEvent("PVG")
		}
		m.awaitNone("StatefulSet/invalid")

		for _, resource := range []string{"valid", "invalid"} {
			m.patch(zkKind, resource, fmt.Sprintf("{metadata: {labels: {%[1]s/name: %[2]s, %[1]s/namespace: %[3]s}}}", fluxGroup, resource, m.namespace))
		}
		m.awaitEvent("Namespace " + m.namespace + ": ")
		for _, event := range m.read("Event", "") {
			if field(event, "involvedObject.kind") == "Kustomization" && field(event, "involvedObject.name") != "invalid" {
				m.Errorf("the Kustomization of a healthy resource has an Event: %v", event)
			}
		}
	})
}

func TestNothingToDo(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.install("{}")
		m.until("the operator to be idle", func() error { return expect(m.quiet(7*time.Second) == 0, "it keeps reconciling") })
		start := m.writeCount()
		m.stop()
		m.start()
		m.onePass()
		if writes := m.writesSince(start); len(writes) > 0 {
			m.Errorf("a new operator performed %v", writes)
		}

		// Only a watch can wake the operator now.
		m.quiet(time.Second)
		m.delete("Service", "zk-client")
		m.until("the Service to be recreated", func() error { return expect(m.get("Service", "zk-client").GetUID() != "", "it is missing") })
	})
}

func TestDataLossIsBlocked(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		objects := m.uids("Pod", "PersistentVolumeClaim")
		m.patch(pvKind, "pv", "{spec: {pravega: {longtermStorage: {hdfs: {uri: 'hdfs://hdfs:8020', root: /pravega, replicationFactor: 3}}}}}")
		if message := m.await(pvKind, "pv", "Stalled")["message"].(string); !strings.Contains(message, "PVG1907") {
			m.Errorf("the condition does not name the finding: %s", message)
		}
		m.patch(pvKind, "pv", "{spec: {pravega: null}}")
		m.allReady()

		// The CRD admits an appended directory, and admits its removal only because the resource is stalled.
		m.patch(bkKind, "bk", `{spec: {options: {ledgerDirectories: "/bk/ledgers,/bk/ledgers"}}}`)
		m.await(bkKind, "bk", "Stalled")
		m.patch(bkKind, "bk", "{spec: {options: null}}")
		m.allReady()
		m.unchanged(objects)
	})
}

func TestPause(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.apply(fmt.Sprintf(ensemble, "zk"))
		m.allReady()
		m.annotate(zkKind, "zk", "paused", "true")
		start := m.writeCount()
		m.patch(zkKind, "zk", "{spec: {replicas: 5}}")
		m.until("the status to show the pause", func() error {
			resource := m.get(zkKind, "zk")
			return expect(number(resource, "status.observedGeneration") == resource.GetGeneration() &&
				strings.Contains(fmt.Sprint(field(resource, "status.conditions")), "Paused"), "%v", field(resource, "status"))
		})
		m.onePass()
		for _, write := range m.writesSince(start) {
			if !strings.HasSuffix(write, "/status") && !strings.HasPrefix(write, "FAILED") {
				m.Errorf("while paused: %s", write)
			}
		}
		m.annotate(zkKind, "zk", "paused", "false")
		m.resetLowest(map[string]int{"zk": 5})
		m.allReady()
	})
}

func (m *managed) awaitHandled(kind, name, key string) {
	m.Helper()
	m.until("the request to be handled", func() error {
		resource := m.get(kind, name)
		return expect(field(resource, "status.pravegagen.handled."+key) == resource.GetAnnotations()["pravegagen.io/"+key], "%v", field(resource, "status"))
	})
}

func TestRestartAndReplace(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{}")
		m.resetLowest(map[string]int{"zk": 3, bookies: 4})
		others, old := m.podsOf(segmentStores, controllers), m.podsOf(bookies)
		start := m.writeCount()
		m.annotate(bkKind, "bk", "restart", "true")
		m.awaitHandled(bkKind, "bk", "restart")
		m.awaitRecreated(old)
		m.allReady()

		old = m.podsOf("zk")
		m.patch(zkKind, "zk", "{spec: {triggerRollingRestart: true}}")
		m.awaitRecreated(old)
		m.allReady()
		m.quiet(3 * time.Second)
		deletions := slices.DeleteFunc(m.writesSince(start), func(write string) bool { return !strings.HasPrefix(write, "delete Pod/") })
		if len(deletions) != 7 {
			m.Errorf("each of the 7 pods must restart once, got %v", deletions)
		}

		m.allowsClaimDeletion.Store(true)
		kept, replaced := m.uids("PersistentVolumeClaim"), map[string]string{}
		for key, uid := range kept {
			if strings.HasSuffix(key, "-bk-bookie-1") {
				replaced[key] = uid
				delete(kept, key)
			}
		}
		m.delete("PersistentVolumeClaim", "ledger-bk-bookie-1") // A ready bookie with all of its volumes would keep them.
		m.annotate(bkKind, "bk", "replace", "bk-bookie-1")
		m.awaitHandled(bkKind, "bk", "replace")
		m.awaitRecreated(replaced)
		m.allReady()
		m.hasBookies(4)
		m.unchanged(kept)
		m.unchanged(others)
		m.neverBelow(map[string]int{"zk": 2, bookies: 3})
	})
}

func TestChangedSecret(t *testing.T) {
	scenario(t, "", func(m *managed) {
		const secret = "{apiVersion: v1, kind: Secret, metadata: {name: segment-store-token}, stringData: {pravega.client.auth.method: %s}}"
		m.apply(fmt.Sprintf(secret, "first"))
		for _, name := range []string{"controller-token", "users"} { // No restart starts while a Secret is missing.
			m.apply("{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}}")
		}
		gallery := strings.ReplaceAll(string(must(os.ReadFile("../examples/gallery/users.yaml"))), "namespace: streams", "namespace: "+m.namespace)
		m.apply(fmt.Sprintf(tier2, "long-term-storage") + "\n---\n" + gallery)
		m.allReady()
		others, old := m.podsOf("zookeeper", "bookkeeper-bookie"), m.podsOf("pravega-pravega-controller")
		m.apply(fmt.Sprintf(secret, "second"))
		m.awaitRecreated(old)
		m.allReady()
		m.unchanged(others)
	})
}

func TestInlineSecret(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		const spec = "{pravega: {options: {my.plugin.password: %s}}}"
		m.apply(strings.Replace(stack, "metadata: {name: pv}", "metadata: {name: pv}\nspec: "+fmt.Sprintf(spec, "first"), 1))
		m.allReady()
		old := m.podsOf(segmentStores, controllers)
		m.patch(pvKind, "pv", "{spec: "+fmt.Sprintf(spec, "second")+"}")
		m.awaitRecreated(old)
		m.allReady()
		if data := field(m.get("Secret", "pv-pravega-secrets"), "data"); !reflect.DeepEqual(data, map[string]any{"my.plugin.password": "c2Vjb25k"}) {
			m.Errorf("the generated Secret has %v", data)
		}
	})
}

func TestSolr(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		const zk = "example-solrcloud-zookeeper"
		m.apply(string(must(os.ReadFile("testdata/solr.yaml"))))
		spec := field(m.get(zkKind, zk), "spec")
		m.allReady()
		resource := m.get(zkKind, zk)
		if resource.GetGeneration() != 1 || !reflect.DeepEqual(field(resource, "spec"), spec) {
			m.Errorf("the spec has changed to %v", field(resource, "spec"))
		}
		if field(resource, "status.externalClientEndpoint") != "N/A" || number(resource, "status.readyReplicas") != 3 {
			m.Errorf("got the status %v", field(resource, "status"))
		}
	})
}
