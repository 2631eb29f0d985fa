// A header-only C++17 wrapper for the C API in pravegagen.h, so no C++ type is part of the ABI. Handles free themselves, objects and
// diagnostics are ranges, and strings are std::string_view. Invalid input never throws: the Result reports it. The only exceptions are
// std::bad_alloc, while the arguments are prepared, and those that your own callback throws.
//
//   pravegagen::Result result = pravegagen::render({{"cluster.yaml", text}});
//   if (!result) for (const auto& d : result.error().diagnostics()) std::cerr << d.rendered;
//   else std::cout << result->output();
//
// Result has the member names of std::expected, but never throws: the value of a failed Result is empty. Objects and diagnostics are
// random-access ranges. In C++20 they are also views, and they keep their data alive. A std::string_view obtained from a Result is valid
// as long as the Result exists.
#ifndef PRAVEGAGEN_PRAVEGAGEN_HPP
#define PRAVEGAGEN_PRAVEGAGEN_HPP

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <exception>
#include <functional>
#include <iterator>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>
#if __cplusplus >= 202002L
#include <ranges>
#endif

#include "pravegagen/pravegagen.h"
#include "pravegagen/version.h"

namespace pravegagen {

enum class Status : std::int32_t {
  ok = PVG_OK,
  invalid_input = PVG_INVALID_INPUT,
  bad_argument = PVG_BAD_ARGUMENT,
  unsupported = PVG_UNSUPPORTED,
  no_memory = PVG_NO_MEMORY,
  internal = PVG_INTERNAL,
  stopped = PVG_STOPPED,
};

enum class Mode : std::int32_t {
  standard = PVG_MODE_DEFAULT,
  operators = PVG_MODE_OPERATOR,
  hardened = PVG_MODE_HARDENED,
};

enum class UnknownFields : std::int32_t {
  standard = PVG_UNKNOWN_STANDARD,
  error = PVG_UNKNOWN_ERROR,
  warn = PVG_UNKNOWN_WARN,
  prune = PVG_UNKNOWN_PRUNE,
  keep = PVG_UNKNOWN_KEEP,
};

enum class Format : std::int32_t {
  yaml = PVG_FORMAT_YAML,
  json = PVG_FORMAT_JSON,
  list = PVG_FORMAT_LIST,
  ndjson = PVG_FORMAT_NDJSON,
  objects = PVG_FORMAT_OBJECTS,
  text = PVG_FORMAT_TEXT,
  map = PVG_FORMAT_MAP,
  patch = PVG_FORMAT_PATCH,
  script = PVG_FORMAT_SCRIPT,
  workflow = PVG_FORMAT_WORKFLOW,
  cyclonedx = PVG_FORMAT_CYCLONEDX,
  dot = PVG_FORMAT_DOT,
  mermaid = PVG_FORMAT_MERMAID,
  svg = PVG_FORMAT_SVG,
  html = PVG_FORMAT_HTML,
  chart = PVG_FORMAT_CHART,
  kustomization = PVG_FORMAT_KUSTOMIZATION,
};

// Specifies what the old inputs of a comparison contain. With State::objects, the new inputs are also Kubernetes objects.
enum class State : std::int32_t {
  resources = PVG_STATE_RESOURCES,
  live = PVG_STATE_LIVE,
  objects = PVG_STATE_OBJECTS,
};

enum class Severity : std::int32_t { warning = PVG_SEVERITY_WARNING, error = PVG_SEVERITY_ERROR };

// The text of an input. It either refers to a string that must outlive the call, or owns a std::string that was moved into it.
class Text : public std::string_view {
 public:
  using std::string_view::string_view;
  template <typename T, typename = std::enable_if_t<std::is_convertible_v<const T &, std::string_view>>>
  Text(const T &text) noexcept : std::string_view(text) {}
  Text(std::string &&text) : Text(std::make_shared<const std::string>(std::move(text))) {}

