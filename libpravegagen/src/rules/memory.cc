// The memory settings that the operators' webhooks check, and the spelling of JVM lists. The JVM's final command line and its memory are
// checked on the effective configuration (effective/jvm_rules.cc).
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/jvm_memory.h"
#include "catalog/jvm_options.h"
#include "catalog/property_value.h"
#include "resources/operator_values.h"
#include "rules/rule_tools.h"
#include "schema/pass_through_type.h"
#include "schema/value_text.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

constexpr std::string_view kCacheOption = "pravegaservice.cache.size.max";
constexpr std::string_view kHeap = "-Xmx";
constexpr std::string_view kDirectMemory = "-XX:MaxDirectMemorySize=";

FieldPath resources_path() { return field_path<&PravegaClusterSpec::pravega, &PravegaSpec::segment_store_resources>(); }

FieldPath jvm_path() { return field_path<&PravegaClusterSpec::pravega, &PravegaSpec::segment_store_jvm_options>(); }

// The size behind a JVM flag, read as the webhook reads it: "2g" as "2Gi". The last option that has the flag counts;
// one that cannot be read makes the webhook panic, plain bytes included.
std::optional<Quantity> jvm_size(const TextList& list, std::string_view flag, DecodeContext& context) {
  std::optional<Quantity> size;
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (list[i].find(flag) == std::string::npos) continue;
    std::string text = list[i].starts_with(flag) ? list[i].substr(flag.size()) : list[i];
    for (char& c : text) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    size = Quantity::parse(text + "i");
    if (!size) {
      context.error(Code::bad_memory_size, jvm_path() / i, "operator mode cannot parse the size in " + list[i],
                    "use an integer with a unit, such as " + std::string(flag) + "2g");
    }
  }
  return size;
}

// Go's int64 wraps around; what is that large is wrong anyway.
std::int64_t wrapped_sum(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

}  // namespace

// ValidateSegmentStoreMemorySettings: what must be there. Hardened mode derives it.
void required_memory_settings(const PravegaResource& resource, DecodeContext& context) {
  const auto missing = [&](FieldPath path, std::string message, std::string hint) {
    context.error(Code::missing_setting, std::move(path), std::move(message), std::move(hint));
  };
  const PravegaSpec& pravega = pravega_of(resource);
  const Value* resources = pravega.segment_store_resources ? &*pravega.segment_store_resources : nullptr;
  const Value* limits = member_of(resources, "limits");
  if (resources == nullptr) {
    missing(resources_path(), "this field is required in operator mode", "set limits.memory and limits.cpu in segmentStoreResources");
  } else if (limits == nullptr) {
    missing(resources_path() / "limits", "this field is required in operator mode",
            "set limits.memory and limits.cpu in segmentStoreResources");
  } else {
    for (const std::string_view what : {std::string_view("memory"), std::string_view("cpu")}) {
      if (member_of(limits, what) != nullptr) continue;
      missing(resources_path() / "limits" / what, "this field is required in operator mode",
              set_hint(what, what == "cpu" ? "2" : "8Gi") + ", for example");
    }
  }
  if (option(options_of(resource), kCacheOption).value_or("").empty()) {
    missing(pravega_options_path() / kCacheOption, "this option is required in operator mode",
            "set this option to the cache size in bytes; it must be less than -XX:MaxDirectMemorySize");
  }
  const auto has = [&](std::string_view flag) {
    const TextList& list = value_or_empty(pravega.segment_store_jvm_options);
    return std::any_of(list.begin(), list.end(), [&](const std::string& o) { return o.find(flag) != std::string::npos; });
  };
  if (!has(kHeap))
    missing(jvm_path(), "the JVM option -Xmx is required in operator mode", "add a heap size to this list, such as \"-Xmx2g\"");
  if (!has(kDirectMemory)) {
    missing(jvm_path(), "the JVM option -XX:MaxDirectMemorySize is required in operator mode",
            "add a direct memory size to this list, such as \"-XX:MaxDirectMemorySize=3g\"");
  }
}

