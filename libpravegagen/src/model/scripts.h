// The shell scripts that hardened mode puts into objects. Each was tried against real processes; what a value in one is made
// of is quoted for the shell.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/model.h"

namespace pvg::scripts {

// A word of the shell that stands for exactly this text.
[[nodiscard]] std::string quoted(std::string_view text);

// What starts a member in the operator's image of ZooKeeper.
inline constexpr std::string_view kZookeeperStart = "/usr/local/bin/zookeeperStart.sh";

// That image's probe makes a voter of an observer by removing it and adding it again. Killed in between, as by a time-out on a busy node,
// it leaves the member out for good. So it outlives the kubelet's patience, one at a time, and its trace goes to no pipe that may close.
inline constexpr std::string_view kZookeeperReady = "flock -n /data setsid zookeeperReady.sh 2>/dev/null";

// The exit code of a bookie or segment store that does not start, because ZooKeeper has no record of the data on its volumes.
inline constexpr std::int64_t kUnknownDataExitCode = 78;
// The exit code of a controller or segment store whose settings or storage contradict the cluster's identity (java/Refusal.java).
inline constexpr std::int64_t kIdentityMismatchExitCode = 65;
// The exit code of a controller or segment store that needs a patch which its agent cannot apply (java/Patches.java).
inline constexpr std::int64_t kPatchFailedExitCode = 70;

// The bookie's command, for bash. For Apache's image, it also replaces the entry point. It then uses the same variables, directories and
// bookie ID as the entry point of Pravega's image, so that it can continue with that image's volumes.
[[nodiscard]] std::string bookie_start(bool is_apache);

// The command of the AutoRecovery container, for bash. It reads the bookies' variables, and its JVM options from AUTORECOVERY_OPTS.
[[nodiscard]] std::string auto_recovery_start();

// Any container's preStop: ends what its start script runs or waits in. For every shell.
[[nodiscard]] std::string stop();

// The segment store's preStop hook. It runs the handover, and then continues like stop().
[[nodiscard]] std::string segment_store_pre_stop();

// ZooKeeper's preStop: leaves the ensemble when the member is being scaled away, and whatever fails, ends the server. The official
// image lacks the program that the operator's has for it.
[[nodiscard]] std::string zookeeper_pre_stop(bool is_official);

// The end of ZooKeeper's env.sh, which every script of the image reads: before a start it gives the members that the volume knows the
// names that they have now. A volume from another namespace has others, and so has one of a start under a name that nobody knew.
[[nodiscard]] std::string zookeeper_moved();
// For env.sh of pravega/zookeeper: a member with an empty volume joins the ensemble, or waits for a quorum of all members.
[[nodiscard]] std::string zookeeper_new_member();
// Defines the function keep_only_properties, and calls it in a probe or stop hook, so that its JVM does not collide with the server.
[[nodiscard]] std::string_view zookeeper_client_options();

// ZooKeeper's readiness with TLS, for bash.
[[nodiscard]] std::string zookeeper_ready();

// Writes the ensemble's size into the znode that the members read: ends at once when there is no ensemble yet.
[[nodiscard]] std::string zookeeper_size(std::string_view cluster, std::string_view headless_service, std::string_view client_service,
                                         std::int32_t client_port, std::int32_t size);

// Ends with a word about what to do where this user may not write, which a segment store says in the words of Java, again and again.
[[nodiscard]] std::string storage_check(std::string_view path);

// Writes a JVM argument file: one -Dproperty=value for each property, its value from the variable SECRET_<i> (or from a line of LINES_<i>),
// quoted so that blanks, quotes and line breaks of a secret survive.
[[nodiscard]] std::string write_argument_file(const std::vector<SecretProperty>& properties, std::string_view file);

// If that script fails unless this variable or another one has a value, returns the name of the other one. Otherwise the result is empty.
[[nodiscard]] std::string alternative_variable(std::string_view script, std::string_view variable);

// Defines the shell function `basic_token NAME PASSWORD`.
[[nodiscard]] std::string_view basic_token_function();

// The script prints the rack of each argument, which is a bookie's address or name. A rack has one level, like BookKeeper's default rack.
// The zone comes from the pod's name and not from a list, because a running pod sees a changed ConfigMap only after a minute or more.
[[nodiscard]] std::string topology();

}  // namespace pvg::scripts