 private:
  explicit Text(std::shared_ptr<const std::string> kept) noexcept : std::string_view(*kept), kept_(std::move(kept)) {}
  std::shared_ptr<const std::string> kept_;
};

struct Input {
  std::string name;
  Text text;
};

// Identifies an overlay, a file that modifies the rendered objects.
struct Overlay {
  std::string_view name;
  std::string_view config;  // The input whose RenderConfig lists the overlay. Empty if the options list it.
};

// Changes the rendered objects, and applies the listed overlays, if there are any. It returns true and sets `answer` to the modified
// objects, or returns false and sets `answer` to an error message. An exception that it throws propagates to the caller.
using OverlayFunction = std::function<bool(std::string_view objects, const std::vector<Overlay> &overlays, std::string &answer)>;

struct Options {
  Mode mode = Mode::standard;
  UnknownFields unknown_fields = UnknownFields::standard;
  Format format = Format::yaml;
  bool strict = false;
  std::string default_namespace;
  std::vector<std::string> settings;      // Field overrides, each "KIND[/NAME].path=value".
  Mode old_mode = Mode::standard;         // The mode of the old inputs in a comparison. Defaults to `mode`.
  bool claims = false;                    // If true, render() also collects claims().
  OverlayFunction overlay;                // Changes the objects. If empty, an input that lists overlays is an error.
  std::vector<std::string> overlays;      // Overlays to apply after those in the RenderConfig.
  std::vector<std::string> accepted;      // Data-loss findings to acknowledge, each "CODE=KIND/NAME" as plan() reports it.
  std::vector<std::string> old_settings;  // Field overrides for the old inputs in a comparison.
  std::vector<std::string> restart;       // Components for plan() to restart, such as "segment-store".
  std::vector<std::string> replace;       // Names of the pods for plan() to replace.
  std::time_t now = 0;                    // The current time for next(). With 0, next() reads the system clock.
};

struct Object {
  std::string_view api_version;
  std::string_view kind;
  std::string_view namespace_;
  std::string_view name;
  std::string_view component;
  std::string_view role;
  std::string_view text;         // The object's YAML, with Format::objects.
  std::string_view map_pointer;  // The object's place in Format::map as a JSON Pointer, such as "/bookie/statefulSet".
};

// Something that a cluster needs exclusively. Two clusters conflict if they have claims with the same `what`, which is a stable key.
struct Claim {
  std::string_view kind;  // "name", "storage", "metadata" or "address".
  std::string_view what;
  std::string_view file;
  std::uint64_t line = 0;
  std::uint64_t column = 0;
};

struct Diagnostic {
  Severity severity = Severity::error;
  std::uint32_t number = 0;
  std::string_view code;
  std::string_view path;
  std::string_view file;
  std::uint64_t line = 0;
  std::uint64_t column = 0;
  std::string_view message;
  std::string_view hint;
  std::string_view rendered;
};

namespace detail {

inline std::string_view view(const pvg_text &text) noexcept {
  return text.data == nullptr ? std::string_view() : std::string_view(text.data, text.size);
}

inline Object object_of(const pvg_object &o) noexcept {
  return {view(o.api_version), view(o.kind), view(o.object_namespace), view(o.name), view(o.component),
          view(o.role),        view(o.text), view(o.map_pointer)};
}

inline Object object_at(pvg_result *result, std::size_t index) noexcept {
  pvg_object o = PVG_OBJECT_INIT;
  return pvg_result_object(result, index, &o) == PVG_OK ? object_of(o) : Object();
}

// Passes objects to the caller's callback. An exception must not unwind through C code, so it is stored here and rethrown later.
template <typename Take>
struct Receiver {
  Take &take;
  std::exception_ptr thrown;

