package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"

	"pravegagen.io/operator/internal/pravegagen"
)

const (
	requestTimeout = time.Minute
	execTimeout    = 5 * time.Minute
)

// apiClient implements pravegagen.Client. It sends every request to the API server, and passes the JSON on without decoding it.
type apiClient struct {
	config *rest.Config
	rest   rest.Interface
	mapper meta.RESTMapper
}

func newAPIClient(config *rest.Config, mapper meta.RESTMapper) (*apiClient, error) {
	client, err := rest.UnversionedRESTClientFor(dynamic.ConfigFor(config))
	return &apiClient{config, client, mapper}, err
}

// request starts a request about an object, or about a list if the reference has no name.
func (c *apiClient) request(method string, object pravegagen.Reference) (*rest.Request, error) {
	kind := schema.FromAPIVersionAndKind(object.APIVersion, object.Kind)
	mapping, err := c.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if meta.IsNoMatchError(err) {
		return nil, &pravegagen.APIError{Code: http.StatusNotFound, Message: err.Error()}
	} else if err != nil {
		return nil, err
	}
	prefix := "/apis"
	if kind.Group == "" {
		prefix = "/api"
	}
	request := c.rest.Verb(method).AbsPath(path.Join(prefix, object.APIVersion)).Resource(mapping.Resource.Resource).
		NamespaceIfScoped(object.Namespace, object.Namespace != "" && mapping.Scope.Name() == meta.RESTScopeNameNamespace)
	if object.Name != "" {
		request.Name(object.Name)
	}
	return request, nil
}

func send(ctx context.Context, request *rest.Request) ([]byte, error) {
	result := request.Timeout(requestTimeout).Do(ctx)
	var rejected *apierrors.StatusError
	if errors.As(result.Error(), &rejected) {
		return nil, &pravegagen.APIError{Code: int(rejected.Status().Code), Message: rejected.Error()}
	}
	return result.Raw()
}

func (c *apiClient) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	method := http.MethodGet
	if read.DryRun != "" {
		method = http.MethodPatch
	}
	request, err := c.request(method, pravegagen.Reference{APIVersion: read.APIVersion, Kind: read.Kind, Namespace: read.Namespace, Name: read.Name})
	if err != nil {
		return nil, err
	}
	if read.DryRun != "" {
		request.SetHeader("Content-Type", string(types.ApplyPatchType)).Param("dryRun", metav1.DryRunAll).Param("force", "true").
			Param("fieldManager", "pravegagen").Body([]byte(read.DryRun))
	}
	if read.LabelSelector != "" {
		request.Param("labelSelector", read.LabelSelector)
	}
	return send(ctx, request)
}

func (c *apiClient) Write(ctx context.Context, write pravegagen.Write) error {
	if write.Object.Name == "" {
		return errors.New("the write names no object") // A deletion without a name would delete the whole collection.
	}
	method := http.MethodPatch
	if write.Verb == pravegagen.VerbDelete {
		method = http.MethodDelete
	}
	request, err := c.request(method, write.Object)
	if err != nil {
		return err
	}
	if write.Subresource != "" {
		request.SubResource(write.Subresource)
	}
	if write.FieldManager != "" {
		request.Param("fieldManager", write.FieldManager)
	}
	switch write.Verb {
	case pravegagen.VerbApply:
		request.SetHeader("Content-Type", string(types.ApplyPatchType)).Param("force", "true").Body([]byte(write.Body))
	case pravegagen.VerbPatch:
		request.SetHeader("Content-Type", string(types.MergePatchType)).Body([]byte(write.Body))
	case pravegagen.VerbDelete:
		body, err := json.Marshal(deleteOptions(write))
		if err != nil {
			return err
		}
		request.SetHeader("Content-Type", "application/json").Body(body)
	case pravegagen.VerbExec:
		return c.exec(ctx, request.SubResource("exec"), write)
	default:
		return fmt.Errorf("unknown verb %q", write.Verb)
	}
	_, err = send(ctx, request)
	return err
}

func deleteOptions(write pravegagen.Write) metav1.DeleteOptions {
	options := metav1.DeleteOptions{GracePeriodSeconds: write.GracePeriodSeconds}
	if write.Object.UID != "" {
		options.Preconditions = metav1.NewUIDPreconditions(write.Object.UID)
	}
	if write.PropagationPolicy != "" {
		options.PropagationPolicy = new(metav1.DeletionPropagation(write.PropagationPolicy))
	}
	return options
}

// exec tries WebSocket and then SPDY, as kubectl does.
func (c *apiClient) exec(ctx context.Context, request *rest.Request, write pravegagen.Write) error {
	request.Param("container", write.Container).Param("stdout", "true").Param("stderr", "true")
	for _, argument := range write.Command {
		request.Param("command", argument)
	}
	websocket, err := remotecommand.NewWebSocketExecutor(c.config, http.MethodGet, request.URL().String())
	if err != nil {
		return err
	}
	spdy, err := remotecommand.NewSPDYExecutor(c.config, http.MethodPost, request.URL())
	if err != nil {
		return err
	}
	executor, err := remotecommand.NewFallbackExecutor(websocket, spdy, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, execTimeout)
	defer cancel()
	var stdout, stderr bytes.Buffer
	err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: &stdout, Stderr: &stderr})
	if err == nil || ctx.Err() != nil { // After a timeout, the streams can still write to the buffers.
		return err
	}
	output := strings.TrimSpace(stdout.String() + stderr.String())
	return fmt.Errorf("%w: %s", err, strings.ToValidUTF8(output[max(0, len(output)-500):], ""))
}
