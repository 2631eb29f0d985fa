// Replaces a Terminating PVC of long-term storage with a new PVC for the same volume. Kubernetes cannot cancel a deletion, and no new pod
// can mount such a PVC. docs/design.md explains the order of the steps.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "operations/stages.h"

namespace pvg {

// Returns the names of the PersistentVolumes that a recovery needs. A plan reads no other volume that it does not render.
[[nodiscard]] std::vector<std::string> volumes_to_recover(const std::vector<ComparedObject>& rendered,
                                                          const std::vector<ComparedObject>& live);

// Returns the live ConfigMap that records an unfinished recovery of this PVC, or nullptr.
[[nodiscard]] const ComparedObject* recovery_record(const ComparedObject& claim, const ObjectIndex& live);

struct StorageRecovery {
  ComparedObject claim;                // The PVC as it is after the recovery.
  ComparedObject volume;               // The live PersistentVolume.
  ComparedObject record;               // The ConfigMap through which a later plan finds the volume.
  std::string deleted_uid;             // The UID of the Terminating PVC. It is empty if that PVC no longer exists.
  bool has_record = false;             // An interrupted plan has already created the record.
  bool has_new_claim = false;          // An interrupted plan or a plain apply has already created the new PVC.
  std::vector<ComparedObject> stores;  // The StatefulSets that must stop. The rollout creates them again.
};

// Returns the recoveries that `live` needs, or adds blockers. It replaces each affected PVC in `live` with its successor, so the rest of
// the plan is that of an intact cluster. `volumes` has the readable ones of volumes_to_recover().
[[nodiscard]] std::vector<StorageRecovery> find_recoveries(const std::vector<ComparedObject>& rendered,
                                                           const std::vector<ComparedObject>& volumes, std::vector<ComparedObject>& live,
                                                           std::vector<Blocker>& blockers);

// Adds the stages of the recovery before the other stages, and one after them.
void add_recovery(const StorageRecovery& recovery, Stages& stages);

}  // namespace pvg
