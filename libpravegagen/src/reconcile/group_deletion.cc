// The deletion of custom resources, with or without their data.
#include <algorithm>
#include <utility>

#include "change/volumes.h"
#include "commands/plan.h"
#include "execution/writes.h"
#include "health/live_state.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/acceptance.h"
#include "reconcile/group_pass.h"
#include "reconcile/ownership.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

// In operator mode, the volumeClaimTemplates name the resource as their owner, so Kubernetes would delete a new PVC with the resource.
bool expects_owned_claims(const Value& resource, const std::vector<ComparedObject>& objects) {
  const auto is_owner = [&](const Value& owner) { return owner.text_at("uid") == ObjectView(resource).uid(); };
  const auto is_owned_claim = [&](const ComparedObject& one) {
    return one.kind == ObjectKind::claim && std::ranges::any_of(ObjectView(one).owners(), is_owner);
  };
  if (std::ranges::any_of(objects, is_owned_claim)) return true;
  std::optional<LiveState> live;
  for (const ComparedObject& set : objects) {
    for (const Value& claim : WorkloadView(set).claim_templates()) {
      if (std::ranges::none_of(ObjectView(claim).owners(), is_owner)) continue;
      if (!live) live.emplace(objects);
      for (std::int64_t i = 0; i < std::max(integer_at(resource, {"spec", "replicas"}), WorkloadView(set).replicas()); ++i) {
        if (!live->has_claim(set, ObjectView(claim).name(), i)) return true;
      }
    }
  }
  return false;
}

// Bookies cannot start with their volumes after their metadata is deleted, so they follow their PravegaCluster.
bool deletes_data(const ResourceGroup& group, std::size_t index) {
  const Value& resource = group[index].resource;
  if (annotation(resource, "delete-data") == "true" || at(resource, {"spec", "persistence"}).text_at("reclaimPolicy") == "Delete")
    return true;
  return resource.text_at("kind") == ObjectKind::bookkeeper_cluster && std::ranges::any_of(group, [&](const GroupMember& other) {
           return std::ranges::count(other.dependencies, index) > 0 && annotation(other.resource, "delete-data") == "true";
         });
}

// Returns why the deletion cannot start yet, or an empty string.
std::string deletion_obstacle(const ResourceGroup& group) {
  for (std::size_t i = 0; i < group.size(); ++i) {
    for (const std::size_t other : group[i].dependencies) {
      const Value& client = group[i].resource;
      const Value& server = group[other].resource;
      const bool deletes_client = ObjectView(client).is_being_deleted();
      if (deletes_client == ObjectView(server).is_being_deleted()) continue;
      if (!deletes_client && (deletes_data(group, i) || deletes_data(group, other))) {
        return concat({resource_title(client), " still uses ", resource_title(server), ", so no data is deleted yet. To continue, delete ",
                       resource_title(client), " too"});
      }
      if (deletes_client && deletes_data(group, i) && server.text_at("kind") == ObjectKind::bookkeeper_cluster) {
        return concat({"The metadata of ", resource_title(client), " cannot be deleted while its bookies run. To continue, delete ",
                       resource_title(server), " too"});
      }
    }
  }
  return {};
}

// Returns a StatefulSet of the resource whose pods keep Kubernetes from completing the deletion of a PVC with data, or nullptr.
const ComparedObject* holder_of_deleted_claims(const Value& resource, const std::vector<ComparedObject>& objects) {
  const auto is_deleted_claim = [](const ComparedObject& one) {
    return one.kind == ObjectKind::claim && ObjectView(one).is_being_deleted();
  };
  if (std::ranges::none_of(objects, is_deleted_claim)) return nullptr;
  const ObjectIndex index(objects);
  for (const ComparedObject& set : objects) {
    if (set.kind != ObjectKind::stateful_set || ObjectView(set).controller().text_at("uid") != ObjectView(resource).uid()) continue;
    for (const ComparedObject* pod : change::workload_pods(set, index)) {
      for (const std::string_view name : PodView(pod).claim_names()) {
        const ComparedObject* claim = index.find({ObjectKind::claim, set.namespace_, name});
        if (claim != nullptr && change::delays_deletion(*pod, *claim)) return &set;
      }
    }
  }
  return nullptr;
}

// The upstream operators make a resource the owner of its PVCs.
Value::List release_claims(const ResourceGroup& group, const std::vector<ComparedObject>& claims) {
  const auto is_member = [&](const Value& owner) {
    return std::ranges::any_of(group, [&](const GroupMember& one) { return ObjectView(one.resource).uid() == owner.text_at("uid"); });
  };
  Value::List out;
  for (const ComparedObject& claim : claims) {
    const Value::List& owners = ObjectView(claim).owners();
    Value::List others = owners;
    erase_if(others, is_member);
    if (claim.kind == ObjectKind::claim && others.size() < owners.size())
      out.push_back(metadata_write(claim.tree, "ownerReferences", std::move(others)));
  }
  return out;
}

