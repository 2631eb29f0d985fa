// Finds the objects that a Kubernetes object needs, so that a plan does not delete them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"

namespace pvg {

// Identifies the target of a reference. The namespace is ignored for cluster-scoped kinds.
[[nodiscard]] std::string reference_key(std::string_view kind, std::string_view namespace_, std::string_view name);

// Calls `visit` with the reference_key of each object that `user` references. A Service is also referenced by a HOST:PORT address in a
// ConfigMap, an environment variable or a command.
void for_each_reference(const ComparedObject& user, const std::function<void(const std::string&)>& visit);

struct KeptObject {
  const ComparedObject* object;
  const ComparedObject* user;
};

// Removes from `candidates` the objects that one of `users` references, directly or through another candidate, and returns them.
[[nodiscard]] std::vector<KeptObject> take_referenced(std::vector<const ComparedObject*>& candidates,
                                                      std::vector<const ComparedObject*> users);

}  // namespace pvg
