// A plan: stages of actions in execution order. plan/ creates it, printers/ prints it, and execution/ carries it out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "operations/operation.h"
#include "text/diagnostic.h"

namespace pvg {

// The effect of a stage on a running cluster, in increasing order of harm.
enum class Risk : std::uint8_t {
  none,          // No pod is affected.
  rolling,       // Pods are replaced, but never more at once than the cluster tolerates.
  disruptive,    // A component is temporarily unavailable, or its addresses change.
  irreversible,  // Volumes are deleted, but their data is replicated elsewhere.
  data_loss,     // Stored data is deleted or becomes unreachable.
  forbidden,     // The API server rejects the change, or the result would not work.
};
[[nodiscard]] std::string_view risk_text(Risk risk);
// The risk as it is shown to people: "rolling update". JSON output uses risk_text.
[[nodiscard]] std::string_view risk_label(Risk risk);

struct Stage {
  std::string title;
  std::string component;  // It is empty if the stage affects several components.
  Risk risk = Risk::none;
  std::vector<std::string> notes;
  std::vector<Action> actions;
  std::vector<Action> gates;     // They follow the actions and wait for their effect.
  std::vector<Action> rollback;  // It is empty if the stage cannot be rolled back.
  bool is_replacement = false;   // The stage belongs to the option `replace`.
  bool pauses_clients = false;   // No pod stops, but segment containers move.

  // These note an effect of the stage once, and raise its risk. The effects of stopped pods follow from Action::stops instead.
  void warn(Risk least, std::string reason);
  void disrupt(std::string reason) { warn(Risk::disruptive, std::move(reason)); }
  // Returns the actions and then the gates.
  [[nodiscard]] std::vector<Action*> steps();
  [[nodiscard]] bool has_irreversible_action() const;
  [[nodiscard]] std::string impact() const;
};

// The label that people see next to a stage title. Approvals and workflows depend only on the risk, which describes the effect on pods.
[[nodiscard]] std::string impact_label(Risk risk, bool is_irreversible, bool pauses_clients);

// The state of an object that a script verifies before its first stage, because a script can run long after it was generated.
struct Expected {
  ObjectRef object;
  // Shell patterns for "UID REPLICAS". The empty pattern matches an absent object. Without patterns, the object must merely not be foreign.
  std::vector<std::string> states;
  bool only_at_first = false;       // A resumed script skips the check.
  Value claim_labels = {};          // If set, the PVCs with these labels must show no unfinished change of these bookies (PVG1923).
  std::string excluded_image = {};  // If set, no container of the workload may have this image.
};

// A change that prevents a plan.
struct Blocker {
  Risk risk = Risk::forbidden;
  Code code = Code::immutable_field;
  std::string object;  // The affected object or custom resource, as Kind/name.
  std::string path;    // The affected field, if there is one.
  std::string message;
  std::string hint;
  std::optional<Location> location = {};
  std::string namespace_ = {};  // The namespace of the object, if --accept can acknowledge the blocker.

  // Returns the value for --accept, such as "PVG1907=PravegaCluster/pravega".
  [[nodiscard]] std::string name() const;
};

// Returns the note that replaces a finding which --accept has acknowledged.
[[nodiscard]] std::string accepted_note(const std::string& object, const std::string& message);

struct Stages {
  std::vector<Blocker> blockers;
  std::vector<Stage> stages;
  std::vector<std::string> notes;
  std::vector<Expected> expected;
  std::string clusters;  // The comma-separated names of the clusters whose data the plan deletes.
  bool accepts_missing_pods = false;

  // Returns the actions, gates and rollback steps of all stages.
  [[nodiscard]] std::vector<Action*> all_steps();
  // Removes the expectations about an object that an earlier stage deletes. A script would check them before that stage.
  void forget_expected(const ObjectId& object);
};

}  // namespace pvg
