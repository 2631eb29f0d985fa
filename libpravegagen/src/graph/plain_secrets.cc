#include "graph/plain_secrets.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/credentials.h"
#include "graph/write_node.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kWaiverHint = "; if the value is not secret, waive PVG1532";
constexpr std::string_view kEcsCure =
    "remove the credentials from the URI, and set ecs.credentials to the name of a Secret that has the keys ACCESS_KEY_ID and SECRET_KEY";

struct PlainSecret {
  FieldPath path;
  std::string variable;  // The property, variable or flag whose value is or contains the secret.
  std::string name;
  std::string value;
  bool is_entire_value = false;  // Otherwise, it is part of a longer text.
};

// Returns the name of an annotation or label without its prefix. The name is empty if the key only describes or locates a secret, as
// checksum/password and vault.hashicorp.com/agent-inject-secret-password do.
std::string_view unqualified(std::string_view key) {
  const std::size_t slash = key.rfind('/');
  if (slash == std::string_view::npos) return key;
  const std::string_view prefix = key.substr(0, slash);
  const bool is_digest = prefix.starts_with("checksum") || has_one_ending(prefix, {"checksum", "hash"});
  return is_digest || prefix.starts_with("vault.") ? std::string_view() : key.substr(slash + 1);
}

class CredentialSearch {
 public:
  // The secrets among the members of the maps in `moved` go into the generated Secret.
  explicit CredentialSearch(std::vector<const Value*> moved = {}) : moved_(std::move(moved)) {}

  std::vector<PlainSecret> in_member(const Value& root, std::string_view key) {
    path_ = {std::string(key)};
    visit(at(root, key), {});
    return std::exchange(found_, {});
  }

 private:
  // `name` is the property, variable or flag that has this value.
  void visit(const Value& value, std::string_view name) {
    if (value.is_string()) return visit_text(value.string(), name);
    if (value.kind() == Kind::integer && has_credential_ending(name)) return visit_text(compact_json(value), name);
    const bool moves_secrets = std::ranges::count(moved_, &value) > 0;
    for (const Member& member : members(value)) {
      if (moves_secrets && member.value.is_string() && is_inline_secret(member.key, member.value.string())) continue;
      path_.emplace_back(member.key);
      visit(member.value, member.key == "value" ? value.text_at("name") : unqualified(member.key));
      path_.pop_back();
    }
    std::string_view flag;
    for (std::size_t i = 0; i < items(value).size(); ++i) {
      const Value& item = items(value)[i];
      const std::string_view text = item.is_string() ? std::string_view(item.string()) : std::string_view();
      path_.emplace_back(i);
      visit(item, text.starts_with('-') ? std::string_view() : flag);
      path_.pop_back();
      flag = text.starts_with("--") && text.find_first_of("= ") == std::string_view::npos ? text : std::string_view();
    }
  }

  void visit_text(std::string_view text, std::string_view name) {
    const bool is_user_database = name == "passwd" && text.find(":x:") != std::string_view::npos;
    if (!name.empty() && !is_user_database && is_credential(name, text)) {
      found_.push_back({FieldPath(path_), std::string(name), std::string(name), std::string(text), true});
      return;
    }
    for (const SecretInText& part : find_credentials(text))
      found_.push_back({FieldPath(path_), std::string(name), std::string(part.name), std::string(part.value)});
  }

  std::vector<const Value*> moved_;
  std::vector<PathPart> path_;
  std::vector<PlainSecret> found_;
};

bool is_under(const FieldPath& path, std::string_view key) { return std::ranges::count(path.parts(), PathPart(std::string(key))) > 0; }

std::string storage_cure(const PlainSecret& secret) {
  if (is_under(secret.path, "ecs") || secret.variable.starts_with("EXTENDEDS3_")) return std::string(kEcsCure);
  if (is_under(secret.path, "env")) return "set this variable with valueFrom.secretKeyRef in spec.pravega.segmentStoreContainerEnv instead";
  return "remove the credentials from this value; for S3, Azure and GCP, set credentialsSecret to the name of a Secret that contains them";
}

