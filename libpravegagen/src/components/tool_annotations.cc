#include "components/tool_annotations.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "graph/write_node.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Objects in waves: what others need first. ZooKeeper's size comes before its members, which come before the rest. A
// wave ends when all that is in it is healthy, so nothing may stand in one that becomes healthy by a later one: a claim
// may be bound only when a pod uses it, and an autoscaler looks for what it scales. What the user has beside it, such as Secrets, is in
// the first wave too, unless told otherwise.
constexpr int kFirst = 0;
constexpr int kBookies = row_of(Component::bookie).wave;

int wave_of_kind(const Node& node) {
  constexpr int kLast = std::ranges::max(kComponents, {}, &ComponentRow::wave).wave + 1;
  switch (node.role) {
    // Argo CD considers an Issuer degraded until the Secret of its CA exists.
    case Role::issuer:
    case Role::certificate:
    case Role::size_job: return kFirst + 1;
    case Role::claim: return row_of(Component::segment_store).wave;
    case Role::autoscaler:
    case Role::streams_job: return kLast;
    case Role::workload: return row_of(node.component).wave;
    default: return kFirst;
  }
}

// By node. The bookies of a rack-aware cluster have a set for each zone, and sets that change at the same time would each restart a
// pod, more than an entry may miss: so each has a wave of its own, and what comes after the bookies comes after the last of them.
std::vector<int> waves_of(const Graph& graph) {
  std::vector<int> waves;
  std::map<const Document*, int> sets;
  int last_zone = 0;
  for (const Node& node : graph.nodes) {
    const bool has_bookies = node.component == Component::bookie && node.role == Role::workload;
    const int zone = has_bookies ? sets[node.origin]++ : 0;
    last_zone = std::max(last_zone, zone);
    waves.push_back(wave_of_kind(node) + zone);
  }
  for (auto wave = waves.begin(); const Node& node : graph.nodes) *wave++ += wave_of_kind(node) > kBookies ? last_zone : 0;
  return waves;
}

// What Flux would take for a variable of its own and replace, or refuse.
bool holds_variable(const Value& value) {
  const auto in_text = [](std::string_view text) {
    return text.find("${") != std::string_view::npos || text.find("$$") != std::string_view::npos;
  };
  if (value.is_string()) return in_text(value.string());
  if (value.is_list()) return std::any_of(value.items().begin(), value.items().end(), holds_variable);
  if (!value.is_map()) return false;
  return std::any_of(value.members().begin(), value.members().end(),
                     [&](const Member& member) { return in_text(member.key) || holds_variable(member.value); });
}

// Whether the controllers of a resource speak TLS, as their probe does.
bool is_secure(const Graph& graph, const Document* origin) {
  const auto found = std::find_if(graph.nodes.begin(), graph.nodes.end(), [&](const Node& node) {
    return node.origin == origin && node.component == Component::controller && node.role == Role::workload;
  });
  if (found == graph.nodes.end()) return false;
  const Value tree = tree_of(*found);
  const Found scheme = locate(tree, {"spec", "template", "spec", "containers", std::size_t{0}, "livenessProbe", "httpGet", "scheme"});
  return scheme.whole && scheme.value->is_string() && scheme.value->string() == "HTTPS";
}

// Argo CD shows it beside the Service through which the controllers are reached from outside.
void add_link(const Graph& graph, const Node& node, TextMap& annotations) {
  const auto* service = std::get_if<kube::Service>(&node.object);
  if (service == nullptr || node.component != Component::controller) return;
  const std::string_view name = names::external_name(annotations);
  const auto port = std::find_if(service->ports.begin(), service->ports.end(),
                                 [](const kube::ServicePort& candidate) { return candidate.name == names::kRestPort; });
  if (name.empty() || port == service->ports.end()) return;
  const std::string host(name.substr(0, name.find_last_not_of('.') + 1));
  annotations.emplace("link.argocd.argoproj.io/rest",
                      (is_secure(graph, node.origin) ? "https://" : "http://") + host + ":" + std::to_string(port->port) + "/v1/scopes");
}

bool is_rendered_job(const Node& node) { return node.role == Role::size_job || node.role == Role::streams_job; }

// Only a plan removes bookies and ZooKeeper members safely, and until then their pods need these objects.
bool serves_stored_data(const Node& node) {
  constexpr std::array kNeeded = {
      Role::workload,    Role::service_account, Role::config_map,       Role::topology,          Role::secret,
      Role::certificate, Role::service,         Role::headless_service, Role::disruption_budget, Role::network_policy};
  return (node.component == Component::zookeeper || node.component == Component::bookie) && std::ranges::count(kNeeded, node.role) > 0;
}