  static std::int32_t receive(void *context, const pvg_object *object) noexcept {
    Receiver &self = *static_cast<Receiver *>(context);
#ifdef __cpp_exceptions
    try {
      return self.take(object_of(*object)) ? 0 : 1;
    } catch (...) {
      self.thrown = std::current_exception();
      return 1;
    }
#else
    return self.take(object_of(*object)) ? 0 : 1;
#endif
  }
};

inline Claim claim_at(pvg_result *result, std::size_t index) noexcept {
  pvg_claim c = PVG_CLAIM_INIT;
  if (pvg_result_claim(result, index, &c) != PVG_OK) return {};
  return {view(c.kind), view(c.what), view(c.file), c.line, c.column};
}

inline Diagnostic diagnostic_at(pvg_result *result, std::size_t index) noexcept {
  pvg_diagnostic d = PVG_DIAGNOSTIC_INIT;
  if (pvg_result_diagnostic(result, index, &d) != PVG_OK) return {};
  return {static_cast<Severity>(d.severity),
          d.number,
          view(d.code),
          view(d.path),
          view(d.file),
          d.line,
          d.column,
          view(d.message),
          view(d.hint),
          view(d.rendered)};
}

}  // namespace detail

// A range over the items of a Result. Each item is constructed when it is accessed.
template <typename T, T (*At)(pvg_result *, std::size_t)>
class Range {
 public:
  class iterator {
   public:
    // Dereferencing returns a temporary, so before C++20 this is only an input iterator.
    using iterator_category = std::input_iterator_tag;
#if __cplusplus >= 202002L
    using iterator_concept = std::random_access_iterator_tag;
#endif
    using value_type = T;
    using difference_type = std::ptrdiff_t;
    using pointer = void;
    using reference = T;

    iterator() = default;
    iterator(std::shared_ptr<pvg_result> result, std::size_t index) noexcept : result_(std::move(result)), index_(index) {}

    T operator*() const noexcept { return At(result_.get(), index_); }
    T operator[](difference_type n) const noexcept { return *(*this + n); }
    iterator &operator+=(difference_type n) noexcept {
      index_ += static_cast<std::size_t>(n);
      return *this;
    }
    iterator &operator-=(difference_type n) noexcept { return *this += -n; }
    iterator &operator++() noexcept { return *this += 1; }
    iterator &operator--() noexcept { return *this -= 1; }
    iterator operator++(int) noexcept {
      const iterator before = *this;
      ++*this;
      return before;
    }
    iterator operator--(int) noexcept {
      const iterator before = *this;
      --*this;
      return before;
    }
    friend iterator operator+(iterator i, difference_type n) noexcept { return i += n; }
    friend iterator operator+(difference_type n, iterator i) noexcept { return i += n; }
    friend iterator operator-(iterator i, difference_type n) noexcept { return i -= n; }
    friend difference_type operator-(const iterator &a, const iterator &b) noexcept {
      return static_cast<difference_type>(a.index_) - static_cast<difference_type>(b.index_);
    }
    friend bool operator==(const iterator &a, const iterator &b) noexcept { return a.index_ == b.index_; }
    friend bool operator!=(const iterator &a, const iterator &b) noexcept { return a.index_ != b.index_; }
    friend bool operator<(const iterator &a, const iterator &b) noexcept { return a.index_ < b.index_; }
    friend bool operator>(const iterator &a, const iterator &b) noexcept { return b < a; }
    friend bool operator<=(const iterator &a, const iterator &b) noexcept { return !(b < a); }
    friend bool operator>=(const iterator &a, const iterator &b) noexcept { return !(a < b); }

   private:
    std::shared_ptr<pvg_result> result_;
    std::size_t index_ = 0;
  };

  Range() = default;
  Range(std::shared_ptr<pvg_result> result, std::size_t size) noexcept : result_(std::move(result)), size_(size) {}

  [[nodiscard]] iterator begin() const noexcept { return {result_, 0}; }
  [[nodiscard]] iterator end() const noexcept { return {result_, size_}; }
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] T operator[](std::size_t index) const noexcept { return At(result_.get(), index); }

