// pravegagen render
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "cli/summary.h"
#include "commands/argocd.h"
#include "commands/argocd_hook.h"
#include "fleet/fleet.h"
#include "io/files.h"
#include "io/inputs.h"
#include "io/output_folder.h"

namespace cli {

namespace {

// The option is for resources that name no namespace; kubectl refuses one that an object contradicts.
void tell_unused_namespace(const Arguments& arguments, const pravegagen::Result& result) {
  const std::string_view wanted = arguments.value("namespace");
  std::string_view other;
  for (const pravegagen::Object& object : result.objects()) {
    if (object.namespace_ == wanted) return;
    if (!object.namespace_.empty()) other = object.namespace_;
  }
  if (wanted.empty() || other.empty()) return;
  print_note("--namespace=" + std::string(wanted) + " has no effect, because the input sets the namespace \"" + std::string(other) + "\"");
}

// Argo CD deletes what an Application had and has no more, so what else is in its folder goes on as it is.
pravegagen::Result whole_application(std::vector<pravegagen::Input> files, const Request& request) {
  files.insert(files.begin(), pravegagen::Input{"<stdin>", ""});
  return call("fn", request, files);
}

bool leaves_out(const pravegagen::Result& result) {
  constexpr std::uint32_t kPassedOver = 1104;  // the diagnostic
  const auto& all = result.diagnostics();
  return std::any_of(all.begin(), all.end(), [&](const pravegagen::Diagnostic& one) { return one.number == kPassedOver; });
}

int run_render(const Arguments& given) {
  const Arguments arguments = given.has("argocd") ? with_argocd_environment(given) : given;
  Request request = request_of(arguments);
  if (arguments.has("fleet") && arguments.has("summary")) throw UsageError("--summary cannot be used with --fleet");
  if (arguments.has("fleet")) return render_fleet(arguments, std::move(request));
  for (const std::string_view option : {"out", "shard", "jobs"}) {
    if (arguments.has(option)) throw UsageError("--" + std::string(option) + " requires --fleet");
  }
  const std::string_view output = arguments.value("output");
  const std::size_t equals = output.find('=');
  const bool to_directory = equals != std::string_view::npos;
  const bool bundled = to_directory && !output.starts_with("dir=");
  request = request_of(arguments, bundled ? "bundle" : "render");
  request.options.requires_environment = arguments.has("argocd");
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);

  const bool is_application = arguments.has("argocd") && request.format == PVG_FORMAT_YAML;
  if (arguments.has("hook-image") && !is_application) throw UsageError("the plugin parameter 'hookImage' cannot be used with --output");
  const pravegagen::Result result = bundled          ? call("bundle", request, inputs.list)
                                    : is_application ? whole_application(inputs.list, request)
                                                     : call("render", request, inputs.list);
  print_diagnostics(result, arguments);
  if (!result.ok()) return exit_code(result);
  if (arguments.has("argocd") && !to_directory && leaves_out(result)) {
    throw InvalidInput(
        "pravegagen: this output format omits the other manifests in the input, so Argo CD would prune them; remove --output\n");
  }
  tell_unused_namespace(given, result);
  if (arguments.has("summary")) print_summary(inputs.list, request);
  const std::string hooked = arguments.has("hook-image") ? with_hook(arguments, inputs, result) : "";
  const Failure failure = to_directory
                              ? write_folder(std::string(output.substr(equals + 1)), bundled ? bundled_files(result) : folder_files(result))
                              : write_all(STDOUT_FILENO, hooked.empty() ? result.output() : hooked, "<stdout>");
  return failure ? io_failure(*failure) : kSuccess;
}

}  // namespace

Command render_command() {
  return {"render",
          "[FILE|DIR|-]...",
          "Generate Kubernetes manifests from the custom resources",
          "Generate the Kubernetes manifests for PravegaCluster, BookkeeperCluster and ZookeeperCluster custom resources, and print "
          "them in dependency order.\n\n"
          "An input is a YAML or JSON file, a directory, or - for standard input (the default). From a directory, the *.yaml, *.yml "
          "and *.json files are read; subdirectories are ignored. All inputs are processed together, so resources can refer to each "
          "other across files.\n\n"
          "Errors and warnings go to standard error. If there is an error, no manifests are written.\n\n"
          "The dir, chart and kustomize formats replace the whole directory PATH. If that directory contains a file that pravegagen did "
          "not write, the command fails and changes nothing.\n\n"
          "With --fleet, DIR contains many separate deployments. If a deployment has not changed since the last run, its manifests are not "
          "rewritten. A deployment with errors keeps its previous manifests and does not block the others.\n",
          run_options({kSummaryOption, kArgocdOption, kFleetOption, kOutOption, kShardOption, kJobsOption}),
          "  # Render and apply\n"
          "  pravegagen render cluster.yaml | kubectl apply -f -\n\n"
          "  # Render all files in a directory, with a default namespace\n"
          "  pravegagen render --namespace=streams clusters/\n\n"
          "  # Write one file per object, or a Helm chart\n"
          "  pravegagen render -o dir=manifests cluster.yaml\n"
          "  pravegagen render -o chart=chart cluster.yaml && helm install streams chart\n\n"
          "  # Render many deployments at once\n"
          "  pravegagen render --fleet clusters --out manifests\n\n"
          "  # Render live custom resources as the upstream operators do\n"
          "  kubectl get zk,bk,pravegacluster -o yaml | pravegagen render --mode=operator\n",
          run_render};
}

}  // namespace cli
