#include "bundle/slots.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "resolve/derived_settings.h"
#include "text/ascii.h"

namespace pvg {

namespace {

using Pairs = std::vector<std::pair<const Value*, const Value*>>;

// The scalars that differ. False when the trees are not of one shape.
bool differing(const Value& a, const Value& b, Pairs& out) {
  if (a.kind() != b.kind()) return false;
  if (a.is_map()) {
    if (a.members().size() != b.members().size()) return false;
    return std::all_of(a.members().begin(), a.members().end(), [&](const Member& member) {
      const Value* other = b.find(member.key);
      return other != nullptr && differing(member.value, *other, out);
    });
  }
  if (a.is_list()) {
    if (a.items().size() != b.items().size()) return false;
    for (std::size_t i = 0; i < a.items().size(); ++i) {
      if (!differing(a.items()[i], b.items()[i], out)) return false;
    }
    return true;
  }
  if (a == b) return true;
  out.emplace_back(&a, &b);
  return a.is_string() || a.kind() == Kind::integer;  // what scalar_text has a text for
}

bool differing(const std::vector<BundleObject>& a, const std::vector<BundleObject>& b, Pairs& out) {
  if (a.size() != b.size()) return false;
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (!differing(a[i].tree, b[i].tree, out)) return false;
  }
  return true;
}

bool is_hex(char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); }
bool is_word(char c) { return is_digit(c) || is_letter(c); }

// The word that begins there; empty inside of one and between them.
std::string_view word_at(std::string_view text, std::size_t at) {
  if (at > 0 && is_word(text[at - 1])) return {};
  std::size_t end = at;
  while (end < text.size() && is_word(text[end])) ++end;
  return text.substr(at, end - at);
}

// model/checksum.h gives 16 digits, or the first 8 for names.
bool is_checksum(std::string_view word) { return (word.size() == 8 || word.size() == 16) && std::all_of(word.begin(), word.end(), is_hex); }

bool find_in_text(std::string_view text, std::string_view other, std::string_view was, std::string_view is, std::size_t value,
                  std::vector<Slot>& out) {
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < text.size() || j < other.size()) {
    if (text.substr(0, i).ends_with(hardened::kProcessorCountOption) && word_at(text, i) != word_at(other, j)) {
      out.push_back({i, word_at(text, i).size(), value, SlotRule::processors, 0});
      i += word_at(text, i).size();
      j += word_at(other, j).size();
      continue;
    }
    if (text.substr(i).starts_with(was) && other.substr(j).starts_with(is)) {
      out.push_back({i, was.size(), value, SlotRule::text, 0});
      i += was.size();
      j += is.size();
      continue;
    }
    if (i == text.size() || j == other.size()) return false;
    const std::string_view word = word_at(text, i);
    const std::string_view other_word = word_at(other, j);
    if (word != other_word && word.size() == other_word.size() && is_checksum(word) && is_checksum(other_word)) {
      out.push_back({i, word.size(), value, SlotRule::checksum, 0});
      i += word.size();
      j += word.size();
    } else if (text[i] == other[j]) {
      ++i;
      ++j;
    } else {
      return false;
    }
  }
  return true;
}

std::optional<std::int64_t> number_of(std::string_view word) {
  std::int64_t out = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), out);
  if (error != std::errc() || end != word.data() + word.size() || (word.size() > 1 && word.front() == '0')) return std::nullopt;
  return out;
}

std::int64_t applied(SlotRule rule, std::int64_t constant, std::int64_t value) {
  switch (rule) {
    case SlotRule::half: return value / 2 + constant;
    case SlotRule::share: return value == 0 ? 0 : (constant + value - 1) / value;
    default: return value + constant;
  }
}

// A scalar by the count that it was rendered with.
using Texts = std::map<std::int64_t, std::string>;

// The words of a text with what stands between them; every second part is a word.
std::vector<std::string_view> words_of(std::string_view text) {
  std::vector<std::string_view> out;
  std::size_t at = 0;
  while (at < text.size()) {
    const bool word = out.size() % 2 == 1;
    std::size_t end = at;
    while (end < text.size() && is_word(text[end]) == word) ++end;
    out.push_back(text.substr(at, end - at));
    at = end;
  }
  return out;
}