 private:
  std::shared_ptr<pvg_result> result_;
  std::size_t size_ = 0;
};

using Objects = Range<Object, detail::object_at>;
using Claims = Range<Claim, detail::claim_at>;
using Diagnostics = Range<Diagnostic, detail::diagnostic_at>;

class Result;

// The output of a call. It is empty if the call failed.
class Output {
 public:
  [[nodiscard]] std::string_view output() const noexcept {
    pvg_text text = {nullptr, 0};
    return pvg_result_output(handle_.get(), &text) == PVG_OK ? detail::view(text) : std::string_view();
  }
  [[nodiscard]] Objects objects() const noexcept {
    std::size_t count = 0;
    return {handle_, pvg_result_object_count(handle_.get(), &count) == PVG_OK ? count : 0};
  }
  [[nodiscard]] std::size_t finding_count() const noexcept {
    std::size_t count = 0;
    return pvg_result_finding_count(handle_.get(), &count) == PVG_OK ? count : 0;
  }
  [[nodiscard]] std::size_t blocked_count() const noexcept {
    std::size_t count = 0;
    return pvg_result_blocked_count(handle_.get(), &count) == PVG_OK ? count : 0;
  }
  [[nodiscard]] Claims claims() const noexcept {
    std::size_t count = 0;
    return {handle_, pvg_result_claim_count(handle_.get(), &count) == PVG_OK ? count : 0};
  }
  const Output *operator->() const noexcept { return this; }

 private:
  friend class Result;
  explicit Output(std::shared_ptr<pvg_result> handle) noexcept : handle_(std::move(handle)) {}
  std::shared_ptr<pvg_result> handle_;
};

// The reason why a call failed.
class Failure {
 public:
  [[nodiscard]] Status status() const noexcept { return status_; }
  [[nodiscard]] std::string_view message() const noexcept { return pvg_status_text(static_cast<pvg_status>(status_)); }
  // Empty unless the status is Status::invalid_input.
  [[nodiscard]] Diagnostics diagnostics() const noexcept { return diagnostics_; }

 private:
  friend class Result;
  Failure(Status status, Diagnostics diagnostics) noexcept : status_(status), diagnostics_(std::move(diagnostics)) {}
  Status status_;
  Diagnostics diagnostics_;
};

// The outcome of a call. With the status bad_argument, unsupported, no_memory or internal, it is empty, except that call() still returns
// diagnostics.
class Result {
 public:
  using value_type = Output;
  using error_type = Failure;

  Result(Status status, pvg_result *handle) : status_(status), handle_(handle, &pvg_result_free) {}
  Result(Result &&) noexcept = default;
  Result &operator=(Result &&) noexcept = default;

  [[nodiscard]] bool has_value() const noexcept { return status_ == Status::ok; }
  explicit operator bool() const noexcept { return has_value(); }
  [[nodiscard]] Output value() const noexcept { return Output(handle_); }
  Output operator*() const noexcept { return value(); }
  Output operator->() const noexcept { return value(); }
  [[nodiscard]] Failure error() const noexcept { return {status_, diagnostics()}; }

  [[nodiscard]] bool ok() const noexcept { return has_value(); }
  [[nodiscard]] Status status() const noexcept { return status_; }
  [[nodiscard]] std::string_view output() const & noexcept { return value().output(); }
  [[nodiscard]] std::string output() const && { return std::string(value().output()); }
  [[nodiscard]] Objects objects() const noexcept { return value().objects(); }
  [[nodiscard]] std::size_t finding_count() const noexcept { return value().finding_count(); }
  [[nodiscard]] std::size_t blocked_count() const noexcept { return value().blocked_count(); }
  [[nodiscard]] Claims claims() const noexcept { return value().claims(); }

