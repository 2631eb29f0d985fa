// Reads a JSON list of pod templates, and prints for each one the "LEVEL 1.MINOR" pairs at which Pod Security admission rejects it.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
)

func main() {
	var templates []corev1.PodTemplateSpec
	if err := json.NewDecoder(os.Stdin).Decode(&templates); err != nil {
		log.Fatal(err)
	}
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		log.Fatal(err)
	}
	rejections := make([][]string, len(templates))
	for i := range templates {
		rejections[i] = []string{}
		for _, level := range []api.Level{api.LevelBaseline, api.LevelRestricted} {
			for minor := 28; minor <= 35; minor++ {
				standard := api.LevelVersion{Level: level, Version: api.MajorMinorVersion(1, minor)}
				if !policy.AggregateCheckResults(evaluator.EvaluatePod(standard, &templates[i].ObjectMeta, &templates[i].Spec)).Allowed {
					rejections[i] = append(rejections[i], fmt.Sprintf("%s 1.%d", level, minor))
				}
			}
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(rejections); err != nil {
		log.Fatal(err)
	}
}
