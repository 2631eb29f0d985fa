// Runs kubectl from PATH, without a shell. kubectl finds the cluster and authenticates. The user's kuberc preferences are disabled, because
// they can change what a command does: for example, an interactive `delete` succeeds without deleting anything.
#pragma once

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
  std::function<bool()> keep_waiting = {};  // Called several times per second. If it returns false, kubectl is killed.
};

// Commands call this through a Connection, which selects the cluster.
[[nodiscard]] Failure run_kubectl(KubectlCall call);

}  // namespace cli
