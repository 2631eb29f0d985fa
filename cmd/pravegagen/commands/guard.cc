// pravegagen guard
#include <unistd.h>

#include "cli/messages.h"
#include "cli/options.h"
#include "guard/policies.h"
#include "io/files.h"

namespace cli {

namespace {

int run_guard(const Arguments& arguments) {
  if (!arguments.operands.empty()) throw UsageError("guard takes no input: one policy protects all Pravega deployments of a cluster");
  const Failure failure = write_all(STDOUT_FILENO, pvg::guard::policies(), "<stdout>");
  return failure ? io_failure(*failure) : kSuccess;
}

}  // namespace

Command guard_command() {
  return {
      "guard",
      "",
      "Print admission policies that reject unsafe changes",
      "Print ValidatingAdmissionPolicies and their bindings. Install them once per Kubernetes cluster (version 1.30 or later).\n\n"
      "The API server then rejects these changes from any tool: lowering the number of bookies; scaling ZooKeeper below its quorum or "
      "below three members; deleting the StatefulSet of either while it has pods; a downgrade, unless the rollout is unfinished; "
      "changing an immutable setting, the ZooKeeper ensemble or the location of data; an update that can pause the clients for long; and "
      "the first NetworkPolicy of a running Pravega cluster, unless the input lists its clients. Other applications are not affected.\n\n"
      "The steps of 'pravegagen apply', 'plan' and 'teardown' are accepted, because they carry a permit. To permit a downgrade or a "
      "changed setting yourself, set the annotation pravegagen.io/permit-change to any new value in the same update, for example with "
      "commonAnnotations in the RenderConfig.\n",
      {},
      "  pravegagen guard | kubectl apply -f -\n\n"
      "  # Stop all pods deliberately. The patch uses up the permit.\n"
      "  kubectl annotate --overwrite sts/NAME pravegagen.io/permit-replicas=0\n"
      "  kubectl patch sts/NAME -p '{\"spec\": {\"replicas\": 0},\n"
      "    \"metadata\": {\"annotations\": {\"pravegagen.io/permit-replicas\": null}}}'\n",
      run_guard};
}

}  // namespace cli
