#include "effective/server_config.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "catalog/bookie_directories.h"
#include "catalog/immutable_options.h"
#include "catalog/property_value.h"
#include "effective/ensemble.h"
#include "graph/images.h"
#include "model/server_jar.h"
#include "resources/bookkeeper_cluster.h"
#include "resources/bookkeeper_image.h"
#include "resources/component.h"
#include "resources/object_names.h"
#include "resources/pravega_image.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "settings/container.h"
#include "settings/start_scripts.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// Returns the BookKeeper release in the bookie image of a Pravega release.
std::int64_t bundled_bookkeeper(std::int64_t pravega) {
  if (pravega >= release_number(14)) return release_number(15, 3);
  if (pravega >= release_number(10)) return release_number(14, 1);
  if (pravega >= release_number(9)) return release_number(11, 1);
  return pravega >= release_number(7) ? release_number(9, 2) : release_number(7, 3);
}

void identify_image(const Value& workload, ServerConfig& server) {
  server.image = server.container->text_at("image");
  server.version = split_image(server.image).tag;
  const std::string_view repository = split_image(server.image).name;
  if (server.product == Product::pravega) {
    server.image_kind = is_pravega_java17(repository) ? ImageKind::pravega_java17 : ImageKind::pravega;
    server.release = release_of(server.version, 0);
  } else if (server.product == Product::zookeeper) {
    // A mirror can give the official image any name, but the command shows which start script runs.
    const bool is_official = is_official_zookeeper(repository, server.version) ||
                             std::ranges::count(items(at(*server.container, "command")), Value("/conf/zookeeperStart.sh")) > 0;
    server.image_kind = is_official ? ImageKind::official_zookeeper : ImageKind::pravega_zookeeper;
    const std::string_view stated = at(workload, {"metadata", "annotations"}).text_at(kZookeeperVersionAnnotation);
    server.release = release_of(zookeeper_version(stated, server.version), 3);
  } else if (is_apache_bookkeeper(repository, server.version)) {
    server.image_kind = ImageKind::apache_bookkeeper;
    server.release = release_of(server.version, 4);
  } else {
    server.image_kind = ImageKind::pravega_bookkeeper;
    server.image_release = release_of(server.version, 0);
    if (server.image_release) server.release = bundled_bookkeeper(*server.image_release);
  }
}

Setting variable_or(const ServerConfig& server, std::string_view name, std::string_view otherwise) {
  const Setting* variable = server.variable(name);
  return variable != nullptr && (!variable->known || !variable->value.empty()) ? *variable
                                                                               : Setting{std::string(name), std::string(otherwise)};
}

// Returns "/ROOT/CLUSTER/BOOKKEEPER/ledgers", with the origin of the cluster's name.
Setting ledger_path_of(const Setting& root, const Setting& cluster, const Setting& bookkeeper) {
  Setting out{"ledger path", {}};
  out.origin = cluster.origin;
  for (const Setting* part : {&root, &cluster, &bookkeeper}) {
    out.value += "/" + (part->known ? part->value : "$(" + part->reference + ")");
    out.known = out.known && part->known;
    out.secret = out.secret || part->secret;
  }
  out.value += "/ledgers";
  if (!out.known) std::swap(out.value, out.reference);
  return out;
}

void add_directories(const Value& workload, std::string_view property, ServerConfig& server) {
  const std::string_view list = server.text(property);
  if (list.empty()) return;
  const Mounts mounts(*server.container);
  const std::vector<std::string_view> paths = server.product == Product::bookkeeper ? split(list, ',') : std::vector{list};
  for (const std::string_view written : paths) {
    const std::string_view path = trim(written);
    const std::string_view base = path.starts_with('/') ? std::string_view() : server.container->text_at("workingDir");
    // The working directory that the image defines is never on a volume.
    const bool is_resolved = path.starts_with('/') || !base.empty();
    server.directories.push_back(
        {property, std::string(path), is_resolved ? with_source(mounts.at_path(concat({base, "/", path})), workload) : Volume()});
  }
}

