// Makes AutoRecovery follow what overlays have changed in the bookies' objects.
#pragma once

#include "graph/graph.h"
#include "model/model.h"

namespace pvg {

// Removes AutoRecovery from the graph and the model if an overlay sets autoRecoveryDaemonEnabled, and otherwise updates its pod template.
void update_auto_recovery(BookieModel& bookies, Graph& graph);

}  // namespace pvg
