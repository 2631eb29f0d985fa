#include "value/tree_builder.h"

namespace pvg {

void TreeBuilder::key(std::string_view name) {
  Open& top = open_.back();
  top.is_aligned = top.similar != nullptr && top.count < top.similar->members().size() && top.similar->members()[top.count].key == name;
  if (top.is_aligned) {
    top.next = &top.similar->members()[top.count].value;
    return;
  }
  top.key = name;
  top.next = top.similar == nullptr ? nullptr : top.similar->find(name);
}

// Returns the part of the similar tree that corresponds to the next value, or nullptr.
const Value* TreeBuilder::counterpart() {
  if (open_.empty()) return similar_;
  Open& top = open_.back();
  if (top.value.is_map()) return top.next;
  top.is_aligned = top.similar != nullptr && top.count < top.similar->items().size();
  return top.is_aligned ? &top.similar->items()[top.count] : nullptr;
}

// Equal floating-point numbers can have different texts (0 and -0), so they are never shared.
void TreeBuilder::number(double value) {
  Value number(value);
  number.set_span(std::exchange(span_, Span{}));
  put(std::move(number));
}

void TreeBuilder::string(std::string_view value) {
  const Value* other = counterpart();
  if (other == nullptr || !other->is_string() || other->span() != span_ || other->string() != value) return scalar(Value(value));
  span_ = {};
  reuse(*other);
}

void TreeBuilder::scalar(Value value) {
  value.set_span(std::exchange(span_, Span{}));
  const Value* other = counterpart();
  if (other != nullptr && other->span() == value.span() && *other == value) return reuse(*other);
  put(std::move(value));
}

void TreeBuilder::open(Value value) {
  value.set_span(std::exchange(span_, Span{}));
  const Value* other = counterpart();
  const bool is_similar = other != nullptr && other->kind() == value.kind();
  open_.push_back({std::move(value), is_similar ? other : nullptr, 0, is_similar});
}

void TreeBuilder::close() {
  Open& top = open_.back();
  const Value* other = top.similar;
  if (top.is_prefix && other->span() == top.value.span() &&
      top.count == (other->is_map() ? other->members().size() : other->items().size())) {
    open_.pop_back();
    return reuse(*other);
  }
  copy_prefix(top);
  Value done = std::move(top.value);
  open_.pop_back();
  put(std::move(done));
}

void TreeBuilder::reuse(const Value& identical) {
  if (open_.empty() || !open_.back().is_prefix || !open_.back().is_aligned) return put(identical);
  ++open_.back().count;
}

void TreeBuilder::put(Value value) {
  if (open_.empty()) {
    root_ = std::move(value);
    return;
  }
  Open& top = open_.back();
  copy_prefix(top);
  if (top.value.is_list()) {
    top.value.push_back(std::move(value));
  } else {
    top.value.members().push_back({top.is_aligned ? top.similar->members()[top.count].key : top.key, {}, std::move(value)});
  }
  ++top.count;
}

void TreeBuilder::copy_prefix(Open& open) {
  if (!std::exchange(open.is_prefix, false)) return;
  if (open.value.is_list()) {
    open.value.items().reserve(open.similar->items().size());
    for (std::size_t i = 0; i < open.count; ++i) open.value.push_back(open.similar->items()[i]);
  } else {
    open.value.members().reserve(open.similar->members().size());
    for (std::size_t i = 0; i < open.count; ++i) open.value.members().push_back(open.similar->members()[i]);
  }
}

}  // namespace pvg
