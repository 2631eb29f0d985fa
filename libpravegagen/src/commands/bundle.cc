// Bundles for other tools: what they are made of comes from runs of the compiler.
#include <algorithm>
#include <iterator>
#include <utility>

#include "bundle/chart.h"
#include "bundle/kustomization.h"
#include "change/client_rules.h"
#include "commands/diff.h"
#include "commands/status.h"
#include "compare/object_shapes.h"
#include "components/tool_annotations.h"
#include "effective/policies.h"
#include "graph/write_node.h"
#include "live/views.h"
#include "operations/steps.h"
#include "program/settings.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

// Converts the Job to a test hook. `helm test --logs` can read only a Pod that has the name of the hook and still exists after the test.
BundleObject helm_test(const Value& job) {
  const Value& pod = at(job, {"spec", "template"});
  Value metadata = at(job, "metadata");
  Value annotations{Value::Map()};
  for (const Value* owner : {&job, &pod}) {
    for (const Member& one : members(at(*owner, {"metadata", "annotations"}))) annotations.set(one.key, one.value);
  }
  annotations.set("helm.sh/hook", "test");
  annotations.set("helm.sh/hook-delete-policy", "before-hook-creation");
  metadata.set("annotations", std::move(annotations));
  metadata.set("labels", at(pod, {"metadata", "labels"}));
  Value spec = at(pod, "spec");
  spec.set("activeDeadlineSeconds", at(job, {"spec", "activeDeadlineSeconds"}));
  return {Component::pravega, std::nullopt,
          Value::map({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", std::move(metadata)}, {"spec", std::move(spec)}})};
}

std::vector<std::string> warnings_of(const Diagnostics& diagnostics) {
  std::vector<std::string> out;
  for (const Diagnostic& one : diagnostics.all()) {
    // Released charts accept the replica counts that cause these warnings, so stored values can contain them.
    if (one.code == Code::single_zookeeper_address || one.code == Code::promise_broken) continue;
    // A chart keeps its value networkPolicy.enabled despite this warning, because the user's own NetworkPolicy can admit the clients.
    if (one.path.text() != "spec.networkPolicyPeers") out.push_back(code_text(one.code) + one.path.text());
  }
  std::sort(out.begin(), out.end());
  return out;
}

enum class BundleKind : std::uint8_t { kustomization, chart };

// Flux applies any kustomization, and other tools ignore its annotations.
bool gets_flux_annotations(const Run& run, BundleKind kind) {
  return kind == BundleKind::kustomization && run.mode == Mode::hardened && !run.config.spec.tool;
}

// Those annotations protect the NetworkPolicies of ZooKeeper and the bookies, so the output must overwrite the ones that it omits.
void add_inactive_policies(const std::vector<Source>& sources, const CompileOptions& options, std::vector<BundleObject>& objects) {
  Diagnostics diagnostics;
  const std::vector<Source> changed = with_settings(sources, {"RenderConfig.spec.for=flux"}, diagnostics);
  const Compilation compilation{changed, options, diagnostics};
  const Run run = compile(decode(parse(compilation), compilation), compilation, Build::trial);
  for (const Node& node : run.graph.nodes) {
    if (effective::is_inactive_policy(node)) objects.push_back({node.component, node.role, tree_of(node)});
  }
}

Value bundled_tree(const Node& node, const Run& run, BundleKind kind) {
  Value tree = tree_of(node);
  // Helm replaces a failed hook only if the next one has the same name.
  if (kind == BundleKind::chart && node.role == Role::streams_job && !ObjectView(tree).annotation("helm.sh/hook").empty())
    tree.find("metadata")->set("name", names::streams_job(ObjectView(node.origin->root).name(), ""));
  if (gets_flux_annotations(run, kind)) {
    for (const auto& [key, value] : flux_annotations(node)) {
      if (ObjectView(tree).annotation(key).empty()) set_metadata_entry(tree, "annotations", key, value);
    }
  }
  return tree;
}

PolicyState policy_state(const Platform& platform) {
  if (platform.network_policies == NetworkPolicies::none) return PolicyState::if_false;
  return platform.network_policies == NetworkPolicies::complete ? PolicyState::if_true : PolicyState::if_null;
}

// A chart's value networkPolicy.enabled has the three states of the field, so the chart needs the policies of each. An overlay can derive
// a policy from any value, so each variant builds its own. Most variants have equal policies, and the checks run only for new ones.
class OtherPolicies {
 public:
  // Completes a variant whose own state is not false. If the input is invalid with the other of null and true, its policies serve both.
  void add(const std::vector<Source>& sources, const CompileOptions& options, const Platform& platform,
           std::vector<BundleObject>& objects) {
    const bool is_default = platform.network_policies == NetworkPolicies::by_default;
    std::optional<Policies> other =
        is_default ? of(sources, options, "true", PolicyState::if_true) : of(sources, options, "null", PolicyState::if_null);
    if (other) {
      for (BundleObject& own : objects) own.state = policy_state(platform);
      std::ranges::move(*other, std::back_inserter(objects));
    }
    if (platform.protects_servers())
      std::ranges::move(of(sources, options, "false", PolicyState::if_false).value_or(Policies()), std::back_inserter(objects));
  }

 private:
  using Policies = std::vector<BundleObject>;

  std::optional<Policies> of(const std::vector<Source>& sources, const CompileOptions& options, const std::string& enabled,
                             PolicyState state) {
    Diagnostics diagnostics;
    const std::vector<Source> changed = with_settings(sources, {"RenderConfig.spec.networkPolicy.enabled=" + enabled}, diagnostics);
    const Compilation compilation{changed, options, diagnostics};
    const Run run = compile(decode(parse(compilation), compilation), compilation, Build::trial);
    diagnostics.drop_waived();
    if (diagnostics.has_errors()) return std::nullopt;

    Policies policies;
    for (const Node& node : run.graph.nodes) {
      if (node.role == Role::network_policy) policies.push_back({node.component, node.role, tree_of(node), state});
    }
    const auto is_same = [&](const Policies& valid) {
      return std::ranges::equal(valid, policies, {}, &BundleObject::tree, &BundleObject::tree);
    };
    if (std::ranges::any_of(valid_, is_same)) return policies;
    static_cast<void>(compile(compilation));
    if (diagnostics.has_errors()) return std::nullopt;
    return valid_.emplace_back(std::move(policies));
  }

  std::vector<Policies> valid_;
};

MakeVariant variants_of(const std::vector<Source>& sources, const CompileOptions& options, std::vector<std::string> always,
                        BundleKind kind) {
  return [&sources, &options, always = std::move(always), kind,
          others = OtherPolicies()](const std::vector<std::string>& more) mutable -> std::optional<Variant> {
    std::vector<std::string> settings = always;
    settings.insert(settings.end(), more.begin(), more.end());
    Diagnostics diagnostics;
    const std::vector<Source> changed = with_settings(sources, settings, diagnostics);
    if (diagnostics.has_errors()) return std::nullopt;
    const Run run = compile({changed, options, diagnostics});
    if (diagnostics.has_errors()) return std::nullopt;
    Variant out;
    out.warnings = warnings_of(diagnostics);
    for (const Node& node : run.graph.nodes) out.objects.push_back({node.component, node.role, bundled_tree(node, run, kind)});
    if (gets_flux_annotations(run, kind)) add_inactive_policies(changed, options, out.objects);
    if (kind == BundleKind::chart) {
      if (run.platform.network_policies == NetworkPolicies::none) {
        for (BundleObject& object : out.objects) object.state = PolicyState::if_false;
      } else if (run.mode == Mode::hardened) {
        others.add(changed, options, run.platform, out.objects);
      }
      for (const Value& job : stream_check_jobs(run)) out.objects.push_back(helm_test(job));
    }
    return out;
  };
}

// Returns what two releases of the chart would have in common even in different namespaces, or an empty string.
std::string_view shared_by_releases(const Value& resource) {
  const Value& spec = at(resource, "spec");
  for (const Member& storage : members(at(spec, {"pravega", "longtermStorage"}))) {
    if (storage.key != "filesystem" || storage.value.find("nfs") != nullptr) return "long-term storage location";
  }
  const Value& access = at(spec, "externalAccess");
  const bool has_names = at(access, "enabled") == Value(true) && !access.text_at("domainName").empty();
  return has_names || (access.is_string() && !spec.text_at("domainName").empty()) ? "external DNS names" : "";
}

ChartFacts facts_of(const std::vector<Value>& resources, const Run& run) {
  const Platform& platform = run.platform;
  const auto pravega =
      std::find_if(resources.begin(), resources.end(), [](const Value& one) { return one.text_at("kind") == "PravegaCluster"; });
  const Value& named = pravega == resources.end() ? resources.front() : *pravega;
  ChartFacts facts;
  facts.name = named.find("metadata")->text_at("name");
  if (pravega != resources.end()) facts.app_version = pravega->find("spec")->text_at("version");
  facts.kubernetes = std::to_string(platform.kubernetes.major) + "." + std::to_string(platform.kubernetes.minor);
  for (const Value& resource : resources) {
    if (facts.shared.empty()) facts.shared = shared_by_releases(resource);
  }
  facts.policies = policy_state(platform);
  const std::vector<ComparedObject> objects = compared_objects(run.graph);
  const ObjectIndex index(objects);
  for (const ComparedObject& stores : objects) {
    const bool is_store = stores.node->component == Component::segment_store && stores.kind == ObjectKind::stateful_set;
    if (is_store && !WorkloadView(stores).updates_on_delete() && change::skips_epochs(stores, index))
      facts.restarted_together.insert(stores.name);
  }
  return facts;
}

}  // namespace

CompileResult bundle(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format,
                     std::vector<std::string>& texts) {
  CompileResult result;
  const Run run = compile({sources, options, result.diagnostics});
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const Value::List filled = filled_resources(run);
  const std::vector<Value> resources(filled.begin(), filled.end());
  std::vector<BundleFile> files;
  if (format == OutputFormat::chart) {
    // What the chart's objects need under Helm, unless another tool is to apply it, as Argo CD does.
    std::vector<std::string> always;
    if (!run.config.spec.tool) always.emplace_back("RenderConfig.spec.for=helm");
    files = chart_files(chart_content(variants_of(sources, options, std::move(always), BundleKind::chart), resources),
                        facts_of(resources, run));
  } else {
    files = kustomization_files(variants_of(sources, options, {}, BundleKind::kustomization), resources,
                                run.platform.network_policies != NetworkPolicies::none);
  }
  for (BundleFile& file : files) {
    result.objects.push_back({"", "File", "", std::move(file.path), "", "", {}});
    texts.push_back(std::move(file.text));
  }
  return result;
}

}  // namespace pvg