// The rule that holds for most counts. Those for which it does not are taken from the allowed ones.
Slot best_rule(const std::map<std::int64_t, std::int64_t>& numbers, std::int64_t now, std::set<std::int64_t>& allowed) {
  const std::int64_t here = numbers.at(now);
  std::vector<std::pair<SlotRule, std::int64_t>> candidates = {{SlotRule::sum, here - now}, {SlotRule::half, here - now / 2}};
  // All wholes of which each has as much here.
  constexpr std::int64_t kLargestShare = 1'000'000;
  if (here > 0 && here < kLargestShare) {
    for (std::int64_t whole = here * now; whole > (here - 1) * now; --whole) candidates.emplace_back(SlotRule::share, whole);
  }
  Slot best;
  std::size_t most = 0;
  for (const auto& [rule, constant] : candidates) {
    std::size_t right = 0;
    for (const auto& [count, number] : numbers) {
      if (allowed.count(count) > 0 && applied(rule, constant, count) == number) ++right;
    }
    if (right <= most) continue;
    most = right;
    best.rule = rule;
    best.constant = constant;
  }
  for (const auto& [count, number] : numbers) {
    if (applied(best.rule, best.constant, count) != number) allowed.erase(count);
  }
  return best;
}

void find_in_texts(std::string_view text, const Texts& texts, std::int64_t now, std::size_t value, std::set<std::int64_t>& allowed,
                   std::vector<Slot>& out) {
  const std::vector<std::string_view> words = words_of(text);
  std::map<std::int64_t, std::vector<std::string_view>> others;
  for (const auto& [count, other] : texts) {
    std::vector<std::string_view> parts = words_of(other);
    if (parts.size() == words.size()) {
      others.emplace(count, std::move(parts));
    } else {
      allowed.erase(count);
    }
  }
  std::size_t begin = 0;
  for (std::size_t i = 0; i < words.size(); begin += words[i++].size()) {
    std::map<std::int64_t, std::int64_t> numbers;
    bool checksum = false;
    bool number = false;
    for (const auto& [count, parts] : others) {
      if (allowed.count(count) == 0) continue;
      const std::optional<std::int64_t> given = number_of(parts[i]);
      if (given) numbers[count] = *given;
      if (parts[i] == words[i]) continue;
      if (is_checksum(parts[i]) && is_checksum(words[i])) {
        checksum = true;
      } else if (given && number_of(words[i])) {
        number = true;
      } else {
        allowed.erase(count);
      }
    }
    if (checksum) {
      out.push_back({begin, words[i].size(), value, SlotRule::checksum, 0});
    } else if (number) {
      numbers[now] = *number_of(words[i]);
      Slot slot = best_rule(numbers, now, allowed);
      slot.begin = begin;
      slot.length = words[i].size();
      slot.value = value;
      out.push_back(slot);
    }
  }
}

// Takes what stands there, if it is what the slot has with these values.
bool take(std::string_view& rest, const Slot& slot, const std::vector<std::string>& values) {
  if (slot.rule == SlotRule::checksum) {
    const bool right =
        rest.size() >= slot.length && std::all_of(rest.begin(), rest.begin() + static_cast<std::ptrdiff_t>(slot.length), is_hex);
    if (right) rest.remove_prefix(slot.length);
    return right;
  }
  std::string wanted = values[slot.value];
  if (slot.rule == SlotRule::processors) {
    wanted = std::to_string(hardened::processor_count(Quantity::parse(wanted).value_or(Quantity())));
  } else if (slot.rule == SlotRule::choice) {
    const auto found = slot.choices.find(number_of(wanted).value_or(0));
    if (found == slot.choices.end()) return false;
    wanted = found->second;
  } else if (slot.rule != SlotRule::text) {
    wanted = std::to_string(applied(slot.rule, slot.constant, number_of(wanted).value_or(0)));
  }
  if (!rest.starts_with(wanted)) return false;
  rest.remove_prefix(wanted.size());
  return true;
}

