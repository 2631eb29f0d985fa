#include "cli/secret_notice.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "catalog/secrets.h"
#include "cli/messages.h"
#include "text/trim.h"

namespace cli {

namespace {

// Reports mask these texts as a precaution: a script that reads a secret from a variable, /etc/passwd, and a URI without credentials.
bool only_resembles_secret(const pvg::Value& value, std::string_view key) {
  if (!value.is_string()) return false;
  const std::string& text = value.string();
  if (key == "passwd") return text.find(":x:") != std::string::npos;
  if (text.starts_with("http://") || text.starts_with("https://")) return text.find_first_of("?@") == std::string::npos;
  return (key == "command" || key == "args" || key.ends_with(".sh")) && text.find("\"$") != std::string::npos;
}

bool contains_secret(const pvg::Value& value, std::string_view key);

// An operation on an environment variable has no name, but an earlier operation tests the name.
bool patch_contains_secret(const pvg::Value& target) {
  pvg::Value tested;
  for (const pvg::Value& operation : items(at(target, "patch"))) {
    const pvg::Value* value = operation.find("value");
    if (value == nullptr) continue;
    const std::string_view path = operation.text_at("path");
    if (target.text_at("kind") == "Secret" && (path.starts_with("/data") || path.starts_with("/stringData"))) return true;
    if (operation.text_at("op") == "test") tested.set(path, *value);
    const std::size_t last = path.rfind('/') + 1;
    pvg::Value parent = pvg::Value::map({{"name", tested.text_at(pvg::concat({path.substr(0, last), "name"}))}});
    parent.set(path.substr(last), *value);
    if (contains_secret(parent, {})) return true;
  }
  return false;
}

bool contains_secret(const pvg::Value& value, std::string_view key) {
  if (key == "patches" && value.is_map()) return patch_contains_secret(value);
  if (value.is_string()) return !only_resembles_secret(value, key) && !find_secrets(value.string(), pvg::TextKind::value).empty();
  for (const pvg::Member& member : members(value)) {
    if (member.value.empty() || only_resembles_secret(member.value, member.key)) continue;
    if (is_secret_member(value, member.key) || contains_secret(member.value, member.key)) return true;
  }
  return std::ranges::any_of(items(value), [&](const pvg::Value& item) { return contains_secret(item, key); });
}

}  // namespace

void note_secrets(const pvg::Value::List& printed, const Arguments& arguments) {
  if (!contains_secret(printed, {})) return;
  const bool is_workflow = arguments.value("output") == "workflow";
  print_note(pvg::concat({"this output contains secret values, so protect it like a Secret; for a review, use '-o text'",
                          is_workflow ? ". Anyone who can read the Workflow in the cluster can read these values" : ""}));
}

}  // namespace cli
