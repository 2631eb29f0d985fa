#include "live/ownership.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "compare/object_shapes.h"
#include "compare/own_job.h"
#include "compare/workload_change.h"
#include "effective/server_config.h"
#include "live/views.h"
#include "program/metadata.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The names that any release generates from the name of a custom resource. Never remove a row, because old clusters still have the object.
struct GeneratedNames {
  std::string_view cluster_kind;
  std::string_view kinds;
  std::string_view suffixes;
};

constexpr auto kGeneratedNames = std::to_array<GeneratedNames>({
    {"ZookeeperCluster", "StatefulSet PodDisruptionBudget NetworkPolicy PodMonitor", ""},
    {"ZookeeperCluster", "Service", "-client -headless -admin-server"},
    {"ZookeeperCluster", "ConfigMap", "-configmap -zookeeper-dashboard"},
    {"ZookeeperCluster", "ServiceAccount PrometheusRule", "-zookeeper"},
    {"BookkeeperCluster", "StatefulSet PodDisruptionBudget NetworkPolicy PodMonitor ServiceAccount PrometheusRule", "-bookie"},
    {"BookkeeperCluster", "HorizontalPodAutoscaler", "-bookie"},
    {"BookkeeperCluster", "Deployment NetworkPolicy PodMonitor", "-autorecovery"},
    {"BookkeeperCluster", "Service", "-bookie-headless"},
    {"BookkeeperCluster", "ConfigMap", "-bookie -bookie-topology -bookie-dashboard"},
    {"PravegaCluster", "Deployment", "-pravega-controller"},
    {"PravegaCluster", "ServiceAccount HorizontalPodAutoscaler PodMonitor", "-pravega-controller -pravega-segment-store"},
    {"PravegaCluster", "Role RoleBinding ClusterRole ClusterRoleBinding", "-pravega-segment-store"},
    {"PravegaCluster", "PodDisruptionBudget NetworkPolicy", "-pravega-controller -segmentstore"},
    {"PravegaCluster", "Service",
     "-pravega-controller -pravega-controller-external -pravega-controller-headless -pravega-segmentstore-headless"},
    {"PravegaCluster", "ConfigMap",
     "-pravega-controller -pravega-segmentstore -pravega-segmentstore-users -pravega-logging -pravega-agent -pravega-topology "
     "-pravega-dashboard -pravega-streams -pravega-controller-users"},
    {"PravegaCluster", "Secret", "-pravega-secrets"},
    {"PravegaCluster", "PrometheusRule", "-pravega"},
    {"PravegaCluster", "PersistentVolumeClaim PersistentVolume", "-tier2"},
    {"ZookeeperCluster", "Certificate Issuer", "-zookeeper-generated-ca -zookeeper-generated-ca-self-signed"},
    {"BookkeeperCluster", "Certificate Issuer", "-bookie-generated-ca -bookie-generated-ca-self-signed"},
    {"PravegaCluster", "Certificate Issuer", "-pravega-generated-ca -pravega-generated-ca-self-signed"},
});

const Value& own_labels(const Value& object) { return ObjectView(object).labels(); }
const Value& match_labels(const Value& object) { return WorkloadView(object).selector(); }
const Value& pod_labels(const Value& object) { return WorkloadView(object).pod_template().labels(); }

// In operator mode, a PodDisruptionBudget has only its selector. The pod labels of an abridged workload stand for its selector.
std::string_view label_or_selector(const Value& object, std::string_view key) {
  if (const std::string_view label = own_labels(object).text_at(key); !label.empty()) return label;
  const bool is_abridged = match_labels(object).empty() && object.text_at("kind") != ObjectKind::job;
  return (is_abridged ? pod_labels(object) : match_labels(object)).text_at(key);
}

// bookkeeper-operator gives its ConfigMap no labels.
bool is_bookie_settings(const Value& object) {
  return !at(object, "data").text_at("ZK_URL").empty() && !at(object, "data").text_at("BK_useHostNameAsBookieID").empty();
}

// Returns the reference to the custom resource that controls the object, or nullptr.
const Value* resource_controller(const Value& object) {
  const Value& owner = ObjectView(object).controller();
  return api_group(owner.text_at("apiVersion")).ends_with(".pravega.io") ? &owner : nullptr;
}

