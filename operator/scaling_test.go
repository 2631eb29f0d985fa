package main

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

func TestBookiesScaleDown(t *testing.T) {
	scenario(t, "killed", func(m *managed) {
		m.install("{replicas: 5}")
		m.hasBookies(5)
		m.resetLowest(map[string]int{bookies: 5})
		m.patch(bkKind, "bk", "{spec: {replicas: 4}}")
		m.allReady()
		m.hasBookies(4)
		m.neverBelow(map[string]int{bookies: 4})
	})
}

func TestAutoscaledBookies(t *testing.T) {
	scenario(t, "steady", func(m *managed) {
		m.install("{replicas: 5}")
		others := m.podsOf("zk", "pv-pravega-segment-store")
		m.apply("---\n{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, metadata: {name: config}, spec: {autoscaling: {bookie: {min: 4, max: 6, writeRate: 1Mi}}}}")
		autoscaler := pravegagen.Read{APIVersion: "autoscaling/v2", Kind: "HorizontalPodAutoscaler", Namespace: m.namespace, Name: bookies}
		m.until("the autoscaler", func() error {
			found, err := m.admin.Read(m.Context(), autoscaler)
			if err != nil {
				return err
			}
			return expect(field(parse(found)[0], "spec.behavior.scaleDown.selectPolicy") == "Disabled", "it can scale down")
		})
		// A GitOps repository omits the count.
		m.lacksCount.Store(true)
		m.patch(bkKind, "bk", "{spec: {replicas: null}}")
		m.allReady()
		m.lacksCount.Store(false)
		request := must(m.admin.request("GET", pravegagen.Reference{APIVersion: apiVersion(bkKind), Kind: bkKind, Namespace: m.namespace, Name: "bk"}))
		scale := parse(must(send(m.Context(), request.SubResource("scale"))))[0]
		selector, _ := field(scale, "status.selector").(string)
		pods := parse(must(m.admin.Read(m.Context(), pravegagen.Read{APIVersion: "v1", Kind: "Pod", Namespace: m.namespace, LabelSelector: selector})))
		if fmt.Sprint(field(scale, "spec.replicas")) != "5" || len(pods) != 5 {
			m.Fatalf("%v matches %d pods", scale, len(pods))
		}
		m.patch(bkKind, "bk", "{spec: {replicas: 4}}")
		m.awaitText(bkKind, "bk", "Reconciling", "only while the condition Serving is true")
		m.hasServers.Store(true)
		m.skew.Add(int64(time.Minute))
		m.allReady()
		m.hasBookies(4)
		m.unchanged(others)

		// Scaling does not approve a restart.
		first := m.podsOf("zk")
		m.patch("StatefulSet", "zk", "{spec: {template: {spec: {terminationGracePeriodSeconds: 77}}}}")
		m.awaitRecreated(first)
		m.patch(bkKind, "bk", "{spec: {replicas: 5}}")
		m.awaitText(bkKind, "bk", "Stalled", "ApprovalRequired")
	})
}

func isDecommission(write *pravegagen.Write) bool {
	return write.Verb == pravegagen.VerbApply && write.Object.Name == "bk-bookie-4-decommission"
}

// revertDuring scales from five bookies to four, and back while a Job of the departing bookie runs.
func (m *managed) revertDuring(job string) {
	m.Helper()
	m.resetLowest(map[string]int{bookies: 5})
	var isMidway atomic.Bool
	m.onWrite(func(write *pravegagen.Write) {
		if write.Verb == pravegagen.VerbApply && write.Object.Name == "bk-bookie-4-"+job && !isMidway.Swap(true) {
			steerJob(write, "plane/run-for", "20s")
		}
	})
	m.patch(bkKind, "bk", "{spec: {replicas: 4}}")
	m.until("the Job "+job, func() error { return expect(isMidway.Load(), "it has not been created") })
	m.patch(bkKind, "bk", "{spec: {replicas: 5}}")
	m.allReady()
	m.hasBookies(5)
	m.neverBelow(map[string]int{bookies: 4})
}

