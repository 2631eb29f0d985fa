#include "io/connection.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "cli/options.h"
#include "text/trim.h"
#include "value/reader.h"

namespace cli {

namespace {

// Finds out whether a text consists of complete JSON objects, without keeping it.
class ReplyCheck {
 public:
  void read(std::string_view bytes) {
    for (const char c : bytes) {
      if (is_in_string_) {
        is_in_string_ = is_escaped_ || c != '"';
        is_escaped_ = !is_escaped_ && c == '\\';
      } else if (c == '{') {
        ++depth_;
        has_object_ = true;
      } else if (depth_ == 0) {
        starts_with_text_ = starts_with_text_ || (!has_object_ && !std::string_view(" \t\r\n").contains(c));
      } else {
        if (c == '}') --depth_;
        is_in_string_ = c == '"';
      }
    }
  }

  [[nodiscard]] bool is_empty() const { return !has_object_ && !starts_with_text_; }

  [[nodiscard]] Failure failure() const {
    if (starts_with_text_) return "kubectl succeeded, but its reply is not JSON";
    if (depth_ > 0) return "kubectl succeeded, but its reply is incomplete";
    if (!has_object_) return "kubectl succeeded, but printed nothing";
    return std::nullopt;
  }

 private:
  std::size_t depth_ = 0;
  bool is_in_string_ = false;
  bool is_escaped_ = false;
  bool has_object_ = false;
  bool starts_with_text_ = false;
};

// A lost reply is as empty as the reply for absent objects, but only the second case makes kubectl fail without --ignore-not-found.
bool is_first_object_absent(KubectlCall call, const std::vector<std::string>& cluster_flags) {
  call.words = {"get", call.words[1], "-o", "name"};
  call.words.insert(call.words.end(), cluster_flags.begin(), cluster_flags.end());
  call.take_output = call.take_errors = [](std::string_view /*bytes*/) {};
  return run_kubectl(std::move(call)).has_value();
}

// A wrapper or a proxy can lose the output and still succeed. That must not look like an empty cluster, or like an invalid input.
Failure run_checked(KubectlCall call, const std::vector<std::string>& cluster_flags) {
  // Everything after the "--" of exec belongs to the command in the container.
  call.words.insert(std::ranges::find(call.words, "--"), cluster_flags.begin(), cluster_flags.end());
  const auto end = std::ranges::find(call.words, "--");
  const auto has = [&](std::string_view word) { return std::find(call.words.begin(), end, word) != end; };
  const auto is_json_flag = [](const std::string& flag, const std::string& value) { return flag == "-o" && value == "json"; };
  const bool prints_json =
      std::adjacent_find(call.words.begin(), end, is_json_flag) != end || (call.words.front() == "get" && has("--raw"));
  if (!prints_json) return run_kubectl(std::move(call));
  ReplyCheck check;
  call.take_output = [&check, take = std::move(call.take_output)](std::string_view bytes) {
    check.read(bytes);
    take(bytes);
  };
  if (Failure failure = run_kubectl(call)) return failure;
  if (check.is_empty() && has("--ignore-not-found") && is_first_object_absent(call, cluster_flags)) return std::nullopt;
  return check.failure();
}

}  // namespace

Connection::Connection(const Arguments& arguments) : kubeconfig_(arguments.value("kubeconfig")), context_(arguments.value("context")) {
  for (const OptionRow& row : connection_options()) {
    // kubectl treats an empty value, such as an unset shell variable, as the default cluster.
    if (arguments.has(row.name) && arguments.value(row.name).empty()) throw UsageError(pvg::concat({"--", row.name, " must not be empty"}));
  }
}

std::vector<std::string> Connection::context_query() { return {"config", "view", "--minify", "-o", "json"}; }

bool Connection::pin(std::string_view config) {
  std::vector<pvg::Document> documents;
  pvg::Diagnostics diagnostics;
  pvg::read_documents({"<kubectl>", std::string(config)}, 0, documents, diagnostics);
  if (documents.empty()) return false;
  const pvg::Value& root = documents.front().root;
  const pvg::Value::List& contexts = items(at(root, "contexts"));
  if (contexts.empty()) return false;
  if (context_.empty()) context_ = contexts.front().text_at("name");
  default_namespace_ = at(contexts.front(), "context").text_at("namespace");
  // In a pod, kubectl uses the pod's namespace if the context has none.
  if (default_namespace_.empty() && std::getenv("KUBERNETES_SERVICE_HOST") == nullptr) default_namespace_ = "default";
  for (const pvg::Value& cluster : items(at(root, "clusters"))) server_ = at(cluster, "cluster").text_at("server");
  return true;
}

void Connection::pin_if_configured() {
  std::string config;
  const Failure failure = run({}, {context_query(), [&](std::string_view bytes) { config += bytes; }, [](std::string_view /*errors*/) {}});
  if (!failure) pin(config);
}

Failure Connection::run(std::string_view namespace_, KubectlCall call) const {
  if (namespace_.empty()) namespace_ = default_namespace_;
  if (std::exchange(call.lists_all, false) && !namespace_.empty() && can_send_raw_requests()) return list_all(namespace_, std::move(call));
  std::vector<std::string> added = flags();
  if (!namespace_.empty()) added.insert(added.end(), {"-n", std::string(namespace_)});
  return run_checked(std::move(call), added);
}

// A raw request omits the path of the server's URL, so it could reach another cluster behind the same proxy.
bool Connection::can_send_raw_requests() const {
  if (server_.empty()) return std::getenv("KUBERNETES_SERVICE_HOST") != nullptr;
  const std::size_t scheme_end = server_.find("://");
  return scheme_end != std::string::npos && server_.find('/', scheme_end + 3) == std::string::npos;
}

// Finished Jobs and their pods accumulate. `kubectl get` needs over 100 KiB of memory for each, but it streams the answer to a raw request.
Failure Connection::list_all(std::string_view namespace_, KubectlCall call) const {
  const std::string types = call.words[1];
  std::vector<std::string> other_types;
  std::vector<std::string> paths;
  for (const std::string_view type : pvg::split(types, ',')) {
    if (type == "pods") {
      paths.push_back(pvg::concat({"/api/v1/namespaces/", namespace_, "/pods"}));
    } else if (type == "job") {
      paths.push_back(pvg::concat({"/apis/batch/v1/namespaces/", namespace_, "/jobs"}));
    } else {
      other_types.emplace_back(type);
    }
  }
  call.words[1] = pvg::join(other_types, ",");
  Failure failure = other_types.empty() ? Failure() : run(namespace_, call);
  for (auto path = paths.begin(); path != paths.end() && !failure; ++path) {
    call.words = {"get", "--raw", *path};
    failure = run(namespace_, call);
  }
  return failure;
}

std::vector<std::string> Connection::flags() const {
  std::vector<std::string> out;
  if (!kubeconfig_.empty()) out.push_back("--kubeconfig=" + kubeconfig_);
  if (!context_.empty()) out.push_back("--context=" + context_);
  return out;
}

std::string Connection::description() const { return pvg::concat({"context ", context_, server_.empty() ? "" : ", server ", server_}); }

void reject_connection_flags(const Arguments& arguments, std::string_view reason) {
  for (const OptionRow& row : connection_options()) {
    if (arguments.has(row.name)) throw UsageError(pvg::concat({"--", row.name, " ", reason}));
  }
}

}  // namespace cli
