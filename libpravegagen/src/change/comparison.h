// What the change rules share: both sides of a comparison, indexed, and the findings so far.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "change/findings.h"
#include "change/servers.h"
#include "effective/server_config.h"

namespace pvg::change {

// A workload and the effective configuration of its server.
struct Server {
  const ComparedObject& workload;
  effective::ServerConfig config;
  bool is_recorded = false;  // The configuration comes from the record on a PVC.
};

// The workloads of one custom resource. One side is empty if the resource is added or removed.
struct Cluster {
  ClusterName name;
  std::vector<const ComparedObject*> before;
  std::vector<const ComparedObject*> after;
  bool is_changed = false;
};

class Comparison {
 public:
  explicit Comparison(const Input& input);

  // The workload must run one of the servers.
  [[nodiscard]] Server old_server(const ComparedObject& workload) const;
  [[nodiscard]] Server new_server(const ComparedObject& workload) const;
  // Returns the segment stores of the old side, including the live ones outside the input.
  [[nodiscard]] const effective::ServerIndex& old_writers();

  // Whether the live cluster has this object and is not deleting it.
  [[nodiscard]] bool exists(const ComparedObject& object) const;
  // Whether the custom resource of this workload has live pods, none of which is ready or has started its current image.
  [[nodiscard]] bool never_ran(const ComparedObject& workload) const;
  // Whether the ConfigMap of the live counterpart is deleted, and no checksum shows that the rendered one has the same content.
  [[nodiscard]] bool has_unknown_config(const ComparedObject& workload) const;

  // Adds a finding about one object, or about the custom resource that the object belongs to. Repeated findings are merged.
  void report_object(const ComparedObject& object, Finding finding);
  void report_cluster(const ComparedObject& object, Finding finding);

  const Input& input;
  const ObjectIndex before;
  const ObjectIndex after;
  const ObjectIndex old_context;
  const ObjectIndex new_context;
  std::map<ClusterName, Cluster> clusters;
  std::vector<Finding> findings;

 private:
  // Returns the generated ConfigMaps that a live workload references but that do not exist.
  [[nodiscard]] std::vector<ComparedObject> missing_config(const ComparedObject& workload) const;

  std::optional<effective::ServerIndex> old_writers_;
  std::map<std::string, std::size_t> reported_;  // The index of each finding, by its identity.
};

// Returns "Kind/name".
[[nodiscard]] std::string title(const ComparedObject& object);

// Checks the fields that the API server does not update, and the PVCs that would no longer be used.
void check_objects(Comparison& comparison);
// Checks the custom resources that are renamed, moved or removed.
void check_identities(Comparison& comparison);
// Checks the objects that the servers read only at startup.
void check_startup_inputs(Comparison& comparison);
// Checks the changes that cut off clients, or pause them for long.
void check_clients(Comparison& comparison);
// Checks the declared scopes and streams.
void check_streams(Comparison& comparison);
// Checks the CA that signs the certificates of the servers.
void check_issuers(Comparison& comparison);
// Checks the number of servers, and how many of them restart at once.
void check_replicas(Comparison& comparison);
// Checks the configuration of a server. `is_in_place` is false if the new server starts with new volumes and replaces the old one.
void check_server(const Server& before, const Server& after, bool is_in_place, Comparison& comparison);
void check_version(const Server& before, const Server& after, Comparison& comparison);
void check_storage(const Server& before, const Server& after, Comparison& comparison);
void check_file_owner(const Server& before, const Server& after, Comparison& comparison);
void check_ensemble_size(std::int64_t before, const ComparedObject& set, Comparison& comparison);
void report_lost_claims(const ComparedObject& set, const std::string& name, Comparison& comparison);
// Checks the workloads that are created on existing PVCs.
void check_retained_volumes(Comparison& comparison);
// Whether check_server() compares this property by its value.
[[nodiscard]] bool is_compared_option(const Property& property, Component component);

}  // namespace pvg::change
