#include "status/needed_secrets.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "compare/object_shapes.h"
#include "text/trim.h"

namespace pvg {

namespace {

using SecretReferences = std::vector<const effective::SecretReference*>;

SecretReferences references_to(const std::string& secret, const ObservedWorkload& workload) {
  SecretReferences out;
  for (auto one = workload.secrets.lower_bound({secret}); one != workload.secrets.end() && one->secret == secret; ++one)
    out.push_back(&*one);
  return out;
}

// Returns an empty text if the key has a usable value.
std::string password_problem(const ComparedObject& secret, const std::string& key) {
  const auto is_in = [&](std::string_view list) { return std::ranges::count(items(at(secret.tree, list)), Value(key)) > 0; };
  if (!at(secret.tree, "keys").is_list()) return concat({"Secret ", secret.name, " does not exist"});
  if (!key.empty() && !is_in("keys")) return concat({"Secret ", secret.name, " lacks the key ", key});
  return is_in("unusable") ? concat({"the key ", key, " of Secret ", secret.name, " is empty or not UTF-8"}) : "";
}

void check_passwords(const ComparedObject& secret, ObservedObject& workload) {
  const SecretReferences references = references_to(secret.name, *workload.workload);
  for (const effective::SecretReference* password : references) {
    const std::string problem = password->user.empty() ? "" : password_problem(secret, password->key);
    if (problem.empty()) continue;
    if (password->user == effective::kUsersOfFile) {
      // Pravega also accepts a password file that is empty or has another encoding.
      if (std::ranges::count(items(at(secret.tree, "unusable")), Value(password->key)) > 0) continue;
      workload.troubles.push_back({Weight::blocks, Reason::user_disabled, "the users of the password file cannot log in: " + problem});
      continue;
    }
    // Only the servers' own password is also required for the start of a pod.
    const bool is_of_servers =
        std::ranges::any_of(references, [&](const auto* one) { return !one->is_optional && one->key == password->key; });
    const std::string_view consequence = is_of_servers ? ", so the servers cannot scale streams or write watermarks" : "";
    workload.troubles.push_back({is_of_servers ? Weight::blocks : Weight::note, Reason::user_disabled,
                                 concat({"user ", password->user, " cannot log in", consequence, ": ", problem})});
  }
}

void check_secret(const ComparedObject& secret, ObservedObject& workload) {
  const Value& keys = at(secret.tree, "keys");
  const auto has = [&](const std::string& key) { return std::ranges::count(items(keys), Value(key)) > 0; };
  bool is_needed = false;
  std::set<std::string> missing;
  for (const effective::SecretReference* reference : references_to(secret.name, *workload.workload)) {
    if (reference->is_optional) continue;
    is_needed = true;
    if (!reference->key.empty() && !has(reference->key) && !has(reference->alternative)) missing.insert(reference->key);
  }
  if (!is_needed || (keys.is_list() && missing.empty())) return;
  const std::string list = concat({missing.size() == 1 ? "the key " : "the keys ", join({missing.begin(), missing.end()}, ", ")});
  const bool is_issued = !keys.is_list() && missing.contains("tls.crt");
  std::string message =
      concat({"Secret ", secret.name, keys.is_list() ? " lacks " + list : " does not exist", ", so no new pod can start"});
  if (is_issued) {
    message += "; if cert-manager does not create it, run `kubectl describe certificates` and check the issuer";
  } else if (!keys.is_list() && !missing.empty()) {
    message += "; create it with " + list;
  }
  const ObservedWorkload& pods = *workload.workload;
  const bool is_complete = pods.ready >= pods.wanted && pods.ready >= pods.current;
  const Weight weight = is_complete ? Weight::note : is_issued ? Weight::waits : Weight::blocks;
  workload.troubles.push_back({weight, Reason::secret_missing, std::move(message)});
}

}  // namespace

bool observe_secret_keys(const ComparedObject& document, ObservedObjects& objects) {
  if (document.kind != "SecretKeys" || api_group(document.api_version) != "pravegagen.io") return false;
  for (auto& [key, object] : objects) {
    if (!object.workload || object.cluster.namespace_ != document.namespace_) continue;
    check_secret(document, object);
    check_passwords(document, object);
  }
  return true;
}

}  // namespace pvg
