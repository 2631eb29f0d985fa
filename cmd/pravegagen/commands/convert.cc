// pravegagen convert
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

Command convert_command() {
  return {"convert",
          "[FILE|DIR|-]...",
          "Convert custom resources to the current API version",
          "Convert custom resources to the current API version and print them.\n\n"
          "A v1alpha1 PravegaCluster becomes a v1beta1 PravegaCluster and a BookkeeperCluster. In operator mode, the output also "
          "includes the ConfigMap that the upstream operator creates during this migration. Resources that already use the current "
          "version are not changed, and no defaults are added.\n\n"
          "YAML comments are not preserved. JSON output is one object, or a List if there are several.\n",
          run_options({}, "config|namespace|kube-version|for|overlay|owner-uid|image-lock"),
          "  pravegagen convert old.yaml > cluster.yaml\n"
          "  kubectl get pravegaclusters -A -o yaml | pravegagen convert --mode=operator\n",
          [](const Arguments& arguments) { return print_action(arguments, "convert"); }};
}

}  // namespace cli
