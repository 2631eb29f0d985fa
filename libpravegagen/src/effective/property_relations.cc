// Rules about several properties together, as the catalog's column `needs` and catalog/simple_rules.h state them.
#include <algorithm>
#include <string>
#include <vector>

#include "catalog/immutable_options.h"
#include "catalog/property_names.h"
#include "catalog/relation.h"
#include "catalog/simple_rules.h"
#include "effective/server_checks.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kRelease = "release";
constexpr std::string_view kHeapOperand = "jvm.heap";
constexpr std::string_view kDirect = "jvm.direct";
constexpr std::string_view kClientPort = "client.port";
constexpr std::string_view kNot = "not ";

// Returns the wording of a relation. Comparisons stay formulas; logical expressions are easier to read as words.
std::string in_words(std::string_view formula) {
  if (formula == "(entryLogPerLedgerEnabled and useTransactionalCompaction)") return "both options are true";
  if (formula == "readOnlyModeEnabled or not forceReadOnlyBookie") return "readOnlyModeEnabled is true or forceReadOnlyBookie is false";
  if (formula == "networkTopologyScriptFileName != '' or not enforceMinNumRacksPerWriteQuorum")
    return "networkTopologyScriptFileName is set or enforceMinNumRacksPerWriteQuorum is false";
  if (formula == "ssl.quorum.keyStore.location != ''") return "ssl.quorum.keyStore.location is set";
  if (formula == "journalAlignmentSize % 512 == 0") return "journalAlignmentSize is a multiple of 512";
  if (formula == "(fileInfoFormatVersionToWrite >= 1) == (journalFormatVersionToWrite >= 6)")
    return "`fileInfoFormatVersionToWrite >= 1` and `journalFormatVersionToWrite >= 6` are both true or both false";
  return "`" + std::string(formula) + "`";
}

class Relations {
 public:
  Relations(const RunFacts& run, const ServerConfig& config, std::span<const ActiveProperty> properties)
      : run_(run), config_(config), properties_(properties) {}

  void check_catalog(const CheckedServer& server) {
    // In operator mode, the webhook's own rule compares the cache with the direct memory.
    if (server.is_hardened() || server.config.product != Product::pravega) memory_ = server.config.memory;
    for (const Setting& option : server.config.jvm_options) {
      if (memory_.direct && option.value.starts_with("-XX:MaxDirectMemorySize=")) direct_cause_ = server.cause_of_option(option);
    }
    // The generated properties already fit the sizes in the JVM lists.
    if (direct_cause_.has_checked_name()) direct_cause_ = {};
    std::vector<std::string_view> changed;
    for (const ActiveProperty& one : properties_) {
      if (one.cause) changed.push_back(one.setting->found.property->key());
    }
    if (direct_cause_) changed.push_back(kDirect);
    if (changed.empty()) return;
    for (const Property& owner : properties_of(config_.product)) {
      if (owner.needs().empty() || !is_read_by(owner, config_.component)) continue;
      const auto concerns = [&](std::string_view key) { return key == owner.key() || owner.needs().find(key) != std::string_view::npos; };
      if (std::ranges::any_of(changed, concerns)) check(server, owner);
    }
  }

  void check(const SimpleRule& rule) const {
    using Kind = SimpleRule::Kind;
    const auto is_named = [&](const ActiveProperty& one) {
      return one.cause && rule.formula.find(one.setting->name) != std::string_view::npos;
    };
    const bool is_hardened = run_.mode == Mode::hardened;
    if ((rule.kind == Kind::probe && !is_hardened) || std::ranges::none_of(properties_, is_named)) return;
    const auto escapes_webhook = [&](const ActiveProperty& one) {
      return is_named(one) && (one.cause.route != Cause::Route::option || one.setting->found.alias != nullptr);
    };
    if (rule.kind == Kind::webhook && !is_hardened && std::ranges::none_of(properties_, escapes_webhook)) return;
    const Relation relation = relations_in(rule.formula).front();
    const std::vector<std::string_view> names = names_in(relation.needed);
    const auto first = std::ranges::find_if(names, [&](std::string_view name) { return set_by_user(name) != nullptr; });
    if (first == names.end() || !is_violated(relation)) return;
    const ActiveProperty& subject = *set_by_user(*first);
    std::string message(rule.message);
    if (names.size() == 2)
      message =
          concat({printable_value(*subject.setting), " conflicts with ", spoken(names[first == names.begin() ? 1 : 0]), ": ", message});
    // An overlay that changes a port can change the probes too.
    const bool may_work = rule.kind == Kind::advice || (rule.kind == Kind::probe && subject.cause.route == Cause::Route::overlay);
    const std::string also = hint(relation, subject);
    report_property(run_, subject, may_work ? Severity::warning : run_.harm(), rule.code, message,
                    also.empty() ? std::string(rule.hint) : also);
  }

