package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"pravegagen.io/operator/internal/pravegagen"
)

func clientOf(t *testing.T, handler http.HandlerFunc) *apiClient {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(schema.FromAPIVersionAndKind("v1", "Service"), meta.RESTScopeNamespace)
	mapper.Add(schema.FromAPIVersionAndKind("apps/v1", "Deployment"), meta.RESTScopeNamespace)
	mapper.Add(schema.FromAPIVersionAndKind("batch/v1", "Job"), meta.RESTScopeNamespace)
	return must(newAPIClient(&rest.Config{Host: server.URL}, mapper))
}

func TestReadSendsADryRun(t *testing.T) {
	api := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		query.Del("timeout")
		fmt.Fprintf(w, "%s %s?%s %s %s", r.Method, r.URL.Path, query.Encode(), r.Header.Get("Content-Type"), must(io.ReadAll(r.Body)))
	})
	// This operator has no watches, because a dry run must not subscribe to one.
	client := namespaceClient{&operator{client: api}, "s"}
	got := must(client.Read(t.Context(), pravegagen.Read{APIVersion: "v1", Kind: "Service", Namespace: "s", Name: "a", DryRun: "{}"}))
	const want = "PATCH /api/v1/namespaces/s/services/a?dryRun=All&fieldManager=pravegagen&force=true application/apply-patch+yaml {}"
	if string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestReadsShareTheMemoryLimit(t *testing.T) {
	api := clientOf(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, strings.Repeat(" ", 600)) })
	ctx, read := withPassLimits(t.Context(), 1000), pravegagen.Read{APIVersion: "v1", Kind: "Service", Namespace: "s"}
	must(api.Read(ctx, read))
	if _, err := api.Read(ctx, read); !errors.Is(err, errTooLarge) {
		t.Errorf("the second read returns %v", err)
	}
}

func TestSearchForUpstreamOperators(t *testing.T) {
	var requests []string
	end := "]}"
	api := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
		token := r.URL.Query().Get("continue")
		requests = append(requests, r.URL.Path+" "+token)
		fmt.Fprintf(w, `{"kind": "DeploymentList", "metadata": {"continue": %q}, "items": [{"metadata": {"name": "app"}, "spec": {"a": "%s"}},
			{"metadata": {"namespace": "n", "name": "o%s", "managedFields": []}, "spec": "WATCH_NAMESPACE"}%s`,
			map[string]string{"": "2"}[token], strings.Repeat("x", 5000), token, end)
	})
	read := pravegagen.Read{APIVersion: "apps/v1", Kind: "Deployment"}
	const item = `{"metadata":{"name":"o%s","namespace":"n"},"spec":"WATCH_NAMESPACE"}`
	want := fmt.Sprintf(`{"apiVersion":"apps/v1","kind":"DeploymentList","items":[`+item+","+item+"]}", "", "2")
	if got := must(api.Read(withPassLimits(t.Context(), 1000), read)); string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
	api.upstreamNamespaces, requests, end = []string{"operators"}, nil, "]"
	if _, err := api.Read(t.Context(), read); err == nil || requests[0] != "/apis/apps/v1/namespaces/operators/deployments " {
		t.Errorf("an incomplete list returns %v after the requests %q", err, requests)
	}
}

func TestLostResponseIsNoEmptyList(t *testing.T) {
	for _, body := range []string{"", "{}", "null", `{"items": [`, `{"kind": "Status"}`} {
		api := clientOf(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, body) })
		if got, err := api.Read(t.Context(), pravegagen.Read{APIVersion: "batch/v1", Kind: "Job", Namespace: "s"}); err == nil {
			t.Errorf("the response %q is read as %s", body, got)
		}
	}
}

func TestJobsOfOtherApplicationsAreAbridged(t *testing.T) {
	const ours = `{"metadata":{"labels":{"app.kubernetes.io/managed-by":"pravegagen"},"managedFields":[]},"spec":{"a":1}}`
	const owned = `{"metadata":{"ownerReferences":[{"apiVersion":"zookeeper.pravega.io/v1beta1"}]},"spec":{"a":1}}`
	for item, want := range map[string]string{
		ours: ours, owned: owned,
		`{"metadata":{"namespace":"s","name":"a","uid":"1"},"spec":{"a":1},"status":{"succeeded":1}}`: `{"metadata":{"namespace":"s","name":"a"},"spec":{}}`,
		`{"metadata":{"name":"a","managedFields":[]},"spec":{"a":1},"status":{"active":1}}`:           `{"metadata":{"name":"a"},"spec":{"a":1},"status":{"active":1}}`,
	} {
		api := clientOf(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, `{"items": [%s]}`, item) })
		got := must(api.Read(t.Context(), pravegagen.Read{APIVersion: "batch/v1", Kind: "Job", Namespace: "s"}))
		if string(got) != `{"apiVersion":"batch/v1","kind":"JobList","items":[`+want+"]}" {
			t.Errorf("got %s, want the item %s", got, want)
		}
	}
}