void describe_zookeeper(const Value& workload, const FindObject& find, ServerConfig& server) {
  add_directories(workload, "dataDir", server);
  add_directories(workload, "dataLogDir", server);
  for (const Value& port : items(at(*server.container, "ports"))) {
    const Value& number = at(port, "containerPort");
    if (port.text_at("name") == "client" && number.kind() == Kind::integer)
      server.client_port = static_cast<std::int32_t>(number.integer());
  }
  // The start script writes the port from env.sh into the ensemble's member list.
  constexpr std::string_view kAssignment = "\nCLIENT_PORT=";
  const std::string script = mounted_file(server, "/conf/env.sh", find).value;
  if (const std::size_t line = script.rfind(kAssignment); line != std::string::npos) {
    std::from_chars(script.data() + line + kAssignment.size(), script.data() + script.size(), server.client_port);
  }
  server.tls = server.is_enabled("client.portUnification") || server.property("secureClientPort") != nullptr;
}

void describe_bookie(const Value& workload, std::string_view namespace_, ServerConfig& server) {
  for (const Directories& kind : {kJournalDirectories, kLedgerDirectories, kIndexDirectories})
    add_directories(workload, kind.option, server);
  server.ensemble = ensemble_at(variable_or(server, "ZK_URL", "127.0.0.1:2181"), namespace_);
  server.ledger_path =
      ledger_path_of(variable_or(server, "PRAVEGA_PATH", "pravega"), variable_or(server, "PRAVEGA_CLUSTER_NAME", kImageClusterName),
                     variable_or(server, "BK_CLUSTER_NAME", "bookkeeper"));
  if (const Setting* address = server.property("advertisedAddress")) server.published_address = *address;
  const bool is_embedded = property_switch(server.product, server.text("autoRecoveryDaemonEnabled")).value_or(true);
  server.auto_recovery = is_embedded || server.variable(kSeparateAutoRecovery) != nullptr;
  // The catalog lists a default for this property, but a bookie enables TLS only if it is set.
  const Setting* factory = server.property("tlsProviderFactoryClass");
  server.tls = factory != nullptr && (!factory->known || !factory->value.empty());
  server.zookeeper_tls = equal_ignoring_case(server.system_property("zookeeper.client.secure"), "true");
}

void describe_storage(const Value& workload, const FindObject& find, ServerConfig& server) {
  constexpr std::pair<std::string_view, std::string_view> kLocations[] = {
      {"FILESYSTEM", "filesystem.root"},
      {"HDFS", "hdfs.connect.uri hdfs.root"},
      {"EXTENDEDS3", "extendeds3.connect.config.uri extendeds3.bucket extendeds3.prefix"},
      {"S3", "s3.connect.config.uri s3.bucket s3.prefix"},
      {"AZURE", "azure.endpoint azure.container azure.prefix"},
      {"GCP", "gcp.bucket gcp.prefix"}};
  LongTermStorage& storage = server.storage;
  storage.type = server.text("pravegaservice.storage.impl.name");
  for (const auto& [type, keys] : kLocations) {
    if (type != storage.type) continue;
    for (const std::string_view key : split(keys, ' ')) storage.location.push_back(server.property_or_default(key));
  }
  // The argument file repeats the ECS address with the credentials appended, and credentials are not part of the location.
  for (const Setting& address : server.overridden) {
    if (address.origin.key == "EXTENDEDS3_CONFIGURI" && storage.type == "EXTENDEDS3" && !storage.location[0].reference.empty()) {
      storage.location[0] = address;
    }
  }
  if (storage.type != "FILESYSTEM") return;
  add_directories(workload, "filesystem.root", server);
  if (server.directories.empty() || server.directories[0].volume.kind != Volume::Kind::shared_claim) return;
  const Value* claim = find("PersistentVolumeClaim", server.directories[0].volume.source);
  const std::string_view name = claim == nullptr ? std::string_view() : at(*claim, "spec").text_at("volumeName");
  const Value* volume = name.empty() ? nullptr : find("PersistentVolume", name);
  if (const Value* nfs = volume == nullptr ? nullptr : at(*volume, "spec").find("nfs")) {
    storage.nfs = concat({nfs->text_at("server"), ":", nfs->text_at("path")});
  }
}

