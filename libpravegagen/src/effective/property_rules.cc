// Rules about the value of a single property, whichever route it took to the server.
#include <algorithm>
#include <utility>

#include "catalog/comma_list.h"
#include "catalog/property_effect.h"
#include "catalog/property_names.h"
#include "effective/server_checks.h"
#include "resources/ports.h"
#include "rules/addresses.h"
#include "schema/value_text.h"
#include "settings/start_scripts.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::effective {

namespace {

struct HarmfulValue {
  std::string_view key;
  std::string_view value;  // For a boolean, "true" and "false" match every spelling.
  Code code;
  bool is_fatal;  // The cluster cannot work.
  std::string_view message;
};

constexpr std::string_view kLoginRequired =
    "ZooKeeper would require clients to log in, but the generated Job, hooks and probes connect without credentials, so servers could "
    "not join or leave the ensemble";
constexpr std::string_view kNewMemberFails = "a ZooKeeper server with an empty volume does not start, so it cannot be added or replaced";

constexpr HarmfulValue kHarmfulValues[] = {
    {"bookkeeper.digest.type.name", "DUMMY", Code::risky_property, false,
     "ledger entries have no checksum, so corrupt data is not detected"},
    {"gcp.useMock", "true", Code::certain_loss, false, "long-term storage is simulated in memory, so its data is lost at each restart"},
    {"pravegaservice.admin.gateway.enable", "true", Code::risky_property, false,
     "the admin gateway allows destructive operations on stream data; unless authentication is enabled, any client can use it"},
    {"pravegaservice.dataLog.impl.name", "INMEMORY", Code::certain_loss, false,
     "events are acknowledged without being written to BookKeeper, so they are lost when a segment store restarts"},
    {"pravegaservice.storage.impl.name", "INMEMORY", Code::certain_loss, false,
     "long-term storage is kept in memory, so its data is lost when a segment store restarts"},
    {"storageextra.noOp.mode.enable", "true", Code::risky_property, true, "no-op storage mode discards user data instead of storing it"},
    {"storageextra.slow.enable", "true", Code::risky_property, false, "this test mode delays long-term storage, which throttles writes"},

    {"autoRecoveryDaemonEnabled", "false", Code::lost_data, false,
     "auto-recovery is disabled, so ledgers are not re-replicated when a bookie is lost"},
    {"dataIntegrityStampMissingCookies", "true", Code::risky_property, false,
     "a bookie that has lost a disk can rejoin under its old identity, although it no longer has the entries that it acknowledged"},
    {"disableServerSocketBind", "true", Code::forbidden_property, true,
     "the bookies would not listen on their port, so no write could succeed"},
    {"forceReadOnlyBookie", "true", Code::forbidden_property, true,
     "every bookie would be read-only, so no write could succeed, although all pods would be ready"},
    {"httpServerTlsEnable", "true", Code::forbidden_property, true,
     "the readiness probe uses plain HTTP, so with this value the pods would never become ready"},
    {"journalSyncData", "false", Code::risky_property, false,
     "bookies acknowledge entries before they are on disk, so a power failure can lose acknowledged writes"},
    {"journalWriteData", "false", Code::risky_property, false,
     "bookies acknowledge entries without writing them to the journal, so a crash or a power failure can lose acknowledged writes"},
    {"skipReplayJournalInvalidRecord", "true", Code::risky_property, false,
     "a bookie skips the rest of a damaged journal when it starts, so acknowledged entries can be lost without an error"},

    {"datadir.autocreate", "false", Code::risky_property, false, kNewMemberFails},
    {"db.autocreate", "false", Code::risky_property, false, kNewMemberFails},
    {"enforce.auth.enabled", "true", Code::forbidden_property, true, kLoginRequired},
    {"forceSync", "no", Code::risky_property, false,
     "ZooKeeper acknowledges transactions before they are on disk, so a power failure can lose metadata"},
    {"reconfigEnabled", "false", Code::forbidden_property, true,
     "servers join and leave by reconfiguration, so the ensemble could not be scaled"},
    {"sessionRequireClientSASLAuth", "true", Code::forbidden_property, true, kLoginRequired},
    {"snapshot.trust.empty", "true", Code::risky_property, false,
     "a ZooKeeper server that has lost its snapshots starts with incomplete data instead of failing"},
};

// A variable can contain several properties.
std::string message_with_name(const ActiveProperty& active, std::string_view message) {
  const Setting& setting = *active.setting;
  const bool needs_name = active.cause.route == Cause::Route::variable && !setting.origin.key.ends_with(setting.spelling);
  return concat({needs_name ? setting.spelling + ": " : "", message});
}

void check_harm(const CheckedServer& server, const ActiveProperty& active) {
  const Setting& setting = *active.setting;
  const Property& property = *setting.found.property;
  if (auto problem = forbidden_property(property, setting.value)) {
    // An overlay that changes a port can change the Services and probes too.
    const bool may_work = property.effect == Effect::fixed && active.cause.route == Cause::Route::overlay;
    report_property(server.run, active, may_work ? Severity::warning : server.harm(), Code::forbidden_property, problem->message,
                    std::move(problem->hint));
  }
  const auto* harmful = std::ranges::find(kHarmfulValues, property.key(), &HarmfulValue::key);
  if (harmful == std::end(kHarmfulValues)) return;
  const bool matches = property.type == PropertyType::boolean
                           ? property_switch(property.product, setting.value) == (harmful->value == "true")
                           : trim(setting.value) == harmful->value;
  // Every connection is authenticated by its IP address without a login.
  const bool admits_addresses =
      property.key() == "enforce.auth.enabled" && std::ranges::count(split(server.config.text("enforce.auth.schemes"), ','), "ip") > 0;
  const Value& probe = at(*server.config.container, {"readinessProbe", "httpGet"});
  const bool probe_works = property.key() == "httpServerTlsEnable" && (probe.is_null() || probe.text_at("scheme") == "HTTPS");
  if (!matches || admits_addresses || probe_works) return;
  if (harmful->code == Code::certain_loss) {
    const bool is_other_storage = property.key() == "gcp.useMock" && server.config.storage.type != "GCP";
    if (is_other_storage) return;
    report_certain_loss(server.run, active.cause, Code::risky_property, message_with_name(active, harmful->message), "remove this option");
    return;
  }
  report_property(server.run, active, harmful->is_fatal ? server.harm() : Severity::warning, harmful->code, harmful->message,
                  "remove this option");
}

// BookKeeper reads httpServerHost since 4.15. The caller skips the properties that an image does not read.
void check_http_host(const CheckedServer& server, const ActiveProperty& active) {
  const std::string host = lower_case(trim(active.setting->value));
  if (host != "localhost" && !host.starts_with("127.") && host != "::1" && host != "[::1]" && host != "0:0:0:0:0:0:0:1") return;
  const bool is_probed = !at(*server.config.container, {"readinessProbe", "httpGet"}).is_null();
  if (!is_probed && !server.is_hardened()) return;
  report_property(
      server.run, active, Severity::warning, Code::risky_property,
      concat({"the HTTP server would listen only on the loopback address, but ",
              is_probed ? "the readiness probe and the drain Job connect to the pod's address, so the bookies would never become ready"
                        : "the drain Job connects to the pod's address, so a scale-down would fail"}),
      "remove this option; to restrict access to the port, set spec.networkPolicy.enabled to true in the RenderConfig");
}

// rules/addresses.cc checks the typed field.
void check_s3_host(const CheckedServer& server, const ActiveProperty& active) {
  if (active.cause.route == Cause::Route::field || active.setting->secret || server.config.storage.type != "S3") return;
  const Setting bucket = server.config.property_or_default("s3.bucket");
  if (const auto problem = rules::virtual_host_problem(active.setting->value, bucket.secret ? "" : bucket.value))
    report_property(server.run, active, Severity::warning, Code::bad_address, problem->message, problem->hint);
}

// The operators' webhooks parse these values. Returns the code with which their mirrors report a value that is not a number.
std::optional<Code> webhook_code(const Setting& setting, const PropertyProblem& problem) {
  const std::string& name = setting.spelling;
  if (problem.code != Code::property_type || setting.value.empty()) return std::nullopt;
  if (name == "pravegaservice.cache.size.max" && !Quantity::parse(setting.value)) return Code::bad_memory_size;
  const bool is_quorum = name == "bookkeeper.ensemble.size" || name == "bookkeeper.write.quorum.size" ||
                         name == "bookkeeper.ack.quorum.size" || name == "bookkeeper.write.quorum.racks.minimumCount.enable";
  return is_quorum ? std::optional(Code::quorum_sizes) : std::nullopt;
}

std::optional<PropertyReason> reason_ignored(const ServerConfig& config, const Setting& setting, const Cause& cause) {
  const Effect effect = setting.found.property->effect;
  // The effective configuration already shows whether the image or the generated configuration overrides a value.
  const bool takes_precedence = config.property(setting.name) == &setting && !cause.has_checked_name();
  if (takes_precedence && (effect == Effect::image || effect == Effect::rendered || effect == Effect::jvm)) return std::nullopt;
  // The ZooKeeper client that the scripts run reads some of the same variables.
  if (effect == Effect::client && config.product == Product::zookeeper && setting.origin.key != "zoo.cfg") return std::nullopt;
  PropertySurroundings around;
  if (config.product != Product::bookkeeper) around.release = config.release;
  around.image_release = config.image_release;
  around.apache_image = config.image_kind == ImageKind::apache_bookkeeper;
  around.outside = config.external_access;
  around.http = effect == Effect::image_with_http && config.is_enabled("httpServerEnabled");
  return reason_without_effect(setting.found, setting.spelling, around);
}

// Other names on a JVM's command line belong to libraries and plugins.
void check_unknown_name(const CheckedServer& server, const Setting& setting, std::size_t& suggestions) {
  const Product product = server.config.product;
  const bool is_jvm_option =
      product == Product::bookkeeper ? server.config.variable("BK_" + setting.spelling) == nullptr : setting.origin.key != "zoo.cfg";
  if (is_jvm_option && !has_known_component(product, setting.spelling)) return;
  const Cause cause = server.cause_of_property(setting);
  if (!cause || cause.has_checked_name()) return;
  NameSuggestion meant;
  if (suggestions > 0) {
    --suggestions;
    meant = suggest_property(product, setting.spelling, server.config.release);
  }
  report(server.run, cause, Severity::warning, Code::unknown_property,
         concat({quoted(setting.spelling), " is not a known ", product_text(product), " property"}),
         meant.hint.empty() ? "remove this option" : meant.hint, setting.secret || meant.secret);
}

// Reports a value that the user set and that another one replaces. rules/properties.cc reports conflicts between options and JVM lists.
void check_overridden(const CheckedServer& server, const Setting& setting) {
  const Setting* winner = server.config.property(setting.name);
  if (!setting.found || !is_read_by(*setting.found.property, server.config.component)) return;
  if (winner != nullptr && (winner->value == setting.value || !winner->reference.empty())) return;
  const Cause cause = server.cause_of_property(setting);
  if (!cause || cause.route == Cause::Route::field) return;
  const bool is_bookie = server.config.product == Product::bookkeeper;
  if (is_bookie && cause.route == Cause::Route::jvm_list && !reads_system_properties(server.config)) return;
  std::optional<PropertyReason> reason = reason_ignored(server.config, setting, cause);
  const Cause other = winner != nullptr ? server.cause_of_property(*winner) : Cause();
  const Property& property = *setting.found.property;
  // Only the effective configuration shows which of two cluster names the segment stores use.
  const bool is_cluster_name = property.key() == kClusterNameOption;
  const bool has_static_effect = property.effect != Effect::works && !is_cluster_name;
  const bool is_reported = reason || (other.has_checked_name() && !is_bookie) || has_static_effect || winner == nullptr;
  if (cause.has_checked_name() && is_reported) return;
  if (!reason) {
    const std::string by = winner == nullptr ? "the server does not read it from here"
                           : other.document  ? other.path().text() + " overrides it"
                           : other           ? "an overlay overrides it"
                                             : "the generated configuration overrides it";
    const bool can_move = !other && !is_cluster_name;
    reason = {"this value has no effect: " + by, can_move ? move_hint(property, property_home(property.product)) : "remove this value"};
  }
  report_property(server.run, {&setting, cause}, Severity::warning, Code::property_without_effect, reason->message,
                  std::move(reason->hint));
}

// A default replaces some options if they are empty, which would hide the mistake.
void check_replaced_option(const CheckedServer& server, const Setting& setting) {
  const Value* written = server.input.options.find(setting.spelling);
  if (written == nullptr || *written != Value("") || !property_value_problem(*setting.found.property, "")) return;
  report(server.run, {Cause::Route::option, &server.input.document, written}, server.harm(), Code::property_type,
         "an empty text is not a valid value for this property", "set a value, or remove this option to use the default");
}

}  // namespace