void add_sync_option(std::string_view option, TextMap& annotations) {
  constexpr std::string_view kSyncOptions = "argocd.argoproj.io/sync-options";
  annotations.set(kSyncOptions, concat({annotations.contains(kSyncOptions) ? annotations.at(kSyncOptions) + "," : "", option}));
}

void tell_argocd(const Graph& graph, const Node& node, int wave, TextMap& annotations) {
  annotations.emplace("argocd.argoproj.io/sync-wave", std::to_string(wave));
  // Kinds of other projects may be defined by the same sync.
  const bool is_foreign =
      node.role == Role::pod_monitor || node.role == Role::alerts || kube::api_version(node.object).starts_with("cert-manager.io/");
  if (is_foreign) add_sync_option("SkipDryRunOnMissingResource=true", annotations);
  if (serves_stored_data(node)) add_sync_option("Prune=false", annotations);
  // Argo CD does not prune by default, so an ordinary Job would still be complete when the input returns to an earlier version.
  if (is_rendered_job(node)) {
    annotations.emplace("argocd.argoproj.io/hook", "Sync");
    annotations.emplace("argocd.argoproj.io/hook-delete-policy", "BeforeHookCreation");
  }
  add_link(graph, node, annotations);
}

bool runs_pods(const Node& node) { return node.role == Role::workload || is_rendered_job(node); }

// kpt waits for what an object depends on: the pods of the wave before, of its own resource or of the one that this stands on. It names
// them by their namespace.
void tell_kpt(const Foundations& foundations, const std::vector<int>& waves, Graph& graph) {
  std::map<const Document*, std::map<int, std::string>> pods;
  for (auto each = waves.begin(); const Node& node : graph.nodes) {
    const int wave = *each++;
    const kube::ObjectMeta& metadata = kube::metadata(node.object);
    if (!runs_pods(node) || metadata.namespace_.empty()) continue;
    const std::string_view version = kube::api_version(node.object);
    pods[node.origin][wave] = concat(
        {version.substr(0, version.find('/')), "/namespaces/", metadata.namespace_, "/", kube::kind(node.object), "/", metadata.name});
  }
  for (auto each = waves.begin(); Node& node : graph.nodes) {
    const int wave = *each++;
    if (!runs_pods(node)) continue;
    const std::map<int, std::string>* earlier = &pods[node.origin];
    const auto below = foundations.find(node.origin);
    if (earlier->lower_bound(wave) == earlier->begin() && below != foundations.end()) earlier = &pods[below->second];
    const auto next = earlier->lower_bound(wave);
    if (next != earlier->begin()) metadata_of(node.object).annotations.emplace("config.kubernetes.io/depends-on", std::prev(next)->second);
  }
}

}  // namespace

kube::ObjectMeta& metadata_of(kube::Object& object) {
  return std::visit([](auto& o) -> kube::ObjectMeta& { return o.metadata; }, object);
}

TextMap flux_annotations(const Node& node) {
  TextMap out;
  if (serves_stored_data(node)) out.emplace("kustomize.toolkit.fluxcd.io/prune", "disabled");
  // A Kustomization can change the Job's immutable pod template without changing its name.
  if (is_rendered_job(node)) out.emplace("kustomize.toolkit.fluxcd.io/force", "enabled");
  if (holds_variable(tree_of(node))) out.emplace("kustomize.toolkit.fluxcd.io/substitute", "disabled");
  return out;
}

void add_tool_annotations(const Platform& platform, const Foundations& foundations, Graph& graph) {
  if (is_plain_apply(platform.tool)) return;
  const std::vector<int> waves = waves_of(graph);
  if (platform.tool == Tool::kpt) return tell_kpt(foundations, waves, graph);
  for (auto each = waves.begin(); Node& node : graph.nodes) {
    const int wave = *each++;
    TextMap& annotations = metadata_of(node.object).annotations;
    if (platform.tool == Tool::argocd) tell_argocd(graph, node, wave, annotations);
    if (platform.tool == Tool::flux) {
      for (const auto& [key, value] : flux_annotations(node)) annotations.emplace(key, value);
    }
    // Helm waits for a hook and reports its failure, but it ignores the result of an ordinary Job.
    if (platform.tool == Tool::helm && node.role == Role::streams_job) {
      annotations.emplace("helm.sh/hook", "post-install,post-upgrade,post-rollback");
      annotations.emplace("helm.sh/hook-delete-policy", "before-hook-creation,hook-succeeded");
    }
  }
}

}  // namespace pvg
