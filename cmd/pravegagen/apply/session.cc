#include "apply/session.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "catalog/secrets.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "value/reader.h"

namespace cli {

namespace {

// A broken connection can make kubectl hang. Its own --request-timeout is not used, because that flag disables in-cluster configuration.
constexpr std::chrono::seconds kCallLimit(90);
constexpr std::chrono::seconds kQueryLimit(20);  // kubectl hangs if the node of the pod is lost.
constexpr std::chrono::seconds kProbeLimit(15);
constexpr std::chrono::minutes kReconnectLimit(2);

}  // namespace

pvg::Value parse_json(std::string text) {
  std::vector<pvg::Document> documents;
  pvg::Diagnostics diagnostics;
  pvg::read_documents({"<kubectl>", std::move(text)}, 0, documents, diagnostics);
  if (diagnostics.has_errors())
    throw Stopped(kCannotReadOrWrite, "cannot parse the output of kubectl: " + diagnostics.all().front().message);
  return documents.empty() ? pvg::Value() : std::move(documents.front().root);
}

Session::Session(const Arguments& arguments, Display& display)
    : display_(display), connection_(arguments), timeout_(duration_option(arguments, "timeout")) {
  restart_timeout();
}

std::string Session::open() {
  const Reply reply = call({}, Connection::context_query(), {}, kCallLimit);
  if (reply.failure) {
    // In a pod, kubectl needs no kubeconfig: it uses the pod's ServiceAccount and namespace.
    if (connection_.flags().empty() && !reply.errors.empty() && std::getenv("KUBERNETES_SERVICE_HOST") != nullptr)
      return "the in-cluster configuration";
    print_messages(pvg::masked_message(reply.errors));
    throw Stopped(kCannotReadOrWrite,
                  reply.errors.empty()
                      ? *reply.failure
                      : "cannot determine the kubectl context; check your kubeconfig file, or pass --kubeconfig and --context");
  }
  if (!connection_.pin(reply.output)) throw Stopped(kCannotReadOrWrite, "cannot find a context in the output of 'kubectl config view'");
  default_namespace_ = connection_.default_namespace().empty() ? "default" : connection_.default_namespace();
  return connection_.description();
}

Session::Reply Session::send(std::string_view namespace_, const Words& words, std::string_view input) {
  const std::optional<Clock::duration> limit = words.front() == "exec" ? std::nullopt : std::optional<Clock::duration>(kCallLimit);
  Reply reply = call(namespace_, words, input, limit);
  if (!reply.failure) return reply;
  const Clock::time_point failed_at = Clock::now();
  // A raw request would omit the path prefix of a proxy.
  while (call({}, {"version"}, {}, kProbeLimit).failure) {
    if (!is_disconnected_) {
      display_.print_output(reply.errors);
      display_.set_detail("Cannot reach the API server; retrying");
    }
    is_disconnected_ = true;
    if (Clock::now() - failed_at > kReconnectLimit) throw Stopped(kCannotReadOrWrite, "lost the connection to the API server");
    sleep(std::chrono::seconds(1));
  }
  reply.was_disconnected = std::exchange(is_disconnected_, false);
  if (reply.was_disconnected) display_.set_detail("Reconnected to the API server");
  return reply;
}

Session::Reply Session::attempt(std::string_view namespace_, const Words& words, std::string_view input) {
  while (true) {
    Reply reply = send(namespace_, words, input);
    if (!reply.was_disconnected) return reply;
  }
}

Session::Reply Session::retry(std::string_view namespace_, const Words& words, std::string_view input) {
  constexpr int kAttempts = 4;
  for (int count = 1;; ++count) {
    Reply reply = attempt(namespace_, words, input);
    if (!reply.failure || count == kAttempts) return reply;
    sleep(count * std::chrono::milliseconds(500));
  }
}

std::string Session::run(std::string_view namespace_, const Words& words, std::string_view input) {
  Reply reply = retry(namespace_, words, input);
  display_.print_output(reply.errors);
  if (reply.failure) throw Stopped(kCannotReadOrWrite, *reply.failure);
  return std::move(reply.output);
}

Session::Reply Session::query(std::string_view namespace_, Words words) { return call(namespace_, std::move(words), {}, kQueryLimit); }

std::vector<pvg::Value> Session::get(std::string_view namespace_, Words words) {
  if (words.front().contains('/')) words.emplace_back("--ignore-not-found");  // A list always has a reply.
  words.insert(words.begin(), "get");
  words.insert(words.end(), {"-o", "json"});
  const pvg::Value found = parse_json(run(namespace_, words));
  if (found.is_null()) return {};
  if (found.text_at("kind") != "List") return {found};
  const pvg::Value::List& list = items(at(found, "items"));
  std::vector<pvg::Value> out(list.begin(), list.end());
  return out;
}

void Session::sleep(Clock::duration duration) {
  constexpr std::chrono::milliseconds kSlice(100);
  for (const Clock::time_point end = Clock::now() + duration; Clock::now() < end;) {
    stop_if_required();
    display_.redraw();
    sleep_for(kSlice);
  }
}

void Session::restart_timeout() {
  constexpr std::chrono::hours kLongestTimeout(24 * 365);
  deadline_ = Clock::now() + std::min<std::chrono::seconds>(timeout_, kLongestTimeout);
}

Session::Reply Session::call(std::string_view namespace_, Words words, std::string_view input, std::optional<Clock::duration> limit) {
  Reply reply;
  KubectlCall kubectl{std::move(words), [&](std::string_view bytes) { reply.output += bytes; }};
  kubectl.take_errors = [&](std::string_view bytes) { reply.errors += bytes; };
  kubectl.input = input;
  if (limit) kubectl.deadline = Clock::now() + *limit;
  reply.failure = run_once(namespace_, std::move(kubectl));
  return reply;
}

Failure Session::run_once(std::string_view namespace_, KubectlCall kubectl) {
  stop_if_required();
  if (namespace_.empty()) namespace_ = default_namespace_;
  if (has_timeout()) kubectl.deadline = std::min(kubectl.deadline, deadline_);
  kubectl.keep_waiting = [&] {
    const std::lock_guard lock(display_mutex_);
    display_.redraw();
    return !has_caught_signal();
  };
  Failure failure = connection_.run(namespace_, std::move(kubectl));
  if (failure) stop_if_required();
  return failure;
}

bool Session::must_stop() const { return has_caught_signal() || (has_timeout() && Clock::now() >= deadline_); }

void Session::stop_if_required() const {
  if (!must_stop()) return;
  if (has_caught_signal()) throw Stopped(kDifferences, "interrupted");
  const std::string message = "timed out after " + duration_text(timeout_);
  throw is_disconnected_ ? Stopped(kCannotReadOrWrite, message + " without a connection to the API server")
                         : Stopped(kDifferences, message);
}

}  // namespace cli
