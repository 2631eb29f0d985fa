#include "settings/start_scripts.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

#include "catalog/bookie_directories.h"
#include "catalog/compaction.h"
#include "schema/value_text.h"
#include "settings/container.h"
#include "text/trim.h"
#include "text/utf8.h"

namespace pvg::effective {

namespace {

struct VariableProperty {
  std::string_view variable;
  std::string_view property;
};

// The controller's own configuration file refers to these variables. A JVM option overrides them.
constexpr VariableProperty kControllerFileVariables[] = {
    {"ACCESS_TOKEN_TTL_IN_SECONDS", "controller.security.auth.delegationToken.ttl.seconds"},
    {"ASYNC_TASK_POOL_SIZE", "controller.service.asyncTaskPool.size"},
    {"AUTHORIZATION_ENABLED", "controller.security.auth.enable"},
    {"BUCKET_COUNT", "controller.retention.bucket.count"},
    {"CLUSTER_MIN_REBALANCE_INTERVAL", "controller.rebalance.interval.seconds.min"},
    {"CLUSTER_NAME", "controller.cluster.name"},
    {"COMPLETED_TXN_TTL_IN_HOURS", "controller.transaction.ttl.hours"},
    {"CONTAINER_COUNT", "controller.container.count"},
    {"CONTROLLER_RPC_PUBLISHED_HOST", "controller.service.rpc.published.host.nameOrIp"},
    {"CONTROLLER_RPC_PUBLISHED_PORT", "controller.service.rpc.published.port"},
    {"CONTROLLER_SERVER_PORT", "controller.service.rpc.listener.port"},
    {"HOST_MONITOR_ENABLE", "controller.hostMonitor.enable"},
    {"MAX_LEASE_VALUE", "controller.transaction.lease.count.max"},
    {"MIN_LEASE_VALUE", "controller.transaction.lease.count.min"},
    {"REPLY_WITH_STACK_TRACE_ON_ERROR", "controller.request.replyWithStackTraceOnError.enable"},
    {"REQUEST_TRACING_ENABLED", "controller.request.tracing.enable"},
    {"REST_SERVER_IP", "controller.service.rest.listener.host.ip"},
    {"REST_SERVER_PORT", "controller.service.rest.listener.port"},
    {"RETENTION_FREQUENCY_MINUTES", "controller.retention.frequency.minutes"},
    {"RETENTION_THREAD_POOL_SIZE", "controller.retention.thread.count"},
    {"SECURE_ZK", "controller.zk.connect.security.enable"},
    {"SERVICE_HOST_IP", "controller.segmentstore.connect.host.nameOrIp"},
    {"SERVICE_HOST_PORT", "controller.segmentstore.connect.port"},
    {"TLS_CERT_FILE", "controller.security.tls.server.certificate.location"},
    {"TLS_ENABLED", "controller.security.tls.enable"},
    {"TLS_KEY_FILE", "controller.security.tls.server.privateKey.location"},
    {"TLS_PROTOCOL_VERSION", "controller.security.tls.protocolVersion"},
    {"TLS_TRUST_STORE", "controller.security.tls.trustStore.location"},
    {"TOKEN_SIGNING_KEY", "controller.security.auth.delegationToken.signingKey.basis"},
    {"USER_PASSWORD_FILE", "controller.security.pwdAuthHandler.accountsDb.location"},
    {"ZK_MAX_RETRIES", "controller.zk.connect.retries.count.max"},
    {"ZK_RETRY_SLEEP_MS", "controller.zk.connect.retries.interval.milliseconds"},
    {"ZK_SESSION_TIMEOUT_MS", "controller.zk.connect.session.timeout.milliseconds"},
    {"ZK_TRUSTSTORE_FILE_PATH", "controller.zk.connect.security.tls.trustStore.location"},
    {"ZK_TRUSTSTORE_PASSWORD_FILE_PATH", "controller.zk.connect.security.tls.trustStore.pwd.location"},
};

// The entrypoint appends these to JAVA_OPTS if the variable is not empty.
constexpr VariableProperty kControllerScriptVariables[] = {{"ZK_URL", "controller.zk.connect.uri"}};
constexpr VariableProperty kSegmentStoreScriptVariables[] = {
    {"TIER2_STORAGE", "pravegaservice.storage.impl.name"},
    {"PUBLISHED_ADDRESS", "pravegaservice.service.published.host.nameOrIp"},
    {"PUBLISHED_PORT", "pravegaservice.service.published.port"},
    {"ZK_URL", "pravegaservice.zk.connect.uri"},
    {"CONTROLLER_URL", "autoScale.controller.connect.uri"},
    {"ZK_URL", "bookkeeper.zk.connect.uri"},
    {"BK_ZK_URL", "bookkeeper.zk.connect.uri"},
};
constexpr VariableProperty kFileSystemVariables[] = {{"NFS_MOUNT", "filesystem.root"}};
constexpr VariableProperty kHdfsVariables[] = {
    {"HDFS_URL", "hdfs.connect.uri"}, {"HDFS_ROOT", "hdfs.root"}, {"HDFS_REPLICATION", "hdfs.replication.factor"}};
constexpr VariableProperty kEcsVariables[] = {{"EXTENDEDS3_CONFIGURI", "extendeds3.connect.config.uri"},
                                              {"EXTENDEDS3_BUCKET", "extendeds3.bucket"},
                                              {"EXTENDEDS3_PREFIX", "extendeds3.prefix"}};

// QuorumPeerConfig reads the keys with these prefixes from zoo.cfg only. It turns every other key into the system property zookeeper.KEY.
constexpr std::string_view kZooCfgOnly =
    "autopurge. clientPort connectToLearnerMasterLimit dataDir dataLogDir dynamicConfigFile electionAlg group. initLimit jvm.pause. "
    "localSessions maxClientCnxns maxSessionTimeout metricsProvider. minSessionTimeout observerMasterPort oraclePath peerType "
    "portUnification quorum.auth. quorum.cnxn. quorumListenOnAllIPs reconfigEnabled secureClientPort server. sslQuorum standaloneEnabled "
    "syncEnabled syncLimit tickTime version weight.";

// Removes one key or value of a Java properties file from the front of the text, and resolves its escapes.
std::string take_properties_text(std::string_view& text, std::string_view terminators) {
  const auto skip_blanks = [&] { text.remove_prefix(std::min(text.find_first_not_of(" \t\f"), text.size())); };
  std::string out;
  skip_blanks();
  while (!text.empty() && terminators.find(text.front()) == std::string_view::npos) {
    const bool is_escape = text.front() == '\\' && text.size() > 1;
    const char c = text[is_escape ? 1 : 0];
    text.remove_prefix(is_escape ? 2 : 1);
    std::uint32_t unit = 0;
    if (!is_escape) {
      out += c;
    } else if (c == '\n') {
      skip_blanks();
    } else if (c == 'u' && text.size() >= 4 && std::from_chars(text.data(), text.data() + 4, unit, 16).ptr == text.data() + 4) {
      append_utf8(out, unit >= 0xD800 && unit < 0xE000 ? 0xFFFD : unit);
      text.remove_prefix(4);
    } else {
      out += c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c == 'f' ? '\f' : c;
    }
  }
  skip_blanks();
  return out;
}

class StartScript {
 public:
  StartScript(ServerConfig& server, const FindObject& find) : server_(server), find_(find) {}

