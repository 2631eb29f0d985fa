#include "resolve/monitoring_facts.h"

#include <algorithm>
#include <cmath>

#include "catalog/bookie_directories.h"
#include "resources/object_names.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::monitoring {

namespace {

// Of what a container may have, and of what a heap may have, that is used before someone should look.
constexpr std::int64_t kNearlyAllPercent = 90;
// The alert fires this many percent before a bookie becomes read-only, which leaves time to add space.
constexpr std::int64_t kDiskMargin = 10;
// ThrottlerPolicy delays appends from this many percent above the target utilization of the cache.
constexpr std::int64_t kThrottleMargin = 5;

std::string text(std::int64_t number) { return std::to_string(number); }

std::string amount(std::int64_t bytes) { return Quantity::of_bytes(bytes).text(); }

std::string label(std::string_view name, std::string_view operation, std::string_view value) {
  return std::string(name) + std::string(operation) + "\"" + std::string(value) + "\"";
}

std::string within(const WorkloadModel& workload, const std::string& matcher) {
  return label("namespace", "=", workload.namespace_) + "," + matcher;
}

void add_memory(const EffectiveSettings& settings, Facts& facts) {
  if (const std::optional<std::int64_t> limit = settings.memory_limit) {
    facts.set("memory_limit", amount(*limit));
    facts.set("memory_warning_bytes", text(*limit / 100 * kNearlyAllPercent));
  }
  if (const std::optional<std::int64_t> heap = settings.heap) {
    facts.set("heap", amount(*heap));
    facts.set("heap_warning_bytes", text(*heap / 100 * kNearlyAllPercent));
  }
}

constexpr std::string_view kSetReady = "kube_statefulset_status_replicas_ready";
constexpr std::string_view kDeploymentReady = "kube_deployment_status_replicas_ready";
constexpr std::string_view kReadySuffix = "_status_replicas_ready";

// What every component has. `ready` is the metric of kube-state-metrics that counts ready pods, `matcher` what it
// selects the workload by.
struct Identity {
  std::string component;     // what alerts' names begin with
  std::string_view subject;  // what its pods are called
  std::string_view cluster;
  std::string_view container;
  std::string_view ready;
  std::string matcher;
  std::string pods;
};

Facts common(const WorkloadModel& workload, const EffectiveSettings& settings, std::int64_t replicas, const Identity& identity) {
  Facts facts;
  facts.set("Component", identity.component);
  facts.set("subject", std::string(identity.subject) + " of " + std::string(identity.cluster));
  facts.set("cluster", identity.cluster);
  facts.set("namespace", workload.namespace_);
  facts.set("nearly", text(kNearlyAllPercent));
  facts.set("replicas", text(replicas));
  facts.set("ready", std::string(identity.ready) + "{" + within(workload, identity.matcher) + "}");
  // Nobody is to be woken by an installation that is still coming up.
  const std::string kind(identity.ready.substr(0, identity.ready.size() - kReadySuffix.size()));
  facts.set("unless_new", "unless time() - min(" + kind + "_created{" + within(workload, identity.matcher) + "}) < 900");
  facts.set("pods", within(workload, label("pod", "=~", identity.pods)));
  facts.set("container", facts.at("pods") + "," + label("container", "=", identity.container));
  if (!workload.budget.name.empty()) facts.set("budget", within(workload, label("poddisruptionbudget", "=", workload.budget.name)));
  // A workload that is deleted, as for a backup, has no ready pod. Its PodDisruptionBudget shows that kube-state-metrics still reports.
  const std::string ready = facts.at("ready");
  const std::string deleted = workload.budget.name.empty()
                                  ? ""
                                  : " or 0 * max(max_over_time(" + ready +
                                        "[7d])) and on() kube_poddisruptionbudget_status_pod_disruptions_allowed{" + facts.at("budget") +
                                        "}";
  facts.set("ready_count", "(sum(" + ready + ")" + deleted + ")");
  facts.set("budget_name", workload.budget.name);
  facts.set("allowed", text(workload.budget.max_unavailable));
  if (workload.certificate) facts.set("certificate", workload.certificate->secret);
  // These servers restart to load a renewed certificate (certificate_restart.h).
  if (identity.container == names::kControllerContainer) facts.set("restarting", facts.at("container"));
  add_memory(settings, facts);
  return facts;
}

std::string or_pattern(const std::vector<std::string>& patterns) {
  return patterns.size() == 1 ? patterns.front() : "(" + join(patterns, "|") + ")";
}

std::string storage_of(const Value& claim_spec) {
  const Value* resources = claim_spec.find("resources");
  const Value* requests = resources == nullptr ? nullptr : resources->find("requests");
  return requests == nullptr ? std::string() : std::string(requests->text_at("storage"));
}

void add_claims(const WorkloadModel& workload, std::string_view kind, const std::string& pattern, const std::string& size, Facts& facts) {
  const std::string name(kind);
  facts.set(name + "_claims", within(workload, label("persistentvolumeclaim", "=~", pattern)));
  facts.set(name + "_size", size.empty() ? std::string("the volume") : size);
}

// The claims of one kind of directory: its template keeps the plain name, further ones have a number behind it.
void add_directory_claims(const BookieModel& model, const Directories& kind, const std::string& sets, Facts& facts) {
  std::vector<std::string> templates;
  std::string size;
  for (const ClaimModel& claim : model.claims) {
    const std::string numbered = std::string(kind.claim) + "-";
    if (claim.name != kind.claim && !claim.name.starts_with(numbered)) continue;
    templates.push_back(claim.name);
    size = storage_of(claim.spec);
  }
  if (templates.empty()) return;
  add_claims(model.workload, kind.claim, names::claims_pattern(or_pattern(templates), sets), size, facts);
}

void add_quorums(const LedgerModel& ledgers, std::int64_t bookies, Facts& facts) {
  facts.set("ensemble", text(ledgers.ensemble));
  facts.set("write_quorum", text(ledgers.write_quorum));
  facts.set("ack_quorum", text(ledgers.ack_quorum));
  facts.set("spare", text(std::max<std::int64_t>(0, bookies - ledgers.ensemble)));
  // Below the write quorum, lost replicas cannot be restored. Below the ack quorum, open ledgers accept no writes either. If the sizes are
  // equal, one alert is enough.
  if (ledgers.write_quorum < ledgers.ensemble) facts.set("copies_alert", text(ledgers.write_quorum));
  if (ledgers.ack_quorum < ledgers.write_quorum) facts.set("acknowledge_alert", text(ledgers.ack_quorum));
  facts.set("meaning", "A new ledger needs " + facts.at("ensemble") + " of the " + text(bookies) +
                           " bookies, so writes stop if more than " + facts.at("spare") + " of them are down.");
}

}  // namespace

