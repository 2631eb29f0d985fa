// Rules about the JVM's final command line: whether Java starts with it, and whether its memory fits into the container.
#include <algorithm>
#include <cmath>
#include <utility>

#include "catalog/jvm_flags.h"
#include "effective/server_checks.h"
#include "graph/audit_pod.h"
#include "graph/pod_index.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/quantity.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kReduceMemoryHint = "reduce the heap size or -XX:MaxDirectMemorySize, or increase the memory limit";

// The options other than -D, which are the ones that Java itself checks.
struct JavaFlags {
  TextList texts;
  std::vector<Cause> causes;
};

JavaFlags java_flags(const CheckedServer& server) {
  JavaFlags out;
  for (const Setting& option : server.config.jvm_options) {
    if (!option.name.empty()) continue;
    // jvm_problems() skips an option that contains a variable.
    const bool is_opaque = !option.known || option.secret || option.value.starts_with('@') || option.value.find("$(") != std::string::npos;
    // An unknown option that could be -Xmx replaces the heap size before it.
    const std::string& text = option.known ? option.value : option.reference;
    out.texts.push_back(!is_opaque ? text : memory::sets_heap(text) || (!option.known && !text.starts_with('-')) ? "-Xmx${}" : "${}");
    out.causes.push_back(is_opaque ? Cause() : server.cause_of_option(option));
  }
  return out;
}

// If a generated option conflicts with the user's options, the report points to the user's last related option.
const Cause& flag_at_fault(const JavaFlags& flags, std::size_t place) {
  if (flags.causes[place]) return flags.causes[place];
  for (std::size_t i = flags.texts.size(); i-- > 0;) {
    const bool is_related = flags.texts[place].starts_with("-Xm") ? memory::sets_heap(flags.texts[i]) : flags.texts[i].ends_with("GC");
    if (is_related && flags.causes[i]) return flags.causes[i];
  }
  return flags.causes[place];
}

void check_java_starts(const CheckedServer& server, const JavaFlags& flags) {
  const ServerConfig& config = server.config;
  const bool is_newer = config.image_kind == ImageKind::apache_bookkeeper || config.image_kind == ImageKind::official_zookeeper ||
                        config.image_kind == ImageKind::pravega_java17;
  for (JvmProblem& problem : jvm_problems(flags.texts, is_newer ? Java::v17 : Java::v11)) {
    const Cause& cause = flag_at_fault(flags, problem.option);
    if (!cause) continue;
    const Setting* heap = config.product == Product::zookeeper ? config.variable("ZK_SERVER_HEAP") : nullptr;
    if (heap != nullptr && flags.texts[problem.option] == "-Xmx" + heap->value + "m") {
      problem.hint = "set ZK_SERVER_HEAP to a number of megabytes without a unit, such as \"1024\"";
    }
    report(server.run, cause, Severity::error, Code::bad_jvm_option, std::move(problem.message), std::move(problem.hint));
  }
  // Pravega's servers run in a directory of the image that only root can write to.
  for (std::size_t i = 0; config.product == Product::pravega && i < flags.texts.size(); ++i) {
    const std::string_view file = jvm_log_file(flags.texts[i]);
    if (file.empty() || !flags.causes[i] || file.starts_with('$') || (file.starts_with('/') && !file.starts_with("/opt/pravega/")))
      continue;
    report(server.run, flags.causes[i], Severity::warning, Code::bad_jvm_option,
           "the log file " + quoted(file) + " is in a directory that only root can write to, so the JVM does not start as a non-root user",
           "log to stdout or to a file in /tmp");
  }
}

std::string bytes_text(std::int64_t bytes) { return Quantity::of_bytes(bytes).text(); }

std::string heap_text(const memory::JvmSizes& given, std::int64_t heap) {
  if (given.heap || !given.percentage) return "a heap of " + bytes_text(heap);
  return "a heap of about " + std::to_string(heap / kMebi) + "Mi (" + std::to_string(std::lround(*given.percentage)) +
         "% of the limit, from -XX:MaxRAMPercentage)";
}

// The sizes that the user set, and the last option that sets one.
struct GivenSizes {
  memory::JvmSizes sizes;
  Cause cause;
};

