#include "change/ensembles.h"

#include "resources/object_names.h"

namespace pvg::change {

Ensembles::Ensembles(std::initializer_list<const std::vector<ComparedObject>*> lists) {
  for (const std::vector<ComparedObject>* objects : lists) {
    for (const ComparedObject& object : *objects) {
      const Value* container = object.kind == "StatefulSet" ? effective::server_container(object.tree) : nullptr;
      if (container == nullptr || container->text_at("name") != names::kZookeeperContainer) continue;
      const std::string suffix = object.namespace_.empty() ? "" : "." + object.namespace_;
      services_.emplace(names::zookeeper_client(object.name) + suffix, &object);
      services_.emplace(names::zookeeper_headless(object.name) + suffix, &object);
    }
  }
}

const ComparedObject* Ensembles::behind(const std::string& host) const {
  auto found = services_.find(host);
  if (found == services_.end()) found = services_.find(host.substr(host.find('.') + 1));  // The first label can be a pod.
  return found == services_.end() ? nullptr : found->second;
}

Match Ensembles::match(const effective::ServerConfig& one, const effective::ServerConfig& other) const {
  const effective::Ensemble& left = one.ensemble;
  const effective::Ensemble& right = other.ensemble;
  if (!left.written.known || !right.written.known) return left.written.reference == right.written.reference ? Match::same : Match::unknown;
  if (left.chroot != right.chroot) return Match::different;
  // An ensemble usually serves TLS on a second port.
  const bool may_change_port = one.zookeeper_tls != other.zookeeper_tls;
  Match result = left.hosts.empty() && right.hosts.empty() ? Match::same : Match::different;
  for (const Address& a : left.hosts) {
    for (const Address& b : right.hosts) {
      // One server belongs to only one ensemble, so lists that overlap name the same ensemble.
      if (a.host == b.host && (a.port == b.port || may_change_port)) return Match::same;
      if (behind(a.host) != nullptr && behind(a.host) == behind(b.host)) return Match::same;
      // A name stays unqualified if the pod's namespace is not known.
      const bool extends = a.host.starts_with(b.host + ".") || b.host.starts_with(a.host + ".");
      if (extends && a.port == b.port) result = Match::unknown;
    }
  }
  return result;
}

}  // namespace pvg::change
