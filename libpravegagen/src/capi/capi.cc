// The C API: checks arguments and copies inputs; what is done with them stands in actions.cc. No exception leaves this file. What a caller
// reads of a result is capi_result.cc's.
#include <algorithm>
#include <cstddef>
#include <iterator>
#include <memory>
#include <new>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "capi/actions.h"
#include "capi/capi_result.h"
#include "capi/request.h"
#include "commands/commands.h"
#include "commands/status.h"
#include "pravegagen/pravegagen.h"
#include "pravegagen/version.h"
#include "value/diagnostic_json.h"
#include "value/diagnostic_sarif.h"
#include "value/reader.h"

using pvg::capi::action_of;
using pvg::capi::copy_inputs;
using pvg::capi::guarded;
using pvg::capi::has_format;
using pvg::capi::known_options;
using pvg::capi::object_of;
using pvg::capi::output_format;
using pvg::capi::perform;
using pvg::capi::read_request;
using pvg::capi::Request;
using pvg::capi::text_of;

static_assert(PVG_INPUT_SIZE_LIMIT == pvg::ReadLimits{}.source_bytes);

struct pvg_watch {
  pvg::Watched state;
};

namespace {

struct InputList {
  const pvg_input *inputs = nullptr;
  std::size_t count = 0;
};

// Checks and copies the arguments of a C caller, and performs the request.
template <typename Run>
pvg_status compile(const InputList &inputs, const InputList &old, const pvg_options *options, pvg_result **result, Run run) noexcept {
  if (result == nullptr) return PVG_BAD_ARGUMENT;
  *result = nullptr;
  return guarded([&] {
    Request request;
    std::vector<pvg::Source> sources;
    std::vector<pvg::Source> old_sources;
    if (const pvg_status status = read_request(options, request); status != PVG_OK) return status;
    if (const pvg_status status = copy_inputs(inputs.inputs, inputs.count, sources); status != PVG_OK) return status;
    if (const pvg_status status = copy_inputs(old.inputs, old.count, old_sources); status != PVG_OK) return status;
    return perform(request, std::move(sources), std::move(old_sources), result, run);
  });
}

// An action, by its function's name; prepare(request) adds what the function was given beside inputs and options.
template <typename Prepare>
pvg_status act(std::string_view function, const InputList &inputs, const InputList &old, const pvg_options *options, pvg_result **result,
               Prepare prepare) noexcept {
  return compile(inputs, old, options, result, [&](Request &request, pvg_result &made) {
    const pvg::capi::Action &action = action_of(function);
    // These two use none.
    if (function != "validate" && function != "matrix" && !has_format(action, request.format)) return PVG_BAD_ARGUMENT;
    prepare(request);
    action.run(request, made);
    return PVG_OK;
  });
}

pvg_status act(std::string_view function, const InputList &inputs, const pvg_options *options, pvg_result **result) noexcept {
  return act(function, inputs, {}, options, result, [](Request &) {});
}

// What is wrong with the call itself.
pvg_status refuse(std::vector<pvg::Source> call, pvg::Diagnostics problems, pvg_result **result) {
  auto made = std::make_unique<pvg_result>(std::move(call));
  made->compiled.diagnostics = std::move(problems);
  made->diagnostic_texts.resize(made->compiled.diagnostics.all().size());
  made->status = PVG_BAD_ARGUMENT;
  *result = made.release();
  return PVG_BAD_ARGUMENT;
}

pvg_status answer(pvg::capi::CallTexts &texts, pvg_result **result) {
  const pvg::capi::Action &action = action_of(texts.call);
  Request request = pvg::capi::request_of(texts.call);
  // The caller's overlays work between two calls: each time that there is no answer of theirs yet, the objects are the output.
  std::size_t used = 0;
  std::string objects;
  std::vector<pvg::Overlay> wanted;
  if (texts.call.overlaid) {
    request.options.overlay = [&](const std::string &map, const std::vector<pvg::Overlay> &overlays, std::string &changed) {
      if (used < texts.overlaid.size()) {
        changed = texts.overlaid[used++].text;
        return true;
      }
      if (wanted.empty()) objects = map;
      wanted = overlays;
      changed = "the caller must apply the overlays and repeat the call with the result in overlaid";
      return false;
    };
  }
  const pvg_status status = perform(request, std::move(texts.inputs), std::move(texts.former), result, [&](Request &, pvg_result &made) {
    action.run(request, made);
    return PVG_OK;
  });
  pvg_result &made = **result;
  if (!wanted.empty()) made.compiled.output = std::move(objects);
  made.overlays = std::move(wanted);
  if (action.function != "validate") return status;
  if (request.given.output == "json") made.compiled.output = pvg::diagnostics_json(made.compiled.diagnostics, made.lines);
  if (request.given.output == "sarif") made.compiled.output = pvg::diagnostics_sarif(made.compiled.diagnostics, made.lines, PVG_VERSION);
  return status;
}

const char *or_empty(const char *text) { return text == nullptr ? "" : text; }

}  // namespace