// The input determines part of these names, so the content must confirm them.
bool has_variable_name(const ComparedObject& object, std::string_view suffix) {
  const Value& selector = match_labels(object.tree);
  if (object.kind == ObjectKind::stateful_set) {
    return effective::server_container(object.tree) != nullptr && (selector.text_at("component") == "pravega-segmentstore" ||
                                                                   suffix == concat({"-bookie-", selector.text_at("pravegagen.io/zone")}));
  }
  const std::vector<std::string_view> parts = split(suffix, '-');
  return object.kind == ObjectKind::job && parts.size() == 4 && parts[1] == "size" &&
         (parts[3].size() == 8 || object.name.size() == names::kLongestJobName);
}

// `kubectl expose` copies the labels and, by default, the name of its source. Unlike pravegagen, it gives the ports no meaningful names.
bool is_from_kubectl_expose(const ComparedObject& object) {
  const Value::List& ports = items(at(object.tree, {"spec", "ports"}));
  return object.kind == ObjectKind::service && !ports.empty() &&
         (ports.front().text_at("name").empty() || ports.front().text_at("name") == "port-1");
}

bool has_hardened_label(const Value& object) {
  const std::string_view manager = own_labels(object).text_at("app.kubernetes.io/managed-by");
  return manager == "pravegagen" || (manager == "Helm" && own_labels(object).text_at("app.kubernetes.io/part-of") == "pravega");
}

// Whether operator mode, which lacks that label, can stop rendering such an object.
bool is_kind_of_operator_mode(const ComparedObject& object, const ClusterName& cluster) {
  return cluster.kind != ObjectKind::zookeeper_cluster && (is_workload(object) || object.kind == ObjectKind::service ||
                                                           object.kind == ObjectKind::disruption_budget || is_bookie_settings(object.tree));
}

// Returns the kind of custom resource that the label app.kubernetes.io/name stands for, or an empty string.
std::string_view labeled_kind(const Value& object) {
  const std::string_view application = own_labels(object).text_at("app.kubernetes.io/name");
  if (application == "pravega") return "PravegaCluster";
  if (application == "bookkeeper") return "BookkeeperCluster";
  return application == "zookeeper" ? "ZookeeperCluster" : "";
}

// Argo CD can overwrite an object's label app.kubernetes.io/instance. A pod template keeps it, and a generated name contains it.
std::string_view instance_of(const ComparedObject& object, std::string_view cluster_kind) {
  constexpr std::string_view kInstance = "app.kubernetes.io/instance";
  if (const std::string_view of_pods = pod_labels(object.tree).text_at(kInstance); !of_pods.empty()) return of_pods;
  const std::string_view label = own_labels(object.tree).text_at(kInstance);
  if (!has_hardened_label(object.tree) || has_no_namespace(object)) return label;
  for (const GeneratedNames& row : kGeneratedNames) {
    if (row.cluster_kind != cluster_kind || std::ranges::count(split(row.kinds, ' '), object.kind) == 0) continue;
    for (const std::string_view suffix : split(row.suffixes, ' ')) {
      if (!suffix.empty() && object.name.ends_with(suffix)) return std::string_view(object.name).substr(0, object.name.rfind(suffix));
    }
  }
  return label;
}

// In operator mode, the input can override the label `release`, so only `app` and the name are certain to fit.
bool has_name_of_ensemble(const ComparedObject& object, std::string_view app) {
  if (object.kind == ObjectKind::disruption_budget) return object.name == app;
  if (object.kind == ObjectKind::service) return object.name.starts_with(concat({app, "-"}));
  const auto is_from_template = [&](std::string_view claim) { return object.name.starts_with(concat({claim, "-", app, "-"})); };
  return object.kind == ObjectKind::claim && (is_from_template("data") || is_from_template("datalog"));
}

