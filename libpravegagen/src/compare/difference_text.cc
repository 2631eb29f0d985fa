#include "compare/difference_text.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "catalog/secrets.h"
#include "compare/fixed_fields.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/sink.h"
#include "value/yaml_writer.h"

namespace pvg {

namespace {

constexpr std::size_t kShort = 60;  // what fits beside another on a line

// As YAML would have it, so that a text looks like one only where it must.
std::string short_text(const Value& value) {
  if (value.is_map() || value.is_list()) return compact_json(value);
  std::string out;
  YamlWriter writer(out);
  write_value(writer, value);
  while (out.ends_with('\n')) out.pop_back();
  return out.find('\n') == std::string::npos ? out : compact_json(value);
}

// A long text in parts that are worth comparing: its lines, or the options that stand on one line.
std::vector<std::string> parts_of(const Value& value) {
  std::string text;
  if (value.is_string()) {
    text = value.string();
  } else {
    YamlWriter writer(text);
    write_in_order(writer, value);
  }
  while (text.ends_with('\n')) text.pop_back();
  std::vector<std::string> out;
  const char separator = text.find('\n') == std::string::npos ? ' ' : '\n';
  for (const std::string_view part : split(text, separator)) out.emplace_back(part);
  return out;
}

// What is in both, in its order, is left out: the longest such parts. Above the limit everything is told.
class PartDifference {
 public:
  PartDifference(const std::vector<std::string>& before, const std::vector<std::string>& after)
      : before_(before), after_(after), width_(after.size() + 1) {}

  void append(std::string& out, std::string_view indent) {
    constexpr std::size_t kMostCells = 4'000'000;
    const bool small = (before_.size() + 1) * width_ <= kMostCells;
    if (small) measure();
    std::size_t i = 0;
    std::size_t j = 0;
    while (i < before_.size() || j < after_.size()) {
      if (small && i < before_.size() && j < after_.size() && before_[i] == after_[j]) {
        ++i;
        ++j;
      } else if (i < before_.size() && (!small || j == after_.size() || common(i + 1, j) >= common(i, j + 1))) {
        line(out, indent, "- ", before_[i++]);
      } else {
        line(out, indent, "+ ", after_[j++]);
      }
    }
  }

 private:
  static void line(std::string& out, std::string_view indent, std::string_view mark, std::string_view text) {
    out.append(indent).append(mark).append(text).append("\n");
  }
  [[nodiscard]] std::size_t common(std::size_t i, std::size_t j) const { return common_[i * width_ + j]; }

  void measure() {
    common_.assign((before_.size() + 1) * width_, 0);
    for (std::size_t i = before_.size(); i-- > 0;) {
      for (std::size_t j = after_.size(); j-- > 0;) {
        common_[i * width_ + j] = before_[i] == after_[j] ? static_cast<std::uint32_t>(common(i + 1, j + 1) + 1)
                                                          : static_cast<std::uint32_t>(std::max(common(i + 1, j), common(i, j + 1)));
      }
    }
  }

