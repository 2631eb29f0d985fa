#include "plan/teardown.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "compare/workload_change.h"
#include "effective/ensemble.h"
#include "guard/permits.h"
#include "health/live_state.h"
#include "health/server_settings.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "plan/abandoned_jobs.h"
#include "plan/conflicts.h"
#include "plan/pod_checks.h"
#include "plan/server_jobs.h"
#include "plan/storage_recovery.h"
#include "plan/teardown_checks.h"
#include "plan/volume_record.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

class TeardownPlanner {
 public:
  TeardownPlanner(const TeardownInput& input, const Ownership& ownership, Stages checked)
      : input_(input), ownership_(ownership), live_(input.live == nullptr ? input.objects : *input.live), out_(std::move(checked)) {}

  Stages plan() {
    for (const ClusterMetadata& metadata : input_.metadata) add_name(metadata.cluster);
    if (input_.metadata.empty()) {
      for (const ComparedObject& object : input_.objects) {
        if (is_workload(object)) add_name(ObjectView(object.node->origin->root).name());
      }
    }
    if (input_.delete_data) check_other_clusters();
    stop(clients_of(Component::bookie), "Stop the segment stores and controllers; clients can no longer connect");
    stop({Component::auto_recovery}, "Stop AutoRecovery");
    stop({Component::bookie}, "Stop the bookies");
    if (input_.delete_data) remove_metadata();
    stop({Component::zookeeper}, "Stop ZooKeeper");
    if (input_.workloads_only) {
      out_.notes.emplace_back(
          "All other objects are kept, including the Services and the alerts. Data on ephemeral storage is lost. To "
          "start the servers, apply the same input again.");
      return std::move(out_);
    }
    remove_others();
    remove_data();
    name_storage();
    if (input_.delete_data) note_remaining_data();
    return std::move(out_);
  }

 private:
  // Each once.
  void add_name(std::string_view cluster) {
    const std::vector<std::string_view> names = split(out_.clusters, ',');
    if (std::find(names.begin(), names.end(), cluster) == names.end())
      out_.clusters.append(out_.clusters.empty() ? "" : ",").append(cluster);
  }

  // Scalers would start the pods again, and addresses cost money.
  static bool goes_with_workload(const ComparedObject& object) {
    const Role role = object.node->role;
    return role == Role::autoscaler || role == Role::external_service;
  }

  // An interrupted plan can have deleted the StatefulSet without its pods.
  [[nodiscard]] bool may_have_orphans(const ComparedObject& set) const {
    const ComparedObject* live = input_.live == nullptr ? nullptr : live_.find(set);
    return live == nullptr || ObjectView(live).is_being_deleted() || WorkloadView(live).existing_pods() < WorkloadView(live).replicas();
  }

  static std::vector<Component> clients_of(Component servers) {
    std::vector<Component> out;
    for (const ComponentRow& row : kComponents) {
      if (row.needs.contains(servers)) out.push_back(row.component);
    }
    return out;
  }

  void stop(const std::vector<Component>& components, std::string title) {
    Stage stage;
    stage.title = std::move(title);
    stage.component = components.size() == 1 ? component_text(components.front()) : std::string_view();
    const bool is_auto_recovery = components == std::vector{Component::auto_recovery};
    stage.disrupt(!is_auto_recovery ? "These servers stop, and their clients lose their connections."
                                    : "The ledgers of a lost bookie are no longer re-replicated.");
    const auto is_one = [&](const ComparedObject& object) {
      return std::find(components.begin(), components.end(), object.node->component) != components.end();
    };
    for (const ComparedObject& object : input_.objects) {
      if (is_one(object) && object.node->role == Role::autoscaler) stage.actions.push_back(steps::remove(object));
    }
    for (const ComparedObject& object : input_.objects) {
      if (!is_one(object) || !is_workload(object)) continue;
      if (has_our_marks(object.tree)) out_.expected.push_back({reference_of(object), {}});
      const bool is_guarded = object.node->component == Component::bookie || object.node->component == Component::zookeeper;
      if (is_guarded) stage.actions.push_back(guard::permit_deletion(object));
      stage.actions.push_back(steps::remove_with_pods(object));
      if (object.kind == ObjectKind::stateful_set && may_have_orphans(object)) stage.actions.push_back(steps::remove_orphans(object));
    }
    // Only the Deployment of AutoRecovery is optional.
    for (const ComparedObject& object : input_.unrendered) {
      if (is_workload(object) && is_auto_recovery) stage.actions.push_back(steps::remove_with_pods(object));
    }
    for (const ComparedObject& object : input_.objects) {
      const bool releases_address = object.node->role == Role::external_service && !input_.workloads_only;
      if (is_one(object) && releases_address) stage.actions.push_back(steps::remove(object));
    }
    if (!stage.actions.empty()) out_.stages.push_back(std::move(stage));
  }

