#include "effective/exposure.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>

#include "graph/pod_index.h"
#include "graph/write_node.h"
#include "program/address.h"
#include "program/metadata.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

bool is_external_service(const Node& node) {
  const auto is_external = [](std::string_view type) { return type == "LoadBalancer" || type == "NodePort"; };
  if (node.overlaid.is_null()) {
    const auto* service = std::get_if<kube::Service>(&node.object);
    return service != nullptr && is_external(service->type);
  }
  const Value& spec = at(node.overlaid, "spec");
  return node.overlaid.text_at("kind") == "Service" && (is_external(spec.text_at("type")) || !at(spec, "externalIPs").empty());
}

// The largest private networks are 10.0.0.0/8 and fc00::/7. A larger range is a part of the internet, such as 0.0.0.0/1.
bool is_particular_network(std::string_view text) {
  const std::optional<AddressRange> range = parse_address_range(trim(text));
  if (!range) return false;
  const std::string_view cidr = range->cidr;
  const std::string_view digits = cidr.substr(cidr.find('/') + 1);
  int length = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), length);
  return length >= (cidr.find(':') == std::string_view::npos ? 8 : 7);
}

// Source ranges apply only to a load balancer. Kubernetes reads the annotation if the field is empty.
bool has_source_ranges(const Value& service) {
  const Value& spec = at(service, "spec");
  if (spec.text_at("type") != "LoadBalancer" || !at(spec, "externalIPs").empty()) return false;
  std::vector<std::string_view> ranges;
  for (const Value& range : items(at(spec, "loadBalancerSourceRanges")))
    ranges.emplace_back(range.is_string() ? range.string() : std::string_view());
  const std::string_view annotation =
      at(service, {"metadata", "annotations"}).text_at("service.beta.kubernetes.io/load-balancer-source-ranges");
  if (ranges.empty()) ranges = split(annotation, ',');
  return !ranges.empty() && std::ranges::all_of(ranges, is_particular_network);
}

// Returns the number of a port that is given by number or by name, or 0 if no container has that name.
std::int64_t pod_port_number(const Value& workload, const Value& port) {
  if (port.kind() == Kind::integer) return port.integer();
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (const Value& container : items(at(workload, {"spec", "template", "spec", list}))) {
      for (const Value& declared : items(at(container, "ports"))) {
        if (at(declared, "name") == port) return integer_at(declared, {"containerPort"});
      }
    }
  }
  return 0;
}

bool runs_component(const Node& workload) {
  const std::string_view kind = kube::kind(workload.object);
  return row_of(workload.component).has_pods() && (kind == "StatefulSet" || kind == "Deployment");
}

}  // namespace

std::vector<Exposure> exposures_of(const Graph& graph) {
  if (std::ranges::none_of(graph.nodes, is_external_service)) return {};
  const PodIndex index(graph);
  std::map<const Node*, Value> trees;
  std::vector<Exposure> out;
  for (const Node& node : graph.nodes) {
    if (!is_external_service(node)) continue;
    Value service = tree_of(node);
    // Kubernetes adds this label to the pods of a StatefulSet.
    if (!at(service, {"spec", "selector"}).empty()) service.find("spec")->find("selector")->erase("apps.kubernetes.io/pod-index");
    for (const Node* workload : index.selected_by(service)) {
      if (!runs_component(*workload)) continue;
      Value& tree = trees[workload];
      if (tree.is_null()) tree = tree_of(*workload);
      for (const Value& entry : items(at(service, {"spec", "ports"}))) {
        const Value& target = at(entry, "targetPort");
        const bool has_target = !target.is_null() && target != Value(std::int64_t{0}) && target != Value("");
        const std::int64_t port = pod_port_number(tree, has_target ? target : at(entry, "port"));
        if (port != 0) out.push_back({&node, workload, port, has_source_ranges(service)});
      }
    }
  }
  return out;
}

}  // namespace pvg::effective
