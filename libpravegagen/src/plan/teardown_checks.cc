#include "plan/teardown_checks.h"

#include <algorithm>
#include <map>
#include <set>

#include "change/comparison.h"
#include "change/stored_config.h"
#include "change/volumes.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/bookie_removal.h"
#include "plan/conflicts.h"
#include "plan/references.h"
#include "plan/server_jobs.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

bool can_use_objects(const ComparedObject& object) {
  return is_workload(object) || (object.kind == "Job" && !has_our_marks(object.tree) && integer_at(object.tree, {"status", "active"}) > 0);
}

std::vector<ComparedObject> deleted_objects(const TeardownInput& input) {
  std::vector<ComparedObject> out = input.objects;
  out.insert(out.end(), input.unrendered.begin(), input.unrendered.end());
  return out;
}

class UserSearch {
 public:
  UserSearch(const ComparedObject& servers, const TeardownInput& input, const Ownership& ownership)
      : servers_(servers), live_(*input.live) {
    const ObjectIndex rendered(input.objects);
    config_ = change::server_config(live_.find(servers) == nullptr ? servers : *live_.find(servers), {&live_, &rendered});
    rendered_config_ = change::server_config(servers, {&rendered, &live_});
    for (const ComparedObject& object : input.objects) {
      if (object.kind == "Service" && object.node->origin == servers.node->origin) {
        targets_.insert(reference_key(object.kind, object.namespace_, object.name));
      }
    }
    for (const ComparedObject& claim : *input.live) {
      const ComparedObject* set = input.delete_data && is_data(claim) ? ownership.set_of(claim) : nullptr;
      if (set != nullptr && set->node == servers.node && ownership.of(claim) == Standing::member)
        targets_.insert(reference_key(claim.kind, claim.namespace_, claim.name));
    }
  }

  [[nodiscard]] bool is_user(const ComparedObject& workload) const {
    const effective::ServerConfig config = change::server_config(workload, {&live_});
    const auto may_share_ledgers = [&](const effective::ServerConfig& bookies) {
      return match_ledgers(config, bookies) != change::Match::different;
    };
    const bool is_client =
        config_.component == Component::zookeeper && names_zookeeper(config.ensemble, {servers_.name, servers_.namespace_});
    return is_client || may_share_ledgers(config_) || may_share_ledgers(rendered_config_) || references_servers(workload);
  }

  // The record on a PVC contains the address of ZooKeeper.
  [[nodiscard]] bool is_recorded_user(const ComparedObject& claim) const {
    ComparedObject record = named_claim(claim.namespace_, claim.name);
    record.tree.set("value", annotation_text(claim.tree, kRecordAnnotation));
    return references_servers(record);
  }

 private:
  // Any application can name the servers, in its pod template or in a ConfigMap that it reads.
  [[nodiscard]] bool references_servers(const ComparedObject& user) const {
    bool is_named = false;
    for_each_reference(user, [&](const std::string& key) {
      const ComparedObject* settings = key.starts_with("ConfigMap ")
                                           ? live_.find({"v1", "ConfigMap", user.namespace_, key.substr(key.find('/') + 1), nullptr, {}})
                                           : nullptr;
      is_named = is_named || targets_.contains(key) || (settings != nullptr && user.kind != "ConfigMap" && references_servers(*settings));
    });
    return is_named;
  }

  const ComparedObject& servers_;
  ObjectIndex live_;
  effective::ServerConfig config_;
  effective::ServerConfig rendered_config_;
  std::set<std::string> targets_;  // The Services and the deleted PVCs of the servers.
};

std::vector<std::string> outside_users(const ComparedObject& servers, const TeardownInput& input, const Ownership& ownership) {
  const UserSearch search(servers, input, ownership);
  const std::vector<ComparedObject> objects = deleted_objects(input);
  const ObjectIndex deleted(objects);
  std::vector<std::string> out;
  std::set<ClusterName> clusters;
  for (const ComparedObject& workload : *input.live) {
    if (!can_use_objects(workload) || deleted.find(workload) != nullptr) continue;
    if ((!input.delete_data && replicas_of(workload) == 0) || !search.is_user(workload)) continue;
    out.push_back(title_of(workload));
    if (!cluster_of(workload).kind.empty()) clusters.insert(cluster_of(workload));
  }
  for (const ComparedObject& claim : *input.live) {
    if (!input.delete_data || claim.kind != "PersistentVolumeClaim" || ownership.of(claim) != Standing::unrelated) continue;
    // A clone of one of the deleted PVCs has its labels and its record.
    const Value record = change::parse_record(annotation_text(claim.tree, kRecordAnnotation));
    if (std::ranges::any_of(input.objects,
                            [&](const ComparedObject& set) { return is_workload(set) && set.name == record.text_at("workload"); }))
      continue;
    if (clusters.contains(cluster_of(claim)) || search.is_recorded_user(claim)) out.push_back(title_of(claim));
  }
  return out;
}

