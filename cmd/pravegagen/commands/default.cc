// pravegagen default
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

Command default_command() {
  return {"default",
          "[FILE|DIR|-]...",
          "Print the custom resources with their defaults filled in",
          "Print the custom resources with their default values filled in. The output can omit defaults that are applied during rendering, "
          "such as affinity, probes and container resources. Use 'pravegagen render' to see them.\n\n"
          "The output is one object, or a List if the input has several resources.\n",
          run_options({}, "overlay|owner-uid|image-lock"),
          "  pravegagen default cluster.yaml\n"
          "  pravegagen default -o json cluster.yaml | jq '.items[].spec'\n",
          [](const Arguments& arguments) { return print_action(arguments, "default"); }};
}

}  // namespace cli
