// Rules about addresses and places outside of Kubernetes, which the images' start scripts and the servers take apart.
#include <string>
#include <string_view>

#include "rules/rule_tools.h"
#include "schema/value_text.h"
#include "text/ascii.h"
#include "text/trim.h"

namespace pvg::rules {

namespace {

bool is_host(std::string_view text) {
  if (text.empty()) return false;
  for (const char c : text) {
    if (!is_digit(c) && !is_letter(c) && c != '-' && c != '.' && c != '_') return false;
  }
  return true;
}

// The host alone of what looks like "http://zk1:2181/path".
std::string_view host_in(std::string_view text) {
  if (const std::size_t scheme = text.find("://"); scheme != std::string_view::npos) text.remove_prefix(scheme + 3);
  return text.substr(0, text.find_first_of(":/"));
}

// wait_for of the images wants host:port, and resolves IPv4 addresses alone.
void check_addresses(const std::optional<std::string>& list, PathMaker path, std::string_view port, DecodeContext& context) {
  for (const std::string_view entry : split(value_or_empty(list), ',')) {
    const std::string_view address = trim(entry);
    if (address.empty()) continue;
    const std::size_t colon = address.find(':');
    const std::string_view number = colon == std::string_view::npos ? std::string_view() : address.substr(colon + 1);
    const bool has_port = !number.empty() && number.find_first_not_of("0123456789") == std::string_view::npos;
    if (has_port && is_host(address.substr(0, colon))) continue;
    std::string hint = "write HOST:PORT, with commas between several";
    if (is_host(host_in(address)) && address.find(';') == std::string_view::npos) {
      const std::string_view rest = address.substr(address.find(host_in(address)) + host_in(address).size());
      const std::string_view given =
          rest.starts_with(':') ? rest.substr(1, rest.find_first_not_of("0123456789", 1) - 1) : std::string_view();
      hint = "write " + quoted(std::string(host_in(address)) + ":" + std::string(given.empty() ? port : given));
    }
    harm(context, Code::bad_address, path(), quoted(address) + " is no address: the servers would wait for it for ever", std::move(hint));
    return;
  }
}

void check_bucket(const std::optional<std::string>& bucket, PathMaker path, DecodeContext& context) {
  const std::string& name = value_or_empty(bucket);
  if (name.find_first_of("/: ") == std::string::npos) return;
  const std::string_view rest = std::string_view(name).substr(name.find("://") == std::string::npos ? 0 : name.find("://") + 3);
  context.error(Code::bad_address, path(), quoted(name) + " is no name of a bucket",
                "write the name alone: " + quoted(rest.substr(0, rest.find('/'))));
}

void check_prefix(const std::optional<std::string>& prefix, PathMaker path, DecodeContext& context) {
  if (value_or_empty(prefix).find_first_of(" \t\n") == std::string::npos) return;
  context.error(Code::bad_address, path(), "a prefix with a blank is none that all tools of a store take", "write it without blanks");
}

void check_endpoint(const std::optional<std::string>& endpoint, PathMaker path, DecodeContext& context) {
  const std::string& url = value_or_empty(endpoint);
  if (url.empty() || url.find("://") != std::string::npos || url.starts_with('$')) return;
  context.error(Code::bad_address, path(), quoted(url) + " is no URL", "write " + quoted("https://" + url) + ", or with http");
}

// init_tier2.sh of the image waits for ever for address and bucket, and prints the address.
void check_ecs(const EcsStorage& ecs, DecodeContext& context) {
  const FieldPath path = pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::ecs>();
  const std::string& uri = value_or_empty(ecs.config_uri);
  if (uri.empty() || !is_set(ecs.bucket)) {
    context.error(Code::missing_field, path, "the segment stores would wait for ever to be told where it is", "write configUri and bucket");
  } else if (uri.find("secretKey=") != std::string::npos && uri.find("secretKey=$") == std::string::npos) {
    context.report(Severity::warning, Code::plain_secret, path / row<&EcsStorage::config_uri>().name,
                   "the key in it is written into a ConfigMap, and into the log of each segment store",
                   "leave identity and secretKey out, and name a Secret in credentials", Point::value, true);
  }
}

}  // namespace

void addresses(const BookkeeperResource& resource, DecodeContext& context) {
  check_addresses(resource.spec.zookeeper_uri, &field_path<&BookkeeperClusterSpec::zookeeper_uri>, "2181", context);
}

void addresses(const PravegaResource& resource, DecodeContext& context) {
  check_addresses(resource.spec.zookeeper_uri, &field_path<&PravegaClusterSpec::zookeeper_uri>, "2181", context);
  check_addresses(resource.spec.bookkeeper_uri, &field_path<&PravegaClusterSpec::bookkeeper_uri>, "3181", context);
}

// S3SimpleStorageFactory and its kin ask with what they are given, and end when nobody answers.
void storage_places(const PravegaResource& resource, DecodeContext& context) {
  using Storage = LongTermStorage;
  const Storage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  if (storage.s3) {
    check_bucket(storage.s3->bucket, &pravega_path<&PravegaSpec::longterm_storage, &Storage::s3, &S3Storage::bucket>, context);
    check_prefix(storage.s3->prefix, &pravega_path<&PravegaSpec::longterm_storage, &Storage::s3, &S3Storage::prefix>, context);
    check_endpoint(storage.s3->endpoint, &pravega_path<&PravegaSpec::longterm_storage, &Storage::s3, &S3Storage::endpoint>, context);
    const bool has_keys = option(options_of(resource), "s3.connect.config.access.key").has_value();
    if (!is_set(storage.s3->credentials_secret) && !is_set(storage.s3->role) && !has_keys) {
      context.error(Code::missing_field, pravega_path<&PravegaSpec::longterm_storage, &Storage::s3>(),
                    "the segment stores have nothing to log in with", "name a Secret in credentialsSecret, or a role");
    }
  }
  if (storage.gcp) {
    check_bucket(storage.gcp->bucket, &pravega_path<&PravegaSpec::longterm_storage, &Storage::gcp, &GcpStorage::bucket>, context);
    check_prefix(storage.gcp->prefix, &pravega_path<&PravegaSpec::longterm_storage, &Storage::gcp, &GcpStorage::prefix>, context);
  }
  if (storage.azure) {
    check_prefix(storage.azure->prefix, &pravega_path<&PravegaSpec::longterm_storage, &Storage::azure, &AzureStorage::prefix>, context);
    check_endpoint(storage.azure->endpoint, &pravega_path<&PravegaSpec::longterm_storage, &Storage::azure, &AzureStorage::endpoint>,
                   context);
  }
  if (storage.ecs) check_ecs(*storage.ecs, context);
  if (storage.hdfs && !is_set(storage.hdfs->uri) && !named(options_of(resource), "hdfs.connect.uri", "hdfs.hdfsUrl").value) {
    context.warning(Code::missing_field, pravega_path<&PravegaSpec::longterm_storage, &Storage::hdfs>(),
                    "each segment store would look for HDFS in its own pod", "write uri: hdfs://HOST:8020");
  }
  const std::optional<NfsStorage>& nfs = value_or_empty(storage.filesystem).nfs;
  if (!nfs) return;
  if (const std::string& server = value_or_empty(nfs->server); !server.empty() && server.find_first_of("/ ") != std::string::npos) {
    context.error(Code::bad_address,
                  pravega_path<&PravegaSpec::longterm_storage, &Storage::filesystem, &FileSystemStorage::nfs, &NfsStorage::server>(),
                  quoted(server) + " is no name or address of a server", "write " + quoted(host_in(server)) + ", and the folder in path");
  }
  if (const std::string& path = value_or_empty(nfs->path); !path.empty() && !path.starts_with('/')) {
    context.error(Code::relative_path,
                  pravega_path<&PravegaSpec::longterm_storage, &Storage::filesystem, &FileSystemStorage::nfs, &NfsStorage::path>(),
                  "the path of an export begins with \"/\"", "write " + quoted("/" + path));
  }
}

}  // namespace pvg::rules