  const std::vector<std::string>& before_;
  const std::vector<std::string>& after_;
  std::size_t width_;
  std::vector<std::uint32_t> common_;
};

FieldChange masked_change(FieldChange field) {
  SecretMasker masker;
  field.before = masker.tree(field.before, field.secret);
  if (field.kind == ChangeKind::changed) masker.mark_changes();
  field.after = masker.tree(field.after, field.secret);
  return field;
}

void append_change(std::string& out, const FieldChange& field, bool is_refused, std::string_view indent) {
  const std::string deeper = std::string(indent) + "    ";
  const char* mark = field.kind == ChangeKind::added ? "+ " : field.kind == ChangeKind::removed ? "- " : "~ ";
  out.append(indent).append(mark).append(field.path);
  if (is_refused) out += " (immutable field)";
  if (field.secret) {
    out.append(": ").append(kSecretMask).append("\n");
    return;
  }
  const std::string before = field.kind == ChangeKind::added ? std::string() : short_text(field.before);
  const std::string after = field.kind == ChangeKind::removed ? std::string() : short_text(field.after);
  if (before.size() <= kShort && after.size() <= kShort) {
    out.append(": ").append(before);
    if (field.kind == ChangeKind::changed) out.append(" -> ");
    out.append(after).append("\n");
    return;
  }
  out += ":\n";
  const auto parts = [](const Value& value, bool there) { return there ? parts_of(value) : std::vector<std::string>(); };
  const std::vector<std::string> left = parts(field.before, field.kind != ChangeKind::added);
  const std::vector<std::string> right = parts(field.after, field.kind != ChangeKind::removed);
  PartDifference(left, right).append(out, deeper);
}

Value reference(const ComparedObject& object) {
  Value out = Value::map({{"apiVersion", object.api_version}, {"kind", object.kind}});
  if (!object.namespace_.empty()) out.set("namespace", object.namespace_);
  out.set("name", object.name);
  return out;
}

bool is_item(const FieldChange& field) { return field.path.ends_with(']') && field.kind == ChangeKind::removed; }

Value operation(const FieldChange& field) {
  const bool removes = field.kind == ChangeKind::removed;
  Value out = Value::map({{"op", field.kind == ChangeKind::added ? "add" : removes ? "remove" : "replace"}, {"path", field.pointer}});
  if (!removes) out.set("value", field.after);
  return out;
}

// Items go last, and the last of them first, so that no pointer is moved by what was done before it.
Value patch_of(const ObjectDifference& difference) {
  Value::List out;
  for (const KeyedPlace& place : difference.places) {
    out.push_back(Value::map({{"op", "test"}, {"path", place.pointer}, {"value", place.key}}));
  }
  const std::vector<FieldChange>& fields = difference.fields;
  for (const FieldChange& field : fields) {
    if (!is_item(field)) out.push_back(operation(field));
  }
  for (auto field = fields.rbegin(); field != fields.rend(); ++field) {
    if (is_item(*field)) out.push_back(operation(*field));
  }
  return Value(std::move(out));
}

}  // namespace

std::string object_title(const ComparedObject& object) {
  std::string out = object.kind + "/" + object.name;
  if (!object.namespace_.empty()) out += " in " + object.namespace_;
  return out;
}

void append_fields(std::string& out, const ObjectDifference& difference, std::string_view indent) {
  for (const FieldChange& field : difference.fields)
    append_change(out, masked_change(field), is_fixed(difference.object.kind, field.path), indent);
}

std::string differences_text(const std::vector<ObjectDifference>& differences) {
  std::string out;
  for (const ObjectDifference& difference : differences) {
    const bool changes = difference.kind == ChangeKind::changed;
    out += changes ? "~ " : difference.kind == ChangeKind::added ? "+ " : "- ";
    out += object_title(difference.object) + "\n";
    if (changes) append_fields(out, difference, "    ");
  }
  return out;
}

Value differences_value(const std::vector<ObjectDifference>& differences) {
  Value::List list;
  for (const ObjectDifference& difference : differences) {
    Value one = Value::map({{"change", change_text(difference.kind)}});
    const Value named = reference(difference.object);
    for (const Member& member : named.members()) one.set(member.key, member.value);
    if (difference.kind == ChangeKind::changed) {
      Value::List fields;
      for (const FieldChange& field : difference.fields) {
        Value entry = Value::map({{"change", change_text(field.kind)}, {"path", field.path}});
        if (is_fixed(difference.object.kind, field.path)) entry.set("immutable", true);
        if (!field.secret || difference.object.kind != "Secret") {
          const FieldChange shown = masked_change(field);
          if (field.kind != ChangeKind::added) entry.set("before", shown.before);
          if (field.kind != ChangeKind::removed) entry.set("after", shown.after);
        }
        fields.push_back(std::move(entry));
      }
      one.set("fields", Value(std::move(fields)));
    }
    list.push_back(std::move(one));
  }
  return Value::map({{"differences", Value(std::move(list))}});
}

Value differences_patches(const std::vector<ObjectDifference>& differences) {
  Value::List patches;
  Value::List added;
  Value::List removed;
  for (const ObjectDifference& difference : differences) {
    if (difference.kind == ChangeKind::added) {
      added.push_back(difference.object.tree);
    } else if (difference.kind == ChangeKind::removed) {
      removed.push_back(reference(difference.object));
    } else {
      Value one = reference(difference.object);
      one.set("patch", patch_of(difference));
      patches.push_back(std::move(one));
    }
  }
  return Value::map({{"patches", Value(std::move(patches))}, {"added", Value(std::move(added))}, {"removed", Value(std::move(removed))}});
}

}  // namespace pvg
