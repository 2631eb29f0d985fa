// The rules for a workload that is created on the PVCs of a previous installation. The record on the PVCs stands for the old side.
#include <algorithm>
#include <utility>

#include "change/comparison.h"
#include "change/stored_config.h"
#include "change/volumes.h"
#include "compare/workload_change.h"
#include "live/ownership.h"
#include "program/metadata.h"
#include "resources/version.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

constexpr std::string_view kRestoreAll =
    "restore the missing PVCs from the same backup; or, to start an empty cluster, delete all of its PVCs; if a completed scale-down has "
    "deleted them, the record is outdated and you can accept this finding";

std::string abridged(std::vector<std::string> names) {
  constexpr std::size_t kShown = 12;
  const std::size_t count = names.size();
  names.resize(std::min(count, kShown));
  return join(names, ", ") + (count > kShown ? concat({" and ", std::to_string(count - kShown), " more"}) : "");
}

std::string claim_list(const ObjectList& claims, std::int64_t from = 0) {
  std::vector<std::string> names;
  for (const ComparedObject* claim : claims) {
    if (ordinal_of(claim->name) >= from) names.push_back(claim->name);
  }
  return abridged(std::move(names));
}

// A PVC without a record, labels or a data source can be an empty one that a user has provisioned.
bool was_used(const StoredData& data) {
  return data.source != nullptr || std::ranges::any_of(data.claims, [&](const ComparedObject* claim) {
           return !is_blank_claim(*claim) &&
                  (has_selector_labels(*claim, data.workload) || !at(claim->tree, {"spec", "dataSource"}).is_null());
         });
}

std::string_view creation_time(const ComparedObject* object) { return metadata_text(object->tree, "creationTimestamp"); }

class RetainedRules {
 public:
  explicit RetainedRules(Comparison& comparison)
      : comparison_(comparison),
        volumes_(comparison.input.after.objects, comparison.input.before.context,
                 {&comparison.after, &comparison.new_context, &comparison.old_context}) {}

  void check() {
    for (const StoredData& data : volumes_.all()) {
      if (data.config.component == Component::bookie) check_metadata(data);
      if (data.workload.node == nullptr) continue;
      if (comparison_.exists(data.workload)) {
        if (comparison_.never_ran(data.workload)) check_corrected_version(data);
        if (comparison_.has_unknown_config(data.workload)) check_deleted_config(data);
        continue;
      }
      check_record(data);
      if (runs(data.workload)) continue;
      if (data.config.product != Product::pravega) check_count(data);
      check_completeness(data);
      if (data.config.component == Component::segment_store) check_orphaned_storage(data);
      if (data.config.component == Component::bookie) check_other_bookies(data);
    }
  }

 private:
  // The pods of an interrupted recreation have no owner, or they are about to lose it. Other pods follow their deleted workload.
  [[nodiscard]] bool runs(const ComparedObject& workload) const {
    if (const ComparedObject* live = comparison_.old_context.find(workload)) {
      if (comparison_.exists(workload) || std::ranges::count(items(at(live->tree, {"metadata", "finalizers"})), Value("orphan")) > 0)
        return true;
    }
    return std::ranges::any_of(workload_pods(workload, comparison_.old_context), [](const ComparedObject* pod) {
      return metadata_text(pod->tree, "deletionTimestamp").empty() && at(pod->tree, {"metadata", "ownerReferences"}).empty();
    });
  }

  void report(const StoredData& data, Verdict verdict, std::string_view subject, std::string message, std::string_view hint) {
    comparison_.report_cluster(data.workload,
                               {verdict, Code::retained_volumes, std::string(subject), std::move(message), std::string(hint)});
  }

  void check_corrected_version(const StoredData& data) {
    if (!data.record.is_null()) return compare_record(data, true);
    const std::string version = comparison_.old_server(*comparison_.old_context.find(data.workload)).config.version;
    if (!is_version_below(data.config.version, version)) return;
    report(data, Verdict::not_compared, "version",
           concat({"no pod has started version ", version, " and the PVCs have no record, so the version could not be compared"}),
           "if the PVCs contain data, check that no later version has written it");
  }

  // The live workload still shows its version, so only the settings come from the record.
  void check_deleted_config(const StoredData& data) {
    if (data.record.is_null()) {
      return report(
          data, Verdict::uncertain, "record",
          "the ConfigMap of the running pods is deleted and the PVCs have no record, so the immutable settings could not be compared",
          "check that the input has the settings with which the pods started");
    }
    StoredData current = data;
    current.record.set("version", comparison_.old_server(*comparison_.before.find(data.workload)).config.version);
    current.record.erase("upgradingTo");
    compare_record(current, false);
  }

