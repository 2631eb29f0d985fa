// normalise_pass_through: a pass-through value as a typed client writes it.
#include "schema/pass_through.h"

#include <bitset>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "schema/kubernetes_types.h"
#include "schema/pass_through_type.h"

namespace pvg {

namespace {

using Shape = KubernetesField::Shape;
using FieldKind = KubernetesField::Kind;

// What Go's encoding/json takes for empty in a field that is no pointer. A struct never is: omitempty does nothing
// there.
bool is_go_zero(const Value& value) {
  switch (value.kind()) {
    case Kind::boolean: return !value.boolean();
    case Kind::integer: return value.integer() == 0;
    case Kind::string: return value.string().empty();
    default: return value.empty();
  }
}

// The canonical form of a scalar; as it is when it is of another type.
Value canonical_scalar(const Value& value, FieldKind kind) {
  switch (kind) {
    case FieldKind::int32:
    case FieldKind::int64:
    case FieldKind::int_or_string:
      if (const auto number = whole_number(value); number && !number->out_of_range) return Value(number->value);
      return value;
    case FieldKind::quantity:
      if (auto text = canonical_quantity(value)) return Value(std::move(*text));
      return value;
    default: return value;
  }
}

Value at(Value value, Span span) {
  value.set_span(span);
  return value;
}

// Whether what was made of a value is that value itself.
bool is_kept(const Value& made, const Value& value) {
  if (made.kind() != value.kind()) return false;
  if (made.is_list()) return made.items().begin() == value.items().begin();
  return made.is_map() ? made.members().begin() == value.members().begin() : made == value;
}

const Value& value_of(const Value& item) { return item; }
const Value& value_of(const Member& member) { return member.value; }
Value with_value(const Value&, Value value) { return value; }
Member with_value(const Member& member, Value value) { return {member.key, member.key_span, std::move(value)}; }

// A list or mapping of what the function makes of each entry, which nullopt leaves out. Most are as they should be, and stay shared.
template <typename Entry, typename Function>
Value rewritten(const SharedList<Entry>& entries, Span span, Function rewrite) {
  SharedList<Entry> out;
  bool is_same = true;
  for (const Entry& entry : entries) {
    std::optional<Value> made = rewrite(entry);
    if (is_same && made && is_kept(*made, value_of(entry))) continue;
    if (std::exchange(is_same, false)) {
      out.reserve(entries.size());
      for (const Entry& kept : std::span(entries.begin(), &entry)) out.emplace_back(kept);
    }
    if (made) out.push_back(with_value(entry, std::move(*made)));
  }
  if (is_same) out = entries;
  return at(Value(std::move(out)), span);
}

// Reads a value into the Go types of one API version and writes them again (encoding/json with k8s.io/api).
class RoundTrip {
 public:
  explicit RoundTrip(int minor) : minor_(minor) {}

  [[nodiscard]] Value object(const Value& value, KubernetesType type) const {
    if (!value.is_map()) return value;
    const std::span<const KubernetesField> fields = fields_of(type);
    std::bitset<kMostKubernetesFields> given;
    Value out = rewritten(value.members(), value.span(), [&](const Member& member) -> std::optional<Value> {
      const KubernetesField* field = find_field(type, member.key);
      if (field == nullptr || !field->known_in(minor_) || member.value.is_null()) return std::nullopt;
      given.set(static_cast<std::size_t>(field - fields.data()));
      return present(member.value, *field);
    });
    for (std::size_t i = 0; i < fields.size(); ++i) {
      if (given[i] || !fields[i].known_in(minor_)) continue;
      if (auto made = absent(fields[i])) out.set(fields[i].name(), std::move(*made));
    }
    return out;
  }

 private:
  // nullopt: Go leaves the field out or writes null.
  [[nodiscard]] std::optional<Value> absent(const KubernetesField& field) const {
    if (field.pointer || field.shape != Shape::one) return std::nullopt;
    switch (field.kind) {
      case FieldKind::quantity: return Value("0");
      case FieldKind::int_or_string: return Value(std::int64_t{0});
      case FieldKind::time:
      case FieldKind::free: return std::nullopt;
      case FieldKind::object: {
        Value zero = object(Value(Value::Map()), field.type);
        if (zero.empty()) return std::nullopt;
        return zero;
      }
      case FieldKind::string:
      case FieldKind::boolean:
      case FieldKind::int32:
      case FieldKind::int64: break;
    }
    if (field.omit_empty) return std::nullopt;
    if (field.kind == FieldKind::string) return Value("");
    if (field.kind == FieldKind::boolean) return Value(false);
    return Value(std::int64_t{0});
  }