  void run() {
    server_.jvm_options.reserve(32);
    server_.properties.reserve(32);
    add_options("JAVA_TOOL_OPTIONS", Splitting::quotes);
    add_options("JDK_JAVA_OPTIONS", Splitting::quotes);
    if (server_.product == Product::pravega) {
      start_pravega();
    } else if (server_.product == Product::bookkeeper) {
      start_bookie();
    } else {
      start_zookeeper();
    }
  }

 private:
  // The shell's ${NAME:-default} treats an empty variable as unset.
  [[nodiscard]] const Setting* nonempty(std::string_view name) const {
    const Setting* variable = server_.variable(name);
    return variable != nullptr && variable->known && variable->value.empty() ? nullptr : variable;
  }

  void add_option(Setting option) {
    if (option.value.starts_with('@') && add_argument_file(std::string_view(option.value).substr(1))) return;
    const std::string_view text = option.known ? option.value : option.reference;
    option.name = text.starts_with("-D") ? text.substr(2, text.find('=') - 2) : std::string_view();
    server_.jvm_options.push_back(std::move(option));
  }

  bool add_options(std::string_view name, Splitting splitting) {
    const Setting* variable = nonempty(name);
    if (variable == nullptr) return false;
    for (Setting& option : arguments_in(*variable, splitting, server_.environment)) add_option(std::move(option));
    return true;
  }

