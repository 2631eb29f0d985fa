// The stages of one group of objects, those that a resource makes for one component: what stands beside the pods first, then each
// workload. Which groups there are, and in which order, is rollout.h's.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "change/startup_inputs.h"
#include "compare/object_difference.h"
#include "health/live_state.h"
#include "operations/stages.h"
#include "plan/bookie_removal.h"
#include "plan/dependencies.h"

namespace pvg {

// An object that is new or changes.
struct Change {
  const ObjectDifference* difference;
  const ComparedObject* before;  // nullptr: new
  const ComparedObject* after;
  ClientEffect clients = {};  // Only for a workload.
};

// What one resource makes of one component.
struct Group {
  Component component;
  const Document* origin;
  std::vector<Change> supports;
  bool has_size_job = false;
  std::vector<Change> workloads;
  bool follows_clients = false;  // The group is applied after the components that connect to it (dependencies.h).
};

// A restart of pods whose template does not change (restart.h).
struct Restart {
  std::string reason = {};                               // The end of the stage title.
  std::vector<const ComparedObject*> certificates = {};  // The Certificates that the pods must load.
  bool is_marked = false;                                // A stage before the restart annotates the workload.
};

// What a plan is made from and what has come of it so far.
struct RolloutState {
  ObjectIndex before;
  ObjectIndex after;
  LiveState live;
  std::map<const Document*, std::vector<const ComparedObject*>> made_of;  // the new objects by their resources; done Jobs come last
  std::set<const ComparedObject*> changed;                                // workloads that have a stage
  std::vector<const ComparedObject*> gone;                                // old objects that are not made any more
  std::vector<BookieRemoval> removals;                                    // for the end
  Stages out;
  std::map<const ComparedObject*, Change> changes = {};          // All changes, by their rendered object.
  std::multimap<std::string, const ComparedObject*> peers = {};  // Rendered and departing StatefulSets, by peer_key (gates.h).
  std::map<const ComparedObject*, Restart> restarts = {};        // By rendered workload.
  // The startup inputs that the plan changes, by rendered workload.
  std::map<const ComparedObject*, std::vector<change::StartupInput>> new_inputs = {};
  std::vector<std::size_t> upgrades = {};  // The indexes of the stages that raise a version and have a rollback.
  std::optional<Upgrade> last_upgrade = {};
  std::set<const ComparedObject*> postponed_resizes = {};  // See ensemble_size.h.
  bool is_installing = false;                              // The plan creates a workload.
  std::vector<const ComparedObject*> late_waits = {};      // The workloads that are awaited after all changes (gates.h).
};

// Whether the field, or a field below it, differs.
[[nodiscard]] bool changes_field(const ObjectDifference& difference, std::string_view top);

[[nodiscard]] std::string group_title(Component component, const Document& origin);  // the bookies of "bk"

void add_group(const Group& group, RolloutState& state);
// Of so many members that there were.
void add_left_claims(const ComparedObject& ensemble, std::int64_t members, RolloutState& state);

}  // namespace pvg
