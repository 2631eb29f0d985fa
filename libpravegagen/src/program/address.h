// Addresses as the resources write them: "host:port,host:port", and the names under which a Service of this run answers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pvg {

struct Address {
  std::string host;
  std::optional<std::int32_t> port;  // none when it is missing or no number
};

// The entries of a list, in order; white space around them is dropped, a dot at a host's end too.
[[nodiscard]] std::vector<Address> parse_addresses(std::string_view text);

// The list without the white space beside its commas, which the images' start scripts do not take.
[[nodiscard]] std::string plain_addresses(std::string_view text);

// Whether the query of a URI has this parameter. Like Pravega's ECS binding, it accepts "%26" as a separator.
[[nodiscard]] bool has_query_parameter(std::string_view uri, std::string_view name);

// What to wait for before a server starts: one address, or the headless Service behind which all of a list are, members of a
// StatefulSet. Empty for others, as scripts wait for each in turn, and a dead one would hold up every start.
[[nodiscard]] std::string awaited_address(std::string_view addresses);

// A range of addresses as the API server takes it, 10.0.0.1/32, and the port behind it, if one is given: 10.0.0.1/32:8443.
struct AddressRange {
  std::string cidr;
  std::optional<std::int32_t> port;
  // Whether `cidr` differs from the text. Kubernetes 1.36 rejects host bits, a length with leading zeros, and IPv4-mapped IPv6 addresses.
  bool is_normalized = false;
};
[[nodiscard]] std::optional<AddressRange> parse_address_range(std::string_view text);

// Returns the equivalent range that every Kubernetes version accepts. An invalid text stays unchanged.
[[nodiscard]] std::string normal_cidr(const std::string& text);

// A Service of this run, seen from a namespace.
struct ServiceName {
  std::string name;
  std::string namespace_;

  friend auto operator<=>(const ServiceName&, const ServiceName&) = default;
};

// Whether a host is that Service's name: alone (from its own namespace), with the namespace, with ".svc" and the domain.
[[nodiscard]] bool names_service(std::string_view host, const ServiceName& service, std::string_view from_namespace,
                                 std::string_view cluster_domain);

// The host that names it from a namespace: short within its own, else in full.
[[nodiscard]] std::string host_of(const ServiceName& service, std::string_view from_namespace, std::string_view cluster_domain);

}  // namespace pvg