  // Adds an option whose value the script takes from a variable.
  void add_sized_option(std::string_view prefix, std::string_view name, std::string_view otherwise, std::string_view suffix = {}) {
    const Setting* variable = nonempty(name);
    Setting option = variable != nullptr ? *variable : Setting{{}, std::string(otherwise)};
    if (option.known) {
      option.value = concat({prefix, option.value, suffix});
    } else {
      option.reference = concat({prefix, "$(", option.reference, ")", suffix});
    }
    add_option(std::move(option));
  }

  // Hardened mode passes values from Secrets in an argument file. An init container writes it, with one printf command per property.
  bool add_argument_file(std::string_view path) {
    constexpr std::string_view kCommand = "printf '\"-D%s=%s\"\\n' ";
    constexpr std::string_view kValue = " \"$(escaped ";
    for (const Value& writer : items(at(*server_.pod, "initContainers"))) {
      const Value::List& command = items(at(writer, "command"));
      if (command.empty() || !command[command.size() - 1].is_string()) continue;
      const std::string& script = command[command.size() - 1].string();
      if (script.find(kCommand) == std::string::npos || script.find(path) == std::string::npos) continue;
      const std::vector<Setting> secrets = environment_of(writer, find_, server_.unread);
      for (std::string_view line : split(script, '\n')) {
        line = trim(line);
        const std::size_t value = line.find(kValue);
        if (!line.starts_with(kCommand) || value == std::string_view::npos || !line.ends_with(")\"")) continue;
        const std::string_view name = line.substr(kCommand.size(), value - kCommand.size());
        const std::string_view words = line.substr(value + kValue.size(), line.size() - value - kValue.size() - 2);
        for (Setting& option : arguments_in({{}, concat({"-D", name, "=", words})}, Splitting::shell_eval, secrets)) {
          const std::size_t variable = std::min(words.find("$SECRET_"), words.size() - 1) + 1;
          if (const Setting* source = find_setting(secrets, words.substr(variable, words.find('"', variable) - variable))) {
            option.origin = source->origin;
          }
          if (!option.value.starts_with('@')) add_option(std::move(option));
        }
      }
      return true;
    }
    return false;
  }

  // Turns the option -Dname=value into its value.
  static Setting value_of_option(Setting option) {
    const std::string prefix = "-D" + option.name + "=";
    option.value.erase(0, prefix.size());
    if (!option.reference.starts_with(prefix)) return option;
    option.reference.erase(0, prefix.size());
    if (option.reference.starts_with("$(") && option.reference.find(')') + 1 == option.reference.size()) {
      option.reference = option.reference.substr(2, option.reference.size() - 3);
    }
    return option;
  }

  [[nodiscard]] Setting as_property(std::string_view name, Setting setting) const {
    setting.found = find_property(server_.product, name);
    const Property* property = setting.found.property;
    setting.spelling = name;
    setting.name = property != nullptr && !property->is_prefix() ? property->key() : name;
    setting.secret = setting.secret || (property != nullptr ? property->secret : is_secret_key(name));
    return setting;
  }

  // A later value replaces an earlier one, except that Pravega prefers an older name to the current one.
  void put(Setting property) {
    const auto place = std::ranges::lower_bound(server_.properties, property.name, {}, &Setting::name);
    if (place == server_.properties.end() || place->name != property.name) {
      server_.properties.insert(place, std::move(property));
      return;
    }
    if (place->found.alias == nullptr || property.found.alias != nullptr) std::swap(*place, property);
    server_.overridden.push_back(std::move(property));
  }

