// What an update must not do to a live cluster, as expressions of CEL: what loses data, by the old object and the new one
// alone. The same for two inputs, with the objects that come of them, is compare/spec_change.h.
#pragma once

#include <string>
#include <vector>

#include "program/kinds.h"

namespace pvg {

struct CelChange {
  std::string at;  // below spec
  std::string rule;
  std::string message;
  bool is_on_resource = false;  // `self` is the whole resource, and `at` only locates the error.
};

[[nodiscard]] std::vector<CelChange> server_change_rules(const KnownKind& known);

}  // namespace pvg
