// The state of an execution that the live objects do not show.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "execution/pod_stop_logs.h"

namespace pvg::execution {

// This part outlasts an action and a new plan. Otherwise, missing-pods would let a broken revision stop one more pod each time.
struct KnownPods {
  std::string stopped = {};               // The ready pod that was stopped last, until it is ready again. It is always awaited.
  std::vector<std::string> ignored = {};  // With missing-pods, these pods are no longer awaited.
  KnownLogs logs = {};
  std::string ready_digest = {};  // Identifies the ready pods of a StatefulSet that waits for minReadySeconds, and when they became ready.
  std::int64_t ready_since = 0;   // The first read that showed this digest.
};

struct Cursor {
  std::int64_t next_ordinal = 0;    // An action that ascends has handled the pods below this ordinal.
  bool skips_stage = false;         // SkipIfGone sets it.
  std::string restart_record = {};  // The annotation of a restart, as this action last read it.
  KnownPods pods = {};
};

}  // namespace pvg::execution