  void put_options_from(std::size_t first) {
    for (const Setting& option : std::span(server_.jvm_options).subspan(first)) {
      if (!option.name.empty()) put(as_property(option.name, value_of_option(option)));
    }
  }

  void put_script_variables(std::span<const VariableProperty> table) {
    for (const auto& [name, property] : table) {
      const Setting* variable = nonempty(name);
      if (variable == nullptr) continue;
      std::vector<Setting> words = arguments_in(*variable, Splitting::shell_eval, server_.environment);
      if (!words.empty()) put(as_property(property, std::move(words.front())));
    }
  }

  void start_pravega() {
    const bool is_controller = server_.component == Component::controller;
    if (is_controller) {
      for (const auto& [name, property] : kControllerFileVariables) {
        if (const Setting* variable = server_.variable(name)) put(as_property(property, *variable));
      }
      for (const Setting& variable : server_.environment) {
        if (variable.name.starts_with("controller.")) put(as_property(variable.name, variable));
      }
    }
    add_option({{}, is_controller ? "-Xms128m" : "-Xms512m"});
    add_options("JAVA_OPTS", Splitting::shell_eval);
    put_options_from(0);
    // The entrypoint uses the name of the pod as the prefix of the metrics.
    put(as_property(is_controller ? "controller.metrics.prefix" : "metrics.prefix", {{}, {}, "field/metadata.name", false}));
    if (is_controller) {
      put_script_variables(kControllerScriptVariables);
    } else {
      put_script_variables(kSegmentStoreScriptVariables);
      const Setting* storage = server_.variable("TIER2_STORAGE");
      const std::string_view type = storage != nullptr ? std::string_view(storage->value) : std::string_view();
      if (type == "FILESYSTEM") put_script_variables(kFileSystemVariables);
      if (type == "HDFS") put_script_variables(kHdfsVariables);
      if (type == "EXTENDEDS3") put_script_variables(kEcsVariables);
    }
    const std::size_t first = server_.jvm_options.size();
    add_options(is_controller ? "PRAVEGA_CONTROLLER_OPTS" : "PRAVEGA_SEGMENTSTORE_OPTS", Splitting::shell_eval);
    add_options("_JAVA_OPTIONS", Splitting::quotes);
    put_options_from(first);
  }

  // Pravega's bookie image sets some properties itself, and ignores those that its bk_server.conf does not list.
  [[nodiscard]] bool reaches_bookie(const Setting& setting) const {
    const Property* property = setting.found.property;
    if (property == nullptr) return true;
    if (server_.image_kind == ImageKind::apache_bookkeeper) return setting.name != "bookieId" && setting.name != "metadataServiceUri";
    if (property->effect == Effect::image || setting.name == kIndexDirectories.option) return false;
    const std::optional<std::int64_t> release = server_.image_release;
    return !release || property->reader != PropertyReader::server ||
           (*release >= property->image_since && *release < property->image_until);
  }

  void start_bookie() {
    add_options("OPTS", Splitting::words);
    if (!add_options("BOOKIE_MEM_OPTS", Splitting::words)) {
      add_sized_option("-Xms", "BOOKIE_MIN_HEAP_MEMORY", "1g");
      add_sized_option("-Xmx", "BOOKIE_MAX_HEAP_MEMORY", "1g");
      add_sized_option("-XX:MaxDirectMemorySize=", "BOOKIE_MAX_DIRECT_MEMORY", "2g");
    }
    if (!add_options("BOOKIE_GC_OPTS", Splitting::words)) add_option({{}, "-XX:+UseG1GC"});
    for (const std::string_view name : {"BOOKIE_GC_LOGGING_OPTS", "BOOKIE_PERF_OPTS", "BOOKIE_EXTRA_OPTS"})
      add_options(name, Splitting::words);
    add_options("_JAVA_OPTIONS", Splitting::quotes);
    put_options_from(0);
    if (!reads_system_properties(server_)) {
      for (Setting& property : std::exchange(server_.properties, {})) {
        if (property.found && property.found.property->reader == PropertyReader::server) server_.overridden.push_back(std::move(property));
      }
    }
    constexpr std::string_view kPrefix = "BK_";
    for (const Setting& variable : server_.environment) {
      if (!variable.name.starts_with(kPrefix) || variable.name[kPrefix.size()] < 'a') continue;
      Setting property = as_property(std::string_view(variable.name).substr(kPrefix.size()), variable);
      if (reaches_bookie(property)) {
        put(std::move(property));
      } else {
        server_.overridden.push_back(std::move(property));
      }
    }
    raise_compaction_intervals();
  }

