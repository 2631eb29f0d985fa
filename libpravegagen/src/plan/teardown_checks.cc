#include "plan/teardown_checks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "change/stored_config.h"
#include "change/volumes.h"
#include "compare/object_shapes.h"
#include "compare/own_job.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "model/security.h"
#include "model/shell_template.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "plan/bookie_removal.h"
#include "plan/conflicts.h"
#include "plan/earlier_releases.h"
#include "plan/references.h"
#include "plan/server_jobs.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

std::vector<ComparedObject> deleted_objects(const TeardownInput& input) {
  std::vector<ComparedObject> out = input.objects;
  out.insert(out.end(), input.unrendered.begin(), input.unrendered.end());
  return out;
}

std::vector<std::string> outside_users(const ComparedObject& servers, const TeardownInput& input, const Ownership& ownership) {
  UserSearch search(servers, input.objects, *input.live);
  for (const ComparedObject& claim : *input.live) {
    const ComparedObject* set = input.delete_data && is_data(claim) ? ownership.set_of(claim) : nullptr;
    if (set != nullptr && set->node == servers.node && ownership.of(claim) == Standing::member) search.add_target(claim);
  }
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
    if (!input.delete_data || claim.kind != ObjectKind::claim || ownership.of(claim) != Standing::unrelated) continue;
    // A clone of one of the deleted PVCs has its labels and its record.
    const Value record = change::parse_record(ObjectView(claim).annotation(kRecordAnnotation));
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
  const auto is_same = [&](const Blocker& one) { return one.object == cluster_title(servers) && one.namespace_ == servers.namespace_; };
  if (std::ranges::none_of(*input.live, is_affected) || std::ranges::any_of(out.blockers, is_same)) return;
  const std::vector<std::string> users = outside_users(servers, input, ownership);
  if (users.empty()) return;
  const std::string message = concat({"these objects are not deleted with it but depend on it, so they would ",
                                      input.delete_data ? "lose their data or metadata: " : "stop working: ", join(users, ", ")});
  if (is_accepted(input.accepted, still_used_key(servers), servers.namespace_)) {
    out.notes.push_back(concat({"You acknowledged this with --accept: ", cluster_title(servers), ": ", message, "."}));
  } else {
    out.blockers.push_back({Risk::data_loss,
                            Code::still_used,
                            cluster_title(servers),
                            {},
                            message,
                            "delete those objects first, or keep this resource",
                            {},
                            servers.namespace_});
  }
}

