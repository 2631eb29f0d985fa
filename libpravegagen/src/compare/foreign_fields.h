// Finds the fields that other programs have added to our objects, by their managedFields. An update keeps those fields.
#pragma once

#include "value/value.h"

namespace pvg {

// Returns whether an entry of managedFields is from a program that applies our manifests or changes their replica count. read_managers in
// shell/plan-updates.sh mirrors this function.
[[nodiscard]] bool is_installer(const Value& entry);

// Moves the fields that the manifest lacks and that no installer has set from the live object to the manifest.
void move_foreign_fields(Value& live, Value& manifest);

}  // namespace pvg
