#include "io/data_health.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "text/trim.h"

namespace cli {

namespace {

// Prints one line for each response body. It runs inside the pod, because NetworkPolicies close the port to other clients.
constexpr const char* kQueryBookie = R"(for path in 'bookie/list_bookies?type=ro' autorecovery/list_under_replicated_ledger; do
  exec 3<>"/dev/tcp/localhost/${BK_httpServerPort:-8080}" || exit
  printf 'GET /api/v1/%s HTTP/1.0\r\n\r\n' "$path" >&3
  sed '1,/^\r$/d' <&3 | tr -d '\n'
  echo
done)";

// Prints only these settings, because the other JVM options can contain passwords.
constexpr const char* kQuerySegmentStore = R"(echo "WAIT_FOR=$WAIT_FOR"
printf '%s\n' $JAVA_TOOL_OPTIONS $JAVA_OPTS $PRAVEGA_SEGMENTSTORE_OPTS | grep -E '^-Dbookkeeper.(ensemble.size|bkEnsembleSize)=')";

// Returns the first line of kubectl's error message, or an empty string on success.
std::string query(const Connection& connection, std::vector<std::string> words, const std::string& namespace_, std::string& output) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point end = Clock::now() + std::chrono::seconds(20);
  std::string errors;
  const Failure failure = connection.run(
      namespace_,
      {std::move(words), [&](std::string_view bytes) { output += bytes; }, [&](std::string_view bytes) { errors += bytes; }, {}, end});
  if (!failure) return {};
  if (Clock::now() >= end) return "no response after 20 seconds";
  errors.resize(std::min(errors.size(), errors.find('\n')));
  return errors.empty() ? "kubectl failed" : errors;
}

// Adds the answers of one bookie to the document. Returns the problem, or an empty string on success.
std::string query_bookie(const Connection& connection, const std::string& pod, const std::string& namespace_, nlohmann::json& health) {
  std::string output;
  std::string error = query(connection, {"exec", pod, "-c", "bookie", "--", "bash", "-c", kQueryBookie}, namespace_, output);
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

nlohmann::json bookie_health(const Connection& connection, const nlohmann::json& cluster) {
  constexpr std::size_t kMostAttempts = 2;
  const std::string namespace_ = cluster.at("namespace");
  nlohmann::json health = {{"apiVersion", "pravegagen.io/v1alpha1"},
                           {"kind", "BookieHealth"},
                           {"metadata", {{"name", cluster.at("name")}, {"namespace", namespace_}}},
                           {"error", "no bookie is ready"}};
  const nlohmann::json& pods = cluster.at("status").at("members").at("ready");
  for (std::size_t i = 0; i < std::min(pods.size(), kMostAttempts); ++i) {
    const std::string pod = pods.at(i);
    const std::string error = query_bookie(connection, pod, namespace_, health);
    if (error.empty()) {
      health.erase("error");
      break;
    }
    health["error"] = "kubectl exec " + pod + ": " + error;
  }
  return health;
}

// Collects a document of the kind ServerHealth for each pod that can explain a problem. status/server_report.h reads them.
class ServerReports {
 public:
  ServerReports(const Connection& connection, const nlohmann::json& cluster)
      : connection_(connection), members_(cluster.at("status").at("members")), namespace_(cluster.at("namespace")) {}

  void add_crash_logs(const std::string& container) {
    for (const std::string pod : members_.at("unready")) {
      if (reports_.size() >= kMostPods) return;
      read(pod, "log", {"logs", pod, "-c", container, "--previous", "--tail=500"});
    }
  }

  // The ID of a bookie starts with the name of its pod.
  void add_read_only_bookies(const nlohmann::json& ids) {
    for (const std::string pod : members_.at("ready")) {
      const auto is_its_id = [&](const std::string& id) { return id.starts_with(pod + "-") || id.starts_with(pod + "."); };
      if (reports_.size() < kMostPods && std::any_of(ids.begin(), ids.end(), is_its_id)) add_disk_usage(pod, "bookie");
    }
  }

  void add_segment_stores(const std::string& cluster, const std::string& readiness) {
    const std::string container = "pravega-segmentstore";
    for (const std::string pod : members_.at(readiness)) {
      if (pod.starts_with(cluster + "-pravega-controller-")) continue;
      if (reports_.empty()) {
        add_disk_usage(pod, container);
        read(pod, "settings", {"exec", pod, "-c", container, "--", "sh", "-c", kQuerySegmentStore});
      }
      // The segment store tries to start a missing container every 10 seconds, so this period contains three attempts.
      std::string log;
      const std::string error = query(connection_, {"logs", pod, "-c", container, "--since=35s"}, namespace_, log);
      if (readiness == "ready") report(pod)["error"] = error;
      std::string lines;
      for (const std::string_view line : pvg::split(log, '\n')) {
        if (std::min(line.find("ZKSegmentContainerMonitor"), line.find("CacheFullException")) != std::string_view::npos)
          lines.append(line).append("\n");
      }
      report(pod)["log"] = lines;
    }
  }

  [[nodiscard]] const std::map<std::string, nlohmann::json>& by_pod() const { return reports_; }

 private:
  static constexpr std::size_t kMostPods = 20;

  nlohmann::json& report(const std::string& pod) {
    const nlohmann::json empty = {
        {"apiVersion", "pravegagen.io/v1alpha1"}, {"kind", "ServerHealth"}, {"metadata", {{"name", pod}, {"namespace", namespace_}}}};
    return reports_.emplace(pod, empty).first->second;
  }

  // A failure is ignored, because these answers only add detail to a finding.
  void read(const std::string& pod, const char* key, std::vector<std::string> words) {
    std::string output;
    query(connection_, std::move(words), namespace_, output);
    report(pod)[key] = output;
  }

  void add_disk_usage(const std::string& pod, const std::string& container) {
    read(pod, "diskUsage", {"exec", pod, "-c", container, "--", "df", "-Pa"});
  }

  const Connection& connection_;
  const nlohmann::json& members_;
  std::string namespace_;
  std::map<std::string, nlohmann::json> reports_;
};

}  // namespace

