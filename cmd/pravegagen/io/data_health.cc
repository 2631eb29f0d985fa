#include "io/data_health.h"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "io/kubectl.h"

namespace cli {

namespace {

// Prints one line for each response body. It runs inside the pod, because NetworkPolicies close the port to other clients.
constexpr const char* kQueryBookie = R"(for path in 'bookie/list_bookies?type=ro' autorecovery/list_under_replicated_ledger; do
  exec 3<>"/dev/tcp/localhost/${BK_httpServerPort:-8080}" || exit
  printf 'GET /api/v1/%s HTTP/1.0\r\n\r\n' "$path" >&3
  sed '1,/^\r$/d' <&3 | tr -d '\n'
  echo
done)";

// Returns the first line of kubectl's error message, or an empty string on success.
std::string query(std::vector<std::string> words, const std::string& namespace_, std::string& output) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point end = Clock::now() + std::chrono::seconds(20);
  if (!namespace_.empty()) words.insert(words.begin() + 1, {"-n", namespace_});
  std::string errors;
  const Failure failure = run_kubectl({std::move(words),
                                       [&](std::string_view bytes) { output += bytes; },
                                       [&](std::string_view bytes) { errors += bytes; },
                                       {},
                                       [&] { return Clock::now() < end; }});
  if (!failure) return {};
  if (Clock::now() >= end) return "no response after 20 seconds";
  errors.resize(std::min(errors.size(), errors.find('\n')));
  return errors.empty() ? "kubectl failed" : errors;
}

// Adds the answers of one bookie to the document. Returns the problem, or an empty string on success.
std::string query_bookie(const std::string& pod, const std::string& namespace_, nlohmann::json& health) {
  std::string output;
  std::string error = query({"exec", pod, "-c", "bookie", "--", "bash", "-c", kQueryBookie}, namespace_, output);
  if (!error.empty()) return error;
  const std::size_t line_end = std::min(output.size(), output.find('\n'));
  const nlohmann::json bookies = nlohmann::json::parse(output.substr(0, line_end), nullptr, false);
  const std::string second = output.substr(std::min(output.size(), line_end + 1));
  // BookKeeper uses the status 404 both for an empty list and for an error, so only this text identifies the empty list.
  const nlohmann::json ledgers =
      second.starts_with("No under replicated ledgers found") ? nlohmann::json::array() : nlohmann::json::parse(second, nullptr, false);
  if (!bookies.is_object() || !ledgers.is_array()) return "unexpected response from the HTTP server of the bookie";
  health["readOnlyBookies"] = nlohmann::json::array();
  for (const auto& bookie : bookies.items()) health["readOnlyBookies"].push_back(bookie.key());
  health["underReplicatedLedgers"] = ledgers.size();
  return {};
}

nlohmann::json bookie_health(const nlohmann::json& cluster) {
  constexpr std::size_t kMostAttempts = 2;
  const std::string namespace_ = cluster.at("namespace");
  nlohmann::json health = {{"apiVersion", "pravegagen.io/v1alpha1"},
                           {"kind", "BookieHealth"},
                           {"metadata", {{"name", cluster.at("name")}, {"namespace", namespace_}}},
                           {"error", "no bookie is ready"}};
  const nlohmann::json& pods = cluster.at("status").at("members").at("ready");
  for (std::size_t i = 0; i < std::min(pods.size(), kMostAttempts); ++i) {
    const std::string pod = pods.at(i);
    const std::string error = query_bookie(pod, namespace_, health);
    if (error.empty()) {
      health.erase("error");
      break;
    }
    health["error"] = "kubectl exec " + pod + ": " + error;
  }
  return health;
}

}  // namespace

void read_data_health(std::string_view status, const ReadStream& read) {
  const auto read_all = [&](const std::string& stream, const std::string& text) {
    read(stream, text);
    read(stream, {});
  };
  const nlohmann::json clusters = nlohmann::json::parse(status, nullptr, false);
  if (!clusters.is_object()) return;
  std::set<std::string> with_unbound_claims;
  for (const nlohmann::json& cluster : clusters.at("clusters")) {
    for (const nlohmann::json& finding : cluster.at("findings")) {
      if (finding.at("reason") == "Unbound") with_unbound_claims.insert(cluster.at("namespace").get<std::string>());
    }
    if (cluster.at("kind") != "BookkeeperCluster") continue;
    read_all("bookies", bookie_health(cluster).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  for (const std::string& namespace_ : with_unbound_claims) {
    std::string events;
    const std::string error =
        query({"get", "events", "--field-selector=involvedObject.kind=PersistentVolumeClaim", "-o", "json"}, namespace_, events);
    if (error.empty()) read_all("events", events);
  }
}

}  // namespace cli