std::string cure_for(const PlainSecret& secret, std::string_view kind) {
  const auto is_in = [&](std::string_view field) { return is_under(secret.path, field); };
  const bool is_pravega = kind == "PravegaCluster";
  const bool is_jvm_list = is_in("controllerjvmOptions") || is_in("segmentStoreJVMOptions");
  const std::string key = secret.is_entire_value ? secret.name : "KEY";
  const bool is_jvm_option = secret.name.starts_with("-D");
  if (is_jvm_list && is_jvm_option && is_inline_secret(secret.name.substr(2), secret.value)) {
    return "move this property to spec.pravega.options, whose secrets are rendered into a Secret";
  }
  if (is_pravega && (is_jvm_list || is_in("options"))) {
    return "write ${NAME} instead of the secret, and set the variable NAME with valueFrom.secretKeyRef in spec.pravega.controllerEnvVars "
           "and spec.pravega.segmentStoreContainerEnv";
  }
  if (is_in("longtermStorage")) return storage_cure(secret);
  if (is_in("additionalConfig")) {
    return concat({"store the line -Dzookeeper.", key,
                   "= with the value in a Secret, mount that file, and add @FILE to the variable SERVER_JVMFLAGS in spec.pod.env"});
  }
  if (is_jvm_option || is_in("jvmOptions")) {
    return "store this JVM option in a Secret, mount that file with the pod template, and write @FILE instead of the option";
  }
  // The servers log these variables at each start, even if the value comes from a Secret.
  if ((kind == "BookkeeperCluster" && is_in("options")) || secret.variable.starts_with("BK_")) {
    return "remove this setting, because a bookie also writes it to its log; for TLS, use spec.tls, whose passwords are files";
  }
  if (secret.variable.starts_with("EXTENDEDS3_")) return std::string(kEcsCure);
  if (kind == "ConfigMap") return "store the value in a Secret, and set this variable with valueFrom.secretKeyRef in the pod template";
  if (is_in("value")) return "store the value in a Secret, and replace `value` with valueFrom.secretKeyRef";
  return "store the value in a Secret, and pass it to the container as a volume or with valueFrom.secretKeyRef";
}

void report_plain_secrets(const Document& document, const std::vector<PlainSecret>& secrets, Diagnostics& diagnostics) {
  for (const PlainSecret& secret : secrets) {
    Diagnostic error =
        diagnostic_at(document, Severity::error, Code::exposed_secret, secret.path,
                      "this secret would be in plain text in a ConfigMap or a workload, which more users can read than a Secret",
                      concat({cure_for(secret, document.root.text_at("kind")), kWaiverHint}));
    error.secret = true;
    diagnostics.add(std::move(error));
  }
}

std::vector<PlainSecret> plain_secrets_in(const Node& node) {
  std::vector<PlainSecret> out;
  if (kube::kind(node.object) == "Secret") return out;
  const Value tree = tree_of(node);
  for (const Member& member : members(tree)) {
    for (PlainSecret& secret : CredentialSearch().in_member(tree, member.key)) out.push_back(std::move(secret));
  }
  return out;
}

}  // namespace

void check_plain_secrets(const Program& program, const Document* config, Diagnostics& diagnostics) {
  std::set<std::pair<std::string_view, std::string_view>> named_maps;
  for_each_resource(program, [&](const auto& resource) {
    const Value& root = resource.document->root;
    const Value& pravega = at(root, {"spec", "pravega"});
    const Value& custom = at(pravega, {"longtermStorage", "custom"});
    CredentialSearch search({&at(pravega, "options"), &at(custom, "options"), &at(custom, "env")});
    report_plain_secrets(*resource.document, search.in_member(root, "spec"), diagnostics);
    for (const std::string_view name : {at(root, "spec").text_at("envVars"), pravega.text_at("segmentStoreEnvVars")})
      named_maps.emplace(resource.namespace_, trim(name));
  });
  for (const InputConfigMap& map : program.config_maps) {
    if (map.made_up || !named_maps.contains({map.namespace_, map.name})) continue;
    report_plain_secrets(*map.document, CredentialSearch().in_member(map.document->root, "data"), diagnostics);
  }
  if (config != nullptr) report_plain_secrets(*config, CredentialSearch().in_member(config->root, "spec"), diagnostics);
}

void check_secrets_of_overlays(const Graph& graph, const Graph& before_overlays, Diagnostics& diagnostics) {
  std::vector<std::pair<const Node*, PlainSecret>> found;
  for (const Node& node : graph.nodes) {
    if (node.overlaid.is_null()) continue;
    for (PlainSecret& secret : plain_secrets_in(node)) found.emplace_back(&node, std::move(secret));
  }
  if (found.empty()) return;
  std::set<std::pair<std::string, std::string>> from_input;
  for (const Node& node : before_overlays.nodes) {
    for (const PlainSecret& secret : plain_secrets_in(node)) from_input.emplace(secret.name, secret.value);
  }
  for (const auto& [node, secret] : found) {
    if (from_input.contains({secret.name, secret.value})) continue;
    Diagnostic error{Code::exposed_secret, Severity::error, {}, {}, {}, {}, {}, false};
    if (node->overlaid_by != nullptr) error = diagnostic_at(*node->overlaid_by, error.severity, error.code, {"spec", "overlays"}, {});
    error.message = concat(
        {"an overlay puts a secret into ", secret.path.text(), " of ", node_title(*node), ", which more users can read than a Secret"});
    error.hint = concat({"store the value in a Secret, and let the overlay add a volume or valueFrom.secretKeyRef for it", kWaiverHint});
    diagnostics.add(std::move(error));
  }
}

}  // namespace pvg
