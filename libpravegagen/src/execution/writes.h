// Builds the API requests that a client sends. docs/embedding-operators.md describes their fields.
#pragma once

#include <string>
#include <string_view>

#include "execution/cluster.h"
#include "value/value.h"

namespace pvg {

// Returns the apiVersion, kind, namespace, name and UID of an object.
[[nodiscard]] Value reference_value(const Value& object);

// Adds the UID to a patch or manifest, so that the write fails if the object has been replaced. With `is_exclusive`, it also adds the
// resourceVersion, so that the write fails if the object has changed since it was read.
[[nodiscard]] Value with_preconditions(const Value& live, Value body, bool is_exclusive);
// Adds the fields that an update keeps to a manifest: those of other programs, and the record of an unfinished resize.
[[nodiscard]] Value with_kept_fields(Value live, Value manifest);
// Returns a digest of the fields that a manifest determines, other than annotations.
[[nodiscard]] std::string content_digest(const Value& live);

[[nodiscard]] inline execution::Write deletion(const Value& live, std::string_view propagation = "Background") {
  return {execution::Write::Verb::remove, live, Value::map({{"propagationPolicy", propagation}})};
}

// An update becomes a merge patch.
[[nodiscard]] Value request_value(const execution::Write& write);
[[nodiscard]] Value patch_write(const Value& live, Value patch, bool is_exclusive = false);
// Patches one member of the metadata, such as the labels. Lists are replaced entirely, so their patch is exclusive.
[[nodiscard]] Value metadata_write(const Value& live, std::string_view member, Value value);

// Returns the JSON merge patch (RFC 7386) that turns one object into the other. Labels and annotations are removed key by key, so the patch
// keeps those that `from` omits.
[[nodiscard]] Value merge_patch(const Value& from, const Value& to);

// Returns the merge patch that removes one finalizer, or null if the object lacks it. It replaces the list, so it must be exclusive.
[[nodiscard]] Value finalizer_removal(const Value& live, std::string_view name);

}  // namespace pvg
