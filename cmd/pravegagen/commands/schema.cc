// pravegagen schema
#include "cli/options.h"
#include "cli/print_fact.h"
#include "cli/request.h"

namespace cli {

namespace {

int run_schema(const Arguments& arguments) {
  if (arguments.operands.size() > 1) throw UsageError("specify one kind, or none to print a schema for all kinds");
  Request request = request_of(arguments, "schema");
  request.arguments = arguments.operands;
  return print_fact(call("schema", request));
}

}  // namespace

Command schema_command() {
  return {"schema",
          "[PravegaCluster|BookkeeperCluster|ZookeeperCluster|RenderConfig]",
          "Print a JSON Schema for editor completion and validation",
          "Print a JSON Schema (draft 2020-12) for one kind, or for all kinds. Editors use it to complete, describe and validate "
          "fields.\n\n"
          "The kind is case-insensitive, and pk, bk and zk are short names for the three custom resources. For the v1alpha1 API, "
          "specify PravegaCluster/v1alpha1.\n\n"
          "The schema describes the input that hardened mode accepts. 'pravegagen validate' performs additional checks that a schema "
          "cannot express.\n",
          {},
          "  pravegagen schema > pravegagen.schema.json\n"
          "  pravegagen schema -o yaml BookkeeperCluster | less\n",
          run_schema};
}

}  // namespace cli