bool fits_text(std::string_view text, std::string_view other, const std::vector<Slot>& slots, const std::vector<std::string>& values) {
  std::size_t at = 0;
  for (const Slot& slot : slots) {
    if (slot.begin < at) continue;  // one checksum of several values
    const std::string_view between = text.substr(at, slot.begin - at);
    if (!other.starts_with(between)) return false;
    other.remove_prefix(between.size());
    if (!take(other, slot, values)) return false;
    at = slot.begin + slot.length;
  }
  return other == text.substr(at);
}

bool overlaps(const Slot& a, const Slot& b) {
  if (a.begin + a.length <= b.begin || b.begin + b.length <= a.begin) return false;
  return a.rule != SlotRule::checksum || b.rule != SlotRule::checksum || a.begin != b.begin;
}

}  // namespace

std::string scalar_text(const Value& value) {
  if (value.is_string()) return value.string();
  return value.kind() == Kind::integer ? std::to_string(value.integer()) : std::string();
}

bool find_text_slots(const std::vector<BundleObject>& objects, const std::vector<BundleObject>& others, std::string_view was,
                     std::string_view is, std::size_t value, Slots& out) {
  Pairs pairs;
  if (!differing(objects, others, pairs)) return false;
  return std::all_of(pairs.begin(), pairs.end(), [&](const auto& pair) {
    return find_in_text(scalar_text(*pair.first), scalar_text(*pair.second), was, is, value, out[pair.first]);
  });
}

std::set<std::int64_t> find_count_slots(const std::vector<BundleObject>& objects,
                                        const std::map<std::int64_t, std::vector<BundleObject>>& others, std::int64_t now,
                                        std::size_t value, Slots& out) {
  std::set<std::int64_t> allowed = {now};
  std::vector<const Value*> scalars;  // in the order of the objects: a rule found for one decides about the next
  std::map<const Value*, Texts> differ;
  for (const auto& [count, rendered] : others) {
    Pairs pairs;
    if (!differing(objects, rendered, pairs)) continue;
    allowed.insert(count);
    for (const auto& [here, there] : pairs) {
      Texts& texts = differ[here];
      if (texts.empty()) scalars.push_back(here);
      texts.emplace(count, scalar_text(*there));
    }
  }
  for (const Value* scalar : scalars) {
    const std::string text = scalar_text(*scalar);
    Texts& texts = differ[scalar];
    for (const std::int64_t count : allowed) texts.emplace(count, text);
    // The list of ZooKeeper's members follows no formula.
    if (std::ranges::any_of(objects, [&](const BundleObject& object) { return scalar == &at(object.tree, {"data", "ZK_URL"}); })) {
      texts.emplace(now, text);
      out[scalar].push_back({0, text.size(), value, SlotRule::choice, 0, texts});
      continue;
    }
    std::vector<Slot> found;
    find_in_texts(text, texts, now, value, allowed, found);
    // None where it differs only for counts that are not allowed.
    if (!found.empty()) out.emplace(scalar, std::move(found));
  }
  return allowed;
}

bool add_slots(const Slots& more, Slots& slots) {
  for (const auto& [scalar, added] : more) {
    const auto there = slots.find(scalar);
    if (there == slots.end()) continue;
    for (const Slot& slot : added) {
      if (std::any_of(there->second.begin(), there->second.end(), [&](const Slot& one) { return overlaps(one, slot); })) return false;
    }
  }
  for (const auto& [scalar, added] : more) {
    std::vector<Slot>& all = slots[scalar];
    all.insert(all.end(), added.begin(), added.end());
    std::stable_sort(all.begin(), all.end(), [](const Slot& a, const Slot& b) { return a.begin < b.begin; });
  }
  return true;
}

bool fits(const std::vector<BundleObject>& objects, const std::vector<BundleObject>& others, const Slots& slots,
          const std::vector<std::string>& values) {
  Pairs pairs;
  if (!differing(objects, others, pairs)) return false;
  std::map<const Value*, const Value*> differ(pairs.begin(), pairs.end());
  for (const auto& [scalar, found] : slots) differ.emplace(scalar, scalar);
  return std::all_of(differ.begin(), differ.end(), [&](const auto& pair) {
    const auto found = slots.find(pair.first);
    return found != slots.end() && fits_text(scalar_text(*pair.first), scalar_text(*pair.second), found->second, values);
  });
}

}  // namespace pvg