 private:
  [[nodiscard]] bool is_violated(const Relation& relation) const {
    const auto value = [this](std::string_view name) { return value_of(name); };
    return (relation.condition.empty() || holds(relation.condition, value).value_or(false)) &&
           !holds(relation.needed, value).value_or(true);
  }

  void check(const CheckedServer& server, const Property& owner) const {
    const auto value = [this](std::string_view name) { return value_of(name); };
    for (const Relation& relation : relations_in(owner.needs())) {
      if (relation.needed == kTyped) {
        const ActiveProperty* own = set_by_user(owner.key());
        if (own == nullptr || !own->setting->known) continue;
        Property rules = owner;
        rules.strict = holds(relation.condition, value).value_or(false);
        check_property_value(server, *own, rules);
      } else if (is_violated(relation)) {
        report_violation(relation);
      }
    }
  }

  [[nodiscard]] const ActiveProperty* active(std::string_view key) const {
    const auto found = std::ranges::find(properties_, key, [](const ActiveProperty& one) { return one.setting->found.property->key(); });
    return found != properties_.end() ? &*found : nullptr;
  }

  [[nodiscard]] const ActiveProperty* set_by_user(std::string_view key) const {
    const ActiveProperty* found = active(key);
    return found != nullptr && found->cause ? found : nullptr;
  }

  [[nodiscard]] Operand value_of(std::string_view name) const {
    const auto number = [](const std::optional<std::int64_t>& value) {
      return value ? Operand{static_cast<double>(*value), std::nullopt} : Operand{};
    };
    if (name == kRelease) return number(config_.release);
    if (name == kHeapOperand) return number(memory_.heap);
    if (name == kDirect) return number(memory_.direct);
    if (name == kClientPort) return number(config_.client_port);
    // A separate AutoRecovery reads the same options as an embedded one.
    if (name == "autoRecoveryDaemonEnabled" && config_.auto_recovery)
      return property_operand(*find_property(config_.product, name).property, "true");
    if (const ActiveProperty* set = active(name)) return property_operand(*set->setting->found.property, set->setting->value);
    const Property& property = *find_property(config_.product, name).property;
    // A text that is not set is empty.
    if (property.otherwise().empty() && property.type >= PropertyType::choice) return {std::nullopt, std::string_view()};
    return property_operand(property, default_in_image(property));
  }

  static std::string printable_value(const Setting& setting) { return setting.secret ? "a secret value" : quoted(setting.value); }

  // Returns a text such as "gcWaitTime (900000 by default)".
  [[nodiscard]] std::string spoken(std::string_view name) const {
    if (name == kDirect) return "the direct memory size (jvm.direct, " + std::to_string(memory_.direct.value_or(0)) + " bytes)";
    if (name == kClientPort) return "the client port (" + std::to_string(config_.client_port) + ")";
    if (name == kHeapOperand) return "the heap size (jvm.heap, " + std::to_string(memory_.heap.value_or(0)) + " bytes)";
    const ActiveProperty* set = active(name);
    if (set != nullptr && (set->cause || set->setting->secret)) return std::string(name) + " (" + printable_value(*set->setting) + ")";
    const std::string_view otherwise =
        set != nullptr ? set->setting->value : default_in_image(*find_property(config_.product, name).property);
    return std::string(name) + (otherwise.empty() ? " (not set)" : " (" + std::string(otherwise) + " by default)");
  }

