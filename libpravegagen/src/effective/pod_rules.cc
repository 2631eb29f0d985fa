// Rules about the pod around a server: the volumes of its data directories, its network, and the variables of its start script.
#include <algorithm>
#include <utility>

#include "effective/server_checks.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// Returns why the volume cannot keep a directory's data, or an empty text if it can.
std::string_view volume_problem(const CheckedServer& server, const Volume& volume) {
  const bool must_be_shared = server.config.product == Product::pravega;
  const auto* set = std::get_if<kube::StatefulSet>(&server.workload.object);
  const bool is_single = set != nullptr && set->replicas == 1;
  if (volume.read_only) return "is on a read-only volume, so the server cannot write to it";
  switch (volume.kind) {
    case Volume::Kind::container: return "is not on a volume, so its data is lost when the container restarts";
    case Volume::Kind::empty_dir: return "is on a temporary volume, so its data is lost when the pod is replaced";
    case Volume::Kind::host_path:
      return server.run.platform.nodes == 1 && (must_be_shared || is_single)
                 ? ""
                 : "is on a hostPath volume, so its data does not follow a pod to another node";
    case Volume::Kind::claim_template:
      return must_be_shared && !is_single ? "is on a separate volume for each pod, so a segment store cannot read the others' data" : "";
    case Volume::Kind::shared_claim:
    case Volume::Kind::other: break;
  }
  // A subPathExpr with the pod's name gives each pod its own directory.
  if (must_be_shared || is_single || volume.path.find("$(") != std::string::npos) return {};
  return "is on a volume that all pods share, so the servers would overwrite each other's data";
}

void check_data_directories(const CheckedServer& server) {
  const ServerConfig& config = server.config;
  const bool is_ephemeral = equal_ignoring_case(at(server.input.document.root, "spec").text_at("storageType"), "ephemeral");
  if (config.variable("MOUNT_IN_CONTAINER") != nullptr) return;  // The entrypoint mounts an NFS share itself.
  for (const DataDirectory& directory : config.directories) {
    const Volume::Kind kind = directory.volume.kind;
    if (is_ephemeral && (kind == Volume::Kind::container || kind == Volume::Kind::empty_dir)) continue;
    if (directory.property == "dataLogDir" && config.property(directory.property) == nullptr) continue;
    const std::string_view problem = volume_problem(server, directory.volume);
    const Cause cause = problem.empty() ? Cause() : server.cause_of_volume(directory);
    if (!cause) continue;
    const bool needs_claim = directory.property == "dataLogDir" && kind == Volume::Kind::container && server.is_hardened();
    const std::string_view hint = needs_claim ? "set spec.persistence.dataLogVolumeClaimTemplate, which gives each server a "
                                                "PersistentVolumeClaim for this directory; or keep the directory under /data"
                                  : config.product == Product::zookeeper
                                      ? "keep the directory under /data, which is on each server's own PersistentVolumeClaim"
                                  : config.product == Product::bookkeeper
                                      ? "list the directory in spec.options, which gives it a PersistentVolumeClaim in each pod, "
                                        "and do not mount another volume there"
                                      : "keep the directory on the volume of spec.pravega.longtermStorage.filesystem, at /mnt/tier2";
    report(server.run, cause, server.harm(), Code::lost_data,
           concat({"the directory ", quoted(directory.path), " (", directory.property, ") ", problem}), std::string(hint));
  }
}

void check_host_network(const CheckedServer& server) {
  if (at(*server.config.pod, "hostNetwork") != Value(true)) return;
  const Cause cause = server.cause_of_pod_field("hostNetwork");
  const std::string_view dns = server.config.pod->text_at("dnsPolicy");
  if (!cause) return;
  if (server.config.product == Product::zookeeper) {
    report(
        server.run, cause, server.harm(), Code::refused_value,
        "with hostNetwork a pod has its node's host name, but each ZooKeeper server derives its ID and address from the pod's host name, "
        "so no ensemble would form",
        "remove hostNetwork; to reach ZooKeeper from outside the cluster, set spec.externalAccess");
  } else if (dns != "ClusterFirstWithHostNet" && dns != "None") {
    report(server.run, cause, Severity::warning, Code::refused_value,
           "with hostNetwork a pod uses its node's DNS server, so it cannot resolve the names of Services",
           "also set `dnsPolicy: ClusterFirstWithHostNet`");
  }
}