// No teardown can run in a namespace that is being deleted, so this only removes the finalizer of unwanted long-term storage.
Value::List release_storage(const ResourceGroup& group, const std::vector<ComparedObject>& objects) {
  Value::List out;
  for (std::size_t i = 0; i < group.size(); ++i) {
    const Value& resource = group[i].resource;
    if (resource.text_at("kind") != ObjectKind::pravega_cluster || !deletes_data(group, i)) continue;
    const std::string_view cluster = ObjectView(resource).name();
    for (const ComparedObject& claim : objects) {
      if (claim.kind != ObjectKind::claim || claim.name != names::storage_claim(cluster) || !has_our_marks(claim.tree)) continue;
      Value patch = finalizer_removal(claim.tree, names::kStorageFinalizer);
      if (!patch.is_null()) out.push_back(patch_write(claim.tree, std::move(patch), true));
    }
  }
  return out;
}

// Replaces the upstream finalizers with ours, or with none, in either the members that are being deleted or the other ones.
// Every member has the finalizer, because the removal of the metadata needs ZooKeeper even if ZooKeeper keeps its own data. Clients come
// first, because they cannot be rendered without their servers.
Value::List finalizer_writes(const ResourceGroup& group, const std::vector<ComparedObject>& objects, bool of_deleted_members) {
  bool is_needed = false;
  for (std::size_t i = 0; i < group.size(); ++i) is_needed = is_needed || (!of_deleted_members && deletes_data(group, i));
  Value::List out;
  for (std::size_t i = group.size(); i-- > 0;) {
    const Value& resource = group[i].resource;
    if (ObjectView(resource).is_being_deleted() != of_deleted_members) continue;
    const bool keeps_claims = !of_deleted_members && !is_needed &&
                              (expects_owned_claims(resource, objects) || holder_of_deleted_claims(resource, objects) != nullptr);
    const bool is_current =
        has_finalizer(resource, kDataFinalizer) == is_needed && has_finalizer(resource, kClaimsFinalizer) == keeps_claims;
    if (is_current && !has_finalizer(resource, kOperatorFinalizer)) continue;
    Value::List names = ObjectView(resource).finalizers();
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

NextStep blocked_deletion(const Blocker& blocker) {
  const std::string fact = concat({blocker.object, ": ", blocker.message});
  if (blocker.code == Code::moved_storage) return blocked_step(Reason::deletion_blocked, concat({fact, ". Hint: ", blocker.hint}));
  if (blocker.code != Code::still_used) return blocked_step(Reason::conflict, fact);
  return blocked_step(
      Reason::deletion_blocked,
      concat({fact,
              ". Delete them too, for example with pravegagen.io/delete-data; or keep all data by removing that annotation and "
              "reclaimPolicy; or set pravegagen.io/accept=",
              blocker.name()}));
}

// Starts the plan that deletes the resources with these titles and their data, or returns why it cannot start.
std::optional<NextStep> start_teardown(const GroupPass& pass, const Run& run, const std::vector<ComparedObject>& rendered,
                                       const std::vector<std::string>& titles, const std::vector<std::string>& accepted,
                                       execution::Execution& plan) {
  std::vector<ComparedObject> live = pass.live;
  TeardownInput input{rendered, cluster_metadata(run, rendered), true, &live, accepted, run.platform};
  const auto is_kept = [&](const ComparedObject& object) { return std::ranges::count(titles, origin_title(object)) == 0; };
  std::erase_if(input.objects, is_kept);
  keep_owned(input.objects, pass.live);
  // The teardown applies a ServiceAccount again. Without its owner, a repeated teardown would treat it as the account of a user.
  static_cast<void>(set_owners(input.objects, pass.live));
  std::erase_if(input.metadata, [&](const ClusterMetadata& one) {
    return std::ranges::none_of(input.objects,
                                [&](const ComparedObject& object) { return origin_title(object) == "PravegaCluster/" + one.cluster; });
  });
  for (const ClusterMetadata& metadata : input.metadata) {
    if (metadata.ensemble == nullptr || !is_kept(*metadata.ensemble)) continue;
    const ComparedObject* ensemble = ObjectIndex(pass.live).find(*metadata.ensemble);
    if (ensemble != nullptr && !ObjectView(ensemble).is_being_deleted()) continue;
    return blocked_step(
        Reason::deletion_blocked,
        concat({"ZooKeeper has stopped, for example because of a foreground deletion, so the metadata of PravegaCluster/", metadata.cluster,
                " cannot be deleted. Set pravegagen.io/delete-data on the ZookeeperCluster to delete all of its data, or remove that "
                "annotation to keep all data"}));
  }
  // A PravegaCluster that uses the deleted servers is being deleted too, so it does not count as a user. Bookies that keep their PVCs do.
  const ObjectIndex of_group(rendered);
  std::erase_if(live, [&](const ComparedObject& object) {
    const ComparedObject* same = of_group.find(object);
    return same != nullptr && is_kept(*same) && cluster_of(*same).kind == ObjectKind::pravega_cluster;
  });
  const Stages stages = teardown(std::move(input));
  if (!stages.blockers.empty()) return blocked_deletion(stages.blockers.front());
  plan.start(stages);
  return std::nullopt;
}

// Returns nothing when the teardown is complete.
std::optional<NextStep> tear_down(GroupPass& pass, const std::vector<std::string>& titles) {
  collect_inputs(pass);
  CompileOptions options;
  options.runs = true;
  Run run;
  if (!compile_leniently(pass, options, pass.diagnostics, run)) return invalid_step(pass);
  const std::vector<ComparedObject> rendered = compared_objects(run.graph);
  if (std::optional<NextStep> incomplete = read_live_objects(pass, rendered)) return incomplete;
  execution::Execution plan(at(pass.progress, "execution"));
  std::vector<std::string> accepted;
  acknowledgments_of(pass, accepted);
  const std::string target = concat({"delete ", join(titles, ","), join(accepted, ",")});
  if (pass.progress.text_at("target") != target || plan.tasks().empty()) {
    if (std::optional<NextStep> blocked = start_teardown(pass, run, rendered, titles, accepted, plan)) return blocked;
  }
  execution::Outcome last;
  std::optional<NextStep> out = continue_plan(plan, observation_of(pass), last);
  if (last.verdict == execution::Verdict::outdated)
    return NextStep{.state = State::wait, .reason = Reason::deleting, .message = "The teardown starts again"};
  if (!out) return out;
  if (out->state != State::blocked) out->reason = Reason::deleting;
  out->progress = Value::map({{"target", target}, {"execution", plan.saved()}});
  return out;
}

// Returns why the deletion of a resource that keeps its data would destroy some of it, if it would.
std::string threat_to_kept_data(const GroupPass& pass, const Value& resource) {
  const ComparedObject* set = holder_of_deleted_claims(resource, pass.space.objects);
  if (set == nullptr) return {};
  std::vector<std::string> accepted;
  acknowledgments_of(pass, accepted);
  const std::string key = accept_key(Code::terminating_claims, title_of(*set));
  if (is_accepted(accepted, key, set->namespace_)) return {};
  return concat({title_of(*set),
                 " has PVCs that are being deleted, and stopping its pods would destroy their data. To continue, set "
                 "persistentVolumeReclaimPolicy: Retain on their PersistentVolumes, and then set pravegagen.io/accept=",
                 key});
}

}  // namespace

Value::List data_protection_writes(const GroupPass& pass, bool is_paused) {
  const NamespaceState& space = pass.space;
  // This precedes the release of the resources, because only they show that the user wants the data deleted.
  if (Value::List storage = space.is_terminating ? release_storage(pass.group, space.objects) : Value::List(); !storage.empty())
    return storage;
  // Even a paused group releases its PVCs, because deleting its resource would otherwise delete them.
  Value::List releases = release_claims(pass.group, space.objects);
  if (is_paused && !space.is_terminating) return releases;
  // One finalizer protects all PVCs until they are released. If the API server rejects it, that must not delay their release.
  if (!releases.empty() && !write_failure(pass).empty()) return releases;
  const Value::List finalizers = finalizer_writes(pass.group, space.objects, space.is_terminating && has_deleted_member(pass.group));
  return finalizers.empty() ? releases : finalizers;
}

NextStep delete_members(GroupPass& pass) {
  if (std::string obstacle = deletion_obstacle(pass.group); !obstacle.empty())
    return blocked_step(Reason::deletion_blocked, std::move(obstacle));
  std::vector<std::string> titles;
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    const Value& resource = pass.group[i].resource;
    if (!ObjectView(resource).is_being_deleted()) continue;
    if (deletes_data(pass.group, i)) {
      titles.push_back(resource_title(resource));
    } else if (std::string threat = threat_to_kept_data(pass, resource); !threat.empty()) {
      return blocked_step(Reason::deletion_blocked, std::move(threat));
    }
  }
  std::optional<NextStep> out = titles.empty() ? std::nullopt : tear_down(pass, titles);
  return out ? std::move(*out) : NextStep{.state = State::write, .writes = finalizer_writes(pass.group, pass.space.objects, true)};
}

}  // namespace pvg::reconcile
