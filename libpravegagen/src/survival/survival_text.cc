#include "survival/survival_text.h"

#include <algorithm>
#include <array>
#include <utility>

namespace pvg::survival {

namespace {

std::string text(std::int32_t number) { return std::to_string(number); }

struct Noun {
  std::string_view key;  // in JSON
  std::string_view one;
  std::string_view many;
};

Noun noun(Lost lost) {
  switch (lost) {
    case Lost::bookie: return {"bookies", "bookie", "bookies"};
    case Lost::zookeeper_member: return {"zookeeperMembers", "ZooKeeper member", "ZooKeeper members"};
    case Lost::segment_store: return {"segmentStores", "segment store", "segment stores"};
    case Lost::controller: return {"controllers", "controller", "controllers"};
    case Lost::node: return {"nodes", "node", "nodes"};
    case Lost::zone: return {"zones", "zone", "zones"};
  }
  return {};
}

std::string counted(const Noun& noun, std::int32_t count) { return text(count) + " " + std::string(count == 1 ? noun.one : noun.many); }

std::string_view answer_text(Answer answer) {
  switch (answer) {
    case Answer::no: return "no";
    case Answer::unknown: return "unknown";
    case Answer::pauses: return "pauses";
    case Answer::yes: return "yes";
  }
  return {};
}

std::string_view pause_text(const Row& row) {
  switch (row.pause) {
    case Pause::write_timeout: return "timeout";
    case Pause::failover: return "failover";
    case Pause::rescheduling: return "rescheduling";
    case Pause::none: break;
  }
  return row.writes <= Answer::unknown ? "-" : "none";
}

std::string_view data_text(Answer answer) {
  if (answer == Answer::no) return "may be lost";
  return answer == Answer::unknown ? "unknown" : "kept";
}

std::string_view rule_key(Rule rule) {
  switch (rule) {
    case Rule::ensemble: return "ensemble";
    case Rule::racks: return "racks";
    case Rule::rack_ensemble: return "rackEnsemble";
    case Rule::copies: return "copies";
    case Rule::answers: return "recovery";
    case Rule::replacement: return "replacement";
    case Rule::zookeeper: return "majority";
    case Rule::metadata: return "metadata";
    case Rule::segment_stores: return "segmentStores";
    case Rule::controllers: return "controllers";
  }
  return {};
}

// The word that joins the number that remains to the number that is needed.
std::string conjunction(const Check& check) { return check.holds() ? ", and " : ", but "; }

// For example "2 of 4 bookies would remain, but ".
std::string remaining(const Check& check, std::string_view what) {
  return text(std::max(0, check.left)) + " of " + text(check.total) + " " + std::string(what) + " would remain" + conjunction(check);
}

std::string ensemble_need(const Check& check) { return "a new ledger needs " + text(check.need) + " (the ensemble size)"; }

std::string rack_text(const Check& check) {
  switch (check.rule) {
    case Rule::racks: return remaining(check, "racks") + "each entry must be written to " + text(check.need);
    case Rule::rack_ensemble:
      return text(check.left) + " of the remaining bookies could form an ensemble with adjacent members in different racks" +
             conjunction(check) + ensemble_need(check);
    case Rule::replacement: {
      const std::string where = " (a replacement must be in the same rack, or in a rack that the ledger does not use yet)";
      if (check.holds()) return "ledger recovery would find a replacement for each failed bookie" + where;
      return "if a segment store also fails, ledger recovery might find no replacement for " + text(check.lost) + " of a ledger's " +
             text(check.total) + " bookies" + where;
    }
    default: return {};
  }
}

std::string stateless_text(const Check& check, std::string_view what, std::string_view without) {
  std::string out = remaining(check, what) + "1 is needed";
  if (check.holds()) return out;
  return out + " (" + std::string(check.anew ? "service resumes when Kubernetes reschedules the pods" : without) + ")";
}

}  // namespace

std::string loss_text(Lost lost, std::int32_t count) { return counted(noun(lost), count); }

std::string places_text(const Pods& pods) {
  std::string out = "at most " + text(pods.per_node) + " per node";
  if (pods.zones.empty()) return out + ", possibly all in one zone";
  std::vector<std::int32_t> zones = pods.zones;
  std::sort(zones.rbegin(), zones.rend());
  std::string sizes;
  for (const std::int32_t size : zones) sizes += (sizes.empty() ? "" : " + ") + text(size);
  return out + ", " + sizes + " across zones";
}

std::string check_text(const Check& check) {
  switch (check.rule) {
    case Rule::ensemble: return remaining(check, "bookies") + ensemble_need(check);
    case Rule::copies:
      return (check.holds() ? "each acknowledged entry would remain on at least " + loss_text(Lost::bookie, check.left)
                            : std::string("an entry might be stored only on failed bookies")) +
             " (the ack quorum is " + text(check.total) + ")";
    case Rule::answers:
      return remaining(check, "bookies in a write quorum") + "ledger recovery needs " + text(check.need) +
             " (write quorum - ack quorum + 1)";
    case Rule::zookeeper: return remaining(check, "ZooKeeper members") + "a quorum needs " + text(check.need);
    case Rule::metadata:
      return (check.holds() ? "the latest metadata would remain on at least " + loss_text(Lost::zookeeper_member, check.left)
                            : std::string("the latest metadata might be stored only on failed ZooKeeper members")) +
             " (the ZooKeeper quorum is " + text(check.total) + ")";
    case Rule::segment_stores:
      return stateless_text(check, "segment stores",
                            "clients cannot read or write until one is back; a pod on a failed node is not rescheduled");
    case Rule::controllers:
      return stateless_text(check, "controllers", "existing writers continue; new clients and failover wait until one is back");
    default: return rack_text(check);
  }
}

namespace {

// Rows of one kind that come to the same: the last of them says it for all.
struct Group {
  std::int32_t first = 0;
  Row row;
};

bool same_answers(const Row& a, const Row& b) {
  return a.lost == b.lost && a.writes == b.writes && a.pause == b.pause && a.reads == b.reads && a.take_over == b.take_over &&
         a.data_when_down == b.data_when_down && a.data_when_gone == b.data_when_gone;
}

std::vector<Group> grouped(const std::vector<Row>& rows) {
  std::vector<Group> out;
  for (const Row& row : rows) {
    if (out.empty() || !same_answers(out.back().row, row)) {
      out.push_back({row.count, row});
    } else {
      out.back().row = row;
    }
  }
  return out;
}

std::string group_text(const Group& group) {
  const std::string last = loss_text(group.row.lost, group.row.count);
  return group.first == group.row.count ? last : text(group.first) + " to " + last;
}

// Columns as wide as their widest cell.
std::string table(const std::vector<std::vector<std::string>>& lines) {
  std::array<std::size_t, 7> widths{};
  for (const auto& line : lines) {
    for (std::size_t i = 0; i < line.size(); ++i) widths[i] = std::max(widths[i], line[i].size());
  }
  std::string out;
  for (const auto& line : lines) {
    out += "  ";
    for (std::size_t i = 0; i < line.size(); ++i) {
      out += line[i];
      if (i + 1 < line.size()) out.append(widths[i] - line[i].size() + 2, ' ');
    }
    out += '\n';
  }
  return out;
}

std::string part_line(Lost kind, const std::optional<Pods>& pods, const std::string& name) {
  if (!pods) {
    const Noun n = noun(kind);
    return "  " + std::string(n.many) + ": not defined in the input, so their failure is not analyzed\n";
  }
  return "  " + counted(noun(kind), pods->count) + (name.empty() ? "" : " (" + name + ")") + ": " + places_text(*pods) + "\n";
}

std::string pravega_lines(const NamedStack& named) {
  const LedgerModel& ledgers = named.stack.ledgers;
  std::string out = "  ledgers: ensemble size " + text(ledgers.ensemble) + ", write quorum " + text(ledgers.write_quorum) +
                    ", ack quorum " + text(ledgers.ack_quorum);
  if (ledgers.racks > 0) out += ", minimum racks per entry " + text(std::min(ledgers.racks, ledgers.write_quorum));
  out += "\n" + part_line(Lost::bookie, named.stack.bookies, named.bookkeeper);
  out += part_line(Lost::zookeeper_member, named.stack.zookeeper, named.zookeeper);
  out += part_line(Lost::segment_store, named.stack.segment_stores, "");
  return out + part_line(Lost::controller, named.stack.controllers, "");
}

std::string heading(const NamedStack& named) {
  std::string out = named.stack.is_standalone ? "Fault tolerance of ZookeeperCluster " : "Fault tolerance of PravegaCluster ";
  out += (named.namespace_.empty() ? "" : named.namespace_ + "/") + named.name + "\n";
  out += named.stack.is_standalone ? part_line(Lost::zookeeper_member, named.stack.zookeeper, "") : pravega_lines(named);
  if (!named.stack.lasting_zookeeper) out += "  ZooKeeper uses ephemeral storage: a member's data is lost when its pod is deleted\n";
  if (named.stack.zones == 0) out += "  zone failures are not analyzed, because spec.zones is not set in the RenderConfig\n";
  return out;
}

std::string legend_text(bool has_pravega) {
  std::string out =
      "Each row shows the worst case that the scheduling constraints allow.\n"
      "  writes            Whether clients can still write during the failure.\n"
      "  reads             Whether clients can still read all acknowledged data.\n";
  if (has_pravega) out += "  failover          Whether other segment stores can take over the segment containers of a failed one.\n";
  out +=
      "  data (temporary)  Whether acknowledged data is kept if the failed pods come back with their volumes.\n"
      "  data (permanent)  Whether acknowledged data is kept if the failed pods and their volumes are lost permanently.\n";
  if (!has_pravega) return out + "The analysis does not cover memory or disk capacity.\n";
  return out +
         "  write pause       What writes wait for. \"timeout\" is bookkeeper.write.timeout.milliseconds, if a bookie stops responding.\n"
         "                    \"failover\" takes about 40 seconds, but 3 minutes for a default client if a node is unreachable.\n"
         "                    \"rescheduling\" means that a controller must first start on another node.\n"
         "\"pauses\" means that all controllers may fail, and service resumes when Kubernetes reschedules them.\n"
         "The analysis does not cover memory, disk capacity or long-term storage.\n";
}

std::string stack_text(const NamedStack& named) {
  const std::vector<Group> groups = grouped(judge_all(named.stack));
  std::vector<std::vector<std::string>> lines;
  lines.push_back({"failure of", "writes", "reads", "failover", "data (temporary)", "data (permanent)", "write pause"});
  std::string arithmetic;
  for (const Group& group : groups) {
    const Row& row = group.row;
    lines.push_back({group_text(group), std::string(answer_text(row.writes)), std::string(answer_text(row.reads)),
                     std::string(answer_text(row.take_over)), std::string(data_text(row.data_when_down)),
                     std::string(data_text(row.data_when_gone)), std::string(pause_text(row))});
    arithmetic += "  Failure of " + loss_text(row.lost, row.count) + "\n";
    for (const Check& check : row.checks) {
      arithmetic += std::string(check.holds() ? "    ok     " : check.anew ? "    pause  " : "    FAIL   ") + check_text(check) + "\n";
    }
  }
  constexpr std::ptrdiff_t kFailoverColumn = 3;
  if (named.stack.is_standalone) {
    for (std::vector<std::string>& line : lines) {
      line.pop_back();
      line.erase(line.begin() + kFailoverColumn);
    }
  }
  return heading(named) + "\n" + table(lines) + "\nDetails\n" + arithmetic;
}

Value pods_value(const Pods& pods) {
  Value out = Value::map({{"count", pods.count}, {"mostOnANode", pods.per_node}});
  if (pods.zones.empty()) return out;
  Value::List zones;
  for (const std::int32_t count : pods.zones) zones.emplace_back(count);
  out.set("inZones", Value(std::move(zones)));
  return out;
}

Value stack_value(const NamedStack& named) {
  const Stack& stack = named.stack;
  Value out = Value::map({{"name", named.name}});
  if (!named.namespace_.empty()) out.set("namespace", named.namespace_);
  if (!stack.is_standalone) {
    out.set("ledgers", Value::map({{"ensemble", stack.ledgers.ensemble},
                                   {"writeQuorum", stack.ledgers.write_quorum},
                                   {"ackQuorum", stack.ledgers.ack_quorum},
                                   {"racks", stack.ledgers.racks}}));
  }
  if (stack.bookies) out.set("bookies", pods_value(*stack.bookies));
  if (stack.zookeeper) out.set("zookeeperMembers", pods_value(*stack.zookeeper));
  if (!stack.is_standalone) {
    out.set("segmentStores", pods_value(stack.segment_stores));
    out.set("controllers", pods_value(stack.controllers));
  }
  Value::List rows;
  for (const Row& row : judge_all(stack)) rows.push_back(value_of(row));
  out.set("losses", Value(std::move(rows)));
  return out;
}

}  // namespace

Value value_of(const Row& row) {
  Value::List checks;
  for (const Check& check : row.checks) {
    checks.push_back(Value::map({{"rule", rule_key(check.rule)},
                                 {"left", check.left},
                                 {"needed", check.need},
                                 {"holds", check.holds()},
                                 {"text", check_text(check)}}));
  }
  Value out = Value::map({{"lost", noun(row.lost).key},
                          {"count", row.count},
                          {"down", Value::map({{"writes", answer_text(row.writes)},
                                               {"reads", answer_text(row.reads)},
                                               {"takeOver", answer_text(row.take_over)},
                                               {"data", data_text(row.data_when_down)}})},
                          {"lostForGood", Value::map({{"data", data_text(row.data_when_gone)}})},
                          {"arithmetic", Value(std::move(checks))}});
  if (row.pause != Pause::none) out.set("writePause", pause_text(row));
  return out;
}

std::string text_of(const std::vector<NamedStack>& stacks) {
  std::string out;
  for (const NamedStack& stack : stacks) out += stack_text(stack) + "\n";
  return out + legend_text(std::ranges::any_of(stacks, [](const NamedStack& named) { return !named.stack.is_standalone; }));
}

Value value_of(const std::vector<NamedStack>& stacks) {
  Value::List list;
  Value::List ensembles;
  for (const NamedStack& named : stacks) (named.stack.is_standalone ? ensembles : list).push_back(stack_value(named));
  Value out = Value::map({{"stacks", Value(std::move(list))}});
  if (!ensembles.empty()) out.set("ensembles", Value(std::move(ensembles)));
  return out;
}

}  // namespace pvg::survival
