#include "plan/bookie_heirs.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "change/servers.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "plan/earlier_releases.h"
#include "program/kinds.h"
#include "resources/object_names.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kClusterLabel = "bookkeeper_cluster";
constexpr std::string_view kReplacedBy = "pravegagen.io/replaced-by";

// All that is left when a plan that took its bookies out was interrupted at the very end.
bool is_spent(const ComparedObject& set, const LiveState& live) {
  return replicas_of(set) == std::int64_t{0} && live.pods_with_claims(set, 0) == 0;
}

// The names of the clusters that take over, by namespace and name of those that leave; empty where nothing is left to take.
using Heirs = std::map<std::pair<std::string, std::string>, std::string>;

Heirs heirs_of(const std::vector<ComparedObject>& before, const std::vector<ComparedObject>& after, const LiveState& live) {
  std::set<ClusterName> wanted;
  for (const ComparedObject& set : after) {
    if (is_bookies(set)) wanted.insert(cluster_of(set));
  }
  const auto is_leaving = [&](const ComparedObject& set) { return is_bookies(set) && !wanted.contains(cluster_of(set)); };
  Heirs out;
  if (wanted.empty() || std::none_of(before.begin(), before.end(), is_leaving)) return out;
  const ObjectIndex old_objects(before);
  const ObjectIndex new_objects(after);
  const effective::ServerIndex kept = change::server_index(after, Component::bookie, {&new_objects, &live.index()});
  for (const ComparedObject& set : before) {
    const std::string name = is_leaving(set) ? cluster_of(set).name : std::string();
    if (name.empty()) continue;
    const effective::IndexedServer leaving = change::indexed_server(set, change::server_config(set, {&old_objects, &live.index()}));
    if (leaving.has_unread_sources) {
      if (is_spent(set, live)) out.emplace(std::pair(set.namespace_, name), "");
      continue;
    }
    const effective::RelatedServers peers = kept.bookies_of(leaving);
    for (const effective::IndexedServer* heir : peers.servers) {
      // A plan moves ledgers only within one namespace.
      if (!peers.is_certain || heir->has_unread_sources || heir->workload.namespace_ != set.namespace_) continue;
      if (const ComparedObject* other = change::find_set(heir->workload, {&new_objects}))
        out.emplace(std::pair(set.namespace_, name), cluster_of(*other).name);
    }
  }
  return out;
}

// The names of all clusters whose bookies keep the same ledgers, by namespace and name of the one that stays.
using Kin = std::map<std::pair<std::string, std::string>, Value::List>;

// Lets each selector of bookies in a part of a network policy select their kin too. Whether there was one.
bool select_kin(Value& part, const std::string& here, const Kin& kin) {
  bool found = false;
  if (part.is_list()) {
    for (Value& item : part.items()) found = select_kin(item, here, kin) || found;
  }
  if (!part.is_map()) return found;
  for (Member& member : part.members()) found = select_kin(member.value, here, kin) || found;
  Value* labels = member_at(part, "podSelector.matchLabels");
  if (labels == nullptr) return found;
  const std::string elsewhere(at(part, {"namespaceSelector", "matchLabels"}).text_at("kubernetes.io/metadata.name"));
  const auto names = kin.find({elsewhere.empty() ? here : elsewhere, std::string(labels->text_at(kClusterLabel))});
  // The live policy of an earlier release can lack a peer that selects all bookies.
  if (names == kin.end()) return found || (labels->text_at("component") == "bookie" && labels->find(kClusterLabel) == nullptr);
  labels->erase(kClusterLabel);
  const Value any = Value::map({{"key", kClusterLabel}, {"operator", "In"}, {"values", Value(names->second)}});
  part.find("podSelector")->set("matchExpressions", Value::list({any}));
  return true;
}

}  // namespace