  void check_record(const StoredData& data) {
    const ObjectList& peers = comparison_.clusters.at(cluster_of(data.workload)).after;
    const bool is_running = std::ranges::any_of(peers, [&](const ComparedObject* one) { return runs(*one); });
    if (!data.record.is_null()) {
      // The record of a running cluster can be outdated. Its settings count only if the input also changes the live ConfigMap.
      const Value configured = record_of(data.workload, public_config(data.workload, {&comparison_.old_context}));
      const bool moves_storage = data.config.product == Product::pravega && at(configured, "directories") != at(data.record, "directories");
      return compare_record(data, is_running && !moves_storage && configured == record_of(data.workload, data.config));
    }
    if (data.source != nullptr) {
      report(data, is_running ? Verdict::uncertain : Verdict::data_loss, "record",
             concat({"the annotation ", data.annotation(), " of ", title(*data.source),
                     " is damaged or has a newer format, so the version and the immutable settings could not be compared"}),
             "use the version of pravegagen that wrote it; or check that the input matches the previous installation");
    } else if (!is_running && !std::ranges::all_of(data.claims, [](const ComparedObject* one) { return is_blank_claim(*one); })) {
      report(data, Verdict::not_compared, "record",
             concat({"the existing PVCs have no record of a previous installation, so the version, ",
                     data.config.product == Product::pravega ? "the container count, the long-term storage location"
                                                             : "the previous replica count, the directories",
                     " and the other immutable settings could not be compared"}),
             "if the PVCs contain data, check that the input matches the previous installation");
    }
  }

  void compare_record(const StoredData& data, bool only_version) {
    const std::size_t first = comparison_.findings.size();
    ComparedObject previous = data.workload;
    Server before{previous, data.config, only_version || !comparison_.exists(data.workload)};
    restore_record(data.record, previous, before.config);
    const Server after{data.workload, data.config};
    if (only_version) {
      check_version(before, after, comparison_);
    } else {
      check_server(before, after, true, comparison_);
      check_recorded_claims(data);
    }
    const std::string_view started = data.record.text_at("upgradingTo");
    if (!only_version && !data.config.version.empty() && is_version_below(data.config.version, started) &&
        !is_version_below(data.config.version, before.config.version)) {
      comparison_.report_cluster(data.workload, {Verdict::data_loss, Code::downgrade, "",
                                                 concat({"an upgrade to version ", started, " had begun, and version ", data.config.version,
                                                         " might not read data that the newer one wrote"}),
                                                 concat({"use version ", started, ", unless that upgrade never finished"})});
    }
    for (std::size_t i = first; i < comparison_.findings.size(); ++i) {
      Finding& finding = comparison_.findings[i];
      if (finding.verdict == Verdict::needs_plan) {
        finding.verdict = Verdict::data_loss;
        finding.hint = "start the cluster with its previous settings first, and then apply this change";
      }
      finding.hint += concat({". The previous value is from the annotation ", data.annotation(), " of ", title(*data.source),
                              "; if it is outdated, remove it from all PVCs"});
    }
    if (only_version || data.config.unread.empty()) return;
    report(data, Verdict::not_compared, "unread",
           concat({"the settings in ", join(data.config.unread, ", "), " are not recorded, so they could not be compared"}),
           "check that they match the previous installation");
  }

  void check_recorded_claims(const StoredData& data) {
    const std::vector<std::string> templates = claim_templates(data.workload);
    for (const Value& name : items(at(data.record, "templates"))) {
      if (name.is_string() && std::ranges::count(templates, name.string()) == 0)
        report_lost_claims(data.workload, name.string(), comparison_);
    }
  }

  static std::int64_t recorded_count(const StoredData& data) {
    const Value& count = at(data.record, "replicas");
    return count.kind() == Kind::integer ? std::min(count.integer(), std::int64_t{1000}) : 0;
  }

  void check_count(const StoredData& data) {
    const std::int64_t desired = replicas_of(data.workload).value_or(1);
    if (data.count <= desired) return;
    const bool is_ensemble = data.config.product == Product::zookeeper;
    if (is_ensemble) check_ensemble_size(std::min(data.count, recorded_count(data)), data.workload, comparison_);
    report(data, Verdict::data_loss, data.workload.name,
           concat({title(data.workload), " has PVCs for ", std::to_string(data.count), " pods, but it would start only ",
                   std::to_string(desired), ", so ",
                   is_ensemble ? "the ensemble could lack the votes and the latest data" : "no bookie would serve the ledgers", " on ",
                   claim_list(data.claims, desired)}),
           concat({"set spec.replicas so that all ", std::to_string(data.count),
                   " pods start, and scale down afterward; or delete these PVCs if a completed scale-down has left them"}));
  }

