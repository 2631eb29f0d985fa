#include "reconcile/ownership.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "change/volumes.h"
#include "compare/live_objects.h"
#include "compare/ownership.h"
#include "compare/workload_change.h"
#include "execution/writes.h"
#include "graph/images.h"
#include "health/live_state.h"
#include "operations/live_fields.h"
#include "program/metadata.h"
#include "reconcile/resource_status.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

bool has_upstream_marks(const Value& resource) {
  return has_upstream_finalizer(resource) || (!at(resource, {"status", "conditions"}).empty() && !has_our_status(resource));
}

// Other projects have images with the same name. Only the upstream operators require WATCH_NAMESPACE.
bool watches_resource(const ComparedObject& deployment, const Value& container, const Value& resource) {
  const std::string_view namespace_ = metadata_text(resource, "namespace");
  for (const Value& variable : items(at(container, "env"))) {
    if (variable.text_at("name") != "WATCH_NAMESPACE") continue;
    const std::string_view field = at(variable, {"valueFrom", "fieldRef"}).text_at("fieldPath");
    if (field == "metadata.namespace") return deployment.namespace_ == namespace_;
    const Value* value = variable.find("valueFrom") == nullptr ? &at(variable, "value") : nullptr;
    // Operator Lifecycle Manager passes the list in an annotation of the pod.
    if (const std::vector<std::string_view> parts = split(field, '\''); parts.size() == 3 && parts.front() == "metadata.annotations[")
      value = at(deployment.tree, {"spec", "template", "metadata", "annotations"}).find(parts[1]);
    // An unknown list counts only in the operator's own namespace, or if an upstream operator has written to the resource.
    if (value == nullptr) return deployment.namespace_ == namespace_ || has_upstream_marks(resource);
    const std::string_view list = value->is_string() ? trim(value->string()) : "";
    return list.empty() || std::ranges::any_of(split(list, ','), [&](std::string_view name) { return trim(name) == namespace_; });
  }
  return false;
}

bool is_member_uid(const ResourceGroup& group, std::string_view uid) {
  return std::ranges::any_of(group, [&](const GroupMember& member) { return metadata_text(member.resource, "uid") == uid; });
}

const Value& controller_reference(const Value& object) {
  static const Value kNoOwner;
  for (const Value& owner : items(at(object, {"metadata", "ownerReferences"}))) {
    if (at(owner, "controller") == Value(true)) return owner;
  }
  return kNoOwner;
}

// The name of a cluster-scoped object joins a namespace and a resource name, so two namespaces can produce the same name.
std::string_view served_namespace(const Value& object) {
  const Value::List& subjects = items(at(object, "subjects"));
  return (subjects.empty() ? at(object, {"spec", "claimRef"}) : subjects.front()).text_at("namespace");
}

bool serves_other_namespace(const ComparedObject& rendered, const ComparedObject& live) {
  return rendered.namespace_.empty() && !served_namespace(live.tree).empty() &&
         served_namespace(live.tree) != metadata_text(rendered.node->origin->root, "namespace");
}

// The author of a resource has permissions only in its namespace. A label such as aggregate-to-view would affect all others.
void confine_to_namespace(ComparedObject& object, const std::vector<ComparedObject>& rendered) {
  Value& metadata = *object.tree.find("metadata");
  metadata.erase("annotations");
  if (Value* labels = metadata.find("labels"); labels != nullptr && labels->is_map()) {
    erase_if(labels->members(), [](const Member& label) {
      return !label.key.starts_with("app.kubernetes.io/") && label.key != "app" && label.key != "component" &&
             label.key != "pravega_cluster";
    });
  }
  for (const ComparedObject& claim : rendered) {
    if (object.kind == "PersistentVolume" && at(claim.tree, "spec").text_at("volumeName") == object.name)
      object.tree.find("spec")->set("claimRef", Value::map({{"name", claim.name}, {"namespace", claim.namespace_}}));
  }
}

// Other applications can have the labels or annotations, so the name must match too.
bool shows_operator_mode(const ComparedObject& object, const Value& resource) {
  const std::string_view name = metadata_text(resource, "name");
  if (annotation(object.tree, kOperatorModeMark) == resource_title(resource))
    return object.name.ends_with("-0") && object.name.substr(object.name.find('-') + 1).starts_with(concat({name, "-"}));
  const Value& labels = at(object.tree, {"spec", "template", "metadata", "labels"});
  if (!is_workload(object) || labels.text_at("app.kubernetes.io/managed-by") == "pravegagen") return false;
  if (resource.text_at("kind") == "ZookeeperCluster") return object.name == name && labels.text_at("kind") == "ZookeeperMember";
  if (resource.text_at("kind") == "BookkeeperCluster")
    return object.name == concat({name, "-bookie"}) && labels.text_at("bookkeeper_cluster") == name;
  const bool is_store =
      object.kind == "StatefulSet" && object.name.starts_with(name) && labels.text_at("component") == "pravega-segmentstore";
  return labels.text_at("pravega_cluster") == name && (is_store || object.name == concat({name, "-pravega-controller"}));
}

