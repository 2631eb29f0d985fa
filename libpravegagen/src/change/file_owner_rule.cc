// The rule for a server that starts to run as a different user than the owner of its files. The kubelet gives the files to the pod's
// fsGroup, but not on NFS or hostPath volumes and, by default, not on volumes that several pods share.
#include <algorithm>
#include <array>
#include <utility>

#include "change/comparison.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

// Returns the provisioner of the StatefulSet's volumes, such as "rancher.io/local-path", if a live PVC names it.
std::string_view provisioner_of(const ComparedObject& set, const ObjectIndex& live) {
  for (const std::string& name : claim_templates(set)) {
    const ComparedObject* claim =
        live.find({"v1", "PersistentVolumeClaim", set.namespace_, name + "-" + names::pod(set.name, 0), nullptr, {}});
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
