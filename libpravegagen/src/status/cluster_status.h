// How running clusters are, by what their live objects say: whether each is ready, what is under way, what blocks it,
// and what an operator would write into the status of its custom resource. There is no clock here, so nothing is ever
// called late.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "graph/graph.h"
#include "live/ownership.h"
#include "status/observed_object.h"

namespace pvg {

// A StatefulSet or Deployment that the resources ask for.
struct ExpectedWorkload {
  ClusterName cluster;
  Component component = Component::bookie;
  std::string kind;
  std::string name;
  std::optional<std::int64_t> replicas;  // none: an autoscaler's
  // Segment stores only: the headless Services of their bookies, and how many bookies a ledger needs.
  std::vector<ServiceName> bookie_services = {};
  std::int64_t ensemble_size = 0;
  std::string checksum = {};
  std::string job = {};          // The name of the size Job or the streams Job of the cluster, if it has one.
  std::optional<bool> tls = {};  // Controllers only: whether they use TLS, if that is known.
};

struct ComponentStatus {
  Component component = Component::bookie;
  std::int64_t wanted = 0;
  std::int64_t current = 0;
  std::int64_t ready = 0;
  std::int64_t updated = 0;  // of the newest revision
};

struct Finding {
  std::string object;  // "Pod/bk-bookie-2"
  Trouble trouble;
  std::string repair = {};  // The command that repairs the pod if Trouble::replace_if is true.
  bool deletes_claims = true;
};

struct Condition {
  std::string_view type;
  bool holds = false;
  ReportedReason reason = {};
  std::string message = {};
};

// Whether the servers of a cluster can take writes. For a PravegaCluster, this includes its bookies.
struct Writes {
  std::optional<bool> proceed = {};  // It is empty if the answer is unknown.
  ReportedReason reason = {};
  std::string message = {};
};

// Whether the reason concerns only some of the segment containers.
[[nodiscard]] inline bool is_about_containers(const ReportedReason& reason) {
  return reason.is_one_of({Reason::segment_container_starting, Reason::segment_container_failing, Reason::segment_container_offline});
}

struct ClusterStatus {
  ClusterName cluster;
  std::vector<ComponentStatus> components;
  std::vector<Finding> findings;  // the weightiest first
  // The conditions that kstatus reads.
  Condition ready{"Ready"};
  Condition reconciling{"Reconciling"};
  Condition stalled{"Stalled"};
  // The conditions that the upstream operators write.
  Condition pods_ready{"PodsReady"};
  Condition upgrading{"Upgrading"};
  Condition error{"Error"};
  std::vector<std::string> ready_pods;
  std::vector<std::string> unready_pods;
  std::optional<DataHealth> data;
  Writes writes;
  std::string controller_uri;  // It is empty if it is not known.
  std::string current_version;
  std::string target_version;  // empty when no other one is on its way

  [[nodiscard]] bool is_ready() const { return ready.holds; }
  [[nodiscard]] bool is_blocked() const { return stalled.holds; }
};

// Of the clusters that the expected workloads belong to; without any, of all that there are. By kind, namespace and
// name.
[[nodiscard]] std::vector<ClusterStatus> cluster_statuses(const ObservedObjects& objects, const std::vector<ExpectedWorkload>& expected);

}  // namespace pvg
