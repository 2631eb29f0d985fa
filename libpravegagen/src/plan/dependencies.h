// How the change of a server affects the components and applications that connect to it.
#pragma once

#include <string>

#include "compare/object_difference.h"
#include "health/live_state.h"
#include "operations/stages.h"

namespace pvg {

struct ClientEffect {
  std::string note = {};  // The action that clients must take. Empty if there is none.
  Risk risk = Risk::none;
  // The server stops offering something that its clients use, or starts to require something from them, so they must change first.
  bool follows_clients = false;
  bool needs_new_zookeeper = false;  // The server connects to ZooKeeper in a new way, which only the changed members might accept.
};

// Compares two versions of a workload. Each index contains the ConfigMaps and Secrets of its version.
[[nodiscard]] ClientEffect client_effect(const ComparedObject& before, const ObjectIndex& old_objects, const ComparedObject& after,
                                         const ObjectIndex& new_objects, const LiveState& live);

// Returns a note if a restart of this workload can load a new token signing key, or else an empty text.
[[nodiscard]] std::string_view signing_key_note(const ComparedObject& workload, const ObjectIndex& objects, const LiveState& live);

}  // namespace pvg
