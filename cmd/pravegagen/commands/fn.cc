// pravegagen fn
#include <unistd.h>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "io/files.h"
#include "io/inputs.h"

namespace cli {

namespace {

// What the tool hands over comes on standard input, always.
Arguments with_standard_input(Arguments arguments) {
  auto& operands = arguments.operands;
  for (const std::string& operand : operands) {
    if (operand == "-") throw UsageError("remove the '-' argument; fn always reads standard input");
  }
  if (operands.empty() && is_terminal(STDIN_FILENO)) throw UsageError("expected a ResourceList or YAML manifests on standard input");
  operands.insert(operands.begin(), "-");
  return arguments;
}

int run_fn(const Arguments& arguments) {
  const Request request = request_of(arguments);
  Inputs inputs;
  if (const Failure failure = read_inputs(with_standard_input(arguments), inputs)) return io_failure(*failure);
  const pravegagen::Result result = call("fn", request, inputs.list);
  print_diagnostics(result, arguments);
  if (const Failure failure = write_all(STDOUT_FILENO, result.output(), "<stdout>")) return io_failure(*failure);
  return exit_code(result);
}

}  // namespace

Command fn_command() {
  return {"fn",
          "[FILE|DIR]...",
          "Run as a KRM function (Kustomize, kpt) or Helm post-renderer",
          "Read manifests from standard input, render the custom resources among them, and pass all other manifests through unchanged. "
          "File arguments supply additional custom resources.\n\n"
          "If the input is a ResourceList, this command acts as a KRM function. The functionConfig can be either a custom "
          "resource to render, or a RenderConfig. The output is also a ResourceList. The custom resources stay in it, but a local-config "
          "annotation prevents "
          "them from being applied. If there is an error, it is reported in the 'results' field, and the 'items' field is unchanged.\n\n"
          "If the input is a stream of YAML documents, this command acts as a post-renderer. The rendered manifests replace the custom "
          "resources. If there is an error, no manifests are written.\n",
          run_options({}),
          "  kustomize build clusters | pravegagen fn | kubectl apply -f -\n"
          "  kpt fn eval clusters --exec 'pravegagen fn --for=kpt'\n\n"
          "  # Helm 3. Helm 4 accepts only a plugin as a post-renderer.\n"
          "  helm install streams ./chart \\\n"
          "    --post-renderer pravegagen --post-renderer-args=fn\n",
          run_fn};
}

}  // namespace cli
