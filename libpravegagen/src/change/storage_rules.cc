// The rules for the volumes behind a server's data directories, and for long-term storage.
#include <algorithm>
#include <array>
#include <utility>

#include "change/comparison.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "resources/object_names.h"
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

// The S3 binding ignores its endpoint unless another option is true.
effective::Setting in_effect(const effective::ServerConfig& store, const effective::Setting& setting) {
  constexpr std::string_view kSwitch = "s3.connect.config.uri.override";
  const bool is_ignored = setting.name == "s3.connect.config.uri" && store.property_or_default(kSwitch).known && !store.is_enabled(kSwitch);
  return is_ignored ? effective::Setting{setting.name, ""} : setting;
}

class LongTermStorageRules {
 public:
  LongTermStorageRules(const Server& before, const Server& after, Comparison& comparison)
      : old_(before.config), new_(after.config), is_recorded_(before.is_recorded), workload_(after.workload), comparison_(comparison) {}

  void check_location() {
    const effective::LongTermStorage& before = old_.storage;
    const effective::LongTermStorage& after = new_.storage;
    if (before.type != after.type) return report_move("the type of long-term storage changes from " + before.type + " to " + after.type);
    if (!old_.directories.empty() && !new_.directories.empty()) return check_volume();
    for (const effective::Setting& now : after.location) {
      const auto old = std::find_if(before.location.begin(), before.location.end(), [&](const auto& one) { return one.name == now.name; });
      if (old == before.location.end()) continue;
      // A record does not show whether the previous endpoint was in use.
      check_setting(is_recorded_ ? *old : in_effect(old_, *old), is_recorded_ ? now : in_effect(new_, now));
    }
  }

  // ChunkedSegmentStorage finds segments by metadata that RollingStorage never wrote, and the other way round.
  void check_layout() {
    if (is_version_below(new_.version, old_.version)) return;  // The downgrade has its own finding.
    const std::string before(old_.text(effective::kStorageLayoutOption));
    const std::string after(new_.text(effective::kStorageLayoutOption));
    if (before == after || before.empty() || after.empty()) return;
    Finding finding{Verdict::data_loss, Code::immutable_option, "layout", "the data in long-term storage uses the " + before + " layout",
                    ""};
    finding.relocates_data = true;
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
    report_move(what + " changes");
  }

  const effective::ServerConfig& old_;
  const effective::ServerConfig& new_;
  bool is_recorded_;
  const ComparedObject& workload_;
  Comparison& comparison_;
};

// The rule for a server that starts to run as a different user than the owner of its files. The kubelet gives the files to the pod's
// fsGroup, but not on NFS or hostPath volumes and, by default, not on volumes that several pods share.

// Returns the provisioner of the StatefulSet's volumes, such as "rancher.io/local-path", if a live PVC names it.
std::string_view provisioner_of(const ComparedObject& set, const ObjectIndex& live) {
  for (const std::string& name : claim_templates(set)) {
    const ComparedObject* claim = live.find({"v1", "PersistentVolumeClaim", set.namespace_, name + "-" + names::pod(set.name, 0)});
    if (claim == nullptr) continue;
    for (const std::string_view key : {"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner"}) {
      const std::string_view provisioner = at(claim->tree, {"metadata", "annotations"}).text_at(key);
      if (!provisioner.empty()) return provisioner;
    }
  }
  return {};
}

// The kubelet treats CSI volumes like disks. The other provisioners with these names create hostPath and NFS volumes.
bool keeps_file_owners(std::string_view provisioner) {
  constexpr auto kNames = std::to_array<std::string_view>({"local-path", "hostpath", "nfs"});
  const auto contains = [&](std::string_view part) { return provisioner.find(part) != std::string_view::npos; };
  return !contains("csi") && std::any_of(kNames.begin(), kNames.end(), contains);
}

}  // namespace

void check_storage(const Server& before, const Server& after, Comparison& comparison) {
  if (after.config.component != Component::segment_store) return check_directories(before, after, comparison);
  LongTermStorageRules rules(before, after, comparison);
  rules.check_location();
  rules.check_layout();
}

void check_file_owner(const Server& before, const Server& after, Comparison& comparison) {
  const std::int64_t old_user = before.config.user.value_or(0);
  const std::int64_t user = after.config.user.value_or(0);
  if (old_user == user || user == 0) return;
  const Component component = after.config.component;
  const bool is_shared = component == Component::segment_store;
  const std::string_view field = is_shared                           ? "spec.pravega.segmentStoreSecurityContext.runAsUser"
                                 : component == Component::zookeeper ? "spec.pod.securityContext.runAsUser"
                                                                     : "spec.podTemplate.spec.securityContext.runAsUser";
  // A user who sets this field confirms that the new user owns the files.
  if (member_at(after.workload.node->origin->root, field) != nullptr) return;
  const auto has_files = [&](const effective::DataDirectory& directory) {
    return directory.volume.kind == (is_shared ? effective::Volume::Kind::shared_claim : effective::Volume::Kind::claim_template);
  };
  if (std::none_of(after.config.directories.begin(), after.config.directories.end(), has_files)) return;
  const std::string_view provisioner = is_shared ? std::string_view() : provisioner_of(before.workload, comparison.old_context);
  if (!provisioner.empty() && !keeps_file_owners(provisioner)) return;
  const std::string id = std::to_string(user);
  std::string message =
      concat({"the pods of ", title(after.workload), " ran as ", old_user == 0 ? "root" : "user " + std::to_string(old_user),
              " and will now run as user ", id, ", which cannot write to the existing files"});
  std::string hint =
      concat({"set spec.podSecurity to `privileged` in a RenderConfig to run as the image's user; or chown the files to user ", id,
              " while the pods are stopped, then set ", field, " to ", id});
  if (is_shared) {
    message += " in long-term storage, because Kubernetes does not change their owner";
  } else if (!provisioner.empty()) {
    message += concat({", because Kubernetes does not change file ownership on volumes provisioned by ", provisioner});
  } else {
    message += " on NFS or hostPath volumes (including local-path), because Kubernetes does not change file ownership there";
    hint =
        concat({"for NFS or hostPath volumes, set spec.podSecurity to `privileged` in a RenderConfig; for other volumes, confirm the new "
                "user by setting ",
                field, " to ", id});
  }
  comparison.report_cluster(after.workload, {Verdict::forbidden, Code::left_files, "", std::move(message), std::move(hint)});
}

}  // namespace pvg::change
