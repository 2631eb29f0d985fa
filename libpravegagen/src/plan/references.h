// Finds the objects that a Kubernetes object needs, so that a plan does not delete them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "graph/references.h"

namespace pvg {

// Calls `visit` with the reference_key of each object that `user` references.
void for_each_reference(const ComparedObject& user, const std::function<void(const std::string&)>& visit);

struct KeptObject {
  const ComparedObject* object;
  const ComparedObject* user;
};

// Removes from `candidates` the objects that one of `users` references, directly or through another candidate, and returns them.
[[nodiscard]] std::vector<KeptObject> take_referenced(std::vector<const ComparedObject*>& candidates,
                                                      std::vector<const ComparedObject*> users);

}  // namespace pvg
