#include "commands/previous_manifests.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "compare/object_shapes.h"
#include "effective/server_config.h"
#include "live/ownership.h"
#include "program/documents.h"
#include "program/lists.h"
#include "program/metadata.h"
#include "program/settings.h"

namespace pvg {

namespace {

// `render -o json` prints an array of objects, and `render -o map` prints nested maps of them.
void add_leaves(Document document, std::vector<Document>& out) {
  const auto is_nested = [](const Member& member) { return member.value.is_map() || member.value.is_list(); };
  Value& root = document.root;
  if (root.is_list()) {
    for (Value& item : root.items()) add_leaves({document.source, document.index, std::move(item), {}}, out);
  } else if (root.is_map() && std::ranges::all_of(root.members(), is_nested)) {
    for (Member& member : root.members()) add_leaves({document.source, document.index, std::move(member.value), {}}, out);
  } else if (api_group(root.text_at("apiVersion")) != "kustomize.config.k8s.io") {
    out.push_back(std::move(document));
  }
}

// A kustomization needs neither apiVersion nor kind.
bool is_kustomization(const Document& document, const std::vector<Source>& sources) {
  const std::string_view name = file_name(sources[document.source]);
  return document.root.text_at("kind").empty() && (name == "kustomization.yaml" || name == "kustomization.yml");
}

bool is_cluster_resource(const Value& root) { return is_our_resource(root) && root.text_at("kind").ends_with("Cluster"); }

bool is_rendered_server(const Value& object) {
  const std::string_view kind = object.text_at("kind");
  return (kind == "StatefulSet" || kind == "Deployment") && has_our_marks(object) && effective::server_container(object) != nullptr;
}

// In a rendered file, the marks and the name of a cluster suffice. An object that was read from a cluster needs the proof of Ownership.
bool is_generated(const ComparedObject& object, const std::set<ClusterName>& clusters) {
  if (object.kind == "Pod" || !metadata_text(object.tree, "uid").empty() || !has_our_marks(object.tree)) return false;
  const ClusterName cluster = cluster_of(object);
  return clusters.contains(cluster) && (object.name == cluster.name || object.name.starts_with(cluster.name + "-"));
}

// A ZookeeperCluster renders the ServiceAccount that it names, so that object can have any name.
class EnsembleAccounts {
 public:
  explicit EnsembleAccounts(const std::vector<ComparedObject>& manifests) {
    for (const ComparedObject& set : manifests) {
      const std::string_view account = at(set.tree, {"spec", "template", "spec"}).text_at("serviceAccountName");
      if (!account.empty() && account != "default" && cluster_of(set).kind == "ZookeeperCluster") names_.emplace(set.namespace_, account);
    }
  }

  [[nodiscard]] bool contains(const ComparedObject& object) const {
    const bool is_rendered_account = object.kind == "ServiceAccount" && metadata_text(object.tree, "uid").empty();
    return is_rendered_account && names_.contains({object.namespace_, object.name});
  }

 private:
  std::set<std::pair<std::string, std::string>> names_;
};

// The manifests can repeat a ConfigMap of the input, with its namespace filled in.
class SeenConfigMaps {
 public:
  // Returns false if the ConfigMap repeats an earlier one.
  bool add(const Value& config_map) {
    std::set<std::string>& namespaces = namespaces_by_name_[std::string(metadata_text(config_map, "name"))];
    const std::string_view namespace_ = metadata_text(config_map, "namespace");
    const bool matches_open_namespace = namespaces.contains("") || (namespace_.empty() && !namespaces.empty());
    return !matches_open_namespace && namespaces.emplace(namespace_).second;
  }

