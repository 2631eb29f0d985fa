#include "io/old_state.h"

#include <string>
#include <utility>
#include <vector>

#include "cli/options.h"
#include "io/kubectl.h"
#include "plan/live_query.h"

namespace cli {

namespace {

Failure ask_kubectl(const Inputs& resources, pravegagen::Options options, Inputs& live) {
  options.format = pravegagen::Format::yaml;
  // Invalid input renders no objects, so kubectl is not run.
  const auto get = [](const std::string& namespace_, std::vector<std::string> words, bool is_quiet, std::string& output) {
    if (!namespace_.empty()) words.insert(words.end(), {"-n", namespace_});
    KubectlCall call{std::move(words), [&](std::string_view bytes) { output += bytes; }};
    if (is_quiet) call.take_errors = [](std::string_view /*ignored*/) {};
    return run_kubectl(std::move(call));
  };
  return read_live_objects(object_names(pravegagen::render(resources.list, options)), options, get, live);
}

}  // namespace

std::string kubectl_type(std::string_view api_version, std::string_view kind) {
  const std::size_t slash = api_version.find('/');
  return slash == std::string_view::npos ? std::string(kind) : std::string(kind) + "." + std::string(api_version.substr(0, slash));
}

std::vector<pvg::ComparedObject> object_names(const pravegagen::Result& rendered) {
  std::vector<pvg::ComparedObject> out;
  for (const pravegagen::Object& object : rendered.objects()) {
    out.push_back(
        {std::string(object.api_version), std::string(object.kind), std::string(object.namespace_), std::string(object.name), nullptr, {}});
  }
  return out;
}

Failure read_live_objects(const std::vector<pvg::ComparedObject>& rendered, const pravegagen::Options& options, const KubectlGet& get,
                          Inputs& live) {
  std::string kinds;
  for (const pvg::ListedKind& kind : pvg::kListedKinds) kinds.append(kinds.empty() ? "" : ",").append(kind.short_name);
  const auto add = [&](const std::string& namespace_, std::vector<std::string> words, bool is_optional = false) {
    words.insert(words.begin(), "get");
    words.insert(words.end(), {"-o", "json"});
    std::string& text = live.texts.emplace_back();
    Failure failure = get(namespace_, std::move(words), is_optional, text);
    if (failure) text.clear();
    if (!text.empty()) live.list.push_back({"<kubectl>", text});
    return failure;
  };
  for (const pvg::LiveQuery& query : pvg::live_queries(rendered)) {
    if (query.lists) {
      if (Failure failure = add(query.namespace_, {kinds})) return failure;
      // kubectl prints an empty List for an empty namespace. No output at all must not look like a first installation.
      if (live.texts.back().empty()) live.list.push_back({"<kubectl>", ""});
      const bool requires_pods = !options.replace.empty();
      if (Failure failure = add(query.namespace_, {std::string(pvg::kPodKind.short_name)}, !requires_pods); failure && requires_pods)
        return failure;
      for (const std::string_view types : pvg::kOptionalTypes) {
        static_cast<void>(add(query.namespace_, {std::string(types), "-l", std::string(pvg::kManagedSelector)}, true));
      }
    }
    if (query.named.empty()) continue;
    std::vector<std::string> names;
    for (const pvg::ComparedObject* object : query.named)
      names.push_back(kubectl_type(object->api_version, object->kind) + "/" + object->name);
    names.emplace_back("--ignore-not-found");
    if (Failure failure = add(query.namespace_, std::move(names))) return failure;
  }
  return std::nullopt;
}

bool has_old_state(const Arguments& arguments) {
  const bool is_named = arguments.has("old") || arguments.has("live");
  if (arguments.has("old") && arguments.has("live")) throw UsageError("--old and --live cannot be used together");
  if (is_named && arguments.has("from-cluster"))
    throw UsageError("--from-cluster cannot be used with --old or --live, because it reads the current state with kubectl");
  return is_named || arguments.has("from-cluster");
}

Failure read_both_inputs(const Arguments& arguments, const pravegagen::Options& options, Inputs& old, Inputs& now,
                         pravegagen::State& state) {
  const bool has_old = has_old_state(arguments);
  if (Failure failure = read_inputs(arguments, now); failure || !has_old) return failure;
  if (arguments.has("old")) return read_old_inputs(arguments, old);
  state = pravegagen::State::live;
  return arguments.has("live") ? read_option(arguments, "live", old) : ask_kubectl(now, options, old);
}

}  // namespace cli
