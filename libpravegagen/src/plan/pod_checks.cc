#include "plan/pod_checks.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "change/comparison.h"
#include "change/volumes.h"
#include "compare/ownership.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/group_stages.h"
#include "plan/replacement.h"
#include "plan/restart.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::int64_t kDefaultEnsembleSize = 3;

enum class Stops : std::uint8_t {
  nothing,
  broken_pods,  // Only pods that are not ready.
  each_pod,     // The executor replaces one pod at a time.
  by_rollout,   // The workload's controller replaces the pods.
  last_pods,    // A scale-down removes them.
  all_pods,     // No pod is recreated.
};

class PodChecks {
 public:
  PodChecks(const RolloutInput& input, const LiveState& live, std::vector<Blocker>& blockers)
      : input_(input),
        live_(live),
        blockers_(blockers),
        before_(input.before),
        after_(input.after),
        has_new_ca_(replaces_zookeeper_ca(input, live)) {
    for (const ObjectDifference& one : input.differences) {
      if (changes_field(one, "spec.template")) unwritten_templates_.insert(object_key(one.object));
    }
  }

  // A rollback gets the preconditions, but it neither blocks the plan nor changes the impact of its stage.
  void add(Action& action, Stage& stage, bool is_rollback) {
    Preconditions& required = action.preconditions;
    const bool deletes_named_pod = action.is<op::Delete>() && action.object.kind == "Pod" && !action.object.name.empty();
    if (deletes_named_pod) required.asks_servers = !required.ready_pods.empty();
    const ComparedObject* workload = workload_of(action);
    if (workload == nullptr) return;
    if (is_ensemble(*workload) && removes_pods(action) && !required.ready_pods.empty()) required.asks_servers = true;
    const Stops stops = pods_stopped_by(action, *workload, is_rollback);
    if (stops != Stops::nothing || changes_count(action)) protect_segment_containers(*workload, action);
    if (stops == Stops::nothing) return;
    protect_deleted_claims(*workload, action, is_rollback);
    if (stops == Stops::last_pods) return;  // They can be the last users of a shared PVC, but they have no data of their own.
    protect_ephemeral_data(*workload, stops, action, is_rollback);
    if (stops == Stops::each_pod && server_container(*workload) != nullptr) require_spare_server(*workload, action);
    if (!is_rollback && stops != Stops::broken_pods) add_impact(*workload, stops, action, stage);
  }

 private:
  static bool is_ensemble(const ComparedObject& workload) {
    const Value* container = server_container(workload);
    return container != nullptr && container->text_at("name") == names::kZookeeperContainer;
  }

  // The pods that remain after their StatefulSet is deleted are selected by its labels.
  [[nodiscard]] const ComparedObject* workload_of(const Action& action) const {
    ObjectRef name = action.object;
    const bool selects_pods = name.kind == "Pod" && name.name.empty() && action.preconditions.removed_pod;
    if (selects_pods) name = {"apps/v1", "StatefulSet", name.namespace_, action.preconditions.removed_pod->set};
    if (selects_pods && !input_.after.empty()) return nullptr;  // These are the pods of a Job.
    const ComparedObject wanted = named_object(name);
    if (!is_workload(wanted)) return nullptr;
    return after_.find(wanted) != nullptr ? after_.find(wanted) : before_.find(wanted);
  }

  Stops pods_stopped_by(const Action& action, const ComparedObject& workload, bool is_rollback) {
    if (const auto* deletion = std::get_if<op::DeleteBrokenPods>(&action.operation))
      return deletion->includes_ready ? Stops::each_pod : Stops::broken_pods;
    if (action.is<op::ReplacePods>() || action.is<op::Restart>())
      return workload.kind == "StatefulSet" ? Stops::each_pod : Stops::by_rollout;
    // The bookies of a StatefulSet without replicas have been decommissioned.
    if (action.is<op::Delete>()) return action.preconditions.replicas == std::vector<std::int64_t>{0} ? Stops::nothing : Stops::all_pods;
    if (const auto* scale = std::get_if<op::Scale>(&action.operation)) {
      if (scale->replicas == 0) return Stops::all_pods;
      const ComparedObject* current = live_.find(workload) != nullptr ? live_.find(workload) : before_.find(workload);
      const bool grows = current != nullptr && replicas_of(*current) && *replicas_of(*current) <= scale->replicas;
      return grows ? Stops::nothing : Stops::last_pods;
    }
    if (!action.is<op::Change>() || is_rollback || unwritten_templates_.erase(object_key(workload)) == 0) return Stops::nothing;
    return updates_on_delete(action.manifests()->objects.front()) ? Stops::nothing : Stops::by_rollout;
  }

