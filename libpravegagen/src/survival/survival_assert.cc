#include "survival/survival_assert.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "resources/spec_access.h"
#include "survival/survival_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::survival {

namespace {

// More of anything is no advice.
constexpr std::int32_t kMostPods = 99;

struct Promise {
  Lost lost = Lost::bookie;
  std::int32_t count = 0;
  bool writes = true;
  std::string_view field;
  FieldPath path;
};

template <auto Member>
FieldPath promise_path() {
  return field_path<&RenderConfigSpec::assert_, &AssertConfig::survives, Member>();
}

std::vector<Promise> promises_of(const SurvivesConfig& given) {
  const bool writes = given.writes.value_or(true);
  std::vector<Promise> out;
  const auto add = [&](Lost lost, const std::optional<std::int32_t>& count, std::string_view field, FieldPath path) {
    if (count && *count > 0) out.push_back({lost, *count, writes, field, std::move(path)});
  };
  add(Lost::bookie, given.bookies, "bookies", promise_path<&SurvivesConfig::bookies>());
  add(Lost::node, given.nodes, "nodes", promise_path<&SurvivesConfig::nodes>());
  add(Lost::zone, given.zones, "zones", promise_path<&SurvivesConfig::zones>());
  add(Lost::zookeeper_member, given.zookeeper_members, "zookeeperMembers", promise_path<&SurvivesConfig::zookeeper_members>());
  return out;
}

bool is_kept(const Promise& promise, const Row& row) {
  const auto good = [](Answer answer) { return answer == Answer::yes || answer == Answer::pauses; };
  return good(row.data_when_gone) && good(row.data_when_down) && (!promise.writes || good(row.writes));
}

bool is_about_data(const Check& check) { return check.rule == Rule::copies || check.rule == Rule::metadata; }

// Counts that fail and that the promise is about: without writing only what keeps the data.
bool matters(const Promise& promise, const Check& check) {
  return !check.holds() && !check.anew && (promise.writes || is_about_data(check));
}

std::vector<Rule> broken_rules(const Promise& promise, const Stack& stack) {
  std::vector<Rule> out;
  for (const Check& check : judge(stack, promise.lost, promise.count).checks) {
    if (matters(promise, check)) out.push_back(check.rule);
  }
  return out;
}

bool breaks(const Promise& promise, const Stack& stack, Rule rule) {
  const std::vector<Rule> broken = broken_rules(promise, stack);
  return std::find(broken.begin(), broken.end(), rule) != broken.end();
}

// The least number of a component's pods with which a count holds. The stack becomes the one that has them.
template <typename Change>
std::optional<std::int32_t> enough(const Promise& promise, Rule rule, std::int32_t from, std::int32_t step, Change change, Stack& stack) {
  for (std::int32_t count = from; count <= kMostPods; count += step) {
    Stack other = stack;
    change(other, count);
    if (breaks(promise, other, rule)) continue;
    stack = std::move(other);
    return count;
  }
  return std::nullopt;
}

// More pods of one component: on the nodes that are declared, else on more of them.
std::string more_pods(const Promise& promise, Rule rule, std::optional<Pods> Stack::* component, std::int32_t from, std::int32_t step,
                      std::string_view kind, Stack& stack) {
  const auto scale_to = [kind](std::int32_t count) {
    return "set spec.replicas of the " + std::string(kind) + " to " + std::to_string(count);
  };
  const auto change = [component](Stack& other, std::int32_t count) { other.*component = scaled(*(other.*component), count, other.nodes); };
  if (const auto count = enough(promise, rule, from, step, change, stack)) return scale_to(*count);
  Stack larger = stack;
  larger.nodes.reset();
  const auto count = enough(promise, rule, from, step, change, larger);
  if (!count) return {};
  larger.nodes = count;
  stack = std::move(larger);
  return scale_to(*count) + " and spec.nodes of the RenderConfig to " + std::to_string(*count);
}

// When no number of pods helps.
std::string apart_hint(const Promise& promise, const Stack& stack, const Pods& pods, std::string_view noun) {
  if (pods.allowed_zones > 0 && pods.allowed_zones < stack.zones && (promise.lost == Lost::zone || pods.one_per_zone)) {
    return concat({"allow more zones in the node selector or node affinity of the ", noun});
  }
  if (pods.one_per_zone && !pods.zones.empty()) {
    return concat(
        {"add a zone, or let several ", noun, " share a zone: use the topologyKey kubernetes.io/hostname in their pod anti-affinity"});
  }
  if (promise.lost == Lost::zone && pods.zones.empty()) {
    return "list the zones in spec.zones of the RenderConfig, so that the " + std::string(noun) + " are spread across them";
  }
  if (promise.lost == Lost::zone)
    return "spread the " + std::string(noun) +
           " across more zones: add zones to spec.zones of the RenderConfig, or to spec.rackAwareness.zones if that is set";
  return "run at most one bookie and one ZooKeeper member per node: use required pod anti-affinity, and set spec.nodes of the RenderConfig "
         "to at least the larger replica count";
}

std::string bookies_hint(const Promise& promise, Rule rule, Stack& stack) {
  std::string out = more_pods(promise, rule, &Stack::bookies, stack.bookies->count + 1, 1, "BookkeeperCluster", stack);
  return out.empty() ? apart_hint(promise, stack, *stack.bookies, "bookies") : out;
}

std::string members_hint(const Promise& promise, Rule rule, Stack& stack) {
  const std::int32_t from = stack.zookeeper->count / 2 * 2 + 1;
  std::string out = more_pods(promise, rule, &Stack::zookeeper, from, 2, "ZookeeperCluster", stack);
  if (!out.empty()) return out;
  if (promise.lost == Lost::zone && !stack.zookeeper->zones.empty() && stack.zookeeper->allowed_zones >= stack.zones) {
    return "list at least " + std::to_string(2 * promise.count + 1) +
           " zones in spec.zones of the RenderConfig and run a ZooKeeper member in each, so that a quorum remains";
  }
  return apart_hint(promise, stack, *stack.zookeeper, "ZooKeeper members");
}

// More copies help as long as not all bookies go.
std::string copies_hint(const Promise& promise, Rule rule, Stack& stack) {
  const LedgerModel before = stack.ledgers;
  const auto quorum = enough(
      promise, rule, before.ack_quorum + 1, 1,
      [](Stack& other, std::int32_t n) {
        other.ledgers.ack_quorum = n;
        other.ledgers.write_quorum = std::max(other.ledgers.write_quorum, n);
        other.ledgers.ensemble = std::max(other.ledgers.ensemble, n);
      },
      stack);
  const bool place = promise.lost == Lost::zone || promise.lost == Lost::node;
  if (!quorum || (place && *quorum > stack.bookies->count)) {
    stack.ledgers = before;
    return apart_hint(promise, stack, *stack.bookies, "bookies");
  }
  std::string names = "bookkeeper.ack.quorum.size";
  if (stack.ledgers.ensemble > before.ensemble) {
    names = "bookkeeper.ensemble.size, bookkeeper.write.quorum.size and " + names;
  } else if (stack.ledgers.write_quorum > before.write_quorum) {
    names = "bookkeeper.write.quorum.size and " + names;
  }
  return "set " + names + " to \"" + std::to_string(*quorum) + "\" in spec.pravega.options";
}

// With fewer bookies in an ensemble than zones that are left, a replacement is always found.
std::string replacement_hint(const Promise& promise, const Stack& stack) {
  if (promise.lost != Lost::zone) return "increase spec.replicas of the BookkeeperCluster, so that each zone has more bookies";
  std::string without = "remove spec.rackAwareness from the BookkeeperCluster and list the zones in spec.zones of the RenderConfig";
  const std::int32_t ensemble = stack.zones - promise.count;
  Stack other = stack;
  other.ledgers = {ensemble, ensemble, ensemble, stack.ledgers.racks};
  if (ensemble < 1 || !is_kept(promise, judge(other, promise.lost, promise.count))) return without;
  const std::string size = std::to_string(ensemble);
  return "set bookkeeper.ensemble.size, bookkeeper.write.quorum.size and bookkeeper.ack.quorum.size to \"" + size +
         "\" in spec.pravega.options; or " + without;
}

// More pods and nodes do not help if no rule requires the scheduler to use them.
std::string stores_hint(const Promise& promise, const Stack& stack) {
  const Pods& stores = stack.segment_stores;
  const bool is_zone = promise.lost == Lost::zone;
  const std::int32_t domains = is_zone ? stores.allowed_zones : stack.nodes.value_or(stores.count);
  const bool has_rule = is_zone ? !stores.zones.empty() : stores.has_node_rule;
  if (!has_rule && std::min(stores.count, domains) > promise.count) {
    return concat({"spread the segment stores over ", is_zone ? "zones" : "nodes with required pod anti-affinity, or",
                   " with a topology spread constraint that has `maxSkew: 1` and `whenUnsatisfiable: DoNotSchedule`"});
  }
  return "run segment stores on more nodes or zones than can fail (spec.pravega.segmentStoreReplicas, and spec.nodes or spec.zones of "
         "the RenderConfig)";
}

std::string hint_for(Rule rule, const Promise& promise, Stack& stack) {
  switch (rule) {
    case Rule::ensemble:
    case Rule::rack_ensemble: return bookies_hint(promise, rule, stack);
    case Rule::copies:
    case Rule::answers: return copies_hint(promise, rule, stack);
    case Rule::racks:
      return "add zones to spec.rackAwareness.zones of the BookkeeperCluster, so that " + std::to_string(stack.ledgers.racks) +
             " remain after the failure";
    case Rule::replacement: return replacement_hint(promise, stack);
    case Rule::zookeeper:
    case Rule::metadata: return members_hint(promise, rule, stack);
    case Rule::segment_stores: return stores_hint(promise, stack);
    case Rule::controllers:
      return "run controllers on more nodes or zones than can fail (spec.pravega.controllerReplicas, and spec.nodes or spec.zones of the "
             "RenderConfig)";
  }
  return {};
}

// What would keep the promise, step by step: each piece of advice counts with those before it followed.
std::string advice(const Promise& promise, Stack stack) {
  std::string out;
  for (const Rule rule : {Rule::copies, Rule::answers, Rule::racks, Rule::ensemble, Rule::rack_ensemble, Rule::replacement, Rule::zookeeper,
                          Rule::metadata, Rule::segment_stores, Rule::controllers}) {
    if (!breaks(promise, stack, rule)) continue;
    const std::string hint = hint_for(rule, promise, stack);
    if (out.find(hint) == std::string::npos) out += (out.empty() ? "" : "; also ") + hint;
  }
  return out;
}

std::string cluster_text(const NamedStack& named) {
  return (named.stack.is_standalone ? "ZookeeperCluster \"" : "PravegaCluster \"") + named.name + "\"";
}

// Proposes the largest number, up to `total`, for which the assertion holds.
std::string tolerated_hint(const Promise& promise, const Stack& stack, std::int32_t total) {
  for (std::int32_t count = std::min(total, kMostPods); count > 0; --count) {
    if (!is_kept(promise, judge(stack, promise.lost, count))) continue;
    return "set `" + std::string(promise.field) + ": " + std::to_string(count) + "`, the most that this deployment tolerates";
  }
  return "remove this assertion";
}

class Reporter {
 public:
  Reporter(const Document& document, Diagnostics& diagnostics) : document_(document), diagnostics_(diagnostics) {}