const ActiveProperty* given_property(std::span<const ActiveProperty> properties, std::string_view key) {
  for (const ActiveProperty& one : properties) {
    if (one.cause && one.setting->name == key && one.setting->known && !one.setting->secret) return &one;
  }
  return nullptr;
}

void report_property(const RunFacts& run, const ActiveProperty& active, Severity severity, Code code, std::string_view message,
                     std::string hint) {
  report(run, active.cause, severity, code, message_with_name(active, message), std::move(hint), active.setting->secret);
}

void report_certain_loss(const RunFacts& run, const Cause& cause, Code warning, std::string message, std::string hint) {
  if (run.mode != Mode::hardened) return report(run, cause, Severity::warning, warning, std::move(message), std::move(hint));
  hint += "; to accept the loss, waive PVG1528 in spec.lint.waivers of the RenderConfig";
  report(run, cause, Severity::error, Code::certain_loss, std::move(message), std::move(hint));
}

void check_property_value(const CheckedServer& server, const ActiveProperty& active, Property rules) {
  const Setting& setting = *active.setting;
  rules.secret = rules.secret || setting.origin.kind == Origin::Kind::secret || (setting.secret && !setting.reference.empty());
  std::optional<PropertyProblem> problem = property_value_problem(rules, setting.value);
  if (const std::string meant = rules.type == PropertyType::list ? with_commas(setting.value) : ""; !meant.empty()) {
    if (!problem) problem = PropertyProblem{Code::property_type, false, std::string(kWrongSeparator), "separate the items with commas"};
    if (!property_value_problem(rules, meant)) problem->meant = meant;
  }
  if (!problem || setting.spelling == kSegmentStorePortOption) return;  // setting_rules.cc checks the port.
  const std::optional<Code> code = webhook_code(setting, *problem);
  const bool is_required = setting.name == "pravegaservice.cache.size.max" && setting.value.empty();
  if ((code || is_required) && !server.is_hardened() && active.cause.route == Cause::Route::option) return;
  problem->code = code.value_or(problem->code);
  if (rules.instead().starts_with("spec.config.")) {
    // The schema checks the typed field of this property, so the other routes use the schema's codes.
    if (active.cause.route == Cause::Route::field && (problem->stops || setting.value.starts_with('-'))) return;
    problem->code = problem->code == Code::property_type ? Code::wrong_type : Code::out_of_range;
  }
  if (!problem->meant.empty() && !rules.secret) problem->hint = value_hint(active.cause, setting, problem->meant);
  report_property(server.run, active, problem->stops ? server.harm() : Severity::warning, problem->code,
                  problem->message + (problem->stops ? "; the server would not start" : ""), std::move(problem->hint));
}