// Returns the field that replaces a variable of the official ZooKeeper image's entrypoint.
std::string_view replacement_of(std::string_view variable) {
  constexpr std::pair<std::string_view, std::string_view> kReplacements[] = {
      {"ZOO_4LW_COMMANDS_WHITELIST", "list the commands in spec.config.fourLetterWords instead"},
      {"ZOO_ADMINSERVER_ENABLED", "set admin.enableServer in spec.config.additionalConfig instead"},
      {"ZOO_AUTOPURGE_PURGEINTERVAL", "set spec.config.autoPurgePurgeInterval instead"},
      {"ZOO_AUTOPURGE_SNAPRETAINCOUNT", "set spec.config.autoPurgeSnapRetainCount instead"},
      {"ZOO_DATA_DIR", "remove this variable; the data is always in /data, on the volume of spec.persistence"},
      {"ZOO_DATA_LOG_DIR", "set spec.persistence.dataLogVolumeClaimTemplate instead"},
      {"ZOO_HEAP_SIZE", "set the variable ZK_SERVER_HEAP instead"},
      {"ZOO_INIT_LIMIT", "set spec.config.initLimit instead"},
      {"ZOO_MAX_CLIENT_CNXNS", "set spec.config.maxClientCnxns instead"},
      {"ZOO_MY_ID", "remove this variable; each server's ID is derived from its pod's name"},
      {"ZOO_SERVERS", "set spec.replicas instead"},
      {"ZOO_STANDALONE_ENABLED", "set spec.replicas instead"},
      {"ZOO_SYNC_LIMIT", "set spec.config.syncLimit instead"},
      {"ZOO_TICK_TIME", "set spec.config.tickTime instead"},
  };
  for (const auto& [name, hint] : kReplacements) {
    if (name == variable) return hint;
  }
  return "set the matching property in spec.config.additionalConfig instead";
}

void check_zookeeper_variable(const CheckedServer& server, const Setting& variable) {
  const std::string& name = variable.name;
  const bool is_read_by_server_script =
      name == "ZOO_LOG_DIR" || name == "ZOO_LOG4J_PROP" || name == "ZOO_NOEXEC" || name.starts_with("ZOO_DATADIR_");
  const bool is_of_entrypoint = name.starts_with("ZOO_") && !is_read_by_server_script;
  // Adobe's fork of the operator's image reads these two. Its IDs start at OFFSET, which is 1 by default.
  const bool is_of_fork = (name == "OFFSET" && variable.value != "1") || name == "SEED_NODE";
  if ((!is_of_entrypoint && !is_of_fork) || (variable.known && variable.value.empty())) return;
  const bool is_referenced = std::ranges::any_of(items(at(*server.config.container, "env")), [&](const Value& item) {
    return item.text_at("value").find("$(" + name + ")") != std::string_view::npos;
  });
  const Cause cause = server.cause_of_variable(variable);
  if (!cause || (is_of_entrypoint && is_referenced)) return;
  if (is_of_entrypoint) {
    report(server.run, cause, Severity::warning, Code::ignored_value,
           name + " has no effect: only an image's entrypoint reads it, and the pod runs its own start script instead",
           std::string(replacement_of(name)), is_secret_key(name));
  } else if (server.config.image_kind == ImageKind::official_zookeeper || server.config.version == "0.2.15") {
    report(server.run, cause, Severity::warning, Code::ignored_value, name + " has no effect: this image's start script does not read it",
           "remove this variable");
  } else if (server.is_hardened()) {
    report(server.run, cause, Severity::error, Code::forbidden_property,
           name +
               " is not supported: the generated preStop hook and Job assume that the ensemble has the server IDs 1 to spec.replicas, so "
               "they would remove the other servers",
           "remove this variable");
  }
}

}  // namespace

void check_pod(const CheckedServer& server) {
  check_data_directories(server);
  check_host_network(server);
  if (server.config.product != Product::zookeeper) return;
  for (const Setting& variable : server.config.environment) check_zookeeper_variable(server, variable);
}

}  // namespace pvg::effective
