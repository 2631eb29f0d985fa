#include "resolve/lost_settings.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/placement.h"
#include "resources/object_names.h"
#include "schema/strategic_merge.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

enum class PodKind : std::uint8_t { zookeeper, bookie, segment_store, controller };

// The path of a field below `spec` for each PodKind. It is empty if the kind has no such field.
using PodFieldPaths = std::array<std::string_view, 4>;

constexpr PodFieldPaths kTemplateFields = {"podTemplate", "podTemplate", "pravega.segmentStorePodTemplate",
                                           "pravega.controllerPodTemplate"};
constexpr PodFieldPaths kLabelFields = {"pod.labels", "labels", "pravega.segmentStorePodLabels", "pravega.controllerPodLabels"};
constexpr PodFieldPaths kAnnotationFields = {"pod.annotations", "annotations", "pravega.segmentStorePodAnnotations",
                                             "pravega.controllerPodAnnotations"};
constexpr PodFieldPaths kAffinityFields = {"pod.affinity", "affinity", "pravega.segmentStorePodAffinity", "pravega.controllerPodAffinity"};
constexpr PodFieldPaths kEnvFields = {"pod.env", "", "pravega.segmentStoreContainerEnv", "pravega.controllerEnvVars"};
constexpr PodFieldPaths kEnvMapFields = {"", "envVars", "pravega.segmentStoreEnvVars", ""};
constexpr PodFieldPaths kMainContainers = {names::kZookeeperContainer, names::kBookieContainer, names::kSegmentStoreContainer,
                                           names::kControllerContainer};

// A field that sets a member of the pod template's `metadata`, its `spec`, or (if `parent` is empty) its main container.
struct PodField {
  std::string_view parent;
  std::string_view member;
  PodFieldPaths paths;
};

constexpr PodField kPodFields[] = {
    {"metadata", "labels", kLabelFields},
    {"metadata", "annotations", kAnnotationFields},
    {"spec", "affinity", kAffinityFields},
    {"spec", "containers", {"containers", "", "pravega.segmentStoreContainers", ""}},
    {"spec", "imagePullSecrets", {"pod.imagePullSecrets"}},
    {"spec",
     "initContainers",
     {"initContainers", "initContainers", "pravega.segmentStoreInitContainers", "pravega.controllerInitContainers"}},
    {"spec", "nodeSelector", {"pod.nodeSelector"}},
    {"spec", "securityContext", {"pod.securityContext", "", "pravega.segmentStoreSecurityContext", "pravega.controllerSecurityContext"}},
    {"spec",
     "serviceAccountName",
     {"pod.serviceAccountName", "serviceAccountName", "pravega.segmentStoreServiceAccountName", "pravega.controllerServiceAccountName"}},
    {"spec", "terminationGracePeriodSeconds", {"pod.terminationGracePeriodSeconds"}},
    {"spec", "tolerations", {"pod.tolerations", "tolerations", "pravega.segmentStorePodTolerations", "pravega.controllerPodTolerations"}},
    {"spec", "topologySpreadConstraints", {"pod.topologySpreadConstraints"}},
    {"spec", "volumes", {"volumes", "", "pravega.segmentStoreAdditionalVolumes", ""}},
    {"", "env", kEnvFields},
    {"",
     "livenessProbe",
     {"probes.livenessProbe", "probes.livenessProbe", "pravega.segmentStoreProbes.livenessProbe",
      "pravega.controllerProbes.livenessProbe"}},
    {"",
     "readinessProbe",
     {"probes.readinessProbe", "probes.readinessProbe", "pravega.segmentStoreProbes.readinessProbe",
      "pravega.controllerProbes.readinessProbe"}},
    {"", "resources", {"pod.resources", "resources", "pravega.segmentStoreResources", "pravega.controllerResources"}},
    {"", "volumeMounts", {"volumeMounts"}},
};

// Returns whether `result` lacks a part of `given`. If so, it extends `path` to the first such part.
bool find_lost_part(const Value& given, const Value& result, FieldPath& path) {
  for (const Member& member : members(given)) {
    FieldPath below = path / std::string_view(member.key);
    if (!find_lost_part(member.value, at(result, member.key), below)) continue;
    path = std::move(below);
    return true;
  }
  for (std::size_t i = 0; i < items(given).size(); ++i) {
    const auto contains_item = [&](const Value& item) {
      FieldPath unused;
      return !find_lost_part(given.items()[i], item, unused);
    };
    if (std::ranges::any_of(items(result), contains_item)) continue;
    path = path / i;
    return true;
  }
  return !given.is_null() && !given.is_map() && !given.is_list() && given != result;
}

class LostSettings {
 public:
  LostSettings(PodKind kind, const WorkloadModel& workload, const RunConfig& config, Diagnostics& diagnostics)
      : kind_(kind), workload_(workload), config_(config), diagnostics_(diagnostics) {}

