// Builds the API requests that a client sends. docs/embedding-operators.md describes their fields.
#pragma once

#include <string_view>

#include "value/value.h"

namespace pvg::reconcile {

// Returns the apiVersion, kind, namespace, name and UID of an object.
[[nodiscard]] Value reference_to(const Value& object);

// An empty field manager means "pravegagen".
[[nodiscard]] Value apply_write(const Value& manifest, std::string_view field_manager);

// The patch fails if the object has been replaced. With `is_exclusive`, it also fails if the object has changed since it was read.
[[nodiscard]] Value patch_write(const Value& live, Value patch, bool is_exclusive = false, std::string_view field_manager = {});

// Patches one member of the metadata, such as the labels. Lists are replaced entirely, so their patch is exclusive.
[[nodiscard]] Value metadata_write(const Value& live, std::string_view member, Value value);

[[nodiscard]] Value delete_write(const Value& live, std::string_view propagation_policy);

// Returns the JSON merge patch (RFC 7386) that turns one object into the other. Labels and annotations are removed key by key, so the patch
// keeps those that `from` omits.
[[nodiscard]] Value merge_patch(const Value& from, const Value& to);

}  // namespace pvg::reconcile