void read_data_health(const Connection& connection, std::string_view status, const ReadStream& read) {
  const auto read_all = [&](const std::string& stream, const std::string& text) {
    read(stream, text);
    read(stream, {});
  };
  const nlohmann::json clusters = nlohmann::json::parse(status, nullptr, false);
  if (!clusters.is_object()) return;
  std::set<std::pair<std::string, std::string>> event_queries;
  for (const nlohmann::json& cluster : clusters.at("clusters")) {
    for (const nlohmann::json& finding : cluster.at("findings")) {
      const std::string reason = finding.at("reason");
      const std::string namespace_ = cluster.at("namespace");
      if (reason == "Unbound" || reason == "ExpansionPending")
        event_queries.emplace(namespace_, "involvedObject.kind=PersistentVolumeClaim");
      if (reason == "NotReady" && finding.value("object", "").starts_with("Pod/"))
        event_queries.emplace(namespace_, "involvedObject.kind=Pod,type=Warning");
      if (reason == "Scaling" || reason == "Running") event_queries.emplace(namespace_, "reason=FailedCreate");
    }
    const auto read_json = [&](const nlohmann::json& document) {
      read_all("servers", document.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
    };
    ServerReports reports(connection, cluster);
    if (cluster.at("kind") == "BookkeeperCluster") {
      const nlohmann::json health = bookie_health(connection, cluster);
      read_json(health);
      reports.add_crash_logs("bookie");
      reports.add_read_only_bookies(health.value("readOnlyBookies", nlohmann::json::array()));
    } else if (cluster.at("kind") == "ZookeeperCluster") {
      reports.add_crash_logs("zookeeper");
    } else {
      for (const char* readiness : {"ready", "unready"}) reports.add_segment_stores(cluster.at("name"), readiness);
    }
    for (const auto& entry : reports.by_pod()) read_json(entry.second);
  }
  for (const auto& [namespace_, selector] : event_queries) {
    std::string events;
    const std::string error = query(connection, {"get", "events", "--field-selector=" + selector, "-o", "json"}, namespace_, events);
    if (error.empty()) read_all("events", events);
  }
}

}  // namespace cli
