#include "value/json_reader.h"

#include <gtest/gtest.h>

#include "reader_test_support.h"

namespace pvg::reader_test {
namespace {

// One value, or the problem with its offset.
std::string json(std::string_view text) {
  Diagnostics diagnostics;
  const ReadLimits limits;
  DocumentBuilder builder(0, limits, diagnostics);
  JsonProblem problem;
  std::size_t offset = 0;
  switch (read_json_value(text, offset, builder, problem)) {
    case JsonOutcome::end: return "end";
    case JsonOutcome::stopped: return "stopped: " + diagnostics.all()[0].message;
    case JsonOutcome::not_json: return std::to_string(problem.offset) + " " + problem.message + " (" + problem.hint + ")";
    case JsonOutcome::value: break;
  }
  std::string out;
  write(out, builder.take());
  if (offset < text.size()) out += " then " + std::string(text.substr(offset));
  if (diagnostics.has_errors()) out += " " + diagnostics.all()[0].message;
  return out;
}

TEST(JsonReader, Values) {
  EXPECT_EQ(json(" {\"a\" : [1, -2, true, false, null, \"x\", {}, []] } "), "{a: [1, -2, true, false, null, 'x', {}, []]} then  ");
  EXPECT_EQ(json(" \n\t\r"), "end");
  EXPECT_EQ(json("12x"), "12 then x");
  EXPECT_EQ(json("01"), "0 then 1");
  EXPECT_EQ(json("\"a\"\"b\""), "'a' then \"b\"");
}

TEST(JsonReader, NumbersAreIntegersOrDoubles) {
  EXPECT_EQ(json("1.0"), "number(1.000000)");
  EXPECT_EQ(json("1e3"), "number(1000.000000)");
  EXPECT_EQ(json("1E-400"), "number(0.000000)");
  EXPECT_EQ(json("-0"), "0");
  EXPECT_EQ(json("9223372036854775807"), "9223372036854775807");
  EXPECT_EQ(json("9223372036854775808"), "number(9223372036854775808.000000)");
  EXPECT_EQ(json("1e400"), "stopped: the number is too large for a 64-bit float");
}

TEST(JsonReader, StringsAndTheirEscapes) {
  EXPECT_EQ(json(R"("\"\\\/\b\f\n\r\t\u0041\u00e9\u20ac")"), "'\"\\/\b\f\n\r\tA\u00e9\u20ac'");
  EXPECT_EQ(json(R"("\ud83d\ude00")"), "'\U0001F600'");
  EXPECT_EQ(json("\"é\""), "'é'");
}

TEST(JsonReader, ProblemsHaveALocationAReasonAndAFix) {
  struct Case {
    std::string_view text;
    std::size_t offset;
    std::string_view reason;
    std::string_view hint;
  };
  const Case cases[] = {
      {"{", 1, "unexpected end of input", "cut off"},
      {"[1,\n   ", 7, "unexpected end of input", "cut off"},
      {"{a", 1, "invalid literal", "double quotes"},
      {"tru", 0, "invalid literal", "double quotes"},
      {"é", 0, "invalid literal", "double quotes"},
      {"[1.e]", 1, "expected digit", "remove it"},
      {R"({"a" 1})", 5, "expected ':'", "add a colon"},
      {R"({"a", 1})", 4, "expected ':'", "one colon after each key"},
      {"[1,,2]", 3, "unexpected ','", "one comma between items"},
      {R"({"a": 1,})", 8, "unexpected '}'", "remove the comma"},
      {"[1,\n  ]", 6, "unexpected ']'", "remove the comma"},
      {R"({"a": 1 "b"})", 8, "expected '}'", "add a comma"},
      {"[1\n  2]", 5, "expected ']'", "add a comma"},
      {R"({"a": [1})", 8, "expected ']'", "closing bracket"},
      {R"("abc)", 0, "missing closing quote", "add the closing quote"},
      {R"("\x")", 2, "after backslash", "escape sequence"},
      {R"("\u00g0")", 5, "4 hex digits", "escape sequence"},
      {R"("\ud83dx")", 1, "surrogate", "other half"},
      {R"(["a\ud83d"])", 3, "surrogate", "other half"},
      {R"("\ud83d\ude00\\ud83d\uDE00")", 20, "surrogate", "other half"},
      {R"([1 "\ud83d\ude00"])", 3, "expected ']'", "add a comma"},
      {"\"a\n  b\"", 2, "control character", "close the string"},
  };
  for (const Case& one : cases) {
    const std::string problem = json(one.text);
    EXPECT_TRUE(problem.starts_with(std::to_string(one.offset) + " invalid JSON: ")) << one.text << ": " << problem;
    EXPECT_NE(problem.find(one.reason), std::string::npos) << one.text << ": " << problem;
    EXPECT_NE(problem.find(one.hint), std::string::npos) << one.text << ": " << problem;
  }
}

TEST(JsonReader, ProblemsQuoteNoInput) {
  for (const char* text : {R"({"a": "s3cret)", R"({"a": "s3cret\q"})", R"({"a": 1 "s3cret"})", R"(["s3cret" x])", R"(["s3cret - \u1"])"}) {
    const std::string problem = json(text);
    EXPECT_NE(problem.find("invalid JSON"), std::string::npos) << problem;
    EXPECT_EQ(problem.find("s3"), std::string::npos) << problem;
  }
}

TEST(JsonReader, DuplicateKeysNameBothPlaces) {
  const Read result = read("{\"a\": {\"b\": 1,\n \"b\": 2}}");
  ASSERT_EQ(result.diagnostics.all().size(), 1U);
  const Diagnostic& diagnostic = result.diagnostics.all()[0];
  EXPECT_EQ(brief(result, diagnostic), "PVG1002 2:2 the key \"b\" appears twice in this object");
  EXPECT_EQ(diagnostic.path.text(), "a.b");
  ASSERT_EQ(diagnostic.related.size(), 1U);
  EXPECT_EQ(bytes(result, diagnostic.related[0].location.span), "\"b\"");
  EXPECT_EQ(diagnostic.related[0].location.span.begin, 7U);
}

TEST(JsonReader, SpansExcludeIndentation) {
  const Read result = read("{\n  \"a\": [\n    10\n  ],\n  \"b\": true\n  }\n  ");
  const Value& root = result.documents.at(0).root;
  EXPECT_EQ(bytes(result, root.find("a")->span()), "[\n    10\n  ]");
  EXPECT_EQ(bytes(result, root.find("a")->items()[0].span()), "10");
  EXPECT_EQ(bytes(result, root.find("b")->span()), "true");
}

TEST(JsonReader, Spans) {
  const Read result = read(" {\"a\" : [ 1, \"\\u0041\" ] , \"b\":true}\n{\"c\": null}");
  ASSERT_EQ(result.documents.size(), 2U);
  const Value& root = result.documents[0].root;
  EXPECT_EQ(bytes(result, root.span()), "{\"a\" : [ 1, \"\\u0041\" ] , \"b\":true}");
  EXPECT_EQ(bytes(result, root.members()[0].key_span), "\"a\"");
  EXPECT_EQ(bytes(result, root.members()[0].value.span()), "[ 1, \"\\u0041\" ]");
  EXPECT_EQ(bytes(result, root.members()[0].value.items()[0].span()), "1");
  EXPECT_EQ(bytes(result, root.members()[0].value.items()[1].span()), "\"\\u0041\"");
  EXPECT_EQ(bytes(result, root.members()[1].value.span()), "true");
  EXPECT_EQ(bytes(result, result.documents[1].root.find("c")->span()), "null");
}

}  // namespace
}  // namespace pvg::reader_test
