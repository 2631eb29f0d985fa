#include "rules/object_references.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <type_traits>

#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// The upstream operators trim these fields or store an empty text in them, and both modes accept that.
constexpr auto kLenientReferences = std::to_array<std::string_view>({"envVars", "secret", "segmentStoreEnvVars"});

void check_reference(const Field& row, const std::string& name, const FieldPath& path, const Document& document, Diagnostics& diagnostics) {
  const std::string_view trimmed = trim(name);
  const bool is_valid = name.empty() ? !row.facts.required : trimmed == name;
  if (is_valid || std::ranges::count(kLenientReferences, row.name) > 0) return;
  diagnostics.add(diagnostic_at(document, Severity::error, Code::bad_name, path,
                                trimmed.empty() ? "this name is empty, so it references no object"
                                                : quoted(name) + " has whitespace, so no object can have this name",
                                trimmed.empty() ? "set this field to the name of the object" : set_hint_at(path, yaml_string(trimmed))));
}

void check_references_in(const Table& table, const Value& object, const FieldPath& path, const Document& document,
                         Diagnostics& diagnostics) {
  for (const Member& member : members(object)) {
    const Field* row = table.find(member.key);
    if (row == nullptr) continue;
    if (row->type == FieldType::object) {
      check_references_in(row->table(), member.value, path / row->name, document, diagnostics);
    } else if (row->type == FieldType::object_list) {
      std::size_t index = 0;
      for (const Value& item : items(member.value))
        check_references_in(row->table(), item, path / row->name / index++, document, diagnostics);
    } else if (row->facts.format == Format::object_name && member.value.is_string()) {
      check_reference(*row, member.value.string(), path / row->name, document, diagnostics);
    }
  }
}

}  // namespace

void check_object_references(const Program& program, const Document* config, Diagnostics& diagnostics) {
  const auto check = [&](const Table& table, const Document& document) {
    check_references_in(table, at(document.root, "spec"), {"spec"}, document, diagnostics);
  };
  for_each_resource(program, [&](const auto& resource) { check(table_of<std::decay_t<decltype(resource.spec)>>(), *resource.document); });
  if (config != nullptr) check(table_of<RenderConfigSpec>(), *config);
}

}  // namespace pvg