// Returns the name of the ZookeeperCluster that an object belongs to, with the evidence. The name is empty if there is none.
std::pair<std::string_view, Evidence> ensemble_of(const ComparedObject& object) {
  const Value& tree = object.tree;
  const std::string_view app = label_or_selector(tree, "app");
  if (object.kind == ObjectKind::stateful_set) {
    if (pod_labels(tree).text_at("kind") == "ZookeeperMember") return {object.name, Evidence::marks};
    const Value* server = effective::server_container(tree);
    if (server != nullptr && server->text_at("name") == names::kZookeeperContainer) return {object.name, Evidence::hint};
  }
  const std::string_view kind = labeled_kind(tree);
  if (app.empty() || (!kind.empty() && kind != ObjectKind::zookeeper_cluster)) return {};
  if (label_or_selector(tree, "kind") == "ZookeeperMember") return {app, Evidence::marks};
  const bool is_release = app == own_labels(tree).text_at("release");
  if (has_hardened_label(tree) && !kind.empty()) return {is_release ? app : "", Evidence::marks};
  if (has_name_of_ensemble(object, app)) return {app, Evidence::name};
  return {is_release ? app : "", Evidence::hint};
}

Owner marked_owner(const ComparedObject& object) {
  const auto owner = [&](std::string_view kind, std::string_view name, Evidence evidence = Evidence::marks) {
    return Owner{{std::string(kind), object.namespace_, std::string(name)}, evidence};
  };
  const Value& tree = object.tree;
  if (const Value* resource = resource_controller(tree)) return owner(resource->text_at("kind"), resource->text_at("name"));
  if (const auto name = label_or_selector(tree, "pravega_cluster"); !name.empty()) return owner("PravegaCluster", name);
  if (const auto name = label_or_selector(tree, "bookkeeper_cluster"); !name.empty()) return owner("BookkeeperCluster", name);
  if (is_bookie_settings(tree)) return owner("BookkeeperCluster", object.name.substr(0, object.name.rfind("-bookie")));
  if (const auto [name, evidence] = ensemble_of(object); !name.empty()) return owner("ZookeeperCluster", name, evidence);
  const std::string_view kind = labeled_kind(tree);
  const bool is_marked = !kind.empty() && has_hardened_label(tree);
  return owner(kind, instance_of(object, kind), is_marked ? Evidence::marks : Evidence::hint);
}

std::string cluster_key(const ClusterName& cluster) { return concat({cluster.kind, "/", cluster.name, "/", cluster.namespace_}); }

}  // namespace

// The name of a cluster-scoped object joins a namespace and a resource name, so two namespaces can produce the same name.
std::string_view namespace_of_user(const Value& object) {
  const Value::List& subjects = items(at(object, "subjects"));
  return (subjects.empty() ? at(object, {"spec", "claimRef"}) : subjects.front()).text_at("namespace");
}

bool has_generated_name(const ComparedObject& object, const ClusterName& cluster) {
  for (const GeneratedNames& row : kGeneratedNames) {
    if (row.cluster_kind != cluster.kind || std::ranges::count(split(row.kinds, ' '), object.kind) == 0) continue;
    for (const std::string_view suffix : split(row.suffixes, ' ')) {
      const std::string name = concat({cluster.name, suffix});
      if (object.name == name || (object.kind == ObjectKind::network_policy && object.name == name + "-moving")) return true;
      if (has_no_namespace(object) && object.name.ends_with("-" + name)) return true;
    }
  }
  const bool is_for_streams = object.kind == ObjectKind::job
                                  ? names::is_streams_job(object.name, cluster.name)
                                  : object.kind == ObjectKind::config_map && names::is_streams_config(object.name, cluster.name);
  if (is_for_streams && cluster.kind == ObjectKind::pravega_cluster) return true;
  return object.name.starts_with(cluster.name + "-") && has_variable_name(object, object.name.substr(cluster.name.size()));
}

bool has_no_namespace(const ComparedObject& object) { return object.kind == ObjectKind::volume || object.kind.starts_with("ClusterRole"); }

Owner owner_of(const ComparedObject& object) {
  if (object.node == nullptr) return marked_owner(object);
  const ObjectView resource(object.node->origin->root);
  return {{std::string(resource.kind()), object.namespace_, std::string(resource.name())}, Evidence::marks};
}

std::optional<Component> component_of(const ComparedObject& object, const ClusterName& cluster) {
  const std::string_view of_pods = is_workload(object) ? pod_labels(object.tree).text_at("component") : "";
  const ComponentRow* row = labeled_component(cluster.kind, of_pods.empty() ? label_or_selector(object.tree, "component") : of_pods);
  return row == nullptr ? std::nullopt : std::optional(row->component);
}

