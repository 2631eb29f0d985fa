#include "sizing/demand.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string_view>

#include "effective/capacity.h"
#include "resources/operator_values.h"
#include "resources/retention.h"
#include "resources/spec_access.h"
#include "schema/pass_through_type.h"
#include "settings/user_settings.h"
#include "survival/placement_facts.h"
#include "text/fmt.h"
#include "text/formatting.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

constexpr std::int64_t kLargestAmount = std::numeric_limits<std::int64_t>::max();

// Amounts are the user's, and no sum of them is beyond the largest number.
void add(std::int64_t& sum, std::int64_t amount, std::int64_t count = 1) {
  std::int64_t product = 0;
  if (__builtin_mul_overflow(amount, count, &product) || __builtin_add_overflow(sum, product, &sum)) sum = kLargestAmount;
}

// What a scheduler reserves: a limit alone is the request too.
std::int64_t request(const Value& container, std::string_view what) {
  for (const std::string_view part : {std::string_view("requests"), std::string_view("limits")}) {
    const Value& amount = at(container, {"resources", part, what});
    if (const auto quantity = quantity_of(&amount)) return what == "cpu" ? quantity->milli_value() : quantity->value();
  }
  return 0;
}

// Init containers run one by one before the others, but for sidecars, which stay.
std::int64_t pod_request(const Value& pod, std::string_view what) {
  std::int64_t running = 0;
  std::int64_t most = 0;
  for (const Value& container : items(at(pod, "initContainers"))) {
    std::int64_t with = running;
    add(with, request(container, what));
    most = std::max(most, with);
    if (container.text_at("restartPolicy") == "Always") running = with;
  }
  for (const Value& container : items(at(pod, "containers"))) add(running, request(container, what));
  return std::max(most, running);
}

void add_claim(const Value& spec, std::int64_t count, Demand& demand) {
  const auto size = quantity_of(storage_request(spec));
  add(demand.volumes, count);
  add(demand.storage, size ? size->value() : 0, count);
  const Value::List& modes = items(at(spec, "accessModes"));
  if (std::find(modes.begin(), modes.end(), Value("ReadWriteMany")) != modes.end()) add(demand.shared_volumes, count);
}

// Of a set without a number an autoscaler decides.
std::int64_t replicas_of(const Value& workload, const std::vector<Value>& objects) {
  const auto number = [](const Value& value) { return value.kind() == Kind::integer ? value.integer() : 1; };
  const Value& replicas = at(workload, {"spec", "replicas"});
  if (!replicas.is_null()) return number(replicas);
  for (const Value& object : objects) {
    const Value& target = at(object, {"spec", "scaleTargetRef"});
    const bool is_scaled = target.text_at("kind") == workload.text_at("kind") && at(target, "name") == at(workload, {"metadata", "name"});
    if (is_scaled) return number(at(object, {"spec", "minReplicas"}));
  }
  return 1;
}

// Pods that may not share a node, by the only zone that they run in; of sets in one zone the largest counts.
using NodesByZone = std::map<std::string, std::int64_t>;

std::int64_t nodes_of(const NodesByZone& zones) {
  std::int64_t anywhere = 1;
  std::int64_t sum = 0;
  for (const auto& [zone, nodes] : zones) {
    if (zone.empty()) {
      anywhere = std::max(anywhere, nodes);
    } else {
      add(sum, nodes);
    }
  }
  return std::max(anywhere, sum);
}

void add_workload(const Value& workload, std::int64_t replicas, NodesByZone& zones, Demand& demand) {
  const Value& pod = at(workload, {"spec", "template"});
  add(demand.milli_cpu, pod_request(at(pod, "spec"), "cpu"), replicas);
  add(demand.memory, pod_request(at(pod, "spec"), "memory"), replicas);
  if (const survival::PlacementFacts facts = survival::placement_facts(pod); facts.apart_on_hosts) {
    std::int64_t& nodes = zones[facts.zone];
    nodes = std::max(nodes, replicas);
  }
  for (const Value& claim : items(at(workload, {"spec", "volumeClaimTemplates"}))) add_claim(at(claim, "spec"), replicas, demand);
}

void add_retention(const std::vector<ScopeSpec>& scopes, Containers& cluster) {
  for (const ScopeSpec& scope : scopes) {
    for (const StreamSpec& stream : value_or_empty(scope.streams)) {
      const Retention retention = declared_retention(stream).value_or(Retention());
      if (retention.type == Retention::Type::size) {
        add(cluster.retained_bytes, retention.limit);
      } else {
        ++cluster.unsized_streams;
      }
    }
  }
}

// With two places behind the point at most: "6.3".
std::string decimal(std::int64_t amount, std::int64_t unit) {
  const std::int64_t rest = (amount % unit * 100 + unit / 2) / unit;
  std::string out = std::to_string(amount / unit + rest / 100);
  if (rest % 100 == 0) return out;
  const std::string places = std::to_string(100 + rest).substr(1);
  return out + "." + (places.back() == '0' ? places.substr(0, 1) : places);
}

std::string gibibytes(std::int64_t bytes) { return decimal(bytes, kGibi) + " GiB"; }