 private:
  std::map<std::string, std::set<std::string>> namespaces_by_name_;
};

void move_to_namespace(const std::string& namespace_, ComparedObject& object) {
  if (has_no_namespace(object)) return;
  object.namespace_ = namespace_;
  Value& metadata = *object.tree.find("metadata");
  metadata.erase("namespace");
  if (!namespace_.empty()) metadata.set("namespace", namespace_);
}

std::set<std::string> workload_namespaces(const std::vector<ComparedObject>& objects) {
  std::set<std::string> out;
  for (const ComparedObject& object : objects) {
    if (is_workload(object)) out.insert(object.namespace_);
  }
  return out;
}

// Helm, kustomize and --namespace add a namespace that the input leaves open, and so does operator mode. That is not a move. A previous
// input shows whether the namespace was open.
void align_namespaces(std::vector<ComparedObject>& manifests, const Run& now, const CompileOptions& options, const PreviousState& state) {
  const std::set<std::string> open = {""};
  const std::set<std::string> desired = workload_namespaces(state.after);
  const bool was_open = state.before.empty() || workload_namespaces(state.before) == open;
  const bool is_removed = desired == open && was_open && workload_namespaces(manifests).size() == 1;
  const std::string filled = options.default_namespace.empty() && now.mode == Mode::operators ? "default" : options.default_namespace;
  for (ComparedObject& object : manifests) {
    if (is_removed || object.namespace_.empty()) move_to_namespace(is_removed ? "" : filled, object);
  }
}

// A plan must update a StatefulSet that the previous input proves to exist, and not create it. If the edit leaves the StatefulSet
// unchanged, it can instead be one that only this release renders. The change rules also need the ConfigMaps.
void add_omitted_objects(PreviousState& state) {
  const ObjectIndex desired(state.after);
  const ObjectIndex known(state.before);
  std::vector<ComparedObject> omitted;
  for (const ComparedObject& object : state.recompiled) {
    if (known.find(object) != nullptr) continue;
    if (object.kind == "ConfigMap") state.context.push_back(object);
    if (object.kind != "StatefulSet") continue;
    const ComparedObject* same = desired.find(object);
    if (same == nullptr || !filled_differences({object}, {*same}).empty()) omitted.push_back(object);
  }
  state.before.insert(state.before.end(), omitted.begin(), omitted.end());
}

}  // namespace

std::string_view file_name(const Source& source) { return std::string_view(source.name).substr(source.name.find_last_of("/\\") + 1); }

PreviousFiles sort_previous_files(const std::vector<Source>& sources, std::size_t begin) {
  // This search saves a second parse of most previous inputs.
  const auto mentions_pods = [](const Source& source) { return source.text.find("containers") != std::string::npos; };
  if (std::none_of(sources.begin() + static_cast<std::ptrdiff_t>(begin), sources.end(), mentions_pods)) return {};
  PreviousFiles out;
  std::vector<Document> parsed;
  for (std::size_t i = begin; i < sources.size(); ++i) read_with_settings(sources[i], static_cast<std::uint32_t>(i), parsed, out.problems);
  std::vector<Document> documents;
  for (Document& document : parsed) {
    if (!is_kustomization(document, sources)) add_leaves(std::move(document), documents);
  }
  documents = with_lists_opened(std::move(documents), sources, out.problems);
  if (std::ranges::none_of(documents, is_rendered_server, &Document::root)) return {};
  out.has_resources = std::ranges::any_of(documents, is_cluster_resource, &Document::root);
  std::vector<Document> objects;
  SeenConfigMaps config_maps;
  for (Document& document : documents) {
    const bool is_input = is_our_resource(document.root);
    const bool is_config_map = out.has_resources && document.root.text_at("kind") == "ConfigMap";
    if (is_input || (is_config_map && config_maps.add(document.root))) out.input.push_back(document);
    if (!is_input) objects.push_back(std::move(document));
  }
  out.manifests = live_objects(objects, out.problems);
  return out;
}

bool has_manifests_of_input(const PreviousFiles& files) {
  return std::ranges::all_of(files.input, [&](const Document& document) {
    const auto is_its_server = [&](const ComparedObject& object) {
      const ClusterName cluster = is_rendered_server(object.tree) ? cluster_of(object) : ClusterName();
      return cluster.kind == document.root.text_at("kind") && cluster.name == metadata_text(document.root, "name");
    };
    return !is_cluster_resource(document.root) || std::ranges::any_of(files.manifests, is_its_server);
  });
}

void use_manifests(std::vector<ComparedObject> manifests, const Run& now, const CompileOptions& options, PreviousState& state) {
  align_namespaces(manifests, now, options, state);
  const auto key_of = [](const ComparedObject& object) {
    ClusterName cluster = cluster_of(object);
    return std::pair(std::move(cluster.kind), std::move(cluster.name));
  };
  std::set<std::pair<std::string, std::string>> clusters;
  std::set<ClusterName> names;
  for (const ComparedObject& object : manifests) {
    if (!is_rendered_server(object.tree)) continue;
    clusters.insert(key_of(object));
    names.insert(cluster_of(object));
  }
  std::vector<ComparedObject> before;
  for (ComparedObject& object : state.before) (clusters.contains(key_of(object)) ? state.recompiled : before).push_back(std::move(object));
  const Ownership ownership(state.after, manifests, {names.begin(), names.end()});
  const ObjectIndex desired(state.after);
  const ObjectIndex recompiled(state.recompiled);
  const std::vector<ComparedObject> compiled = before;
  const ObjectIndex kept(compiled);
  const EnsembleAccounts accounts(manifests);
  for (const ComparedObject& object : manifests) {
    const ComparedObject* same = desired.find(object);
    if (kept.find(object) != nullptr) continue;
    // The files can also contain the user's own objects.
    const bool is_ours = same != nullptr || recompiled.find(object) != nullptr || is_generated(object, names) ||
                         ownership.of(object) == Standing::own || accounts.contains(object);
    if (!is_ours) {
      if (object.kind == "ConfigMap") state.context.push_back(object);
      continue;
    }
    Value& tree = before.emplace_back(object).tree;
    if (!metadata_text(tree, "uid").empty()) strip_server_fields(tree, same == nullptr ? Value() : same->tree);
  }
  state.before = std::move(before);
  add_omitted_objects(state);
}

}  // namespace pvg
