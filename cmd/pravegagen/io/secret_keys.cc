#include "io/secret_keys.h"

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "io/try_get.h"
#include "text/base64.h"
#include "text/kubernetes_names.h"
#include "text/utf8.h"

namespace cli {

namespace {

// Returns the existing Secrets, or nothing if kubectl fails or its reply is invalid.
std::optional<std::vector<pvg::ComparedObject>> get_secrets(const Connection& connection, const std::string& namespace_,
                                                            const std::set<std::string>& names) {
  constexpr std::size_t kMostRequests = 50;  // kubectl sends one request for each name.
  if (names.size() > kMostRequests) return try_get(connection, namespace_, {"secrets", "--field-selector=type!=helm.sh/release.v1"});
  std::vector<std::string> words;
  for (const std::string& name : names) words.push_back("Secret/" + name);
  words.emplace_back("--ignore-not-found");
  return try_get(connection, namespace_, std::move(words));
}

bool is_usable_password(std::string_view encoded) {
  const std::string value = pvg::decode_base64(encoded).value_or("");
  return value.find_first_not_of("\r\n") != std::string::npos && pvg::with_valid_utf8(value) == value;
}

// The document contains no value of the Secret. `secret` is nullptr if it does not exist.
std::string keys_document(const std::string& namespace_, const std::string& name, const pvg::Value* secret) {
  nlohmann::json out = {
      {"apiVersion", "pravegagen.io/v1alpha1"}, {"kind", "SecretKeys"}, {"metadata", {{"name", name}, {"namespace", namespace_}}}};
  if (secret == nullptr) return out.dump();
  out["keys"] = nlohmann::json::array();
  for (const pvg::Member& entry : members(at(*secret, "data"))) {
    out["keys"].push_back(entry.key);
    if (!entry.value.is_string() || !is_usable_password(entry.value.string())) out["unusable"].push_back(entry.key);
  }
  return out.dump();
}

void read_secrets(const Connection& connection, const std::string& namespace_, const std::set<std::string>& names, const ReadStream& read) {
  const auto secrets = names.empty() ? std::nullopt : get_secrets(connection, namespace_, names);
  if (!secrets) return;
  std::map<std::string, const pvg::Value*> by_name;
  for (const pvg::ComparedObject& secret : *secrets) by_name.emplace(secret.name, &secret.tree);
  for (const std::string& name : names) read("secrets", keys_document(namespace_, name, by_name[name]));
  read("secrets", {});
}

}  // namespace

// The passwords have a request of their own, because a user can lack the permission to read only those.
void read_secret_keys(const Connection& connection, const pvg::ObservedObjects& objects, const ReadStream& read) {
  std::map<std::string, std::set<std::string>> required;
  std::map<std::string, std::set<std::string>> passwords;
  for (const auto& [key, object] : objects) {
    if (!object.workload) continue;
    for (const pvg::effective::SecretReference& reference : object.workload->secrets) {
      if (pvg::dns_subdomain_problem(reference.secret)) continue;
      if (!reference.is_optional) required[object.cluster.namespace_].insert(reference.secret);
      if (!reference.user.empty()) passwords[object.cluster.namespace_].insert(reference.secret);
    }
  }
  for (const auto& [namespace_, names] : required) {
    read_secrets(connection, namespace_, names, read);
    for (const std::string& name : names) passwords[namespace_].erase(name);
  }
  for (const auto& [namespace_, names] : passwords) read_secrets(connection, namespace_, names, read);
}

}  // namespace cli