// In operator mode, the volumeClaimTemplates name the resource as their owner, so Kubernetes would delete a new PVC with the resource.
bool expects_owned_claims(const Value& resource, const std::vector<ComparedObject>& objects) {
  const auto is_owner = [&](const Value& owner) { return owner.text_at("uid") == metadata_text(resource, "uid"); };
  const auto is_owned_claim = [&](const ComparedObject& one) {
    return one.kind == "PersistentVolumeClaim" && std::ranges::any_of(items(at(one.tree, {"metadata", "ownerReferences"})), is_owner);
  };
  if (std::ranges::any_of(objects, is_owned_claim)) return true;
  std::optional<LiveState> live;
  for (const ComparedObject& set : objects) {
    for (const Value& claim : items(at(set.tree, {"spec", "volumeClaimTemplates"}))) {
      if (std::ranges::none_of(items(at(claim, {"metadata", "ownerReferences"})), is_owner)) continue;
      if (!live) live.emplace(objects);
      for (std::int64_t i = 0; i < std::max(desired_replicas(resource), desired_replicas(set.tree)); ++i) {
        if (!live->has_claim(set, metadata_text(claim, "name"), i)) return true;
      }
    }
  }
  return false;
}

}  // namespace

bool is_owned_by_origin(const ComparedObject& rendered, const ComparedObject& live) {
  return controller_reference(live.tree).text_at("uid") == metadata_text(rendered.node->origin->root, "uid");
}

std::string upstream_operator(const Value& resource, const std::vector<ComparedObject>& deployments) {
  const std::string kind = lower_case(resource.text_at("kind"));
  const std::string image = concat({"/", kind.substr(0, kind.rfind("cluster")), "-operator"});
  for (const ComparedObject& deployment : deployments) {
    if (integer_at(deployment.tree, {"spec", "replicas"}) + integer_at(deployment.tree, {"status", "replicas"}) == 0) continue;
    // The author of a custom resource can add any sidecar to its controllers.
    if (!at(deployment.tree, {"spec", "selector", "matchLabels", "pravega_cluster"}).is_null()) continue;
    for (const Value& container : items(at(deployment.tree, {"spec", "template", "spec", "containers"}))) {
      if (("/" + parse_image(std::string(container.text_at("image"))).repository).ends_with(image) &&
          watches_resource(deployment, container, resource)) {
        return deployment.namespace_ + "/" + deployment.name;
      }
    }
  }
  return {};
}

bool comes_from_upstream(const ResourceGroup& group, const std::vector<ComparedObject>& objects) {
  for (const GroupMember& member : group) {
    const Value& resource = member.resource;
    if (has_upstream_marks(resource)) return true;
    for (const ComparedObject& object : objects) {
      if (shows_operator_mode(object, resource)) return true;
    }
  }
  return false;
}

std::string set_owners(std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const ObjectIndex index(live);
  const Ownership ownership(rendered, live);
  std::string conflict;
  for (ComparedObject& object : rendered) {
    const ComparedObject* same = index.find(object);
    if (same != nullptr && serves_other_namespace(object, *same)) {
      conflict = concat({object.kind, "/", object.name, " is used by namespace ", served_namespace(same->tree)});
    }
    if (object.namespace_.empty()) confine_to_namespace(object, rendered);
    if (object.namespace_.empty() || is_data(object)) continue;
    const Value current = same == nullptr ? Value() : same->tree;
    const Value& controller = controller_reference(current);
    Value::List owners = items(at(current, {"metadata", "ownerReferences"}));
    if (same == nullptr || !is_owned_by_origin(object, *same)) {
      if (same != nullptr && ownership.of(*same) == Standing::conflict) continue;  // The plan reports it as a blocker.
      const bool is_generated = at(current, {"metadata", "labels"}).text_at("app.kubernetes.io/managed-by") == "pravegagen";
      // A ZookeeperCluster can name the ServiceAccount of a user or of another ZookeeperCluster. The ConfigMap that `envVars`
      // names always belongs to a user. These objects stay as they are.
      const bool is_shared_account = object.kind == "ServiceAccount" && (!controller.is_null() || !is_generated);
      if (same != nullptr && (is_shared_account || object.node->role == Role::variables)) {
        Value shared = current;
        strip_server_fields(shared, object.tree);
        object.tree = std::move(shared);
        continue;
      }
      if (!controller.is_null()) {
        conflict = concat({object.kind, "/", object.name, " belongs to ", controller.text_at("kind"), "/", controller.text_at("name"),
                           " with UID ", controller.text_at("uid")});
        continue;
      }
      Value owner = reference_value(object.node->origin->root);
      owner.erase("namespace");
      owner.set("controller", true);
      owner.set("blockOwnerDeletion", true);
      erase_if(owners, [&](const Value& one) { return one.text_at("uid") == owner.text_at("uid"); });
      owners.push_back(std::move(owner));
    }
    object.tree.find("metadata")->set("ownerReferences", std::move(owners));
  }
  return conflict;
}