// A Service is useless without its pods, but another workload can share a ConfigMap, a ServiceAccount or a PVC.
void keep_shared_objects(TeardownInput& input, Stages& out) {
  const std::vector<ComparedObject> all = deleted_objects(input);
  const ObjectIndex deleted(all);
  std::vector<const ComparedObject*> candidates;
  std::vector<const ComparedObject*> users;
  for (const ComparedObject& object : all) {
    if (object.kind != ObjectKind::service && (input.delete_data || !is_data(object))) candidates.push_back(&object);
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

struct ZookeeperClientJob {
  std::string_view instance;
  std::string_view suffix;
  std::string_view component;
  std::string_view image;
  std::string_view servers;
  std::string script;  // It can call the function `zk`.
  std::int32_t retries = 0;
};

ComparedObject zookeeper_client_job(const ComparedObject& workload, const ZookeeperClientJob& client, const Platform& platform) {
  constexpr std::string_view kFunction =
#include "shell/zookeeper-cli.sh.inc"
      ;
  const std::string script = shell_script(kFunction, {{"__SERVERS__", scripts::quoted(client.servers)}}) + client.script;
  constexpr std::int32_t kSecondsToKeep = 600;  // An older result is not trusted.
  const Value amounts = Value::map({{"cpu", "500m"}, {"memory", "512Mi"}});
  Value container = Value::map({{"command", Value::list({"bash", "-c", script})},
                                {"image", client.image},
                                {"imagePullPolicy", "IfNotPresent"},
                                {"name", "metadata"},
                                {"resources", Value::map({{"limits", amounts}, {"requests", amounts}})}});
  ComparedObject job = own_job(workload, {client.instance, client.suffix, client.component, JobRole::client, std::move(container),
                                          Value::map({{"backoffLimit", client.retries}, {"ttlSecondsAfterFinished", kSecondsToKeep}})});
  add_shared_settings(platform, JobRole::client, job.tree);
  // The Job needs no privileges, even if the servers run without a security context, as they do in operator mode.
  Value& pod = *member_at(job.tree, "spec.template.spec");
  const Value restricted = security::pod_context_without_volumes(platform);
  if (at(pod, "securityContext").empty() && !restricted.is_null()) pod.set("securityContext", restricted);
  Value& context = placement::object_at(pod.find("containers")->items().front(), "securityContext");
  context.erase("privileged");
  context.set("allowPrivilegeEscalation", false);
  context.set("capabilities", Value::map({{"drop", Value::list({"ALL"})}}));
  return job;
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
                            "finish the change with `pravegagen apply` first",
                            {},
                            set.namespace_});
  };
  std::int64_t bookies = 0;
  for (ServerPod pod{set, 0}; pod.ordinal < live.pods_with_claims(set, WorkloadView(set).replicas()); ++pod.ordinal) {
    if (is_retired(pod, live)) return block(pod.name() + " is decommissioned, but it still has PVCs");
    if (live.has_claim(set, "ledger", pod.ordinal)) ++bookies;
  }
  // The input can lack the new volume, so the names of the PVCs decide.
  std::map<std::string_view, std::int64_t> added;
  for (const ComparedObject& claim : live.objects()) {
    const std::string_view volume = std::string_view(claim.name).substr(0, claim.name.rfind("-" + set.name + "-"));
    const bool is_ledger_claim = claim.kind == ObjectKind::claim && claim.namespace_ == set.namespace_ && volume.starts_with("ledger-");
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
    const ComparedObject* config = live.find({ObjectKind::config_map, recorded.namespace_, names::segment_store_config(metadata.cluster)});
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

// zkCli.sh writes its log to the same stream as its answer, and it can exit with 0 without an answer.
ComparedObject metadata_job(const ClusterMetadata& metadata, const ComparedObject* witness, const Platform& platform) {
  constexpr std::string_view kScript =
#include "shell/remove-metadata.sh.inc"
      ;
  const std::string node = "/pravega/" + metadata.cluster;
  const std::string ledgers = metadata.ledgers.empty() ? node + "/bookkeeper/ledgers" : metadata.ledgers;
  std::string script = shell_script(kScript, {{"__ZNODE__", scripts::quoted(node)}, {"__LEDGERS__", scripts::quoted(ledgers)}});
  ComparedObject job = zookeeper_client_job(
      *metadata.neighbour,
      {metadata.cluster, "-metadata-removal", names::kMetadataRemovalJob, metadata.image, metadata.servers, std::move(script), 3},
      platform);
  if (witness == nullptr) return job;
  Value& pod = *member_at(job.tree, "spec.template.spec");
  append_item(pod, "volumes", Value::map({{"configMap", Value::map({{"name", witness->name}, {"optional", true}})}, {"name", "witness"}}));
  append_item(pod.find("containers")->items().front(), "volumeMounts",
              Value::map({{"mountPath", "/etc/pravega-witness"}, {"name", "witness"}}));
  return job;
}

std::vector<ComparedObject> other_clusters_jobs(const std::vector<const ComparedObject*>& ensembles, const TeardownInput& input,
                                                GuardedStep step) {
  constexpr std::string_view kScript =
#include "shell/zookeeper-other-clusters.sh.inc"
      ;
  const ObjectIndex rendered(input.objects);
  const ObjectIndex live(input.live == nullptr ? input.objects : *input.live);
  std::map<std::string, std::string> own_clusters;  // The arguments for grep, by the object_key of the ensemble.
  const auto add = [&](const ComparedObject* ensemble, std::string_view cluster) {
    const std::string word = " -e " + scripts::quoted(cluster);
    if (ensemble != nullptr && !own_clusters[object_key(*ensemble)].ends_with(word)) own_clusters[object_key(*ensemble)] += word;
  };
  std::set<std::string> with_pravega;
  for (const ClusterMetadata& metadata : input.metadata) {
    add(metadata.ensemble, metadata.cluster);
    if (metadata.ensemble == metadata.neighbour) with_pravega.insert(object_key(*metadata.ensemble));
  }
  for (const ComparedObject& object : input.objects) {
    if (object.kind != ObjectKind::stateful_set) continue;
    const effective::ServerConfig client = change::server_config(object, {&rendered, &live});
    if (!client.ledger_path.value.starts_with("/pravega/")) continue;
    add(change::find_ensemble(client, {&rendered}), split(client.ledger_path.value, '/')[2]);
  }
  std::vector<ComparedObject> out;
  for (const ComparedObject* ensemble : ensembles) {
    const effective::ServerConfig server = change::server_config(*ensemble, {&rendered});
    const std::string address = concat({names::zookeeper_client(ensemble->name), ":", std::to_string(server.client_port)});
    const bool deletes = step == GuardedStep::deletion;
    const std::string advice =
        deletes ? "'To delete the ensemble anyway, accept' " + scripts::quoted(still_used_key(*ensemble))
                : "'List their pods in spec.networkPolicyPeers of the ZookeeperCluster, or set that field to [] if they no longer run.'";
    std::string script =
        shell_script(kScript, {{"__CLUSTERS__", "''" + own_clusters[object_key(*ensemble)]},
                               {"__OUTCOME__", deletes ? "PVG1917: nothing was deleted" : "PVG1928: the NetworkPolicy was not created"},
                               {"__ADVICE__", advice}});
    const std::string_view component = earlier_releases::users_job_component(with_pravega.contains(object_key(*ensemble)));
    out.push_back(zookeeper_client_job(*ensemble, {ensemble->name, "-users", component, server.image, address, std::move(script), 1},
                                       input.platform));
  }
  return out;
}

}  // namespace pvg
