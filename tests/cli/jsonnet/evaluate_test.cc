// Jsonnet apart from files and processes: errors with their places, numbers that stay what they are, what the static build brings itself.
#include "evaluate.h"

#include <gtest/gtest.h>

#include <string>

#include "error_text.h"

namespace pravegagen::jsonnet {
namespace {

Outcome value_of(const std::string& program) {
  const auto import = [](const std::string&, const std::string& name, Import& found) {
    const char* text = library_file(name);
    found = {std::string(kLibraryFolder) + name, text == nullptr ? "no file" : text};
    return text != nullptr;
  };
  const auto render = [](std::string_view resources, std::string& text) {
    text = "{\"given\": " + std::to_string(resources.size()) + "}";
    return true;
  };
  return evaluate("a.jsonnet", program, {import, render});
}

TEST(Jsonnet, NumbersStayWhatTheyAre) {
  EXPECT_EQ(value_of("[0.1, 1.5, 3, -7, 1e-7, 9007199254740991]").text, "[\n  0.1,\n  1.5,\n  3,\n  -7,\n  1e-7,\n  9007199254740991\n]\n");
  for (const char* program : {"{a: [1, 9007199254740993]}", "{a: [1, -12345678901234567890]}", "{a: [1, 1e300]}"}) {
    const Outcome outcome = value_of(program);
    EXPECT_FALSE(outcome.ok) << program;
    EXPECT_EQ(outcome.text.find("a[1] is 2^53 or larger"), 0U) << outcome.text;
  }
}

TEST(Jsonnet, ErrorsBeginWithTheirPlace) {
  EXPECT_EQ(value_of("{\n  a: missing }").text, "a.jsonnet:2:6: Unknown variable: missing");
  EXPECT_EQ(value_of("{a: 1").text, "a.jsonnet:1:6: expected a comma before next field.");
  EXPECT_EQ(value_of("local f(x) = error 'no: ' + x;\n{ a: f('b') }").text, "a.jsonnet:1:14: no: b (from a.jsonnet:2:6)");
  EXPECT_EQ(value_of("local f(x) = f(x); f(1)").text.find("a.jsonnet:1:14: max stack frames exceeded"), 0U);
}

TEST(Jsonnet, ErrorTextOfRangesOverLines) {
  EXPECT_EQ(error_text("RUNTIME ERROR: no\n\tb:c.jsonnet:(2:8)-(3:4)\tthunk <a>\n\tDuring manifestation\t\n"), "b:c.jsonnet:2:8: no");
  EXPECT_EQ(error_text("STATIC ERROR: a: b.jsonnet:1:5-7: is: it"), "a: b.jsonnet:1:5: is: it");
  EXPECT_EQ(error_text("something else"), "something else");
}

TEST(Jsonnet, HasItsLibrary) {
  const Outcome outcome = value_of("local p = import 'pravega.libsonnet'; p.render(p.cluster.new('a'))");
  EXPECT_TRUE(outcome.ok) << outcome.text;
  EXPECT_NE(outcome.text.find("given"), std::string::npos);
}

TEST(Jsonnet, Md5) {
  EXPECT_EQ(value_of("[std.md5(''), std.md5('abc'), std.md5(std.repeat('1234567890', 8))]").text,
            "[\n  \"d41d8cd98f00b204e9800998ecf8427e\",\n  \"900150983cd24fb0d6963f7d28e17f72\",\n"
            "  \"57edf4a22be3c955ac49da2e2107b67a\"\n]\n");
}

TEST(Jsonnet, OverlaysAreFunctionsOrObjects) {
  const auto import = [](const std::string&, const std::string& name, Import& found) {
    const std::string texts[] = {"{a+: {b: 2}}", "function(o) o + {c: o.a.b}", "'text'"};
    found = {"overlay" + name, texts[std::stoul(name)]};
    return true;
  };
  const Host host = {import, nullptr};
  std::vector<std::string> results;
  // The number of maps exceeds the limit on stack frames.
  const Exchange exchange = [&](const Outcome& result) -> std::optional<std::string> {
    results.push_back(result.text);
    if (results.size() == 600) return std::nullopt;
    return R"({"a": {"d": )" + std::to_string(results.size()) + "}}";
  };
  EXPECT_TRUE(apply_overlays(R"({"a": {"b": 1, "d": 0.1}})", {"x", "it's"}, host, exchange).ok);
  ASSERT_EQ(results.size(), 600U);
  EXPECT_EQ(results.front(), R"({"a":{"b":2,"d":0.1},"c":2})");
  EXPECT_EQ(results.back(), R"({"a": {"b": 2, "d": 599}, "c": 2})");
  EXPECT_EQ(apply_overlays("{}", {"x", "y", "z"}, host, exchange).text, "z must be a function or an object, but its type is string");
}

}  // namespace
}  // namespace pravegagen::jsonnet
