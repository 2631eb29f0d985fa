package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pravegagen.io/operator/internal/pravegagen"
)

// loggingClient acts as the administrator, and logs its writes in the space.
type loggingClient struct{ *space }

func (c loggingClient) Read(ctx context.Context, read pravegagen.Read) ([]byte, error) {
	return c.admin.Read(ctx, read)
}

func (c loggingClient) Write(ctx context.Context, write pravegagen.Write) error {
	c.logWrite(write)
	return c.admin.Write(ctx, write)
}

func (s *space) run(loop *pravegagen.Loop) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), *patience)
	defer cancel()
	if err := loop.Run(ctx, 2*time.Second); err != nil {
		s.Fatal(err)
	}
}

// isSettled checks that neither the loop nor a new one has anything to write.
func (s *space) isSettled(loop *pravegagen.Loop, origin string) {
	s.Helper()
	for _, again := range []*pravegagen.Loop{loop, {Client: loop.Client, Inputs: loop.Inputs, Options: loop.Options}} {
		result, err := again.Step(s.Context())
		if err != nil {
			s.Fatal(err)
		} else if result.Phase != pravegagen.PhaseDone || len(result.Writes) > 0 || result.Origin != origin {
			s.Errorf("got %s (%s) with the origin %s and the writes %v, want done with the origin %s", result.Phase, result.Message, result.Origin,
				result.Writes, origin)
		}
	}
}

func TestGallery(t *testing.T) {
	requirePlane(t)
	t.Parallel()
	for _, path := range galleryFiles() {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".yaml"), func(t *testing.T) {
			s := newSpace(t)
			text := strings.ReplaceAll(string(must(os.ReadFile(path))), "namespace: streams", "namespace: "+s.namespace)
			// The files state that these objects must exist.
			if strings.Contains(text, "claimName: long-term-storage") {
				s.apply(fmt.Sprintf(tier2, "long-term-storage"))
			}
			for _, component := range []string{"zookeeper", "bookie", "controller", "segment-store"} {
				if strings.Contains(text, ": my-"+component) {
					s.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: my-" + component + "}}")
				}
			}
			loop := &pravegagen.Loop{Client: loggingClient{s}, Inputs: []pravegagen.Input{{Name: path, Data: []byte(text)}}}
			s.run(loop)
			// An autoscaler can raise the replica count to its minimum after the loop has ended.
			for _, scaler := range s.read("HorizontalPodAutoscaler", "") {
				s.until("the minimum of the autoscaler", func() error {
					if count := number(s.get("StatefulSet", scaler.GetName()), "spec.replicas"); count < number(scaler, "spec.minReplicas") {
						return fmt.Errorf("got %d replicas", count)
					}
					return nil
				})
				s.run(loop)
			}
			s.isSettled(loop, "pravegagen")
			for _, o := range must(pravegagen.Render(loop.Inputs, loop.Options)).Objects {
				_, err := s.admin.Read(t.Context(), pravegagen.Read{APIVersion: o.APIVersion, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name})
				if err != nil && o.Kind != "Job" {
					t.Errorf("%s/%s: %v", o.Kind, o.Name, err)
				}
			}
			for _, workload := range append(s.read("StatefulSet", ""), s.read("Deployment", "")...) {
				if number(workload, "status.readyReplicas") == 0 {
					t.Errorf("%s has no ready pods", workload.GetName())
				}
			}
		})
	}
}

func asInputs(objects ...*object) []pravegagen.Input {
	var inputs []pravegagen.Input
	for _, o := range objects {
		inputs = append(inputs, pravegagen.Input{Name: o.GetName(), Data: must(o.MarshalJSON())})
	}
	return inputs
}

// snapshot returns what the manual tells users to pass to `plan --live`.
func (s *space) snapshot() []pravegagen.Input {
	var objects []*object
	for kind := range strings.FieldsSeq("StatefulSet Deployment Service ConfigMap PodDisruptionBudget ServiceAccount PersistentVolumeClaim Job " +
		"NetworkPolicy HorizontalPodAutoscaler Pod") {
		objects = append(objects, s.read(kind, "")...)
	}
	return asInputs(objects...)
}

func TestLoopOnUpstreamObjects(t *testing.T) {
	s := newSpace(t)
	resources := s.createRecordedCluster()
	loop := &pravegagen.Loop{Client: loggingClient{s}, Inputs: asInputs(resources...), Options: pravegagen.Options{Mode: pravegagen.ModeOperator}}
	s.run(loop)
	s.isSettled(loop, "upstream")
	// If the loop starts before the pods are ready, it waits for them and then writes the record to the first PVC.
	isRecord := func(write string) bool {
		return strings.HasPrefix(write, "patch PersistentVolumeClaim/") && strings.HasSuffix(write, "-0")
	}
	if writes := slices.DeleteFunc(slices.Clone(s.writesSince(0)), isRecord); len(writes) > 0 {
		t.Errorf("operator mode performed %v", writes)
	}

	// The recorded cluster runs as root and admits every client, and hardened mode would move the ledgers of its bookies.
	settings := []string{"RenderConfig.spec.podSecurity=privileged", "RenderConfig.spec.networkPolicy.clients=[{podSelector: {}}]"}
	for isBlocked, options := range map[bool]pravegagen.Options{
		true:  {Mode: pravegagen.ModeHardened},
		false: {Mode: pravegagen.ModeHardened, Settings: settings, Accept: []string{"PVG1903=StatefulSet/bookkeeper-bookie"}},
	} {
		var want pravegagen.Stages
		must(0, must(pravegagen.Plan(s.snapshot(), pravegagen.StateLive, loop.Inputs, options, pravegagen.FormatJSON)).Decode(&want))
		result := must((&pravegagen.Loop{Client: loop.Client, Inputs: loop.Inputs, Options: options}).Preview(t.Context()))
		if (result.Phase == pravegagen.PhaseBlocked) != isBlocked || !slices.Equal(result.Blockers, want.Blockers) {
			t.Errorf("with %+v, got %s (%s) and %+v, want %+v", options, result.Phase, result.Message, result.Blockers, want.Blockers)
		}
		if !isBlocked && (result.Plan == nil || len(want.Stages) == 0 || !reflect.DeepEqual(parse(must(json.Marshal(result.Plan))), parse(must(json.Marshal(want))))) {
			t.Errorf("with %+v, the plan differs from that of Plan", options)
		}
	}
}
