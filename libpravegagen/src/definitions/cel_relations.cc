#include "definitions/cel_relations.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "catalog/property_value.h"
#include "catalog/relation.h"
#include "catalog/simple_rules.h"
#include "rules/rules.h"
#include "text/ascii.h"
#include "text/trim.h"

namespace pvg {

namespace {

struct Options {
  Product product;
  std::string_view at;  // below spec
};

std::optional<Options> options_of_kind(const KnownKind& known) {
  if (known.spec == kPravegaCluster.spec) return Options{Product::pravega, "pravega.options"};
  if (known.spec == kBookkeeperCluster.spec) return Options{Product::bookkeeper, "options"};
  if (known.spec == kZookeeperCluster.spec) return Options{Product::zookeeper, "config.additionalConfig"};
  return std::nullopt;
}

bool is_number(const Property& property) {
  return property.type == PropertyType::int32 || property.type == PropertyType::int64 || property.type == PropertyType::real;
}

// What is computed where it is not given is left to `validate`.
bool is_decidable(const std::vector<std::string_view>& names, Product product) {
  return std::all_of(names.begin(), names.end(), [&](std::string_view name) {
    const FoundProperty found = find_property(product, name);
    if (!found || found.property->otherwise().empty()) return false;
    return is_number(*found.property) || found.property->type == PropertyType::boolean;
  });
}

std::string cel_true_words(Product product) {
  std::string out;
  for (const std::string_view word : true_words(product)) out += concat({out.empty() ? "['" : ", '", word, "'"});
  return out + "]";
}

std::string cel_token(std::string_view token, Product product, const std::vector<std::string_view>& names) {
  if (token == "and") return "&&";
  if (token == "or") return "||";
  if (token == "not") return "!";
  if (is_digit(token.front())) return token.find('.') == std::string_view::npos ? std::string(token) + ".0" : std::string(token);
  const auto name = std::find(names.begin(), names.end(), token);
  if (name == names.end()) return std::string(token);
  const std::string variable = "v" + std::to_string(name - names.begin());
  if (is_number(*find_property(product, token).property)) return "double(" + variable + ")";
  return "(" + variable + ".trim().lowerAscii() in " + cel_true_words(product) + ")";
}

std::string cel_of(std::string_view expression, Product product, const std::vector<std::string_view>& names) {
  std::string out;
  for (const std::string_view token : tokens_in(expression)) out += (out.empty() ? "" : " ") + cel_token(token, product, names);
  return out;
}

// The renderer computes these from other settings (resolve/derived_settings.cc and program/defaults_pravega.cc).
bool is_derived(std::string_view key) {
  return key == "gcWaitTime" || key == "minorCompactionInterval" || key == "majorCompactionInterval" ||
         key == "durablelog.checkpoint.commit.count.min" || key.ends_with(".container.count");
}

// The option, under its former name first, else the default.
std::string value_of(const Property& property, std::string_view otherwise) {
  std::string out;
  const auto look = [&](std::string_view name) {
    const std::string key = "'" + std::string(name) + "'";
    out += key + " in self ? self[" + key + "] : ";
  };
  for (const PropertyAlias& alias : aliases_of(property)) look(alias.name());
  look(property.key());
  return out + "'" + std::string(otherwise) + "'";
}

std::vector<std::string_view> operands_of(const Relation& relation) {
  std::vector<std::string_view> names = names_in(relation.needed);
  for (const std::string_view name : names_in(relation.condition)) {
    if (std::ranges::count(names, name) == 0) names.push_back(name);
  }
  return names;
}

// Each value is bound to a variable; what is no number is said by another rule.
std::string rule_of(const Relation& relation, Product product) {
  const std::vector<std::string_view> names = operands_of(relation);
  std::string begin;
  std::string guard;
  std::string end;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string variable = "v" + std::to_string(i);
    const Property& property = *find_property(product, names[i]).property;
    // A derived default cannot be compared. An empty value is no number, so it satisfies the rule.
    const bool unknown = is_derived(names[i]) && relation.needed.find(names[i]) != std::string_view::npos;
    const std::string_view otherwise = names[i] == "bookkeeper.ack.quorum.size" ? "3" : property.otherwise();  // Both modes raise it.
    begin += "[" + value_of(property, unknown ? std::string_view() : otherwise) + "].all(" + variable + ", ";
    if (is_number(property)) guard += "!" + variable + ".matches('^[0-9]{1,15}([.][0-9]{1,9})?$') || ";
    end += ")";
  }
  if (!relation.condition.empty()) guard += "!(" + cel_of(relation.condition, product, names) + ") || ";
  return begin + guard + "(" + cel_of(relation.needed, product, names) + ")" + end;
}

}  // namespace

std::vector<CelChange> server_relation_rules(const KnownKind& known) {
  std::vector<CelChange> out;
  const std::optional<Options> options = options_of_kind(known);
  if (!options) return out;
  for (const CelRule& rule : server_rules(known)) {
    constexpr std::string_view kWords = "TRUE_WORDS";
    std::string text(rule.rule);
    for (std::size_t at = 0; (at = text.find(kWords)) != std::string::npos;)
      text.replace(at, kWords.size(), cel_true_words(options->product));
    out.push_back({std::string(rule.at), std::move(text), std::string(rule.message)});
  }
  for (const SimpleRule& rule : kSimpleRules) {
    if (rule.product != options->product || rule.kind == SimpleRule::Kind::advice) continue;
    out.push_back(
        {std::string(options->at), rule_of(relations_in(rule.formula).front(), rule.product), concat({rule.message, ": ", rule.hint})});
  }
  for (const Property& owner : properties_of(options->product)) {
    for (const Relation& relation : relations_in(owner.needs())) {
      if (names_in(relation.needed).size() < 2 || relation.needed.find('%') != std::string_view::npos) continue;
      if (!is_decidable(operands_of(relation), options->product)) continue;
      out.push_back({std::string(options->at), rule_of(relation, options->product),
                     "the server would not start, because the options (or their defaults) do not satisfy " + std::string(relation.needed)});
    }
  }
  return out;
}

}  // namespace pvg
