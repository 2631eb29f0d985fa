package main

import (
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

var releasedBinary = flag.String("released-operator", "", "the binary of the last released operator")

// awaitText waits for a true condition whose reason and message contain the texts, and returns both.
func (s *space) awaitText(kind, name, conditionType string, texts ...string) (found string) {
	s.Helper()
	s.until(fmt.Sprint(conditionType, " with ", texts), func() error {
		condition := s.await(kind, name, conditionType)
		found = fmt.Sprint(condition["reason"], ": ", condition["message"])
		for _, text := range texts {
			if !strings.Contains(found, text) {
				return fmt.Errorf("got %s", found)
			}
		}
		return nil
	})
	return found
}

func (s *space) awaitApprovalRequest(kind, name string, texts ...string) string {
	s.Helper()
	return approval.FindStringSubmatch(s.awaitText(kind, name, "Stalled", append(texts, "ApprovalRequired")...))[1]
}

func (s *space) deleteAndAwaitRepair(kind, name string) {
	s.Helper()
	s.delete(kind, name)
	s.until(kind+"/"+name, func() error { return expect(s.get(kind, name).GetUID() != "", "it is missing") })
}

func (s *space) awaitReplicas(set string, count int64) {
	s.Helper()
	s.until("the replicas of "+set, func() error {
		replicas := number(s.get("StatefulSet", set), "spec.replicas")
		return expect(replicas == count, "got %d, want %d", replicas, count)
	})
}

func TestRepairsAndOneApproval(t *testing.T) {
	scenario(t, "killed", func(m *managed) {
		m.apply(fmt.Sprintf(ensemble, "zk"))
		m.allReady()
		m.patch("StatefulSet", "zk", "{spec: {replicas: 4}}")
		digest := m.awaitApprovalRequest(zkKind, "zk", "StatefulSet/zk (spec.replicas)", "[disruptive]", "[irreversible]")
		m.deleteAndAwaitRepair("Service", "zk-client")
		m.deleteAndAwaitRepair("ConfigMap", "zk-configmap")
		m.resetLowest(map[string]int{"zk": 4})
		m.annotate(zkKind, "zk", "approve", digest)
		m.awaitNone("PersistentVolumeClaim/data-zk-3")
		m.allReady()

		m.patch("StatefulSet", "zk", "{spec: {replicas: 4}}")
		if m.awaitApprovalRequest(zkKind, "zk") == digest {
			m.Error("the second request has the digest of the first")
		}
		m.awaitReplicas("zk", 4)
	})
}

func TestStuckUpgrade(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.apply(strings.Replace(stack, "{name: pv}", "{name: pv}\nspec: {version: 0.12.0, pravega: {segmentStoreReplicas: 1, rollbacktimeout: 1}}", 1))
		m.allReady()
		m.patch(pvKind, "pv", `{spec: {version: 0.13.0, pravega: {segmentStorePodAnnotations: {plane/ready: "false"}}}}`)
		m.await(pvKind, "pv", "Upgrading")
		if began := time.Now(); !m.isMortal { // A killed operator measures the timeout again.
			m.awaitText(pvKind, "pv", "Error", "Timeout")
			if time.Since(began) > 5*time.Minute {
				m.Error("rollbacktimeout has no effect")
			}
		}
		m.deleteAndAwaitRepair("Service", controllers)
		m.patch("StatefulSet", bookies, "{spec: {replicas: 2}}")
		m.awaitReplicas(bookies, 4)
		m.patch(pvKind, "pv", "{spec: {version: 0.12.0, pravega: {segmentStorePodAnnotations: null}}}")
		m.allReady()
	})
}

func TestObjectsOfUsers(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		const service = "{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {selector: {app: other}, ports: [{port: 80}]}}"
		m.apply(fmt.Sprintf(service, "taken-client"))
		versions := map[string]string{"taken-client": m.get("Service", "taken-client").GetResourceVersion()}
		m.apply(fmt.Sprintf(ensemble, "taken"))
		m.apply(fmt.Sprintf(ensemble, "zk"))
		m.awaitText(zkKind, "taken", "Stalled", "Conflict", "Service/taken-client")
		m.await(zkKind, "zk", "Ready")

		exposed := parse([]byte("---\n" + fmt.Sprintf(service, "mine")))[0]
		exposed.SetLabels(m.get("Service", "zk-client").GetLabels())
		m.applyObject(exposed)
		versions["mine"] = m.get("Service", "mine").GetResourceVersion()
		m.patch("Service", "zk-client", "{metadata: {annotations: {example.com/hostname: zk}}}")
		m.patch(zkKind, "zk", "{spec: {clientService: {annotations: {team: a}}}}")
		m.await(zkKind, "zk", "Ready")
		if annotations := m.get("Service", "zk-client").GetAnnotations(); annotations["team"] != "a" || annotations["example.com/hostname"] != "zk" {
			m.Errorf("got the annotations %v", annotations)
		}
		for name, version := range versions {
			if m.get("Service", name).GetResourceVersion() != version {
				m.Errorf("Service/%s has changed", name)
			}
		}

		// A HorizontalPodAutoscaler finds the pods through the scale subresource.
		request := must(m.admin.request("GET", pravegagen.Reference{APIVersion: apiVersion(zkKind), Kind: zkKind, Namespace: m.namespace, Name: "zk"}))
		selector, _ := field(parse(must(send(m.Context(), request.SubResource("scale"))))[0], "status.selector").(string)
		pods := parse(must(m.admin.Read(m.Context(), pravegagen.Read{APIVersion: "v1", Kind: "Pod", Namespace: m.namespace, LabelSelector: selector})))
		if selector == "" || len(pods) != 3 {
			m.Errorf("the selector %q matches %d pods", selector, len(pods))
		}
	})
}

