// The rules for the volumes behind a server's data directories, and for long-term storage.
#include <algorithm>
#include <utility>

#include "change/comparison.h"
#include "compare/workload_change.h"
#include "resources/version.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

using effective::Volume;

bool is_same_volume(const Volume& one, const Volume& other) {
  return one.kind == other.kind && one.source == other.source && one.path == other.path;
}

std::string volume_place(const Volume& volume) {
  if (volume.kind == Volume::Kind::container) return "the container's file system";
  return concat({volume.path.empty() ? "the root" : "the directory \"" + volume.path + "\"", " of ",
                 volume.kind == Volume::Kind::shared_claim ? "PersistentVolumeClaim \"" + volume.source : "volume \"" + volume.name, "\""});
}

void check_directories(const Server& before, const Server& after, Comparison& comparison) {
  const std::vector<std::string> templates = claim_templates(after.workload);
  for (const effective::DataDirectory& old : before.config.directories) {
    const Volume& volume = old.volume;
    // Ephemeral data is lost at every restart anyway, and a volumeClaimTemplate that is removed has its own finding.
    if (volume.kind == Volume::Kind::container || volume.kind == Volume::Kind::empty_dir) continue;
    if (volume.kind == Volume::Kind::claim_template && std::count(templates.begin(), templates.end(), volume.source) == 0) continue;
    for (const effective::DataDirectory& now : after.config.directories) {
      if (now.property != old.property || now.path != old.path || is_same_volume(volume, now.volume)) continue;
      std::string hint = !volume.path.empty() && now.volume.path.empty() && after.config.component == Component::bookie
                             ? "set spec.storage.layout to `shared`"
                             : "keep the directory on its current volume";
      if (after.config.component == Component::bookie) hint += concat({"; or ", kNewBookies});
      comparison.report_cluster(after.workload, {Verdict::data_loss, Code::moved_storage, "directories",
                                                 concat({"the storage behind ", old.path, " changes from ", volume_place(volume), " to ",
                                                         volume_place(now.volume), ", so the server would not find its existing data"}),
                                                 std::move(hint)});
    }
  }
}

class LongTermStorageRules {
 public:
  LongTermStorageRules(const Server& before, const Server& after, Comparison& comparison)
      : old_(before.config), new_(after.config), workload_(after.workload), comparison_(comparison) {}

  void check_location() {
    const effective::LongTermStorage& before = old_.storage;
    const effective::LongTermStorage& after = new_.storage;
    if (before.type != after.type) return report_move("the type of long-term storage changes from " + before.type + " to " + after.type);
    if (!old_.directories.empty() && !new_.directories.empty()) return check_volume();
    for (const effective::Setting& now : after.location) {
      const auto old = std::find_if(before.location.begin(), before.location.end(), [&](const auto& one) { return one.name == now.name; });
      if (old != before.location.end()) check_setting(*old, now);
    }
  }

  // The S3 binding ignores its endpoint unless this option is true.
  void check_endpoint_switch() {
    constexpr std::string_view kSwitch = "s3.connect.config.uri.override";
    if (old_.storage.type != "S3" || new_.storage.type != "S3" || old_.is_enabled(kSwitch) == new_.is_enabled(kSwitch)) return;
    if (!normal_location(new_.storage.location.front(), workload_.namespace_).empty())
      report_move(concat({"the long-term storage option ", kSwitch, " changes"}), Verdict::uncertain);
  }

  // ChunkedSegmentStorage finds segments by metadata that RollingStorage never wrote, and the other way round.
  void check_layout() {
    if (is_version_below(new_.version, old_.version)) return;  // The downgrade has its own finding.
    const std::string before(old_.text(effective::kStorageLayoutOption));
    const std::string after(new_.text(effective::kStorageLayoutOption));
    if (before == after || before.empty() || after.empty()) return;
    Finding finding{Verdict::data_loss, Code::immutable_option, "layout", "the data in long-term storage uses the " + before + " layout",
                    ""};
    if (before == effective::kRollingStorage && !is_version_below(new_.version, "0.13.0")) {
      finding.message += ", which Pravega " + new_.version + " cannot read or convert";
      finding.hint = concat({"stay on version 0.12 or earlier with the option ", effective::kStorageLayoutOption, " set to ", before,
                             "; or copy the streams to a new cluster with a Pravega client"});
      finding.field = {"spec", "version"};
    } else {
      finding.message += ", but the segment stores would now use " + after + " and not find it";
      finding.hint = concat({"in spec.pravega.options, set ", effective::kStorageLayoutOption, " to ", before});
      finding.field = FieldPath{"spec", "pravega", "options"} / effective::kStorageLayoutOption;
    }
    comparison_.report_cluster(workload_, std::move(finding));
  }

 private:
  void report_move(const std::string& what, Verdict verdict = Verdict::data_loss) {
    Finding finding{verdict,
                    Code::moved_storage,
                    "long-term storage",
                    what + (verdict == Verdict::data_loss
                                ? ", but the existing data is not moved, so the segment stores would not find it"
                                : ", so the segment stores will not find the existing data if the new value refers to a different store"),
                    verdict == Verdict::data_loss
                        ? "restore the previous value; or stop the cluster with `pravegagen teardown --apply` and the previous input, "
                          "then copy the data, and only then apply this change"
                        : "check that both values refer to the same store; otherwise stop the cluster, and then copy the data",
                    {"spec", "pravega", "longtermStorage"}};
    comparison_.report_cluster(workload_, std::move(finding));
  }

  void check_volume() {
    const Volume& before = old_.directories.front().volume;
    const Volume& after = new_.directories.front().volume;
    if (!is_same_volume(before, after)) {
      report_move("long-term storage changes from " + volume_place(before) + " to " + volume_place(after));
    } else if (!old_.storage.nfs.empty() && !new_.storage.nfs.empty() &&
               effective::normal_export(old_.storage.nfs) != effective::normal_export(new_.storage.nfs)) {
      report_move("long-term storage changes from " + old_.storage.nfs + " to " + new_.storage.nfs);
    }
  }

  // The values are not printed, because addresses can contain credentials.
  void check_setting(const effective::Setting& before, const effective::Setting& after) {
    const std::string what = "the long-term storage option " + after.name;
    if (!before.known || !after.known) {
      if (before.known == after.known && before.reference == after.reference) return;
      return report_move(
          what + " could not be compared, because " + (before.known ? after.reference : before.reference) + " is not available",
          Verdict::not_compared);
    }
    if (normal_location(before, workload_.namespace_) == normal_location(after, workload_.namespace_)) return;
    const bool is_ecs = after.name == "extendeds3.connect.config.uri";
    const FoundProperty found = find_property(Product::pravega, after.name);
    const bool is_certain = is_ecs || after.name == "hdfs.connect.uri" || (found && found.property->immutable == Immutable::data);
    report_move(what + " changes", is_certain ? Verdict::data_loss : Verdict::uncertain);
  }

  const effective::ServerConfig& old_;
  const effective::ServerConfig& new_;
  const ComparedObject& workload_;
  Comparison& comparison_;
};

}  // namespace

void check_storage(const Server& before, const Server& after, Comparison& comparison) {
  if (after.config.component != Component::segment_store) return check_directories(before, after, comparison);
  LongTermStorageRules rules(before, after, comparison);
  rules.check_location();
  if (!before.is_recorded) rules.check_endpoint_switch();
  rules.check_layout();
}

}  // namespace pvg::change
