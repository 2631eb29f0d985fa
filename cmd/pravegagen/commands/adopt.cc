// pravegagen adopt
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/print_result.h"
#include "cli/request.h"
#include "io/files.h"
#include "io/inputs.h"

namespace cli {

namespace {

int run_adopt(const Arguments& arguments) {
  if (!arguments.has("live"))
    throw UsageError("--live is required: pass the output of 'kubectl get -o json' for the custom resources and the objects they own");
  Request request = request_of(arguments, "adopt");
  Inputs live;
  Inputs inputs;
  if (const Failure failure = read_live_inputs(arguments, live, inputs)) return io_failure(*failure);
  return print_result(call("adopt", request, inputs.list, live.list), arguments);
}

}  // namespace

Command adopt_command() {
  return {"adopt",
          "[FILE|DIR|-]...",
          "Take over clusters that the upstream operators manage",
          "Prepare to take over running clusters from pravega-operator, bookkeeper-operator and zookeeper-operator.\n\n"
          "This command renders the custom resources in operator mode and reports how the rendered manifests differ from the live objects. "
          "It reads the custom resources from the --live input, unless you pass files that contain them. A difference usually means that "
          "an object was edited manually or created by another operator version.\n\n"
          "With '-o script' it prints a script that stops the operators, detaches the objects from their custom resources, and then "
          "deletes the custom resources. The stopped operators no longer manage clusters in other namespaces either. The script does not "
          "restart any Pravega, BookKeeper or ZooKeeper pod.\n\n"
          "Do not delete the custom resources yourself: Kubernetes would also delete the PersistentVolumeClaims that they own.\n\n"
          "Exit codes:\n"
          "  0  Success\n"
          "  1  Differences found (only with text or JSON output)\n"
          "  3  Invalid input\n",
          run_options({kLiveOption}, "mode|kube-version|for|overlay|owner-uid|image-lock"),
          "  # Save the live objects and check for differences\n"
          "  kinds=pravegaclusters,bookkeeperclusters,zookeeperclusters\n"
          "  kubectl get $kinds,sts,deploy,svc,cm,pdb,sa -o json > live.json\n"
          "  pravegagen adopt --live live.json\n\n"
          "  # Export the custom resources, then take over from the operators\n"
          "  pravegagen adopt --live live.json -o yaml > cluster.yaml\n"
          "  pravegagen adopt --live live.json -o script > adopt.sh && bash adopt.sh\n",
          run_adopt};
}

}  // namespace cli
