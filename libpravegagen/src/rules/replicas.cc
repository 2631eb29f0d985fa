// Rules about numbers: of servers, of copies of an entry, of containers and buckets, of pods that may be away.
#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "rules/rule_tools.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

struct Quorum {
  std::string_view option;
  std::string_view what;
  bool given = false;
  std::int64_t size = 3;
};

// strconv.Atoi: an optional sign and digits.
std::optional<std::int64_t> whole(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

bool read_quorum(Quorum& quorum, const TextMap& options, DecodeContext& context) {
  const std::string_view text = option(options, quorum.option).value_or("");
  if (text.empty()) return true;
  quorum.given = true;
  const std::optional<std::int64_t> size = whole(text);
  if (!size) {
    context.error(Code::quorum_sizes, pravega_options_path() / quorum.option,
                  "the " + std::string(quorum.what) + " must be an integer, got " + quoted(text));
    return false;
  }
  quorum.size = *size;
  return true;
}

// The larger one must not be smaller; the message is put where the user wrote something.
void check_order(const Quorum& larger, const Quorum& smaller, const Quorum& ack, DecodeContext& context) {
  if (larger.size >= smaller.size) return;
  const std::string large(larger.option);
  const std::string small(smaller.option);
  if (larger.given && !smaller.given) {
    const std::string size = yaml_string(std::to_string(larger.size));
    std::string hint = "also " + set_hint(small, size);
    if (&smaller != &ack && ack.size > larger.size) hint += " and `" + std::string(ack.option) + ": " + size + "`";
    context.error(Code::quorum_sizes, pravega_options_path() / large,
                  "the " + std::string(larger.what) + " (" + std::to_string(larger.size) + ") must be at least the " +
                      std::string(smaller.what) + " (3 by default)",
                  std::move(hint));
    return;
  }
  context.error(Code::quorum_sizes, pravega_options_path() / small,
                "the " + std::string(smaller.what) + " (" + std::to_string(smaller.size) + ") must not exceed the " +
                    std::string(larger.what) + " (" + std::to_string(larger.size) + (larger.given ? ")" : " by default)"),
                "reduce this option to " + std::to_string(larger.size) + " or less, or increase " + large);
}

void check_empty_budget(const std::optional<std::int32_t>& wanted, PathMaker path, DecodeContext& context) {
  if (wanted.value_or(1) < 1)
    ignored(context, path(), "this value is ignored: the PodDisruptionBudget always allows at least one eviction");
}

}  // namespace

// ValidateBookkeperSettings: ensemble >= write quorum >= ack quorum, 3 each by default.
void quorums(const PravegaResource& resource, DecodeContext& context) {
  const TextMap& options = options_of(resource);
  Quorum ensemble{"bookkeeper.ensemble.size", "ensemble size"};
  Quorum write{"bookkeeper.write.quorum.size", "write quorum size"};
  Quorum ack{"bookkeeper.ack.quorum.size", "ack quorum size"};
  const bool ensemble_read = read_quorum(ensemble, options, context);
  const bool write_read = read_quorum(write, options, context);
  const bool ack_read = read_quorum(ack, options, context);
  constexpr std::string_view kRacks = "bookkeeper.write.quorum.racks.minimumCount.enable";
  const std::string_view racks = option(options, kRacks).value_or("");
  if (racks != "true" && racks != "false" && !racks.empty()) {
    context.error(Code::quorum_sizes, pravega_options_path() / kRacks, "must be \"true\", \"false\" or empty, got " + quoted(racks));
  } else if (racks == "true" && ensemble_read && ensemble.size == 1) {
    context.error(Code::quorum_sizes, pravega_options_path() / kRacks,
                  "with an ensemble size of 1, ledgers cannot be spread over several racks", set_hint(kRacks, "\"false\""));
  }
  if (ensemble_read && write_read) check_order(ensemble, write, ack, context);
  if (write_read && ack_read) check_order(write, ack, ack, context);
}

// PravegaSpec.withDefaults has no default for it, whatever its comment says.
void controllers_missing(const PravegaResource& resource, DecodeContext& context) {
  if (pravega_of(resource).controller_replicas) return;
  context.warning(Code::missing_setting, pravega_path<&PravegaSpec::controller_replicas>(),
                  "this field has no default in operator mode, so no controller pods would run", "set `controllerReplicas: 2`");
}

// DefaultBookkeeperUri names three bookies in the namespace default.
void default_bookies(const PravegaResource& resource, DecodeContext& context) {
  if (is_set(resource.spec.bookkeeper_uri) || resource.namespace_.empty() || resource.namespace_ == "default") return;
  context.warning(
      Code::foreign_default, field_path<&PravegaClusterSpec::bookkeeper_uri>(),
      "this field is not set, so the segment stores wait for bookies in namespace \"default\" instead of " + quoted(resource.namespace_),
      "set spec.bookkeeperUri to the bookies' headless Service, with port 3181");
}

void no_recovery(const BookkeeperResource& resource, DecodeContext& context) {
  if (resource.spec.auto_recovery.value_or(true)) return;
  context.warning(Code::lost_data, field_path<&BookkeeperClusterSpec::auto_recovery>(),
                  "auto-recovery is disabled, so ledgers are not re-replicated when a bookie is lost",
                  "set `autoRecovery: true`, unless you run a separate auto-recovery service");
}

// graph/budgets.h checks the number of evictions.
void budget(const ZookeeperResource& resource, DecodeContext& context) {
  check_empty_budget(resource.spec.max_unavailable_replicas, &field_path<&ZookeeperClusterSpec::max_unavailable_replicas>, context);
}

void budget(const BookkeeperResource& resource, DecodeContext& context) {
  check_empty_budget(resource.spec.max_unavailable_bookkeeper_replicas,
                     &field_path<&BookkeeperClusterSpec::max_unavailable_bookkeeper_replicas>, context);
}

void budget(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  check_empty_budget(pravega.max_unavailable_controller_replicas, &pravega_path<&PravegaSpec::max_unavailable_controller_replicas>,
                     context);
  check_empty_budget(pravega.max_unavailable_segment_store_replicas, &pravega_path<&PravegaSpec::max_unavailable_segment_store_replicas>,
                     context);
}

void ensemble_size(const ZookeeperResource& resource, DecodeContext& context) {
  const std::int32_t size = resource.spec.replicas.value_or(3);
  const PathMaker path = &field_path<&ZookeeperClusterSpec::replicas>;
  if (size < 3 && context.has_one_node()) return;
  if (size < 3) {
    context.warning(Code::ensemble_size, path(),
                    "a ZooKeeper ensemble with fewer than three servers becomes unavailable when one server fails", "set `replicas: 3`");
  } else if (size % 2 == 0) {
    context.warning(
        Code::ensemble_size, path(),
        "an ensemble of " + std::to_string(size) + " servers tolerates no more failures than an ensemble of " + std::to_string(size - 1),
        set_hint("replicas", std::to_string(size - 1)) + " or " + std::to_string(size + 1));
  }
}

}  // namespace pvg::rules
