// The deletion of custom resources, with or without their data.
#include <algorithm>
#include <utility>

#include "commands/plan.h"
#include "operations/live_fields.h"
#include "program/metadata.h"
#include "reconcile/group_pass.h"
#include "reconcile/ownership.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

NextStep blocked_deletion(const Blocker& blocker) {
  const std::string fact = concat({blocker.object, ": ", blocker.message});
  if (blocker.code == Code::moved_storage) return blocked_step("DeletionBlocked", concat({fact, ". Hint: ", blocker.hint}));
  if (blocker.code != Code::still_used) return blocked_step("Conflict", fact);
  return blocked_step(
      "DeletionBlocked",
      concat({fact,
              ". Delete them too, for example with pravegagen.io/delete-data; or keep all data by removing that annotation and "
              "reclaimPolicy; or set pravegagen.io/accept=",
              blocker.name()}));
}

// Returns nothing when the teardown is complete.
std::optional<NextStep> tear_down(GroupPass& pass, const std::vector<std::string>& titles) {
  collect_inputs(pass);
  CompileOptions options;
  options.runs = true;
  const Compilation compilation{pass.sources, options, pass.diagnostics};
  Run run;
  if (!compile_despite_rules(decode(parse(compilation), compilation), compilation, run)) return invalid_step(pass);
  const std::vector<ComparedObject> rendered = compared_objects(run.graph);
  Snapshot snapshot;
  pass.space.answers.read_for(rendered, snapshot);
  if (!snapshot.is_complete()) return incomplete_step(std::move(snapshot));
  pass.live = std::move(snapshot.objects);
  execution::Execution plan(at(pass.progress, "execution"));
  std::vector<std::string> accepted;
  acknowledgments_of(pass, accepted);
  const std::string target = concat({"delete ", join(titles, ","), join(accepted, ",")});
  if (pass.progress.text_at("target") != target || plan.tasks().empty()) {
    std::vector<ComparedObject> live = pass.live;
    TeardownInput input{rendered, cluster_metadata(run, rendered), true, &live, accepted, run.platform};
    const auto is_kept = [&](const ComparedObject& object) {
      return std::ranges::count(titles, resource_title(object.node->origin->root)) == 0;
    };
    std::erase_if(input.objects, is_kept);
    keep_owned(input.objects, pass.live);
    // The teardown applies a ServiceAccount again. Without its owner, a repeated teardown would treat it as the account of a user.
    static_cast<void>(set_owners(input.objects, pass.live));
    std::erase_if(input.metadata, [&](const ClusterMetadata& one) {
      return std::ranges::none_of(input.objects, [&](const ComparedObject& object) {
        return resource_title(object.node->origin->root) == "PravegaCluster/" + one.cluster;
      });
    });
    for (const ClusterMetadata& metadata : input.metadata) {
      if (metadata.ensemble == nullptr || !is_kept(*metadata.ensemble)) continue;
      const ComparedObject* ensemble = ObjectIndex(pass.live).find(*metadata.ensemble);
      if (ensemble != nullptr && !is_being_deleted(ensemble->tree)) continue;
      return blocked_step(
          "DeletionBlocked",
          concat({"ZooKeeper has stopped, for example because of a foreground deletion, so the metadata of PravegaCluster/",
                  metadata.cluster,
                  " cannot be deleted. Set pravegagen.io/delete-data on the ZookeeperCluster to delete all of its data, or remove that "
                  "annotation to keep all data"}));
    }
    // A PravegaCluster that uses the deleted servers is being deleted too, so it does not count as a user. Bookies that keep their PVCs do.
    const ObjectIndex of_group(rendered);
    std::erase_if(live, [&](const ComparedObject& object) {
      const ComparedObject* same = of_group.find(object);
      return same != nullptr && is_kept(*same) && cluster_of(*same).kind == "PravegaCluster";
    });
    const Stages stages = teardown(std::move(input));
    if (!stages.blockers.empty()) return blocked_deletion(stages.blockers.front());
    plan.start(stages);
  }
  execution::Outcome last;
  std::optional<NextStep> out = continue_plan(plan, observation_of(pass), last);
  if (last.verdict == execution::Verdict::outdated)
    return NextStep{.state = State::wait, .reason = "Deleting", .message = "The teardown starts again"};
  if (!out) return out;
  if (out->state != State::blocked) out->reason = "Deleting";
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
  if (std::ranges::count(accepted, key) > 0) return {};
  return concat({title_of(*set),
                 " has PVCs that are being deleted, and stopping its pods would destroy their data. To continue, set "
                 "persistentVolumeReclaimPolicy: Retain on their PersistentVolumes, and then set pravegagen.io/accept=",
                 key});
}

}  // namespace

NextStep delete_members(GroupPass& pass) {
  if (std::string obstacle = deletion_obstacle(pass.group); !obstacle.empty()) return blocked_step("DeletionBlocked", std::move(obstacle));
  std::vector<std::string> titles;
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    const Value& resource = pass.group[i].resource;
    if (!is_being_deleted(resource)) continue;
    if (deletes_data(pass.group, i)) {
      titles.push_back(resource_title(resource));
    } else if (std::string threat = threat_to_kept_data(pass, resource); !threat.empty()) {
      return blocked_step("DeletionBlocked", std::move(threat));
    }
  }
  std::optional<NextStep> out = titles.empty() ? std::nullopt : tear_down(pass, titles);
  return out ? std::move(*out) : NextStep{.state = State::write, .writes = finalizer_writes(pass.group, pass.space.objects, true)};
}

}  // namespace pvg::reconcile
