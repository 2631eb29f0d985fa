#include "resources/memory.h"

#include <algorithm>

#include "catalog/jvm_options.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::memory {

namespace {

constexpr std::string_view kHeap = "-Xmx";
constexpr std::string_view kDirect = "-XX:MaxDirectMemorySize=";
constexpr std::string_view kExitWhenOutOfMemory = "-XX:+ExitOnOutOfMemoryError";

std::int64_t whole_mebi(std::int64_t bytes) { return (bytes + kMebi - 1) / kMebi * kMebi; }

std::int64_t share(std::int64_t limit, std::int64_t percent) {
  // In whole mebibytes; the limit is far below what would overflow.
  return std::max(kMebi, limit / kMebi * percent / 100 * kMebi);
}

bool has_option(const TextList& options, std::string_view beginning) {
  return std::any_of(options.begin(), options.end(), [&](const std::string& o) { return o.starts_with(beginning); });
}

Plan shared_out(const Shape& shape, JvmSizes given, std::optional<std::int64_t> limit) {
  if (!given.heap && given.percentage) {
    if (!limit) limit = shape.default_limit;
    given.heap = std::max(kMebi, static_cast<std::int64_t>(static_cast<double>(*limit) * *given.percentage / 100) / kMebi * kMebi);
  }
  const std::int64_t used_percent = shape.heap_percent + shape.direct_percent;
  Plan out;
  if (limit) {
    out.limit = *limit;
    // What one leaves of the part for both is for the other; where that is next to nothing, the JVM's own part gives up to a half.
    const auto rest = [&](std::int64_t taken) {
      return std::max(share(out.limit, used_percent) - taken, std::min(share(out.limit - taken, 50), 128 * kMebi));
    };
    out.heap = given.heap.value_or(given.direct ? rest(*given.direct) : share(out.limit, shape.heap_percent));
    out.direct = given.direct.value_or(given.heap ? rest(*given.heap) : share(out.limit, shape.direct_percent));
    return out;
  }
  if (!given.heap && !given.direct) {
    out.limit = shape.default_limit;
    out.heap = share(out.limit, shape.heap_percent);
    out.direct = share(out.limit, shape.direct_percent);
    return out;
  }
  out.heap = given.heap ? *given.heap : whole_mebi(*given.direct / shape.direct_percent * shape.heap_percent);
  out.direct = given.direct ? *given.direct : whole_mebi(*given.heap / shape.heap_percent * shape.direct_percent);
  out.limit = whole_mebi((out.heap + out.direct) / kMebi * kMebi * 100 / used_percent);
  return out;
}

}  // namespace

std::string jvm_size_text(std::int64_t bytes) {
  if (bytes % kGibi == 0) return std::to_string(bytes / kGibi) + "g";
  if (bytes % kMebi == 0) return std::to_string(bytes / kMebi) + "m";
  return std::to_string(bytes);
}

JvmSizes sizes_in(const BookkeeperJvmOptions& jvm) {
  TextList all;
  for (const auto* list : {&jvm.memory_opts, &jvm.gc_opts, &jvm.gc_logging_opts, &jvm.extra_opts}) {
    if (*list) all.insert(all.end(), (*list)->begin(), (*list)->end());
  }
  return sizes_in(single_jvm_options(all));
}

Plan plan(const Shape& shape, JvmSizes given, std::optional<std::int64_t> limit) {
  const Plan out = shared_out(shape, given, limit);
  if (given.heap || given.initial <= out.heap) return out;
  given.heap = given.initial;
  return shared_out(shape, given, limit);
}

Value resources(const Value& user, const Plan& plan, std::string_view cpu_request, std::string_view cpu_limit) {
  const std::string limit = Quantity::of_bytes(plan.limit).text();
  if (user.empty()) {
    return Value::map({{"limits", Value::map({{"cpu", cpu_limit}, {"memory", limit}})},
                       {"requests", Value::map({{"cpu", cpu_request}, {"memory", limit}})}});
  }
  Value out = user;
  for (const std::string_view part : {std::string_view("limits"), std::string_view("requests")}) {
    if (out.find(part) == nullptr) out.set(part, Value(Value::Map()));
    Value* amounts = out.find(part);
    if (const Value* given = amounts->find("memory")) {
      // 1.2Gi is no whole number of bytes, which the API server rounds up, with a warning.
      const auto size = given->is_string() ? Quantity::parse(given->string()) : std::nullopt;
      if (size && *size != Quantity::of_bytes(size->value())) amounts->set("memory", Quantity::of_bytes(size->value()).text());
    } else {
      amounts->set("memory", limit);
    }
  }
  // A limit alone is the request too; with neither a busy node starves the server.
  Value& requests = *out.find("requests");
  if (requests.find("cpu") == nullptr && out.find("limits")->find("cpu") == nullptr) requests.set("cpu", cpu_request);
  return out;
}

TextList with_sizes(const TextList& options, const Plan& plan, const Shape& shape) {
  const JvmSizes given = sizes_in(options);
  TextList out;
  out.reserve(options.size() + 4);
  out = options;
  // The last one counts, but JAVA_OPTS is sorted.
  const auto last = std::find_if(out.rbegin(), out.rend(), sets_heap);
  if (last != out.rend()) out.erase(std::remove_if(out.begin(), std::prev(last.base()), sets_heap), std::prev(last.base()));
  if (plan.heap < shape.initial_heap && !has_option(out, "-Xms")) out.push_back("-Xms" + jvm_size_text(plan.heap));
  if (!given.heap) out.push_back(std::string(kHeap) + jvm_size_text(plan.heap));
  if (!given.direct) out.push_back(concat({kDirect, jvm_size_text(plan.direct)}));
  if (!has_option(out, "-XX:+ExitOnOutOfMemoryError") && !has_option(out, "-XX:-ExitOnOutOfMemoryError") &&
      !has_option(out, "-XX:+CrashOnOutOfMemoryError")) {
    out.emplace_back(kExitWhenOutOfMemory);
  }
  return out;
}

TextList bookie_options(const TextList& options, const Plan& plan) {
  const JvmSizes given = sizes_in(options);
  TextList out = options;
  if (!given.heap) {
    if (!has_option(out, "-Xms")) out.push_back("-Xms" + jvm_size_text(plan.heap));
    out.push_back(std::string(kHeap) + jvm_size_text(plan.heap));
  }
  if (!given.direct) out.push_back(concat({kDirect, jvm_size_text(plan.direct)}));
  return out;
}

}  // namespace pvg::memory