std::vector<ClusterName> replaced_bookies(const std::vector<ComparedObject>& before, const std::vector<ComparedObject>& after,
                                          const LiveState& live) {
  std::vector<ClusterName> out;
  for (const auto& [cluster, heir] : heirs_of(before, after, live)) {
    out.push_back({std::string(kBookkeeperCluster.kind), cluster.first, cluster.second});
  }
  return out;
}

std::string rename_key(std::string_view cluster) { return concat({code_text(Code::resource_gone), "=BookkeeperCluster/", cluster}); }

std::vector<BookiePool> other_pools(const std::vector<ComparedObject>& live, const std::vector<ComparedObject>& rendered,
                                    const std::vector<std::string>& accepted) {
  const Heirs heirs = heirs_of(live, rendered, LiveState(live));
  std::vector<BookiePool> out;
  for (const auto& [cluster, heir] : heirs) {
    BookiePool& pool = out.emplace_back(BookiePool{{std::string(kBookkeeperCluster.kind), cluster.first, cluster.second}, heir});
    const auto has_bookies = [&](const std::vector<ComparedObject>& objects, std::string_view name) {
      const ClusterName wanted{pool.cluster.kind, pool.cluster.namespace_, std::string(name)};
      return std::ranges::any_of(objects, [&](const ComparedObject& set) { return is_bookies(set) && cluster_of(set) == wanted; });
    };
    pool.has_peers =
        has_bookies(live, heir) || std::ranges::any_of(live, [&](const ComparedObject& claim) {
          return is_data(claim) && cluster_of(claim) == ClusterName{pool.cluster.kind, pool.cluster.namespace_, pool.replacement};
        });
    // The finding about a rename has the new name, which is unambiguous only until the new bookies exist.
    pool.is_replaced = is_accepted(accepted, rename_key(cluster.second), cluster.first) ||
                       (heirs.size() == 1 && !pool.has_peers && is_accepted(accepted, rename_key(heir), cluster.first));
    for (const ComparedObject& set : live) {
      if (earlier_releases::shows_rename(set, pool)) pool.is_replaced = true;
      if (is_bookies(set) && cluster_of(set) == pool.cluster && has_bookies(rendered, ObjectView(set).annotation(kReplacedBy)))
        pool.is_replaced = true;
    }
  }
  return out;
}

void record_rename(const BookiePool& pool, const std::vector<ComparedObject>& before, Stages& stages) {
  if (stages.stages.empty() || pool.replacement.empty()) return;
  for (const ComparedObject& set : before) {
    if (!is_bookies(set) || cluster_of(set) != pool.cluster || ObjectView(set).annotation(kReplacedBy) == pool.replacement) continue;
    std::vector<Action>& actions = stages.stages.front().actions;
    actions.insert(actions.begin(), steps::annotate(concat({"Record that \"", pool.replacement, "\" replaces ", title_of(set)}), set,
                                                    kReplacedBy, pool.replacement));
  }
}

bool is_policy_of_move(const ComparedObject& object) {
  return object.kind == ObjectKind::network_policy && object.name.ends_with("-moving");
}

std::vector<ComparedObject> policies_of_move(const std::vector<ComparedObject>& before, const std::vector<ComparedObject>& after,
                                             const LiveState& live) {
  Kin kin;
  for (const auto& [cluster, heir] : heirs_of(before, after, live)) {
    if (heir.empty()) continue;
    Value::List& names = kin[{cluster.first, heir}];
    if (names.empty()) names.push_back(Value(heir));
    names.push_back(Value(cluster.second));
  }
  std::vector<ComparedObject> out;
  if (kin.empty()) return out;
  for (const ComparedObject& object : after) {
    if (object.kind != ObjectKind::network_policy) continue;
    ComparedObject policy = object;
    if (!select_kin(policy.tree, policy.namespace_, kin)) continue;
    policy.name += "-moving";
    policy.tree.find("metadata")->set("name", policy.name);
    out.push_back(std::move(policy));
  }
  return out;
}

}  // namespace pvg