  [[nodiscard]] bool is_accepted(Code code, const ComparedObject& workload) const {
    return std::ranges::count(input_.accepted, accept_key(code, title_of(workload))) > 0;
  }

  void block(Code code, const ComparedObject& workload, std::string message, std::string hint) {
    const auto is_same = [&](const Blocker& one) { return one.code == code && one.object == title_of(workload); };
    if (std::ranges::none_of(blockers_, is_same))
      blockers_.push_back({Risk::data_loss, code, title_of(workload), {}, std::move(message), std::move(hint)});
  }

  // The action requires one of these replica counts, so an earlier scale-down has removed the pods above them.
  static bool is_removed_before(const ServerPod& pod, const Action& action) {
    const std::vector<std::int64_t>& counts = action.preconditions.replicas;
    const bool stops_each_pod = action.is<op::Restart>() || action.is<op::ReplacePods>();
    return stops_each_pod && !counts.empty() && pod.ordinal >= std::ranges::max(counts);
  }

  // --replace handles the PVCs of its own pod.
  void protect_deleted_claims(const ComparedObject& workload, Action& action, bool is_rollback) {
    const ComparedObject* live = live_.find(workload);
    const Value& volumes = at((live == nullptr ? workload : *live).tree, {"spec", "template", "spec", "volumes"});
    std::vector<std::string> shared;
    for (const Value& volume : items(volumes)) {
      if (const Value* claim = volume.find("persistentVolumeClaim")) shared.emplace_back(claim->text_at("claimName"));
    }
    if (workload.kind != "StatefulSet" && shared.empty()) return;
    action.preconditions.keeps_claims = !is_accepted(Code::terminating_claims, workload);
    std::set<std::string> deleted;
    for (const ComparedObject* pod : change::workload_pods(workload, live_.index())) {
      const ServerPod server{workload, ordinal_of(pod->name)};
      if (is_replaced(server, input_) || is_removed_before(server, action)) continue;
      for (const std::vector<std::string>& names : {server.claims(), shared}) {
        for (const std::string& name : names) {
          const ComparedObject* claim = server.live_claim(live_, name);
          if (claim != nullptr && change::delays_deletion(*pod, *claim)) deleted.insert(name);
        }
      }
    }
    // A new StatefulSet adopts its pods, and --replace needs it. The precondition protects a pod that turns out to be outdated.
    const bool adopts_pods = live == nullptr && !input_.after.empty();
    if (deleted.empty() || is_rollback || adopts_pods) return;
    block(Code::terminating_claims, workload,
          "this plan stops its pods, and Kubernetes then completes the deletion of their PVCs: " +
              join({deleted.begin(), deleted.end()}, ", "),
          is_ensemble(workload) || is_bookies(workload)
              ? "first replace one pod at a time with `pravegagen apply --replace=POD`, which restores its data from the other servers"
              : "first run `pravegagen apply`, which recovers a generated PVC; for any other PVC, set persistentVolumeReclaimPolicy: "
                "Retain on the PersistentVolume, stop the segment stores, and bind a new PVC to it");
  }

