#include "operations/guarded_settings.h"

#include <algorithm>
#include <charconv>

#include "catalog/immutable_options.h"
#include "effective/server_config.h"
#include "graph/images.h"
#include "operations/guard_permits.h"
#include "operations/live_fields.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "text/trim.h"

namespace pvg::guard {

namespace {

void add_immutable_options(Component component, Product product, std::string_view prefix, std::vector<GuardedSetting>& out) {
  const PropertyReader other = component == Component::controller ? PropertyReader::segment_store : PropertyReader::controller;
  for (const Property& property : properties_of(product)) {
    if (!is_immutable_option(property) || property.immutable == Immutable::unknown || property.secret || property.reader == other) continue;
    out.push_back({component, {}, default_in_image(property)});
    for (const PropertyAlias& alias : aliases_of(property)) out.back().names.push_back(concat({prefix, alias.name()}));
    out.back().names.push_back(concat({prefix, property.key()}));
  }
}

std::string_view guarded_value(const GuardedSetting& setting, const Value& config) {
  const Value& data = at(config, "data");
  for (const std::string& name : setting.names) {
    const std::string prefix = name + "=";
    std::vector<std::string_view> found;
    if (data.find(name) != nullptr) found.push_back(data.text_at(name));
    for (const std::string_view key : {"JAVA_OPTS", "zoo.cfg", "env.sh"}) {
      for (const std::string_view word : split(data.text_at(key), key == "JAVA_OPTS" ? ' ' : '\n')) {
        if (word.starts_with(prefix)) found.push_back(word.substr(prefix.size()));
      }
    }
    if (!found.empty()) return found.back().substr(0, found.back().find_first_of(setting.ends));
  }
  return setting.otherwise;
}

bool changes_guarded_setting(const GuardedSetting& setting, const Value& before, const Value& after) {
  const std::string_view was = guarded_value(setting, before);
  const std::string_view is = guarded_value(setting, after);
  const auto number = [](std::string_view text) {
    std::int32_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
  };
  if (setting.names.back() == "CLUSTER_SIZE") return protects_ensemble(number(was), number(is));
  const bool expands = setting.names.back() == "BK_ledgerDirectories" && is.starts_with(concat({was, ","})) &&
                       at(after, "data").text_at("BK_allowStorageExpansion") == "true";
  return was != is && !expands;
}

std::string guarded_version(const Value& workload) {
  const Value* container = effective::server_container(workload);
  std::string version(annotation_text(workload, kZookeeperVersionAnnotation));
  if (version.empty() && container != nullptr) version = parse_image(std::string(container->text_at("image"))).tag;
  return normalize_version(version).value_or("");
}

std::string_view long_term_claim(const Value& workload) {
  for (const Value& volume : items(at(workload, {"spec", "template", "spec", "volumes"}))) {
    if (volume.text_at("name") == "tier2") return at(volume, "persistentVolumeClaim").text_at("claimName");
  }
  return {};
}

}  // namespace

std::vector<GuardedSetting> guarded_settings() {
  std::vector<GuardedSetting> out = {{Component::zookeeper, {"CLUSTER_SIZE"}},
                                     {Component::bookie, {"PRAVEGA_CLUSTER_NAME"}, kImageClusterName},
                                     {Component::bookie, {"PRAVEGA_PATH"}, "pravega"},
                                     {Component::bookie, {"BK_CLUSTER_NAME"}, "bookkeeper"}};
  // The port and the domain of an ensemble can change, and so can the credentials in the query of an address. The policy also admits
  // another name of the same ensemble. A plan still needs a permit for that, because the policy of commit 51a3a2b1 rejects it.
  for (const Component client : {Component::bookie, Component::segment_store, Component::controller})
    out.push_back({client, {"ZK_URL"}, "", ".:,;"});
  for (const std::string_view name : kStorageVariables) out.push_back({Component::segment_store, {std::string(name)}, "", "?"});
  add_immutable_options(Component::zookeeper, Product::zookeeper, "", out);
  add_immutable_options(Component::bookie, Product::bookkeeper, "BK_", out);
  add_immutable_options(Component::segment_store, Product::pravega, "-D", out);
  add_immutable_options(Component::controller, Product::pravega, "-D", out);
  return out;
}

bool needs_permit(Component component, const Value& before, const Value& after) {
  if (after.text_at("kind") == "ConfigMap") {
    static const std::vector<GuardedSetting> kSettings = guarded_settings();
    return std::ranges::any_of(
        kSettings, [&](const GuardedSetting& one) { return one.component == component && changes_guarded_setting(one, before, after); });
  }
  const std::string was = guarded_version(before);
  const std::string is = guarded_version(after);
  return long_term_claim(before) != long_term_claim(after) || (!was.empty() && !is.empty() && is_version_below(is, was));
}

}  // namespace pvg::guard
