// What a live object says of the cluster that it belongs to: whose it is, how many pods are as they should be, and what
// is wrong. It keeps little, so that a long watch over many pods does. What all objects together mean is
// cluster_status.h's.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "effective/secret_references.h"
#include "graph/graph.h"
#include "health/servers.h"
#include "live/ownership.h"
#include "live/views.h"
#include "program/address.h"
#include "value/value.h"

namespace pvg {

// How much a trouble matters.
enum class Weight : std::uint8_t {
  note,    // the cluster works; something else will not
  waits,   // it passes by itself
  blocks,  // it passes only when somebody does something
};
[[nodiscard]] std::string_view weight_text(Weight weight);  // "blocks"

struct Trouble {
  Weight weight = Weight::waits;
  ReportedReason reason;
  std::string message;  // may be empty
  // The situation in which --replace repairs the pod, such as "If the volume is permanently lost". It is empty if that does not help.
  std::string_view replace_if = {};
};

struct ObservedWorkload {
  std::int64_t wanted = 1;
  std::int64_t current = 0;
  std::int64_t ready = 0;
  std::int64_t updated = 0;
  std::int64_t held = 0;   // pods that are kept old on purpose
  bool is_seen = true;     // its controller knows what is wanted now
  bool on_delete = false;  // it never replaces a pod by itself
  bool is_held = false;    // a plan replaces its pods
  std::string revision;    // of new pods; empty when it is not known
  std::string version;     // of the image, for new pods
  std::string checksum;    // The checksum of the configuration of new pods.
  std::set<effective::SecretReference> secrets;
};

struct ObservedPod {
  std::string owner;  // the object that made it; empty when there is none
  std::string revision;
  std::string version;
  bool is_ready = false;
  bool is_going = false;
  std::string creation_time;
  std::string node;
  std::vector<std::string> claims;  // The names of its PVCs.
};

// The latest FailedCreate Event of a StatefulSet or a Job.
struct FailedCreate {
  std::string time;
  std::string message;
};

// What the bookies report about their data. The CLI queries a bookie and passes the answer as a document of the kind BookieHealth.
struct DataHealth {
  std::vector<std::string> read_only_bookies;
  std::int64_t under_replicated_ledgers = 0;
  std::optional<std::int64_t> writable_bookies;
};

// The facts from which leftover_jobs.h decides whether a later input has replaced a Job.
struct JobFacts {
  std::string name;          // The name of a Job, which its pods have here too.
  std::optional<Role> role;  // Only a rendered Job has one.
  bool expires = false;
  std::string creation_time;
  std::string checksum;        // The streams Job and its ConfigMap have one.
  std::string start_settings;  // A Job and a workload have them.
};

// Kubernetes reports a failure to provide these only in an Event.
enum class Awaited : std::uint8_t { nothing, volume, expansion, pod, start };

struct ObservedObject {
  ClusterName cluster;
  std::optional<Component> component;  // none: of the cluster as a whole
  bool is_guess = false;               // by its name: it counts only when there is such a cluster
  std::string kind;
  std::string name;
  std::vector<Trouble> troubles;
  std::optional<ObservedWorkload> workload;
  std::optional<ObservedPod> pod;
  std::optional<DataHealth> data;
  JobFacts jobs;
  health::State state = health::State::unknown;  // The state of a pod's server.
  bool is_leader = false;                        // The ZooKeeper member leads an ensemble.
  std::string uid;
  Awaited awaited = Awaited::nothing;
  std::optional<FailedCreate> failed_create;
  std::map<std::string, std::string, std::less<>> claim_mounts;  // The names of a pod's persistent volumes, by mount path.
  std::string service;                                           // The headless Service of a StatefulSet.
  std::string volume;                                            // The PersistentVolume of a PVC.
  std::string local_provisioner;                                 // The provisioner of a PVC, if each node has its own copy of the volume.
  // A segment store reports the Services of its bookies, and how many of them a ledger needs.
  std::vector<ServiceName> bookie_services;
  std::int64_t ensemble_size = 0;
  // The Service of the controllers has their address, and their Deployment can show whether they use TLS.
  std::string client_address;
  std::optional<bool> tls;
};

using ObservedObjects = std::map<std::string, ObservedObject>;  // by object_key

// Nothing for an object that belongs to no cluster of ours or says nothing of its state.
[[nodiscard]] std::optional<ObservedObject> observed_object(const ComparedObject& object);

// Returns the checksum annotation of the workload's pod template.
[[nodiscard]] std::string_view template_checksum(const ComparedObject& workload);

// Records an Event about the object, if it explains why the object still waits for a volume, an expansion, a pod or its start.
void observe_event(const Value& event, ObservedObject& object);

// Recognizes the log or the termination message of a container whose image is built for another CPU.
[[nodiscard]] std::optional<Trouble> wrong_architecture(std::string_view output);

// Returns the cause and the remedy for a pod whose node is lost.
[[nodiscard]] std::string lost_node_advice(const PodView& pod);

}  // namespace pvg