  // A ZooKeeper member gets its data back from a quorum of the others. Nothing restores an emptyDir of a bookie in time, or that of
  // long-term storage at all.
  void protect_ephemeral_data(const ComparedObject& workload, Stops stops, Action& action, bool is_rollback) {
    const ComparedObject* running = before_.find(workload) != nullptr ? before_.find(workload) : &workload;
    if (workload.kind != "StatefulSet" || server_container(*running) == nullptr) return;
    const std::vector<effective::DataDirectory>& directories = running_config(*running).directories;
    const auto directory =
        std::ranges::find(directories, effective::Volume::Kind::empty_dir, [](const auto& one) { return one.volume.kind; });
    // A teardown without any PVC leaves nothing that depends on this data.
    if (directory == directories.end() || (input_.after.empty() && !has_volumes())) return;
    const std::int64_t members = std::min(desired_replicas(running->tree), desired_replicas(workload.tree));
    const bool is_replicated = is_ensemble(workload) && members > 1 && stops != Stops::all_pods;
    const std::int64_t needed = std::min(members - 1, members / 2 + 1);
    const bool is_acknowledged = is_accepted(Code::last_replica, workload);
    if (is_replicated && !is_acknowledged) action.preconditions.ready_copies = needed;
    const change::ObjectList pods = change::workload_pods(workload, live_.index());
    const auto is_pending = [](const ComparedObject* pod) { return at(pod->tree, "status").text_at("phase") == "Pending"; };
    const bool has_no_data =
        pods.empty() ? !input_.state.empty() && live_.find(workload) == nullptr : std::ranges::all_of(pods, is_pending);
    const std::int64_t ready = std::ranges::count_if(pods, [](const ComparedObject* pod) { return is_pod_ready(pod->tree); });
    const bool has_copies = is_replicated && (pods.empty() || ready >= needed);
    if (is_rollback || (!is_acknowledged && (has_no_data || has_copies))) return;
    block(Code::last_replica, workload,
          concat({"this plan stops its pods, which deletes their data in ", directory->path,
                  is_replicated ? ", and too few members are ready to restore it" : ", and no other server restores it"}),
          is_replicated ? "make a quorum of the members ready first" : "copy the data that you need out of the pods first");
  }

  // Segment containers also move when another segment store starts or stops. Only Azure has a limit that a snapshot can exceed.
  void protect_segment_containers(const ComparedObject& workload, Action& action) {
    const ComparedObject* running = before_.find(workload);
    const Value* container = running == nullptr || action.object.kind != "StatefulSet" ? nullptr : server_container(*running);
    if (container == nullptr || container->text_at("name") != names::kSegmentStoreContainer) return;
    if (running_config(*running).storage.type != "AZURE") return;
    action.preconditions.needs_snapshots = !is_accepted(Code::failed_snapshots, workload);
    // Only the executor reads the logs. This blocker exists so that the plan records the acknowledgment.
    if (!action.preconditions.needs_snapshots)
      block(Code::failed_snapshots, workload, "this plan moves segment containers even if they cannot start again", {});
  }

  [[nodiscard]] bool has_volumes() const {
    return std::ranges::any_of(input_.before, [](const ComparedObject& one) { return is_data(one) || !claim_templates(one).empty(); });
  }

  void require_spare_server(const ComparedObject& set, Action& action) {
    Preconditions& required = action.preconditions;
    // A restarted server rejects the old CA and the others reject the new one, so the servers work again only after the last restart.
    required.asks_servers = !has_new_ca_;
    if (is_bookies(set)) required.ensemble_size = ensemble_size(set).value_or(kDefaultEnsembleSize);
    if (!input_.state.empty()) required.needed_servers = needed_servers(set);
  }

  // Returns a quorum of ZooKeeper and, for segment stores, the bookies of one ledger. Servers outside the input are not checked.
  std::vector<NeededServers> needed_servers(const ComparedObject& set) {
    if (!volumes_) volumes_.emplace(input_.after, input_.state, std::initializer_list<const ObjectIndex*>{&after_, &live_.index()});
    const auto data = std::ranges::find(volumes_->all(), set.node, [](const change::StoredData& one) { return one.workload.node; });
    if (data == volumes_->all().end()) return {};
    const auto lasting_count = [&](const ComparedObject& one) {
      const ComparedObject* old = before_.find(one);
      return std::min(desired_replicas(one.tree), desired_replicas((old == nullptr ? one : *old).tree));
    };
    std::vector<NeededServers> out;
    if (const change::StoredData* ensemble = volumes_->ensemble_of(data->config))
      out.push_back({ensemble->workload.namespace_, {ensemble->workload.name}, lasting_count(ensemble->workload) / 2 + 1});
    if (data->config.component != Component::segment_store) return out;
    NeededServers bookies;
    for (const ComparedObject* one : volumes_->bookies_of(*data)) {
      if (one->node == nullptr || (!bookies.sets.empty() && one->namespace_ != bookies.namespace_)) continue;
      bookies.namespace_ = one->namespace_;
      bookies.sets.push_back(one->name);
      bookies.count += desired_replicas(one->tree);
    }
    bookies.count = std::min(bookies.count, data->config.integer("bookkeeper.ensemble.size"));
    if (!bookies.sets.empty()) out.push_back(std::move(bookies));
    return out;
  }

