#include "io/old_state.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/secrets.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "health/live_query.h"
#include "io/admission.h"
#include "io/connection.h"
#include "io/platform.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/reader.h"

namespace cli {

namespace {

constexpr std::string_view kEmptyList = R"({"apiVersion": "v1", "kind": "List", "items": []})";

pvg::Value parsed_step(const pravegagen::Result& step) {
  std::vector<pvg::Document> documents;
  pvg::Diagnostics none;
  read_documents({"<step>", std::string(step.output())}, 0, documents, none);
  return documents.empty() ? pvg::Value() : std::move(documents.front().root);
}

Failure ask_kubectl(Connection connection, const Inputs& resources, const Request& request, Inputs& live) {
  LiveReader reader([&](const std::string& namespace_, std::vector<std::string> words, std::string& output, std::string* errors) {
    KubectlCall call{std::move(words), [&](std::string_view bytes) { output += bytes; }};
    if (errors != nullptr) call.take_errors = [&](std::string_view bytes) { *errors += bytes; };
    return connection.run(namespace_, std::move(call));
  });
  // Invalid input has no reads, so kubectl is not run.
  const std::vector<pvg::Value> reads = requested_reads(call("next", request, resources.list));
  if (!reads.empty()) connection.pin_if_configured();
  Failure failure = reader.answer(reads, request, live);
  const auto dry_run = [&](const std::string& namespace_, std::vector<std::string> words, std::string_view input) {
    std::string output;
    static_cast<void>(connection.run(
        namespace_, {std::move(words), [&](std::string_view bytes) { output += bytes; }, [](std::string_view /*ignored*/) {}, input}));
    return output;
  };
  if (!failure && !reads.empty()) add_admitted_objects(resources, request, dry_run, live);
  if (!failure && !reads.empty()) failure = reader.read_dependent_objects(resources, request, live);
  for (pravegagen::Input& input : live.list) input.name = "<kubectl>";
  return failure;
}

bool is_cluster_scoped_read(const pvg::Value& read) { return pvg::is_cluster_scoped(read.text_at("kind")); }

// kubectl has one exit code for all failures, but it prints the reason code of the API server. An unrecognized error is never tolerated.
enum class ReadError : std::uint8_t { other, unknown_type, forbidden };

ReadError read_error(std::string_view errors) {
  ReadError out = ReadError::other;
  for (const std::string_view line : pvg::split(errors, '\n')) {
    if (line.starts_with("Error from server (Forbidden)")) {
      out = ReadError::forbidden;
    } else if (line.starts_with("error: the server doesn't have a resource type")) {
      out = std::max(out, ReadError::unknown_type);
    } else if (line.starts_with("Error") || line.starts_with("error")) {
      return ReadError::other;
    }
  }
  return out;
}

// Reads with the same key are combined into one call of kubectl. Each kind that needs a CRD has its own call, because kubectl fails
// entirely if one type is unknown.
std::string call_key(const pvg::Value& read) {
  const bool needs_crd = read.find("labelSelector") != nullptr && read.text_at("kind") != "Pod" &&
                         read.text_at("apiVersion").find(".k8s.io/") == std::string_view::npos;
  if (is_cluster_scoped_read(read) || needs_crd) return std::string(read.text_at("id"));
  const std::string_view group = read.find("name") != nullptr            ? "named"
                                 : read.text_at("kind") == "Pod"         ? read.text_at("labelSelector")
                                 : read.find("labelSelector") != nullptr ? read.text_at("apiVersion")
                                                                         : "lists";
  return pvg::concat({read.text_at("namespace"), " ", group});
}

std::vector<std::string> get_arguments(std::span<const pvg::Value> reads) {
  std::vector<std::string> types;
  for (const pvg::Value& read : reads) {
    const std::string_view kind = read.text_at("kind");
    if (read.find("name") != nullptr) {
      types.push_back(pvg::concat({kubectl_type(read.text_at("apiVersion"), kind), "/", read.text_at("name")}));
      continue;
    }
    for (const std::span<const pvg::ListedKind> kinds :
         {std::span<const pvg::ListedKind>(pvg::kListedKinds), {pvg::kOptionalKinds}, {&pvg::kPodKind, 1}}) {
      if (const auto found = std::ranges::find(kinds, kind, &pvg::ListedKind::kind); found != kinds.end())
        types.emplace_back(found->kubectl_name);
    }
  }
  const pvg::Value& first = reads.front();
  std::vector<std::string> words = first.find("name") != nullptr ? types : std::vector{pvg::join(types, ",")};
  if (first.find("name") != nullptr) words.emplace_back("--ignore-not-found");
  if (first.find("labelSelector") != nullptr) words.insert(words.end(), {"-l", std::string(first.text_at("labelSelector"))});
  if (first.text_at("kind") != "Pod") words.emplace_back("--show-managed-fields");
  words.insert(words.begin(), "get");
  words.insert(words.end(), {"-o", "json"});
  return words;
}

}  // namespace

std::string kubectl_type(std::string_view api_version, std::string_view kind) {
  const std::size_t slash = api_version.find('/');
  return slash == std::string_view::npos ? std::string(kind) : std::string(kind) + "." + std::string(api_version.substr(0, slash));
}

std::vector<pvg::Value> requested_reads(const pravegagen::Result& step) {
  const pvg::Value root = parsed_step(step);
  const pvg::Value::List& reads = items(at(root, "reads"));
  std::vector<pvg::Value> out(reads.begin(), reads.end());
  return out;
}

// Only a missing permission or a missing CRD counts as an empty answer.
Failure LiveReader::get_optional(std::span<const pvg::Value> reads, std::string& output) {
  constexpr int kAttempts = 3;
  const pvg::Value& first = reads.front();
  const std::vector<std::string> words = get_arguments(reads);
  for (int attempt = 1;; ++attempt) {
    std::string errors;
    output.clear();
    Failure failure = get_(std::string(first.text_at("namespace")), words, output, &errors);
    const ReadError error = read_error(errors);
    if (!failure || error == ReadError::unknown_type) return std::nullopt;
    if (error == ReadError::forbidden && is_cluster_scoped_read(first)) {
      output = compact_json(pvg::unreadable_object(first.text_at("apiVersion"), first.text_at("kind"), first.text_at("name")));
      return std::nullopt;
    }
    if (error == ReadError::forbidden) {
      const std::string note = "you may not list " + words[1] + ", so the plan does not consider them";
      if (notes_.insert(note).second) print_note(note);
      return std::nullopt;
    }
    if (attempt == kAttempts) {
      print_messages(pvg::masked_message(errors));
      return failure;
    }
    sleep_for(attempt * std::chrono::milliseconds(500));
  }
}

Failure LiveReader::answer(const std::vector<pvg::Value>& reads, const Request& request, Inputs& live) {
  for (auto begin = reads.begin(); begin != reads.end();) {
    const auto end = std::find_if(begin, reads.end(), [&](const pvg::Value& read) { return call_key(read) != call_key(*begin); });
    const bool is_pods = begin->text_at("kind") == "Pod";
    const bool is_optional =
        is_pods ? request.options.replace.empty() : begin->find("labelSelector") != nullptr || is_cluster_scoped_read(*begin);
    std::string& text = live.texts.emplace_back();
    Failure failure = is_optional ? get_optional({begin, end}, text)
                                  : get_(std::string(begin->text_at("namespace")), get_arguments({begin, end}), text, nullptr);
    if (failure) return failure;
    // kubectl prints an empty List for an empty namespace. No output at all must not look like a first installation.
    if (text.empty() && (is_optional || is_pods || begin->find("name") != nullptr)) text = kEmptyList;
    // The library merges all answers, so the first one can contain the objects of the whole call.
    for (std::string_view objects = text; begin != end; ++begin, objects = kEmptyList)
      live.list.push_back({std::string(begin->text_at("id")), objects});
  }
  return std::nullopt;
}

Failure LiveReader::read_dependent_objects(const Inputs& resources, Request request, Inputs& live) {
  request.format = PVG_FORMAT_JSON;
  pvg::Value step = parsed_step(call("next", request, resources.list, live.list));
  std::vector<pvg::Value> reads;
  for (const pvg::Value& read : items(at(step, "reads"))) {
    if (read.text_at("kind") == "PersistentVolume") reads.push_back(read);
  }
  if (Failure failure = answer(reads, request, live)) return failure;
  if (!reads.empty()) step = parsed_step(call("next", request, resources.list, live.list));
  reads.clear();
  for (const pvg::Value& read : items(at(step, "reads"))) {
    if (read.text_at("labelSelector") == pvg::kIndependentPodSelector) reads.push_back(read);
  }
  if (reads.empty()) return std::nullopt;
  if (Failure failure = answer(reads, request, live)) return failure;
  if (at(parsed_step(call("next", request, resources.list, live.list)), "plan") != at(step, "plan")) return std::nullopt;
  // The pods do not affect the plan, and there can be more of them than the other actions can parse.
  for (std::size_t i = 1; i <= reads.size(); ++i) {
    pravegagen::Input& pods = live.list[live.list.size() - i];
    pods = {pods.name, kEmptyList};
    live.texts.pop_back();
  }
  return std::nullopt;
}

bool has_old_state(const Arguments& arguments) {
  const bool is_named = arguments.has_list("old") || arguments.has("live");
  if (arguments.has_list("old") && arguments.has("live")) throw UsageError("--old and --live cannot be used together");
  if (is_named && arguments.has("from-cluster"))
    throw UsageError("--from-cluster cannot be used with --old or --live, because it reads the current state with kubectl");
  return is_named || arguments.has("from-cluster");
}

Failure read_both_inputs(const Arguments& arguments, const Request& request, Inputs& old, Inputs& now, pvg::OldState& state) {
  const bool has_old = has_old_state(arguments);
  if (Failure failure = read_inputs(arguments, now); failure || !has_old) return failure;
  if (arguments.has_list("old")) return read_old_inputs(arguments, old);
  state = pvg::OldState::live;
  return arguments.has("live") ? read_option(arguments, "live", old) : ask_kubectl(Connection(arguments), now, request, old);
}

}  // namespace cli
