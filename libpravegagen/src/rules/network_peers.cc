#include "rules/network_peers.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

#include "rules/rule_tools.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// Returns the address family and the bits of the prefix, one character each. The text of a range starts with that of any range around it.
std::string range_prefix(const std::string& written, const FieldPath& path, DecodeContext& context) {
  const auto range = parse_address_range(written);
  if (!range || range->port) {
    context.error(Code::bad_address_range, path, quoted(written) + " is not a valid CIDR range",
                  "use a range such as 10.0.0.0/16, or 10.0.0.1/32 for one address");
    return {};
  }
  check_normalized(*range, path, context);
  const std::string& text = range->cidr;
  const std::size_t slash = text.find('/');
  const bool is_v6 = text.find(':') < slash;
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  inet_pton(is_v6 ? AF_INET6 : AF_INET, text.substr(0, slash).c_str(), bytes.data());
  std::size_t length = 0;
  std::from_chars(text.data() + slash + 1, text.data() + text.size(), length);
  std::string out = is_v6 ? "6" : "4";
  for (std::size_t i = 0; i < length; ++i) out += (bytes[i / 8] & (0x80U >> (i % 8))) != 0 ? '1' : '0';
  return out;
}

void check_ip_block(const IpBlock& block, const FieldPath& path, DecodeContext& context) {
  if (!block.cidr) return;
  const std::string outer = range_prefix(*block.cidr, path / "cidr", context);
  const TextList& except = value_or_empty(block.except);
  for (std::size_t i = 0; i < except.size(); ++i) {
    const std::string inner = range_prefix(except[i], path / "except" / i, context);
    if (inner.empty() || (inner.starts_with(outer) && inner != outer)) continue;
    context.error(Code::bad_address_range, path / "except" / i,
                  "this range is not a smaller range inside " + *block.cidr + ", so the API server would reject the NetworkPolicy",
                  "remove this range, or widen cidr");
  }
}

// A selector that could not be decoded has its own error.
bool has_written_selector(const FieldPath& peer, const DecodeContext& context) {
  const Value& written = *locate(context.document().root, peer).value;
  return !at(written, "podSelector").is_null() || !at(written, "namespaceSelector").is_null();
}

void check_peer_selector(const std::optional<Value>& selector, const FieldPath& path, DecodeContext& context) {
  if (!selector) return;
  const auto check = [&](FieldPath place, std::string_view what, const std::optional<std::string>& problem) {
    if (problem) context.error(Code::illegal_label, std::move(place), concat({"the label ", what, " ", *problem}));
  };
  for (const Member& field : members(*selector)) {
    if (field.key == "matchLabels" || field.key == "matchExpressions") continue;
    context.error(Code::misplaced_value, path / field.key,
                  "a selector has only matchLabels and matchExpressions; without them, it would allow all pods or namespaces",
                  "move this label under matchLabels", Point::key);
  }
  if (const Found written = locate(context.document().root, path / "matchLabels"); written.whole) {
    for (const Member& label : members(*written.value)) {
      if (!label.value.is_null()) continue;
      context.error(Code::illegal_label, path / "matchLabels" / label.key,
                    "this label has no value; without it, the selector would allow more clients than intended",
                    "set the value of the label", Point::key);
    }
  }
  for (const Member& label : members(at(*selector, "matchLabels"))) {
    check(path / "matchLabels" / label.key, "key", qualified_name_problem(label.key));
    if (label.value.is_string()) check(path / "matchLabels" / label.key, "value", label_value_problem(label.value.string()));
  }
  const Value::List& expressions = items(at(*selector, "matchExpressions"));
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    const FieldPath place = path / "matchExpressions" / i;
    const Value::List& values = items(at(expressions[i], "values"));
    const std::string_view operation = expressions[i].text_at("operator");
    check(place / "key", "key", qualified_name_problem(expressions[i].text_at("key")));
    for (const Value& value : values) {
      if (value.is_string()) check(place / "values", "value", label_value_problem(value.string()));
    }
    if (values.empty() ? operation == "Exists" || operation == "DoesNotExist" : operation == "In" || operation == "NotIn") continue;
    context.error(
        Code::not_in_enum, place / "operator",
        values.empty() ? "without values, the operator must be Exists or DoesNotExist" : "with values, the operator must be In or NotIn",
        set_hint("operator", values.empty() ? "Exists" : "In"));
  }
}

}  // namespace

void check_normalized(const AddressRange& range, const FieldPath& path, DecodeContext& context) {
  if (!range.is_normalized) return;
  context.warning(Code::bad_address_range, path,
                  "Kubernetes 1.36 and later reject this form of a CIDR range, so it is rendered as " + range.cidr,
                  concat({"use ", range.cidr, range.port ? ":" + std::to_string(*range.port) : "", " if you mean that range"}));
}

void check_address_ranges(const TextList& ranges, const FieldPath& list, DecodeContext& context) {
  for (std::size_t i = 0; i < ranges.size(); ++i) range_prefix(ranges[i], list / i, context);
}

void check_peers(const std::vector<NetworkPolicyPeer>& peers, const FieldPath& list, DecodeContext& context) {
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const NetworkPolicyPeer& peer = peers[i];
    const FieldPath path = list / i;
    const bool has_selector = peer.pod_selector || peer.namespace_selector;
    if (has_selector && peer.ip_block) {
      context.error(Code::misplaced_value, path / "ipBlock", "the API server does not accept ipBlock and a selector in the same item",
                    "move ipBlock to its own list item");
    } else if (!has_selector && !peer.ip_block && !has_written_selector(path, context)) {
      context.error(Code::missing_field, path, "this item selects no clients: it needs podSelector, namespaceSelector or ipBlock",
                    "add podSelector with the labels of the client pods");
    }
    check_peer_selector(peer.pod_selector, path / "podSelector", context);
    check_peer_selector(peer.namespace_selector, path / "namespaceSelector", context);
    if (peer.ip_block) check_ip_block(*peer.ip_block, path / "ipBlock", context);
  }
}

void check_policy_peers(const Program& program, const NetworkPolicyConfig& config, DecodeContext& context) {
  const FieldPath path = {"spec", "networkPolicy"};
  for (const auto& [name, peers] : {std::pair("clients", &config.clients), std::pair("metrics", &config.metrics)}) {
    check_peers(value_or_empty(*peers), path / name, context);
  }
  check_address_ranges(value_or_empty(config.nodes), path / "nodes", context);
  if (!config.clients || config.enabled == false) return;
  if (program.pravega.empty()) {
    rules::ignored(context, path / "clients", "this field has no effect, because the input has no PravegaCluster",
                   "list the clients of ZooKeeper in spec.networkPolicyPeers of the ZookeeperCluster");
  }
  const auto is_exposed = [](const PravegaResource& resource) {
    return value_or_empty(value_or_empty(resource.spec.external_access).enabled);
  };
  const auto has_addresses = [](const NetworkPolicyPeer& peer) { return peer.ip_block.has_value(); };
  if (std::ranges::none_of(program.pravega, is_exposed) || std::ranges::any_of(*config.clients, has_addresses)) return;
  context.warning(
      Code::missing_setting, path / "clients",
      "external access is enabled, but this list has no ipBlock, so the NetworkPolicies block connections through the external Services",
      "add an item such as {ipBlock: {cidr: 10.0.0.0/16}} for your external clients, and one for your nodes");
}

}  // namespace pvg