  void check_completeness(const StoredData& data) {
    std::vector<std::string> missing;
    const auto require = [&](std::string name, bool is_generated) {
      const ComparedObject claim{"v1", "PersistentVolumeClaim", data.workload.namespace_, name, nullptr, {}};
      if (!comparison_.exists(claim) && (!is_generated || comparison_.after.find(claim) != nullptr)) missing.push_back(std::move(name));
    };
    for (const Value& directory : items(at(data.record, "directories"))) require(std::string(directory.text_at("claim")), true);
    const std::int64_t count = data.record.is_null() ? std::min(data.count, replicas_of(data.workload).value_or(1)) : recorded_count(data);
    for (const std::string& one : claim_templates(data.workload)) {
      if (!data.record.is_null() && std::ranges::count(items(at(data.record, "templates")), Value(one)) == 0) continue;
      for (std::int64_t i = 0; i < count; ++i) require(concat({one, "-", data.workload.name, "-", std::to_string(i)}), false);
    }
    if (missing.empty()) return;
    report(
        data, was_used(data) ? Verdict::data_loss : Verdict::uncertain, "missing " + data.workload.name,
        concat({"only some PVCs of ", title(data.workload), " exist, so its pods would start with empty volumes for ", abridged(missing)}),
        kRestoreAll);
  }

  // Only the PVC of long-term storage has a finalizer, so the deletion of a namespace or of all PVCs leaves only that one. If ZooKeeper or
  // the bookies still have PVCs, the rules for those report the loss.
  void check_orphaned_storage(const StoredData& stores) {
    const auto has_streams = [&](const ComparedObject* claim) {
      const bool is_recorded = !at(claim->tree, {"metadata", "annotations", stores.annotation()}).is_null();
      return comparison_.after.find(*claim) != nullptr && (is_recorded || !at(claim->tree, {"status", kRecoveredMember}).is_null());
    };
    const auto claim = std::ranges::find_if(stores.claims, has_streams);
    const StoredData* ensemble = volumes_.ensemble_of(stores.config);
    const ObjectList bookies = volumes_.bookies_of(stores);
    const auto keeps_data = [&](const StoredData& one) {
      return (&one == ensemble || std::ranges::count(bookies, &one.workload) > 0) && (one.count > 0 || runs(one.workload));
    };
    if (claim == stores.claims.end() || (ensemble == nullptr && bookies.empty()) || std::ranges::any_of(volumes_.all(), keeps_data)) return;
    const bool has_both = ensemble != nullptr && !bookies.empty();
    report(stores, Verdict::data_loss, "long-term storage",
           concat({title(**claim), " has the streams of a previous installation, but the PVCs of ", ensemble == nullptr ? "" : "ZooKeeper",
                   has_both ? " and " : "", bookies.empty() ? "" : "the bookies",
                   " are gone, and new servers cannot read the streams without them"}),
           lost_metadata_advice(at((*claim)->tree, "spec").text_at("volumeName")) +
               "; or, to start an empty cluster, first run `pravegagen teardown --delete-data`");
  }

  // Whether the live StatefulSet of the ensemble has created all of its PVCs after those of the bookies.
  [[nodiscard]] bool is_younger(const StoredData& ensemble, const StoredData& bookies) const {
    const ComparedObject* set = comparison_.old_context.find(ensemble.workload);
    return set != nullptr && !ensemble.claims.empty() && creation_time(bookies.claims.back()) < creation_time(set) &&
           creation_time(ensemble.claims.back()) > creation_time(set) &&
           std::ranges::all_of(ensemble.claims, [&](const ComparedObject* one) { return creation_time(one) >= creation_time(set); });
  }

  // Bookies that are created before their ensemble have PVCs too, so running bookies count only if they are known to have used it.
  void check_metadata(const StoredData& bookies) {
    const StoredData* ensemble = volumes_.ensemble_of(bookies.config);
    if (ensemble == nullptr || bookies.count == 0) return;
    const bool is_running = runs(bookies.workload);
    if (is_running && bookies.record.find("managedZookeeper") == nullptr) return;
    if (runs(ensemble->workload) ? bookies.source != nullptr || !is_younger(*ensemble, bookies) : ensemble->count > 0) return;
    // The move of running bookies to another ensemble has its own finding.
    const ComparedObject* set = comparison_.old_context.find(bookies.workload);
    if (set != nullptr && is_running && volumes_.ensemble_of(comparison_.old_server(*set).config) != ensemble) return;
    report(*ensemble, was_used(bookies) ? Verdict::data_loss : Verdict::uncertain, bookies.workload.name,
           concat({"ZooKeeper's volumes are new, so it lacks the metadata that the bookies need to start with their existing PVCs ",
                   claim_list(bookies.claims)}),
           "restore ZooKeeper's PVCs from the same backup; or, to start an empty cluster, delete the bookies' PVCs and the data in "
           "long-term storage");
  }

