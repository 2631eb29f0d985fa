// pravegagen status
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <set>
#include <string>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/print_result.h"
#include "cli/request.h"
#include "io/connection.h"
#include "io/data_health.h"
#include "io/files.h"
#include "io/inputs.h"
#include "io/issuers.h"
#include "io/platform.h"
#include "io/secret_keys.h"
#include "io/streams_record.h"
#include "status/ca_renewal.h"
#include "text/trim.h"

namespace cli {

namespace {

const OptionRow kLiveStreams = {"live",
                                "",
                                "FILE|-",
                                "",
                                "Read the live objects from a file instead of running kubectl. The file is the output of 'kubectl get "
                                "-o json' or '-o yaml'. Multiple files are read concurrently",
                                true};
const OptionRow kWatch = {"watch", "w", "", "",
                          "Read updates from the --live stream until the clusters are ready or the stream ends. You must also pass the "
                          "files with the custom resources"};
const OptionRow kWait = {"wait", "", "DURATION", "",
                         "Poll with kubectl until the clusters are ready or this timeout expires. Examples: 90s, 10m, 1h30m"};
const OptionRow kNamespace = {"namespace", "n", "NAME", "",
                              "Namespace to query with kubectl, unless the custom resources set one. The default is the namespace of the "
                              "kubectl context. This option does not filter the objects read from --live"};
const OptionRow kResources = {"filename", "f", "FILE", "", "File or directory with the custom resources of the clusters to check", true};

// What kubectl prints comes by one descriptor for each run of it.
class Streams {
 public:
  Streams() = default;
  Streams(const Streams&) = delete;
  Streams& operator=(const Streams&) = delete;
  ~Streams() {
    for (const pollfd& one : open_) {
      if (one.fd > STDERR_FILENO) close(one.fd);
    }
  }

  [[nodiscard]] Failure add(const std::string& path) {
    const int descriptor = path == "-" ? STDIN_FILENO : open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return failure_text("read", path);
    open_.push_back({descriptor, POLLIN, 0});
    names_.push_back(path == "-" ? "<stdin>" : path);
    return std::nullopt;
  }

  [[nodiscard]] bool are_over() const { return open_.empty(); }

  // Hands on what there is to read; waits for it when told so. `any` tells whether there was something.
  [[nodiscard]] Failure read_some(pvg::Watched& watch, bool waits, bool& any) {
    any = false;
    if (poll(open_.data(), open_.size(), waits ? -1 : 0) < 0 && errno != EINTR) return failure_text("wait for", names_.front());
    for (std::size_t i = open_.size(); i-- > 0;) {
      if (open_[i].revents == 0) continue;
      any = true;
      const ssize_t got = read(open_[i].fd, buffer_.data(), buffer_.size());
      if (got < 0 && errno == EINTR) continue;
      if (got < 0) return failure_text("read", names_[i]);
      pvg::read_live(watch, names_[i], {buffer_.data(), static_cast<std::size_t>(got)});
      if (got == 0) remove(i);
    }
    return std::nullopt;
  }

 private:
  void remove(std::size_t i) {
    if (open_[i].fd > STDERR_FILENO) close(open_[i].fd);
    open_.erase(open_.begin() + static_cast<std::ptrdiff_t>(i));
    names_.erase(names_.begin() + static_cast<std::ptrdiff_t>(i));
  }