  // Only ZooKeeper itself knows the clusters of other namespaces.
  void check_other_clusters() {
    std::vector<const ComparedObject*> ensembles;
    for (const ComparedObject& object : input_.objects) {
      if (is_workload(object) && object.node->component == Component::zookeeper) ensembles.push_back(&object);
    }
    const std::vector<ComparedObject> jobs = other_clusters_jobs(ensembles, input_);
    for (std::size_t i = 0; i < jobs.size(); ++i) {
      const ComparedObject& ensemble = *ensembles[i];
      const ComparedObject& job = jobs[i];
      const ComparedObject* live = live_.find(ensemble);
      const bool is_down = input_.live != nullptr && (live == nullptr || WorkloadView(live).ready_pods() == 0);
      if (is_down) out_.notes.push_back(title_of(ensemble) + " is not running, so its users in other namespaces cannot be found.");
      check_removals_.push_back(steps::remove(job));
      const ComparedObject* previous = live_.is_under_way(job) ? live_.find(job) : nullptr;
      const bool has_passed = previous != nullptr && JobView(previous).is_complete() && has_our_marks(previous->tree);
      if (is_down || has_passed || is_accepted(input_.accepted, still_used_key(ensemble), ensemble.namespace_)) continue;
      Stage& stage =
          out_.stages.emplace_back(new_stage(Component::zookeeper, "Check that no other cluster uses ZooKeeper \"" + ensemble.name + "\""));
      stage.actions.push_back(steps::skip_if_gone(ensemble, "its users then cannot be found"));
      steps::run_job(job, "lists the clusters under /pravega", std::chrono::minutes(30), stage.actions);
    }
  }

  // Returns nullptr if the teardown keeps this ConfigMap.
  [[nodiscard]] const ComparedObject* controller_config(const ClusterMetadata& metadata) const {
    const auto found = std::ranges::find_if(input_.objects, [&](const ComparedObject& one) {
      return one.node->component == Component::controller && one.node->role == Role::config_map &&
             one.namespace_ == metadata.neighbour->namespace_ && cluster_of(one).name == metadata.cluster;
    });
    return found == input_.objects.end() ? nullptr : &*found;
  }

  void remove_metadata() {
    const ObjectIndex rendered(input_.objects);
    for (const ClusterMetadata& metadata : used_metadata(input_, out_)) {
      const ComparedObject* witness = controller_config(metadata);
      const ComparedObject job = metadata_job(metadata, witness, input_.platform);
      Stage stage = new_stage(Component::zookeeper, "Delete the metadata of \"" + metadata.cluster + "\" from ZooKeeper");
      stage.warn(Risk::data_loss, "This stage deletes /pravega/" + metadata.cluster +
                                      (metadata.ledgers.empty() ? "" : " and " + metadata.ledgers) + " from ZooKeeper at " +
                                      metadata.servers + ". Without this metadata, the data of the cluster cannot be read.");
      if (metadata.ensemble != nullptr) {
        stage.actions.push_back(steps::skip_if_gone(*metadata.ensemble, "the metadata is then deleted with the ZooKeeper PVCs"));
      }
      // A previous teardown that kept the data has deleted the ServiceAccount of the Job.
      const std::string name(at(job.tree, {"spec", "template", "spec"}).text_at("serviceAccountName"));
      if (const ComparedObject* account = rendered.find({ObjectKind::service_account, job.namespace_, name})) {
        stage.actions.push_back(steps::apply({account}));
        stage.actions.back().what += " for the Job";
      }
      if (witness != nullptr) {
        stage.actions.push_back(steps::remove(*witness));
        stage.actions.back().what += " (the Job deletes nothing while it exists)";
      }
      steps::run_job(job, "deletes the metadata", std::chrono::minutes(30), stage.actions);
      stage.actions.push_back(steps::remove(job));
      out_.stages.push_back(std::move(stage));
    }
  }

