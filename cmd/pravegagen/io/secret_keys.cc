#include "io/secret_keys.h"

#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "text/base64.h"
#include "text/kubernetes_names.h"
#include "text/utf8.h"

namespace cli {

namespace {

// Returns the existing Secrets as a list, or a null value if kubectl fails.
nlohmann::json get_secrets(const Connection& connection, const std::string& namespace_, const std::set<std::string>& names) {
  std::vector<std::string> words = {"get"};
  constexpr std::size_t kMostRequests = 50;  // kubectl sends one request for each name.
  if (names.size() > kMostRequests) {
    words.insert(words.end(), {"secrets", "--field-selector=type!=helm.sh/release.v1"});
  } else {
    for (const std::string& name : names) words.push_back("Secret/" + name);
  }
  words.insert(words.end(), {"--ignore-not-found", "-o", "json"});
  std::string output;
  const Failure failure = connection.run(namespace_, {.words = std::move(words),
                                                      .take_output = [&](std::string_view bytes) { output += bytes; },
                                                      .take_errors = [](std::string_view) {},
                                                      .deadline = std::chrono::steady_clock::now() + std::chrono::seconds(8)});
  if (failure) return {};
  if (output.empty()) return nlohmann::json::array();
  const nlohmann::json found = nlohmann::json::parse(output, nullptr, false);
  return found.is_object() ? found.value("items", nlohmann::json::array({found})) : nlohmann::json();
}

bool is_usable_password(const nlohmann::json& encoded) {
  const std::string value = pvg::decode_base64(encoded.is_string() ? encoded.get<std::string>() : "").value_or("");
  return value.find_first_not_of("\r\n") != std::string::npos && pvg::with_valid_utf8(value) == value;
}

// The document contains no value of the Secret. `secret` is nullptr if it does not exist.
std::string keys_document(const std::string& namespace_, const std::string& name, const nlohmann::json* secret) {
  nlohmann::json out = {
      {"apiVersion", "pravegagen.io/v1alpha1"}, {"kind", "SecretKeys"}, {"metadata", {{"name", name}, {"namespace", namespace_}}}};
  if (secret == nullptr) return out.dump();
  out["keys"] = nlohmann::json::array();
  const nlohmann::json data = secret->value("data", nlohmann::json::object());
  for (const auto& entry : data.items()) {
    out["keys"].push_back(entry.key());
    if (!is_usable_password(entry.value())) out["unusable"].push_back(entry.key());
  }
  return out.dump();
}

void read_secrets(const Connection& connection, const std::string& namespace_, const std::set<std::string>& names, const ReadStream& read) {
  const nlohmann::json secrets = names.empty() ? nlohmann::json() : get_secrets(connection, namespace_, names);
  if (secrets.is_null()) return;
  std::map<std::string, const nlohmann::json*> by_name;
  for (const nlohmann::json& secret : secrets) by_name.emplace(secret.at("metadata").at("name"), &secret);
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
