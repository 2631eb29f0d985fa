#include "definitions/cel_relations.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "catalog/relation.h"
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

std::string cel_token(std::string_view token, Product product, const std::vector<std::string_view>& names) {
  if (token == "and") return "&&";
  if (token == "or") return "||";
  if (token == "not") return "!";
  if (is_digit(token.front())) return token.find('.') == std::string_view::npos ? std::string(token) + ".0" : std::string(token);
  const auto name = std::find(names.begin(), names.end(), token);
  if (name == names.end()) return std::string(token);
  const std::string variable = "v" + std::to_string(name - names.begin());
  if (is_number(*find_property(product, token).property)) return "double(" + variable + ")";
  return "(" + variable + ".lowerAscii() in ['true', 'yes', 'on', 't', 'y', '1'])";
}

std::string cel_of(std::string_view expression, Product product, const std::vector<std::string_view>& names) {
  std::string out;
  for (const std::string_view token : tokens_in(expression)) out += (out.empty() ? "" : " ") + cel_token(token, product, names);
  return out;
}

// The renderer replaces the server's default of these (resolve/derived_settings.cc).
bool is_derived(std::string_view key) {
  return key == "gcWaitTime" || key == "minorCompactionInterval" || key == "majorCompactionInterval" ||
         key == "durablelog.checkpoint.commit.count.min";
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

// Each value is bound to a variable; what is no number is said by another rule.
std::string rule_of(const Relation& relation, Product product, const std::vector<std::string_view>& names) {
  std::string begin;
  std::string guard;
  std::string end;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string variable = "v" + std::to_string(i);
    const Property& property = *find_property(product, names[i]).property;
    // A derived default cannot be compared. An empty value is no number, so it satisfies the rule.
    const bool unknown = is_derived(names[i]) && relation.needed.find(names[i]) != std::string_view::npos;
    begin += "[" + value_of(property, unknown ? std::string_view() : property.otherwise()) + "].all(" + variable + ", ";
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
  for (const Property& owner : properties_of(options->product)) {
    for (const Relation& relation : relations_in(owner.needs())) {
      std::vector<std::string_view> names = names_in(relation.needed);
      if (names.size() < 2) continue;
      for (const std::string_view name : names_in(relation.condition)) {
        if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
      }
      if (!is_decidable(names, options->product) || relation.needed.find('%') != std::string_view::npos) continue;
      out.push_back({std::string(options->at), rule_of(relation, options->product, names),
                     "the server would not start, because the options (or their defaults) do not satisfy " + std::string(relation.needed)});
    }
  }
  return out;
}

}  // namespace pvg
