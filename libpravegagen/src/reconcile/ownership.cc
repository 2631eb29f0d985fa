#include "reconcile/ownership.h"

#include <algorithm>
#include <utility>

#include "compare/live_objects.h"
#include "compare/workload_change.h"
#include "execution/writes.h"
#include "graph/images.h"
#include "live/ownership.h"
#include "live/views.h"
#include "reconcile/resource_status.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

// cert-manager can be configured to delete the Secret of a Certificate with it, so a generated CA outlives its custom resource too.
bool gets_owner(const ComparedObject& rendered) {
  return !rendered.namespace_.empty() && !is_data(rendered) && rendered.node->role != Role::ca;
}

bool has_upstream_marks(const Value& resource) {
  return has_finalizer(resource, kOperatorFinalizer) || (!at(resource, {"status", "conditions"}).empty() && !has_our_status(resource));
}

// Other projects have images with the same name. Only the upstream operators require WATCH_NAMESPACE.
bool watches_resource(const ComparedObject& deployment, const Value& container, const Value& resource) {
  const std::string_view namespace_ = ObjectView(resource).namespace_name();
  for (const Value& variable : items(at(container, "env"))) {
    if (variable.text_at("name") != "WATCH_NAMESPACE") continue;
    const std::string_view field = at(variable, {"valueFrom", "fieldRef"}).text_at("fieldPath");
    if (field == "metadata.namespace") return deployment.namespace_ == namespace_;
    const Value* value = variable.find("valueFrom") == nullptr ? &at(variable, "value") : nullptr;
    // Operator Lifecycle Manager passes the list in an annotation of the pod.
    if (const std::vector<std::string_view> parts = split(field, '\''); parts.size() == 3 && parts.front() == "metadata.annotations[")
      value = WorkloadView(deployment).pod_template().annotations().find(parts[1]);
    // An unknown list counts only in the operator's own namespace, or if an upstream operator has written to the resource.
    if (value == nullptr) return deployment.namespace_ == namespace_ || has_upstream_marks(resource);
    const std::string_view list = value->is_string() ? trim(value->string()) : "";
    return list.empty() || std::ranges::any_of(split(list, ','), [&](std::string_view name) { return trim(name) == namespace_; });
  }
  return false;
}

bool serves_other_namespace(const ComparedObject& rendered, const ComparedObject& live) {
  return rendered.namespace_.empty() && !namespace_of_user(live.tree).empty() &&
         namespace_of_user(live.tree) != ObjectView(rendered.node->origin->root).namespace_name();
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
    if (object.kind == ObjectKind::volume && ClaimView(claim).volume_name() == object.name)
      object.tree.find("spec")->set("claimRef", Value::map({{"name", claim.name}, {"namespace", claim.namespace_}}));
  }
}

// Other applications can have the labels or annotations, so the name must match too.
bool shows_operator_mode(const ComparedObject& object, const Value& resource) {
  const std::string_view name = ObjectView(resource).name();
  if (annotation(object.tree, kOperatorModeMark) == resource_title(resource))
    return object.name.ends_with("-0") && object.name.substr(object.name.find('-') + 1).starts_with(concat({name, "-"}));
  const bool is_hardened = WorkloadView(object).pod_template().label("app.kubernetes.io/managed-by") == "pravegagen";
  if (!is_workload(object) || is_hardened || !has_our_marks(object.tree)) return false;
  const ClusterName cluster{std::string(resource.text_at("kind")), object.namespace_, std::string(name)};
  return cluster_of(object) == cluster && has_generated_name(object, cluster);
}

}  // namespace

bool is_owned_by_origin(const ComparedObject& rendered, const ComparedObject& live) {
  return ObjectView(live).controller().text_at("uid") == ObjectView(rendered.node->origin->root).uid();
}

std::string upstream_operator(const Value& resource, const std::vector<ComparedObject>& deployments) {
  const std::string kind = lower_case(resource.text_at("kind"));
  const std::string image = concat({"/", kind.substr(0, kind.rfind("cluster")), "-operator"});
  for (const ComparedObject& deployment : deployments) {
    const WorkloadView view(deployment);
    if (view.replicas() + view.existing_pods() == 0) continue;
    // The author of a custom resource can add any sidecar to its controllers.
    if (view.selector().find("pravega_cluster") != nullptr) continue;
    for (const Value& container : view.pod_template().containers()) {
      if (("/" + parse_image(container.text_at("image")).repository).ends_with(image) &&
          watches_resource(deployment, container, resource)) {
        return deployment.namespace_ + "/" + deployment.name;
      }
    }
  }
  return {};
}