func TestFileOfInit(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		file := must(pravegagen.Call(pravegagen.Request{Action: "init", Options: map[string]any{"size": "small", "namespace": m.namespace}}))
		m.apply(string(file.Output))
		m.allReady()
		if policies := m.read("NetworkPolicy", ""); len(policies) < 4 {
			m.Errorf("got %d NetworkPolicies, want one for each component", len(policies))
		}
	})
}

// Flux applies on the server side, where removing the last key of a map leaves null.
func TestLastOptionIsRemoved(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.install(`{options: {flushInterval: "20000"}}`)
		m.install("{options: {}}")
		if value := field(m.get("ConfigMap", bookies), "data.BK_flushInterval"); value != nil {
			m.Errorf("the option is still %v", value)
		}
	})
}

func TestRecreationIsChecked(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{version: 0.13.0}")
		claims := m.uids("PersistentVolumeClaim")
		m.deleteResources(pvKind, bkKind, zkKind)
		m.awaitNone(installedKinds...)
		m.apply(strings.Replace(stack, "{name: bk}", "{name: bk}\nspec: {version: 0.11.0}", 1))
		m.awaitText(bkKind, "bk", "Stalled", "PVG1904")
		m.awaitNone("StatefulSet/" + bookies)
		m.install("{version: 0.13.0}")

		// The ledgers would be unusable without the metadata.
		m.patch(zkKind, "zk", "{spec: {persistence: {reclaimPolicy: Delete}}}")
		m.allReady()
		m.deleteResources(pvKind, bkKind, zkKind)
		m.awaitText(zkKind, "zk", "Stalled", "bk-bookie-0")
		m.unchanged(claims)
	})
}

func TestFirstInstallationIsCorrected(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.apply(resource(zkKind, "zk", "image: {tag: 0.2.51}, persistence: {spec: {storageClassName: fsat}}"))
		m.awaitText(zkKind, "zk", "Reconciling", "PersistentVolumeClaim/data-zk-0", "fsat")
		m.apply(resource(zkKind, "zk", "image: {tag: 0.2.15}, persistence: {spec: {storageClassName: fast}}"))
		m.allReady()
	})
}

func TestFailedPass(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		if m.isMortal {
			m.Skip("a kill discards the memory limit that this test sets")
		}
		m.apply(resource(zkKind, "zk", "replicas: 1"))
		m.allReady()
		m.pass.Lock()
		startOperator().reconciler(m.namespace).MemoryLimit = 8 << 20
		for i := range 9 {
			m.apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: large-%d, labels: {app: pravega-cluster}}, data: {a: %s}}", i,
				strings.Repeat("x", 1e6)))
		}
		m.pass.Unlock()
		m.awaitText(zkKind, "zk", "Stalled", failureReason, "memory")
		m.awaitEvent(failureReason)
		m.stop() // The next start has the normal limit.
		if trueCondition(m.get(zkKind, "zk"), "Ready") != nil || !groupCount.DeleteLabelValues(m.namespace, "blocked") {
			m.Error("the resource is Ready, or the metric does not count it as blocked")
		}
		m.start()
		m.allReady()
	})
}

func TestOperatorUpgrade(t *testing.T) {
	if *releasedBinary == "" {
		t.Skip("requires --all")
	}
	s := newSpace(t)
	s.apply(helmTemplate(s.namespace, "--set", "watchNamespaces={"+s.namespace+"}"))
	released := s.startBinary(*releasedBinary, s.namespace, s.namespace)
	s.apply(strings.Replace(stack, "{name: pv}", "{name: pv}\nspec: {pravega: {rollbacktimeout: 10}}", 1))
	s.await(pvKind, "pv", "Ready")
	released.stop()
	s.resetLowest(map[string]int{"zk": 3, bookies: 4, segmentStores: 3, controllers: 2})
	pods, kept := s.uids("Pod"), s.uids("PersistentVolumeClaim", "StatefulSet", "Deployment")

	s.apply(listedClients)
	s.startProcess(s.namespace, s.namespace)
	digest := s.awaitApprovalRequest(pvKind, "pv", "StatefulSet/"+bookies, "StatefulSet/"+segmentStores)
	s.deleteAndAwaitRepair("Service", "zk-client")
	time.Sleep(5 * time.Second)
	s.unchanged(pods)
	s.annotate(pvKind, "pv", "approve", digest)
	s.await(pvKind, "pv", "Reconciling")
	s.await(pvKind, "pv", "Ready")
	s.unchanged(kept)
	s.neverBelow(map[string]int{"zk": 2, bookies: 3, segmentStores: 2, controllers: 1})
	if key := "Pod/" + segmentStores + "-0"; s.uids("Pod")[key] == pods[key] {
		t.Error("the segment stores were not updated")
	}
}