  // Includes warnings, so a successful Result can also have diagnostics.
  [[nodiscard]] Diagnostics diagnostics() const noexcept {
    std::size_t count = 0;
    return {handle_, pvg_result_diagnostic_count(handle_.get(), &count) == PVG_OK ? count : 0};
  }
  [[nodiscard]] std::string_view diagnostics_json() const noexcept {
    pvg_text text = {nullptr, 0};
    return pvg_result_diagnostics_json(handle_.get(), &text) == PVG_OK ? detail::view(text) : std::string_view();
  }
  [[nodiscard]] std::string_view diagnostics_sarif() const noexcept {
    pvg_text text = {nullptr, 0};
    return pvg_result_diagnostics_sarif(handle_.get(), &text) == PVG_OK ? detail::view(text) : std::string_view();
  }

 private:
  Status status_;
  std::shared_ptr<pvg_result> handle_;
};

namespace detail {

using Compilation = pvg_status (*)(const pvg_input *, std::size_t, const pvg_options *, pvg_result **);

inline std::vector<pvg_input> list_of(const std::vector<Input> &inputs) {
  std::vector<pvg_input> list;
  list.reserve(inputs.size());
  for (const Input &input : inputs) list.push_back({input.name.c_str(), input.text.data(), input.text.size()});
  return list;
}

// Adapts an OverlayFunction to the C callback, whose answer must stay valid after it returns.
struct OverlayCall {
  const OverlayFunction &function;
  std::string answer;
  std::exception_ptr thrown;

  static pvg_status run(void *context, pvg_text objects, const pvg_overlay *overlays, std::size_t count, pvg_text *answer) {
    auto *call = static_cast<OverlayCall *>(context);
    std::vector<Overlay> list;
    for (std::size_t i = 0; i < count; ++i) list.push_back({view(overlays[i].name), view(overlays[i].config)});
    call->answer.clear();
    bool done = false;
#ifdef __cpp_exceptions
    try {
      done = call->function(view(objects), list, call->answer);
    } catch (...) {
      call->thrown = std::current_exception();
    }
#else
    done = call->function(view(objects), list, call->answer);
#endif
    *answer = {call->answer.c_str(), call->answer.size()};
    return done ? PVG_OK : PVG_INVALID_INPUT;
  }
};

inline std::vector<const char *> pointers_to(const std::vector<std::string> &texts) {
  std::vector<const char *> pointers;
  pointers.reserve(texts.size());
  for (const std::string &text : texts) pointers.push_back(text.c_str());
  return pointers;
}

// Converts the options to pvg_options and calls the C function.
template <typename Call>
Result with_options(const Options &options, Call call) {
  pvg_options given = PVG_OPTIONS_INIT;
  given.mode = static_cast<std::int32_t>(options.mode);
  given.old_mode = static_cast<std::int32_t>(options.old_mode);
  given.unknown_fields = static_cast<std::int32_t>(options.unknown_fields);
  given.format = static_cast<std::int32_t>(options.format);
  given.strict = options.strict ? 1 : 0;
  given.claims = options.claims ? 1 : 0;
  given.default_namespace = options.default_namespace.c_str();
  const std::vector<const char *> settings = pointers_to(options.settings);
  given.settings = settings.data();
  given.setting_count = settings.size();
  const std::vector<const char *> overlays = pointers_to(options.overlays);
  given.overlays = overlays.data();
  given.overlay_count = overlays.size();
  const std::vector<const char *> accepted = pointers_to(options.accepted);
  given.accepted = accepted.data();
  given.accepted_count = accepted.size();
  const std::vector<const char *> old_settings = pointers_to(options.old_settings);
  given.old_settings = old_settings.data();
  given.old_setting_count = old_settings.size();
  const std::vector<const char *> restart = pointers_to(options.restart);
  given.restart = restart.data();
  given.restart_count = restart.size();
  const std::vector<const char *> replace = pointers_to(options.replace);
  given.replace = replace.data();
  given.replace_count = replace.size();
  OverlayCall overlay{options.overlay, {}, nullptr};
  if (options.overlay) {
    given.overlay = OverlayCall::run;
    given.overlay_context = &overlay;
  }
  pvg_result *handle = nullptr;
  const pvg_status status = call(&given, &handle);
  Result result(static_cast<Status>(status), handle);
  if (overlay.thrown) std::rethrow_exception(overlay.thrown);
  return result;
}

inline Result call(Compilation compilation, const std::vector<Input> &inputs, const Options &options) {
  const std::vector<pvg_input> list = list_of(inputs);
  return with_options(options,
                      [&](const pvg_options *given, pvg_result **handle) { return compilation(list.data(), list.size(), given, handle); });
}

}  // namespace detail

