#include "plan/server_jobs.h"

#include <algorithm>
#include <utility>

#include "compare/object_shapes.h"
#include "compare/own_job.h"
#include "compare/workload_change.h"
#include "graph/images.h"
#include "model/labels.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "model/shell_template.h"
#include "model/zookeeper_ports.h"
#include "plan/kubectl.h"
#include "plan/server_settings.h"
#include "program/metadata.h"
#include "resources/bookkeeper_image.h"
#include "resources/object_names.h"
#include "resources/version.h"

namespace pvg {

namespace {

// A plan recognizes a Job of an interrupted plan by its command (LiveState::is_under_way), so a change to these scripts reruns such Jobs.

// The shell gets the settings of the bookies, because copying ledgers needs their TLS settings and their placement policy.
constexpr std::string_view kShellSettings =
#include "shell/bookie-shell-settings.sh.inc"
    ;
constexpr std::string_view kLedgerFunctions =
#include "shell/bookie-ledgers.sh.inc"
    ;
constexpr std::string_view kAwaitReplication =
#include "shell/bookie-await-replication.sh.inc"
    ;
constexpr std::string_view kDrainBookie =
#include "shell/bookie-drain.sh.inc"
    ;
constexpr std::string_view kDecommissionBookie =
#include "shell/bookie-decommission.sh.inc"
    ;
constexpr std::string_view kCheckReplicas =
#include "shell/bookie-check-replicas.sh.inc"
    ;
constexpr std::string_view kCheckQuorum =
#include "shell/member-check-quorum.sh.inc"
    ;

struct ScriptJob {
  std::string purpose;  // The name of the container and the end of the Job's name.
  std::string_view component;
  std::string script;
  bool retries = true;  // A check does not retry, because its failure is its answer.
  bool expires = true;  // A Job that does not expire records progress until the plan deletes it.
};

void remove_claim_mounts(Value& container, const std::vector<std::string>& claims) {
  Value* mounts = container.find("volumeMounts");
  if (mounts == nullptr || !mounts->is_list()) return;
  erase_if(mounts->items(), [&](const Value& mount) { return std::count(claims.begin(), claims.end(), mount.text_at("name")) > 0; });
}

// A Job needs the node pool and the architecture of the server. It must not need the server's zone, which may be unavailable.
void keep_required_nodes(Value& pod) {
  constexpr std::string_view kRequired = "requiredDuringSchedulingIgnoredDuringExecution";
  Value required = at(pod, {"affinity", "nodeAffinity", kRequired});
  pod.erase("affinity");
  if (items(at(required, "nodeSelectorTerms")).empty()) return;
  for (Value& term : required.find("nodeSelectorTerms")->items()) {
    if (items(at(term, "matchExpressions")).empty()) continue;
    Value::List& expressions = term.find("matchExpressions")->items();
    erase_if(expressions, [](const Value& one) { return one.text_at("key") == placement::kZoneLabel && one.text_at("operator") == "In"; });
    if (expressions.empty()) return;  // This alternative now allows every node.
  }
  pod.set("affinity", Value::map({{"nodeAffinity", Value::map({{kRequired, std::move(required)}})}}));
}

void copy_mesh_settings(const ComparedObject& set, ComparedObject& job) {
  Value& metadata = *member_at(job.tree, "spec.template.metadata");
  for (const std::string_view field : {"labels", "annotations"}) {
    for (const Member& entry : members(at(set.tree, {"spec", "template", "metadata", field}))) {
      if (!labels::is_mesh_key(entry.key)) continue;
      if (metadata.find(field) == nullptr) metadata.set(field, Value(Value::Map()));
      metadata.find(field)->set(entry.key, entry.value);
    }
  }
}

// The name is "SET-PURPOSE", with the infix before the purpose. It must fit into a label of the Job's pods.
ComparedObject script_job(const ComparedObject& set, const std::string& infix, ScriptJob job) {
  constexpr std::size_t kLongestName = 63;
  constexpr std::int32_t kSecondsToKeep = 300;
  const std::vector<std::string> claims = claim_templates(set);
  Value container = *server_container(set);
  for (const char* field : {"ports", "lifecycle", "livenessProbe", "readinessProbe", "startupProbe", "args"}) container.erase(field);
  container.set("name", job.purpose);
  container.set("command", Value::list({"bash", "-c", std::move(job.script)}));
  remove_claim_mounts(container, claims);

  Value pod = at(set.tree, {"spec", "template", "spec"});
  for (const char* field : {"topologySpreadConstraints", "terminationGracePeriodSeconds"}) pod.erase(field);
  keep_required_nodes(pod);
  pod.set("restartPolicy", "Never");
  pod.set("containers", Value::list({std::move(container)}));
  if (Value* init = pod.find("initContainers"); init != nullptr && init->is_list()) {
    for (Value& one : init->items()) remove_claim_mounts(one, claims);
  }

  Value spec = Value::map({{"backoffLimit", std::int32_t{job.retries ? 3 : 0}}});
  if (job.expires) spec.set("ttlSecondsAfterFinished", kSecondsToKeep);
  const std::string suffix = infix + "-" + job.purpose;
  ComparedObject out = own_job(set.namespace_, set.name.substr(0, kLongestName - suffix.size()) + suffix, job.component, set.name,
                               std::move(pod), std::move(spec));
  copy_mesh_settings(set, out);
  return out;
}

std::string shell_boolean(bool value) { return value ? "true" : "false"; }

// The script of the Job is a template, which gets these words and those that describe the pod.
ComparedObject pod_job(const ServerPod& pod, ScriptJob job, ShellWords words) {
  words.emplace_back("__POD__", scripts::quoted(pod.name()));
  words.emplace_back("__SERVICE__", scripts::quoted(at(pod.set.tree, "spec").text_at("serviceName")));
  words.emplace_back("__SETTINGS__\n", kShellSettings);
  words.emplace_back("__LEDGERS__\n", shell_script(kLedgerFunctions, words));
  job.script = shell_script(job.script, words);
  return script_job(pod.set, "-" + std::to_string(pod.ordinal), std::move(job));
}

// Since 0.10.1, pravega/bookkeeper generates a new ID for empty volumes. Older images use the host name, which does not change.
bool generates_bookie_ids(const ComparedObject& set) {
  const ImageName image = parse_image(std::string(server_container(set)->text_at("image")));
  return is_apache_bookkeeper(image.repository, image.tag) || (normalize_version(image.tag) && !is_version_below(image.tag, "0.10.1"));
}

}  // namespace

std::string ServerPod::name() const { return names::pod(set.name, static_cast<std::int32_t>(ordinal)); }

std::vector<std::string> ServerPod::claims() const {
  std::vector<std::string> out;
  for (const std::string& claim : claim_templates(set)) out.insert(claim == "journal" ? out.begin() : out.end(), claim + "-" + name());
  return out;
}

const ComparedObject* ServerPod::live_pod(const LiveState& live) const {
  return live.find({"v1", "Pod", set.namespace_, name(), nullptr, {}});
}

const ComparedObject* ServerPod::live_claim(const LiveState& live, const std::string& claim) const {
  return live.find({"v1", "PersistentVolumeClaim", set.namespace_, claim, nullptr, {}});
}

bool ServerPod::is_ready(const LiveState& live) const {
  if (const ComparedObject* pod = live_pod(live)) return has_true_condition(*pod, "Ready");
  const ComparedObject* counted = live.find(set);
  return counted != nullptr && at(counted->tree, {"status", "readyReplicas"}) == Value(replicas_of(*counted).value_or(1));
}

bool has_true_condition(const ComparedObject& object, std::string_view type) {
  const Value::List& conditions = items(at(object.tree, {"status", "conditions"}));
  return std::any_of(conditions.begin(), conditions.end(),
                     [&](const Value& one) { return one.text_at("type") == type && one.text_at("status") == "True"; });
}

// The API server writes all times in UTC and with the same length.
bool is_created_before(const ComparedObject& one, const ComparedObject& other) {
  return metadata_text(one.tree, "creationTimestamp") < metadata_text(other.tree, "creationTimestamp");
}

ComparedObject await_replication_job(const ComparedObject& set) {
  return script_job(
      set, {}, {"copies", names::kBookieCopiesJob, shell_script(kAwaitReplication, {{"__SETTINGS__\n", std::string(kShellSettings)}})});
}

ComparedObject recovery_delay_job(const ComparedObject& set, std::string_view seconds) {
  // The shell treats 0 as a missing argument.
  return script_job(set, {},
                    {"recovery-delay", names::kBookieCopiesJob,
                     "set -eu\n" + std::string(kShellSettings) + "/opt/bookkeeper/bin/bookkeeper shell lostbookierecoverydelay -set " +
                         scripts::quoted(seconds == "0" ? "1" : seconds) + "\n"});
}

ComparedObject drain_job(const ServerPod& pod) {
  return pod_job(pod, {"drain", names::kBookieDecommissionJob, std::string(kDrainBookie)}, {});
}

ComparedObject stopped_bookie_job(const ServerPod& pod) {
  return pod_job(pod, {"decommission", names::kBookieDecommissionJob, std::string(kDecommissionBookie), true, false},
                 {{"__RUNNING__", "0"}, {"__ACCEPTED__", shell_boolean(false)}});
}

ComparedObject recover_job(const ServerPod& pod, bool accepts_loss) {
  return pod_job(pod, {"recover", names::kBookieDecommissionJob, std::string(kDecommissionBookie)},
                 {{"__RUNNING__", "1"}, {"__ACCEPTED__", shell_boolean(accepts_loss)}});
}

ComparedObject replacement_check_job(const ServerPod& pod, bool may_run, bool accepts_loss) {
  if (is_bookies(pod.set)) {
    return pod_job(pod, {"check", names::kBookieDecommissionJob, std::string(kCheckReplicas), false},
                   {{"__MAY_RUN__", shell_boolean(may_run)},
                    {"__ACCEPTED__", shell_boolean(accepts_loss)},
                    {"__MAY_REUSE_ID__", shell_boolean(!generates_bookie_ids(pod.set))}});
  }
  return pod_job(pod, {"check", names::kZookeeperCheckJob, std::string(kCheckQuorum), false},
                 {{"__MAY_RUN__", shell_boolean(may_run)},
                  {"__PORT__", std::to_string(zookeeper_ports(at(*server_container(pod.set), "ports")).client)},
                  {"__REPLICAS__", std::to_string(replicas_of(pod.set).value_or(1))}});
}

// continue_from reuses a Job only if its deletion is directly followed by its creation.
void rerun_job(const ComparedObject& job, std::string_view purpose, std::vector<Action>& actions) {
  kubectl::run_job(job, purpose, kLedgerCopyTime, actions);
  Action pods = kubectl::remove_pods(job);
  pods.what = "Delete any remaining pods of " + kubectl::title_of(job);
  actions.insert(actions.end() - 2, std::move(pods));
}

}  // namespace pvg