GivenSizes given_sizes(const JavaFlags& flags) {
  GivenSizes out;
  TextList given;
  for (std::size_t i = 0; i < flags.texts.size(); ++i) {
    if (!flags.causes[i]) continue;
    const memory::JvmSizes sizes = memory::sizes_in({flags.texts[i]});
    if (!sizes.heap && !sizes.direct && !sizes.percentage && !sizes.initial) continue;
    given.push_back(flags.texts[i]);
    out.cause = flags.causes[i];
  }
  out.sizes = memory::sizes_in(given);
  return out;
}

void check_zookeeper_heap(const CheckedServer& server, const GivenSizes& given, const Cause& limit_cause) {
  const std::int64_t limit = *server.config.memory_limit;
  const std::int64_t heap = server.config.memory.heap.value_or(0);
  const Cause& cause = given.sizes.heap ? given.cause : limit_cause;
  if (heap < limit || !cause || at(*server.config.container, {"resources", "limits", "memory"}).is_null()) return;
  const Setting* variable = server.config.variable("ZK_SERVER_HEAP");
  const bool is_option = given.sizes.heap && (variable == nullptr || variable->value != std::to_string(heap / kMebi));
  report(server.run, cause, heap > limit ? server.harm() : Severity::warning, Code::memory_sizes,
         "a heap of " + std::to_string(heap / kMebi) + " MB does not fit within the memory limit of " + bytes_text(limit),
         is_option ? "reduce -Xmx, or increase the memory limit"
                   : "set ZK_SERVER_HEAP in spec.pod.env to a smaller heap size (in megabytes), or increase the memory limit");
}

// Both sizes are upper bounds. Above the limit the container is eventually killed; exactly at the limit, only under load.
// Returns whether the sizes exceed the limit.
bool check_sizes_fit(const CheckedServer& server, const memory::JvmSizes& sizes, const Cause& cause, bool reports_equal) {
  const std::int64_t limit = *server.config.memory_limit;
  std::optional<std::int64_t> heap = sizes.heap;
  if (!heap && sizes.percentage) heap = std::llround(static_cast<double>(limit) / 100 * *sizes.percentage);
  const std::int64_t heap_bytes = heap.value_or(0);
  const std::int64_t direct = sizes.direct.value_or(0);
  // The sum of the two sizes could overflow.
  if (heap_bytes < limit && direct < limit - heap_bytes) return false;
  if (server.config.component == Component::segment_store && sizes.heap && sizes.direct) {
    report(server.run, cause, server.harm(), Code::memory_sizes,
           "the memory limit (" + bytes_text(limit) + ") must be greater than the heap (" + bytes_text(heap_bytes) +
               ") plus direct memory (" + bytes_text(direct) + ")",
           std::string(kReduceMemoryHint));
    return true;
  }
  const bool exceeds = heap_bytes > limit || direct > limit - heap_bytes;
  if (!exceeds && !reports_equal) return false;
  report(server.run, cause, exceeds ? server.harm() : Severity::warning, Code::memory_sizes,
         concat({"the JVM options allow ", heap ? heap_text(sizes, heap_bytes) : "", heap && sizes.direct ? " plus " : "",
                 sizes.direct ? "direct memory of " + bytes_text(direct) : "", heap && sizes.direct ? "; the total" : ", which",
                 exceeds ? " exceeds" : " leaves no room for JVM overhead in", " the container's ", bytes_text(limit),
                 " of memory, so the container can be OOM-killed"}),
         std::string(kReduceMemoryHint));
  return exceeds;
}

