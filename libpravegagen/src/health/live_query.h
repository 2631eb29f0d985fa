// Decides which live objects a plan needs, and what it means when the cluster has none of them.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "operations/stages.h"

namespace pvg {

struct ListedKind {
  std::string_view api_version;
  std::string_view kind;
  std::string_view kubectl_name;
};

// A plan needs all objects of these kinds, because it deletes those that are no longer rendered. Do not
// filter them by label: the objects of the upstream operators have different labels, and would then look like a first installation. The
// ClusterRole `view` can list them.
inline constexpr auto kListedKinds = std::to_array<ListedKind>({
    {"apps/v1", "StatefulSet", "sts"},
    {"apps/v1", "Deployment", "deploy"},
    {"v1", "Service", "svc"},
    {"v1", "ConfigMap", "cm"},
    {"policy/v1", "PodDisruptionBudget", "pdb"},
    {"v1", "ServiceAccount", "sa"},
    {"v1", "PersistentVolumeClaim", "pvc"},
    {"batch/v1", "Job", "job"},
    {"networking.k8s.io/v1", "NetworkPolicy", "netpol"},
    {"autoscaling/v2", "HorizontalPodAutoscaler", "hpa"},
});

// A plan also deletes objects of these kinds that are no longer rendered, if it sees them. Only those with the label kManagedSelector are
// listed. A cluster can lack the CRDs, and a user the permission.
inline constexpr auto kOptionalKinds = std::to_array<ListedKind>({
    {"rbac.authorization.k8s.io/v1", "Role", "roles"},
    {"rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings"},
    {"monitoring.coreos.com/v1", "PodMonitor", "podmonitors.monitoring.coreos.com"},
    {"monitoring.coreos.com/v1", "PrometheusRule", "prometheusrules.monitoring.coreos.com"},
    {"cert-manager.io/v1", "Certificate", "certificates.cert-manager.io"},
    {"cert-manager.io/v1", "Issuer", "issuers.cert-manager.io"},
});
inline constexpr std::string_view kManagedSelector = "app.kubernetes.io/managed-by=pravegagen";

// A plan uses pods to recognize a server that is down. Only a plan that replaces a pod requires them.
inline constexpr ListedKind kPodKind = {"v1", "Pod", "pods"};
// A namespace can have thousands of unrelated pods. The first selector matches our Jobs and the servers in hardened mode. The others match
// the remaining servers, by labels that a custom resource cannot override.
inline constexpr auto kPodSelectors = std::to_array<std::string_view>({
    kManagedSelector,
    "component in (bookie,pravega-controller,pravega-segmentstore),app.kubernetes.io/managed-by!=pravegagen",
    "kind=ZookeeperMember,app.kubernetes.io/managed-by!=pravegagen",
});
// These pods belong to no StatefulSet or Deployment. They are read only before a plan deletes an object that they could reference.
inline constexpr std::string_view kIndependentPodSelector =
    "!pod-template-hash,!statefulset.kubernetes.io/pod-name,app.kubernetes.io/managed-by!=pravegagen";

// The objects to read from one namespace.
struct LiveQuery {
  std::string namespace_;                    // Empty for cluster-scoped objects and for the client's default namespace.
  bool lists = false;                        // Whether to list kListedKinds, kOptionalKinds and pods.
  std::vector<const ComparedObject*> named;  // Rendered objects of other kinds. Reading them by name avoids reading unrelated Secrets.
};

// Returns queries that cover every rendered object, sorted by namespace. The objects' trees are not used.
[[nodiscard]] std::vector<LiveQuery> live_queries(const std::vector<ComparedObject>& rendered);

// Returns the live object that stands for a cluster-scoped object which the user may not read.
[[nodiscard]] Value unreadable_object(std::string_view api_version, std::string_view kind, std::string_view name);
// Removes such objects from both lists, so that the administrator of a namespace can change a cluster that someone else has installed.
// Returns a note for each of them. A first installation needs them, so it gets an error.
[[nodiscard]] std::vector<std::string> omit_unreadable(std::vector<ComparedObject>& live, std::vector<ComparedObject>& rendered,
                                                       Diagnostics& diagnostics);

// Handles a live state without any object of the input's clusters. That is a first installation, which gets a note. It is an error if the
// state was read from other namespaces than those of the input, because the clusters might then exist.
void check_first_installation(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& state, Stages& stages,
                              Diagnostics& diagnostics);

}  // namespace pvg