  void add_impact(const ComparedObject& workload, Stops stops, const Action& action, Stage& stage) {
    stage.risk = std::max(stage.risk, stops == Stops::all_pods ? Risk::disruptive : Risk::rolling);
    if (stops != Stops::each_pod) return;
    const Preconditions& required = action.preconditions;
    std::int64_t count = required.replicas.empty() ? 0 : required.replicas.front();
    for (const ReadyPods& peer : required.ready_pods) count += peer.replicas;
    const ComparedObject* old = before_.find(workload);
    const bool was_alone = old != nullptr && replicas_of(*old) == 1 && required.ready_pods.empty() && !action.is<op::Restart>();
    if (count == 1 || was_alone)
      stage.disrupt(title_of(workload) + " has only one pod, so its clients wait until that pod is ready again.");
    if (is_ensemble(workload) && count == 2)
      stage.disrupt("A ZooKeeper ensemble of two members has no quorum while one of them restarts, so writes pause.");
    const std::optional<std::int64_t> size = is_bookies(workload) ? ensemble_size(workload) : std::nullopt;
    if (is_bookies(workload) && !size && count > 1) {
      const std::string note = concat({"The ensemble size of these bookies' clients is not known, so this stage assumes ",
                                       std::to_string(kDefaultEnsembleSize), ". Writes pause if a ledger needs every bookie."});
      if (std::ranges::count(stage.notes, note) == 0) stage.notes.push_back(note);
    }
    if (size && count > 1 && count <= *size) {
      stage.disrupt(concat({"A ledger needs ", std::to_string(*size),
                            " writable bookies, and there is no spare one, so writes pause while each bookie restarts."}));
    }
  }

  static bool changes_count(const Action& action) {
    const std::vector<std::int64_t>& counts = action.preconditions.replicas;
    return action.is<op::Scale>() || (action.is<op::Change>() && !counts.empty() && counts.back() != counts.front());
  }

  static bool removes_pods(const Action& action) {
    if (const auto* patch = std::get_if<op::Patch>(&action.operation)) return patch->scales_down_to.has_value();
    const std::vector<std::int64_t>& counts = action.preconditions.replicas;
    return action.is<op::Change>() && !counts.empty() && counts.back() < counts.front();
  }

  const effective::ServerConfig& running_config(const ComparedObject& set) {
    if (configured_ != &set) config_ = change::server_config(set, {&before_, &live_.index(), &after_});
    configured_ = &set;
    return config_;
  }

  // The segment stores that run now decide, even if they are not in the input.
  std::optional<std::int64_t> ensemble_size(const ComparedObject& bookies) {
    if (!writers_) {
      writers_ = change::server_index(input_.state.empty() ? input_.before : input_.state, Component::segment_store,
                                      {&before_, &live_.index(), &after_});
    }
    const std::optional<LedgerModel> quorums = writers_->quorums_of(change::indexed_server(bookies, running_config(bookies)));
    return quorums ? std::optional<std::int64_t>(quorums->ensemble) : std::nullopt;
  }

  const RolloutInput& input_;
  const LiveState& live_;
  std::vector<Blocker>& blockers_;
  ObjectIndex before_;
  ObjectIndex after_;
  bool has_new_ca_;
  std::optional<effective::ServerIndex> writers_;
  std::set<std::string> unwritten_templates_;  // The workloads whose new pod template no earlier action has written.
  std::optional<change::Volumes> volumes_;
  // Several actions in a row need the same configuration.
  const ComparedObject* configured_ = nullptr;
  effective::ServerConfig config_;
};

}  // namespace

void add_pod_checks(const RolloutInput& input, const LiveState& live, Stages& stages) {
  PodChecks checks(input, live, stages.blockers);
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
      for (Action& action : *actions) checks.add(action, stage, false);
    }
    for (Action& action : stage.rollback) checks.add(action, stage, true);
  }
}

}  // namespace pvg
