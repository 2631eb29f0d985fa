// Command kubectl is Kubernetes' kubectl. The image of the command builds it from source, so that go.sum pins it for every architecture.
package main

import (
	"k8s.io/kubectl/pkg/cmd"
	"k8s.io/kubectl/pkg/cmd/util"
)

func main() {
	command := cmd.NewDefaultKubectlCommand()
	command.SilenceErrors, command.SilenceUsage = true, true
	util.CheckErr(command.Execute())
}
