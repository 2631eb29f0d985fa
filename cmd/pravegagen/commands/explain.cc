// pravegagen explain
#include "cli/options.h"
#include "cli/print_fact.h"
#include "cli/print_result.h"
#include "cli/request.h"

namespace cli {

namespace {

int explain_why(Arguments arguments) {
  if (arguments.operands.empty()) throw UsageError("--why requires the field path of a rendered value, such as spec.replicas");
  Request request = request_of(arguments, "explain_why");
  request.arguments = {arguments.operands.front()};
  arguments.operands.erase(arguments.operands.begin());
  return print_action(arguments, "explain_why", request);
}

int explain_field(const Arguments& arguments) {
  if (arguments.operands.size() > 1) throw UsageError("specify one field path, such as PravegaCluster.spec.pravega.options");
  Request request = request_of(arguments, "explain_field");
  request.arguments = arguments.operands;
  return print_fact(call("explain_field", request));
}

// With an option that says it the resources are explained, else a field.
int run_explain(const Arguments& arguments) {
  if (arguments.has("survives")) return print_action(arguments, "explain_survival");
  return arguments.has("why") ? explain_why(arguments) : explain_field(arguments);
}

}  // namespace

Command explain_command() {
  return {
      "explain",
      "[KIND.]PATH | CODE | --survives [FILE]... | --why KIND/NAME PATH [FILE]...",
      "Describe a field, trace a value, or analyze fault tolerance",
      "With a field path, describe that field and its type. The description includes any defaults, allowed values and "
      "subfields. The path can also name a field of an embedded Kubernetes type, or a configuration property of Pravega, BookKeeper or "
      "ZooKeeper. You can also pass a property name by itself, or a diagnostic code such as PVG1707.\n\n"
      "KIND is case-insensitive, and pk, bk and zk are short names for the three custom resources. If you omit KIND, the field is "
      "described for every kind that has it. If you omit the path, the kinds are listed.\n\n"
      "With --survives, analyze the fault tolerance of each Pravega deployment and each standalone ZooKeeper ensemble in the input. The "
      "report covers failures of "
      "bookies, ZooKeeper members, segment stores, controllers, nodes and zones. It shows which failures stop reads, stop writes, or can "
      "lose acknowledged data. The analysis uses required scheduling rules and ignores preferred ones. To make render and validate enforce "
      "a level of fault tolerance, set spec.assert in the RenderConfig.\n\n"
      "With --why, show where a value in a rendered object comes from. The report lists the input fields that determine the value, with "
      "their source locations. It then lists the unset fields that could change the value, with their defaults. It also lists the related "
      "differences between hardened mode and operator mode. YAML output is not available with --why.\n",
      run_options({}),
      "  # Describe a field or a configuration property\n"
      "  pravegagen explain PravegaCluster.spec.pravega.controllerReplicas\n"
      "  pravegagen explain bk.spec.affinity.nodeAffinity\n"
      "  pravegagen explain controller.container.count\n\n"
      "  # Analyze fault tolerance\n"
      "  pravegagen explain --survives cluster.yaml\n"
      "  pravegagen explain --survives -o json cluster.yaml | jq '.stacks[].losses'\n\n"
      "  # Trace a rendered value\n"
      "  pravegagen explain --why StatefulSet/bk-bookie spec.replicas cluster.yaml\n",
      run_explain};
}

}  // namespace cli