  // `variables` is the generated ConfigMap that the main container reads with envFrom.
  void check(const TextMap& variables, bool has_anti_affinity) {
    check_texts(kLabelFields, workload_.labels.pod, "label");
    check_texts(kAnnotationFields, workload_.pod_annotations, "annotation");
    if (kind_ == PodKind::zookeeper) check_texts({"labels"}, workload_.labels.object, "label");
    check_variables(variables);
    if (!workload_.pod_patch.is_null()) {
      for (const PodField& field : kPodFields) check_overridden(field);
    }
    if (has_anti_affinity && workload_.replicas > 1 && config_.spec.nodes != 1) check_anti_affinity();
  }

  // A patch replaces envFrom entirely, because the list has no merge key.
  void check_env_sources(const std::vector<EnvSourceModel>& sources) {
    const Value::List& containers = items(at(given(kTemplateFields), {"spec", "containers"}));
    const std::size_t index = main_container(containers);
    if (index == containers.size() || !at(containers[index], "envFrom").is_list()) return;
    std::vector<std::string> lost;
    for (const EnvSourceModel& source : sources) {
      const std::string_view key = source.source == EnvSourceModel::Source::secret ? "secretRef" : "configMapRef";
      const auto is_same = [&](const Value& item) { return at(item, key).text_at("name") == source.name; };
      if (std::ranges::none_of(items(at(containers[index], "envFrom")), is_same))
        lost.push_back(concat({"{", key, ": {name: ", source.name, "}}"}));
    }
    if (lost.empty()) return;
    warn(Code::replaced_value, path(kTemplateFields) / "spec" / "containers" / index / "envFrom",
         "this list replaces the generated envFrom, so the server loses its configuration", "start the list with " + join(lost, ", "));
  }

  // The user's node selection applies in addition to the zone, so it can exclude every node of the zone.
  void check_zone() {
    if (workload_.zone.empty()) return;
    const Value spec = at(merged_placement(), "spec");
    const Value node = Value::map({{placement::kZoneLabel, workload_.zone}});
    const auto excludes_zone = [&](const Value& term) {
      return std::ranges::any_of(items(at(term, "matchExpressions")), [&](const Value& expression) {
        return expression.text_at("key") == placement::kZoneLabel && !placement::matches_expression(expression, node);
      });
    };
    const Value& selected = at(spec, {"nodeSelector", placement::kZoneLabel});
    const Value::List& terms = items(at(spec, {"affinity", "nodeAffinity", placement::kRequiredRules, "nodeSelectorTerms"}));
    const bool by_selector = selected.is_string() && selected.string() != workload_.zone;
    if (!by_selector && (terms.empty() || !std::ranges::all_of(terms, excludes_zone))) return;
    warn(Code::rack_zones, by_selector ? path(kTemplateFields) / "spec" / "nodeSelector" : affinity_path("nodeAffinity"),
         "this excludes the nodes of zone " + quoted(workload_.zone) + ", so the pods of StatefulSet/" + workload_.name +
             " would stay Pending",
         "remove the condition on " + std::string(placement::kZoneLabel) + "; spec.rackAwareness.zones selects the zones");
  }

 private:
  [[nodiscard]] std::string_view own(const PodFieldPaths& paths) const { return paths[static_cast<std::size_t>(kind_)]; }

  [[nodiscard]] const Value& given(const PodFieldPaths& paths) const {
    const std::string_view field = own(paths);
    const Value* value = &at(workload_.origin->root, "spec");
    for (std::size_t begin = 0; begin <= field.size();) {
      const std::size_t end = std::min(field.find('.', begin), field.size());
      value = &at(*value, field.substr(begin, end - begin));
      begin = end + 1;
    }
    return *value;
  }

  [[nodiscard]] FieldPath path(const PodFieldPaths& paths) const {
    FieldPath out = {"spec"};
    for (const std::string_view key : split(own(paths), '.')) out = out / key;
    return out;
  }

  // The template takes precedence, so it is responsible for a kind of affinity if it sets that kind.
  [[nodiscard]] FieldPath affinity_path(std::string_view member) const {
    return at(workload_.pod_patch, {"spec", "affinity", member}).is_null() ? path(kAffinityFields)
                                                                           : path(kTemplateFields) / "spec" / "affinity" / member;
  }

  [[gnu::cold]] void warn(Code code, FieldPath place, std::string message, std::string hint) {
    diagnostics_.add(diagnostic_at(*workload_.origin, Severity::warning, code, std::move(place), std::move(message), std::move(hint)));
  }

  [[nodiscard]] Value patched(Value pod) const {
    return workload_.pod_patch.is_null() ? pod : strategic_merge(std::move(pod), workload_.pod_patch, "PodTemplateSpec");
  }

