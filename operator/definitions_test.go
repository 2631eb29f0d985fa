package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"pravegagen.io/operator/internal/pravegagen"
)

// chartDefinition returns the CRD of the chart. `pravegagen crd` describes hardened mode, but a CRD cannot know the mode of a resource.
func chartDefinition(kind string) string {
	text := must(pravegagen.CRD(kind, true, pravegagen.FormatYAML)).Text
	if kind == "RenderConfig" {
		return string(text)
	}
	definition := parse(text)[0]
	for _, version := range field(definition, "spec.versions").([]any) {
		admitBothModes(field(&object{Object: version.(map[string]any)}, "schema.openAPIV3Schema.properties.spec"))
	}
	return string(must(yaml.Marshal(definition.Object)))
}

// rulesOfBothModes matches the rules about updates, and those about the quorum sizes, which pravega-operator also enforces.
var rulesOfBothModes = regexp.MustCompile(`oldSelf|bookkeeper\.(ack|write)\.quorum\.size`)

// admitBothModes removes the limits on values. The operator checks them for the mode of the resource.
func admitBothModes(node any) {
	schema, isSchema := node.(map[string]any)
	if !isSchema {
		return
	}
	for _, key := range []string{"pattern", "minimum", "maximum", "enum", "required", "x-kubernetes-list-type"} {
		delete(schema, key)
	}
	const rulesKey = "x-kubernetes-validations"
	rules, _ := schema[rulesKey].([]any)
	rules = slices.DeleteFunc(rules, func(rule any) bool { return !rulesOfBothModes.MatchString(rule.(map[string]any)["rule"].(string)) })
	if schema[rulesKey] = rules; len(rules) == 0 {
		delete(schema, rulesKey)
	}
	properties, _ := schema["properties"].(map[string]any)
	for _, property := range properties {
		admitBothModes(property)
	}
	admitBothModes(schema["items"])
	admitBothModes(schema["additionalProperties"])
}

func resource(kind, name, spec string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}", apiVersion(kind), kind, name, spec)
}

func (s *space) dryRun(o *object) error {
	o.Object["metadata"] = map[string]any{"name": o.GetName()}
	delete(o.Object, "status")
	request := must(s.admin.request("POST", pravegagen.Reference{APIVersion: o.GetAPIVersion(), Kind: o.GetKind(), Namespace: s.namespace}))
	_, err := send(s.Context(), request.Param("dryRun", "All").SetHeader("Content-Type", "application/json").Body(must(json.Marshal(o.Object))))
	return err
}

// The recorded inputs are resources that the upstream operators have run.
func TestDefinitionsAdmitOperatorMode(t *testing.T) {
	s := newSpace(t)
	inputs := map[string]string{
		"an old version":      resource(pvKind, "pv", "version: 0.9.1"),
		"the documented key":  resource(pvKind, "pv", "authentication: {enabled: true}, pravega: {options: {autoScale.security.auth.token.signingKey.basis: secret}}"),
		"zero as the default": resource(bkKind, "bk", "replicas: 0, upgradeTimeout: -1"),
	}
	for _, path := range must(filepath.Glob("../tests/parity/cases/*/input.yaml")) {
		inputs[path] = string(must(os.ReadFile(path)))
	}
	count := 0
	for name, text := range inputs {
		for _, o := range parse([]byte("---\n" + text)) {
			if !strings.HasSuffix(o.GetKind(), "Cluster") || o.GetAPIVersion() != apiVersion(o.GetKind()) {
				continue
			}
			count++
			if err := s.dryRun(o); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	if count < 100 {
		t.Errorf("only %d resources were checked", count)
	}
	if err := s.dryRun(parse([]byte("---\n" + resource(pvKind, "pv", "pravega: {options: {bookkeeper.ack.quorum.size: '5'}}")))[0]); !isStatus(err, 422) {
		t.Errorf("a quorum that is invalid in both modes: got %v", err)
	}
}

func TestDefinitionsAdmitCorrectedVersion(t *testing.T) {
	s := newSpace(t)
	for i, c := range []struct {
		status     string
		isAdmitted bool
	}{
		{`{}`, false},
		{`{"observedGeneration": 1}`, true},
		{`{"observedGeneration": 1, "currentVersion": "0.12.0"}`, true},
		{`{"observedGeneration": 1, "currentVersion": "0.14.0"}`, false},
	} {
		target := pravegagen.Reference{APIVersion: apiVersion(bkKind), Kind: bkKind, Namespace: s.namespace, Name: fmt.Sprint("bk", i)}
		s.apply(resource(bkKind, target.Name, "version: 0.31.0"))
		must(0, s.admin.Write(t.Context(), pravegagen.Write{Verb: pravegagen.VerbPatch, Object: target, Subresource: "status", Body: []byte(`{"status": ` + c.status + `}`)}))
		err := s.admin.Write(t.Context(), pravegagen.Write{Verb: pravegagen.VerbPatch, Object: target, Body: []byte(`{"spec": {"version": "0.13.0"}}`)})
		if (err == nil) != c.isAdmitted {
			t.Errorf("with the status %s: got %v", c.status, err)
		}
	}
}
