// pravegagen graph
#include "cli/compile_options.h"
#include "cli/options.h"
#include "cli/print_result.h"

namespace cli {

namespace {

int run_graph(const Arguments& arguments) {
  pravegagen::Options options = compile_options(arguments);
  options.format = format_of(arguments, "graph");
  return print_result(arguments, options, &pravegagen::graph);
}

}  // namespace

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
          run_graph};
}

}  // namespace cli