  // The labels and the affinity of the final pod template, without the zone.
  [[nodiscard]] Value merged_placement() const {
    const Value labels = at(placement::label_selector(workload_.labels.pod), "matchLabels");
    return patched(Value::map(
        {{"metadata", Value::map({{"labels", labels}})}, {"spec", Value::map({{"affinity", workload_.pass_through.affinity}})}}));
  }

  // The index of the main container in a pod template, or the number of containers if it is missing.
  [[nodiscard]] std::size_t main_container(const Value::List& containers) const {
    const auto is_main = [&](const Value& container) { return container.text_at("name") == own(kMainContainers); };
    return static_cast<std::size_t>(std::ranges::find_if(containers, is_main) - containers.begin());
  }

  void check_texts(const PodFieldPaths& paths, const TextMap& result, const char* noun) {
    for (const Member& text : members(given(paths))) {
      const auto used = result.find(text.key);
      if (used == result.end() || !text.value.is_string() || used->second == text.value.string()) continue;
      const TextMap& common = value_or_empty(config_.spec.common_labels);
      const bool is_common = common.contains(text.key) && common.at(text.key) == used->second;
      warn(Code::replaced_value, path(paths) / std::string_view(text.key),
           concat({"this ", noun, " is overridden by ",
                   is_common ? "spec.commonLabels of the RenderConfig, which sets " : "the generated value ", quoted(used->second)}),
           concat({"remove this ", noun}));
    }
  }

  void check_overridden(const PodField& field) {
    const Value& value = given(field.paths);
    if (value.is_null()) return;
    Value parent = Value::map({{field.member, value}});
    if (field.parent.empty()) {
      parent.set("name", own(kMainContainers));
      const Value::List containers =
          items(at(patched(Value::map({{"spec", Value::map({{"containers", Value::list({parent})}})}})), {"spec", "containers"}));
      const std::size_t index = main_container(containers);
      parent = index < containers.size() ? containers[index] : Value();
    } else {
      parent = at(patched(Value::map({{field.parent, parent}})), field.parent);
    }
    FieldPath place = path(field.paths);
    if (!find_lost_part(value, at(parent, field.member), place)) return;
    warn(Code::replaced_value, std::move(place),
         concat({"this value has no effect, because spec.", own(kTemplateFields), " overrides ", field.member}),
         concat({"set ", field.member, " in only one of the two places"}));
  }

  void check_anti_affinity() {
    const Value* patch = at(workload_.pod_patch, "spec").find("affinity");
    if (given(kAffinityFields).is_null() && patch == nullptr) return;
    const Value pod = merged_placement();
    const Value& rules = at(pod, {"spec", "affinity", "podAntiAffinity"});
    bool has_terms = false;
    for (const Member& list : members(rules)) {
      for (const Value& item : items(list.value)) {
        const Value& term = list.key == placement::kRequiredRules ? item : at(item, "podAffinityTerm");
        if (placement::selects(at(term, "labelSelector"), at(pod, {"metadata", "labels"}))) return;
        has_terms = true;
      }
    }
    // An empty podAntiAffinity, or a patch that deletes it, asks for no anti-affinity.
    const bool is_deleted = patch != nullptr && (patch->is_null() || patch->find("podAntiAffinity") != nullptr);
    if (!has_terms && (rules.is_map() || is_deleted)) return;
    std::vector<std::string> labels;
    for (const auto& [key, value] : workload_.labels.selector) labels.push_back(key + ": " + yaml_string(value));
    warn(Code::replaced_affinity,
         given(kAffinityFields).is_null() ? path(kTemplateFields) / "spec" / "affinity" : affinity_path("podAntiAffinity"),
         "this affinity replaces the default pod anti-affinity, so several replicas can run on the same node",
         has_terms ? concat({"also list this podAntiAffinity term: `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {",
                             join(labels, ", "), "}}}`"})
                   : concat({"to keep the default, move these rules to spec.", own(kTemplateFields),
                             ".spec.affinity; to run without anti-affinity, also specify an empty podAntiAffinity"}));
  }

  // The JVM options that pravegagen sets in a variable. The result is empty for other variables.
  [[nodiscard]] std::string generated_options(std::string_view name, const TextMap& variables) const {
    if (name == "JDK_JAVA_OPTIONS" && workload_.secret_properties) return "@" + workload_.secret_properties->file;
    if (!name.ends_with("_OPTS") && !name.ends_with("FLAGS")) return {};
    for (const EnvModel& variable : workload_.env) {
      if (variable.name == name) return variable.value;
    }
    return variables.contains(name) ? variables.at(name) : std::string();
  }

