// pravegagen apply
#include "apply/run_plan.h"
#include "cli/options.h"

namespace cli {

namespace {

int run_apply(const Arguments& arguments) {
  if (arguments.has("hook") && (!arguments.has("yes") || arguments.has("dry-run")))
    throw UsageError("--hook requires --yes, and cannot be used with --dry-run");
  return plan_and_run(arguments);
}

}  // namespace

Command apply_command() {
  std::vector<OptionRow> options = execution_options();
  for (const std::string_view name : {"accept", "restart", "replace"}) options.push_back(library_option(name));
  options.push_back({"hook", "", "NAME@DIGEST", "",
                     "Run as the Argo CD hook, which 'render --argocd' generates. Takes requests from the annotations of the input, and "
                     "records them in the ConfigMap NAME"});
  return {"apply",
          "[FILE|DIR|-]...",
          "Install or update a cluster to match the input, in a safe order",
          "Install or update a cluster to match the input. This command prints the kubectl context and the namespace, reads the live "
          "objects, shows the plan, and carries it out one stage at a time. It needs kubectl.\n\n"
          "If a stage affects clients or cannot be undone, the command asks for confirmation before it changes anything. Without a "
          "terminal, a plan that stops pods or deletes data needs --yes.\n\n"
          "If the command is interrupted, run it again. It continues from the current state of the cluster.\n\n"
          "Exit codes:\n"
          "  0  The cluster matches the input\n"
          "  1  The plan is blocked or was not confirmed, or a wait timed out\n"
          "  3  Invalid input\n"
          "  4  kubectl failed, or the connection was lost\n"
          "  5  A Job of the plan failed, and manual action is required\n",
          run_options(options),
          "  # Install or update a cluster\n"
          "  pravegagen apply cluster.yaml\n\n"
          "  # Run in a pipeline\n"
          "  pravegagen apply --context=production --yes --timeout=2h cluster.yaml\n\n"
          "  # Restart the bookies one at a time\n"
          "  pravegagen apply --restart=bookie cluster.yaml\n",
          run_apply};
}

}  // namespace cli