std::string retained_text(const Containers& cluster) {
  const std::int64_t bytes = cluster.retained_bytes;
  const std::string amount = bytes < kGibi ? Retention{Retention::Type::size, bytes}.text() : gibibytes(bytes);
  std::string out = "at least " + amount + " for size-based retention";
  if (cluster.unsized_streams == 0) return out;
  return out + ", plus " + with_noun(cluster.unsized_streams, "stream") + " without a size";
}

}  // namespace

Demand demand_of(const std::vector<Value>& objects, const Program& program) {
  Demand demand;
  NodesByZone zones;
  std::vector<survival::PlacedPods> workloads;
  for (const Value& object : objects) {
    const std::string_view kind = object.text_at("kind");
    if (kind == "StatefulSet" || kind == "Deployment") {
      workloads.push_back(
          {"", std::string(at(object, "metadata").text_at("namespace")), at(object, {"spec", "template"}), replicas_of(object, objects)});
      add_workload(object, workloads.back().replicas, zones, demand);
    }
    if (kind == "PersistentVolumeClaim") add_claim(at(object, "spec"), 1, demand);
    if (kind == "Service" && at(object, "spec").text_at("type") == "LoadBalancer") add(demand.load_balancers, 1);
  }
  demand.nodes = std::max(nodes_of(zones), survival::separate_workloads(workloads).nodes);
  for (const PravegaResource& resource : program.pravega) {
    demand.containers.push_back({resource.name, UserSettings(resource, Component::segment_store).integer(kContainerCountOption)});
    add_retention(value_or_empty(resource.spec.scopes), demand.containers.back());
  }
  return demand;
}

std::string demand_text(const Demand& demand) {
  std::string out;
  const auto line = [&](std::string_view what, const std::string& amount) { out += fmt::format("  {:20}{}\n", what, amount); };
  line("CPUs", decimal(demand.milli_cpu, 1000));
  line("memory", gibibytes(demand.memory));
  line("nodes", std::to_string(demand.nodes) + (demand.nodes > 1 ? " or more (required by pod anti-affinity)" : ""));
  std::string volumes = std::to_string(demand.volumes) + " (" + gibibytes(demand.storage) + " in total)";
  if (demand.shared_volumes > 0) volumes += ", including " + std::to_string(demand.shared_volumes) + " ReadWriteMany";
  line("volumes", volumes);
  line("load balancers", std::to_string(demand.load_balancers));
  for (const auto& [secret, keys] : demand.secrets) {
    const auto& [namespace_, name] = secret;
    const bool are_in_one_namespace = demand.secrets.begin()->first.first == demand.secrets.rbegin()->first.first;
    const std::string title = are_in_one_namespace ? name : concat({namespace_, "/", name});
    line("Secret", keys.empty() ? title : concat({title, ": ", join({keys.begin(), keys.end()}, ", ")}));
  }
  for (const Containers& one : demand.containers) {
    line("segment containers",
         std::to_string(one.count) + " in PravegaCluster \"" + one.cluster + "\" (immutable; segment stores beyond this number are idle)");
    if (one.retained_bytes > 0) line("long-term storage", retained_text(one));
    if (const std::optional<std::int64_t> rate = one.capacity.write_rate()) {
      const bool has_small_ledgers = *rate == static_cast<std::int64_t>(one.capacity.writers.safe_rate()) && *rate > 0;
      const std::string limit =
          has_small_ledgers ? "a ledger, which follows the bookies' volumes unless you set it" : "the bookies' volumes";
      line("sustained writes", *rate < one.capacity.disk_rate()
                                   ? effective::write_rate_text(*rate) + ", limited by the size of " + limit
                                   : effective::write_rate_text(one.capacity.disk_rate()) + " with all bookies up, if each writes " +
                                         std::to_string(effective::kBookieRate / 1'000'000) + " MB/s");
    }
  }
  return out;
}

Value demand_value(const Demand& demand) {
  Value::List clusters;
  for (const Containers& one : demand.containers) {
    clusters.push_back(Value::map({{"name", one.cluster}, {"segmentContainers", one.count}}));
    if (one.retained_bytes > 0) clusters.back().set("retainedBytes", one.retained_bytes);
    if (const std::optional<std::int64_t> rate = one.capacity.write_rate())
      clusters.back().set("writeBytesPerSecond", std::min(*rate, one.capacity.disk_rate()));
  }
  Value::List secrets;
  for (const auto& [secret, keys] : demand.secrets) {
    Value::List list;
    for (const std::string& key : keys) list.push_back(key);
    secrets.push_back(Value::map({{"name", secret.second}, {"namespace", secret.first}, {"dataKeys", Value(std::move(list))}}));
  }
  return Value::map({{"cpu", Quantity::parse(std::to_string(demand.milli_cpu) + "m")->text()},
                     {"memory", Quantity::of_bytes(demand.memory).text()},
                     {"nodes", demand.nodes},
                     {"volumes", demand.volumes},
                     {"storage", Quantity::of_bytes(demand.storage).text()},
                     {"sharedVolumes", demand.shared_volumes},
                     {"loadBalancers", demand.load_balancers},
                     {"clusters", Value(std::move(clusters))},
                     {"secrets", Value(std::move(secrets))}});
}

}  // namespace pvg