  void remove_others() {
    Stage stage;
    stage.title = "Delete the remaining objects that store no data";
    stage.actions = std::move(check_removals_);
    for (const ComparedObject& object : input_.unrendered) {
      if (!is_workload(object)) stage.actions.push_back(steps::remove(object));
    }
    for (auto object = input_.objects.rbegin(); object != input_.objects.rend(); ++object) {
      if (is_workload(*object) || is_data(*object) || goes_with_workload(*object)) continue;
      if (object->node->role == Role::ca) {
        note_ca(*object);
        // cert-manager can be configured to delete the Secret of a Certificate with it.
        if (!input_.delete_data) continue;
      }
      stage.actions.push_back(steps::remove(*object));
    }
    if (!stage.actions.empty()) out_.stages.push_back(std::move(stage));
  }

  void note_ca(const ComparedObject& ca) {
    const std::string_view secret = at(ca.tree, "spec").text_at("secretName");
    out_.notes.push_back(
        input_.delete_data ? concat({"This plan does not delete Secret/", secret, ", which contains the key of the CA."})
                           : concat({title_of(ca), " and its Secret are kept, so the clients' CA remains valid for a new installation."}));
  }

  void remove_data() {
    Stage stage;
    stage.title = "Delete the volumes and, unless their reclaim policy is Retain, their data";
    stage.risk = Risk::data_loss;
    for (const ComparedObject& object : input_.objects) {
      if (object.kind == ObjectKind::stateful_set && input_.live == nullptr) add_claims(object, stage);
      if (object.kind == ObjectKind::stateful_set && input_.live != nullptr) add_live_claims(object, stage);
      if (object.kind == ObjectKind::claim) add_shared_claim(object, stage);
    }
    for (const ComparedObject& object : input_.objects) {
      if (object.kind == ObjectKind::volume) add(steps::remove(object), at(object.tree, {"spec", "capacity", "storage"}), stage);
    }
    if (stage.actions.empty()) return;
    if (input_.delete_data) {
      out_.stages.push_back(std::move(stage));
      return;
    }
    const auto is_deleted_claim = [&](const Action& action) {
      const ComparedObject* claim = live_.find(action.object);
      return claim != nullptr && ObjectView(claim).is_being_deleted();
    };
    if (std::ranges::any_of(stage.actions, is_deleted_claim)) return;  // The note would be false.
    out_.notes.push_back(
        "The PersistentVolumeClaims and the metadata in ZooKeeper are kept; to delete both, pass --delete-data. Data on ephemeral storage "
        "is lost. If all data is on persistent storage, applying the same input again restores the cluster.");
  }

  void name_storage() {
    for (const ClusterMetadata& metadata : input_.metadata) {
      if (metadata.storage.empty()) continue;
      out_.notes.push_back(
          "The long-term data of \"" + metadata.cluster + "\" is in " + metadata.storage + ", which teardown does not change." +
          (input_.delete_data ? " Delete that data manually; a new cluster in the same location can overwrite it and lose its own writes."
                              : ""));
    }
  }