std::optional<std::string> fill(std::string_view text, const Facts& facts) {
  std::string out;
  for (;;) {
    const std::size_t begin = text.find("[[");
    const std::size_t end = begin == std::string_view::npos ? begin : text.find("]]", begin);
    if (end == std::string_view::npos) return out += text;
    const auto fact = facts.find(text.substr(begin + 2, end - begin - 2));
    if (fact == facts.end()) return std::nullopt;
    out += text.substr(0, begin);
    out += fact->second;
    text.remove_prefix(end + 2);
  }
}

Facts facts_of(const ZookeeperModel& model, const EffectiveSettings& settings) {
  const WorkloadModel& workload = model.workload;
  const std::int64_t members = workload.replicas;
  const std::int64_t majority = members / 2 + 1;
  Facts facts = common(workload, settings, members,
                       {"Zookeeper", "ZooKeeper members", model.cluster, names::kZookeeperContainer, kSetReady,
                        label("statefulset", "=", workload.name), names::set_pods_pattern(names::quoted_pattern(workload.name))});
  facts.set("series", facts.at("pods"));
  const auto ready = model.config.data.find("ready.sh");
  if (ready != model.config.data.end() && ready->second.find("restart_for_certificate") != std::string::npos) {
    facts.set("restarting", facts.at("container"));
  }
  facts.set("majority", text(majority));
  facts.set("spare", text(members - majority));
  if (members > 1) facts.set("followers", text(members - 1));
  facts.set("meaning", "A quorum needs " + text(majority) + " of the " + text(members) + " members, so ZooKeeper stops if more than " +
                           facts.at("spare") + " of them are down.");
  facts.set("size_jobs", within(workload, label("job_name", "=~", names::zookeeper_size_jobs_pattern(model.cluster))));
  if (model.claim) {
    const std::string templates = model.log_claim ? or_pattern({model.claim->name, model.log_claim->name}) : model.claim->name;
    add_claims(workload, "data", names::claims_pattern(templates, names::quoted_pattern(workload.name)),
               model.log_claim ? std::string() : storage_of(model.claim->spec), facts);
  }
  // A member stops reading requests above its share of globalOutstandingLimit. Prometheus divides, so a chart can change the member count.
  if (settings.outstanding_requests > 0) {
    facts.set("outstanding_limit", text(settings.outstanding_requests) + " / " + text(std::max<std::int64_t>(1, members - 1)));
  }
  return facts;
}

