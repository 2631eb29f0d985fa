// The sink that makes a Value, for what works on trees: overlays, merges, comparisons.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "value/value.h"

namespace pvg {

class TreeBuilder {
 public:
  TreeBuilder() = default;
  // The result shares the memory of every part that is identical in `similar`, including its order and its source spans. The result is
  // the same for any `similar`, which must outlive the builder.
  explicit TreeBuilder(const Value& similar) : similar_(&similar) {}

  // Where the next value comes from.
  void place(Span span) { span_ = span; }
  void begin_map() { open(Value(Value::Map())); }
  void key(std::string_view name);
  void plain_key(std::string_view name) { key(name); }
  void end_map() { close(); }
  void begin_list() { open(Value(Value::List())); }
  void end_list() { close(); }
  void null() { scalar(Value()); }
  void boolean(bool value) { scalar(Value(value)); }
  void integer(std::int64_t value) { scalar(Value(value)); }
  void number(double value);
  void string(std::string_view value);

  // The finished tree; the builder is empty afterwards.
  [[nodiscard]] Value take() { return std::exchange(root_, Value()); }

 private:
  // A list or mapping that is being built.
  struct Open {
    Value value;
    const Value* similar;         // Its counterpart, if there is one of the same kind.
    std::size_t count = 0;        // The number of finished items.
    bool is_prefix = false;       // The finished items are the first ones of `similar`, and `value` does not contain them yet.
    std::string key = {};         // The key of the next member, unless `is_aligned`.
    const Value* next = nullptr;  // The counterpart of the next member.
    bool is_aligned = false;      // That counterpart has the same position.
  };

  [[nodiscard]] const Value* counterpart();
  void scalar(Value value);
  void open(Value value);
  void close();
  void reuse(const Value& identical);
  void put(Value value);
  static void copy_prefix(Open& open);

  const Value* similar_ = nullptr;
  Value root_;
  std::vector<Open> open_;
  Span span_;
};

}  // namespace pvg
