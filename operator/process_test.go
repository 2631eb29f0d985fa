package main

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/client-go/tools/clientcmd"
)

var (
	binary  = flag.String("operator", "", "the operator's binary")
	measure = flag.Bool("measure", false, "run the measurements")
)

// process is the operator's binary, running with the identity of a ServiceAccount.
type process struct {
	*exec.Cmd
	health, metrics string
}

func freeAddress() string {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	return listener.Addr().String()
}

func (s *space) startProcess(accountNamespace string, namespaces ...string) *process {
	return s.startBinary(*binary, accountNamespace, namespaces...)
}

func (p *process) stop() {
	must(0, p.Process.Signal(syscall.SIGTERM))
	must(0, p.Wait())
}

func (s *space) startBinary(path, accountNamespace string, namespaces ...string) *process {
	config := must(clientcmd.LoadFromFile(os.Getenv("PLANE_KUBECONFIG")))
	for _, user := range config.AuthInfos {
		user.Impersonate = "system:serviceaccount:" + accountNamespace + ":" + name
	}
	kubeconfig := filepath.Join(s.TempDir(), "kubeconfig")
	must(0, clientcmd.WriteToFile(*config, kubeconfig))
	p := &process{health: freeAddress(), metrics: freeAddress()}
	p.Cmd = exec.Command(path, "--kubeconfig", kubeconfig, "--leader-election-namespace", accountNamespace,
		"--health-probe-bind-address", p.health, "--metrics-bind-address", p.metrics)
	p.Env = []string{"WATCH_NAMESPACE=" + strings.Join(namespaces, ",")}
	var log bytes.Buffer
	p.Stderr = &log
	must(0, p.Start())
	s.Cleanup(func() {
		_ = p.Process.Kill()
		_ = p.Wait()
		if s.Failed() {
			s.Logf("the operator's log ends with:\n%s", log.Bytes()[max(0, log.Len()-4000):])
		}
	})
	s.until("the operator to be ready", func() error { _, err := fetch(p.health + "/readyz"); return err })
	return p
}

func fetch(address string) (string, error) {
	response, err := http.Get("http://" + address)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return string(text), expect(response.StatusCode == http.StatusOK, "%s", text)
}

// sum adds the samples whose name and labels match a pattern.
func (p *process) sum(pattern string) (total float64) {
	for _, match := range regexp.MustCompile(`(?m)^`+pattern+`\S* (\S+)$`).FindAllStringSubmatch(must(fetch(p.metrics+"/metrics")), -1) {
		total += must(strconv.ParseFloat(match[1], 64))
	}
	return total
}

// TestOneNamespace runs two replicas of the binary with the Role of the chart, and without any cluster-wide permission.
func TestOneNamespace(t *testing.T) {
	s := newSpace(t)
	s.apply(helmTemplate(s.namespace, "--set", "watchNamespaces={"+s.namespace+"}"))
	leader := s.startProcess(s.namespace, s.namespace)
	s.apply(stack)
	s.await(pvKind, "pv", "Ready")
	if leader.sum("pravegagen_operator_writes_total") == 0 || leader.sum(`pravegagen_operator_groups\{namespace="`+s.namespace) != 1 {
		t.Error("the metrics are missing")
	}
	standby := s.startProcess(s.namespace, s.namespace)
	time.Sleep(3 * time.Second)
	if standby.sum("controller_runtime_reconcile_total") != 0 {
		t.Error("both replicas are active")
	}
	must(0, leader.Process.Signal(syscall.SIGTERM))
	if err := leader.Wait(); err != nil {
		t.Errorf("after SIGTERM: %v", err)
	}
	s.patch(bkKind, "bk", "{spec: {replicas: 5}}")
	s.await(bkKind, "bk", "Ready")
	s.hasBookies(5)
}

// TestSettledClusters manages all namespaces, so it must run alone.
func TestSettledClusters(t *testing.T) {
	if !*measure {
		t.Skip("requires --measure")
	}
	const namespaces, perNamespace, idle = 20, 5, time.Minute
	first := newSpace(t)
	kubelet, operator := first.startKubelet(), first.startProcess(name)
	var spaces []*space
	for i := range namespaces {
		s := &space{T: t, plane: first.plane, namespace: fmt.Sprint(first.namespace, "-", i)}
		s.apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + s.namespace + "}}")
		for j := range perNamespace {
			s.apply(fmt.Sprintf(ensemble, fmt.Sprint("zk", j)))
		}
		spaces = append(spaces, s)
	}
	for _, s := range spaces {
		for j := range perNamespace {
			s.await(zkKind, fmt.Sprint("zk", j), "Ready")
			s.await(zkKind, fmt.Sprint("zk", j), "Serving")
		}
	}
	first.until("the operator to be idle", func() error {
		before := operator.sum("controller_runtime_reconcile_total")
		time.Sleep(10 * time.Second)
		return expect(operator.sum("controller_runtime_reconcile_total") == before, "it keeps reconciling")
	})

	// The client's own metric counts every request. Only the Lease is written with PUT.
	const writeRequests = `rest_client_requests_total\{[^}]*method="(?:PATCH|POST|DELETE)"`
	writes := operator.sum(writeRequests)
	percentOfCore := func() float64 {
		seconds := operator.sum("process_cpu_seconds_total")
		time.Sleep(idle)
		return (operator.sum("process_cpu_seconds_total") - seconds) / idle.Seconds() * 100
	}
	// A namespace becomes idle with the first periodic pass after its last change.
	t.Logf("the first minute after a change to every cluster: %.2f %% of a core", percentOfCore())
	cpu := percentOfCore()
	memory := operator.sum("process_resident_memory_bytes") / (1 << 20)
	if after := operator.sum(writeRequests); writes == 0 || after != writes {
		t.Errorf("the number of writes went from %v to %v", writes, after)
	}

	var delays []time.Duration
	for _, s := range spaces[:5] {
		before, began := s.get("StatefulSet", "zk2").GetGeneration(), time.Now()
		s.patch(zkKind, "zk2", "{spec: {pod: {annotations: {changed: once}}}}")
		for s.get("StatefulSet", "zk2").GetGeneration() == before && time.Since(began) < *patience {
			time.Sleep(20 * time.Millisecond)
		}
		delays = append(delays, time.Since(began).Round(time.Millisecond))
		s.await(zkKind, "zk2", "Ready")
	}
	peak := regexp.MustCompile(`VmHWM:\s*(.*)`).FindSubmatch(must(os.ReadFile(fmt.Sprintf("/proc/%d/status", operator.Process.Pid))))[1]
	t.Logf("idle: %.2f %% of a core, %.0f MiB resident (peak %s); a change reached its StatefulSet after %v", cpu, memory, peak, delays)
	if cpu >= 2 || memory >= 150 || slices.Max(delays) >= 2*time.Second {
		t.Error("the limits are 2 % of a core, 150 MiB and 2 s")
	}

	// No object changes, so only the periodic queries can detect this. The operator then tries three pods of each cluster.
	kubelet.Close()
	for _, s := range spaces {
		s.until("Serving to become unknown", func() error { return expect(trueCondition(s.get(zkKind, "zk0"), "Serving") == nil, "it is true") })
	}
	time.Sleep(idle + 10*time.Second)
	t.Logf("idle, while every query fails: %.2f %% of a core", percentOfCore())
}
