// Finds and replaces the places in a pod template that refer to one of its containers by name.
#pragma once

#include <string_view>
#include <vector>

#include "value/value.h"

namespace pvg {

// Returns each resourceFieldRef with a containerName in this part of a pod. Environment variables and volumes can have them.
[[nodiscard]] std::vector<const Value*> resource_references(const Value& part);

// Returns the container to which an AppArmor or seccomp annotation applies, or an empty text for another annotation.
[[nodiscard]] std::string_view annotated_container(std::string_view key);

void rename_container_references(std::string_view old_name, std::string_view new_name, Value& pod_template);

// Removes the container from the annotations. A variable or a file must keep a value, so it gets the resources of the first container.
void remove_container_references(std::string_view name, Value& pod_template);

}  // namespace pvg