// Renders the inputs to Kubernetes objects. All inputs form one input set and can refer to each other.
[[nodiscard]] inline Result render(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_render, inputs, options);
}

// Renders like render(), but calls take(const Object &) for each object, so that the complete text is never in memory. The callback runs
// only after all inputs have passed validation. It returns false to stop (Status::stopped). Its exceptions propagate to the caller.
template <typename Take>
[[nodiscard]] Result render_each(const std::vector<Input> &inputs, Take &&take, const Options &options = {}) {
  const std::vector<pvg_input> list = detail::list_of(inputs);
  detail::Receiver<Take> receiver{take, nullptr};
  Result result = detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_render_each(list.data(), list.size(), given, detail::Receiver<Take>::receive, &receiver, handle);
  });
  if (receiver.thrown) std::rethrow_exception(receiver.thrown);
  return result;
}

// Validates the inputs and returns only diagnostics.
[[nodiscard]] inline Result validate(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_validate, inputs, options);
}

// Validates the inputs, and also checks that the change from the old inputs is safe.
[[nodiscard]] inline Result validate_change(const std::vector<Input> &old_inputs, const std::vector<Input> &inputs,
                                            const Options &options = {}) {
  const std::vector<pvg_input> old_list = detail::list_of(old_inputs);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_validate_change(old_list.data(), old_list.size(), list.data(), list.size(), given, handle);
  });
}

// Reads a RenderMatrix. Each object is an environment, and its text lists the environment's settings, one per line.
[[nodiscard]] inline Result matrix(const Input &input) {
  const pvg_input given = {input.name.c_str(), input.text.data(), input.text.size()};
  pvg_result *handle = nullptr;
  const pvg_status status = pvg_matrix(&given, nullptr, &handle);
  return {static_cast<Status>(status), handle};
}

// Generates a Helm chart or a kustomization. Each object is a file: its name is the path, and its text is the content.
[[nodiscard]] inline Result bundle(const std::vector<Input> &inputs, const Options &options) {
  return detail::call(pvg_bundle, inputs, options);
}

// Runs as a KRM function or a Helm post-renderer. The first input comes from the calling tool. A ResourceList output also lists errors.
[[nodiscard]] inline Result run_function(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_fn, inputs, options);
}

// Returns the custom resources with their default values filled in. Formats: yaml, json.
[[nodiscard]] inline Result fill_defaults(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_default, inputs, options);
}

// Converts the custom resources to the current API version. Formats: yaml, json.
[[nodiscard]] inline Result convert(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_convert, inputs, options);
}

// Reports which failures each Pravega deployment tolerates. Formats: text, json, yaml.
[[nodiscard]] inline Result explain_survival(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_explain_survival, inputs, options);
}

// Traces a value in the rendered object "Kind/name" to the input fields that determine it. Formats: text, json.
[[nodiscard]] inline Result explain_why(const std::vector<Input> &inputs, const std::string &object, const std::string &path,
                                        const Options &options = {}) {
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_explain_why(list.data(), list.size(), object.c_str(), path.c_str(), given, handle);
  });
}

// Checks the rendered objects for security and reliability problems. Formats: text, json, yaml.
[[nodiscard]] inline Result lint(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_lint, inputs, options);
}