  // If only one side of "a >= b" is set, the hint gives the other side the same value.
  [[nodiscard]] std::string hint(const Relation& relation, const ActiveProperty& subject) const {
    const std::vector<std::string_view> names = names_in(relation.needed);
    if (names.size() != 2 || std::count(relation.needed.begin(), relation.needed.end(), ' ') != 2 || subject.setting->secret) {
      return {};
    }
    const std::string_view other = set_by_user(names[0]) == &subject ? names[1] : names[0];
    if (set_by_user(other) != nullptr || !find_property(config_.product, other)) return {};
    if (!holds(relation.needed, [&](std::string_view) { return value_of(subject.setting->name); }).value_or(false)) return {};
    const std::string& value = subject.setting->value;
    const std::string_view called = name_in_release(*find_property(config_.product, other).property, config_.release);
    const std::string name(called.empty() || config_.product != Product::pravega ? other : called);
    if (subject.cause.route == Cause::Route::field) return "also " + set_hint(name, value);
    // The write quorum is between two other sizes, so its new value can conflict with the third one.
    const bool is_ack = subject.setting->name == "bookkeeper.ack.quorum.size";
    const std::string_view third = is_ack ? "bookkeeper.ensemble.size" : "bookkeeper.ack.quorum.size";
    const std::optional<double> size = value_of(subject.setting->name).number;
    const bool moves_third =
        other == "bookkeeper.write.quorum.size" && (is_ack ? value_of(third).number < size : value_of(third).number > size);
    if (subject.cause.route != Cause::Route::option)
      return concat({"also set ", name, moves_third ? " and " : "", moves_third ? third : "", " to ", value});
    return "also " + set_hint(name, yaml_string(value)) + (moves_third ? concat({" and `", third, ": ", yaml_string(value), "`"}) : "");
  }

  // The report points to the first property of the relation that the user set.
  void report_violation(const Relation& relation) const {
    std::vector<std::string_view> names = names_in(relation.needed);
    const bool concerns_direct = direct_cause_ && std::ranges::count(names, kDirect) > 0;
    for (const std::string_view name : names_in(relation.condition)) names.push_back(name);
    const auto first = std::ranges::find_if(names, [&](std::string_view name) { return set_by_user(name) != nullptr; });
    const ActiveProperty* subject = first != names.end() ? set_by_user(*first) : nullptr;
    if (subject == nullptr && !concerns_direct) return;
    std::string others;
    for (const std::string_view name : names_in(relation.needed)) {
      if (name != (subject != nullptr ? *first : kDirect) && name != kRelease) others += (others.empty() ? "" : " and ") + spoken(name);
    }
    std::string_view needed = relation.needed;
    const bool excludes = needed.starts_with(kNot);
    if (excludes) needed.remove_prefix(kNot.size());
    const std::string problem = (others.empty() ? " is not allowed" : " conflicts with " + others) + ": the server does not start " +
                                (excludes ? "if " : "unless ") + in_words(needed);
    if (subject != nullptr) {
      report_property(run_, *subject, run_.harm(), Code::property_relation, printable_value(*subject->setting) + problem,
                      hint(relation, *subject));
    } else {
      report(run_, direct_cause_, run_.harm(), Code::property_relation, spoken(kDirect) + problem,
             "set the size in the resource's JVM options, from which other sizes are derived");
    }
  }

  const RunFacts& run_;
  const ServerConfig& config_;
  std::span<const ActiveProperty> properties_;
  memory::JvmSizes memory_;
  Cause direct_cause_;  // It is set only if a variable or an overlay changes the direct memory size.
};

}  // namespace

void check_relations(const CheckedServer& server, std::span<const ActiveProperty> properties) {
  Relations(server.run, server.config, properties).check_catalog(server);
}

void check_simple_rules(const RunFacts& run, std::span<const ActiveProperty> properties, const ServerConfig& config,
                        bool can_compare_servers) {
  for (const SimpleRule& rule : kSimpleRules) {
    if (rule.product == config.product && (can_compare_servers || rule.code != Code::container_counts))
      Relations(run, config, properties).check(rule);
  }
}

}  // namespace pvg::effective
