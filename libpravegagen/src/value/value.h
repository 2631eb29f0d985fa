// The value tree: what YAML and JSON have in common, in the order it was written, each node with the bytes it came from.
// It knows nothing of Kubernetes. Values made by the program have the empty span {0, 0}.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "text/field_path.h"
#include "text/source.h"
#include "value/shared_list.h"

namespace pvg {

enum class Kind : std::uint8_t { null, boolean, integer, number, string, list, map };

// "a string", "a number", "a mapping": for messages.
[[nodiscard]] std::string_view kind_text(Kind kind);

struct Member;

class Value {
 public:
  using List = SharedList<Value>;
  using Map = SharedList<Member>;  // in written order; keys are unique, the readers see to it

  Value() noexcept : scalar_{} {}
  Value(bool value);
  Value(std::int64_t value);
  Value(std::int32_t value);
  Value(double value);
  Value(const std::string& value);
  Value(std::string&& value);
  Value(std::string_view value);
  Value(const char* value);
  Value(const void* pointer) = delete;  // Any other pointer would become a boolean.
  Value(List value);
  Value(Map value);
  Value(const Value& other);
  Value(Value&& other) noexcept;
  Value& operator=(const Value& other) { return *this = Value(other); }
  Value& operator=(Value&& other) noexcept;
  ~Value() {
    if (kind_ >= Kind::string) destroy();
  }

  // What a literal is written with. The elements of an initializer list are constant; these can be moved from all the same,
  // so that a literal of literals copies nothing.
  struct Item;
  struct Entry;
  [[nodiscard]] static Value map(std::initializer_list<Entry> members);
  [[nodiscard]] static Value list(std::initializer_list<Item> items);

  [[nodiscard]] Kind kind() const { return kind_; }
  [[nodiscard]] bool is_null() const { return kind() == Kind::null; }
  [[nodiscard]] bool is_map() const { return kind() == Kind::map; }
  [[nodiscard]] bool is_list() const { return kind() == Kind::list; }
  [[nodiscard]] bool is_string() const { return kind() == Kind::string; }

  // Each needs the kind it names.
  [[nodiscard]] bool boolean() const { return as(Kind::boolean, scalar_.boolean); }
  [[nodiscard]] std::int64_t integer() const { return as(Kind::integer, scalar_.integer); }
  [[nodiscard]] double number() const { return as(Kind::number, scalar_.number); }
  [[nodiscard]] const std::string& string() const { return as(Kind::string, string_); }
  [[nodiscard]] std::string& string() { return as(Kind::string, string_); }
  [[nodiscard]] const List& items() const { return as(Kind::list, items_); }
  [[nodiscard]] List& items() { return as(Kind::list, items_); }
  [[nodiscard]] const Map& members() const { return as(Kind::map, members_); }
  [[nodiscard]] Map& members() { return as(Kind::map, members_); }

  // The member's value, or nullptr: also when this is no mapping.
  [[nodiscard]] const Value* find(std::string_view key) const;
  [[nodiscard]] Value* find(std::string_view key);
  // The string under the key, or empty.
  [[nodiscard]] std::string_view text_at(std::string_view key) const;
  // Replaces the member or appends it; makes a null value a mapping first.
  void set(std::string_view key, Value value);
  void erase(std::string_view key);
  void push_back(Value value);

  // Null, empty mapping, empty list.
  [[nodiscard]] bool empty() const;

  [[nodiscard]] Span span() const { return span_; }
  void set_span(Span span) { span_ = span; }

  // By content: spans do not count, the order of members does not count.
  friend bool operator==(const Value& a, const Value& b);

 private:
  union Scalar {
    std::int64_t integer;
    double number;
    bool boolean;
  };

  template <typename T>
  [[nodiscard]] T& as(Kind kind, T& held) const {
    if (kind_ != kind) wrong_kind();
    return held;
  }
  [[noreturn, gnu::cold]] static void wrong_kind();
  void destroy() noexcept;

  // No std::variant: most values that end are null or have been moved from, and that costs one comparison here.
  union {
    Scalar scalar_;
    std::string string_;
    List items_;
    Map members_;
  };
  Span span_;
  Kind kind_ = Kind::null;
};

struct Member {
  std::string key;
  Span key_span;
  Value value;

  friend bool operator==(const Member& a, const Member& b);
};

struct Value::Item {
  mutable Value value;

  template <typename T>
    requires std::is_convertible_v<T, Value>
  Item(T&& from) : value(std::forward<T>(from)) {}
};

struct Value::Entry {
  std::string_view key;
  mutable Value value;
};

// Here, as they need a complete Member.
inline Value::Value(bool value) : scalar_{.boolean = value}, kind_(Kind::boolean) {}
inline Value::Value(std::int64_t value) : scalar_{.integer = value}, kind_(Kind::integer) {}
inline Value::Value(std::int32_t value) : Value(std::int64_t{value}) {}
inline Value::Value(double value) : scalar_{.number = value}, kind_(Kind::number) {}
inline Value::Value(const std::string& value) : string_(value), kind_(Kind::string) {}
inline Value::Value(std::string&& value) : string_(std::move(value)), kind_(Kind::string) {}
inline Value::Value(const char* value) : Value(std::string_view(value)) {}
inline Value::Value(List value) : items_(std::move(value)), kind_(Kind::list) {}
inline Value::Value(Map value) : members_(std::move(value)), kind_(Kind::map) {}
inline void Value::push_back(Value value) { items().emplace_back(std::move(value)); }

// A deep copy with every span set to the given one.
[[nodiscard]] Value with_span(Value value, Span span);

// One document of a source.
struct Document {
  std::uint32_t source = 0;  // index among the run's sources
  std::uint32_t index = 0;   // among the documents of that source, from 0
  Value root;
  // Of a tree that was made of what the source holds: what its paths are called there. Its spans point into the source.
  std::vector<PathRename> renames;
};

// What a path names in the tree: the deepest node of it that is there.
struct Found {
  const Value* value = nullptr;  // never null
  Span span;                     // of the value; of the key when the path's last part is a member and `key` was asked
  bool whole = false;            // the whole path is there
};
enum class Point : std::uint8_t { value, key };
[[nodiscard]] Found locate(const Value& root, const FieldPath& path, Point point = Point::value);

// Ways through a tree of which nothing need be there: a member, one below others, the items of a list, the members of a
// mapping. Where there is none: null, or an empty list.
[[nodiscard]] const Value& at(const Value& value, std::string_view key);
[[nodiscard]] const Value& at(const Value& value, std::initializer_list<std::string_view> keys);
[[nodiscard]] const Value::List& items(const Value& value);
[[nodiscard]] const Value::Map& members(const Value& value);

// Returns the first item whose field has this text, or nullptr.
[[nodiscard]] const Value* item_with(const Value& list, std::string_view field, std::string_view text);
// Appends to a list that is a member of the object, and creates that list if it is missing.
void append_item(Value& object, std::string_view list, Value item);

}  // namespace pvg