bool has_our_marks(const Value& object) {
  const Value& labels = own_labels(object);
  const std::string_view manager = labels.text_at("app.kubernetes.io/managed-by");
  if (manager == "pravegagen" || !label_or_selector(object, "pravega_cluster").empty() ||
      !label_or_selector(object, "bookkeeper_cluster").empty() || is_bookie_settings(object)) {
    return true;
  }
  // Many ZooKeeper charts and tutorials use the label `app` too.
  const std::string_view kind = object.text_at("kind");
  if (kind == ObjectKind::stateful_set) return pod_labels(object).text_at("kind") == "ZookeeperMember";
  if (has_hardened_label(object)) return true;
  const std::string_view name = ObjectView(object).name();
  const std::string_view app = labels.text_at("app");
  const std::string_view release = labels.text_at("release");
  if (kind == ObjectKind::claim) {
    return !ObjectView(object).annotation("pravegagen.io/record").empty() ||
           (name.substr(0, name.rfind('-')).ends_with(concat({"-", app})) && (release.empty() || release == app));
  }
  return !app.empty() && app == release && name.starts_with(app) &&
         std::ranges::count(split(" -configmap -client -headless -admin-server", ' '), name.substr(app.size())) > 0;
}

bool names_application(const Value& labels) {
  return labels.find("app") != nullptr || labels.find("app.kubernetes.io/name") != nullptr ||
         labels.find("app.kubernetes.io/instance") != nullptr;
}

// A number with more than three digits is more likely the date of a backup.
std::int64_t ordinal_of(std::string_view name) {
  const std::string_view digits = name.substr(name.rfind('-') + 1);
  std::int64_t ordinal = -1;
  std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
  return digits.size() <= 3 && std::to_string(ordinal) == digits ? ordinal : -1;
}

Ownership::Ownership(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live,
                     const std::vector<ClusterName>& replaced)
    : rendered_(rendered), live_(live) {
  for (const ClusterName& cluster : replaced) clusters_.emplace(cluster_key(cluster), nullptr);
  for (const ComparedObject& object : rendered) {
    if (is_workload(object)) clusters_.emplace(cluster_key(cluster_of(object)), &object);
    if (object.kind != ObjectKind::stateful_set) continue;
    clusters_[cluster_key(cluster_of(object))] = &object;
    add_set(object);
  }
  for (const ComparedObject& object : live) {
    if ((object.kind != ObjectKind::stateful_set && object.kind != ObjectKind::config_map) || of(object) != Standing::own) continue;
    if (object.kind == ObjectKind::stateful_set) add_set(object);
    for (const Value& volume : items(at(object.tree, {"spec", "template", "spec", "volumes"}))) {
      mounted_.insert(concat({object.namespace_, "/", at(volume, "persistentVolumeClaim").text_at("claimName")}));
    }
    const std::string_view url = at(object.tree, "data").text_at("CONTROLLER_URL");
    const std::string_view host = url.empty() ? at(object.tree, "spec").text_at("serviceName") : url.substr(url.rfind('/') + 1);
    services_.insert(concat({object.namespace_, "/", host.substr(0, host.find_first_of(".:"))}));
  }
}

void Ownership::add_set(const ComparedObject& set) {
  sets_.emplace(object_key({ObjectKind::pod, set.namespace_, set.name}), &set);
  for (const std::string& claim : claim_templates(set)) {
    sets_.emplace(object_key({ObjectKind::claim, set.namespace_, concat({claim, "-", set.name})}), &set);
  }
}

const ComparedObject* Ownership::set_of(const ObjectId& member) const {
  if (ordinal_of(member.name) < 0) return nullptr;
  const std::string key = object_key(member);
  const auto found = sets_.find(key.substr(0, key.rfind('-')));
  return found == sets_.end() ? nullptr : found->second;
}

