// pravegagen teardown
#include "apply/run_plan.h"
#include "cli/compile_options.h"
#include "cli/options.h"
#include "cli/print_result.h"
#include "cli/secret_notice.h"

namespace cli {

namespace {

int run_teardown(const Arguments& arguments) {
  const bool delete_data = arguments.has("delete-data");
  if (arguments.has("apply")) {
    if (arguments.has("output")) throw UsageError("--apply cannot be used with --output");
    return plan_and_run(arguments, [delete_data](const auto& live, const auto& inputs, const pravegagen::Options& given) {
      return pravegagen::live_teardown(live, inputs, delete_data, given);
    });
  }
  for (const OptionRow& row : execution_options()) {
    if (arguments.has(row.name)) throw UsageError("--" + std::string(row.name) + " requires --apply");
  }
  pravegagen::Options options = compile_options(arguments);
  options.format = format_of(arguments, "teardown");
  return print_result(arguments, options, [&](const auto& inputs, const pravegagen::Options& given) {
    pravegagen::Result result = pravegagen::teardown(inputs, delete_data, given);
    note_secrets(result.output(), arguments);
    return result;
  });
}

}  // namespace

Command teardown_command() {
  std::vector<OptionRow> options = execution_options();
  options.insert(options.begin(), OptionRow{"apply", "", "", "", "Carry out the steps with kubectl, as 'pravegagen apply' does"});
  return {"teardown",
          "[FILE|DIR|-]...",
          "Show the ordered steps to uninstall a deployment",
          "Show the ordered steps to delete the objects rendered from the input. This command changes the cluster only with --apply.\n\n"
          "Segment stores and controllers are deleted first, then bookies, then ZooKeeper, and finally the remaining objects, such as "
          "Services and ConfigMaps.\n\n"
          "By default, the PersistentVolumeClaims (PVCs) and the metadata in ZooKeeper are kept. If all components use persistent storage, "
          "applying the same input again restores the deployment with its data.\n\n"
          "With --delete-data, the generated PVCs are deleted. For each PravegaCluster, a Job also removes its metadata from ZooKeeper. "
          "Long-term storage "
          "that you provide, such as an S3 bucket or an existing PVC, is not deleted.\n\n"
          "With --apply, the plan lists every PVC, and it is blocked while a workload outside the input uses the ZooKeeper ensemble or the "
          "bookies. Objects of other applications are never deleted.\n",
          run_options(options),
          "  # Show the steps, keeping the data\n"
          "  pravegagen teardown cluster.yaml\n\n"
          "  # Uninstall and permanently delete the data\n"
          "  pravegagen teardown --delete-data --apply cluster.yaml\n",
          run_teardown};
}

}  // namespace cli