  // Adds the journals that this BookkeeperCluster has had under the name of another StatefulSet.
  void add_unstarted_journals(const StoredData& data, ObjectList& unused) const {
    const std::string cluster = cluster_of(data.workload).name;
    for (const ComparedObject* claim : volumes_.claims_in(data.workload.namespace_)) {
      constexpr std::string_view kPrefix = "journal-";
      if (!claim->name.starts_with(concat({kPrefix, cluster, "-bookie-"})) || ordinal_of(claim->name) < 0 || is_blank_claim(*claim))
        continue;
      ComparedObject set = data.workload;
      set.name = claim->name.substr(kPrefix.size(), claim->name.rfind('-') - kPrefix.size());
      if (comparison_.after.find(set) != nullptr || runs(set)) continue;
      const Value record = parse_record(at(claim->tree, {"metadata", "annotations"}).text_at(data.annotation()));
      const std::string_view zone = at(claim->tree, {"metadata", "labels"}).text_at("pravegagen.io/zone");
      const bool is_generated =
          cluster_of(*claim).name == cluster && set.name == concat({cluster, "-bookie", zone.empty() ? "" : "-", zone});
      if (record.is_null() ? is_generated : record.text_at("workload") == set.name) unused.push_back(claim);
    }
  }

  // Finds the PVCs of stopped bookies that the input would not start, for example after a rename or a change of the zones.
  void check_other_bookies(const StoredData& data) {
    const std::string cluster = cluster_of(data.workload).name;
    ObjectList unused;
    bool has_ledgers = claim_templates(data.workload).empty();
    for (const StoredData& other : volumes_.all()) {
      if (other.config.component != Component::bookie || match_ledgers(other.config, data.config) != Match::same) continue;
      const bool is_running = runs(other.workload);
      has_ledgers = has_ledgers || other.count > 0 || is_running;
      if (other.workload.node == nullptr && !is_running && data.count == 0 &&
          other.record.text_at("cluster") != "BookkeeperCluster/" + cluster)
        unused.insert(unused.end(), other.claims.begin(), other.claims.end());
    }
    add_unstarted_journals(data, unused);
    if (!unused.empty()) {
      return report(data, Verdict::data_loss, "unused",
                    concat({"the input does not start the previous bookies, so their ledgers would be unavailable; their PVCs include ",
                            claim_list(unused)}),
                    "start the BookkeeperCluster with its previous name and zones first, and then apply this change");
    }
    const StoredData* ensemble = volumes_.ensemble_of(data.config);
    if (has_ledgers || ensemble == nullptr || ensemble->count == 0) return;
    const std::string key = ledgers_annotation(data.config);
    const bool is_recorded = std::ranges::any_of(
        ensemble->claims, [&](const ComparedObject* claim) { return !at(claim->tree, {"metadata", "annotations", key}).is_null(); });
    if (!is_recorded && (ensemble->source != nullptr || runs(ensemble->workload))) return;
    report(data, is_recorded ? Verdict::data_loss : Verdict::uncertain, "ledgers",
           concat({"the bookies would start with empty volumes, but ZooKeeper ", is_recorded ? "still lists" : "might still list",
                   " the ledgers of the previous bookies on its PVCs ", claim_list(ensemble->claims)}),
           "restore the bookies' PVCs from the same backup; or, to start an empty cluster, first delete the previous one with its data; if "
           "a teardown script has already done that, accept this finding");
  }

  Comparison& comparison_;
  const Volumes volumes_;
};

}  // namespace

void check_retained_volumes(Comparison& comparison) {
  const auto is_live = [](const ComparedObject& object) { return object.kind == "PersistentVolumeClaim" || is_workload(object); };
  const auto is_new = [&](const ComparedObject& object) {
    return is_workload(object) && (!comparison.exists(object) || comparison.never_ran(object) || comparison.has_unknown_config(object));
  };
  if (std::ranges::any_of(comparison.input.before.context, is_live) && std::ranges::any_of(comparison.input.after.objects, is_new))
    RetainedRules(comparison).check();
}

}  // namespace pvg::change