Facts facts_of(const std::vector<const BookieModel*>& sets, std::string_view cluster, const EffectiveSettings& settings,
               const LedgerModel* ledgers) {
  const BookieModel& first = *sets.front();
  std::int64_t bookies = 0;
  std::vector<std::string> patterns;
  for (const BookieModel* set : sets) {
    bookies += set->workload.replicas;
    patterns.push_back(names::quoted_pattern(set->workload.name));
  }
  const std::string pattern = or_pattern(patterns);
  Facts facts = common(first.workload, settings, bookies,
                       {"Bookie", "bookies", cluster, names::kBookieContainer, kSetReady, label("statefulset", "=~", pattern),
                        names::set_pods_pattern(pattern)});
  facts.set("meaning", "The number of bookies that may be down depends on the ensemble size that their clients use.");
  if (settings.exports_prometheus) {
    facts.set("series", facts.at("pods"));
    const auto directories = std::count_if(first.mounts.begin(), first.mounts.end(),
                                           [](const MountModel& mount) { return mount.volume.starts_with(kLedgerDirectories.claim); });
    facts.set("ledger_directories", text(directories));
  }
  if (settings.exports_prometheus && (first.auto_recovery || settings.has_auto_recovery)) {
    // Inside a bookie, the metrics of AutoRecovery have a prefix.
    facts.set("recovery_prefix", first.auto_recovery ? "" : "replication_");
    facts.set("auditor", (first.auto_recovery ? auto_recovery_facts(*first.auto_recovery, cluster, settings) : facts).at("series"));
  }
  for (const Directories* kind : {&kLedgerDirectories, &kJournalDirectories, &kIndexDirectories}) {
    add_directory_claims(first, *kind, pattern, facts);
  }
  const auto percent = static_cast<std::int64_t>(std::lround(std::min(settings.read_only_disk_usage, 1.0) * 100));
  facts.set("read_only_percent", text(percent));
  facts.set("disk_warning_percent", text(std::max<std::int64_t>(1, percent - kDiskMargin)));
  if (ledgers != nullptr) add_quorums(*ledgers, bookies, facts);
  return facts;
}

Facts auto_recovery_facts(const WorkloadModel& workload, std::string_view cluster, const EffectiveSettings& bookies) {
  Facts facts = common(workload, {}, workload.replicas,
                       {"AutoRecovery", "AutoRecovery pods", cluster, names::kAutoRecoveryContainer, kDeploymentReady,
                        label("deployment", "=", workload.name), names::deployment_pods_pattern(workload.name)});
  if (bookies.exports_prometheus) facts.set("series", facts.at("pods"));
  facts.set("meaning", "Clients are not affected, but the ledgers of a lost bookie are not re-replicated.");
  return facts;
}

Facts facts_of(const SegmentStoreModel& model, std::string_view cluster, const EffectiveSettings& settings) {
  const WorkloadModel& workload = model.workload;
  const std::int64_t stores = fewest_replicas(workload);
  Facts facts = common(workload, settings, stores,
                       {"SegmentStore", "segment stores", cluster, names::kSegmentStoreContainer, kSetReady,
                        label("statefulset", "=", workload.name), names::set_pods_pattern(names::quoted_pattern(workload.name))});
  if (model.rest_port) facts.set("series", facts.at("pods"));
  facts.set("meaning", "The remaining segment stores take over the segment containers of a missing one.");
  if (const std::int64_t containers = settings.segment_containers; containers > 0 && stores > 0) {
    facts.set("containers", text(containers));
    facts.set("meaning", facts.at("meaning") + " When all segment stores are ready, each runs up to " +
                             text((containers + stores - 1) / stores) + " of the " + text(containers) + " containers.");
  }
  if (settings.cache_bytes > 0) {
    const std::int64_t percent = std::min<std::int64_t>(settings.cache_target_percent, 100) + kThrottleMargin;
    facts.set("cache", amount(settings.cache_bytes));
    facts.set("cache_percent", text(percent));
    facts.set("cache_warning_bytes", text(settings.cache_bytes / 100 * percent));
  }
  if (model.storage_claim) {
    const std::string name(model.storage_claim->text_at("claimName"));
    const std::string size = model.makes_storage_claim ? storage_of(model.makes_storage_claim->spec) : std::string();
    add_claims(workload, "storage", names::quoted_pattern(name), size, facts);
    facts.set("storage_claim", name);
  }
  return facts;
}

Facts facts_of(const ControllerModel& model, std::string_view cluster, const EffectiveSettings& settings) {
  const WorkloadModel& workload = model.workload;
  Facts facts = common(workload, settings, fewest_replicas(workload),
                       {"Controller", "controllers", cluster, names::kControllerContainer, kDeploymentReady,
                        label("deployment", "=", workload.name), names::deployment_pods_pattern(workload.name)});
  if (settings.exports_prometheus) facts.set("series", facts.at("pods"));
  facts.set("streams_jobs", within(workload, label("job_name", "=~", names::streams_jobs_pattern(cluster))));
  facts.set("meaning", "One controller is enough to serve clients, and the remaining controllers take over the work of a missing one.");
  return facts;
}

}  // namespace pvg::monitoring