std::vector<ComparedObject> own_objects(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const Ownership ownership(rendered, live);
  const ObjectIndex index(rendered);
  std::vector<ComparedObject> out;
  for (const ComparedObject& object : live) {
    const Standing standing = ownership.of(object);
    bool is_own = standing == Standing::own || standing == Standing::member || standing == Standing::borrowed;
    if (!is_own && object.kind == "Pod") {
      const Value& owner = controller_reference(object.tree);
      std::string name(owner.text_at("name"));
      if (owner.text_at("kind") == "ReplicaSet") name = name.substr(0, name.rfind('-'));
      is_own = owner.text_at("kind") == "Job" || index.find({"apps/v1", "Deployment", object.namespace_, name, nullptr, {}}) != nullptr;
    }
    if (is_own) out.push_back(object);
  }
  return out;
}

void keep_owned(std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const ObjectIndex index(live);
  std::vector<const Document*> strangers;
  std::erase_if(rendered, [&](const ComparedObject& object) {
    const ComparedObject* same = index.find(object);
    if (same == nullptr) return false;
    const bool has_owner = !object.namespace_.empty() && !is_data(object);
    const bool is_foreign = has_owner ? !is_owned_by_origin(object, *same) : serves_other_namespace(object, *same);
    if (is_foreign && (is_workload(object) || !has_owner)) strangers.push_back(object.node->origin);
    return is_foreign;
  });
  std::erase_if(rendered, [&](const ComparedObject& object) { return std::ranges::count(strangers, object.node->origin) > 0; });
}

Value::List mode_marks(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live, bool is_operator_mode) {
  Value::List out;
  for (const ComparedObject& set : rendered) {
    const std::string mark = is_operator_mode ? resource_title(set.node->origin->root) : "";
    for (const std::string& claim_template : claim_templates(set)) {
      const std::string first_claim = concat({claim_template, "-", set.name, "-0"});
      for (const ComparedObject& claim : live) {
        if (claim.name != first_claim || claim.kind != "PersistentVolumeClaim" || annotation(claim.tree, kOperatorModeMark) == mark)
          continue;
        const std::string key = concat({kAnnotationPrefix, kOperatorModeMark});
        out.push_back(metadata_write(claim.tree, "annotations", Value::map({{key, mark.empty() ? Value() : Value(mark)}})));
      }
    }
  }
  return out;
}

Value::List unused_permission_writes(const ResourceGroup& group, const std::vector<ComparedObject>& rendered, Answers& answers,
                                     Snapshot& snapshot) {
  Value::List out;
  const ObjectIndex index(rendered);
  for (const GroupMember& member : group) {
    if (member.resource.text_at("kind") != "PravegaCluster") continue;
    const std::string_view namespace_ = metadata_text(member.resource, "namespace");
    const std::string name = names::segment_store_cluster_role(namespace_, metadata_text(member.resource, "name"));
    snapshot.objects.clear();
    for (const std::string_view kind : {"ClusterRole", "ClusterRoleBinding"})
      answers.read({"rbac.authorization.k8s.io/v1", kind, {}, name, Tolerate::not_found_or_forbidden}, snapshot);
    // Only the binding shows which namespace the two objects serve, so it is deleted last.
    if (snapshot.objects.empty() || served_namespace(snapshot.objects.back().tree) != namespace_) continue;
    for (const ComparedObject& object : snapshot.objects) {
      if (index.find(object) == nullptr && has_our_marks(object.tree))
        out.push_back(request_value({execution::Write::Verb::remove, object.tree, Value::map({{"propagationPolicy", "Background"}})}));
    }
  }
  return out;
}

// Bookies cannot start with their volumes after their metadata is deleted, so they follow their PravegaCluster.
bool deletes_data(const ResourceGroup& group, std::size_t index) {
  const Value& resource = group[index].resource;
  if (annotation(resource, "delete-data") == "true" || at(resource, {"spec", "persistence"}).text_at("reclaimPolicy") == "Delete")
    return true;
  return resource.text_at("kind") == "BookkeeperCluster" && std::ranges::any_of(group, [&](const GroupMember& other) {
           return std::ranges::count(other.dependencies, index) > 0 && annotation(other.resource, "delete-data") == "true";
         });
}