void describe_pravega(const Value& workload, std::string_view namespace_, const FindObject& find, ServerConfig& server) {
  const bool is_controller = server.component == Component::controller;
  const auto key = [&](std::string_view suffix) { return concat({is_controller ? "controller." : "pravegaservice.", suffix}); };
  server.ensemble = ensemble_at(server.property_or_default(key("zk.connect.uri")), namespace_);
  server.tls = server.is_enabled(key("security.tls.enable"));
  server.zookeeper_tls = server.is_enabled(key("zk.connect.security.enable"));
  server.authentication =
      server.is_enabled(is_controller ? "controller.security.auth.enable" : "autoScale.controller.connect.security.auth.enable");
  const Setting* address = server.property(key(is_controller ? "service.rpc.published.host.nameOrIp" : "service.published.host.nameOrIp"));
  if (address != nullptr) server.published_address = *address;
  if (is_controller) return;
  const Setting external = variable_or(server, "K8_EXTERNAL_ACCESS", {});
  server.external_access = !external.known || !external.value.empty();
  server.ledger_path = server.property_or_default("bookkeeper.ledger.path");
  if (server.ledger_path.known && server.ledger_path.value.empty()) {
    server.ledger_path = ledger_path_of({{}, "pravega"}, server.property_or_default(kClusterNameOption), {{}, "bookkeeper"});
  }
  describe_storage(workload, find, server);
}

}  // namespace

const Value* pod_server_container(const Value& pod) {
  for (const Value& container : items(at(pod, {"spec", "containers"}))) {
    if (is_server_container(container.text_at("name"))) return &container;
  }
  return nullptr;
}

const Value* server_container(const Value& workload) { return pod_server_container(at(workload, {"spec", "template"})); }

bool has_agent(const Value& pod_spec) {
  const auto is_agent = [](const Value& volume) { return volume.text_at("name") == server_jar::kVolume; };
  return std::ranges::any_of(items(at(pod_spec, "volumes")), is_agent);
}

std::optional<ServerConfig> server_config(const Value& workload, std::string_view namespace_, const FindObject& find) {
  const Value* container = workload.text_at("kind") == "Job" ? nullptr : server_container(workload);
  if (container == nullptr) return std::nullopt;
  ServerConfig server;
  server.container = container;
  server.pod = &at(workload, {"spec", "template", "spec"});
  const ComponentRow& row = *find_component(&ComponentRow::container, container->text_at("name"));
  server.component = row.component;
  if (row.owner_kind == "BookkeeperCluster") server.product = Product::bookkeeper;
  if (row.owner_kind == "PravegaCluster") server.product = Product::pravega;
  identify_image(workload, server);
  server.environment = environment_of(*container, find, server.unread);
  run_start_script(server, find);

  TextList sizes;
  for (const Setting& option : server.jvm_options) {
    // A size that is not known still replaces an earlier one.
    const std::string& text = option.known ? option.value : option.reference;
    if (text.starts_with("-X")) sizes.push_back(text);
  }
  server.memory = memory::sizes_in(sizes);
  server.memory_limit = memory::limit_in(at(*container, "resources"));
  server.headless_service = at(workload, "spec").text_at("serviceName");
  for (const Value* owner : {server.pod, container}) {
    const Value& user = at(*owner, {"securityContext", "runAsUser"});
    if (user.kind() == Kind::integer) server.user = user.integer();
  }
  if (server.product == Product::zookeeper) describe_zookeeper(workload, find, server);
  if (server.product == Product::bookkeeper) describe_bookie(workload, namespace_, server);
  if (server.product == Product::pravega) describe_pravega(workload, namespace_, find, server);
  return server;
}

}  // namespace pvg::effective
