#include "plan/scale_advice.h"

#include <algorithm>
#include <map>

#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

using effective::kBookieRate;

std::int64_t divided_up(std::int64_t amount, std::int64_t by) { return (amount + by - 1) / by; }
std::string text(std::int64_t number) { return std::to_string(number); }
std::string counted(std::int64_t count, std::string_view noun) { return concat({text(count), " ", noun, count == 1 ? "" : "s"}); }

std::string rate_text(std::int64_t bytes) {
  constexpr std::int64_t kMega = 1'000'000;
  return bytes % kMega != 0 && bytes % kMebi == 0 ? text(bytes / kMebi) + " MiB/s" : text(divided_up(bytes, kMega)) + " MB/s";
}

// The failures during which a rate must be sustained.
struct Failures {
  std::int64_t nodes = 1;
  std::int64_t lost_zones = 0;
  std::int64_t zones = 1;

  // Returns the number of pods of which `needed` remain.
  [[nodiscard]] std::int64_t with_spares(std::int64_t needed) const {
    return std::max(needed + nodes, divided_up(needed, zones - lost_zones) * zones);
  }
  [[nodiscard]] std::int64_t remaining(std::int64_t pods) const {
    return std::max<std::int64_t>(pods - std::max(nodes, divided_up(pods, zones) * lost_zones), 1);
  }
};

Failures failures_of(const survival::Stack& stack, const SurvivesConfig& survives) {
  Failures out;
  out.nodes = std::max({1, survives.bookies.value_or(0), survives.nodes.value_or(0)});
  const auto racks = stack.bookies && stack.racks_known ? std::ssize(stack.bookies->zones) : 0;
  out.zones = std::max<std::int64_t>(racks > 0 ? racks : stack.zones, 1);
  out.lost_zones = std::clamp<std::int64_t>(survives.zones.value_or(0), 0, out.zones - 1);
  if (out.lost_zones == 0) out.zones = 1;
  return out;
}

ScaleFigure bookies(const survival::NamedStack& stack, const ScaleTarget& target, const Failures& failures) {
  const LedgerModel& ledgers = stack.stack.ledgers;
  ScaleFigure out{"bookies", {}, 0, target.nodes, "one per node"};
  if (!stack.bookkeeper.empty()) out.field = "BookkeeperCluster/" + stack.bookkeeper + ".spec.replicas";
  if (stack.stack.bookies) out.now = stack.stack.bookies->count;
  if (target.nodes > 0) return out;
  const std::int64_t needed = divided_up(target.bytes_per_second * ledgers.write_quorum, kBookieRate);
  out.wanted = failures.with_spares(std::max<std::int64_t>(needed, ledgers.ensemble));
  out.why = needed < ledgers.ensemble ? "the ledger ensemble size of " + text(ledgers.ensemble)
                                      : concat({text(needed), " for ", rate_text(target.bytes_per_second), " x ",
                                                counted(ledgers.write_quorum, "replica"), " at ", rate_text(kBookieRate), " each"});
  out.why += ", plus spares for the failure of " +
             (failures.lost_zones > 0 ? counted(failures.lost_zones, "zone") : counted(failures.nodes, "node"));
  return out;
}

