// Runs kubectl from PATH, without a shell. kubectl finds the cluster and authenticates. The user's kuberc preferences are disabled, because
// they can change what a command does: for example, an interactive `delete` succeeds without deleting anything.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "io/files.h"

namespace cli {

using TakeBytes = std::function<void(std::string_view)>;

struct KubectlCall {
  std::vector<std::string> words;
  TakeBytes take_output;
  TakeBytes take_errors = {};  // If empty, kubectl writes to this process's standard error.
  std::string_view input = {};
  std::chrono::steady_clock::time_point deadline = std::chrono::steady_clock::time_point::max();  // kubectl is killed at this time.
  std::function<bool()> keep_waiting = {};  // The native build calls this several times per second, and kills kubectl if it returns false.
  bool lists_all = false;                   // The words are `get TYPES` without a selector. The output can then be several lists.
};

inline constexpr const char* kKubectlTimedOut = "kubectl did not finish in time";
inline constexpr const char* kKubectlFailed = "kubectl failed; see its error message above";

// Commands call this through a Connection, which selects the cluster.
[[nodiscard]] Failure run_kubectl(KubectlCall call);

}  // namespace cli
