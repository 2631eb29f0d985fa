// AutoRecovery in hardened mode. It runs in its own pod, because it ends its whole process when ZooKeeper is away or a ledger is damaged.
#pragma once

#include <optional>

#include "model/model.h"
#include "model/platform.h"
#include "resources/resource.h"
#include "settings/user_settings.h"

namespace pvg::hardened {

// The generated value of autoRecoveryDaemonEnabled. BookKeeper reads it as false, and the spelling shows that no overlay has set it.
inline constexpr std::string_view kReplacedByDeployment = "off";

// False if the user disables AutoRecovery, or sets autoRecoveryDaemonEnabled as an option or as a variable.
[[nodiscard]] bool separates_auto_recovery(const BookkeeperClusterSpec& spec, const UserSettings& user);

// Returns nothing if the cluster can have only one bookie, because no other bookie could receive a replica.
[[nodiscard]] std::optional<WorkloadModel> auto_recovery_workload(const BookkeeperResource& resource, const Platform& platform,
                                                                  const BookieModel& bookies);

}  // namespace pvg::hardened
