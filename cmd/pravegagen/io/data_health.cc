#include "io/data_health.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "io/kubectl.h"
#include "io/platform.h"
#include "live/reason.h"
#include "status/certificate_expiry.h"
#include "status/server_report.h"
#include "value/json_writer.h"

namespace cli {

namespace {

using pvg::Reason;

// Prints only these settings, because the other JVM options can contain passwords.
constexpr const char* kQuerySegmentStore = R"(echo "WAIT_FOR=$WAIT_FOR"
printf '%s\n' $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $JAVA_OPTS $PRAVEGA_SEGMENTSTORE_OPTS $_JAVA_OPTIONS |
  tr -d "\"'" | grep -E '^-Dbookkeeper.(ensemble.size|bkEnsembleSize)=')";

// kubectl hangs if the node of the pod is lost. The clusters are queried in parallel, so these limits bound the whole command.
constexpr std::chrono::seconds kTimePerCall(8);
constexpr int kTimeoutsPerCluster = 3;
constexpr std::size_t kMostThreads = 12;

pvg::ReportedReason finding_reason(const nlohmann::json& finding) { return pvg::ReportedReason(finding.value("reason", "")); }

// Runs the calls for one cluster, and gives up on it after too many timeouts. Calls that hang at the same time count as one timeout.
class LimitedCalls {
 public:
  LimitedCalls(const Connection& connection, std::string namespace_) : connection_(connection), namespace_(std::move(namespace_)) {}

  struct Result {
    Failure failure;
    std::string output = {};
    std::string errors = {};
  };

  Result run(std::vector<std::string> words) {
    int earlier = timeouts_;
    if (earlier >= kTimeoutsPerCluster) return {kKubectlFailed, {}, "skipped, because several other pods have not responded"};
    Result out;
    out.failure = connection_.run(namespace_, {.words = std::move(words),
                                               .take_output = [&](std::string_view bytes) { out.output += bytes; },
                                               .take_errors = [&](std::string_view bytes) { out.errors += bytes; },
                                               .deadline = std::chrono::steady_clock::now() + kTimePerCall});
    if (out.failure == kKubectlTimedOut) timeouts_.compare_exchange_strong(earlier, earlier + 1);
    return out;
  }

 private:
  const Connection& connection_;
  std::string namespace_;
  std::atomic<int> timeouts_ = 0;
};

// Collects a document of the kind ServerHealth for each pod that can explain a problem. status/server_report.h reads them.
class ServerReports {
 public:
  ServerReports(const Connection& connection, const nlohmann::json& cluster)
      : calls_(connection, cluster.at("namespace")), members_(cluster.at("status").at("members")), namespace_(cluster.at("namespace")) {}

  void add_crash_logs(const std::string& container) {
    for (const std::string pod : members_.at("unready")) {
      if (reports_.size() >= kMostPods) return;
      read(pod, "log", {"logs", pod, "-c", container, "--previous", "--tail=500"});
    }
  }

  // Any container can fail to execute, including an init container and that of a Job. kubectl skips those that have not started.
  void add_last_lines(const nlohmann::json& findings) {
    constexpr std::string_view kPod = "Pod/";
    std::set<std::string> pods;
    for (const nlohmann::json& finding : findings) {
      const std::string object = finding.value("object", "");
      const bool has_failed = finding_reason(finding).is_one_of({Reason::crash_loop_back_off, Reason::error});
      if (has_failed && object.starts_with(kPod) && pods.size() < kMostPods) pods.insert(object.substr(kPod.size()));
    }
    for (const std::string& pod : pods) read(pod, "lastLines", {"logs", pod, "--all-containers", "--ignore-errors", "--tail=1"});
  }

  // The log of a segment store also explains why its pod is not ready.
  [[nodiscard]] std::vector<std::string> queried_pods(pvg::Component component, const std::string& controllers) const {
    std::vector<std::string> out;
    for (const std::string pod : members_.at("ready")) out.push_back(pod);
    if (component != pvg::Component::segment_store) return out;
    for (const std::string pod : members_.at("unready")) out.push_back(pod);
    std::erase_if(out, [&](const std::string& pod) { return pod.starts_with(controllers); });
    return out;
  }

