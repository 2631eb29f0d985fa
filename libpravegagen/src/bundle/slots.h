// Where a value of a chart stands in the objects. It is found out by comparing renderings in which only that value differs: what
// follows the value in all of them is a slot, and a value of which anything else depends cannot be one of a chart's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "bundle/variant.h"

namespace pvg {

// What stands in a slot, with v for the value and c for the constant.
enum class SlotRule : std::uint8_t {
  text,        // v
  sum,         // v + c
  half,        // v / 2 + c, rounded down: a majority
  share,       // c / v, rounded up: what each of v has of c
  processors,  // The JVM's processor count for the CPU limit v.
  checksum,    // anything that is another when v is
  choice,      // The text that `choices` has for v.
};

struct Slot {
  std::size_t begin = 0;  // in the scalar's text
  std::size_t length = 0;
  std::size_t value = 0;  // its index among the chart's values
  SlotRule rule = SlotRule::text;
  std::int64_t constant = 0;
  std::map<std::int64_t, std::string> choices = {};
};

// By the scalars of the objects that were compared, which must stay where they are; each in the order of the text.
using Slots = std::map<const Value*, std::vector<Slot>>;

// Adds the slots of a text that is `was` in one rendering and `is` in the other. False where something else differs.
[[nodiscard]] bool find_text_slots(const std::vector<BundleObject>& objects, const std::vector<BundleObject>& others, std::string_view was,
                                   std::string_view is, std::size_t value, Slots& out);

// Adds the slots of a count that is `now` in the objects, and in the others what they are filed under. Gives the counts for which the
// slots say all that differs, `now` among them.
[[nodiscard]] std::set<std::int64_t> find_count_slots(const std::vector<BundleObject>& objects,
                                                      const std::map<std::int64_t, std::vector<BundleObject>>& others, std::int64_t now,
                                                      std::size_t value, Slots& out);

// False where two values would stand in one place; nothing is added then.
[[nodiscard]] bool add_slots(const Slots& more, Slots& slots);

// Whether the others are the objects with these values in their slots.
[[nodiscard]] bool fits(const std::vector<BundleObject>& objects, const std::vector<BundleObject>& others, const Slots& slots,
                        const std::vector<std::string>& values);

// The text of a scalar that can have slots: a string, a whole number. Else empty.
[[nodiscard]] std::string scalar_text(const Value& value);

}  // namespace pvg
