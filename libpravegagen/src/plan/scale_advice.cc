#include "plan/scale_advice.h"

#include <algorithm>

#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

// What a drive of its own takes of a bookie's journal, as a number to begin with.
constexpr std::int64_t kDrive = 200'000'000;

std::int64_t divided_up(std::int64_t amount, std::int64_t by) { return (amount + by - 1) / by; }
std::string text(std::int64_t number) { return std::to_string(number); }
std::string amount(std::int64_t bytes) { return Quantity::of_bytes(bytes).text(); }

ScaleFigure bookies(const survival::NamedStack& stack, const ScaleTarget& target) {
  const LedgerModel& ledgers = stack.stack.ledgers;
  const std::int64_t least = ledgers.ensemble + 1;
  const std::string spare = "the ledger ensemble size of " + text(ledgers.ensemble) + ", plus one spare bookie";
  ScaleFigure out{"bookies", {}, 0, target.nodes, "one per node"};
  if (!stack.bookkeeper.empty()) out.field = "BookkeeperCluster/" + stack.bookkeeper + ".spec.replicas";
  if (stack.stack.bookies) out.now = stack.stack.bookies->count;
  if (target.nodes == 0) {
    out.wanted = divided_up(target.bytes_per_second * ledgers.write_quorum, kDrive);
    out.why = amount(target.bytes_per_second) + "/s x " + text(ledgers.write_quorum) + " replicas, divided by an assumed " +
              text(kDrive / 1'000'000) + " MB/s per journal disk";
  }
  if (target.nodes == 0 && out.wanted < least) {
    out.wanted = least;
    out.why = spare;
  }
  return out;
}

// No two bookies share a node, so few nodes have no bookie to spare, or not even those that a ledger is on.
void note_small(std::int64_t bookies, const LedgerModel& ledgers, std::vector<std::string>& notes) {
  if (bookies == ledgers.ensemble && ledgers.ensemble > 1) {
    notes.push_back("Each ledger uses all " + text(bookies) + " bookies, so writes stop while any bookie is down. Use " +
                    text(bookies + 1) + " nodes to tolerate one failure.");
  } else if (bookies < ledgers.ensemble) {
    notes.push_back("Each ledger needs " + text(ledgers.ensemble) + " bookies, but this recommendation has only " + text(bookies) +
                    ". Set the Pravega options bookkeeper.ensemble.size, " +
                    "bookkeeper.write.quorum.size and bookkeeper.ack.quorum.size to \"" + text(bookies) + "\" or less.");
  }
}

// Of the many bookies that a cluster may have, the ensemble hears little; more members only make its writes slower.
std::int64_t members(std::int64_t bookies) {
  constexpr std::int64_t kMost = 7;
  if (bookies < 3) return 1;
  const std::int64_t quarter = divided_up(bookies, 4);
  return std::clamp<std::int64_t>(quarter + (quarter % 2 == 0 ? 1 : 0), 3, kMost);
}

std::string target_text(const ScaleTarget& target) {
  return target.nodes > 0 ? text(target.nodes) + (target.nodes == 1 ? " node" : " nodes") : amount(target.bytes_per_second) + " per second";
}

}  // namespace

std::optional<ScaleTarget> parse_scale_target(std::string_view text) {
  const bool is_rate = text.ends_with("/s");
  const auto number = Quantity::parse(trim(is_rate ? text.substr(0, text.size() - 2) : text));
  // As far as the products above fit.
  constexpr std::int64_t kMostBytes = std::int64_t{1} << 50;
  constexpr std::int64_t kMostNodes = 100'000;
  if (!number || number->value() < 1 || number->value() > (is_rate ? kMostBytes : kMostNodes)) return std::nullopt;
  ScaleTarget out;
  if (is_rate) {
    out.bytes_per_second = number->value();
  } else {
    if (text.find_first_not_of("0123456789") != std::string_view::npos) return std::nullopt;
    out.nodes = static_cast<std::int32_t>(number->value());
  }
  return out;
}