std::string cluster_title(const ComparedObject& object) { return cluster_of(object).kind + "/" + cluster_of(object).name; }

void check_users(const ComparedObject& servers, const TeardownInput& input, const Ownership& ownership, Stages& out) {
  const auto is_affected = [&](const ComparedObject& live) {
    const ComparedObject* set = input.delete_data && is_data(live) ? ownership.set_of(live) : &live;
    return set != nullptr && object_key(*set) == object_key(servers);
  };
  if (std::ranges::none_of(*input.live, is_affected) || std::ranges::count(out.blockers, cluster_title(servers), &Blocker::object) > 0)
    return;
  const std::vector<std::string> users = outside_users(servers, input, ownership);
  if (users.empty()) return;
  const std::string message = concat({"these objects are not deleted with it but depend on it, so they would ",
                                      input.delete_data ? "lose their data or metadata: " : "stop working: ", join(users, ", ")});
  if (std::ranges::count(input.accepted, still_used_key(servers)) > 0) {
    out.notes.push_back(concat({"You acknowledged this with --accept: ", cluster_title(servers), ": ", message, "."}));
  } else {
    out.blockers.push_back(
        {Risk::data_loss, Code::still_used, cluster_title(servers), {}, message, "delete those objects first, or keep this resource"});
  }
}

// A Service is useless without its pods, but another workload can share a ConfigMap, a ServiceAccount or a PVC.
void keep_shared_objects(TeardownInput& input, Stages& out) {
  const std::vector<ComparedObject> all = deleted_objects(input);
  const ObjectIndex deleted(all);
  std::vector<const ComparedObject*> candidates;
  std::vector<const ComparedObject*> users;
  for (const ComparedObject& object : all) {
    if (object.kind != "Service" && (input.delete_data || !is_data(object))) candidates.push_back(&object);
  }
  for (const ComparedObject& object : *input.live) {
    if (can_use_objects(object) && deleted.find(object) == nullptr) users.push_back(&object);
  }
  for (const KeptObject& kept : take_referenced(candidates, std::move(users))) {
    out.notes.push_back(concat({title_of(*kept.object), " is kept, because ", title_of(*kept.user), " references it."}));
    const auto is_kept = [&](const ComparedObject& object) { return object_key(object) == object_key(*kept.object); };
    std::erase_if(input.objects, is_kept);
    std::erase_if(input.unrendered, is_kept);
  }
}

}  // namespace

std::string still_used_key(const ComparedObject& servers) { return accept_key(Code::still_used, cluster_title(servers)); }

std::string unproven_note(const ComparedObject& object) {
  return title_of(object) + " is kept, because it lacks the labels of this cluster.";
}

void check_finished(const ComparedObject& set, const LiveState& live, Stages& out) {
  if (!is_bookies(set) || (live.find(set) == nullptr && change::workload_pods(set, live.index()).empty())) return;
  const auto block = [&](const std::string& cause) {
    out.blockers.push_back({Risk::data_loss,
                            Code::unfinished_change,
                            title_of(set),
                            {},
                            cause + ", so the cluster could not start again",
                            "finish the change with `pravegagen apply` first"});
  };
  std::int64_t bookies = 0;
  for (ServerPod pod{set, 0}; pod.ordinal < live.pods_with_claims(set, desired_replicas(set.tree)); ++pod.ordinal) {
    if (is_retired(pod, live)) return block(pod.name() + " is decommissioned, but it still has PVCs");
    if (live.has_claim(set, "ledger", pod.ordinal)) ++bookies;
  }
  // The input can lack the new volume, so the names of the PVCs decide.
  std::map<std::string_view, std::int64_t> added;
  for (const ComparedObject& claim : live.objects()) {
    const std::string_view volume = std::string_view(claim.name).substr(0, claim.name.rfind("-" + set.name + "-"));
    const bool is_ledger_claim =
        claim.kind == "PersistentVolumeClaim" && claim.namespace_ == set.namespace_ && volume.starts_with("ledger-");
    if (is_ledger_claim && change::has_numbered_name(claim, concat({volume, "-", set.name})) && change::has_selector_labels(claim, set))
      ++added[volume];
  }
  for (const auto& [volume, count] : added) {
    if (count < bookies) return block(concat({"only some bookies have the new volume ", volume}));
  }
}

