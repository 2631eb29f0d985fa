// Rules about addresses and places outside of Kubernetes, which the images' start scripts and the servers take apart.
#include "rules/addresses.h"

#include <string>
#include <string_view>

#include "catalog/comma_list.h"
#include "resources/ports.h"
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
    if (has_port && is_host(address.substr(0, colon))) {
      if (parse_port(number)) continue;
      const std::string fixed = yaml_string(concat({address.substr(0, colon), ":", port}));
      harm(context, Code::bad_address, path(),
           "the port of " + quoted(address) + " is not between 1 and 65535, so the pods could not connect to it",
           address == trim(value_or_empty(list)) ? set_hint_at(path(), fixed) : "replace this address with " + fixed);
      return;
    }
    std::string hint = "use HOST:PORT with a DNS name or an IPv4 address, and separate several addresses with commas";
    if (is_host(host_in(address)) && address.find(';') == std::string_view::npos && with_commas(address).empty()) {
      const std::string_view rest = address.substr(address.find(host_in(address)) + host_in(address).size());
      const std::string_view given =
          rest.starts_with(':') ? rest.substr(1, rest.find_first_not_of("0123456789", 1) - 1) : std::string_view();
      const std::string fixed = yaml_string(std::string(host_in(address)) + ":" + std::string(given.empty() ? port : given));
      hint = address == trim(value_or_empty(list)) ? set_hint_at(path(), fixed) : "replace this address with " + fixed;
    }
    harm(context, Code::bad_address, path(),
         quoted(address) + " is not a valid HOST:PORT address, so the pods would wait for it indefinitely at startup", std::move(hint));
    return;
  }
}

void check_bucket(const std::optional<std::string>& bucket, PathMaker path, DecodeContext& context) {
  const std::string& name = value_or_empty(bucket);
  if (name.find_first_of("/: ") == std::string::npos) return;
  const std::string_view rest = std::string_view(name).substr(name.find("://") == std::string::npos ? 0 : name.find("://") + 3);
  context.error(Code::bad_address, path(), quoted(name) + " is not a valid bucket name; it must not contain a URL scheme, a path or spaces",
                set_hint_at(path(), yaml_string(rest.substr(0, rest.find_first_of("/: ")))));
}

void check_prefix(const std::optional<std::string>& prefix, PathMaker path, DecodeContext& context) {
  if (value_or_empty(prefix).find_first_of(" \t\n") == std::string::npos) return;
  context.error(Code::bad_address, path(), "the prefix must not contain whitespace", "remove the whitespace");
}

void check_endpoint(const std::optional<std::string>& endpoint, PathMaker path, DecodeContext& context) {
  const std::string& url = value_or_empty(endpoint);
  if (url.empty() || url.find("://") != std::string::npos || url.starts_with('$')) return;
  context.error(Code::bad_address, path(), quoted(url) + " is not a valid URL because it has no scheme",
                set_hint_at(path(), yaml_string("https://" + url)) + " (or use http://)");
}

// init_tier2.sh of the image waits for ever for address and bucket, and prints the address.
void check_ecs(const EcsStorage& ecs, DecodeContext& context) {
  const FieldPath path = pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::ecs>();
  const std::string& uri = value_or_empty(ecs.config_uri);
  if (uri.empty() || !is_set(ecs.bucket)) {
    context.error(Code::missing_field, path,
                  "ECS storage requires configUri and bucket; without them the segment stores wait indefinitely at startup",
                  "set both configUri and bucket");
  } else if (context.mode() == Mode::operators && uri.find("secretKey=") != std::string::npos &&
             uri.find("secretKey=$") == std::string::npos) {
    context.report(Severity::warning, Code::plain_secret, path / row<&EcsStorage::config_uri>().name,
                   "this URI contains a secret key, which would appear in a ConfigMap and in the log of every segment store",
                   "remove identity and secretKey from the URI, and set ecs.credentials to the name of a Secret that has the keys "
                   "ACCESS_KEY_ID and SECRET_KEY",
                   Point::value, true);
  }
}

}  // namespace

std::optional<PropertyReason> virtual_host_problem(std::string_view endpoint, std::string_view bucket) {
  const std::string_view host = host_in(endpoint);
  const bool has_login = endpoint.find('@') != std::string_view::npos;
  if (!host.starts_with("s3") || has_login || host.find(".amazonaws.com") != std::string_view::npos) return std::nullopt;
  const std::string used = concat({bucket.empty() ? "BUCKET" : bucket, ".", host});
  return PropertyReason{
      "this host name starts with \"s3\", so the segment stores connect to " + used + " instead",
      "use a host name that does not start with \"s3\", unless " + used + " resolves and the server's certificate covers it"};
}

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
    const UserSettings user(resource, Component::segment_store);
    const auto problem = virtual_host_problem(value_or_empty(storage.s3->endpoint), value_or_empty(storage.s3->bucket));
    if (problem && user.overriding(kS3EndpointProperty, value_or_empty(storage.s3->endpoint)) == nullptr) {
      context.warning(Code::bad_address, pravega_path<&PravegaSpec::longterm_storage, &Storage::s3, &S3Storage::endpoint>(),
                      problem->message, problem->hint);
    }
    const bool has_keys = user.property("s3.connect.config.access.key") != nullptr;
    if (!is_set(storage.s3->credentials_secret) && !is_set(storage.s3->role) && !has_keys) {
      context.error(Code::missing_field, pravega_path<&PravegaSpec::longterm_storage, &Storage::s3>(),
                    "S3 storage requires credentials, but none are set",
                    "set s3.credentialsSecret to the name of a Secret; for keyless access such as IRSA, set s3.role instead");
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
  if (storage.hdfs && !is_set(storage.hdfs->uri) &&
      UserSettings(resource, Component::segment_store).property("hdfs.connect.uri") == nullptr) {
    context.warning(Code::missing_field, pravega_path<&PravegaSpec::longterm_storage, &Storage::hdfs>(),
                    "no HDFS URI is set, so each segment store would try to connect to HDFS on localhost",
                    "set hdfs.uri to the address of the NameNode, such as hdfs://HOST:8020");
  }
  const std::optional<NfsStorage>& nfs = value_or_empty(storage.filesystem).nfs;
  if (!nfs) return;
  if (const std::string& server = value_or_empty(nfs->server); !server.empty() && server.find_first_of("/ ") != std::string::npos) {
    context.error(Code::bad_address,
                  pravega_path<&PravegaSpec::longterm_storage, &Storage::filesystem, &FileSystemStorage::nfs, &NfsStorage::server>(),
                  quoted(server) + " is not a valid host name or IP address",
                  set_hint("server", yaml_string(host_in(server))) + " and put the directory in nfs.path");
  }
  if (const std::string& path = value_or_empty(nfs->path); !path.empty() && !path.starts_with('/')) {
    context.error(Code::relative_path,
                  pravega_path<&PravegaSpec::longterm_storage, &Storage::filesystem, &FileSystemStorage::nfs, &NfsStorage::path>(),
                  "the NFS export path must start with \"/\"", set_hint("path", yaml_string("/" + path)));
  }
}

}  // namespace pvg::rules
