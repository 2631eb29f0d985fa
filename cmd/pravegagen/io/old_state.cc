#include "io/old_state.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/secrets.h"
#include "cli/input_checks.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "health/live_query.h"
#include "io/admission.h"
#include "io/connection.h"
#include "io/platform.h"
#include "text/diagnostic_text.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/reader.h"

namespace cli {

namespace {

constexpr std::string_view kEmptyList = R"({"apiVersion": "v1", "kind": "List", "items": []})";

Failure append_file(const std::string& path, const std::string& name, LiveText& text) {
  const int descriptor = path == "-" ? STDIN_FILENO : open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return failure_text("read", path);
  constexpr std::size_t kPieceBytes = 65536;
  Failure failure;
  for (bool has_more = true; has_more && !failure;) {
    std::string piece;
    failure = read_all(descriptor, name, kPieceBytes, piece);
    text.append(piece);
    has_more = piece.size() > kPieceBytes;
  }
  if (descriptor != STDIN_FILENO) close(descriptor);
  return failure;
}

Failure read_live_file(const Arguments& arguments, const Inputs& resources, const Request& request, Inputs& live) {
  const std::string path(arguments.value("live"));
  if (path.empty() || is_directory(path)) return read_option(arguments, "live", live);
  const std::string name = path == "-" ? "<stdin>" : path;
  LiveText text(name, resources, request);
  Failure failure = append_file(path, name, text);
  struct stat facts{};
  const bool can_read_again = path != "-" && stat(path.c_str(), &facts) == 0 && S_ISREG(facts.st_mode);
  if (!failure && can_read_again && text.start_again()) failure = append_file(path, name, text);
  if (failure) return failure;
  live.list.push_back({name, live.texts.emplace_back(text.finish())});
  require_content(name, live.texts.back());
  return std::nullopt;
}

Failure ask_kubectl(Connection connection, const Inputs& resources, const Request& request, Inputs& live) {
  LiveReader reader([&](std::string_view namespace_, KubectlCall call) { return connection.run(namespace_, std::move(call)); }, resources);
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
  if (!failure && !reads.empty()) failure = reader.read_dependent_objects(request, live);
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
  if (first.text_at("labelSelector") == pvg::kIndependentPodSelector)
    words.emplace_back("--field-selector=status.phase!=Succeeded,status.phase!=Failed");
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
  std::vector<pvg::Document> documents;
  pvg::Diagnostics none;
  read_documents({"<step>", std::string(step.output())}, 0, documents, none);
  const pvg::Value root = documents.empty() ? pvg::Value() : documents.front().root;
  const pvg::Value::List& reads = items(at(root, "reads"));
  std::vector<pvg::Value> out(reads.begin(), reads.end());
  return out;
}

void LiveText::append(std::string_view bytes) {
  if (!scope_) {
    text_ += bytes;
    if (text_.size() <= pvg::kSmallLiveText) return;
    // If even this lenient rendering fails, the command reports the invalid input and ignores the live objects.
    request_.format = PVG_FORMAT_LIST;
    request_.options.runs = true;
    request_.options.strict = false;
    pvg::Diagnostics ignored;
    scope_.emplace(pvg::read_objects({{"", std::string(call("render", request_, resources_.list).output())}}, 0, 1, ignored));
    collector_ = pvg::LiveCollector(&*scope_);
    append(std::exchange(text_, {}));
  } else if (!bytes.empty()) {
    stream_.read(bytes, std::ref(collector_), problems_);
  }
}

bool LiveText::start_again() {
  if (!scope_) return false;
  stream_.read({}, std::ref(collector_), problems_);
  if (collector_.missed_name().empty()) return false;
  collector_ = pvg::LiveCollector(&*scope_);
  return true;
}

std::string LiveText::finish() {
  if (!scope_) return std::move(text_);
  stream_.read({}, std::ref(collector_), problems_);
  pvg::Value::List objects;
  for (pvg::ComparedObject& object : collector_.finish(problems_)) objects.push_back(std::move(object.tree));
  if (!problems_.has_errors()) return compact_json(pvg::Value::map({{"apiVersion", "v1"}, {"kind", "List"}, {"items", objects}}));
  const std::vector<pvg::Source> none;
  pvg::SourceLines lines(none);
  const auto error = std::ranges::find(problems_.all(), pvg::Severity::error, &pvg::Diagnostic::severity);
  throw InvalidInput(pvg::masked_message(diagnostic_text(*error, lines)) + "pravegagen: 1 error\n");
}

Failure LiveReader::get(std::span<const pvg::Value> reads, const Request& request, std::string& output, std::string* errors) {
  LiveText text("<kubectl>", resources_, request);
  KubectlCall kubectl{get_arguments(reads), [&](std::string_view bytes) { text.append(bytes); }};
  kubectl.lists_all = reads.front().find("name") == nullptr && reads.front().find("labelSelector") == nullptr;
  if (errors != nullptr) kubectl.take_errors = [&](std::string_view bytes) { *errors += bytes; };
  Failure failure = get_(reads.front().text_at("namespace"), std::move(kubectl));
  if (!failure) output = text.finish();
  return failure;
}

// Only a missing permission or a missing CRD counts as an empty answer.
Failure LiveReader::get_optional(std::span<const pvg::Value> reads, const Request& request, std::string& output) {
  constexpr int kAttempts = 3;
  const pvg::Value& first = reads.front();
  for (int attempt = 1;; ++attempt) {
    std::string errors;
    Failure failure = get(reads, request, output, &errors);
    const ReadError error = read_error(errors);
    if (!failure || error == ReadError::unknown_type) return std::nullopt;
    if (error == ReadError::forbidden && is_cluster_scoped_read(first)) {
      output = compact_json(pvg::unreadable_object(first.text_at("apiVersion"), first.text_at("kind"), first.text_at("name")));
      return std::nullopt;
    }
    if (error == ReadError::forbidden) {
      const std::string note = "you may not list " + get_arguments(reads)[1] + ", so the plan does not consider them";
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
    Failure failure = is_optional ? get_optional({begin, end}, request, text) : get({begin, end}, request, text, nullptr);
    if (failure) return failure;
    if (text.empty()) text = kEmptyList;  // The named objects do not exist, or the kind is optional and unavailable.
    // The library merges all answers, so the first one can contain the objects of the whole call.
    for (std::string_view objects = text; begin != end; ++begin, objects = kEmptyList)
      live.list.push_back({std::string(begin->text_at("id")), objects});
  }
  return std::nullopt;
}

Failure LiveReader::read_dependent_objects(Request request, Inputs& live) {
  request.format = PVG_FORMAT_JSON;
  while (true) {
    std::vector<pvg::Value> reads = requested_reads(call("next", request, resources_.list, live.list));
    std::erase_if(reads, [](const pvg::Value& read) {
      return read.text_at("kind") != "PersistentVolume" && read.text_at("labelSelector") != pvg::kIndependentPodSelector;
    });
    if (Failure failure = answer(reads, request, live); failure || reads.empty()) return failure;
  }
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
  return arguments.has("live") ? read_live_file(arguments, now, request, old) : ask_kubectl(Connection(arguments), now, request, old);
}

}  // namespace cli
