#include "effective/connections.h"

#include <tuple>
#include <utility>

#include "effective/ensemble.h"
#include "effective/storage_place.h"
#include "resources/ports.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

class ConnectionList {
 public:
  ConnectionList(const ServerConfig& server, std::string_view namespace_) : server_(server), own_namespace_(namespace_) {}

  std::vector<Connection> take() {
    add_ensemble(server_.ensemble);
    if (const Setting* awaited = server_.variable("WAIT_FOR")) {
      for (const Address& address : parse_addresses(awaited->value)) add(Purpose::awaited_server, address);
    }
    if (server_.component == Component::segment_store) {
      const Setting* ledgers = server_.property(kLedgerEnsembleOption);
      if (ledgers != nullptr && ledgers->value != server_.ensemble.written.value) add_ensemble(ensemble_at(*ledgers, own_namespace_));
      add(Purpose::peer, uri_address(server_.text("autoScale.controller.connect.uri")));
      add_storage();
      if (server_.external_access) add(Purpose::api_server, {"", kHttpsPort});
    }
    if (server_.product == Product::pravega) {
      add_pravega_metrics();
      add_proxies();
    } else if (server_.product == Product::bookkeeper && server_.is_enabled("enableStatistics")) {
      add(Purpose::metrics, uri_address(server_.text("codahaleStatsGraphiteEndpoint")));
    }
    return std::move(out_);
  }

 private:
  static constexpr std::int32_t kHttpPort = 80;
  static constexpr std::int32_t kHttpsPort = 443;

  static bool is_loopback(std::string_view host) {
    return host.substr(0, host.find('.')) == "localhost" || host.starts_with("127.") || host == "[::1]";
  }

  void add(Purpose purpose, const Address& address, std::string_view protocol = "TCP") {
    if (!address.port || is_loopback(address.host)) return;
    out_.push_back({purpose, qualified_host(address.host, own_namespace_), *address.port, protocol});
  }

  void add_ensemble(const Ensemble& ensemble) {
    for (const Address& address : ensemble.hosts) {
      if (!is_loopback(address.host)) out_.push_back({Purpose::zookeeper, address.host, address.port.value_or(kZookeeperClientPort)});
    }
  }

  // The host can come from a variable such as the node's address, while the scheme and the port are written out.
  void add_uri(Purpose purpose, const Setting& setting) {
    const std::string& uri = setting.known ? setting.value : setting.reference;
    Address address = uri_address(setting.known ? uri : uri.substr(uri.rfind(')') + 1));
    if (!setting.known) address.host.clear();
    add(purpose, {address.host, address.port.value_or(uri.starts_with("http://") ? kHttpPort : kHttpsPort)});
  }

  // The node mounts a file system, so the pod makes no connection for it.
  void add_storage() {
    const LongTermStorage& storage = server_.storage;
    if (storage.location.empty() || storage.type == "FILESYSTEM") return;
    // The NameNode redirects its clients to any DataNode.
    if (storage.type == "HDFS") return add(Purpose::storage, {"", 0});
    const bool has_endpoint = !storage_endpoint(server_).empty() || !storage.location.front().known;
    if (has_endpoint) add_uri(Purpose::storage, storage.location.front());
    // A role comes from Amazon's token service, whatever the endpoint is.
    if (!has_endpoint || server_.is_enabled("s3.connect.config.assumeRole.enable")) add(Purpose::storage, {"", kHttpsPort});
  }

  void add_pravega_metrics() {
    const std::string prefix = server_.component == Component::controller ? "controller.metrics." : "metrics.";
    if (!server_.is_enabled(prefix + "statistics.enable")) return;
    if (server_.is_enabled(prefix + "influxDB.reporter.enable"))
      add_uri(Purpose::metrics, server_.property_or_default(prefix + "influxDB.connect.uri"));
    if (server_.is_enabled(prefix + "statsD.reporter.enable")) {
      const std::string host(server_.text(prefix + "statsD.connect.host"));
      add(Purpose::metrics, {host, parse_port(server_.text(prefix + "statsD.connect.port"))}, "UDP");
    }
  }

  void add_proxies() {
    constexpr std::int32_t kSocksPort = 1080;
    for (const auto& [host_option, port_option, usual_port] : {std::tuple("http.proxyHost", "http.proxyPort", kHttpPort),
                                                               {"https.proxyHost", "https.proxyPort", kHttpsPort},
                                                               {"socksProxyHost", "socksProxyPort", kSocksPort}}) {
      const Setting* host = server_.property(host_option);
      if (host != nullptr) add(Purpose::proxy, {host->value, parse_port(server_.system_property(port_option)).value_or(usual_port)});
    }
    for (const std::string_view name : {"HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"}) {
      const Setting* uri = server_.variable(name);
      if (uri != nullptr && !uri->value.empty()) add_uri(Purpose::proxy, *uri);
    }
  }

  const ServerConfig& server_;
  std::string_view own_namespace_;
  std::vector<Connection> out_;
};

}  // namespace

std::vector<Connection> configured_connections(const ServerConfig& server, std::string_view namespace_) {
  return ConnectionList(server, namespace_).take();
}

}  // namespace pvg::effective
