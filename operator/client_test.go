package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"pravegagen.io/operator/internal/pravegagen"
)

func TestReadSendsADryRun(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		query.Del("timeout")
		fmt.Fprintf(w, "%s %s?%s %s %s", r.Method, r.URL.Path, query.Encode(), r.Header.Get("Content-Type"), must(io.ReadAll(r.Body)))
	}))
	defer server.Close()
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(schema.FromAPIVersionAndKind("v1", "Service"), meta.RESTScopeNamespace)
	// This operator has no watches, because a dry run must not subscribe to one.
	client := namespaceClient{&operator{client: must(newAPIClient(&rest.Config{Host: server.URL}, mapper))}, "s"}
	got := must(client.Read(t.Context(), pravegagen.Read{APIVersion: "v1", Kind: "Service", Namespace: "s", Name: "a", DryRun: "{}"}))
	const want = "PATCH /api/v1/namespaces/s/services/a?dryRun=All&fieldManager=pravegagen&force=true application/apply-patch+yaml {}"
	if string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