std::string deletion_obstacle(const ResourceGroup& group) {
  for (std::size_t i = 0; i < group.size(); ++i) {
    for (const std::size_t other : group[i].dependencies) {
      const Value& client = group[i].resource;
      const Value& server = group[other].resource;
      if (!is_being_deleted(client) && is_being_deleted(server) && (deletes_data(group, i) || deletes_data(group, other))) {
        return concat({resource_title(client), " still uses ", resource_title(server), ", so no data is deleted yet. To continue, delete ",
                       resource_title(client), " too"});
      }
      if (is_being_deleted(client) && !is_being_deleted(server) && deletes_data(group, i) &&
          server.text_at("kind") == "BookkeeperCluster") {
        return concat({"The metadata of ", resource_title(client), " cannot be deleted while its bookies run. To continue, delete ",
                       resource_title(server), " too"});
      }
    }
  }
  return {};
}

const ComparedObject* holder_of_deleted_claims(const Value& resource, const std::vector<ComparedObject>& objects) {
  const auto is_deleted_claim = [](const ComparedObject& one) { return one.kind == "PersistentVolumeClaim" && is_being_deleted(one.tree); };
  if (std::ranges::none_of(objects, is_deleted_claim)) return nullptr;
  const ObjectIndex index(objects);
  for (const ComparedObject& set : objects) {
    if (set.kind != "StatefulSet" || controller_reference(set.tree).text_at("uid") != metadata_text(resource, "uid")) continue;
    for (const ComparedObject* pod : change::workload_pods(set, index)) {
      for (const Value& volume : items(at(pod->tree, {"spec", "volumes"}))) {
        const std::string name(at(volume, "persistentVolumeClaim").text_at("claimName"));
        const ComparedObject* claim = index.find(named_object({"v1", "PersistentVolumeClaim", set.namespace_, name}));
        if (claim != nullptr && change::delays_deletion(*pod, *claim)) return &set;
      }
    }
  }
  return nullptr;
}

Value::List release_claims(const ResourceGroup& group, const std::vector<ComparedObject>& claims) {
  Value::List out;
  for (const ComparedObject& claim : claims) {
    const Value::List& owners = items(at(claim.tree, {"metadata", "ownerReferences"}));
    Value::List others = owners;
    erase_if(others, [&](const Value& owner) { return is_member_uid(group, owner.text_at("uid")); });
    if (claim.kind == "PersistentVolumeClaim" && others.size() < owners.size())
      out.push_back(metadata_write(claim.tree, "ownerReferences", std::move(others)));
  }
  return out;
}

Value::List release_storage(const ResourceGroup& group, const std::vector<ComparedObject>& objects) {
  Value::List out;
  for (std::size_t i = 0; i < group.size(); ++i) {
    const Value& resource = group[i].resource;
    if (resource.text_at("kind") != "PravegaCluster" || !deletes_data(group, i)) continue;
    const std::string_view cluster = metadata_text(resource, "name");
    for (const ComparedObject& claim : objects) {
      if (claim.kind != "PersistentVolumeClaim" || claim.name != names::storage_claim(cluster) || !has_our_marks(claim.tree)) continue;
      Value patch = finalizer_removal(claim.tree, names::kStorageFinalizer);
      if (!patch.is_null()) out.push_back(patch_write(claim.tree, std::move(patch), true));
    }
  }
  return out;
}

// Every member has the finalizer, because the removal of the metadata needs ZooKeeper even if ZooKeeper keeps its own data. Clients come
// first, because they cannot be rendered without their servers.
Value::List finalizer_writes(const ResourceGroup& group, const std::vector<ComparedObject>& objects, bool of_deleted_members) {
  bool is_needed = false;
  for (std::size_t i = 0; i < group.size(); ++i) is_needed = is_needed || (!of_deleted_members && deletes_data(group, i));
  Value::List out;
  for (std::size_t i = group.size(); i-- > 0;) {
    const Value& resource = group[i].resource;
    if (is_being_deleted(resource) != of_deleted_members) continue;
    const bool keeps_claims = !of_deleted_members && !is_needed &&
                              (expects_owned_claims(resource, objects) || holder_of_deleted_claims(resource, objects) != nullptr);
    const bool is_current = has_data_finalizer(resource) == is_needed && has_claims_finalizer(resource) == keeps_claims;
    if (is_current && !has_upstream_finalizer(resource)) continue;
    Value::List names = items(at(resource, {"metadata", "finalizers"}));
    erase_if(names, [](const Value& name) {
      return !name.is_string() || name.string() == kDataFinalizer || name.string() == kClaimsFinalizer ||
             name.string().starts_with(kOperatorFinalizer);
    });
    if (is_needed) names.push_back(kDataFinalizer);
    if (keeps_claims) names.push_back(kClaimsFinalizer);
    out.push_back(metadata_write(resource, "finalizers", std::move(names)));
  }
  return out;
}

}  // namespace pvg::reconcile
