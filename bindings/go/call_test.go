package pravegagen_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"pravegagen"
)

// Every action that the command does without files and other programs.
func TestActions(t *testing.T) {
	live, err := pravegagen.RenderText(inputs(zk), pravegagen.Options{}, pravegagen.FormatList)
	if err != nil {
		t.Fatal(err)
	}
	running := []pravegagen.Input{{Name: "live.json", Data: live.Text}}
	matrix := "apiVersion: pravegagen.io/v1alpha1\nkind: RenderMatrix\nspec: {environments: [{name: west, settings: [RenderConfig.spec.nodes=3]}]}\n"
	stack := []pravegagen.Input{{Data: []byte(text(t, "../../examples/quickstart.yaml"))}}
	for word, request := range map[string]pravegagen.Request{
		"kind: ZookeeperCluster":   {Action: "init", Options: map[string]any{"size": "small"}},
		"CPU":                      {Action: "render", Inputs: inputs(zk), Options: map[string]any{"summary": true}},
		"runs\": [":                {Action: "validate", Inputs: inputs(zk), Options: map[string]any{"output": "sarif"}},
		"pullPolicy":               {Action: "default", Inputs: inputs(zk)},
		"replicas: 3":              {Action: "convert", Inputs: inputs(zk)},
		"<html":                    {Action: "graph", Inputs: inputs(zk)},
		"zookeeper:3.9":            {Action: "images", Inputs: inputs(zk)},
		"3 -> 5":                   {Action: "diff", Inputs: inputs(zk), Live: running, Options: map[string]any{"set": []string{"*.spec.replicas=5"}}},
		"kubectl":                  {Action: "plan", Inputs: inputs(zk), Options: map[string]any{"output": "script"}},
		"bookies":                  {Action: "plan", Inputs: stack, Options: map[string]any{"scale": "9"}},
		"PersistentVolumeClaim":    {Action: "teardown", Inputs: inputs(zk), Options: map[string]any{"delete-data": true}},
		"kind: Job":                {Action: "status", Inputs: stack, Options: map[string]any{"check-job": true}},
		"zk":                       {Action: "status", Live: running, Arguments: []string{"zk"}},
		"kind: StatefulSet":        {Action: "fn", Inputs: inputs(zk)},
		"bookie":                   {Action: "explain", Inputs: stack, Options: map[string]any{"survives": true}},
		"spec.replicas":            {Action: "explain", Inputs: inputs(zk), Arguments: []string{"spec.replicas"}, Options: map[string]any{"why": "StatefulSet/zk"}},
		"controllerReplicas":       {Action: "explain", Arguments: []string{"PravegaCluster.spec.pravega"}},
		"D01":                      {Action: "explain-modes"},
		"$schema":                  {Action: "schema", Arguments: []string{"zk"}},
		"CustomResourceDefinition": {Action: "crd", Arguments: []string{"zk"}, Options: map[string]any{"slim": true}},
		"0.":                       {Action: "version"},
	} {
		answer, err := pravegagen.Call(request)
		if err != nil || !strings.Contains(string(answer.Output), word) {
			t.Errorf("%s: no %q; %v", request.Action, word, err)
		}
	}
	answer, err := pravegagen.Call(pravegagen.Request{Action: "matrix", Inputs: inputs(matrix)})
	if err != nil || len(answer.Objects) != 1 || !strings.Contains(string(answer.Objects[0].Text), "nodes=3") {
		t.Errorf("matrix: %+v, %v", answer, err)
	}
	answer, err = pravegagen.Call(pravegagen.Request{Action: "render", Inputs: inputs(zk), Options: map[string]any{"claims": true}})
	if err != nil || len(answer.Claims) == 0 || answer.Claims[0].Line != 3 {
		t.Errorf("claims: %+v, %v", answer, err)
	}
	answer, err = pravegagen.Call(pravegagen.Request{Action: "render", Inputs: inputs(zk), Options: map[string]any{"output": "dir"}})
	if err != nil || !strings.Contains(string(answer.Objects[0].Text), answer.Objects[0].Name) {
		t.Errorf("dir: %+v, %v", answer, err)
	}
}

func TestWrongRequests(t *testing.T) {
	for path, request := range map[string]pravegagen.Request{
		"action":            {Action: "rendr", Inputs: inputs(zk)},
		"options.mode":      {Action: "render", Inputs: inputs(zk), Options: map[string]any{"mode": "hard"}},
		"options.output":    {Action: "lint", Inputs: inputs(zk), Options: map[string]any{"output": "svg"}},
		"options.modes":     {Action: "lint", Inputs: inputs(zk), Options: map[string]any{"modes": "hardened"}},
		"options.slim":      {Action: "lint", Inputs: inputs(zk), Options: map[string]any{"slim": true}},
		"options.strict":    {Action: "lint", Inputs: inputs(zk), Options: map[string]any{"strict": "yes"}},
		"options.owner-uid": {Action: "render", Inputs: inputs(zk), Options: map[string]any{"owner-uid": []string{"=x"}}},
		"inputs":            {Action: "crd", Inputs: inputs(zk)},
		"old":               {Action: "diff", Inputs: inputs(zk)},
		"live":              {Action: "adopt", Inputs: inputs(zk)},
		"arguments":         {Action: "explain", Inputs: inputs(zk), Options: map[string]any{"why": "StatefulSet/zk"}},
		"arguments[1]":      {Action: "schema", Arguments: []string{"zk", "bk"}},
	} {
		_, err := pravegagen.Call(request)
		var wrong *pravegagen.ArgumentError
		if !errors.As(err, &wrong) || !errors.Is(err, pravegagen.ErrBadArgument) || wrong.Diagnostics[0].Path != path || wrong.Diagnostics[0].Message == "" {
			t.Errorf("%s: %v", path, err)
		}
	}
}

func TestOverlays(t *testing.T) {
	config := "---\napiVersion: pravegagen.io/v1alpha1\nkind: RenderConfig\nspec: {overlays: [more.jsonnet]}\n"
	request := pravegagen.Request{Action: "render", Inputs: inputs(zk + config)}
	if _, err := pravegagen.Call(request); err == nil {
		t.Error("overlays are left out")
	}
	request.Overlay = func(objects json.RawMessage, overlays []pravegagen.Overlay) (json.RawMessage, error) {
		if len(overlays) != 1 || overlays[0] != (pravegagen.Overlay{Name: "more.jsonnet", Config: "zk.yaml"}) {
			t.Errorf("%+v", overlays)
		}
		return json.RawMessage(strings.ReplaceAll(string(objects), `"replicas":3`, `"replicas":7`)), nil
	}
	answer, err := pravegagen.Call(request)
	if err != nil || !strings.Contains(string(answer.Output), "replicas: 7") {
		t.Errorf("%v", err)
	}
}