std::vector<ActiveProperty> check_properties(const CheckedServer& server) {
  const ServerConfig& config = server.config;
  std::vector<ActiveProperty> out;
  out.reserve(config.properties.size());
  std::size_t suggestions = 20;  // Each suggestion compares the name with the whole catalog.
  for (const Setting& setting : config.properties) {
    if (!setting.found) {
      check_unknown_name(server, setting, suggestions);
      continue;
    }
    const Property& property = *setting.found.property;
    if (property.effect == Effect::operator_reads) continue;
    Cause cause = server.cause_of_property(setting);
    const bool reports_name = cause && !cause.has_checked_name();
    if (auto reason = cause ? reason_ignored(config, setting, cause) : std::nullopt) {
      if (reports_name)
        report_property(server.run, {&setting, cause}, Severity::warning, Code::property_without_effect, reason->message, reason->hint);
      continue;
    }
    if (!is_read_by(property, config.component)) {
      const std::string_view reader = config.component == Component::controller ? "segment store" : "controller";
      if (reports_name) {
        report(server.run, cause, Severity::warning, Code::misplaced_property,
               concat({"only the ", reader, " reads ", setting.spelling, ", so it has no effect here"}),
               move_hint(property, "spec.pravega.options"), setting.secret);
      }
      continue;
    }
    const ActiveProperty& active = out.emplace_back(ActiveProperty{&setting, std::move(cause)});
    if (!active.cause && property.effect == Effect::works) check_replaced_option(server, setting);
    if (!active.cause || !setting.known) continue;
    if (!property.needs().starts_with(kTyped)) check_property_value(server, active, property);
    check_harm(server, active);
    if (property.key() == "httpServerHost") check_http_host(server, active);
    if (property.key() == rules::kS3EndpointProperty) check_s3_host(server, active);
  }
  for (const Setting& setting : config.overridden) check_overridden(server, setting);
  return out;
}

}  // namespace pvg::effective