  void error(Code code, const FieldPath& path, std::string message, std::string hint) {
    diagnostics_.add(diagnostic_at(document_, Severity::error, code, path, std::move(message), std::move(hint)));
  }
  void warning(Code code, const FieldPath& path, std::string message, std::string hint) {
    diagnostics_.add(diagnostic_at(document_, Severity::warning, code, path, std::move(message), std::move(hint)));
  }

 private:
  const Document& document_;
  Diagnostics& diagnostics_;
};

// What cannot be promised because there is nothing to count, or less than is to be lost. Whether there was such a
// thing.
bool is_unclear(const Promise& promise, const NamedStack& named, Reporter& reporter) {
  const Stack& stack = named.stack;
  const std::int32_t total = total_of(stack, promise.lost);
  const auto unclear = [&](std::string message, std::string hint) {
    reporter.error(Code::promise_unclear, promise.path, std::move(message), std::move(hint));
    return true;
  };
  if (promise.lost == Lost::zone && total == 0) {
    return unclear("cannot check this assertion, because spec.zones is not set", "list the zones of your nodes in spec.zones");
  }
  const bool about_place = promise.lost == Lost::zone || promise.lost == Lost::node;
  if (stack.is_standalone && promise.lost == Lost::bookie) {
    return unclear("cannot check this assertion, because the input contains no bookies", "remove this assertion");
  }
  if (!stack.is_standalone && !stack.bookies && (about_place || promise.lost == Lost::bookie)) {
    return unclear("cannot check this assertion, because the bookies of " + cluster_text(named) + " are not defined in the input",
                   "add their BookkeeperCluster to the input");
  }
  if (!stack.zookeeper && (about_place || promise.lost == Lost::zookeeper_member)) {
    return unclear("cannot check this assertion, because the ZooKeeper ensemble of " + cluster_text(named) + " is not defined in the input",
                   "add its ZookeeperCluster to the input");
  }
  if (total > 0 && promise.count > total) {
    return unclear("cannot assert that " + cluster_text(named) + " tolerates the loss of " + loss_text(promise.lost, promise.count) +
                       ", because it has only " + std::to_string(total),
                   tolerated_hint(promise, stack, total));
  }
  return false;
}

void check_promise(const Promise& promise, const NamedStack& named, Reporter& reporter) {
  if (is_unclear(promise, named, reporter)) return;
  const Row row = judge(named.stack, promise.lost, promise.count);
  if (is_kept(promise, row)) return;
  Stack lenient = named.stack;
  lenient.reschedules_stores = true;
  if (is_kept(promise, judge(lenient, promise.lost, promise.count))) {
    reporter.warning(Code::promise_broken, promise.path,
                     cluster_text(named) + " may stop accepting writes if it loses " + loss_text(promise.lost, promise.count) +
                         ": all segment stores may run there, and Kubernetes does not reschedule a StatefulSet's pods from a failed node",
                     advice(promise, named.stack));
    return;
  }
  if (std::none_of(row.checks.begin(), row.checks.end(), [&](const Check& c) { return matters(promise, c); })) {
    reporter.error(
        Code::promise_unclear, promise.path,
        "cannot check that writes continue, because the segment stores use rack-aware placement and the racks of the bookies are unknown",
        "set spec.rackAwareness.zones in the BookkeeperCluster");
    return;
  }
  // When data is at risk, the message explains only that. The hint still covers every failed check.
  const bool loses_data = row.data_when_gone == Answer::no;
  std::vector<std::string> reasons;
  for (const Check& check : row.checks) {
    if (matters(promise, check) && (!loses_data || is_about_data(check))) reasons.push_back(check_text(check));
  }
  std::string message = cluster_text(named) + (loses_data ? " may lose acknowledged data" : " may stop accepting writes") +
                        " if it loses " + loss_text(promise.lost, promise.count) + ": " + join(reasons, "; ");
  reporter.error(Code::promise_broken, promise.path, std::move(message), advice(promise, named.stack));
}

}  // namespace

void check_promises(const RunConfig& config, const std::vector<NamedStack>& stacks, Diagnostics& diagnostics) {
  if (config.document == nullptr || !config.spec.assert_ || !config.spec.assert_->survives) return;
  Reporter reporter(*config.document, diagnostics);
  const std::vector<Promise> promises = promises_of(*config.spec.assert_->survives);
  for (const Promise& promise : promises) {
    if (stacks.empty()) {
      reporter.error(Code::promise_unclear, promise.path, "cannot check this assertion, because the input contains no PravegaCluster",
                     "add the PravegaCluster to the input, or remove the assertion");
    }
    for (const NamedStack& stack : stacks) check_promise(promise, stack, reporter);
  }
}

}  // namespace pvg::survival
