// Finds the name that a user has shortened or reordered, such as ledgerDirs for ledgerDirectories.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "text/ascii.h"
#include "text/trim.h"

namespace pvg {

// Splits a name at punctuation and where a capital follows a lowercase letter. The words are in lower case.
inline std::vector<std::string> name_words(std::string_view name) {
  std::vector<std::string> words;
  char previous = '.';
  const auto is_in_word = [](char c) { return is_letter(c) || is_digit(c); };
  for (const char c : name) {
    if (is_in_word(c)) {
      if (!is_in_word(previous) || (lower(c) != c && lower(previous) == previous)) words.emplace_back();
      words.back() += lower(c);
    }
    previous = c;
  }
  return words;
}

// Returns whether the text has the lowercase letters in this order, in either case.
inline bool has_letters(std::string_view text, std::string_view letters) {
  for (const char c : text) {
    if (letters.starts_with(lower(c))) letters.remove_prefix(1);
  }
  return letters.empty();
}

// A short form starts with the word's first letter and keeps the order of the letters.
inline bool is_short_form(std::string_view part, std::string_view word) {
  return part.size() < 2 || !word.starts_with(part.front()) ? part == word : has_letters(word, part);
}

// Returns the first candidate that has all words of the name, or else the first that has one more word. It is empty if there is none.
inline std::string_view expanded_name(std::string_view name, const std::vector<std::string_view>& candidates) {
  const std::vector<std::string> parts = name_words(name);
  std::string_view longer;
  for (const std::string_view candidate : candidates) {
    if (parts.size() < 2) {
      if (name.size() * 2 >= candidate.size() && is_short_form(lower_case(name), lower_case(candidate))) return candidate;
      continue;
    }
    // This test rejects most candidates without the cost of splitting them.
    if (!std::ranges::all_of(parts, [&](const std::string& part) { return has_letters(candidate, part); })) continue;
    std::vector<std::string> words = name_words(candidate);
    const bool has_all = std::ranges::all_of(parts, [&](const std::string& part) {
      const auto found = std::ranges::find_if(words, [&](const std::string& word) { return is_short_form(part, word); });
      if (found == words.end()) return false;
      words.erase(found);
      return true;
    });
    if (has_all && words.empty()) return candidate;
    if (has_all && words.size() == 1 && longer.empty()) longer = candidate;
  }
  return longer;
}

}  // namespace pvg