  void note_remaining_data() {
    for (const ComparedObject& object : input_.objects) {
      const Value& nfs = at(object.tree, {"spec", "nfs"});
      if (object.kind == ObjectKind::volume && !nfs.is_null()) {
        out_.notes.push_back(concat(
            {"The long-term data in ", nfs.text_at("server"), ":", nfs.text_at("path"), " remains on the NFS server after ",
             title_of(object), " is deleted. Delete that data manually; a new cluster cannot use that directory until it is empty."}));
      }
      const Value& settings = at(object.tree, "data");
      if (object.node->component == Component::bookie && object.node->role == Role::config_map &&
          keeps_bookie_metadata(settings, object.namespace_)) {
        const std::string_view cluster = settings.text_at("PRAVEGA_CLUSTER_NAME");
        out_.notes.push_back(
            concat({"The metadata of the bookies of \"", ObjectView(object.node->origin->root).name(), "\" remains in ZooKeeper at ",
                    settings.text_at("ZK_URL"), ", by default under /pravega/", cluster.empty() ? "CLUSTER" : cluster,
                    "/bookkeeper, because the input does not include their PravegaCluster. Delete that metadata manually, or "
                    "include the PravegaCluster; otherwise new bookies find ledgers whose data no longer exists."}));
      }
    }
  }

  // The metadata is deleted with the bookies' PravegaCluster, or with the volumes of their ZooKeeper.
  [[nodiscard]] bool keeps_bookie_metadata(const Value& settings, std::string_view namespace_) const {
    const std::string_view servers = settings.text_at("ZK_URL");
    const std::string_view cluster = settings.text_at("PRAVEGA_CLUSTER_NAME");
    const auto is_their_cluster = [&](const ClusterMetadata& one) { return cluster.empty() || one.cluster == cluster; };
    const effective::Ensemble ensemble = effective::ensemble_at({{}, std::string(servers)}, namespace_);
    const auto is_their_zookeeper = [&](const ComparedObject& one) {
      return one.node->component == Component::zookeeper && is_workload(one) && names_zookeeper(ensemble, {one.name, one.namespace_});
    };
    return !servers.empty() && std::ranges::none_of(input_.metadata, is_their_cluster) &&
           std::ranges::none_of(input_.objects, is_their_zookeeper);
  }

  static void add(Action action, const Value& size, Stage& stage) {
    action.what += " (" + (size.is_string() ? size.string() : "size unknown") + ")";
    stage.actions.push_back(std::move(action));
  }

  // The PVC can have the finalizer from an earlier input, unless it belongs to a static volume.
  void add_shared_claim(const ComparedObject& claim, Stage& stage) {
    const bool is_static = !ClaimView(claim).volume_name().empty() && !ClaimView(claim).has_storage_finalizer();
    if (!is_static) stage.actions.push_back(steps::remove_finalizer(claim));
    add(steps::remove(claim), requested_storage(claim.tree), stage);
    const ComparedObject* record = input_.delete_data ? recovery_record(claim, live_.index()) : nullptr;
    if (record == nullptr) return;
    stage.actions.push_back(steps::remove(*record));
    out_.notes.push_back("An interrupted recovery has left the PersistentVolume of " + title_of(claim) +
                         " with the reclaim policy Retain. Delete that volume and its data manually.");
  }

  void add_live_claims(const ComparedObject& set, Stage& stage) {
    for (const ComparedObject& claim : *input_.live) {
      const ComparedObject* owner = claim.kind == ObjectKind::claim ? ownership_.set_of(claim) : nullptr;
      if (owner == nullptr || object_key(*owner) != object_key(set)) continue;
      if (ownership_.of(claim) != Standing::member) {
        if (input_.delete_data) out_.notes.push_back(unproven_note(claim));
        continue;
      }
      add(steps::remove_claim(set, ordinal_of(claim.name), claim.name), requested_storage(claim.tree), stage);
      stage.actions.back().object.uid = ObjectView(claim).uid();
    }
  }

