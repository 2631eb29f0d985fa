#include "plan/teardown_jobs.h"

#include <map>
#include <set>
#include <utility>

#include "change/comparison.h"
#include "compare/object_shapes.h"
#include "compare/own_job.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "model/security.h"
#include "model/shell_template.h"
#include "plan/teardown_checks.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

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
  const Value amounts = Value::map({{"cpu", "500m"}, {"memory", "512Mi"}});
  Value container = Value::map({{"command", Value::list({"bash", "-c", script})},
                                {"image", client.image},
                                {"imagePullPolicy", "IfNotPresent"},
                                {"name", "metadata"},
                                {"resources", Value::map({{"limits", amounts}, {"requests", amounts}})}});
  ComparedObject job = own_job(workload, {client.instance, client.suffix, client.component, JobRole::client, std::move(container),
                                          Value::map({{"backoffLimit", client.retries}})});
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

// zkCli.sh writes its log to the same stream as its answer, and it can exit with 0 without an answer.
ComparedObject metadata_job(const ClusterMetadata& metadata, const Platform& platform) {
  constexpr std::string_view kScript =
#include "shell/remove-metadata.sh.inc"
      ;
  const std::string node = "/pravega/" + metadata.cluster;
  const std::string ledgers = metadata.ledgers.empty() ? node + "/bookkeeper/ledgers" : metadata.ledgers;
  std::string script = shell_script(kScript, {{"__ZNODE__", scripts::quoted(node)}, {"__LEDGERS__", scripts::quoted(ledgers)}});
  return zookeeper_client_job(
      *metadata.neighbour,
      {metadata.cluster, "-metadata-removal", names::kMetadataRemovalJob, metadata.image, metadata.servers, std::move(script), 3},
      platform);
}

std::vector<ComparedObject> other_clusters_jobs(const std::vector<const ComparedObject*>& ensembles, const TeardownInput& input) {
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
    if (object.kind != "StatefulSet") continue;
    const effective::ServerConfig client = change::server_config(object, {&rendered, &live});
    if (!client.ledger_path.value.starts_with("/pravega/")) continue;
    add(change::find_ensemble(client, {&rendered}), split(client.ledger_path.value, '/')[2]);
  }
  std::vector<ComparedObject> out;
  for (const ComparedObject* ensemble : ensembles) {
    const effective::ServerConfig server = change::server_config(*ensemble, {&rendered});
    const std::string address = concat({names::zookeeper_client(ensemble->name), ":", std::to_string(server.client_port)});
    std::string script = shell_script(kScript, {{"__CLUSTERS__", "''" + own_clusters[object_key(*ensemble)]},
                                                {"__FINDING__", scripts::quoted(still_used_key(*ensemble))}});
    // The NetworkPolicies of earlier releases admit only the first label.
    const std::string_view component =
        with_pravega.contains(object_key(*ensemble)) ? names::kMetadataRemovalJob : names::kZookeeperCheckJob;
    out.push_back(zookeeper_client_job(*ensemble, {ensemble->name, "-users", component, server.image, address, std::move(script), 1},
                                       input.platform));
    out.back().tree.find("spec")->set("ttlSecondsAfterFinished", std::int32_t{600});  // An older result is not trusted.
  }
  return out;
}

}  // namespace pvg