  std::vector<pollfd> open_;
  std::vector<std::string> names_;
  std::array<char, std::size_t{1} << 16U> buffer_{};
};

constexpr std::uint32_t kNothingOfOurs = 1101;  // the diagnostic

// The state is looked at whenever there is nothing to read for a moment: in the middle of a list it says nothing.
Failure read_until_ready(Streams& streams, pvg::Watched& watch) {
  bool waits = true;
  while (!streams.are_over()) {
    bool any = false;
    if (Failure failure = streams.read_some(watch, waits, any)) return failure;
    if (!any) {
      const pravegagen::Result now = watch_status(watch, PVG_FORMAT_JSON);
      const bool is_empty_yet = !now.diagnostics().empty() && now.diagnostics()[0].number == kNothingOfOurs;
      if (now.ok() ? now.finding_count() == 0 : !is_empty_yet) return std::nullopt;
    }
    waits = !any;
  }
  return std::nullopt;
}

int print_manifests(const Arguments& arguments, Request request) {
  const bool is_job = arguments.has("check-job");
  if (is_job && arguments.has("admin-pod")) throw UsageError("--check-job cannot be used with --admin-pod");
  if (arguments.has("watch") || !arguments.list("live").empty())
    throw UsageError(std::string(is_job ? "--check-job" : "--admin-pod") + " cannot be used with --live or --watch");
  if (request.format == PVG_FORMAT_TEXT) request.format = PVG_FORMAT_YAML;
  return print_action(arguments, is_job ? "stream_check" : "admin_pod", request);
}

// What is told of each cluster is made of these.
constexpr std::string_view kKinds = "sts,deploy,pods,pvc,svc,pdb,job";

// Names of clusters have no dots, and files of resources have an ending.
bool is_name(const std::string& operand) { return operand.find_first_of("./") == std::string::npos && operand != "-" && !operand.empty(); }

// Where the clusters are: in the namespaces of their resources, else in that of --namespace or of kubectl's context, which is "".
std::set<std::string> namespaces_of(const Inputs& inputs, const Request& request) {
  std::set<std::string> out;
  if (inputs.list.empty()) return {request.options.default_namespace};
  Request rendering = request;
  rendering.format = PVG_FORMAT_YAML;
  const pravegagen::Result rendered = call("render", rendering, inputs.list);
  for (const pravegagen::Object& object : rendered.objects()) {
    if (object.kind == "StatefulSet") out.emplace(object.namespace_);
  }
  return out;
}

// Reads the objects of the clusters once.
Failure look(const Connection& connection, const std::set<std::string>& namespaces, std::chrono::steady_clock::time_point deadline,
             const ReadStream& read) {
  for (const std::string& namespace_ : namespaces) {
    const std::vector<std::string> words = {"get", std::string(kKinds), "-o", "json"};
    const std::string stream = "kubectl" + std::string(namespace_.empty() ? "" : " -n ") + namespace_;
    const KubectlCall call{
        .words = words, .take_output = [&](std::string_view bytes) { read(stream, bytes); }, .deadline = deadline, .lists_all = true};
    if (Failure failure = connection.run(namespace_, call)) return failure;
    read(stream, {});
  }
  return std::nullopt;
}

// Asks kubectl, again and again when told to wait. Then the exit code tells what only takes time from what takes somebody.
int ask(const Arguments& given, const Request& request) {
  using Clock = std::chrono::steady_clock;
  constexpr std::chrono::seconds kPause{2};
  const Clock::time_point end = Clock::now() + (given.has("wait") ? duration_option(given, "wait") : std::chrono::seconds(0));
  Connection connection(given);
  Arguments arguments = given;
  // An environment needs an input, so with one, a plain word can be a directory.
  const auto is_cluster = [&](const std::string& word) { return is_name(word) && !(given.has("environment") && is_directory(word)); };
  const auto files = std::stable_partition(arguments.operands.begin(), arguments.operands.end(), is_cluster);
  const std::vector<std::string> names(arguments.operands.begin(), files);
  arguments.operands.erase(arguments.operands.begin(), files);
  for (std::string& file : arguments.list("filename")) arguments.operands.push_back(std::move(file));
  Inputs inputs;
  if (!arguments.operands.empty()) {
    if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  }
  const std::set<std::string> namespaces = namespaces_of(inputs, request);
  if (!namespaces.empty()) connection.pin_if_configured();
  while (true) {
    pvg::Watched watched;
    if (const pravegagen::Result opened = open_watch(request, inputs.list, watched); !opened.ok()) return print_result(opened, arguments);
    watched.names = names;
    const ReadStream read = [&](const std::string& stream, std::string_view bytes) { pvg::read_live(watched, stream, bytes); };
    // The last attempt starts when the time is up, so it gets a few seconds of its own. A broken connection must not use all of the time.
    const auto limit = std::clamp<Clock::duration>(end - Clock::now(), std::chrono::seconds(10), std::chrono::seconds(90));
    if (const Failure failure = look(connection, namespaces, given.has("wait") ? Clock::now() + limit : Clock::time_point::max(), read)) {
      if (Clock::now() >= end) return io_failure(*failure);
      sleep_for(kPause);
      continue;
    }
    read_streams_records(connection, watched.objects, read);
    const pravegagen::Result first = watch_status(watched, PVG_FORMAT_JSON);
    const auto left = end - Clock::now();
    if ((first.ok() && first.finding_count() == 0) || left <= Clock::duration::zero()) {
      if (first.ok()) {
        read_secret_keys(connection, watched.objects, read);
        pvg::observe_ca_renewal(read_issuers(connection, watched.objects), watched.objects);
        read_data_health(connection, first.output(), read);
      }
      const pravegagen::Result now = watch_status(watched, request.format);
      if (now.finding_count() == 0 || left <= Clock::duration::zero()) {
        const int code = print_colored(now, arguments);
        if (const std::string flags = pvg::join(Connection(given).flags(), " "); now.blocked_count() > 0 && !flags.empty())
          print_note("if you run a command that this report suggests, add " + flags);
        return code == kDifferences && now.blocked_count() > 0 ? kBlocked : code;
      }
    }
    sleep_for(std::chrono::ceil<std::chrono::milliseconds>(std::min<Clock::duration>(left, kPause)));
  }
}

int run_status(const Arguments& given) {
  Arguments arguments = given;
  Request request = request_of(arguments, "live_status");
  const std::vector<std::string> live = arguments.list("live");
  const bool prints_manifests = arguments.has("check-job") || arguments.has("admin-pod");
  const bool asks = live.empty() && !prints_manifests;
  if (asks && arguments.has("watch")) throw UsageError("--watch requires --live; to poll the cluster with kubectl, use --wait");
  if (asks) return ask(arguments, request);
  reject_connection_flags(arguments, "cannot be used with --live, --check-job or --admin-pod");
  if (arguments.has("wait")) throw UsageError("--wait cannot be used with --live, --check-job or --admin-pod");
  for (std::string& file : arguments.list("filename")) arguments.operands.push_back(std::move(file));
  if (prints_manifests) return print_manifests(arguments, request);
  const auto& operands = arguments.operands;
  if (std::count(live.begin(), live.end(), "-") + std::count(operands.begin(), operands.end(), "-") > 1) {
    throw UsageError("only one input can be read from standard input");
  }
  if (arguments.has("watch") && operands.empty())
    throw UsageError("--watch requires the custom resources as input, to know which objects to wait for");
  if (arguments.has("watch")) require_native_build("--watch", "use --wait instead of --live and --watch");
  Inputs inputs;
  if (!operands.empty()) {
    if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  }
  pvg::Watched watch;
  if (const pravegagen::Result opened = open_watch(request, inputs.list, watch); !opened.ok()) return print_result(opened, arguments);
  Streams streams;
  for (const std::string& path : live) {
    if (const Failure failure = streams.add(path)) return io_failure(*failure);
  }
  if (arguments.has("watch")) {
    if (const Failure failure = read_until_ready(streams, watch)) return io_failure(*failure);
  }
  while (!arguments.has("watch") && !streams.are_over()) {
    bool any = false;
    if (const Failure failure = streams.read_some(watch, true, any)) return io_failure(*failure);
  }
  return print_colored(watch_status(watch, request.format), arguments);
}

}  // namespace

Command status_command() {
  return {
      "status",
      "[NAME|FILE|DIR|-]...",
      "Show whether running clusters are ready, and why not",
      "Show whether each Pravega, BookKeeper and ZooKeeper cluster is ready. This command runs 'kubectl get', or reads its output "
      "from --live. It does not change the cluster.\n\n"
      "The report shows the desired, current, ready and up-to-date pod counts. It also lists crashing containers, image pull "
      "failures, unbound or undersized volumes, rejected or unschedulable pods, load balancers without an address, and failed Jobs. If a "
      "bookie or a "
      "ZooKeeper member has lost its volume, the report shows the command that repairs it.\n\n"
      "Without --live, the report also shows whether writes continue, read-only bookies, under-replicated ledgers and full volumes. It "
      "uses 'kubectl exec' and 'kubectl logs' for this. A cluster is not ready while ZooKeeper has no quorum, too few bookies are "
      "writable or a segment container is not running.\n\n"
      "To check only some clusters, pass their names or the files with their custom resources. If you pass files, the report also lists "
      "the StatefulSets and Deployments that are missing from the cluster. An argument without a dot or a slash is a cluster name, so "
      "write a directory as ./DIR. That is not necessary with --environment, --live, --check-job or --admin-pod. Cluster names cannot be "
      "used with "
      "--live.\n\n"
      "Exit codes:\n"
      "  0  All clusters are ready\n"
      "  1  A cluster is not ready\n"
      "  3  Cluster not found, or invalid input\n"
      "  4  kubectl failed (with --wait, it is retried until the timeout)\n"
      "  5  A cluster is blocked and needs manual action (with --live, the code is 1)\n",
      run_options(connection_options({kResources, kWait, kLiveStreams, kWatch, kNamespace})),
      "  # Check all clusters in the current namespace, or one cluster by name\n"
      "  pravegagen status\n"
      "  pravegagen status -n streams pravega\n\n"
      "  # Wait up to 15 minutes for a deployment to become ready\n"
      "  pravegagen status --wait=15m cluster.yaml\n\n"
      "  # Read the output of kubectl, once or continuously\n"
      "  kubectl get sts,deploy,pods,pvc,svc,pdb,job -o json |\n"
      "    pravegagen status --live -\n"
      "  pravegagen status --watch --live <(kubectl get sts -w -o json) \\\n"
      "    --live <(kubectl get deploy -w -o json) cluster.yaml\n\n"
      "  # Run a smoke test\n"
      "  pravegagen status --check-job cluster.yaml | kubectl replace --force -f -\n\n"
      "  # Start a pod with Pravega's admin CLI\n"
      "  pravegagen status --admin-pod cluster.yaml | kubectl create -f -\n",
      run_status};
}

}  // namespace cli
