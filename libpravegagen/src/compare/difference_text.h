// Differences of objects as text for people, as JSON, and as JSON patches. What differs is object_difference.h's.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "value/value.h"

namespace pvg {

// "StatefulSet/bk-bookie in streams".
[[nodiscard]] std::string object_title(const ComparedObject& object);

// A line for each object, begun with +, - or ~, and below it what changes: a value on one line with an arrow, a longer one by its
// lines. Secrets are masked. Empty where nothing differs.
[[nodiscard]] std::string differences_text(const std::vector<ObjectDifference>& differences);

// The fields of one change, each line begun with `indent`.
void append_fields(std::string& out, const ObjectDifference& difference, std::string_view indent);

// {"differences": [{"change", "apiVersion", "kind", "namespace", "name", "fields": [{"change", "path", "before", "after"}]}]}; values
// of Secret objects are omitted, and other secrets are masked.
[[nodiscard]] Value differences_value(const std::vector<ObjectDifference>& differences);

// {"patches": [{"apiVersion", "kind", "namespace", "name", "patch": [RFC 6902]}], "added": [objects], "removed": [references]}. An
// operation on an item of a list comes behind a test that it is still where it was.
[[nodiscard]] Value differences_patches(const std::vector<ObjectDifference>& differences);

}  // namespace pvg
