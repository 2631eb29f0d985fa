// Reads the same parts of an object as the expressions in policies.cc.
#include <algorithm>

#include "catalog/immutable_options.h"
#include "effective/server_config.h"
#include "graph/images.h"
#include "guard/policies.h"
#include "guard/settings.h"
#include "live/views.h"
#include "model/labels.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "text/trim.h"

namespace pvg::guard {

namespace {

std::string_view guarded_value(const ProtectedSetting& setting, const Value& data) {
  for (const std::string& name : setting.names) {
    const std::string prefix = name + "=";
    std::vector<std::string_view> found;
    if (data.find(name) != nullptr) found.push_back(data.text_at(name));
    for (const std::string_view key : {"JAVA_OPTS", "zoo.cfg", "env.sh"}) {
      for (const std::string_view word : split(data.text_at(key), key == "JAVA_OPTS" ? ' ' : '\n')) {
        if (word.starts_with(prefix)) found.push_back(word.substr(prefix.size()));
      }
    }
    if (!found.empty()) return found.back();
  }
  return setting.otherwise;
}

bool changes_guarded_setting(const ProtectedSetting& setting, const Value& before, const Value& after) {
  const Value& data = at(after, "data");
  const ValueChange change{guarded_value(setting, at(before, "data")), guarded_value(setting, data), ObjectView(after).namespace_name()};
  if (change.was == change.is) return false;
  if (setting.comparison == &kDirectoryList) {
    const bool can_expand = data.text_at("BK_allowStorageExpansion") == "true" && data.text_at("BK_ledgerStorageClass") != kDbLedgerStorage;
    return !can_expand || !change.is.starts_with(concat({change.was, ","}));
  }
  return setting.comparison->needs_permit == nullptr || setting.comparison->needs_permit(change);
}

// The parts of a workload that the guard compares.
struct GuardedWorkload {
  std::string version;
  std::vector<std::string> fixed;  // The protected variables, the ConfigMaps in envFrom, and the PVC of long-term storage.
  std::vector<std::string> data_mounts;
};

void add_overrides(const Value& container, std::vector<std::string>& out) {
  const auto is_protected = [](std::string_view name) {
    return std::ranges::any_of(protected_settings(), [&](const ProtectedSetting& one) { return std::ranges::count(one.names, name) > 0; });
  };
  for (const Value& variable : items(at(container, "env"))) {
    if (is_protected(variable.text_at("name"))) out.push_back(concat({variable.text_at("name"), "=", variable.text_at("value")}));
    const std::string words = concat({variable.text_at("value"), " -D", at(variable, {"valueFrom", "secretKeyRef"}).text_at("key")});
    for (const std::string_view word : split(words, ' ')) {
      if (is_protected(word.substr(0, word.find('=')))) out.emplace_back(word);
    }
  }
}

GuardedWorkload guarded_workload(const WorkloadView& workload) {
  const Value* server = effective::server_container(workload.tree());
  if (server == nullptr) return {};
  const PodView pod = workload.pod_template();
  std::string version(workload.annotation(kZookeeperVersionAnnotation));
  if (version.empty()) version = parse_image(server->text_at("image")).tag;
  GuardedWorkload out{normalize_version(version).value_or(""), {}, {}};
  add_overrides(*server, out.fixed);
  for (const Value& container : items(at(pod.tree(), {"spec", "initContainers"}))) {
    if (container.text_at("name") == "secrets") add_overrides(container, out.fixed);
  }
  for (const Value& source : items(at(*server, "envFrom"))) {
    const std::string_view config_map = at(source, "configMapRef").text_at("name");
    if (!config_map.empty()) out.fixed.push_back(concat({source.text_at("prefix"), " ", config_map}));
  }
  std::vector<std::string_view> other_volumes;
  for (const Value& volume : pod.volumes()) {
    if (volume.text_at("name") == "tier2") {
      out.fixed.emplace_back(at(volume, "persistentVolumeClaim").text_at("claimName"));
    } else {
      other_volumes.push_back(volume.text_at("name"));
    }
  }
  for (const Value& mount : items(at(*server, "volumeMounts"))) {
    if (std::ranges::count(other_volumes, mount.text_at("name")) > 0) continue;
    out.data_mounts.push_back(
        concat({mount.text_at("name"), " ", mount.text_at("mountPath"), " ", mount.text_at("subPath"), " ", mount.text_at("subPathExpr")}));
  }
  std::ranges::sort(out.data_mounts);
  return out;
}

}  // namespace

bool needs_permit(Component component, const Value& before, const Value& after) {
  if (after.text_at("kind") == ObjectKind::config_map) {
    const bool has_bookie_variables = at(before, "data").find("PRAVEGA_CLUSTER_NAME") != nullptr;
    return std::ranges::any_of(protected_settings(), [&](const ProtectedSetting& one) {
      const bool applies = one.component == component || (one.component == Component::bookie && has_bookie_variables);
      return applies && changes_guarded_setting(one, before, after);
    });
  }
  if (after.text_at("kind") == ObjectKind::service) {
    const auto gains = [&](std::string_view part, std::string_view map, std::string_view label) {
      return at(before, {part, map, label}).is_null() && !at(after, {part, map, label}).is_null();
    };
    return gains("metadata", "labels", labels::kDefaultClients) || gains("spec", "selector", labels::kExternalAccess);
  }
  const GuardedWorkload was = guarded_workload(WorkloadView(before));
  const GuardedWorkload is = guarded_workload(WorkloadView(after));
  const bool is_downgrade = !was.version.empty() && !is.version.empty() && is_version_below(is.version, was.version);
  const auto has_agent = [](const Value& workload) { return effective::has_agent(at(workload, {"spec", "template", "spec"})); };
  const bool rolls_out_agent =
      component == Component::segment_store && !has_agent(before) && has_agent(after) && !WorkloadView(after).updates_on_delete();
  return is_downgrade || rolls_out_agent || was.fixed != is.fixed || !std::ranges::includes(is.data_mounts, was.data_mounts);
}

}  // namespace pvg::guard