  // Each round sends the queries that have no reply yet in parallel.
  [[nodiscard]] pvg::health::Health ask(pvg::Component component, const std::vector<std::string>& pods) {
    std::vector<pvg::health::Server> servers;
    for (const std::string& pod : pods) servers.push_back({pod});
    std::map<std::vector<std::string>, pvg::health::Reply> replies;
    while (true) {
      std::vector<pvg::health::Query> pending;
      pvg::health::Health health = ask_servers(component, servers, [&](const pvg::health::Query& query) {
        const auto [reply, is_new] = replies.emplace(query_words(query), pvg::health::Reply{.is_pending = true});
        if (is_new) pending.push_back(query);
        return reply->second;
      });
      if (pending.empty()) return health;
      for_each_number(pending.size(), kMostThreads, [&](std::size_t i) {
        LimitedCalls::Result result = calls_.run(query_words(pending[i]));
        replies.at(query_words(pending[i])) = query_reply(pending[i], result.failure, std::move(result.output), result.errors);
      });
    }
  }

  void add_read_only_bookies(const pvg::health::Health& health) {
    for (const pvg::health::Server& bookie : health.servers) {
      if (reports_.size() < kMostPods && bookie.state == pvg::health::State::read_only) add_disk_usage(bookie.pod, "bookie");
    }
  }

  // All segment stores have the same settings and the same long-term storage.
  void add_segment_store(const std::string& pod) {
    const std::string container = "pravega-segmentstore";
    add_disk_usage(pod, container);
    read(pod, "settings", {"exec", pod, "-c", container, "--", "sh", "-c", kQuerySegmentStore});
  }

  // The pods of a component mount the same Secret. A server that has just answered is on a reachable node.
  void add_certificates(const std::string& container, const pvg::health::Health& health, const std::string& prefix) {
    const auto serving = std::ranges::find(health.servers, pvg::health::State::serving, &pvg::health::Server::state);
    const std::string pod = serving == health.servers.end() ? first_pod(prefix) : serving->pod;
    if (!pod.empty()) read(pod, "certificates", {"exec", pod, "-c", container, "--", "sh", "-c", std::string(pvg::certificate_query())});
  }

  // The pods of a component have the same image.
  void add_missing_patches(std::string_view container, const std::string& prefix) {
    const std::string pod = first_pod(prefix);
    if (pod.empty()) return;
    const pvg::health::Query query = pvg::missing_patches_query(pod, container);
    report(pod)["patches"] = relevant_lines(calls_.run(query_words(query)).output, query);
  }

  [[nodiscard]] const std::map<std::string, nlohmann::json>& by_pod() const { return reports_; }

 private:
  static constexpr std::size_t kMostPods = 20;

  // An expired certificate can be the reason why no pod is ready.
  [[nodiscard]] std::string first_pod(const std::string& prefix) const {
    for (const char* list : {"ready", "unready"}) {
      for (const std::string pod : members_.at(list)) {
        if (pod.starts_with(prefix)) return pod;
      }
    }
    return {};
  }

  nlohmann::json& report(const std::string& pod) {
    const nlohmann::json empty = {
        {"apiVersion", "pravegagen.io/v1alpha1"}, {"kind", "ServerHealth"}, {"metadata", {{"name", pod}, {"namespace", namespace_}}}};
    return reports_.emplace(pod, empty).first->second;
  }

  // A failure is ignored, because these answers only add detail to a finding.
  void read(const std::string& pod, const char* key, std::vector<std::string> words) {
    report(pod)[key] = calls_.run(std::move(words)).output;
  }

  void add_disk_usage(const std::string& pod, const std::string& container) {
    const LimitedCalls::Result table = calls_.run({"exec", pod, "-c", container, "--", "df", "-Pa"});
    report(pod)["diskUsage"] = table.output;
    // With a hard NFS mount, `df` waits until the server responds.
    if (table.failure == kKubectlTimedOut) report(pod)["diskTimeout"] = true;
  }

