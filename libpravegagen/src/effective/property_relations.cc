// Rules about several properties together, as the catalog's column `needs` states them.
#include <algorithm>
#include <string>
#include <vector>

#include "catalog/relation.h"
#include "effective/server_checks.h"
#include "schema/value_text.h"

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
  Relations(const CheckedServer& server, std::span<const ActiveProperty> properties) : server_(server), properties_(properties) {
    // In operator mode, the webhook's own rule compares the cache with the direct memory.
    if (server.is_hardened() || server.config.product != Product::pravega) memory_ = server.config.memory;
    for (const Setting& option : server.config.jvm_options) {
      if (memory_.direct && option.value.starts_with("-XX:MaxDirectMemorySize=")) direct_cause_ = server.cause_of_option(option);
    }
    // The generated properties already fit the sizes in the JVM lists.
    if (direct_cause_.has_checked_name()) direct_cause_ = {};
  }

  void check_all() const {
    std::vector<std::string_view> changed;
    for (const ActiveProperty& one : properties_) {
      if (one.cause) changed.push_back(one.setting->found.property->key());
    }
    if (direct_cause_) changed.push_back(kDirect);
    if (changed.empty()) return;
    for (const Property& owner : properties_of(server_.config.product)) {
      if (owner.needs().empty() || !is_read_by(owner, server_.config.component)) continue;
      const auto concerns = [&](std::string_view key) { return key == owner.key() || owner.needs().find(key) != std::string_view::npos; };
      if (std::ranges::any_of(changed, concerns)) check(owner);
    }
  }

 private:
  void check(const Property& owner) const {
    const auto value = [this](std::string_view name) { return value_of(name); };
    for (const Relation& relation : relations_in(owner.needs())) {
      if (relation.needed == kTyped) {
        const ActiveProperty* own = set_by_user(owner.key());
        if (own == nullptr || !own->setting->known) continue;
        Property rules = owner;
        rules.strict = holds(relation.condition, value).value_or(false);
        check_property_value(server_, *own, rules);
      } else if ((relation.condition.empty() || holds(relation.condition, value).value_or(false)) &&
                 !holds(relation.needed, value).value_or(true)) {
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
    if (name == kRelease) return number(server_.config.release);
    if (name == kHeapOperand) return number(memory_.heap);
    if (name == kDirect) return number(memory_.direct);
    if (name == kClientPort) return number(server_.config.client_port);
    if (const ActiveProperty* set = active(name)) return property_operand(*set->setting->found.property, set->setting->value);
    const Property& property = *find_property(server_.config.product, name).property;
    // A text that is not set is empty.
    if (property.otherwise().empty() && property.type >= PropertyType::choice) return {std::nullopt, std::string_view()};
    return property_operand(property, property.otherwise());
  }

  static std::string printable_value(const Setting& setting) { return setting.secret ? "a secret value" : quoted(setting.value); }

  // Returns a text such as "gcWaitTime (900000 by default)".
  [[nodiscard]] std::string spoken(std::string_view name) const {
    if (name == kDirect) return "the direct memory size (jvm.direct, " + std::to_string(memory_.direct.value_or(0)) + " bytes)";
    if (name == kClientPort) return "the client port (" + std::to_string(server_.config.client_port) + ")";
    if (name == kHeapOperand) return "the heap size (jvm.heap, " + std::to_string(memory_.heap.value_or(0)) + " bytes)";
    const ActiveProperty* set = active(name);
    if (set != nullptr && (set->cause || set->setting->secret)) return std::string(name) + " (" + printable_value(*set->setting) + ")";
    const std::string_view otherwise =
        set != nullptr ? set->setting->value : find_property(server_.config.product, name).property->otherwise();
    return std::string(name) + (otherwise.empty() ? " (not set)" : " (" + std::string(otherwise) + " by default)");
  }

  // If only one side of "a >= b" is set, the hint gives the other side the same value.
  [[nodiscard]] std::string hint(const Relation& relation, const ActiveProperty& subject) const {
    const std::vector<std::string_view> names = names_in(relation.needed);
    if (names.size() != 2 || std::count(relation.needed.begin(), relation.needed.end(), ' ') != 2 || subject.setting->secret) {
      return {};
    }
    const std::string_view other = set_by_user(names[0]) == &subject ? names[1] : names[0];
    if (set_by_user(other) != nullptr || !find_property(server_.config.product, other)) return {};
    if (!holds(relation.needed, [&](std::string_view) { return value_of(subject.setting->name); }).value_or(false)) return {};
    const std::string& value = subject.setting->value;
    if (subject.cause.route == Cause::Route::field) return "also " + set_hint(other, value);
    if (subject.cause.route == Cause::Route::option) return "also " + set_hint(other, yaml_string(value));
    return "also set " + std::string(other) + " to " + value;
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
      report_property(server_, *subject, server_.harm(), Code::property_relation, printable_value(*subject->setting) + problem,
                      hint(relation, *subject));
    } else {
      report(server_.run, direct_cause_, server_.harm(), Code::property_relation, spoken(kDirect) + problem,
             "set the size in the resource's JVM options, from which other sizes are derived");
    }
  }

  const CheckedServer& server_;
  std::span<const ActiveProperty> properties_;
  memory::JvmSizes memory_;
  Cause direct_cause_;  // It is set only if a variable or an overlay changes the direct memory size.
};

}  // namespace

void check_relations(const CheckedServer& server, std::span<const ActiveProperty> properties) { Relations(server, properties).check_all(); }

}  // namespace pvg::effective