  void add_claims(const ComparedObject& set, Stage& stage) {
    const WorkloadView workload(set);
    if (workload.claim_templates().empty()) return;
    for (const Value& claim : workload.claim_templates()) {
      for (std::int64_t i = 0; i < replicas_of(set).value_or(0); ++i) {
        add(steps::remove_claim(set, i, concat({ObjectView(claim).name(), "-", ServerPod{set, i}.name()})), requested_storage(claim),
            stage);
        stage.actions.back().preconditions.is_owned = true;
      }
    }
    if (workload.selector().is_map())
      stage.actions.emplace_back(steps::remove_claims(set, workload.selector())).preconditions.removed_pod = {set.name, 0};
  }

  const TeardownInput& input_;
  const Ownership& ownership_;
  LiveState live_;  // The live objects, if there are any.
  Stages out_;
  std::vector<Action> check_removals_;  // The Jobs remain until the servers have stopped, so that an interrupted teardown continues.
};

// The records describe the running servers, so they are written first. A remaining ensemble forgets a cluster once its data is deleted.
void update_records(const TeardownInput& input, const std::vector<ComparedObject>& live, std::vector<Stage>& stages) {
  std::vector<Action> patches = input.delete_data ? forget_volumes(input.objects, live) : record_volumes(input.objects, live);
  std::vector<Action>& actions = (input.delete_data ? stages.back() : stages.front()).actions;
  std::erase_if(patches, [&](const Action& patch) {
    return std::ranges::any_of(actions, [&](const Action& one) { return one.object.title() == patch.object.title(); });
  });
  actions.insert(actions.begin(), patches.begin(), patches.end());
}

void protect_kept_data(const TeardownInput& input, const std::vector<ComparedObject>& live, Stages& out) {
  RolloutInput stop;
  stop.before = input.objects;
  stop.state = live;
  stop.accepted = input.accepted;
  const LiveState state(live);
  add_pod_checks(stop, state, PlanPurpose::teardown_with_kept_data, out);
  for (const ComparedObject& set : input.objects) {
    check_finished(set, state, out);
    if (is_bookies(set) && !is_accepted(input.accepted, accept_key(Code::unfinished_change, title_of(set)), set.namespace_))
      out.expected.push_back({.object = reference_of(set), .states = {}, .claim_labels = WorkloadView(set).selector()});
  }
  std::erase_if(out.blockers, [&](const Blocker& blocker) {
    if (!is_accepted(input.accepted, blocker.name(), blocker.namespace_)) return false;
    out.notes.push_back(accepted_note(blocker.object, blocker.message));
    return true;
  });
}

}  // namespace

std::vector<ComparedObject> unrendered_objects(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const Ownership ownership(rendered, live);
  const ObjectIndex index(rendered);
  std::vector<ComparedObject> out;
  for (const ComparedObject& object : live) {
    const bool may_have_data = is_data(object) || object.kind == ObjectKind::stateful_set;
    if (!may_have_data && index.find(object) == nullptr && ownership.of(object) == Standing::own) out.push_back(object);
  }
  return out;
}

Stages teardown(TeardownInput input) {
  const std::vector<ComparedObject> rendered = input.objects;
  const std::vector<ComparedObject> none;
  const std::vector<ComparedObject>& live = input.live == nullptr ? none : *input.live;
  const Ownership ownership(rendered, live);
  Stages out = check_teardown(input, ownership);
  if (out.blockers.empty()) out = TeardownPlanner(input, ownership, std::move(out)).plan();
  std::vector<ComparedObject> foreign;
  std::vector<ComparedObject> rest;
  for (const ComparedObject& object : live) {
    const Standing standing = ownership.of(object);
    (standing == Standing::foreign || standing == Standing::conflict ? foreign : rest).push_back(object);
  }
  if (out.blockers.empty() && !input.delete_data) protect_kept_data(input, rest, out);
  if (!out.stages.empty()) update_records(input, rest, out.stages);
  std::vector<ClusterName> clusters;
  for (const ComparedObject& object : rendered) {
    if (is_workload(object)) clusters.push_back(cluster_of(object));
  }
  delete_abandoned_jobs(clusters, rest, out);
  protect_foreign_objects(foreign, rendered, live, out);

  return out;
}

}  // namespace pvg
