// Every label set there is, and the rule that goes with them: what selects pods is made here once and used by the set, its
// Services and its budget alike.
#pragma once

#include <string_view>

#include "model/model.h"

namespace pvg::labels {

// The operators put the user's labels into the selectors too (pravega-operator api/v1beta1/pravegacluster_types.go
// LabelsForController, LabelsForSegmentStore; bookkeeper-operator api/v1alpha1/bookkeepercluster_types.go LabelsForBookie).
[[nodiscard]] ComponentLabels operator_controller(std::string_view cluster, const TextMap& user);
[[nodiscard]] ComponentLabels operator_segment_store(std::string_view cluster, const TextMap& user);
[[nodiscard]] ComponentLabels operator_bookie(std::string_view cluster, const TextMap& user);

// zookeeper-operator pkg/zk/generators.go MakeStatefulSet: the selector is the cluster's name alone.
[[nodiscard]] ComponentLabels operator_zookeeper(std::string_view cluster, const TextMap& user, const TextMap& user_pod);
[[nodiscard]] TextMap operator_zookeeper_service(std::string_view cluster, const TextMap& user, bool headless);
[[nodiscard]] TextMap operator_zookeeper_claim(std::string_view cluster, const TextMap& user, std::string_view uid);

inline constexpr std::string_view kExternalAccess = "pravegagen.io/external-access";
inline constexpr std::string_view kEnabled = "enabled";

// Gives the pods that label, and lets the Service select it. A plain apply that turns external access off does not delete the Service, but
// it removes the label, so that the Service reaches no pod.
void bind_to_external_access(ExternalServiceModel& service, WorkloadModel& workload);

// A NetworkPolicy has this label if it admits only its own namespace because the input lists no clients. The value is the name of the
// servers' Service, which has the label too. A Service without it therefore belongs to servers that can have clients in any namespace.
inline constexpr std::string_view kDefaultClients = "pravegagen.io/default-clients";

// The one pod of a StatefulSet.
[[nodiscard]] TextMap one_pod(std::string_view pod_name);

}  // namespace pvg::labels