  [[nodiscard]] std::optional<Value> present(const Value& value, const KubernetesField& field) const {
    if (field.shape == Shape::one) return one_present(value, field);
    if (value.empty() && field.omit_empty) return std::nullopt;
    return field.shape == Shape::list ? list(value, field) : map(value, field);
  }

  [[nodiscard]] std::optional<Value> one_present(const Value& value, const KubernetesField& field) const {
    Value made = one(value, field);
    if (made.is_null()) return std::nullopt;
    if (field.pointer) return made;
    if (field.kind == FieldKind::object && made.empty()) return std::nullopt;
    const bool is_struct = field.kind == FieldKind::object || field.kind == FieldKind::quantity || field.kind == FieldKind::int_or_string ||
                           field.kind == FieldKind::time;
    if (field.omit_empty && !is_struct && is_go_zero(made)) return std::nullopt;
    return made;
  }

  [[nodiscard]] Value one(const Value& value, const KubernetesField& field) const {
    if (field.kind == FieldKind::object) return object(value, field.type);
    if (field.kind == FieldKind::string) return value;
    if (field.kind == FieldKind::time && value.is_string()) {
      auto text = canonical_time(value.string());
      if (!text) return value;
      return text->empty() ? Value() : at(Value(std::move(*text)), value.span());
    }
    return at(canonical_scalar(value, field.kind), value.span());
  }

  [[nodiscard]] Value list(const Value& value, const KubernetesField& field) const {
    if (!value.is_list()) return value;
    return rewritten(value.items(), value.span(), [&](const Value& item) { return one(item, field); });
  }

  [[nodiscard]] Value map(const Value& value, const KubernetesField& field) const {
    if (!value.is_map()) return value;
    return rewritten(value.members(), value.span(), [&](const Member& member) {
      Value made = one(member.value, field);
      if (made.is_null()) made = at(Value(field.kind == FieldKind::quantity ? "0" : ""), member.value.span());
      return made;
    });
  }

  int minor_;
};

// Keeps what the user wrote, in canonical form.
class Tidy {
 public:
  // In a patch a null member says that the field is to go.
  Tidy(bool prune, bool patch) : prune_(prune), patch_(patch) {}

  [[nodiscard]] Value object(const Value& value, KubernetesType type) const {
    if (!value.is_map()) return value;
    return rewritten(value.members(), value.span(), [&](const Member& member) -> std::optional<Value> {
      const KubernetesField* field = find_field(type, member.key);
      const bool known = field != nullptr && field->known_in(kNewestMinor);
      const bool directive = patch_ && member.key == kPatchDirective;
      if ((!known && !directive && prune_) || (member.value.is_null() && !patch_)) return std::nullopt;
      return known ? any(member.value, *field) : member.value;
    });
  }

 private:
  [[nodiscard]] Value any(const Value& value, const KubernetesField& field) const {
    if (field.shape == Shape::list && value.is_list()) {
      return rewritten(value.items(), value.span(), [&](const Value& item) { return one(item, field); });
    }
    if (field.shape == Shape::map && value.is_map()) {
      return rewritten(value.members(), value.span(), [&](const Member& member) -> std::optional<Value> {
        if (member.value.is_null() && !patch_) return std::nullopt;
        return one(member.value, field);
      });
    }
    return one(value, field);
  }

  [[nodiscard]] Value one(const Value& value, const KubernetesField& field) const {
    if (field.kind == FieldKind::object) return object(value, field.type);
    return at(canonical_scalar(value, field.kind), value.span());
  }

  bool prune_;
  bool patch_;
};

// Applies `object` to a value or to each item of a list of them.
template <typename Walk>
Value walk(const Value& value, const PassThroughType& type, const Walk& walk_objects) {
  if (!type.list || !value.is_list()) return walk_objects.object(value, type.type);
  return rewritten(value.items(), value.span(), [&](const Value& item) { return walk_objects.object(item, type.type); });
}

}  // namespace

bool is_pass_through_type(std::string_view type) { return parse_pass_through_type(type).has_value(); }

Value normalise_pass_through(const Value& value, std::string_view type, PassThroughAge age) {
  const auto parsed = parse_pass_through_type(type);
  if (!parsed) return value;
  if (age == PassThroughAge::current || age == PassThroughAge::current_pruned) {
    return walk(value, *parsed, Tidy(age == PassThroughAge::current_pruned, parsed->partial));
  }
  return walk(value, *parsed, RoundTrip(minor_version(age)));
}

}  // namespace pvg
