#include "compare/fixed_settings.h"

#include <algorithm>
#include <utility>

#include "catalog/immutable_options.h"
#include "program/address.h"
#include "resources/spec_access.h"
#include "rules/storage_layout.h"

namespace pvg {

namespace {

constexpr std::string_view kCountedDirectories = "DbLedgerStorage tells where a ledger is by the number of directories";

// An option under any of its names, of which the oldest wins.
Named given_option(const TextMap& options, const Property& property) {
  for (const PropertyAlias& alias : aliases_of(property)) {
    if (const auto value = option(options, alias.name())) return {alias.name(), value};
  }
  return {property.key(), option(options, property.key())};
}

std::string_view reason_of(const Property& property) {
  if (property.key() == kLedgerStorageOption) {
    return "a bookie does not find what it stored the other way, and ledgers that are recovered meanwhile are closed short for good";
  }
  switch (property.immutable) {
    case Immutable::webhook: return "it is set when the cluster is first started, and never changes";
    case Immutable::data: return "it says where data is, and what was stored would not be found";
    case Immutable::unknown:
    case Immutable::no: break;
  }
  return "what was stored may not be found or read any more";
}

std::string changed_text(const Named& was, const Named& is, std::string_view otherwise) {
  if (was.value && is.value) return "was " + std::string(*was.value) + ", and is " + std::string(*is.value) + " now";
  const std::string means = otherwise.empty() ? std::string() : ", which means " + std::string(otherwise);
  if (was.value) return "was " + std::string(*was.value) + ", and is left out now" + means;
  return "is " + std::string(*is.value) + " now, and was left out" + means;
}

std::vector<std::string> first_labels(std::string_view addresses) {
  std::vector<std::string> out;
  for (const Address& address : parse_addresses(addresses)) out.push_back(address.host.substr(0, address.host.find('.')));
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace

std::vector<OptionChange> option_changes(Product product, const TextMap& before, const TextMap& after, bool may_add_directories) {
  std::vector<OptionChange> out;
  for (const Property& property : properties_of(product)) {
    // What the layout is without its option depends on the release, so it is compared by itself.
    if (!is_immutable_option(property) || property.key() == kStorageLayoutOption) continue;
    const Named was = given_option(before, property);
    const Named is = given_option(after, property);
    if (!was.value && !is.value) continue;
    const std::string_view otherwise = default_in_image(property);
    const std::string_view before_value = was.value.value_or(otherwise);
    const std::string_view after_value = is.value.value_or(otherwise);
    if (before_value == after_value) continue;
    const bool is_longer = only_adds_directories(property, before_value, after_value);
    const bool counts_directories = is_longer && option(after, kLedgerStorageOption) == kDbLedgerStorage;
    if (may_add_directories && is_longer && !counts_directories) continue;
    const bool is_ledger_storage = property.key() == kLedgerStorageOption;
    if (is_ledger_storage && is_same_ledger_storage(before_value, after_value)) continue;
    std::string message = property.secret ? std::string("is another one") : changed_text(was, is, otherwise);
    message += ": " + std::string(counts_directories ? kCountedDirectories : reason_of(property));
    std::string hint = property.secret ? "keep it" : was.value ? "write \"" + std::string(*was.value) + "\"" : "take it out again";
    if (is_ledger_storage || counts_directories) hint += ", or " + std::string(kNewBookies);
    out.push_back({std::string(is.name), property.immutable != Immutable::unknown, std::move(message), std::move(hint)});
  }
  return out;
}

bool is_same_ensemble(std::string_view before, std::string_view after) { return first_labels(before) == first_labels(after); }

std::string ensemble_change(std::int64_t before, std::int64_t after) {
  return "an ensemble of " + std::to_string(before) + " becomes one of " + std::to_string(after);
}

std::optional<ChangeProblem> ensemble_problem(std::int64_t before, std::int64_t after) {
  if (after >= before) return std::nullopt;
  if (after < 3 && before >= 3) {
    return ChangeProblem{ensemble_change(before, after) + ", which stops when one member is lost", "keep three at least"};
  }
  if (2 * after > before) return std::nullopt;
  return ChangeProblem{
      ensemble_change(before, after) + ": those that stay are no majority of those that were, and cannot agree on the new size",
      "go down in steps, each above half"};
}

}  // namespace pvg
