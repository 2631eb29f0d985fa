// Decides which program owns the resources of a group and their objects, and what happens to the data when a resource is deleted.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "reconcile/answers.h"
#include "reconcile/resource_groups.h"

namespace pvg::reconcile {

// Returns "NAMESPACE/NAME" of a running upstream operator that watches the resource, or an empty string.
[[nodiscard]] std::string upstream_operator(const Value& resource, const std::vector<ComparedObject>& deployments);

// Returns whether a resource has the finalizer, the status, the workloads or the volumes of an upstream operator.
[[nodiscard]] bool comes_from_upstream(const ResourceGroup& group, const std::vector<ComparedObject>& objects);

// Returns whether the resource that the first object was rendered from controls the live object.
[[nodiscard]] bool is_owned_by_origin(const ComparedObject& rendered, const ComparedObject& live);

// Makes each resource the owner of its rendered objects, so that Kubernetes deletes them with it. Volumes get no owner. Returns a
// description of a live object that another owner controls, or an empty string.
[[nodiscard]] std::string set_owners(std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

// Returns the live objects without those that only have our labels, such as a Service from `kubectl expose`.
[[nodiscard]] std::vector<ComparedObject> own_objects(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

// Removes the rendered objects that a teardown must not delete, because the live object does not belong to their resource. If that is a
// workload, it removes all objects of the resource, including the volumes.
void keep_owned(std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

// Returns the patches that record the mode on the PVCs, so that a recreated resource gets the same mode.
[[nodiscard]] Value::List mode_marks(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live,
                                     bool is_operator_mode);

// Returns the deletions of a ClusterRole and its binding that are no longer rendered. They have no owner, and a plan cannot list them.
[[nodiscard]] Value::List unused_permission_writes(const ResourceGroup& group, const std::vector<ComparedObject>& rendered,
                                                   Answers& answers, Snapshot& snapshot);

// Returns whether the user has asked to delete the data together with this member.
[[nodiscard]] bool deletes_data(const ResourceGroup& group, std::size_t index);

// Returns the reason why the deletion of the members that are being deleted cannot start yet, or an empty string.
[[nodiscard]] std::string deletion_obstacle(const ResourceGroup& group);

// Returns the patches that remove the group's resources from the owners of the PVCs. The upstream operators set such owners.
[[nodiscard]] Value::List release_claims(const ResourceGroup& group, const std::vector<ComparedObject>& claims);

// Returns the patches that remove our finalizer from long-term storage whose data the user has asked to delete. They are for a namespace
// that is being deleted, where no teardown can run.
[[nodiscard]] Value::List release_storage(const ResourceGroup& group, const std::vector<ComparedObject>& objects);

// Returns the patches that replace the upstream finalizers with ours, or with none. They change either the members that are being deleted
// or the other ones.
[[nodiscard]] Value::List finalizer_writes(const ResourceGroup& group, const std::vector<ComparedObject>& objects, bool of_deleted_members);

// Returns a StatefulSet of the resource whose pods keep Kubernetes from completing the deletion of a PVC with data, or nullptr.
[[nodiscard]] const ComparedObject* holder_of_deleted_claims(const Value& resource, const std::vector<ComparedObject>& objects);

}  // namespace pvg::reconcile
