#include "plan/pod_checks.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "change/volumes.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "plan/replacement.h"
#include "plan/restart.h"
#include "plan/rollout_state.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::int64_t kDefaultEnsembleSize = 3;

// Visits the steps of one plan in their order, because the effect of a manifest depends on the earlier writes.
class PodChecks {
 public:
  PodChecks(const RolloutInput& input, const LiveState& live, PlanPurpose purpose, std::vector<Blocker>& blockers)
      : input_(input),
        live_(live),
        is_teardown_(purpose != PlanPurpose::update),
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
    const Stops& stops = action.stops;
    action.preconditions.ready_pods = stops.remaining;
    const ComparedObject* rendered = after_.find(stops.workload);
    const ComparedObject* workload = rendered != nullptr ? rendered : before_.find(stops.workload);
    if (workload == nullptr) return;
    const bool removes_server = stops.pods == Pods::named || (is_ensemble(*workload) && stops.shrinks());
    action.preconditions.asks_servers = removes_server && !stops.remaining.empty();
    const Pods pods = unprotected_pods(action, *workload, is_rollback);
    const bool resizes = stops.pods == Pods::surplus || stops.shrinks() || stops.grows();
    if (pods != Pods::none || resizes) protect_segment_containers(*workload, action);
    if (!is_rollback) add_resize_impact(*workload, stops, stage);
    if (pods != Pods::none) protect_pods(*workload, pods, action, is_rollback);
    if (!is_rollback) add_stop_impact(*workload, pods, stops, stage);
  }

 private:
  static bool is_ensemble(const ComparedObject& workload) {
    const Value* container = server_container(workload);
    return container != nullptr && container->text_at("name") == names::kZookeeperContainer;
  }

  // Narrows the declaration to the pods that stop at this point of the plan, and whose data no earlier step has secured.
  Pods unprotected_pods(const Action& action, const ComparedObject& workload, bool is_rollback) {
    const Stops& stops = action.stops;
    switch (stops.pods) {
      case Pods::none:
      case Pods::orphaned:
      case Pods::named:
      case Pods::departing: return Pods::none;
      case Pods::broken:
      case Pods::outdated:
      case Pods::all: return stops.pods;
      case Pods::each: return workload.kind == ObjectKind::stateful_set ? Pods::each : Pods::by_controller;
      case Pods::surplus: return stops.to == 0 ? Pods::all : has_surplus(workload, *stops.to) ? Pods::surplus : Pods::none;
      case Pods::by_controller: break;
    }
    const bool has_new_template = !is_rollback && unwritten_templates_.erase(object_key(workload)) > 0;
    return has_new_template && !WorkloadView(action.manifests()->objects.front()).updates_on_delete() ? Pods::by_controller : Pods::none;
  }

  [[nodiscard]] bool has_surplus(const ComparedObject& workload, std::int64_t replicas) const {
    const ComparedObject* current = live_.find(workload) != nullptr ? live_.find(workload) : before_.find(workload);
    return current == nullptr || !replicas_of(*current) || *replicas_of(*current) > replicas;
  }

  void protect_pods(const ComparedObject& workload, Pods pods, Action& action, bool is_rollback) {
    protect_deleted_claims(workload, action, is_rollback);
    if (pods == Pods::surplus) return;  // They can be the last users of a shared PVC, but they have no data of their own.
    protect_ephemeral_data(workload, pods, action, is_rollback);
    if (Stops(pods).replaces_in_turn() && server_container(workload) != nullptr) require_spare_server(workload, action);
  }

  [[nodiscard]] bool is_accepted(Code code, const ComparedObject& workload) const {
    return pvg::is_accepted(input_.accepted, accept_key(code, title_of(workload)), workload.namespace_);
  }

  void block(Code code, const ComparedObject& workload, std::string message, std::string hint) {
    const auto is_same = [&](const Blocker& one) {
      return one.code == code && one.object == title_of(workload) && one.namespace_ == workload.namespace_;
    };
    if (std::ranges::none_of(blockers_, is_same))
      blockers_.push_back({Risk::data_loss, code, title_of(workload), {}, std::move(message), std::move(hint), {}, workload.namespace_});
  }

  // --replace handles the PVCs of its own pod.
  void protect_deleted_claims(const ComparedObject& workload, Action& action, bool is_rollback) {
    const ComparedObject* live = live_.find(workload);
    const std::vector<std::string_view> mounted = WorkloadView(live == nullptr ? workload : *live).pod_template().claim_names();
    const std::vector<std::string> shared(mounted.begin(), mounted.end());
    if (workload.kind != ObjectKind::stateful_set && shared.empty()) return;
    action.preconditions.keeps_claims = !is_accepted(Code::terminating_claims, workload);
    std::set<std::string> deleted;
    for (const ComparedObject* pod : change::workload_pods(workload, live_.index())) {
      const ServerPod server{workload, ordinal_of(pod->name)};
      const bool is_removed_before = action.stops.replaces_in_turn() && action.stops.to && server.ordinal >= *action.stops.to;
      if (is_replaced(server, input_) || is_removed_before) continue;
      for (const std::vector<std::string>& names : {server.claims(), shared}) {
        for (const std::string& name : names) {
          const ComparedObject* claim = server.live_claim(live_, name);
          if (claim != nullptr && change::delays_deletion(*pod, *claim)) deleted.insert(name);
        }
      }
    }
    // A new StatefulSet adopts its pods, and --replace needs it. The precondition protects a pod that turns out to be outdated.
    const bool adopts_pods = live == nullptr && !is_teardown_;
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
  void protect_ephemeral_data(const ComparedObject& workload, Pods stopped, Action& action, bool is_rollback) {
    const ComparedObject* running = before_.find(workload) != nullptr ? before_.find(workload) : &workload;
    if (workload.kind != ObjectKind::stateful_set || server_container(*running) == nullptr) return;
    const std::vector<effective::DataDirectory>& directories = running_config(*running).directories;
    const auto directory =
        std::ranges::find(directories, effective::Volume::Kind::empty_dir, [](const auto& one) { return one.volume.kind; });
    // A teardown without any PVC leaves nothing that depends on this data.
    if (directory == directories.end() || (is_teardown_ && !has_volumes())) return;
    const std::int64_t members = std::min(WorkloadView(running).replicas(), WorkloadView(workload).replicas());
    const bool is_replicated = is_ensemble(workload) && members > 1 && stopped != Pods::all;
    const std::int64_t needed = std::min(members - 1, members / 2 + 1);
    const bool is_acknowledged = is_accepted(Code::last_replica, workload);
    if (is_replicated && !is_acknowledged) action.preconditions.ready_copies = needed;
    const change::ObjectList pods = change::workload_pods(workload, live_.index());
    const auto is_pending = [](const ComparedObject* pod) { return PodView(pod).phase() == PodPhase::pending; };
    const bool has_no_data =
        pods.empty() ? !input_.state.empty() && live_.find(workload) == nullptr : std::ranges::all_of(pods, is_pending);
    const std::int64_t ready = std::ranges::count_if(pods, [](const ComparedObject* pod) { return PodView(pod).is_ready(); });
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
    const Value* container = running == nullptr || action.object.kind != ObjectKind::stateful_set ? nullptr : server_container(*running);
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
      return std::min(WorkloadView(one).replicas(), WorkloadView(old == nullptr ? one : *old).replicas());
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
      bookies.count += WorkloadView(one).replicas();
    }
    bookies.count = std::min(bookies.count, data->config.integer("bookkeeper.ensemble.size"));
    if (!bookies.sets.empty()) out.push_back(std::move(bookies));
    return out;
  }

  // These notes come first, because they explain the title of the stage.
  static void add_resize_impact(const ComparedObject& workload, const Stops& stops, Stage& stage) {
    const auto lead_with = [&](std::string note) { stage.notes.insert(stage.notes.begin(), std::move(note)); };
    if (stops.shrinks() && stops.pods != Pods::departing) {
      stage.risk = std::max(stage.risk, Risk::disruptive);
      lead_with(stops.pods == Pods::surplus
                    ? "The segment containers of each removed segment store move to the remaining segment stores. They are unavailable "
                      "until they are recovered there."
                    : "The clients of the removed pods must reconnect to the remaining ones.");
    } else if (stops.grows() && stops.from > 0 && workload.node != nullptr && workload.node->component == Component::segment_store) {
      stage.pauses_clients = true;
      lead_with("Some segment containers move to the new segment stores. Their clients pause until they have started there.");
    }
  }

  void add_stop_impact(const ComparedObject& workload, Pods pods, const Stops& stops, Stage& stage) {
    if (pods == Pods::none || pods == Pods::broken || pods == Pods::surplus) return;
    stage.risk = std::max(stage.risk, pods == Pods::all ? Risk::disruptive : Risk::rolling);
    if (!Stops(pods).replaces_in_turn()) return;
    std::int64_t count = stops.to.value_or(0);
    for (const ReadyPods& peer : stops.remaining) count += peer.replicas;
    const ComparedObject* old = before_.find(workload);
    // The pods that a scale-up adds are up to date, so they can start too late to stand in for the old pod.
    const bool was_alone = pods == Pods::outdated && old != nullptr && replicas_of(*old) == 1 && stops.remaining.empty();
    if (count == 1 || was_alone)
      stage.disrupt(title_of(workload) + " has only one pod, so its clients wait until that pod is ready again.");
    if (is_ensemble(workload) && count == 2)
      stage.disrupt("A ZooKeeper ensemble of two members has no quorum while one of them restarts, so writes pause.");
    const std::optional<std::int64_t> size = is_bookies(workload) ? ensemble_size(workload) : std::nullopt;
    if (is_bookies(workload) && !size && count > 1) {
      stage.warn(Risk::rolling, concat({"The ensemble size of these bookies' clients is not known, so this stage assumes ",
                                        std::to_string(kDefaultEnsembleSize), ". Writes pause if a ledger needs every bookie."}));
    }
    if (size && count > 1 && count <= *size) {
      stage.disrupt(concat({"A ledger needs ", std::to_string(*size),
                            " writable bookies, and there is no spare one, so writes pause while each bookie restarts."}));
    }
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
  bool is_teardown_;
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

void add_pod_checks(const RolloutInput& input, const LiveState& live, PlanPurpose purpose, Stages& stages) {
  PodChecks checks(input, live, purpose, stages.blockers);
  for (Stage& stage : stages.stages) {
    for (Action* step : stage.steps()) checks.add(*step, stage, false);
    for (Action& step : stage.rollback) checks.add(step, stage, true);
  }
}

}  // namespace pvg