Standing Ownership::of(const ComparedObject& live) const {
  if (const ComparedObject* rendered = rendered_.find(live)) return of_rendered(live, *rendered);
  if (const ComparedObject* set = set_of(live)) return of_member(live, *set);
  if (was_rendered(live)) return Standing::own;
  // A plan creates temporary objects of these kinds. One without a spec is abridged, so only the executor can check it.
  return (live.kind == ObjectKind::job || live.kind == ObjectKind::network_policy) && live.tree.find("spec") != nullptr &&
                 !has_our_marks(live.tree)
             ? Standing::foreign
             : Standing::unrelated;
}

Standing Ownership::of_rendered(const ComparedObject& live, const ComparedObject& rendered) const {
  if (rendered.node->role == Role::variables) return Standing::own;  // The input itself contains this ConfigMap.
  const ClusterName cluster = cluster_of(rendered);
  const bool is_marked = has_our_marks(live.tree) || resource_controller(live.tree) != nullptr;
  const ClusterName marked = is_marked ? marked_owner(live).cluster : ClusterName();
  if (rendered.node->role == Role::service_account && !has_generated_name(rendered, cluster)) {
    return marked == cluster || (is_marked && has_our_marks(rendered.tree)) ? Standing::own : Standing::borrowed;
  }
  if (!is_marked) return of_unmarked(live, rendered);
  const std::string_view user = has_no_namespace(live) ? namespace_of_user(live.tree) : "";
  const std::string_view expected = namespace_of_user(rendered.tree);
  const bool serves_others = !user.empty() && !expected.empty() && user != expected;
  const bool is_copy = is_from_kubectl_expose(live) && !is_from_kubectl_expose(rendered) && resource_controller(live.tree) == nullptr;
  // An overlay can give an object a name that fits another cluster.
  const bool is_of_other_cluster = marked != cluster && marked != marked_owner(rendered).cluster && has_generated_name(live, marked);
  return serves_others || is_copy || is_of_other_cluster ? Standing::conflict : Standing::own;
}

Standing Ownership::of_unmarked(const ComparedObject& live, const ComparedObject& rendered) const {
  const ClusterName cluster = cluster_of(rendered);
  // Users restore this PVC, and those of the upstream operator create it themselves.
  const bool is_usable = !names_application(own_labels(live.tree)) || mounted_.contains(live.namespace_ + "/" + live.name);
  if (live.kind == ObjectKind::claim && is_usable && has_our_marks(rendered.tree)) return Standing::borrowed;
  // An overlay can add objects without our marks, and in operator mode the input can override the labels of ZooKeeper's objects.
  const auto has_labels_of = [&](const ComparedObject& other) {
    return at(own_labels(live.tree), "app") == at(own_labels(other.tree), "app") &&
           at(own_labels(live.tree), "release") == at(own_labels(other.tree), "release");
  };
  if (!has_our_marks(rendered.tree) && has_labels_of(rendered)) return Standing::own;
  const ComparedObject* ensemble = live_.find({ObjectKind::stateful_set, live.namespace_, cluster.name});
  const bool is_of_ensemble = cluster.kind == ObjectKind::zookeeper_cluster && ensemble != nullptr && has_our_marks(ensemble->tree);
  return is_of_ensemble && has_labels_of(*ensemble) ? Standing::own : Standing::conflict;
}

Standing Ownership::of_member(const ComparedObject& member, const ComparedObject& set) const {
  const std::int64_t ordinal = ordinal_of(member.name);
  const ComparedObject* rendered = rendered_.find(set);
  const ComparedObject* running = live_.find(set);
  if (running != nullptr && of(*running) != Standing::own) return Standing::foreign;
  const Value& labels = own_labels(member.tree);
  const Value& selector = match_labels(set.tree);
  const std::string_view key = selector.find("bookkeeper_cluster") != nullptr ? "bookkeeper_cluster"
                               : selector.find("pravega_cluster") != nullptr  ? "pravega_cluster"
                                                                              : "app";
  // Another chart of ZooKeeper can use the same name and the same label `app`.
  const bool is_marked = has_our_marks(member.tree);
  const bool is_of_release = is_marked || member.kind == ObjectKind::pod || at(labels, "release") == at(own_labels(set.tree), "release");
  if (at(labels, key) == at(selector, key) ? is_of_release : is_marked && labels.find(key) == nullptr && labels.find("app") == nullptr)
    return Standing::member;
  const bool is_needed = rendered != nullptr && ordinal < WorkloadView(*rendered).replicas();
  // A StatefulSet uses a restored PVC by its name and adds no labels to it.
  const bool is_used = running != nullptr && ordinal < WorkloadView(*running).replicas();
  if (member.kind == ObjectKind::pod ? !names_application(labels) : is_used) return Standing::member;
  if (labels.text_at("app.kubernetes.io/managed-by") == "pravegagen" && member.kind != ObjectKind::pod) return Standing::member;
  if (names_application(labels)) return is_needed ? Standing::conflict : Standing::foreign;
  // A bookie that a plan was removing has used the PVC too.
  for (const std::string_view purpose : {"-drain", "-decommission", "-retire"}) {
    const std::string name = own_job_name(set.name, concat({"-", std::to_string(ordinal), purpose}));
    const ComparedObject* job = live_.find({ObjectKind::job, set.namespace_, name});
    if (job != nullptr && has_our_marks(job->tree)) return Standing::member;
  }
  return is_needed || running == nullptr ? Standing::borrowed : Standing::foreign;
}

