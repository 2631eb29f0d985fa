// The object that an action of a plan applies to.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "apply/session.h"
#include "reconcile/conditions.h"
#include "value/value.h"

namespace cli {

using pvg::reconcile::integer_at;
using pvg::reconcile::is_being_deleted;
using pvg::reconcile::is_pod_ready;
using pvg::reconcile::pod_revision;

struct Target {
  // Takes the "object" of an action. The UID of a pod is ignored, because an earlier stage can have restarted the pod.
  Target(Session& cluster, const pvg::Value& reference);

  // Returns the live object. Returns a null value if it does not exist, or if its UID differs from the UID in the plan.
  [[nodiscard]] pvg::Value find() const;
  // Like find(), but throws Stopped instead of returning a null value.
  [[nodiscard]] pvg::Value get() const;
  // Returns a pod of this StatefulSet.
  [[nodiscard]] Target pod(std::int64_t ordinal) const;

  [[nodiscard]] std::string title() const { return kind + "/" + name; }
  [[nodiscard]] std::string argument() const { return type + "/" + name; }  // The object's name for kubectl.

  Session& session;
  std::string kind;
  std::string type;  // The kind with its API group.
  std::string namespace_;
  std::string name;
  std::string uid;
};

// Returns the labels as "key=value".
[[nodiscard]] std::vector<std::string> label_arguments(const pvg::Value& labels);

}  // namespace cli
