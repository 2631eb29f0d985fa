// Actions as commands of kubectl, each with the same as data. Every name is quoted where the shell needs it.
#pragma once

#include <chrono>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "plan/stages.h"

namespace pvg::kubectl {

// "statefulset/bk-bookie".
[[nodiscard]] std::string name_of(const ComparedObject& object);
// The same as people read it: "StatefulSet/bk-bookie".
[[nodiscard]] std::string title_of(const ComparedObject& object);

// kubectl, for a namespace when there is one, with these words, each of them quoted.
[[nodiscard]] std::string command(std::string_view namespace_, std::initializer_list<std::string_view> words);

[[nodiscard]] Action apply(std::string_view namespace_, std::string what, std::vector<Value> manifests);
// Of an object that is there, whoever made it: what is not in the manifest goes.
[[nodiscard]] Action change(const ComparedObject& object, Value manifest);
// Of a workload whose pods an autoscaler counts from now on: as many stay as there are.
[[nodiscard]] Action change_but_count(const ComparedObject& workload, Value manifest);
// Nothing is said when it is gone already.
[[nodiscard]] Action remove(const ComparedObject& object);
// Its pods first: it is gone when they are.
[[nodiscard]] Action remove_with_pods(const ComparedObject& object);
// Alone: what it made stays.
[[nodiscard]] Action remove_alone(const ComparedObject& object);
[[nodiscard]] Action remove_claim(std::string_view namespace_, std::string_view claim);
// Does not wait, because a pod can still use the PVC.
[[nodiscard]] Action request_claim_removal(std::string_view namespace_, std::string_view claim);
// Does not wait. With `force`, the pod is removed from the API server even if its node does not confirm that it has stopped.
[[nodiscard]] Action delete_pod(const ComparedObject& set, std::int64_t ordinal, bool force);
// All that have the labels of the set's pods.
[[nodiscard]] Action remove_claims(const ComparedObject& set, const Value& labels);
[[nodiscard]] Action remove_pods(const ComparedObject& job);
[[nodiscard]] Action grow_claim(std::string_view namespace_, std::string_view claim, std::string_view size);
[[nodiscard]] Action label_pod(const ComparedObject& set, std::int64_t ordinal, const Value& labels);
[[nodiscard]] Action exec(const ComparedObject& set, std::int64_t ordinal, std::string_view container, std::string what,
                          const std::string& script);
[[nodiscard]] Action scale(const ComparedObject& set, std::int64_t replicas);
// Down to that many, of which nobody knows how many there are, one after the other.
[[nodiscard]] Action scale_down(const ComparedObject& set, std::int64_t replicas);
// Makes a Job, whatever an earlier one of its name did, and waits until it is complete; stops with its log when it fails.
// The purpose is shown in parentheses after the name of the Job.
void run_job(const ComparedObject& job, std::string_view purpose, std::chrono::minutes patience, std::vector<Action>& actions);
// Stops unless the Job of an earlier stage is complete, or the claim that had to wait for it is gone already.
[[nodiscard]] Action was_complete(const ComparedObject& job, std::string_view claim);
// An ordered set waits for a pod that is not ready, even when it is of an older revision (kubernetes/kubernetes#67250).
[[nodiscard]] Action delete_broken(const ComparedObject& set, std::int64_t replicas);
// Ends the stage, as one that went well.
[[nodiscard]] Action skip_if_gone(const ComparedObject& object, std::string_view why);

// Waits.
[[nodiscard]] Action rolled_out(const ComparedObject& workload);
[[nodiscard]] Action all_updated(const ComparedObject& set, std::int64_t replicas);
[[nodiscard]] Action all_ready(const ComparedObject& set, std::int64_t replicas);
[[nodiscard]] Action only(const ComparedObject& workload, std::int64_t replicas);
// Pods that are of the set's last change may be missing: the next change replaces them first.
[[nodiscard]] Action none_missing(const ComparedObject& set, std::int64_t replicas);
[[nodiscard]] Action pod_gone(const ComparedObject& set, std::int64_t ordinal);
// The pod does not have to exist yet. A pod that is being deleted is not ready.
[[nodiscard]] Action pod_ready(const ComparedObject& set, std::int64_t ordinal);

// Takes the pods of a set that replaces none by itself one by one and waits for each.
enum class PodOrder : std::uint8_t { last_first, first_first };
[[nodiscard]] Action replace_pods(const ComparedObject& set, std::int64_t replicas, PodOrder order);

// These functions modify an action that applies manifests.
void set_field_manager(Action& action, std::string_view manager);
// Makes the command copy the annotations that name a Helm release from an existing object to the manifests.
void copy_helm_release(const ComparedObject& source, Action& action);

}  // namespace pvg::kubectl
