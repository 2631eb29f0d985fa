#include "resources/object_names.h"
#include <algorithm>

#include "text/trim.h"

namespace pvg::names {

namespace {

std::string joined(std::string_view cluster, std::string_view suffix) { return concat({cluster, "-", suffix}); }

}  // namespace

std::string controller(std::string_view cluster) { return joined(cluster, "pravega-controller"); }
std::string controller_service(std::string_view cluster, std::string_view suffix) { return joined(cluster, suffix); }
std::string segment_store_config(std::string_view cluster) { return joined(cluster, "pravega-segmentstore"); }
std::string controller_users(std::string_view cluster) { return joined(cluster, "pravega-controller-users"); }
std::string segment_store_users(std::string_view cluster) { return joined(cluster, "pravega-segmentstore-users"); }
std::string segment_store_budget(std::string_view cluster) { return joined(cluster, "segmentstore"); }
std::string segment_store_set(std::string_view cluster, std::string_view suffix) { return joined(cluster, suffix); }
std::string segment_store_set_before_0_7(std::string_view cluster) { return joined(cluster, "pravega-segmentstore"); }
std::string segment_store_headless(std::string_view cluster, std::string_view suffix) { return joined(cluster, suffix); }

std::string bookie(std::string_view cluster) { return joined(cluster, "bookie"); }
std::string bookie_zone(std::string_view cluster, std::string_view zone) { return joined(bookie(cluster), zone); }
std::string auto_recovery(std::string_view cluster) { return joined(cluster, "autorecovery"); }
std::string bookie_topology(std::string_view cluster) { return joined(cluster, "bookie-topology"); }
std::string bookie_headless(std::string_view cluster, std::string_view suffix) { return joined(cluster, suffix); }
std::string migrated_bookie_config(std::string_view cluster) { return joined(cluster, "configmap"); }

std::string zookeeper_config(std::string_view cluster) { return joined(cluster, "configmap"); }
std::string zookeeper_client(std::string_view cluster) { return joined(cluster, "client"); }
std::string zookeeper_headless(std::string_view cluster) { return joined(cluster, "headless"); }
std::string zookeeper_admin_server(std::string_view cluster) { return joined(cluster, "admin-server"); }

std::string zookeeper_account(std::string_view cluster) { return joined(cluster, "zookeeper"); }

std::string zookeeper_size_job(std::string_view cluster, std::int32_t size, std::string_view hash) {
  // The names of its Services limit a cluster's name to 50 characters, so a part of the hash always remains.
  return joined(joined(joined(cluster, "size"), std::to_string(size)), hash.substr(0, 8))
      .substr(0, std::max(kLongestJobName, cluster.size() + 13));
}

std::string streams_config(std::string_view cluster, std::size_t index) {
  const std::string first = joined(cluster, "pravega-streams");
  return index == 0 ? first : joined(first, std::to_string(index + 1));
}

bool is_streams_config(std::string_view name, std::string_view cluster) {
  const std::size_t dash = name.rfind('-');
  const bool is_numbered = dash != std::string_view::npos && name.find_first_not_of("0123456789", dash + 1) == std::string_view::npos;
  // A longer number is more likely the date of a user's copy.
  return (is_numbered && name.size() - dash <= 4 ? name.substr(0, dash) : name) == streams_config(cluster);
}

std::string streams_job(std::string_view cluster, std::string_view hash) {
  const std::string name = joined(cluster, "streams");
  return hash.empty() ? name : joined(name, hash.substr(0, 8));
}

bool is_streams_job(std::string_view name, std::string_view cluster) {
  const std::string_view hash = name.substr(name.rfind('-') + 1);
  const bool is_hash = hash.size() == 8 && hash.find_first_not_of("0123456789abcdef") == std::string_view::npos;
  return name == streams_job(cluster, is_hash ? hash : "");
}

std::string segment_store_topology(std::string_view cluster) { return joined(cluster, "pravega-topology"); }
std::string segment_store_account(std::string_view cluster) { return joined(cluster, "pravega-segment-store"); }
std::string controller_external_service(std::string_view cluster) { return joined(cluster, "pravega-controller-external"); }
std::string segment_store_cluster_role(std::string_view namespace_, std::string_view cluster) {
  return joined(namespace_, segment_store_account(cluster));
}
std::string inline_secrets(std::string_view cluster) { return joined(cluster, "pravega-secrets"); }
std::string logging_config(std::string_view cluster) { return joined(cluster, "pravega-logging"); }
std::string agent_config(std::string_view cluster) { return joined(cluster, "pravega-agent"); }
std::string generated_ca(std::string_view kind, std::string_view cluster) {
  if (kind == "ZookeeperCluster") return joined(cluster, "zookeeper-generated-ca");
  return joined(cluster, kind == "BookkeeperCluster" ? "bookie-generated-ca" : "pravega-generated-ca");
}
std::string storage_claim(std::string_view cluster) { return joined(cluster, "tier2"); }

std::string storage_volume(std::string_view namespace_, std::string_view cluster) {
  return namespace_.empty() ? storage_claim(cluster) : joined(namespace_, storage_claim(cluster));
}

std::string directory_claim(std::string_view kind, std::size_t index) {
  return index == 0 ? std::string(kind) : joined(kind, std::to_string(index));
}

std::string network_policy(std::string_view budget) { return std::string(budget); }
std::string pravega_alerts(std::string_view cluster) { return joined(cluster, "pravega"); }
std::string bookie_alerts(std::string_view cluster) { return joined(cluster, "bookie"); }
std::string zookeeper_alerts(std::string_view cluster) { return joined(cluster, "zookeeper"); }
std::string pravega_dashboard(std::string_view cluster) { return joined(cluster, "pravega-dashboard"); }
std::string bookie_dashboard(std::string_view cluster) { return joined(cluster, "bookie-dashboard"); }
std::string zookeeper_dashboard(std::string_view cluster) { return joined(cluster, "zookeeper-dashboard"); }

std::string quoted_pattern(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c == '.') {
      out += "[.]";
    } else {
      out += c;
    }
  }
  return out;
}

