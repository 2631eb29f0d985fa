#include "value/value.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <stdexcept>

namespace pvg {

std::string_view kind_text(Kind kind) {
  switch (kind) {
    case Kind::null: return "null";
    case Kind::boolean: return "a boolean";
    case Kind::integer:
    case Kind::number: return "a number";
    case Kind::string: return "a string";
    case Kind::list: return "a list";
    case Kind::map: return "an object";
  }
  return "null";
}

Value::Value(std::string_view value) : string_(value), kind_(Kind::string) {}

Value::Value(const Value& other) : span_(other.span_), kind_(other.kind_) {
  switch (kind_) {
    case Kind::string: std::construct_at(&string_, other.string_); break;
    case Kind::list: std::construct_at(&items_, other.items_); break;
    case Kind::map: std::construct_at(&members_, other.members_); break;
    default: scalar_ = other.scalar_;
  }
}

// The other one is null afterwards.
Value::Value(Value&& other) noexcept : span_(other.span_), kind_(std::exchange(other.kind_, Kind::null)) {
  const auto take = [](auto& to, auto& from) {
    std::construct_at(&to, std::move(from));
    std::destroy_at(&from);
  };
  switch (kind_) {
    case Kind::string: take(string_, other.string_); break;
    case Kind::list: take(items_, other.items_); break;
    case Kind::map: take(members_, other.members_); break;
    default: scalar_ = other.scalar_;
  }
  other.scalar_ = {};
}

Value& Value::operator=(Value&& other) noexcept {
  if (this == &other) return *this;
  if (kind_ < Kind::string) return *std::construct_at(this, std::move(other));
  const Value former(std::move(*this));  // the other one may be a part of it
  return *std::construct_at(this, std::move(other));
}

void Value::destroy() noexcept {
  switch (kind_) {
    case Kind::string: std::destroy_at(&string_); break;
    case Kind::list: std::destroy_at(&items_); break;
    default: std::destroy_at(&members_);
  }
}

void Value::wrong_kind() {
#ifdef __cpp_exceptions
  throw std::logic_error("a value does not have the requested type");
#else
  std::abort();
#endif
}

Value Value::map(std::initializer_list<Entry> members) {
  Map map;
  map.reserve(members.size());
  for (const Entry& entry : members) map.make_back([&] { return Member{std::string(entry.key), {}, std::move(entry.value)}; });
  return Value(std::move(map));
}

Value Value::list(std::initializer_list<Item> items) {
  List list;
  list.reserve(items.size());
  for (const Item& item : items) list.emplace_back(std::move(item.value));
  return Value(std::move(list));
}

const Value* Value::find(std::string_view key) const {
  if (!is_map()) return nullptr;
  for (const Member& member : members_) {
    if (member.key == key) return &member.value;
  }
  return nullptr;
}

Value* Value::find(std::string_view key) {
  if (!is_map()) return nullptr;
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (std::as_const(members_)[i].key == key) return &members_[i].value;
  }
  return nullptr;
}

std::string_view Value::text_at(std::string_view key) const {
  const Value* value = find(key);
  return value != nullptr && value->is_string() ? std::string_view(value->string()) : std::string_view();
}

void Value::set(std::string_view key, Value value) {
  if (is_null()) {
    std::construct_at(&members_);
    kind_ = Kind::map;
  }
  if (Value* old = find(key)) {
    *old = std::move(value);
  } else {
    members().make_back([&] { return Member{std::string(key), {}, std::move(value)}; });
  }
}

void Value::erase(std::string_view key) {
  if (is_map()) erase_if(members_, [&](const Member& m) { return m.key == key; });
}

bool Value::empty() const {
  switch (kind()) {
    case Kind::null: return true;
    case Kind::list: return items().empty();
    case Kind::map: return members().empty();
    default: return false;
  }
}

bool operator==(const Value& a, const Value& b) {
  if (a.kind() != b.kind()) return false;
  switch (a.kind()) {
    case Kind::null: return true;
    case Kind::boolean: return a.boolean() == b.boolean();
    case Kind::integer: return a.integer() == b.integer();
    case Kind::number: return a.number() == b.number();
    case Kind::string: return a.string() == b.string();
    case Kind::list: return a.items() == b.items();
    case Kind::map: break;
  }
  if (a.members().size() != b.members().size()) return false;
  if (a.members().begin() == b.members().begin()) return true;  // Both share one block.
  // Mostly in one order, where nothing need be looked for.
  return std::equal(a.members().begin(), a.members().end(), b.members().begin(), [&](const Member& m, const Member& same) {
    const Value* other = m.key == same.key ? &same.value : b.find(m.key);
    return other != nullptr && *other == m.value;
  });
}

bool operator==(const Member& a, const Member& b) { return a.key == b.key && a.value == b.value; }

Value with_span(Value value, Span span) {
  value.set_span(span);
  if (value.is_list()) {
    for (Value& item : value.items()) item = with_span(std::move(item), span);
  } else if (value.is_map()) {
    for (Member& member : value.members()) {
      member.key_span = span;
      member.value = with_span(std::move(member.value), span);
    }
  }
  return value;
}

namespace {

// One step of a path: the value it leads to, and where its key is (an item of a list stands for itself).
struct PathStep {
  const Value* value = nullptr;
  Span key_span;
};

PathStep step(const Value& from, const PathPart& part) {
  if (const auto* key = std::get_if<std::string>(&part)) {
    if (!from.is_map()) return {};
    for (const Member& member : from.members()) {
      if (member.key == *key) return {&member.value, member.key_span};
    }
    return {};
  }
  const std::size_t index = std::get<std::size_t>(part);
  if (!from.is_list() || index >= from.items().size()) return {};
  return {&from.items()[index], from.items()[index].span()};
}

}  // namespace

Found locate(const Value& root, const FieldPath& path, Point point) {
  PathStep at{&root, root.span()};
  for (const PathPart& part : path.parts()) {
    const PathStep next = step(*at.value, part);
    // The key of the last member that is there says more than the whole of what is in it.
    if (next.value == nullptr) return {at.value, at.key_span, false};
    at = next;
  }
  return {at.value, point == Point::key ? at.key_span : at.value->span(), true};
}

const Value& at(const Value& value, std::string_view key) {
  static const Value kNothing;
  const Value* found = value.find(key);
  return found == nullptr ? kNothing : *found;
}

const Value& at(const Value& value, std::initializer_list<std::string_view> keys) {
  const Value* found = &value;
  for (const std::string_view key : keys) found = &at(*found, key);
  return *found;
}

const Value::List& items(const Value& value) {
  static const Value::List kNone;
  return value.is_list() ? value.items() : kNone;
}

const Value* item_with(const Value& list, std::string_view field, std::string_view text) {
  for (const Value& item : items(list)) {
    if (item.text_at(field) == text) return &item;
  }
  return nullptr;
}

void append_item(Value& object, std::string_view list, Value item) {
  if (!at(object, list).is_list()) object.set(list, Value(Value::List()));
  object.find(list)->push_back(std::move(item));
}

const Value::Map& members(const Value& value) {
  static const Value::Map kNone;
  return value.is_map() ? value.members() : kNone;
}

}  // namespace pvg
