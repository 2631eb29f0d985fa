#include "io/data_health.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "io/kubectl.h"
#include "status/server_report.h"
#include "value/json_writer.h"

namespace cli {

namespace {

// Prints only these settings, because the other JVM options can contain passwords.
constexpr const char* kQuerySegmentStore = R"(echo "WAIT_FOR=$WAIT_FOR"
printf '%s\n' $JAVA_TOOL_OPTIONS $JAVA_OPTS $PRAVEGA_SEGMENTSTORE_OPTS | grep -E '^-Dbookkeeper.(ensemble.size|bkEnsembleSize)=')";

pvg::health::Reply run_query(const Connection& connection, const std::string& namespace_, std::vector<std::string> words,
                             const pvg::health::Query& query) {
  std::string output;
  std::string errors;
  const Failure failure = connection.run(namespace_, {std::move(words),
                                                      [&](std::string_view bytes) { output += bytes; },
                                                      [&](std::string_view bytes) { errors += bytes; },
                                                      {},
                                                      std::chrono::steady_clock::now() + kQueryLimit});
  return query_reply(query, failure, std::move(output), errors);
}

// A failure is ignored, because these answers only add detail to a finding.
std::string read_detail(const Connection& connection, const std::string& namespace_, std::vector<std::string> words) {
  const pvg::health::Query unfiltered{{}, {}, words};
  return run_query(connection, namespace_, std::move(words), unfiltered).output;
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

  // Returns the states of the ready pods whose name does not have the prefix.
  [[nodiscard]] pvg::health::Health ask(pvg::Component component, const std::string& other_prefix) const {
    std::vector<pvg::health::Server> servers;
    for (const std::string pod : members_.at("ready")) {
      if (!pod.starts_with(other_prefix)) servers.push_back({pod});
    }
    return ask_servers(component, std::move(servers),
                       [&](const pvg::health::Query& query) { return run_query(connection_, namespace_, query_words(query), query); });
  }

  void add_read_only_bookies(const pvg::health::Health& health) {
    for (const pvg::health::Server& bookie : health.servers) {
      if (reports_.size() < kMostPods && bookie.state == pvg::health::State::read_only) add_disk_usage(bookie.pod, "bookie");
    }
  }

  void add_segment_stores(const std::string& other_prefix, const std::string& readiness) {
    const std::string container = "pravega-segmentstore";
    for (const std::string pod : members_.at(readiness)) {
      if (pod.starts_with(other_prefix)) continue;
      if (reports_.empty()) {
        add_disk_usage(pod, container);
        read(pod, "settings", {"exec", pod, "-c", container, "--", "sh", "-c", kQuerySegmentStore});
      }
      const pvg::health::Query log{pod, container};
      if (readiness == "unready") report(pod)["log"] = run_query(connection_, namespace_, query_words(log), log).output;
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

  void read(const std::string& pod, const char* key, std::vector<std::string> words) {
    report(pod)[key] = read_detail(connection_, namespace_, std::move(words));
  }

  void add_disk_usage(const std::string& pod, const std::string& container) {
    std::string table;
    const Failure failure = connection_.run(namespace_, {{"exec", pod, "-c", container, "--", "df", "-Pa"},
                                                         [&](std::string_view bytes) { table += bytes; },
                                                         [](std::string_view /*ignored*/) {},
                                                         {},
                                                         std::chrono::steady_clock::now() + kQueryLimit});
    report(pod)["diskUsage"] = table;
    // With a hard NFS mount, `df` waits until the server responds.
    if (failure == kKubectlTimedOut) report(pod)["diskTimeout"] = true;
  }

  const Connection& connection_;
  const nlohmann::json& members_;
  std::string namespace_;
  std::map<std::string, nlohmann::json> reports_;
};

}  // namespace

std::vector<std::string> query_words(const pvg::health::Query& query) {
  std::vector<std::string> words = {query.command.empty() ? "logs" : "exec", query.pod, "-c", std::string(query.container)};
  words.push_back(query.command.empty() ? "--since=" + std::to_string(pvg::health::kLogSeconds) + "s" : "--");
  words.insert(words.end(), query.command.begin(), query.command.end());
  return words;
}

pvg::health::Reply query_reply(const pvg::health::Query& query, const Failure& failure, std::string output, std::string_view errors) {
  if (!failure) return {query.command.empty() ? pvg::health::relevant_lines(output) : std::move(output)};
  const std::string_view first = errors.substr(0, errors.find('\n'));
  return {std::move(output), *failure == kKubectlTimedOut ? "no response after 20 seconds"
                             : first.empty()              ? "kubectl failed"
                                                          : std::string(first)};
}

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
    const pvg::ClusterName name{cluster.at("kind"), cluster.at("namespace"), cluster.at("name")};
    const std::string controllers = name.name + "-pravega-controller-";
    const pvg::Component component = pvg::queried_component(name);
    const pvg::health::Health health = reports.ask(component, controllers);
    for (const pvg::Value& document : health_documents(name, health)) read_all("servers", compact_json(document));
    if (component == pvg::Component::segment_store) {
      for (const char* readiness : {"ready", "unready"}) reports.add_segment_stores(controllers, readiness);
    } else {
      reports.add_crash_logs(component == pvg::Component::bookie ? "bookie" : "zookeeper");
      reports.add_read_only_bookies(health);
    }
    for (const auto& entry : reports.by_pod()) read_json(entry.second);
  }
  for (const auto& [namespace_, selector] : event_queries) {
    const std::vector<std::string> words = {"get", "events", "--field-selector=" + selector, "-o", "json"};
    const pvg::health::Reply events = run_query(connection, namespace_, words, {{}, {}, words});
    if (events.error.empty()) read_all("events", events.output);
  }
}

}  // namespace cli
