#include "graph/audit_addresses.h"

#include <algorithm>

#include "graph/pod_index.h"
#include "program/address.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kSourceRangesAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges";

void audit_range(std::string_view text, const detail::PathOf& path, detail::Findings& findings) {
  const std::optional<AddressRange> range = parse_address_range(trim(text));
  const bool is_valid = range && !range->port;
  if (is_valid && !range->is_normalized) return;
  findings.warning(Code::bad_address_range, path(), concat({"Kubernetes 1.36 and later reject the CIDR range ", quoted(trim(text))}),
                   is_valid ? "use " + range->cidr : "use a range such as 10.0.0.0/16, without leading zeros");
}

void audit_ip_address(const Value& address, detail::Findings& findings) {
  const std::string& text = address.string();
  const std::optional<AddressRange> range = parse_address_range(text + (text.find(':') == std::string::npos ? "/32" : "/128"));
  if (text.empty() || text == "None" || (range && !range->is_normalized)) return;
  findings.warning(
      Code::bad_address_range, findings.path_to(address), concat({"Kubernetes 1.36 and later reject the IP address ", quoted(text)}),
      range ? "use " + range->cidr.substr(0, range->cidr.find('/')) : "use an address such as 10.0.0.1, without leading zeros");
}

// `field` is the key of the value, or of the list that contains it.
void audit_address_fields(std::string_view field, const Value& value, detail::Findings& findings) {
  if (field == "matchLabels" || field == "selector") return;  // The user chooses the keys of these objects.
  for (const Value& item : items(value)) audit_address_fields(field, item, findings);
  for (const Member& member : members(value)) audit_address_fields(member.key, member.value, findings);
  if (!value.is_string()) return;
  const auto is_one_of = [&](std::string_view fields) { return std::ranges::count(split(fields, ' '), field) > 0; };
  const auto path = [&] { return findings.path_to(value); };
  if (is_one_of("cidr except loadBalancerSourceRanges")) audit_range(value.string(), path, findings);
  if (is_one_of("clusterIP clusterIPs externalIPs ip nameservers")) audit_ip_address(value, findings);
}

}  // namespace

void audit_addresses(const Node& node, detail::Findings& findings) {
  if (const kube::PodTemplate* pod = pod_template_of(node)) {
    for (const std::string_view field : {"dnsConfig", "hostAliases"})
      audit_address_fields(field, at(pod->merged, {"spec", field}), findings);
  }
  const std::string_view kind = kube::kind(node.object);
  if (kind == "Service" || kind == "NetworkPolicy") audit_address_fields("spec", at(node.overlaid, "spec"), findings);
  if (kind != "Service") return;
  const TextMap& annotations = kube::metadata(node.object).annotations;
  const auto ranges = annotations.find(kSourceRangesAnnotation);
  if (ranges == annotations.end() || trim(ranges->second).empty()) return;
  const auto path = [&] { return findings.path_to_text(ranges->first, ranges->second); };
  for (const std::string_view range : split(ranges->second, ',')) audit_range(range, path, findings);
}

}  // namespace pvg
