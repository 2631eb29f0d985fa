// pravegagen jsonnet
#include "cli/options.h"
#include "io/overlays.h"

namespace cli {

namespace {

int run_jsonnet(const Arguments& arguments) {
  if (arguments.operands.size() != 1) throw UsageError("specify one Jsonnet file, or - for standard input");
  return print_jsonnet_value(arguments.operands.front(), arguments);
}

}  // namespace

Command jsonnet_command() {
  return {"jsonnet",
          "FILE|-",
          "Evaluate a Jsonnet file with the built-in Pravega library",
          "Evaluate a Jsonnet file and print the result as JSON.\n\n"
          "The file can import the built-in library pravega.libsonnet. This library has constructors for the custom resources. Its "
          "pravega.render() function returns their Kubernetes manifests, which you can then patch by name. The options --mode, "
          "--namespace, --unknown-fields and --strict affect only pravega.render().\n\n"
          "Other imports are restricted to the file's directory and the --jpath directories. Evaluation has a time limit and a memory "
          "limit.\n",
          {kJpathOption, kModeOption, library_option("namespace"), kUnknownFieldsOption, library_option("strict")},
          "  pravegagen jsonnet cluster.jsonnet | pravegagen render\n"
          "  pravegagen jsonnet -J vendor objects.jsonnet | kubectl apply -f -\n",
          run_jsonnet};
}

}  // namespace cli