func TestScaleDownReverted(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{replicas: 5}")
		claims := m.uids("PersistentVolumeClaim")
		for _, job := range []string{"drain", "decommission"} {
			start := m.writeCount()
			m.revertDuring(job)
			m.unchanged(claims)
			m.inOrder(start, "delete Job/bk-bookie-4-"+job, "apply Job/bk-bookie-4-restore")
		}
	})
}

// After the point of no return, the removal is completed and the bookie gets new PVCs.
func TestScaleDownRevertedLate(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{replicas: 5}")
		kept, retired := m.uids("PersistentVolumeClaim"), m.uids("PersistentVolumeClaim")
		maps.DeleteFunc(kept, func(key, _ string) bool { return strings.HasSuffix(key, "-4") })
		maps.DeleteFunc(retired, func(key, _ string) bool { return kept[key] != "" })
		m.revertDuring("retire")
		m.unchanged(kept)
		m.awaitRecreated(retired)
	})
}

func TestDecommissionFails(t *testing.T) {
	scenario(t, "", func(m *managed) {
		m.install("{replicas: 5}")
		claims := m.uids("PersistentVolumeClaim")
		m.onWrite(func(write *pravegagen.Write) {
			if isDecommission(write) {
				steerJob(write, "plane/exit-code", "1")
			}
		})
		m.patch(bkKind, "bk", "{spec: {replicas: 4}}")
		if message := m.await(bkKind, "bk", "Stalled")["message"].(string); !strings.Contains(message, "bk-bookie-4-decommission") {
			m.Errorf("the condition does not name the Job: %s", message)
		}
		m.quiet(3 * time.Second)
		m.unchanged(claims)
		m.hook.Store(nil)
		// A restarted operator retries the Job, so it can have deleted the Job already.
		job := pravegagen.Reference{APIVersion: "batch/v1", Kind: "Job", Namespace: m.namespace, Name: "bk-bookie-4-decommission"}
		if err := m.admin.Write(m.Context(), pravegagen.Write{Verb: pravegagen.VerbDelete, Object: job}); err != nil && (!m.isMortal || !isStatus(err, 404)) {
			m.Fatal(err)
		}
		m.allReady()
		m.hasBookies(4)
	})
}

func zookeeperScaling(mode string) func(*managed) {
	const storeSize = "(exec Pod/zk-0|apply Job/zk-size-3-.*)"
	threeReplicas := regexp.MustCompile(`"replicas":\s*3\b`)
	return func(m *managed) {
		m.apply("{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, metadata: {name: config}, spec: {mode: " + mode + "}}")
		m.apply(fmt.Sprintf(ensemble, "zk"))
		m.allReady()
		if isHardened := m.get("StatefulSet", "zk").GetLabels()["app.kubernetes.io/managed-by"] == "pravegagen"; isHardened != (mode == "hardened") {
			m.Errorf("the StatefulSet is not in %s mode", mode)
		}
		m.resetLowest(map[string]int{"zk": 3})
		m.patch(zkKind, "zk", "{spec: {replicas: 5}}")
		m.allReady()
		m.neverBelow(map[string]int{"zk": 3})

		m.resetLowest(map[string]int{"zk": 5})
		start := m.writeCount()
		m.onWrite(func(write *pravegagen.Write) {
			// The members must know the new size before two of them stop.
			if write.Object.Kind == "StatefulSet" && threeReplicas.Match(write.Body) {
				m.inOrder(start, storeSize)
			}
		})
		m.patch(zkKind, "zk", "{spec: {replicas: 3}}")
		m.allReady()
		m.neverBelow(map[string]int{"zk": 3})
		m.inOrder(start, storeSize, "delete PersistentVolumeClaim/data-zk-4")
		m.resetLowest(map[string]int{"zk": 3})
		m.until("three PVCs", func() error { return expect(len(m.read("PersistentVolumeClaim", "")) == 3, "others exist") })
	}
}

func TestEnsembleHardened(t *testing.T)     { scenario(t, "killed", zookeeperScaling("hardened")) }
func TestEnsembleOperatorMode(t *testing.T) { scenario(t, "steady", zookeeperScaling("operator")) }
