package main

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	coreclient "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"pravegagen.io/operator/internal/pravegagen"
)

// apiClient implements pravegagen.Client. It has no cache, because a plan must see the result of its own writes.
type apiClient struct {
	client.Client
	config *rest.Config
	core   *coreclient.CoreV1Client
}

func newAPIClient(config *rest.Config) (*apiClient, error) {
	objects, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	core, err := coreclient.NewForConfig(config)
	return &apiClient{objects, config, core}, err
}

func apiError(err error) error {
	var rejected apierrors.APIStatus
	if meta.IsNoMatchError(err) {
		return &pravegagen.APIError{Code: http.StatusNotFound, Message: err.Error()}
	} else if errors.As(err, &rejected) {
		return &pravegagen.APIError{Code: int(rejected.Status().Code), Message: err.Error()}
	}
	return err
}

func newObject(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind,
		"metadata": map[string]any{"namespace": namespace, "name": name}}}
}

func (c *apiClient) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	object := newObject(read.APIVersion, read.Kind, read.Namespace, read.Name)
	var answer any = object
	var err error
	switch {
	case read.Query != nil:
		var output string
		output, err = c.query(ctx, read.Namespace, read.Name, read.Query)
		answer = map[string]string{"output": output}
	case read.DryRun != "":
		err = c.Patch(ctx, object, client.RawPatch(types.ApplyPatchType, []byte(read.DryRun)), client.DryRunAll, client.ForceOwnership,
			client.FieldOwner("pravegagen"))
	case read.Name != "":
		err = c.Get(ctx, client.ObjectKeyFromObject(object), object)
	default:
		list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": read.APIVersion, "kind": read.Kind + "List"}}
		options := &client.ListOptions{Namespace: read.Namespace}
		if options.LabelSelector, err = labels.Parse(read.LabelSelector); err == nil {
			answer, err = list, c.List(ctx, list, options)
		}
	}
	if err != nil {
		return nil, apiError(err)
	}
	return json.Marshal(answer)
}

func (c *apiClient) Write(ctx context.Context, write pravegagen.Write) error {
	object := newObject(write.Object.APIVersion, write.Object.Kind, write.Object.Namespace, write.Object.Name)
	owner := client.FieldOwner(write.FieldManager)
	switch write.Verb {
	case pravegagen.VerbApply:
		return apiError(c.Patch(ctx, object, client.RawPatch(types.ApplyPatchType, write.Body), owner, client.ForceOwnership))
	case pravegagen.VerbPatch:
		return apiError(c.Patch(ctx, object, client.RawPatch(types.MergePatchType, write.Body), owner))
	case pravegagen.VerbDelete:
		options := &client.DeleteOptions{GracePeriodSeconds: write.GracePeriodSeconds}
		if write.Object.UID != "" {
			options.Preconditions = metav1.NewUIDPreconditions(write.Object.UID)
		}
		if write.PropagationPolicy != "" {
			options.PropagationPolicy = new(metav1.DeletionPropagation(write.PropagationPolicy))
		}
		return apiError(c.Delete(ctx, object, options))
	default:
		return errors.New("hardened mode does not use the verb " + string(write.Verb))
	}
}

// query asks a server for its state, so that a plan restarts a pod only when the others can replace it.
func (c *apiClient) query(ctx context.Context, namespace, pod string, query *pravegagen.Query) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	var output strings.Builder
	if len(query.Command) == 0 {
		log, err := c.core.Pods(namespace).GetLogs(pod, &corev1.PodLogOptions{Container: query.Container, SinceSeconds: &query.SinceSeconds}).DoRaw(ctx)
		for line := range strings.Lines(string(log)) {
			if slices.ContainsFunc(query.Contains, func(text string) bool { return strings.Contains(line, text) }) {
				output.WriteString(line)
			}
		}
		return output.String(), err
	}
	request := c.core.RESTClient().Post().Namespace(namespace).Resource("pods").Name(pod).SubResource("exec").
		VersionedParams(&corev1.PodExecOptions{Container: query.Container, Command: query.Command, Stdout: true}, scheme.ParameterCodec)
	executor, err := remotecommand.NewSPDYExecutor(c.config, http.MethodPost, request.URL())
	if err == nil {
		err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: &output})
	}
	if err != nil {
		return "", err
	}
	return output.String(), nil
}
