// pravegagen graph
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

Command graph_command() {
  return {"graph",
          "[FILE|DIR|-]...",
          "Draw a diagram of the deployment",
          "Draw a diagram of the deployment: its pods, volumes, Services and zones, and the network connections between them with "
          "their ports.\n\n"
          "The default output is a single HTML page that works offline and supports keyboard navigation.\n",
          run_options({}),
          "  pravegagen graph cluster.yaml > cluster.html\n"
          "  pravegagen graph -o svg cluster.yaml > cluster.svg\n"
          "  pravegagen graph -o dot cluster.yaml | dot -Tpng > cluster.png\n",
          [](const Arguments& arguments) { return print_action(arguments, "graph"); }};
}

}  // namespace cli
