// pravegagen lint
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

Command lint_command() {
  return {"lint",
          "[FILE|DIR|-]...",
          "Check the manifests for security and reliability problems",
          "Render the input and check the manifests for security and reliability problems. The command prints its findings, not the "
          "manifests.\n\n"
          "The checks include Pod Security Standards, resource requests and limits, probes, images, ServiceAccounts, host access, "
          "PodDisruptionBudgets, PersistentVolumeClaims and credentials in ConfigMaps.\n\n"
          "To suppress a finding, add a waiver with a reason to the spec of the RenderConfig:\n\n"
          "  lint:\n"
          "    waivers:\n"
          "    - {check: L12, object: StatefulSet/bk-bookie, reason: test cluster}\n\n"
          "Exit codes:\n"
          "  0  No problems found\n"
          "  1  Problems found\n"
          "  3  Invalid input\n",
          run_options({}),
          "  pravegagen lint cluster.yaml\n"
          "  pravegagen lint --mode=operator -o json cluster.yaml | jq '.findings[].check'\n",
          [](const Arguments& arguments) { return print_action(arguments, "lint"); }};
}

}  // namespace cli