std::vector<ClusterMetadata> used_metadata(const TeardownInput& input, Stages& out) {
  std::vector<ClusterMetadata> all = input.metadata;
  if (input.live == nullptr) return all;
  const ObjectIndex rendered(input.objects);
  const ObjectIndex live(*input.live);
  const change::Volumes volumes(input.objects, *input.live, {&rendered, &live});
  std::erase_if(all, [&](const ClusterMetadata& metadata) {
    const auto stores = std::ranges::find_if(volumes.all(), [&](const change::StoredData& one) {
      return one.config.component == Component::segment_store && cluster_of(one.workload).name == metadata.cluster &&
             (one.workload.namespace_ == metadata.namespace_ || metadata.namespace_.empty());
    });
    if (stores == volumes.all().end()) return true;
    std::vector<effective::ServerConfig> used;
    ComparedObject recorded = stores->workload;
    if (!stores->record.is_null()) change::restore_record(stores->record, recorded, used.emplace_back(stores->config));
    const ComparedObject* config =
        live.find({"v1", "ConfigMap", recorded.namespace_, names::segment_store_config(metadata.cluster), nullptr, {}});
    if (config != nullptr && has_our_marks(config->tree)) used.push_back(change::public_config(stores->workload, {&live, &rendered}));
    const auto matches = [&](const effective::ServerConfig& one) {
      return one.ledger_path.value == stores->config.ledger_path.value && match_ensembles(one, stores->config) != change::Match::different;
    };
    if (std::ranges::any_of(used, matches)) return false;
    if (!used.empty()) {
      out.blockers.push_back({Risk::forbidden,
                              Code::moved_storage,
                              "PravegaCluster/" + metadata.cluster,
                              {},
                              concat({"the cluster has run with another ZooKeeper address or ledger path (", used.front().ledger_path.value,
                                      "), so the metadata that the input names can belong to another cluster"}),
                              "restore the settings with which the cluster has run"});
      return false;
    }
    // Bookies create the metadata before the segment stores exist, and a plain apply writes no record.
    if (!std::ranges::all_of(stores->claims, [](const ComparedObject* claim) { return change::is_blank_claim(*claim); })) return false;
    out.notes.push_back("No live object shows that \"" + metadata.cluster + "\" has ever run, so /pravega/" + metadata.cluster +
                        " is not deleted from ZooKeeper. To delete it anyway, run the script from `teardown --delete-data -o script`.");
    return true;
  });
  return all;
}

Stages check_teardown(TeardownInput& input, const Ownership& ownership) {
  Stages out;
  const std::vector<ComparedObject> none;
  const ObjectIndex live(input.live == nullptr ? none : *input.live);
  std::erase_if(input.objects, [&](const ComparedObject& object) {
    const ComparedObject* same = live.find(object);
    const bool is_foreign = same != nullptr
                                ? ownership.of(*same) != Standing::own
                                : input.live == nullptr && object.node->role == Role::service_account && !has_our_marks(object.tree);
    if (is_foreign && is_workload(object))
      out.blockers.emplace_back(conflict_with(object)).hint = "remove " + cluster_title(object) + " from the input";
    if (is_foreign && !is_workload(object)) out.notes.push_back(unproven_note(object));
    return is_foreign;
  });
  if (input.live == nullptr || !out.blockers.empty()) return out;
  for (const ComparedObject& object : input.objects) {
    const Component component = object.node->component;
    if (is_workload(object) && (component == Component::zookeeper || component == Component::bookie))
      check_users(object, input, ownership, out);
  }
  keep_shared_objects(input, out);
  return out;
}

}  // namespace pvg
