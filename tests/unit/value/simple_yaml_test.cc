// What is read without libyaml becomes what libyaml makes of it: the same tree, places and messages.
#include "value/simple_yaml.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "in_project.h"
#include "reader_test_support.h"

namespace pvg::reader_test {
namespace {

constexpr std::string_view kSample =
    "kind: X # of ours\nspec:\n  # why\n  a.b/c: -Xmx2g\n  'q': 1\n\n  list:\n  - name: n\n    no: 'y # z'\n  - k:8: \"x: y\"\n"
    "  deep:\n    - - 1\n      - 0x1f\n    - {}\n    - a: []\n  8: /x:1 #y\n";
constexpr std::string_view kSimple =
    "kind: X # of ours\nspec:\n  # why\n  a.b/c: -Xmx2g\n\n  list:\n  - name: n\n    no: 'y # z'\n  - k: \"x: y\"\n"
    "  deep:\n    - - 1\n      - 0x1f\n    - {}\n    - a: []\n  8: /x:1#y\n";

void add_places(std::string& out, const Value& value) {
  out += " " + std::to_string(value.span().begin) + "-" + std::to_string(value.span().end);
  if (value.is_list()) {
    for (const Value& item : value.items()) add_places(out, item);
  } else if (value.is_map()) {
    for (const Member& member : value.members()) {
      out += " " + std::to_string(member.key_span.begin) + "-" + std::to_string(member.key_span.end);
      add_places(out, member.value);
    }
  }
}

std::string outcome(const std::string& text) {
  const Read result = read(text);
  std::string out = tree(result);
  for (const Document& document : result.documents) add_places(out, document.root);
  return out;
}

// Whether the text is of the simple kind; then it is compared. A letter beyond ASCII, if only in a comment, is libyaml's.
bool compare(const std::string& text) {
  if (!simple_yaml(text)) return false;
  EXPECT_EQ(outcome(text), outcome(text + "\n# \u00e9\n")) << text;
  return true;
}

TEST(SimpleYaml, SaysWhatLibyamlSays) {
  EXPECT_TRUE(compare(std::string(kSimple)));
  EXPECT_TRUE(compare("a: 1\na: 2"));
  EXPECT_TRUE(compare("yes: no\nnull: 1e3"));
  EXPECT_FALSE(compare(std::string(kSample)));
}

TEST(SimpleYaml, LeavesTheRestToLibyaml) {
  for (const std::string_view text :
       {"",          "a",          "- ",        "a:\n",        "a: b: c",   "a: b\n  c", "a: |\n  b",   "a: &b c", "a: 'b",
        "a: 'b''c'", "a: \"\\n\"", "a: {b: c}", "a: b\n c: d", "a: b\n- c", "- a\nb: c", "a: b\n...\n", "a: ? b",  "a : b",
        "a:\tb",     "a: b\r\n",   "? a",       "a: *b",       "a: !b c",   "a: 'b'c",   "a:\nb: c"}) {
    EXPECT_FALSE(simple_yaml(text)) << text;
  }
}

// Every place of a text changed to every character that means something.
TEST(SimpleYaml, AgreesAboutTextsWithOneCharacterChanged) {
  int simple = 0;
  for (const std::string_view sample : {kSimple, kSample}) {
    for (std::size_t at = 0; at < sample.size(); ++at) {
      for (const char c : std::string_view(" \n:-#'\"{}[],&*!|>%@?.a1~/\\")) {
        std::string text(sample);
        text[at] = c;
        if (compare(text)) ++simple;
      }
      std::string text(sample);
      text.erase(at, 1);
      if (compare(text)) ++simple;
    }
  }
  EXPECT_GT(simple, 1000);
}

TEST(SimpleYaml, ReadsTheResourcesOfTheRecordings) {
  int documents = 0;
  int simple = 0;
  for (const auto& entry : std::filesystem::directory_iterator(in_project("tests/parity/cases"))) {
    std::ifstream file(entry.path() / "input.yaml", std::ios::binary);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = std::min(text.find("\n---\n", begin), text.size());
      if (compare(text.substr(begin, end - begin))) ++simple;
      ++documents;
      begin = end + 5;
    }
  }
  EXPECT_GT(simple * 10, documents * 8);
}

}  // namespace
}  // namespace pvg::reader_test