// Lists the container images in the rendered objects. Formats: text, json, yaml, cyclonedx.
[[nodiscard]] inline Result images(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_images, inputs, options);
}

// Reports the CPU, memory, nodes, volumes and load balancers that the rendered objects require. Formats: text, json, yaml.
[[nodiscard]] inline Result summarize(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_summarize, inputs, options);
}

// Generates a commented input file to start from. `size` is laptop, small or production. `storage` is claim, nfs, s3, azure, gcp or hdfs.
// `zones` is a list such as "a,b,c", or empty.
[[nodiscard]] inline Result starter(const std::string &size = "laptop", const std::string &storage = "claim",
                                    const std::string &zones = {}) {
  return detail::with_options({}, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_starter(size.c_str(), storage.c_str(), zones.c_str(), given, handle);
  });
}

// Draws the topology of pods, volumes and connections. Formats: dot, mermaid, svg, html, json, yaml.
[[nodiscard]] inline Result graph(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_graph, inputs, options);
}

// Lists every difference between hardened mode and operator mode. Formats: text, json, yaml.
[[nodiscard]] inline Result explain_modes(Format format = Format::text) {
  pvg_options options = PVG_OPTIONS_INIT;
  options.format = static_cast<std::int32_t>(format);
  pvg_result *handle = nullptr;
  const pvg_status status = pvg_explain_modes(&options, &handle);
  return {static_cast<Status>(status), handle};
}

// Describes the field at a path, or lists all kinds if the path is empty. Formats: text, json, yaml.
[[nodiscard]] inline Result explain_field(const std::string &path, Format format = Format::text) {
  Options options;
  options.format = format;
  return detail::with_options(
      options, [&](const pvg_options *given, pvg_result **handle) { return pvg_explain_field(path.c_str(), given, handle); });
}

// Returns the JSON Schema of a kind, or of all kinds if `kind` is empty. Formats: json, yaml.
[[nodiscard]] inline Result schema(const std::string &kind = {}, Format format = Format::json) {
  Options options;
  options.format = format;
  return detail::with_options(options,
                              [&](const pvg_options *given, pvg_result **handle) { return pvg_schema(kind.c_str(), given, handle); });
}

// Returns the CustomResourceDefinition of a kind, or of all kinds if `kind` is empty. `slim` omits descriptions and the schemas of pod
// templates. Formats: json, yaml.
[[nodiscard]] inline Result crd(const std::string &kind = {}, bool slim = false, Format format = Format::yaml) {
  Options options;
  options.format = format;
  return detail::with_options(
      options, [&](const pvg_options *given, pvg_result **handle) { return pvg_crd(kind.c_str(), slim ? 1 : 0, given, handle); });
}

// Runs a CLI command by name. pvg_call() documents the request.
[[nodiscard]] inline Result call(std::string_view request) {
  pvg_result *handle = nullptr;
  const pvg_status status = pvg_call(request.data(), request.size(), &handle);
  return {static_cast<Status>(status), handle};
}

[[nodiscard]] inline std::string_view version() noexcept { return pvg_version(); }
[[nodiscard]] inline std::uint32_t version_number() noexcept { return pvg_version_number(); }
[[nodiscard]] inline std::string_view status_text(Status status) noexcept { return pvg_status_text(static_cast<pvg_status>(status)); }

}  // namespace pravegagen

#include <pravegagen/day_two.hpp>

#if __cplusplus >= 202002L
// Both ranges are cheap to copy, and their iterators stay valid without them.
template <typename T, T (*At)(pvg_result *, std::size_t)>
inline constexpr bool std::ranges::enable_view<pravegagen::Range<T, At>> = true;
template <typename T, T (*At)(pvg_result *, std::size_t)>
inline constexpr bool std::ranges::enable_borrowed_range<pravegagen::Range<T, At>> = true;
#endif

#endif