  // This mirrors bookie-before-start.sh, which only hardened mode runs.
  void raise_compaction_intervals() {
    const Value::List& command = items(at(*server_.container, "command"));
    if (command.size() != 3 || !command[2].is_string() || command[2].string().find("BK_minorCompactionInterval=") == std::string::npos)
      return;
    const auto raise = [&](std::string_view key, std::int64_t generated, std::int64_t value) {
      const auto property = std::ranges::find(server_.properties, key, &Setting::name);
      if (property != server_.properties.end() && property->value == std::to_string(generated)) property->value = std::to_string(value);
    };
    const std::int64_t gc = server_.integer("gcWaitTime");
    raise("minorCompactionInterval", compaction::kMinorSeconds, compaction::minor_interval(gc));
    raise("majorCompactionInterval", compaction::kMajorSeconds, compaction::major_interval(gc, server_.integer("minorCompactionInterval")));
  }

  void put_zookeeper_option(const Setting& option) {
    constexpr std::string_view kPrefix = "zookeeper.";
    const bool has_prefix = option.name.starts_with(kPrefix);
    const std::string_view name = std::string_view(option.name).substr(has_prefix ? kPrefix.size() : 0);
    Setting property = as_property(name, value_of_option(option));
    if (has_prefix == (property.found && property.found.property->effect == Effect::jvm)) return;
    if (std::ranges::any_of(split(kZooCfgOnly, ' '), [&](std::string_view prefix) { return name.starts_with(prefix); })) {
      server_.overridden.push_back(std::move(property));
    } else {
      put(std::move(property));
    }
  }

  void start_zookeeper() {
    add_sized_option("-Xmx", "ZK_SERVER_HEAP", "1000", "m");
    add_options("SERVER_JVMFLAGS", Splitting::words);
    add_options("JVMFLAGS", Splitting::words);
    add_options("_JAVA_OPTIONS", Splitting::quotes);
    for (const Setting& option : server_.jvm_options) {
      if (!option.name.empty()) put_zookeeper_option(option);
    }
    Setting file = mounted_file(server_, "/conf/zoo.cfg", find_);
    if (!file.known) server_.unread.push_back(file.reference.substr(0, file.reference.find('[')));
    const std::string content = std::exchange(file.value, {});
    for (std::string_view text = trim(content); !text.empty(); text = trim(text)) {
      if (text.front() == '#' || text.front() == '!') {
        text.remove_prefix(std::min(text.find('\n'), text.size()));
        continue;
      }
      const std::string key = take_properties_text(text, "=: \t\f\r\n");
      if (text.starts_with('=') || text.starts_with(':')) text.remove_prefix(1);
      Setting property = as_property(key, file);
      property.value = trim(take_properties_text(text, "\r\n"));
      if (property.found && property.found.property->effect == Effect::jvm) {
        server_.overridden.push_back(std::move(property));
      } else {
        put(std::move(property));
      }
    }
  }

  ServerConfig& server_;
  const FindObject& find_;
};

}  // namespace

bool reads_system_properties(const ServerConfig& bookie) {
  return std::ranges::count(bookie.jvm_options, "org.apache.bookkeeper.conf.readsystemproperties", &Setting::name) > 0;
}

void run_start_script(ServerConfig& server, const FindObject& find) { StartScript(server, find).run(); }

}  // namespace pvg::effective
