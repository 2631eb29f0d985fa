// Reads the state that `diff`, `plan` and `apply` compare the input with.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command.h"
#include "io/inputs.h"
#include "value/value.h"

namespace cli {

// Returns a type for kubectl, such as "Certificate.cert-manager.io". The group is needed because other groups can have the same kind.
[[nodiscard]] std::string kubectl_type(std::string_view api_version, std::string_view kind);

// Returns the reads that a result of pravegagen::next() requests.
[[nodiscard]] std::vector<pvg::Value> requested_reads(const pravegagen::Result& step);

// Runs kubectl with the words in a namespace, or in the default namespace if that is empty. If `is_quiet`, its errors are not shown.
using KubectlGet =
    std::function<Failure(const std::string& namespace_, std::vector<std::string> words, bool is_quiet, std::string& output)>;

// Performs the reads with kubectl, and adds an answer for each of them.
[[nodiscard]] Failure answer_reads(const std::vector<pvg::Value>& reads, const pravegagen::Options& options, const KubectlGet& get,
                                   Inputs& live);

// Call this after answer_reads(). If the plan would delete an object that a pod of another application references, it adds those pods.
[[nodiscard]] Failure read_independent_pods(const Inputs& resources, pravegagen::Options options, const KubectlGet& get, Inputs& live);

// Whether --old, --live or --from-cluster is given. Throws UsageError for several of them.
[[nodiscard]] bool has_old_state(const Arguments& arguments);

// The operands, and what one of these options stands for.
[[nodiscard]] Failure read_both_inputs(const Arguments& arguments, const pravegagen::Options& options, Inputs& old, Inputs& now,
                                       pravegagen::State& state);

}  // namespace cli
