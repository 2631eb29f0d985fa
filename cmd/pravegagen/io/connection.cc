#include "io/connection.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "cli/options.h"
#include "text/trim.h"
#include "value/reader.h"

namespace cli {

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
  std::vector<std::string> added = flags();
  if (!namespace_.empty()) added.insert(added.end(), {"-n", std::string(namespace_)});
  // Everything after the "--" of exec belongs to the command in the container.
  call.words.insert(std::ranges::find(call.words, "--"), added.begin(), added.end());
  return run_kubectl(std::move(call));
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
