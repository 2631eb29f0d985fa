#include "effective/ensemble.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "resources/object_names.h"
#include "resources/ports.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// Two labels are SERVICE.NAMESPACE, unless the first one is the name of a StatefulSet's pod and the second one extends that name.
bool starts_with_pod(const std::vector<std::string_view>& labels) {
  const std::size_t dash = labels[0].find_last_not_of("0123456789");
  const bool has_ordinal = dash != std::string_view::npos && dash + 1 < labels[0].size() && labels[0][dash] == '-';
  if (!has_ordinal || labels.size() < 2) return false;
  return labels.size() > 2 || labels[1].starts_with(labels[0].substr(0, dash)) || labels[1].ends_with("-headless");
}

// A name stays unqualified if the pod's namespace is not known.
Match match_hosts(const Address& one, const Address& other, bool may_change_port) {
  const std::optional<ServiceName> left = zookeeper_of(one.host);
  const std::optional<ServiceName> right = zookeeper_of(other.host);
  if (left && right && left->name == right->name) {
    if (left->namespace_ == right->namespace_) return Match::same;
    return left->namespace_.empty() || right->namespace_.empty() ? Match::unknown : Match::different;
  }
  if (one.host == other.host && (one.port == other.port || may_change_port)) return Match::same;
  const bool extends = one.host.starts_with(other.host + ".") || other.host.starts_with(one.host + ".");
  return extends && one.port == other.port ? Match::unknown : Match::different;
}

}  // namespace

std::string qualified_host(std::string_view written, std::string_view namespace_) {
  std::string host = lower_case(written);
  const std::vector<std::string_view> labels = split(host, '.');
  if (host.starts_with('[') || host.find_first_not_of("0123456789.") == std::string::npos) return host;
  for (std::size_t i = 2; i < std::min<std::size_t>(labels.size(), 4); ++i) {
    if (labels[i] != "svc") continue;
    // Earlier releases wrote an empty label for a Service without a namespace.
    const std::size_t end = host.find_last_not_of('.', static_cast<std::size_t>(labels[i].data() - host.data()) - 1) + 1;
    const bool lacks_namespace = labels[i - 1].empty() && !namespace_.empty();
    return lacks_namespace ? concat({host.substr(0, end), ".", namespace_}) : host.substr(0, end);
  }
  const bool is_relative = labels.size() == 1 || (labels.size() == 2 && starts_with_pod(labels));
  if (is_relative && !namespace_.empty()) host.append(".").append(namespace_);
  return host;
}

std::optional<ServiceName> service_of(std::string_view host) {
  std::vector<std::string_view> labels = split(host, '.');
  if (starts_with_pod(labels)) labels.erase(labels.begin());
  if (host.empty() || host.starts_with('[') || labels.size() > 2) return std::nullopt;
  return ServiceName{std::string(labels[0]), labels.size() == 2 ? std::string(labels[1]) : ""};
}

Ensemble ensemble_at(Setting written, std::string_view namespace_) {
  Ensemble out;
  std::string hosts = written.value.substr(0, written.value.find('/'));
  out.chroot = written.value.substr(hosts.size());
  if (out.chroot.ends_with('/')) out.chroot.pop_back();
  std::ranges::replace(hosts, ';', ',');
  for (const Address& address : parse_addresses(hosts)) {
    Address qualified{qualified_host(address.host, namespace_), address.port.value_or(kZookeeperClientPort)};
    const auto place = std::ranges::find_if(
        out.hosts, [&](const Address& other) { return std::tie(qualified.host, qualified.port) < std::tie(other.host, other.port); });
    out.hosts.insert(place, std::move(qualified));
  }
  out.written = std::move(written);
  return out;
}

std::optional<ServiceName> zookeeper_of(std::string_view host) {
  const std::optional<ServiceName> service = service_of(host);
  if (!service) return std::nullopt;
  std::string cluster = service->name.substr(0, service->name.rfind('-'));
  if (service->name != names::zookeeper_headless(cluster) && service->name != names::zookeeper_client(cluster)) return std::nullopt;
  return ServiceName{std::move(cluster), service->namespace_};
}

std::string ensemble_key(const std::string& host) {
  const std::optional<ServiceName> cluster = zookeeper_of(host);
  return cluster ? concat({names::zookeeper_client(cluster->name), ".", cluster->namespace_}) : host;
}

bool names_zookeeper(const Ensemble& ensemble, const ServiceName& zookeeper) {
  return std::ranges::any_of(ensemble.hosts, [&](const Address& address) {
    return address.host.starts_with(zookeeper.name) && zookeeper_of(address.host) == zookeeper;
  });
}

Match match_ensembles(const MetadataPlace& one, const MetadataPlace& other) {
  const Ensemble& left = one.ensemble;
  const Ensemble& right = other.ensemble;
  if (!left.written.known || !right.written.known) return left.written.reference == right.written.reference ? Match::same : Match::unknown;
  if (left.chroot != right.chroot) return Match::different;
  // An ensemble usually serves TLS on a second port.
  const bool may_change_port = one.zookeeper_tls != other.zookeeper_tls;
  Match result = left.hosts.empty() && right.hosts.empty() ? Match::same : Match::different;
  for (const Address& a : left.hosts) {
    for (const Address& b : right.hosts) {
      // One server belongs to only one ensemble, so lists that overlap name the same ensemble.
      const Match match = match_hosts(a, b, may_change_port);
      if (match == Match::same) return match;
      if (match == Match::unknown) result = match;
    }
  }
  return result;
}

Match match_ledgers(const MetadataPlace& one, const MetadataPlace& other) {
  const auto has_no_ledgers = [](const Setting& path) { return path.known && path.value.empty(); };
  if (has_no_ledgers(one.ledger_path) || has_no_ledgers(other.ledger_path)) return Match::different;
  if (one.ledger_path.known && other.ledger_path.known) {
    return one.ledger_path.value == other.ledger_path.value ? match_ensembles(one, other) : Match::different;
  }
  return match_ensembles(one, other) == Match::different ? Match::different : Match::unknown;
}

}  // namespace pvg::effective