bool comes_from_upstream(const ResourceGroup& group, const std::vector<ComparedObject>& objects) {
  return std::ranges::any_of(group, [&](const GroupMember& member) {
    return has_upstream_marks(member.resource) ||
           std::ranges::any_of(objects, [&](const ComparedObject& object) { return shows_operator_mode(object, member.resource); });
  });
}

std::string set_owners(std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const ObjectIndex index(live);
  const Ownership ownership(rendered, live);
  std::string conflict;
  for (ComparedObject& object : rendered) {
    const ComparedObject* same = index.find(object);
    if (same != nullptr && serves_other_namespace(object, *same)) {
      conflict = concat({object.kind, "/", object.name, " is used by namespace ", namespace_of_user(same->tree)});
    }
    if (object.namespace_.empty()) confine_to_namespace(object, rendered);
    if (!gets_owner(object)) continue;
    const Value current = same == nullptr ? Value() : same->tree;
    const Value& controller = ObjectView(current).controller();
    Value::List owners = ObjectView(current).owners();
    if (same == nullptr || !is_owned_by_origin(object, *same)) {
      if (same != nullptr && ownership.of(*same) == Standing::conflict) continue;  // The plan reports it as a blocker.
      const bool is_generated = ObjectView(current).label("app.kubernetes.io/managed-by") == "pravegagen";
      // A ZookeeperCluster can name the ServiceAccount of a user or of another ZookeeperCluster. The ConfigMap that `envVars`
      // names always belongs to a user. These objects stay as they are.
      const bool is_shared_account = object.kind == ObjectKind::service_account && (!controller.is_null() || !is_generated);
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
    if (!is_own && object.kind == ObjectKind::pod) {
      const Value& owner = ObjectView(object).controller();
      std::string name(owner.text_at("name"));
      if (owner.text_at("kind") == "ReplicaSet") name = name.substr(0, name.rfind('-'));
      is_own = owner.text_at("kind") == ObjectKind::job || index.find({ObjectKind::deployment, object.namespace_, name}) != nullptr;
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
    const bool has_owner = gets_owner(object);
    const bool is_foreign = has_owner ? !is_owned_by_origin(object, *same) : serves_other_namespace(object, *same);
    if (is_foreign && (is_workload(object) || !has_owner)) strangers.push_back(object.node->origin);
    return is_foreign;
  });
  std::erase_if(rendered, [&](const ComparedObject& object) { return std::ranges::count(strangers, object.node->origin) > 0; });
}

Value::List mode_marks(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live, bool is_operator_mode) {
  const ObjectIndex index(live);
  Value::List out;
  for (const ComparedObject& set : rendered) {
    const std::string mark = is_operator_mode ? origin_title(set) : "";
    for (const std::string& claim_template : claim_templates(set)) {
      const std::string first_claim = concat({claim_template, "-", set.name, "-0"});
      const ComparedObject* claim = index.find({ObjectKind::claim, set.namespace_, first_claim});
      if (claim == nullptr || annotation(claim->tree, kOperatorModeMark) == mark) continue;
      const std::string key = concat({kAnnotationPrefix, kOperatorModeMark});
      out.push_back(metadata_write(claim->tree, "annotations", Value::map({{key, mark.empty() ? Value() : Value(mark)}})));
    }
  }
  return out;
}

Value::List unused_permission_writes(const ResourceGroup& group, const std::vector<ComparedObject>& rendered, Answers& answers,
                                     Snapshot& snapshot) {
  Value::List out;
  const ObjectIndex index(rendered);
  for (const GroupMember& member : group) {
    if (member.resource.text_at("kind") != ObjectKind::pravega_cluster) continue;
    const std::string_view namespace_ = ObjectView(member.resource).namespace_name();
    const std::string name = names::segment_store_cluster_role(namespace_, ObjectView(member.resource).name());
    snapshot.objects.clear();
    for (const std::string_view kind : {"ClusterRole", "ClusterRoleBinding"})
      answers.read({"rbac.authorization.k8s.io/v1", kind, {}, name, Tolerate::not_found_or_forbidden}, snapshot);
    // Only the binding shows which namespace the two objects serve, so it is deleted last.
    if (snapshot.objects.empty() || namespace_of_user(snapshot.objects.back().tree) != namespace_) continue;
    for (const ComparedObject& object : snapshot.objects) {
      if (index.find(object) == nullptr && has_our_marks(object.tree))
        out.push_back(request_value({execution::Write::Verb::remove, object.tree, Value::map({{"propagationPolicy", "Background"}})}));
    }
  }
  return out;
}

}  // namespace pvg::reconcile