void check_memory(const CheckedServer& server, const JavaFlags& flags) {
  const ServerConfig& config = server.config;
  if (!config.memory_limit) return;
  const GivenSizes given = given_sizes(flags);
  const Cause limit = server.cause_of_limit();
  if (limit && *config.memory_limit < kMebi) {
    return report(server.run, limit, server.harm(), Code::memory_sizes,
                  "the memory limit is below 1 MiB, because the suffix m means thousandths of a byte and no suffix means bytes",
                  "use the suffix Mi or Gi for the memory limit and the memory request, as in 512Mi");
  }
  if (config.product == Product::zookeeper) return check_zookeeper_heap(server, given, limit);
  const Cause& cause = limit && (!given.cause || given.cause.route == Cause::Route::jvm_list) ? limit : given.cause;
  if (!cause) return;
  if (config.component == Component::segment_store) {
    const bool has_both = given.sizes.heap && given.sizes.direct;
    // In operator mode, the webhook's own rule compares the sizes in the JVM list with the limit.
    if (!server.is_hardened() && has_both && &cause == &limit && limit.route == Cause::Route::field) return;
    if ((has_both || !server.is_hardened()) && check_sizes_fit(server, given.sizes, cause, true)) return;
  } else if (check_sizes_fit(server, given.sizes, cause, true)) {
    return;
  }
  if (!server.is_hardened()) return;
  // Hardened mode derives a size that is not set from what the other one leaves. Netty allocates direct memory in chunks of this size.
  constexpr std::int64_t kLeast = 16 * kMebi;
  const std::int64_t heap = config.memory.heap.value_or(kLeast);
  const std::int64_t direct = config.memory.direct.value_or(kLeast);
  if (limit && !given.sizes.heap && heap < kLeast) {
    report(server.run, cause, Severity::error, Code::memory_sizes,
           "direct memory of " + bytes_text(direct) + " leaves no room for the heap within the container's memory",
           "increase the memory limit, or reduce -XX:MaxDirectMemorySize");
  } else if (limit && !given.sizes.direct && direct < kLeast) {
    report(server.run, cause, Severity::error, Code::memory_sizes,
           heap_text(given.sizes, heap) + " leaves no room for direct memory within the container's memory",
           "reduce the heap size (-Xmx or -XX:MaxRAMPercentage)");
  } else {
    // A variable, podTemplate or an overlay can change a size or the limit after the other sizes were derived.
    check_sizes_fit(server, config.memory, cause, false);
  }
}

// The Java 11 of Pravega's images predates support for cgroup v2.
void check_heap_is_set(const CheckedServer& server, const JavaFlags& flags) {
  const ServerConfig& config = server.config;
  const auto bounds_heap = [](const std::string& flag) { return memory::sets_heap(flag) || flag.starts_with("-XX:MaxRAM="); };
  const bool has_old_java = config.image_kind == ImageKind::pravega || config.image_kind == ImageKind::pravega_bookkeeper;
  if (!has_old_java || !config.memory_limit || std::ranges::any_of(flags.texts, bounds_heap)) return;
  // The operator's webhook has its own rule for the segment store.
  if (config.component == Component::segment_store && !server.is_hardened()) return;
  const bool is_controller = config.component == Component::controller;
  const FieldPath path = config.component == Component::bookie
                             ? FieldPath{"spec", "jvmOptions", "memoryOpts"}
                             : FieldPath{"spec", "pravega", is_controller ? "controllerjvmOptions" : "segmentStoreJVMOptions"};
  const std::int64_t heap = std::max(*config.memory_limit / (is_controller ? 2 : 4), config.memory.initial.value_or(0));
  server.run.diagnostics.add(diagnostic_at(server.input.document, Severity::warning, Code::memory_sizes, path,
                                           "the JVM has no -Xmx; on a node with cgroup v2, this image's Java sizes the heap from the "
                                           "node's memory, so the container can be OOM-killed",
                                           "add -Xmx" + std::to_string(heap / kMebi) + "m to the JVM options"));
}

}  // namespace

// The process takes 128Mi while it re-replicates a bookie (docs/performance.md), and its heap is a third of the limit.
void check_auto_recovery_memory(const RunFacts& run, const Node& workload) {
  constexpr std::int64_t kLeast = 192 * kMebi;
  const kube::PodTemplate* pod = pod_template_of(workload);
  if (pod == nullptr) return;
  for (const Value& container : items(at(pod->merged, {"spec", "containers"}))) {
    const Value& resources = at(container, "resources");
    if (container.text_at("name") != names::kAutoRecoveryContainer || memory::limit_in(resources).value_or(kLeast) >= kLeast) continue;
    detail::Findings findings(workload, run.mode, run.diagnostics);
    const bool is_field = memory::limit_in(at(workload.origin->root, {"spec", "autoRecoveryResources"})) == memory::limit_in(resources);
    findings.warning(Code::memory_sizes, {"spec", is_field ? "autoRecoveryResources" : "autoRecoveryPodTemplate"},
                     "AutoRecovery can run out of memory with less than 192Mi, and the ledgers of a lost bookie are then not re-replicated",
                     "set limits.memory to 384Mi, which is the default");
  }
}

void check_jvm(const CheckedServer& server) {
  const JavaFlags flags = java_flags(server);
  const bool has_own_flags = std::ranges::any_of(flags.causes, [](const Cause& cause) { return bool(cause); });
  if (server.is_hardened() && has_own_flags) check_java_starts(server, flags);
  check_memory(server, flags);
  check_heap_is_set(server, flags);
}

}  // namespace pvg::effective