// A segment store sends each event to its bookies and to long-term storage.
std::string assumptions(std::int64_t rate, std::int64_t replicas, std::int64_t bookies, std::int64_t stores, const Failures& failures) {
  const std::int64_t bookie = divided_up(rate * replicas, failures.remaining(bookies));
  const std::int64_t store = divided_up(rate * (replicas + 1), failures.remaining(stores));
  return concat({"These counts assume that each journal disk and each ledger disk sustains 125 MB/s. During the failure, each bookie ",
                 "receives and writes ", rate_text(bookie), ", and each segment store sends ", rate_text(store),
                 ". A node with both needs a network bandwidth of ", text(divided_up((bookie + store) * 8, 1'000'000'000)),
                 " Gbit/s. Reads, CPU and memory are not considered, so confirm the counts with a load test."});
}

// Bookies do not share nodes, so a small cluster can have no spare bookie, or too few for a ledger.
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

// Bookies cause little load on ZooKeeper, and more members make its writes slower.
std::int64_t members(std::int64_t bookies) {
  constexpr std::int64_t kMost = 7;
  if (bookies < 3) return 1;
  const std::int64_t quarter = divided_up(bookies, 4);
  return std::clamp<std::int64_t>(quarter + (quarter % 2 == 0 ? 1 : 0), 3, kMost);
}

Value list_of(const TextList& texts) {
  Value::List out;
  for (const std::string& one : texts) out.push_back(Value(one));
  return out;
}

std::string target_text(const ScaleTarget& target) {
  return target.nodes > 0 ? counted(target.nodes, "node") : rate_text(target.bytes_per_second);
}

}  // namespace

std::optional<ScaleTarget> parse_scale_target(std::string_view text) {
  const bool is_rate = text.ends_with("/s");
  std::string amount(is_rate ? text.substr(0, text.size() - 2) : text);
  std::erase(amount, ' ');
  if (is_rate && amount.ends_with('B')) amount.pop_back();
  if (amount.ends_with('K')) amount.back() = 'k';
  const auto number = amount.ends_with('m') ? std::nullopt : Quantity::parse(amount);  // "200m" would be 0.2 bytes.
  // These limits keep the products from overflowing.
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
                         effective::Capacity capacity, const SurvivesConfig& survives) {
  ScaleAdvice out{stack.name, target_text(target), {}, {}};
  const Failures failures = failures_of(stack.stack, survives);
  const ScaleFigure bookie = bookies(stack, target, failures);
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
  if (const std::int64_t least = (2 * std::int64_t{survives.zookeeper_members.value_or(0)}) + 1; member.wanted < least) {
    member.wanted = least;
    member.why = "a quorum remains after the asserted failure";
  }
  out.figures = {bookie, store, controller, member};
  for (ScaleFigure& figure : out.figures) {
    if (target.nodes > 0 || figure.wanted >= figure.now) continue;
    figure.why = text(figure.wanted) + " would be enough: " + figure.why;
    figure.wanted = figure.now;
  }
  capacity.bookies = out.figures[0].wanted;
  note_small(capacity.bookies, stack.stack.ledgers, out.notes);
  if (target.nodes == 0) {
    out.notes.push_back(
        assumptions(target.bytes_per_second, stack.stack.ledgers.write_quorum, capacity.bookies, out.figures[1].wanted, failures));
    capacity.bookies = failures.remaining(capacity.bookies);
  }
  const std::optional<std::int64_t> rate = capacity.write_rate();
  if (!rate) {
    out.notes.emplace_back("To check the size of the bookies' volumes, add the BookkeeperCluster to the input.");
  } else if (*rate < (target.nodes == 0 ? target.bytes_per_second : capacity.disk_rate())) {
    out.notes.push_back(concat({"The size of the bookies' volumes limits writes to ", effective::write_rate_text(*rate),
                                ". For more, increase the sizes in spec.storage of the BookkeeperCluster."}));
  }
  return out;
}

TextList advised_settings(const std::vector<ScaleAdvice>& clusters, const ScaleTarget& target, std::optional<std::int32_t> nodes) {
  TextList out;
  std::map<std::string, std::int64_t> counts;  // Clusters can share a ZooKeeper ensemble.
  std::int64_t needed_nodes = target.nodes > 0 ? target.nodes : nodes.value_or(0);
  for (const ScaleAdvice& cluster : clusters) {
    for (const ScaleFigure& figure : cluster.figures) {
      if (figure.field.empty() || figure.now == figure.wanted) continue;
      counts[figure.field] = std::max(counts[figure.field], figure.wanted);
      if (target.nodes == 0) needed_nodes = std::max(needed_nodes, figure.wanted);
    }
  }
  for (const auto& [field, count] : counts) out.push_back(field + "=" + text(count));
  if (nodes && *nodes != needed_nodes) out.push_back("RenderConfig.spec.nodes=" + text(needed_nodes));
  return out;
}

std::string advice_text(const ScaleReport& report) {
  std::string out;
  for (const ScaleAdvice& one : report.clusters) {
    out += "Recommended replica counts of \"" + one.cluster + "\" for " + one.target + ":\n";
    for (const ScaleFigure& figure : one.figures) {
      std::string head = "  " + figure.what;
      head.resize(std::max<std::size_t>(head.size(), 21), ' ');
      out += head + (figure.now > 0 ? text(figure.now) + " -> " : "") + text(figure.wanted) + "  (" + figure.why + ")\n";
    }
    for (const std::string& note : one.notes) out += "  Note: " + note + "\n";
  }
  if (!report.rejection.empty()) out += "These counts cannot be applied to this input as it is: " + report.rejection + "\n";
  if (report.settings.empty()) return out;
  return out + "Set these values in the input, or preview the change by passing these flags to `pravegagen plan --old`:\n  --set " +
         join(report.settings, " --set ") + "\n";
}

Value advice_value(const ScaleReport& report) {
  Value::List clusters;
  for (const ScaleAdvice& one : report.clusters) {
    Value::List figures;
    for (const ScaleFigure& figure : one.figures) {
      figures.push_back(Value::map(
          {{"what", figure.what}, {"field", figure.field}, {"now", figure.now}, {"wanted", figure.wanted}, {"why", figure.why}}));
    }
    clusters.push_back(
        Value::map({{"name", one.cluster}, {"target", one.target}, {"figures", std::move(figures)}, {"notes", list_of(one.notes)}}));
  }
  Value out = Value::map({{"clusters", std::move(clusters)}, {"settings", list_of(report.settings)}});
  if (!report.rejection.empty()) out.set("rejection", report.rejection);
  return out;
}

}  // namespace pvg
