// The functions of pravegagen.hpp that operate on running clusters. Include pravegagen.hpp instead of this header.
#ifndef PRAVEGAGEN_DAY_TWO_HPP
#define PRAVEGAGEN_DAY_TWO_HPP

#include <pravegagen/pravegagen.hpp>

namespace pravegagen {

// Compares the rendered objects with a previous version or a live cluster. finding_count() is the number of objects that differ. Formats:
// text, json, yaml, patch.
[[nodiscard]] inline Result diff(const std::vector<Input> &old_inputs, State old_state, const std::vector<Input> &inputs,
                                 const Options &options = {}) {
  const std::vector<pvg_input> old_list = detail::list_of(old_inputs);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_diff(old_list.data(), old_list.size(), static_cast<std::int32_t>(old_state), list.data(), list.size(), given, handle);
  });
}

// Plans the ordered stages that update a cluster to match the inputs. finding_count() is the number of blocked changes. Formats: text,
// json, yaml, script, workflow, html.
[[nodiscard]] inline Result plan(const std::vector<Input> &old_inputs, State old_state, const std::vector<Input> &inputs,
                                 const Options &options = {}) {
  const std::vector<pvg_input> old_list = detail::list_of(old_inputs);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_plan(old_list.data(), old_list.size(), static_cast<std::int32_t>(old_state), list.data(), list.size(), given, handle);
  });
}

// Returns the next API requests that bring a cluster to the state of the inputs, as JSON. pvg_next() documents `live`.
[[nodiscard]] inline Result next(const std::vector<Input> &live, const std::vector<Input> &inputs, const Options &options = {}) {
  const std::vector<pvg_input> live_list = detail::list_of(live);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    pvg_options timed = *given;
    timed.now = options.now != 0 ? options.now : std::time(nullptr);
    return pvg_next(live_list.data(), live_list.size(), list.data(), list.size(), &timed, handle);
  });
}

// Recommends replica counts for a number of nodes ("9") or a write rate ("600Mi/s"). Formats: text, json, yaml.
[[nodiscard]] inline Result advise_scale(const std::vector<Input> &inputs, const std::string &target, const Options &options = {}) {
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_advise_scale(list.data(), list.size(), target.c_str(), given, handle);
  });
}

// Plans how to uninstall the clusters. Data is kept unless `delete_data` is true. Formats: text, json, yaml, script, workflow.
[[nodiscard]] inline Result teardown(const std::vector<Input> &inputs, bool delete_data, const Options &options = {}) {
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_teardown(list.data(), list.size(), delete_data ? 1 : 0, given, handle);
  });
}

// Plans a teardown from the live objects, as pvg_live_teardown() describes. finding_count() is the number of blockers.
[[nodiscard]] inline Result live_teardown(const std::vector<Input> &live, const std::vector<Input> &inputs, bool delete_data,
                                          const Options &options = {}) {
  const std::vector<pvg_input> live_list = detail::list_of(live);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_live_teardown(live_list.data(), live_list.size(), list.data(), list.size(), delete_data ? 1 : 0, given, handle);
  });
}

// Prepares the migration of clusters that the upstream operators manage. If `inputs` is empty, the live custom resources are used.
// finding_count() is the number of objects that would change. Formats: text, yaml, json, script.
[[nodiscard]] inline Result adopt(const std::vector<Input> &live, const std::vector<Input> &inputs = {}, const Options &options = {}) {
  const std::vector<pvg_input> live_list = detail::list_of(live);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_adopt(live_list.data(), live_list.size(), list.data(), list.size(), given, handle);
  });
}

// Reports the status of running clusters from the output of kubectl. If `inputs` is empty, every cluster is reported. finding_count() is
// the number of clusters that are not ready, and blocked_count() of them need manual action. Formats: text, json, yaml.
[[nodiscard]] inline Result live_status(const std::vector<Input> &live, const std::vector<Input> &inputs = {},
                                        const Options &options = {}) {
  const std::vector<pvg_input> live_list = detail::list_of(live);
  const std::vector<pvg_input> list = detail::list_of(inputs);
  return detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
    return pvg_live_status(live_list.data(), live_list.size(), list.data(), list.size(), given, handle);
  });
}

// Generates a smoke-test Job for each PravegaCluster. The Job completes once it can create a stream. Formats: yaml, json.
[[nodiscard]] inline Result stream_check(const std::vector<Input> &inputs, const Options &options = {}) {
  return detail::call(pvg_stream_check, inputs, options);
}

// Produces the report of live_status() from kubectl output that arrives in chunks. Use it for `kubectl get -w`, or for a list that exceeds
// the size limit of an Input.
class Watch {
 public:
  // opened() reports any errors in the inputs.
  explicit Watch(const std::vector<Input> &inputs = {}, const Options &options = {})
      : options_(options), opened_(detail::with_options(options, [&](const pvg_options *given, pvg_result **handle) {
          const std::vector<pvg_input> list = detail::list_of(inputs);
          pvg_watch *watch = nullptr;
          const pvg_status status = pvg_watch_open(list.data(), list.size(), given, &watch, handle);
          watch_.reset(watch);
          return status;
        })) {}

  [[nodiscard]] const Result &opened() const noexcept { return opened_; }
  // Limits the report to clusters with this name. Call it several times to select several names.
  Status select(const std::string &name) { return static_cast<Status>(pvg_watch_select(watch_.get(), name.c_str())); }
  // Reads the next chunk. An empty chunk ends the stream.
  Status read(const std::string &stream, std::string_view bytes) {
    return static_cast<Status>(pvg_watch_read(watch_.get(), stream.c_str(), bytes.data(), bytes.size()));
  }
  [[nodiscard]] Result status() const {
    return detail::with_options(
        options_, [&](const pvg_options *given, pvg_result **handle) { return pvg_watch_status(watch_.get(), given, handle); });
  }

 private:
  struct Free {
    void operator()(pvg_watch *watch) const noexcept { pvg_watch_free(watch); }
  };
  std::unique_ptr<pvg_watch, Free> watch_;
  Options options_;
  Result opened_;
};

}  // namespace pravegagen

#endif
