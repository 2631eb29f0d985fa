#include "resolve/hardened.h"

#include <algorithm>

#include "model/scripts.h"
#include "model/security.h"
#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

std::string_view app_text(App app) {
  switch (app) {
    case App::pravega: return "pravega";
    case App::bookkeeper: return "bookkeeper";
    case App::zookeeper: return "zookeeper";
  }
  return {};
}

void add_all(const TextMap& from, TextMap& to) {
  TextMap below = std::exchange(to, from);
  to.merge(std::move(below));
}

}  // namespace

TextMap instance_labels(App app, std::string_view component, std::string_view cluster, const Platform& platform) {
  TextMap out = {{"app.kubernetes.io/component", component},
                 {"app.kubernetes.io/instance", cluster},
                 {"app.kubernetes.io/managed-by", "pravegagen"},
                 {"app.kubernetes.io/name", app_text(app)},
                 {"app.kubernetes.io/part-of", "pravega"}};
  if (component.empty()) out.erase(out.begin());
  out.merge(platform.common_labels);
  return out;
}

ComponentLabels labels(App app, std::string_view component, std::string_view cluster, const TextMap& selector, const TextMap& target,
                       const TextMap& user, const Platform& platform) {
  TextMap object = instance_labels(app, component, cluster, platform);
  add_all(selector, object);
  TextMap pod = object;
  if (target != selector) add_all(target, pod);
  // The user's labels are of the pods; what selects and what names the instance is not theirs to change.
  pod.merge(user);
  return {std::move(object), selector, target, std::move(pod)};
}

void harden_pod(const Platform& platform, std::string_view account, bool user_account, WorkloadModel& workload) {
  workload.service_account = account;
  if (!user_account) {
    ServiceAccountModel& made = workload.makes_account.emplace();
    made.name = account;
    made.labels = workload.labels.object;
    made.automount_token = false;
  }
  workload.automount_token = false;
  workload.service_links = false;
  workload.read_only_root = platform.read_only_root;
  workload.job_metadata = platform.job_metadata;
  workload.image_pull_secrets = platform.pull_secrets;
  workload.claims_when_deleted = "Retain";
  workload.claims_when_scaled = "Retain";
  workload.update_strategy = "RollingUpdate";
  static const kube::Command kStop = kube::shell(scripts::stop());
  workload.pre_stop = kStop;
  PodPassThrough& user = workload.pass_through;
  user.pod_security_context = security::pod_context(platform, user.pod_security_context);
  user.container_security_context = security::container_context(platform);
}

Value pass_through(const std::optional<Value>& member, std::string_view type) {
  return detail::pass_through(member, type, PassThroughAge::current);
}

void set_timing(const Timing& timing, const std::optional<Probe>& user, kube::Probe& probe) {
  const Probe& given = value_or_empty(user);
  if (timing.initial_delay != 0) probe.initial_delay_seconds = timing.initial_delay;
  if (given.initial_delay_seconds) probe.initial_delay_seconds = detail::not_zero(given.initial_delay_seconds);
  probe.period_seconds = given.period_seconds.value_or(timing.period);
  probe.timeout_seconds = given.timeout_seconds.value_or(timing.timeout);
  probe.failure_threshold = given.failure_threshold.value_or(timing.failures);
  if (given.success_threshold) probe.success_threshold = given.success_threshold;
}

void add_external_name(std::string_view service, std::string_view domain, TextMap& annotations) {
  if (domain.empty()) return;
  const std::string_view given = names::external_name(annotations);
  const std::string name = given.empty() ? names::external_dns(service, domain) : std::string(given);
  annotations.emplace(names::kExternalDnsAnnotation, name);
  annotations.emplace(names::kNewExternalDnsAnnotation, name);
}

bool replaces_probe(const WorkloadModel& workload, Component server, std::string_view probe) {
  const Value* given = server_patch(workload.pod_patch, server).find(probe);
  const auto is_handler = [](const Member& member) { return member.value.is_map(); };
  return given != nullptr && (given->is_null() || std::ranges::any_of(members(*given), is_handler));
}

void finish_probes(WorkloadModel& workload) {
  kube::Probe& startup = workload.startup.emplace(workload.liveness);
  startup.initial_delay_seconds.reset();
  startup.success_threshold.reset();
  startup.period_seconds = 10;
  startup.failure_threshold = 90;
  workload.liveness.termination_grace_period_seconds = 5;
}

void name_zookeeper_members(const std::string& members, ConfigModel& config) {
  if (!members.empty()) config.data.set("ZK_URL", members);
}

void keep_heap_dump(TextList& jvm_options, WorkloadModel& workload) {
  constexpr std::string_view kPath = "/heap-dumps";
  const bool decided = std::any_of(jvm_options.begin(), jvm_options.end(), [](const std::string& option) {
    return option.starts_with("-XX:HeapDumpPath=") || option == "-XX:-HeapDumpOnOutOfMemoryError";
  });
  if (decided) return;
  // Java does not overwrite a file, so a fixed name limits the volume to one dump.
  jvm_options.push_back(concat({"-XX:HeapDumpPath=", kPath, "/java.hprof"}));
  workload.scratch.push_back({"heap-dumps", std::string(kPath), "", ""});
}

void give_way(const std::vector<TextVolume>& volumes, const std::vector<MountModel>& mounts, WorkloadModel& workload) {
  const auto is_taken = [&](const ScratchModel& scratch) {
    return std::any_of(mounts.begin(), mounts.end(), [&](const MountModel& mount) { return mount.path == scratch.mount_path; });
  };
  for (const ScratchModel& scratch : workload.scratch) {
    if (!is_taken(scratch)) continue;
    std::erase_if(workload.preparations, [&](const PreparationModel& preparation) { return preparation.volume == scratch.volume; });
  }
  std::erase_if(workload.scratch, is_taken);
  for (ScratchModel& scratch : workload.scratch) {
    if (std::none_of(volumes.begin(), volumes.end(), [&](const TextVolume& volume) { return volume.name == scratch.volume; })) continue;
    const std::string name = "own-" + scratch.volume;
    for (PreparationModel& preparation : workload.preparations) {
      if (preparation.volume == scratch.volume) preparation.volume = name;
    }
    scratch.volume = name;
  }
}

Value resources(const Amounts& amounts) {
  return Value::map({{"limits", Value::map({{"cpu", amounts.cpu_limit}, {"memory", amounts.memory}})},
                     {"requests", Value::map({{"cpu", amounts.cpu_request}, {"memory", amounts.memory}})}});
}

Value claim_spec(const Value& user, std::string_view size) {
  static const Value kOneNode = Value::list({"ReadWriteOnce"});
  Value out = user.is_map() ? user : Value(Value::Map());
  if (out.find("accessModes") == nullptr) out.set("accessModes", kOneNode);
  Value* resources = out.find("resources");
  if (resources == nullptr) {
    out.set("resources", Value::map({{"requests", Value::map({{"storage", size}})}}));
  } else if (resources->find("requests") == nullptr) {
    resources->set("requests", Value::map({{"storage", size}}));
  } else if (resources->find("requests")->find("storage") == nullptr) {
    resources->find("requests")->set("storage", size);
  }
  return out;
}

}  // namespace pvg::hardened
