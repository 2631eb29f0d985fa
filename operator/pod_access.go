package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/client-go/tools/remotecommand"

	"pravegagen.io/operator/internal/pravegagen"
)

const (
	podTimeout     = 15 * time.Second // for one query
	maxOutputBytes = 1 << 20
)

// outputBuffer keeps the start of an output, because a pod can print without end. After a timeout, a stream can still write to it.
type outputBuffer struct {
	mutex sync.Mutex
	data  []byte
}

func (b *outputBuffer) Write(data []byte) (int, error) {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.data = append(b.data, data[:min(len(data), maxOutputBytes-len(b.data))]...)
	return len(data), nil
}

func (b *outputBuffer) String() string {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return strings.ToValidUTF8(string(b.data), "")
}

func (c *apiClient) query(ctx context.Context, pod pravegagen.Reference, query *pravegagen.Query) ([]byte, error) {
	timeout := podTimeout
	if limits, ok := ctx.Value(passLimitsKey{}).(*passLimits); ok {
		timeout = min(timeout, time.Until(limits.queryDeadline))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var output string
	var err error
	if len(query.Command) > 0 {
		output, err = c.exec(ctx, pod, query.Container, query.Command)
	} else {
		output, err = c.logLines(ctx, pod, query)
	}
	if err != nil {
		return nil, err
	}
	answer := answerBuffer{ctx: ctx}
	err = json.NewEncoder(&answer).Encode(map[string]string{"output": output})
	return answer.data, err
}

func (c *apiClient) logLines(ctx context.Context, pod pravegagen.Reference, query *pravegagen.Query) (string, error) {
	request, err := c.request(http.MethodGet, pod)
	if err != nil {
		return "", err
	}
	request.SubResource("log").Param("container", query.Container).Param("sinceSeconds", strconv.FormatInt(query.SinceSeconds, 10))
	var output outputBuffer
	err = stream(ctx, request, func(log io.Reader) error {
		lines := bufio.NewScanner(log)
		lines.Buffer(nil, maxOutputBytes)
		for lines.Scan() {
			if slices.ContainsFunc(query.Contains, func(text string) bool { return strings.Contains(lines.Text(), text) }) {
				_, _ = fmt.Fprintln(&output, lines.Text())
			}
		}
		return lines.Err()
	})
	return output.String(), err
}

// exec tries WebSocket and then SPDY, as kubectl does. It returns the standard output.
func (c *apiClient) exec(ctx context.Context, pod pravegagen.Reference, container string, command []string) (string, error) {
	request, err := c.request(http.MethodPost, pod)
	if err != nil {
		return "", err
	}
	request.SubResource("exec").Param("container", container).Param("stdout", "true").Param("stderr", "true")
	for _, argument := range command {
		request.Param("command", argument)
	}
	websocket, err := remotecommand.NewWebSocketExecutor(c.config, http.MethodGet, request.URL().String())
	if err != nil {
		return "", err
	}
	spdy, err := remotecommand.NewSPDYExecutor(c.config, http.MethodPost, request.URL())
	if err != nil {
		return "", err
	}
	executor, err := remotecommand.NewFallbackExecutor(websocket, spdy, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
	if err != nil {
		return "", err
	}
	var stdout, stderr outputBuffer
	if err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: &stdout, Stderr: &stderr}); err == nil {
		return stdout.String(), nil
	}
	output := strings.TrimSpace(stdout.String() + stderr.String())
	return "", fmt.Errorf("%w: %s", apiError(err), strings.ToValidUTF8(output[max(0, len(output)-500):], ""))
}
