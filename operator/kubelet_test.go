package main

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/apimachinery/pkg/util/httpstream/spdy"
	"k8s.io/apimachinery/pkg/util/remotecommand"
)

// startKubelet listens on the kubelet port that all simulated nodes share, so the test must run alone.
func (s *space) startKubelet() *httptest.Server {
	port := number(s.get("Node", ""), "status.daemonEndpoints.kubeletEndpoint.Port")
	server := &httptest.Server{
		Listener: must(net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))),
		Config:   &http.Server{Handler: http.HandlerFunc(answerAsHealthyEnsemble)},
	}
	server.StartTLS()
	s.Cleanup(server.Close)
	return server
}

// answerAsHealthyEnsemble serves the exec request of a query. The names of the members follow `bash -c SCRIPT query`.
func answerAsHealthyEnsemble(w http.ResponseWriter, r *http.Request) {
	must(httpstream.Handshake(r, w, []string{remotecommand.StreamProtocolV4Name}))
	connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(stream httpstream.Stream, replySent <-chan struct{}) error {
		go func() {
			<-replySent
			defer stream.Close()
			if stream.Headers().Get(corev1.StreamType) != corev1.StreamTypeStdout {
				return
			}
			for _, address := range r.URL.Query()["command"][4:] {
				pod, _, _ := strings.Cut(address, ".")
				fmt.Fprintf(stream, "%s=serving\n", pod)
			}
		}()
		return nil
	})
	defer connection.Close()
	<-connection.CloseChan()
}
