// What is to be done with a cluster, in order: stages of commands, each with what must hold before the next begins. It says nothing
// of how the stages were found (rollout.h, teardown.h) or how they are written (stage_text.h, stage_script.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "text/diagnostic.h"
#include "value/value.h"

namespace pvg {

// What a step does to a running cluster, from nothing to what must not be done.
enum class Risk : std::uint8_t {
  none,          // no pod is touched
  rolling,       // pods are replaced, and never more at once than the cluster can miss
  disruptive,    // something is away for a while, or addresses change
  irreversible,  // what is deleted does not come back; others have all that was on it
  data_loss,     // what is stored is not found any more
  forbidden,     // the server refuses it, or what comes of it does not work
};
[[nodiscard]] std::string_view risk_text(Risk risk);  // "data loss"
// The risk as it is shown to people next to a stage title: "rolling update". JSON output uses risk_text.
[[nodiscard]] std::string_view risk_label(Risk risk);

// What an action does, for programs that have other means than a shell. docs/plan.schema.json says what each asks for.
enum class Operation : std::uint8_t {
  command,  // only the command says it
  apply,
  change,
  remove,
  orphan,
  scale,
  patch,
  label,
  exec,
  replace_pods,
  remove_broken_pods,
  wait,
  skip_if_gone,
  restart,
};
[[nodiscard]] std::string_view operation_text(Operation operation);  // "replacePods"

struct Step {
  Operation operation = Operation::command;
  std::string api_version = {};  // of the object that it is done to, as the next three; empty for several
  std::string kind = {};
  std::string namespace_ = {};
  std::string name = {};
  std::string uid = {};  // of the object that it was decided on, where it is known
  Value details = {};    // what this operation needs beside: {"replicas": 3}
};

struct Action {
  std::string what;              // "Apply ConfigMap/bk-bookie, StatefulSet/bk-bookie"
  std::string command;           // for the shell; may have several lines
  std::vector<Value> manifests;  // what the command reads from its standard input, as YAML documents
  std::string shown = {};        // what one would type in its place; empty: the command itself
  Step step = {};                // the same as data
};

struct Stage {
  std::string title;
  std::string component;  // "bookie"; empty for what belongs to several
  Risk risk = Risk::none;
  std::vector<std::string> notes;  // what one should know before
  std::vector<Action> actions;
  std::vector<Action> gates;     // waits; the next stage begins when the last one is through
  std::vector<Action> rollback;  // what brings the objects back as they were; empty when nothing does
};

// A workload as the plan takes it to be: another one, or one that somebody has scaled, is not to be changed by it.
struct Expected {
  std::string title;                // "StatefulSet/bk-bookie"
  std::string command;              // prints its uid and the number of its pods; nothing when it is not there
  std::vector<std::string> states;  // what that may be, as patterns of the shell
  bool only_at_first = false;       // once the first stage has begun it may be anything
};

// A change that no stage makes.
struct Blocker {
  Risk risk = Risk::forbidden;
  Code code = Code::immutable_field;
  std::string object;  // "StatefulSet/bk-bookie", or the resource that has the field
  std::string path;    // of that field; else empty
  std::string message;
  std::string hint;
  std::optional<Location> location = {};  // of the field

  // How one says that it is to be done all the same: "PVG1907=PravegaCluster/pravega".
  [[nodiscard]] std::string name() const;
};

struct Stages {
  std::vector<Blocker> blockers;
  std::vector<Stage> stages;
  std::vector<std::string> notes;
  std::vector<Expected> expected;
  std::string clusters;  // whose data a stage takes away, "pravega" or "one,other"
};

}  // namespace pvg