bool Ownership::was_rendered(const ComparedObject& live) const {
  const Value* owner = resource_controller(live.tree);
  if (live.kind == ObjectKind::pod || (owner == nullptr && !has_our_marks(live.tree))) return false;
  const ClusterName cluster = marked_owner(live).cluster;
  const auto found = clusters_.lower_bound(cluster_key(cluster));
  if (found == clusters_.end() || !found->first.starts_with(cluster_key(cluster))) return false;
  if (has_no_namespace(live)) {
    // Its name starts with the namespace, because a cluster of the same name can exist in another one.
    const std::string namespace_ = found->first.substr(found->first.rfind('/') + 1);
    return live.name.starts_with(concat({namespace_, namespace_.empty() ? "" : "-", cluster.name, "-"})) &&
           has_generated_name(live, cluster);
  }
  if (found->first != cluster_key(cluster)) return false;
  const std::string_view uid = found->second == nullptr ? "" : ObjectView(found->second->node->origin->root).uid();
  if (owner != nullptr && (uid.empty() || uid == owner->text_at("uid"))) return true;
  if (is_from_kubectl_expose(live) || (!has_hardened_label(live.tree) && !is_kind_of_operator_mode(live, cluster))) return false;
  // The segment stores can have any suffix. A StatefulSet that is younger than the rendered one is a copy of it, and not its predecessor.
  const bool is_stores = live.kind == ObjectKind::stateful_set && cluster.kind == ObjectKind::pravega_cluster && found->second != nullptr;
  const ComparedObject* current = is_stores ? live_.find(*found->second) : nullptr;
  if (current != nullptr && ObjectView(current).creation_time() <= ObjectView(live).creation_time()) return false;
  return has_generated_name(live, cluster) || has_derived_name(live, cluster);
}

// These objects are named after a StatefulSet, a Service or a Secret whose name the input can set.
bool Ownership::has_derived_name(const ComparedObject& live, const ClusterName& cluster) const {
  const Value& spec = at(live.tree, "spec");
  const ObjectId pod(ObjectKind::pod, live.namespace_, live.name);
  if (live.kind == ObjectKind::autoscaler || live.kind == ObjectKind::pod_monitor)
    return cluster.kind == ObjectKind::pravega_cluster && sets_.contains(object_key(pod));
  if (live.kind == ObjectKind::service && at(spec, "selector").text_at("statefulset.kubernetes.io/pod-name") == live.name) {
    return cluster.kind != ObjectKind::bookkeeper_cluster &&
           (set_of(pod) != nullptr || live.name.starts_with(cluster.name + "-pravega-segment"));
  }
  const Value::List& hosts = items(at(spec, "dnsNames"));
  const bool is_certificate =
      live.kind == ObjectKind::certificate && spec.text_at("secretName") == live.name && !hosts.empty() && hosts.front().is_string();
  const ComparedObject service{"v1", "Service", live.namespace_, is_certificate ? hosts.front().string() : live.name, nullptr, {}};
  return (is_certificate || live.kind == ObjectKind::service) &&
         (services_.contains(live.namespace_ + "/" + service.name) || has_generated_name(service, cluster));
}

}  // namespace pvg
