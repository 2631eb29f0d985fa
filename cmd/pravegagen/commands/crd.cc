// pravegagen crd
#include "cli/options.h"
#include "cli/print_fact.h"
#include "cli/request.h"

namespace cli {

namespace {

int run_crd(const Arguments& arguments) {
  if (arguments.operands.size() > 1) throw UsageError("specify one kind, or none to print all CRDs");
  Request request = request_of(arguments, "crd");
  request.arguments = arguments.operands;
  return print_fact(call("crd", request));
}

}  // namespace

Command crd_command() {
  return {
      "crd",
      "[PravegaCluster|BookkeeperCluster|ZookeeperCluster|RenderConfig]",
      "Print the CustomResourceDefinitions (CRDs)",
      "Print the CustomResourceDefinitions (CRDs) for all three kinds, or for one kind. The short names pk, bk and zk are also "
      "accepted. Only the operator needs the CRD of RenderConfig, which is printed on request.\n\n"
      "The CRDs include a schema and CEL validation rules based on hardened mode. With these rules, the API server rejects many invalid "
      "values and some unsafe updates, such as changing the type of long-term storage. 'pravegagen validate' finds more problems, "
      "including those that involve several resources. The CRDs require Kubernetes 1.28 or later.\n",
      {},
      "  pravegagen crd | kubectl apply --server-side -f -\n"
      "  pravegagen crd --slim zk\n",
      run_crd};
}

}  // namespace cli