extern "C" {

pvg_status pvg_render(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("render", {inputs, input_count}, options, result);
}

pvg_status pvg_render_each(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_take_object take, void *context,
                           pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (take == nullptr) return PVG_BAD_ARGUMENT;
  return compile({inputs, input_count}, {}, options, result, [&](const Request &request, pvg_result &made) {
    if (request.format != PVG_FORMAT_YAML && request.format != PVG_FORMAT_NDJSON) return PVG_BAD_ARGUMENT;
    bool stopped = false;
    made.compiled = pvg::render_each(made.sources, request.options, output_format(request.format),
                                     [&](const pvg::RenderedObject &object, const std::string &text) {
                                       const pvg_object part = object_of(object, text_of(text));
                                       stopped = take(context, &part) != 0;
                                       return !stopped;
                                     });
    return stopped ? PVG_STOPPED : PVG_OK;
  });
}

pvg_status pvg_validate(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("validate", {inputs, input_count}, options, result);
}

pvg_status pvg_validate_change(const pvg_input *old_inputs, size_t old_input_count, const pvg_input *inputs, size_t input_count,
                               const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (old_input_count == 0) return PVG_BAD_ARGUMENT;
  return act("validate", {inputs, input_count}, {old_inputs, old_input_count}, options, result, [](Request &) {});
}

pvg_status pvg_diff(const pvg_input *old_inputs, size_t old_input_count, int32_t old_state, const pvg_input *inputs, size_t input_count,
                    const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (old_input_count == 0 || old_state < PVG_STATE_RESOURCES || old_state > PVG_STATE_OBJECTS) return PVG_BAD_ARGUMENT;
  return act("diff", {inputs, input_count}, {old_inputs, old_input_count}, options, result,
             [&](Request &request) { request.old_state = pvg::capi::old_state_of(old_state); });
}

pvg_status pvg_plan(const pvg_input *old_inputs, size_t old_input_count, int32_t old_state, const pvg_input *inputs, size_t input_count,
                    const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (old_state != PVG_STATE_RESOURCES && old_state != PVG_STATE_LIVE) return PVG_BAD_ARGUMENT;
  return act("plan", {inputs, input_count}, {old_inputs, old_input_count}, options, result,
             [&](Request &request) { request.old_state = pvg::capi::old_state_of(old_state); });
}

pvg_status pvg_next(const pvg_input *live, size_t live_count, const pvg_input *inputs, size_t input_count, const pvg_options *options,
                    pvg_result **result) {
  return compile({inputs, input_count}, {live, live_count}, options, result, [](Request &request, pvg_result &made) {
    action_of("next").run(request, made);
    return PVG_OK;
  });
}

pvg_status pvg_advise_scale(const pvg_input *inputs, size_t input_count, const char *target, const pvg_options *options,
                            pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (target == nullptr) return PVG_BAD_ARGUMENT;
  return act("advise_scale", {inputs, input_count}, {}, options, result, [&](Request &request) { request.given.scale = target; });
}

pvg_status pvg_starter(const char *size, const char *storage, const char *zones, const pvg_options *options, pvg_result **result) {
  return act("starter", {}, {}, options, result, [&](Request &request) {
    if (size != nullptr) request.given.size = size;
    if (storage != nullptr) request.given.storage = storage;
    request.given.zones = or_empty(zones);
  });
}

pvg_status pvg_summarize(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("summarize", {inputs, input_count}, options, result);
}

pvg_status pvg_teardown(const pvg_input *inputs, size_t input_count, int32_t delete_data, const pvg_options *options, pvg_result **result) {
  return pvg_live_teardown(nullptr, 0, inputs, input_count, delete_data, options, result);
}

pvg_status pvg_live_teardown(const pvg_input *live, size_t live_count, const pvg_input *inputs, size_t input_count, int32_t delete_data,
                             const pvg_options *options, pvg_result **result) {
  return act("teardown", {inputs, input_count}, {live, live_count}, options, result,
             [&](Request &request) { request.given.delete_data = delete_data != 0; });
}

pvg_status pvg_matrix(const pvg_input *matrix, const pvg_options *options, pvg_result **result) {
  return act("matrix", {matrix, 1}, options, result);
}

pvg_status pvg_bundle(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("bundle", {inputs, input_count}, options, result);
}

pvg_status pvg_fn(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("fn", {inputs, input_count}, options, result);
}

pvg_status pvg_adopt(const pvg_input *live_inputs, size_t live_input_count, const pvg_input *inputs, size_t input_count,
                     const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (live_input_count == 0) return PVG_BAD_ARGUMENT;
  return act("adopt", {inputs, input_count}, {live_inputs, live_input_count}, options, result, [](Request &) {});
}

pvg_status pvg_live_status(const pvg_input *live_inputs, size_t live_input_count, const pvg_input *inputs, size_t input_count,
                           const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (live_inputs == nullptr && live_input_count > 0) return PVG_BAD_ARGUMENT;
  pvg_watch *watch = nullptr;
  pvg_status status = pvg_watch_open(inputs, input_count, options, &watch, result);
  const std::unique_ptr<pvg_watch, void (*)(pvg_watch *)> owner(watch, pvg_watch_free);
  if (status != PVG_OK) return status;
  pvg_result_free(*result);
  *result = nullptr;
  for (size_t i = 0; i < live_input_count && status == PVG_OK; ++i) {
    const pvg_input &live = live_inputs[i];
    const char *name = live.name != nullptr ? live.name : "<input>";
    if (live.size > 0) status = pvg_watch_read(watch, name, live.data, live.size);
    if (status == PVG_OK) status = pvg_watch_read(watch, name, nullptr, 0);
  }
  return status == PVG_OK ? pvg_watch_status(watch, options, result) : status;
}

pvg_status pvg_stream_check(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("stream_check", {inputs, input_count}, options, result);
}

pvg_status pvg_watch_open(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_watch **watch, pvg_result **result) {
  if (watch != nullptr) *watch = nullptr;
  if (result != nullptr) *result = nullptr;
  if (watch == nullptr) return PVG_BAD_ARGUMENT;
  auto opened = std::unique_ptr<pvg_watch>(new (std::nothrow) pvg_watch);
  if (opened == nullptr) return PVG_NO_MEMORY;
  const pvg_status status = compile({inputs, input_count}, {}, options, result, [&](const Request &request, pvg_result &made) {
    opened->state = pvg::watch(made.sources, request.options, made.compiled.diagnostics);
    return PVG_OK;
  });
  if (status == PVG_OK) *watch = opened.release();
  return status;
}

pvg_status pvg_watch_select(pvg_watch *watch, const char *name) {
  if (watch == nullptr || name == nullptr) return PVG_BAD_ARGUMENT;
  return guarded([&] {
    watch->state.names.emplace_back(name);
    return PVG_OK;
  });
}

pvg_status pvg_watch_read(pvg_watch *watch, const char *stream, const char *data, size_t size) {
  if (watch == nullptr || stream == nullptr || (data == nullptr && size > 0)) return PVG_BAD_ARGUMENT;
  return guarded([&] {
    pvg::read_live(watch->state, stream, {data, size});
    return PVG_OK;
  });
}

pvg_status pvg_watch_status(const pvg_watch *watch, const pvg_options *options, pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (watch == nullptr) return PVG_BAD_ARGUMENT;
  pvg_options known = PVG_OPTIONS_INIT;
  if (const pvg_status status = known_options(options, known); status != PVG_OK) return status;
  // The others are of the resources.
  pvg_options form = PVG_OPTIONS_INIT;
  form.format = known.format;
  return compile({}, {}, &form, result, [&](const Request &request, pvg_result &made) {
    if (!has_format(action_of("live_status"), request.format)) return PVG_BAD_ARGUMENT;
    pvg::capi::report_status(watch->state, request.format, made);
    return PVG_OK;
  });
}

void pvg_watch_free(pvg_watch *watch) { delete watch; }

pvg_status pvg_default(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("default", {inputs, input_count}, options, result);
}

pvg_status pvg_convert(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("convert", {inputs, input_count}, options, result);
}

pvg_status pvg_explain_survival(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("explain_survival", {inputs, input_count}, options, result);
}

pvg_status pvg_explain_why(const pvg_input *inputs, size_t input_count, const char *object, const char *path, const pvg_options *options,
                           pvg_result **result) {
  if (result != nullptr) *result = nullptr;
  if (object == nullptr || path == nullptr) return PVG_BAD_ARGUMENT;
  return act("explain_why", {inputs, input_count}, {}, options, result, [&](Request &request) {
    request.given.why = object;
    request.arguments = {path};
  });
}

pvg_status pvg_lint(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("lint", {inputs, input_count}, options, result);
}

pvg_status pvg_images(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("images", {inputs, input_count}, options, result);
}

pvg_status pvg_graph(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result) {
  return act("graph", {inputs, input_count}, options, result);
}

pvg_status pvg_explain_modes(const pvg_options *options, pvg_result **result) { return act("explain_modes", {}, options, result); }

pvg_status pvg_explain_field(const char *path, const pvg_options *options, pvg_result **result) {
  return act("explain_field", {}, {}, options, result, [&](Request &request) { request.arguments = {or_empty(path)}; });
}

pvg_status pvg_schema(const char *kind, const pvg_options *options, pvg_result **result) {
  return act("schema", {}, {}, options, result, [&](Request &request) { request.arguments = {or_empty(kind)}; });
}

pvg_status pvg_crd(const char *kind, int32_t slim, const pvg_options *options, pvg_result **result) {
  return act("crd", {}, {}, options, result, [&](Request &request) {
    request.arguments = {or_empty(kind)};
    request.given.slim = slim != 0;
  });
}

pvg_status pvg_call(const char *request, size_t size, pvg_result **result) {
  if (result == nullptr) return PVG_BAD_ARGUMENT;
  *result = nullptr;
  if (request == nullptr && size > 0) return PVG_BAD_ARGUMENT;
  return guarded([&] {
    const std::string_view all(or_empty(request), size);
    const std::string_view line = all.substr(0, all.find('\n'));
    std::vector<pvg::Source> asked = {{"<call>", std::string(line)}};
    pvg::Diagnostics problems;
    pvg::capi::CallTexts texts = pvg::capi::read_call(asked.front(), all.substr(std::min(line.size() + 1, all.size())), problems);
    return problems.has_errors() ? refuse(std::move(asked), std::move(problems), result) : answer(texts, result);
  });
}

uint32_t pvg_version_number(void) { return PVG_VERSION_NUMBER; }

const char *pvg_version(void) { return PVG_VERSION; }

const char *pvg_status_text(pvg_status status) {
  switch (static_cast<int>(status)) {
    case PVG_OK: return "success";
    case PVG_INVALID_INPUT: return "the input has errors";
    case PVG_BAD_ARGUMENT:
      return "invalid argument: check that pvg_options is initialized with PVG_OPTIONS_INIT, that the function supports its format, and "
             "that no required pointer is NULL and no number is out of range";
    case PVG_UNSUPPORTED: return "option not supported by this version of the library";
    case PVG_NO_MEMORY: return "out of memory";
    case PVG_INTERNAL: return "internal error";
    case PVG_STOPPED: return "stopped by the caller";
    default: return "unknown status";
  }
}

}  // extern "C"