std::string set_pods_pattern(std::string_view set_pattern) { return joined(set_pattern, "[0-9]+"); }

// Kubernetes truncates "NAME-HASH-" to 58 characters, and appends five random ones. The hash has at most ten characters.
std::string deployment_pods_pattern(std::string_view name) {
  constexpr std::size_t kLongestPrefix = 58;
  constexpr std::size_t kLongestHash = 10;
  const std::string start = joined(name, "");
  if (start.size() >= kLongestPrefix) return quoted_pattern(start.substr(0, kLongestPrefix)) + "[a-z0-9]{5}";
  const bool is_complete = start.size() + kLongestHash < kLongestPrefix;
  return quoted_pattern(start) + (is_complete ? "[a-z0-9]+-[a-z0-9]{5}" : "[a-z0-9]+-?[a-z0-9]{5}");
}

std::string claims_pattern(std::string_view template_pattern, std::string_view set_pattern) {
  return joined(template_pattern, set_pods_pattern(set_pattern));
}

std::string streams_jobs_pattern(std::string_view cluster) { return quoted_pattern(streams_job(cluster, "")) + "(-[0-9a-f]{8})?"; }

std::string zookeeper_size_jobs_pattern(std::string_view cluster) {
  const bool has_whole_hash = zookeeper_size_job(cluster, 100, "00000000").ends_with("-00000000");
  return joined(joined(quoted_pattern(cluster), "size"), has_whole_hash ? "[0-9]+-[0-9a-f]{8}" : "[0-9]+-[0-9a-f]+");
}

std::string pod(std::string_view set, std::int32_t ordinal) { return joined(set, std::to_string(ordinal)); }

// zookeeper-operator pkg/zk/generators.go makeService, pravega-operator controllers/pravega_segmentstore.go
// generateDNSAnnotationForSvc.
std::string external_dns(std::string_view name, std::string_view domain) {
  const std::string_view trimmed = trim(domain);
  std::string out(name);
  out += '.';
  out += trimmed;
  if (!trimmed.ends_with('.')) out += '.';
  return out;
}

std::string_view external_name(const TextMap& annotations) {
  for (const std::string_view key : {kNewExternalDnsAnnotation, kExternalDnsAnnotation}) {
    if (const auto found = annotations.find(key); found != annotations.end()) return found->second;
  }
  return {};
}

std::string service_domain(std::string_view service, std::string_view namespace_, std::string_view domain) {
  std::string out(service);
  out += '.';
  out += namespace_;
  out += ".svc.";
  out += domain;
  return out;
}

}  // namespace pvg::names