  void check_variable(std::string_view name, std::string_view value, const TextMap& variables, const FieldPath& place) {
    const std::string generated = generated_options(name, variables);
    const std::string reference = concat({"$(", name, ")"});
    const bool can_refer = variables.contains(name);
    if (value.find(generated) != std::string_view::npos || (can_refer && value.find(reference) != std::string_view::npos)) return;
    warn(Code::replaced_value, place,
         concat({"this ", name, " replaces the generated one, so the server loses the JVM options that pravegagen sets in it"}),
         concat({"to keep both, start the value with ", quoted((can_refer ? reference : generated) + " ")}));
  }

  void check_variables(const TextMap& variables) {
    const Value::List& own_env = items(given(kEnvFields));
    for (std::size_t i = 0; i < own_env.size(); ++i) {
      const std::string_view name = own_env[i].text_at("name");
      if (variables.contains(name)) check_variable(name, own_env[i].text_at("value"), variables, path(kEnvFields) / i);
      if (name != "JDK_JAVA_OPTIONS" || !workload_.secret_properties) continue;
      warn(Code::replaced_value, path(kEnvFields) / i,
           "this variable is overridden, because pravegagen passes values from Secrets to the server in JDK_JAVA_OPTIONS",
           concat({"move it to the main container in spec.", own(kTemplateFields), ", and start the value with ",
                   quoted(generated_options(name, variables) + " ")}));
    }
    const Value::List& containers = items(at(given(kTemplateFields), {"spec", "containers"}));
    if (const std::size_t index = main_container(containers); index < containers.size()) {
      const Value::List& env = items(at(containers[index], "env"));
      for (std::size_t i = 0; i < env.size(); ++i) {
        check_variable(env[i].text_at("name"), env[i].text_at("value"), variables,
                       path(kTemplateFields) / "spec" / "containers" / index / "env" / i);
      }
    }
    if (!workload_.variables) return;
    for (const auto& [name, value] : workload_.variables->data) {
      if (!variables.contains(name) || value.find(generated_options(name, variables)) != std::string::npos) continue;
      warn(Code::replaced_value, path(kEnvMapFields),
           concat({name, " in this ConfigMap replaces the generated one, so the server loses the JVM options that pravegagen sets in it"}),
           "move the options from the ConfigMap to the JVM options of the custom resource");
    }
  }

  PodKind kind_;
  const WorkloadModel& workload_;
  const RunConfig& config_;
  Diagnostics& diagnostics_;
};

// Reports the entries of commonLabels or commonAnnotations that an object does not get. Each key is reported once.
void check_common_keys(std::string_view field, TextMap& common, const TextMap& generated, const RunConfig& config,
                       Diagnostics& diagnostics) {
  for (auto text = common.begin(); text != common.end();) {
    const auto used = generated.find(text->first);
    if (used == generated.end() || used->second == text->second) {
      ++text;
      continue;
    }
    diagnostics.add(
        diagnostic_at(*config.document, Severity::warning, Code::replaced_value, FieldPath{"spec"} / field / std::string_view(text->first),
                      "pravegagen also sets this key, for example to " + quoted(used->second) + ", and its value takes precedence",
                      "use a Jsonnet overlay to change a generated value"));
    text = common.erase(text);
  }
}

}  // namespace

void check_lost_settings(const Model& model, const RunConfig& config, Diagnostics& diagnostics) {
  TextMap labels = value_or_empty(config.spec.common_labels);
  TextMap annotations = value_or_empty(config.spec.common_annotations);
  const auto check = [&](PodKind kind, const WorkloadModel& workload, const TextMap& variables, const std::vector<EnvSourceModel>& sources,
                         bool has_anti_affinity) {
    LostSettings settings(kind, workload, config, diagnostics);
    settings.check(variables, has_anti_affinity);
    settings.check_env_sources(sources);
    check_common_keys("commonLabels", labels, workload.labels.object, config, diagnostics);
  };
  for (const ZookeeperModel& zookeeper : model.zookeeper) check(PodKind::zookeeper, zookeeper.workload, {}, {}, true);
  for (const BookieModel& bookie : model.bookkeeper) {
    if (!bookie.shares_objects) check(PodKind::bookie, bookie.workload, bookie.config.data, bookie.env_from, true);
    LostSettings(PodKind::bookie, bookie.workload, config, diagnostics).check_zone();
  }
  for (const PravegaModel& pravega : model.pravega) {
    const SegmentStoreModel& store = pravega.segment_store;
    check(PodKind::segment_store, store.workload, store.config.data, store.env_from,
          !store.external_services.empty() && store.external_services.front().type == "NodePort");
    check(PodKind::controller, pravega.controller.workload, pravega.controller.config.data,
          {{EnvSourceModel::Source::config_map, pravega.controller.config.name, ""}}, true);
    if (store.makes_storage_claim)
      check_common_keys("commonAnnotations", annotations, store.makes_storage_claim->annotations, config, diagnostics);
  }
}

}  // namespace pvg