  LimitedCalls calls_;
  const nlohmann::json& members_;
  std::string namespace_;
  std::map<std::string, nlohmann::json> reports_;
};

// Returns the documents that describe the servers of one cluster.
std::vector<std::string> server_documents(const Connection& connection, const nlohmann::json& cluster) {
  ServerReports reports(connection, cluster);
  const pvg::ClusterName name{cluster.at("kind"), cluster.at("namespace"), cluster.at("name")};
  const pvg::Component component = pvg::queried_component(name);
  const std::string controllers = name.name + "-pravega-controller-";
  const std::vector<std::string> pods = reports.queried_pods(component, controllers);
  const pvg::health::Health health = reports.ask(component, pods);
  if (component != pvg::Component::segment_store) {
    const std::string container = component == pvg::Component::bookie ? "bookie" : "zookeeper";
    reports.add_crash_logs(container);
    reports.add_read_only_bookies(health);
    reports.add_certificates(container, health, "");
  } else {
    if (!pods.empty()) {
      reports.add_segment_store(pods.front());
      reports.add_certificates("pravega-segmentstore", health, pods.front());
      reports.add_missing_patches("pravega-segmentstore", pods.front());
    }
    reports.add_certificates("pravega-controller", {}, controllers);
    reports.add_missing_patches("pravega-controller", controllers);
  }
  reports.add_last_lines(cluster.at("findings"));
  std::vector<std::string> out;
  for (const pvg::Value& document : health_documents(name, health)) out.push_back(compact_json(document));
  for (const auto& [pod, report] : reports.by_pod()) out.push_back(report.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  return out;
}

}  // namespace

std::vector<std::string> query_words(const pvg::health::Query& query) {
  std::vector<std::string> words = {query.command.empty() ? "logs" : "exec", query.pod, "-c", std::string(query.container)};
  words.push_back(query.command.empty() ? "--since=" + std::to_string(query.since_seconds) + "s" : "--");
  words.insert(words.end(), query.command.begin(), query.command.end());
  return words;
}

pvg::health::Reply query_reply(const pvg::health::Query& query, const Failure& failure, std::string output, std::string_view errors) {
  if (!failure) return {query.command.empty() ? pvg::health::relevant_lines(output, query) : std::move(output)};
  const std::string_view first = errors.substr(0, errors.find('\n'));
  const std::string_view error = *failure == kKubectlTimedOut ? "no response in time" : first.empty() ? "kubectl failed" : first;
  return {.output = std::move(output), .error = std::string(error), .is_unavailable = pvg::health::is_denial(errors)};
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
      const pvg::ReportedReason reason = finding_reason(finding);
      const std::string namespace_ = cluster.at("namespace");
      if (reason.is_one_of({Reason::unbound, Reason::expansion_pending}))
        event_queries.emplace(namespace_, "involvedObject.kind=PersistentVolumeClaim");
      if (reason == Reason::not_ready && finding.value("object", "").starts_with("Pod/"))
        event_queries.emplace(namespace_, "involvedObject.kind=Pod,type=Warning");
      if (reason.is_one_of({Reason::scaling, Reason::running})) event_queries.emplace(namespace_, "reason=FailedCreate");
    }
  }
  const nlohmann::json& list = clusters.at("clusters");
  const std::vector<std::pair<std::string, std::string>> selectors(event_queries.begin(), event_queries.end());
  std::vector<std::vector<std::string>> documents(list.size() + selectors.size());
  for_each_number(documents.size(), kMostThreads, [&](std::size_t i) {
    if (i < list.size()) {
      documents[i] = server_documents(connection, list[i]);
      return;
    }
    const auto& [namespace_, selector] = selectors[i - list.size()];
    const LimitedCalls::Result events =
        LimitedCalls(connection, namespace_).run({"get", "events", "--field-selector=" + selector, "-o", "json"});
    if (!events.failure) documents[i] = {events.output};
  });
  for (std::size_t i = 0; i < documents.size(); ++i) {
    for (const std::string& document : documents[i]) read_all(i < list.size() ? "servers" : "events", document);
  }
}

}  // namespace cli
