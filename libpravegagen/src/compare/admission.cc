#include "compare/admission.h"

#include <utility>

namespace pvg {

namespace {

// Returns the corresponding item of another list. Several mounts can name the same volume.
const Value* corresponding_item(const Value& item, const Value& list) {
  for (const Value& other : items(list)) {
    const bool is_named = item.find("name") != nullptr;
    if (is_named ? at(other, "name") == at(item, "name") && at(other, "mountPath") == at(item, "mountPath") : other == item) return &other;
  }
  return nullptr;
}

void undo_admission_in_list(Value& live, const Value& admitted, const Value& rendered) {
  Value::List out;
  for (Value& item : live.items()) {
    const Value* wanted = corresponding_item(item, rendered);
    const Value* result = corresponding_item(item, admitted);
    // An item without a name can lack a rendered counterpart merely because it has defaults.
    if (result != nullptr && item.find("name") != nullptr) undo_admission(item, *result, wanted == nullptr ? Value() : *wanted);
    if (!item.is_null()) out.push_back(std::move(item));
  }
  live = std::move(out);
}

}  // namespace

void undo_admission(Value& live, const Value& admitted, const Value& rendered) {
  if (live == admitted) {
    live = rendered;
  } else if (live.is_list()) {
    undo_admission_in_list(live, admitted, rendered);
  } else if (live.is_map() && admitted.is_map() && rendered.is_map()) {
    for (const Member& member : rendered.members()) {
      if (live.find(member.key) == nullptr) live.set(member.key, Value());
    }
    for (Member& member : live.members()) undo_admission(member.value, at(admitted, member.key), at(rendered, member.key));
    erase_if(live.members(), [](const Member& member) { return member.value.is_null(); });
  }
}

}  // namespace pvg