// ValidateSegmentStoreMemorySettings: total memory > -Xmx + direct memory, direct memory > cache.
void memory_sizes(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  const TextList& jvm = value_or_empty(pravega.segment_store_jvm_options);
  const std::optional<Quantity> heap = jvm_size(jvm, kHeap, context);
  const std::optional<Quantity> direct = jvm_size(jvm, kDirectMemory, context);
  const Value* resources = pravega.segment_store_resources ? &*pravega.segment_store_resources : nullptr;
  const std::optional<Quantity> limit = quantity_of(member_of(member_of(resources, "limits"), "memory"));
  if (limit && heap && direct && limit->value() <= wrapped_sum(direct->value(), heap->value())) {
    context.error(Code::memory_sizes, resources_path() / "limits" / "memory",
                  "the memory limit (" + limit->text() + ") must be greater than the heap (" + heap->text() + ") plus direct memory (" +
                      direct->text() + ")",
                  "reduce the heap size or -XX:MaxDirectMemorySize, or increase the memory limit");
  }
  const std::optional<Quantity> cache = Quantity::parse(option(options_of(resource), kCacheOption).value_or(""));
  if (cache && direct && direct->value() <= cache->value()) {
    context.error(Code::memory_sizes, pravega_options_path() / kCacheOption,
                  "the cache size (" + std::to_string(cache->value()) + " bytes) must be less than -XX:MaxDirectMemorySize (" +
                      std::to_string(direct->value()) + " bytes)",
                  "reduce this option, or increase -XX:MaxDirectMemorySize in segmentStoreJVMOptions");
  }
}

void cache_size(const PravegaResource& resource, DecodeContext& context) {
  const std::string_view text = option(options_of(resource), kCacheOption).value_or("");
  if (text.empty() || Quantity::parse(text)) return;
  const std::string bytes = bytes_meant(text);
  context.error(Code::bad_memory_size, pravega_options_path() / kCacheOption, "the cache size is not a valid number of bytes",
                bytes.empty() ? "use a number of bytes, without a unit" : set_hint(kCacheOption, yaml_string(bytes)));
}

// ValidateSegmentStoreMemorySettings: requests are at most the limits. It compares whole CPUs, rounded up.
void requests_within_limits(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  if (!pravega.segment_store_resources) return;
  const Value* resources = &*pravega.segment_store_resources;
  for (const std::string_view what : {std::string_view("memory"), std::string_view("cpu")}) {
    const std::optional<Quantity> request = quantity_of(member_of(member_of(resources, "requests"), what));
    const std::optional<Quantity> limit = quantity_of(member_of(member_of(resources, "limits"), what));
    if (!request || !limit || limit->value() >= request->value()) continue;
    context.error(Code::memory_sizes, resources_path() / "requests" / what,
                  "the request (" + request->text() + ") must not exceed the limit (" + limit->text() + ")",
                  set_hint(what, limit->text()) + " or less, or increase the limit");
  }
}

// pkg/util/pravegacluster.go UpdateOneJVMOption takes -XX options apart without looking.
void jvm_options(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  const auto check = [&](const TextList& list, PathMaker path) {
    for (std::size_t i = 0; i < list.size(); ++i) {
      const auto problem = jvm_option_problem(list[i]);
      if (!problem) continue;
      context.report(problem->crashes ? Severity::error : Severity::warning, Code::bad_jvm_option, path() / i, problem->message);
    }
  };
  check(value_or_empty(pravega.controller_jvm_options), &pravega_path<&PravegaSpec::controller_jvm_options>);
  check(value_or_empty(pravega.segment_store_jvm_options), &pravega_path<&PravegaSpec::segment_store_jvm_options>);
}

// The bookie's start script splits its variables at every space, even inside quotes.
void spaces_in_jvm_options(const BookkeeperResource& resource, DecodeContext& context) {
  const auto check = [&](const std::optional<TextList>& list, PathMaker path) {
    for (std::size_t i = 0; list && i < list->size(); ++i) {
      for (const std::string& option : single_jvm_options({(*list)[i]})) {
        if (option.find_first_of(" \t\n") == std::string::npos) continue;
        context.error(Code::bad_jvm_option, path() / i,
                      "the image's start script splits " + quoted(option) + " into several arguments at its spaces", "remove the spaces");
      }
    }
  };
  const BookkeeperJvmOptions& jvm = value_or_empty(resource.spec.jvm_options);
  check(jvm.memory_opts, &field_path<&BookkeeperClusterSpec::jvm_options, &BookkeeperJvmOptions::memory_opts>);
  check(jvm.gc_opts, &field_path<&BookkeeperClusterSpec::jvm_options, &BookkeeperJvmOptions::gc_opts>);
  check(jvm.gc_logging_opts, &field_path<&BookkeeperClusterSpec::jvm_options, &BookkeeperJvmOptions::gc_logging_opts>);
  check(jvm.extra_opts, &field_path<&BookkeeperClusterSpec::jvm_options, &BookkeeperJvmOptions::extra_opts>);
}

}  // namespace pvg::rules
