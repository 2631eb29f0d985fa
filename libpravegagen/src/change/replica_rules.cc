// The rules for the number of servers, and for how many of them restart at once.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "catalog/property_value.h"
#include "change/comparison.h"
#include "compare/fixed_fields.h"
#include "compare/workload_change.h"
#include "program/kinds.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

// The ack quorum is the number of bookies that are guaranteed to have an entry. The segment stores that wrote it decide, even if they
// are not in the input.
std::optional<std::int64_t> ack_quorum(const ComparedObject& bookies, Comparison& comparison) {
  const std::optional<LedgerModel> quorums =
      comparison.old_writers().quorums_of(indexed_server(bookies, comparison.old_server(bookies).config));
  return quorums ? std::optional<std::int64_t>(quorums->ack_quorum) : std::nullopt;
}

// The `remaining` bookies must take over the ledgers.
void check_auto_recovery(const ComparedObject& remaining, Comparison& comparison) {
  if (comparison.new_server(remaining).config.auto_recovery) return;
  comparison.report_cluster(remaining,
                            {Verdict::data_loss, Code::fewer_bookies, "autoRecovery",
                             "auto-recovery is disabled, so nothing would restore the replicas of a bookie that fails during its removal",
                             "set spec.autoRecovery of the BookkeeperCluster to true, and apply that change before you remove bookies"});
}

void check_bookie_count(const Cluster& cluster, Comparison& comparison) {
  std::int64_t scaled_away = 0;
  std::vector<std::string> changes;
  for (const ComparedObject* set : cluster.before) {
    const ComparedObject* now = comparison.after.find(*set);
    const std::int64_t before = replicas_of(*set).value_or(1);
    const std::int64_t after = now == nullptr ? 0 : replicas_of(*now).value_or(before);
    if (after >= before) continue;
    check_auto_recovery(*cluster.after.front(), comparison);
    // A StatefulSet that is no longer rendered has its own finding.
    if (now == nullptr) continue;
    scaled_away += before - after;
    changes.push_back(concat({title(*set), " from ", std::to_string(before), " to ", std::to_string(after)}));
  }
  if (scaled_away == 0) return;
  constexpr std::int64_t kDefaultOfPravega = 2;
  const std::optional<std::int64_t> known_quorum = ack_quorum(*cluster.before.front(), comparison);
  const std::int64_t quorum = known_quorum.value_or(kDefaultOfPravega);
  const bool loses_entries = scaled_away >= quorum;
  const std::string effect = loses_entries ? concat({"; only ", std::to_string(quorum), quorum == 1 ? " bookie is" : " bookies are",
                                                     " guaranteed to store each entry (the ack quorum), so entries can be lost"})
                                           : ", so ledgers become under-replicated";
  comparison.report_cluster(
      *cluster.after.front(),
      {loses_entries ? Verdict::needs_plan : Verdict::prefers_plan,
       Code::fewer_bookies,
       "replicas",
       concat({"scaling ", join(changes, " and "), " removes ", scaled_away == 1 ? "a bookie" : std::to_string(scaled_away) + " bookies",
               " without decommissioning", effect, known_quorum ? "" : "; the ack quorum is not known, so this check assumes 2"}),
       "run `pravegagen apply`, which decommissions one bookie at a time and copies its ledgers first",
       {"spec", "replicas"}});
}

void check_replaced_bookies(Comparison& comparison) {
  for (const ClusterName& name : comparison.input.replaced_bookies) {
    const auto old = comparison.clusters.find(name);
    if (old == comparison.clusters.end() || old->second.before.empty()) continue;
    const ComparedObject& leaving = *old->second.before.front();
    const effective::ServerConfig ledgers = comparison.old_server(leaving).config;
    for (auto other = comparison.clusters.lower_bound({name.kind, name.namespace_, ""});
         other != comparison.clusters.end() && other->first.kind == name.kind && other->first.namespace_ == name.namespace_; ++other) {
      if (other->second.after.empty()) continue;
      const ComparedObject& remaining = *other->second.after.front();
      if (match_ledgers(comparison.new_server(remaining).config, ledgers) != Match::different) {
        check_auto_recovery(remaining, comparison);
      }
    }
  }
}

// Argo CD and kpt update the StatefulSets in the order that these annotations give.
bool is_ordered_by_tool(const ComparedObject& set) {
  const Value& annotations = at(set.tree, {"metadata", "annotations"});
  return annotations.find("argocd.argoproj.io/sync-wave") != nullptr || annotations.find("config.kubernetes.io/depends-on") != nullptr;
}

