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
          "Other imports are restricted to the file's directory, the --jpath directories and those in JSONNET_PATH. Evaluation has a time "
          "limit and a memory limit.\n",
          {kJpathOption,
           {"ext-str", "V", "NAME[=TEXT]", "", "Set an external variable. The default value is the environment variable NAME", true},
           {"ext-code", "", "NAME[=CODE]", "", "Set an external variable to Jsonnet code", true},
           {"tla-str", "A", "NAME[=TEXT]", "", "Pass a top-level argument. The default value is the environment variable NAME", true},
           {"tla-code", "", "NAME[=CODE]", "", "Pass Jsonnet code as a top-level argument", true},
           kModeOption,
           library_option("namespace"),
           kUnknownFieldsOption,
           library_option("strict")},
          "  pravegagen jsonnet --tla-str env=prod cluster.jsonnet | pravegagen apply -\n"
          "  pravegagen jsonnet -J vendor objects.jsonnet | kubectl apply -f -\n",
          run_jsonnet};
}

}  // namespace cli