ScaleAdvice scale_advice(const survival::NamedStack& stack, std::int64_t containers, const ScaleTarget& target,
                         effective::Capacity capacity) {
  ScaleAdvice out{stack.name, target_text(target), {}, {}};
  const ScaleFigure bookie = bookies(stack, target);
  const std::string pravega = "PravegaCluster/" + stack.name + ".spec.pravega.";
  ScaleFigure store{"segment stores", pravega + "segmentStoreReplicas", stack.stack.segment_stores.count,
                    std::min(bookie.wanted, containers), "one per bookie"};
  if (containers < bookie.wanted) {
    store.why = "one per segment container; the container count is fixed at " + text(containers) + ", so more segment stores would be idle";
  }
  const ScaleFigure controller{"controllers", pravega + "controllerReplicas", stack.stack.controllers.count,
                               std::max(std::min<std::int64_t>(2, bookie.wanted), divided_up(store.wanted, 3)),
                               "one per three segment stores, and at least two if there is more than one node"};
  ScaleFigure member{"ZooKeeper members", {}, 0, members(bookie.wanted), "one per four bookies, rounded up to an odd number from 3 to 7"};
  if (member.wanted == 1) member.why = "two members would both be needed for quorum, so a second member adds no fault tolerance";
  if (!stack.zookeeper.empty()) member.field = "ZookeeperCluster/" + stack.zookeeper + ".spec.replicas";
  if (stack.stack.zookeeper) member.now = stack.stack.zookeeper->count;
  note_small(bookie.wanted, stack.stack.ledgers, out.notes);
  capacity.bookies = bookie.wanted;
  if (const std::optional<std::int64_t> rate = capacity.write_rate()) {
    out.notes.push_back(concat({"With ", text(bookie.wanted), bookie.wanted == 1 ? " bookie" : " bookies",
                                ", the volumes sustain writes of ", effective::write_rate_text(*rate),
                                *rate < target.bytes_per_second
                                    ? ". That is below the target, so also increase the sizes in spec.storage of the BookkeeperCluster."
                                    : "."}));
  } else {
    out.notes.emplace_back("To see which write rate the volumes sustain, add the BookkeeperCluster to the input.");
  }
  out.figures = {bookie, store, controller, member};
  return out;
}

std::string advice_text(const std::vector<ScaleAdvice>& advice) {
  std::string out;
  std::string settings;
  for (const ScaleAdvice& one : advice) {
    out += "Recommended replica counts of \"" + one.cluster + "\" for " + one.target + ":\n";
    for (const ScaleFigure& figure : one.figures) {
      std::string head = "  " + figure.what;
      head.resize(std::max<std::size_t>(head.size(), 21), ' ');
      out += head + (figure.now > 0 ? text(figure.now) + " -> " : "") + text(figure.wanted) + "  (" + figure.why + ")\n";
      const bool changes = !figure.field.empty() && figure.now != figure.wanted;
      if (changes) settings += " --set " + figure.field + "=" + text(figure.wanted);
    }
    for (const std::string& note : one.notes) out += "  Note: " + note + "\n";
  }
  if (!settings.empty())
    out += "Set these values in the custom resources, or preview the change by passing these flags to `pravegagen plan --old`:\n " +
           settings + "\n";
  return out;
}

Value advice_value(const std::vector<ScaleAdvice>& advice) {
  Value::List clusters;
  for (const ScaleAdvice& one : advice) {
    Value::List figures;
    for (const ScaleFigure& figure : one.figures) {
      figures.push_back(Value::map(
          {{"what", figure.what}, {"field", figure.field}, {"now", figure.now}, {"wanted", figure.wanted}, {"why", figure.why}}));
    }
    Value::List notes;
    for (const std::string& note : one.notes) notes.push_back(Value(note));
    clusters.push_back(Value::map(
        {{"name", one.cluster}, {"target", one.target}, {"figures", Value(std::move(figures))}, {"notes", Value(std::move(notes))}}));
  }
  return Value::map({{"clusters", Value(std::move(clusters))}});
}

}  // namespace pvg