// Each StatefulSet restarts its pods without regard to the others, and a PodDisruptionBudget limits only evictions.
void check_zone_restarts(Comparison& comparison) {
  std::map<ClusterName, std::vector<const ComparedObject*>> restarted;
  for (const ObjectDifference& difference : comparison.input.differences) {
    if (difference.kind != ChangeKind::changed || difference.object.kind != "StatefulSet") continue;
    const ComparedObject& set = *comparison.after.find(difference.object);
    const bool restarts = std::any_of(difference.fields.begin(), difference.fields.end(),
                                      [](const FieldChange& field) { return is_at_or_below(field.path, "spec.template"); });
    if (restarts && !is_ordered_by_tool(set)) restarted[cluster_of(set)].push_back(&set);
  }
  for (const auto& [name, sets] : restarted) {
    if (name.kind != kBookkeeperCluster.kind || sets.size() < 2) continue;
    comparison.report_cluster(
        *sets.front(), {Verdict::prefers_plan, Code::zones_at_once, "",
                        concat({"kubectl, Helm and Flux restart bookies in ", std::to_string(sets.size()),
                                " zones at the same time for this change, so the ledgers on those bookies can be unavailable meanwhile"}),
                        "run `pravegagen apply`, which updates one zone at a time"});
  }
}

// The API server uses 1 for spec.replicas when an apply removes the field.
void check_new_autoscalers(Comparison& comparison) {
  for (const ObjectDifference& difference : comparison.input.differences) {
    if (difference.kind != ChangeKind::added || difference.object.kind != "HorizontalPodAutoscaler") continue;
    const Value& target = at(difference.object.tree, {"spec", "scaleTargetRef"});
    const ComparedObject key{
        "apps/v1", std::string(target.text_at("kind")), difference.object.namespace_, std::string(target.text_at("name")), nullptr, {}};
    const ComparedObject* live = comparison.old_context.find(key);
    const ComparedObject* before = live != nullptr ? live : comparison.before.find(key);
    const ComparedObject* after = comparison.after.find(key);
    const std::int64_t count = before == nullptr ? 0 : replicas_of(*before).value_or(0);
    if (count < 2 || after == nullptr || replicas_of(*after)) continue;
    comparison.report_object(
        *after, {Verdict::prefers_plan, Code::count_dropped, "",
                 concat({"if you apply this change without a plan, spec.replicas is removed from ", title(*after),
                         ", so Kubernetes scales it from ", std::to_string(count), " pods to 1 until the autoscaler scales it up again"}),
                 "run `pravegagen apply`, which keeps the current replica count until the autoscaler takes over"});
  }
}

}  // namespace

void check_ensemble_size(std::int64_t before, const ComparedObject& set, Comparison& comparison) {
  const std::int64_t after = replicas_of(set).value_or(1);
  if (after >= before) return;
  Finding finding{Verdict::forbidden,
                  Code::shrinking_ensemble,
                  "",
                  concat({"scaling the ZooKeeper ensemble from ", std::to_string(before), " to ", std::to_string(after),
                          after == 1 ? " server" : " servers"}),
                  "",
                  {"spec", "replicas"}};
  if (after < 3 && before >= 3) {
    finding.message += " leaves it unable to tolerate the failure of one server";
    finding.hint = "keep spec.replicas at 3 or more";
  } else if (2 * after <= before) {
    finding.message += " in one step can lose quorum, because the remaining servers are not a majority of the current ensemble";
    finding.hint = "keep more than half of the servers in each step: first set spec.replicas to at least " + std::to_string(before / 2 + 1);
  } else {
    finding.verdict = Verdict::prefers_plan;
    finding.message += " takes two steps: remove the extra servers from the ensemble, then delete their pods";
    finding.hint = "run `pravegagen apply`, which reconfigures the ensemble first";
  }
  comparison.report_cluster(set, std::move(finding));
}

void check_replicas(Comparison& comparison) {
  for (const auto& [name, cluster] : comparison.clusters) {
    if (cluster.before.empty() || cluster.after.empty()) continue;
    if (name.kind == kZookeeperCluster.kind)
      check_ensemble_size(replicas_of(*cluster.before.front()).value_or(1), *cluster.after.front(), comparison);
    if (name.kind == kBookkeeperCluster.kind) check_bookie_count(cluster, comparison);
  }
  check_replaced_bookies(comparison);
  check_zone_restarts(comparison);
  check_new_autoscalers(comparison);
}

}  // namespace pvg::change
