// Reads the state that `diff`, `plan` and `apply` compare the input with.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command.h"
#include "compare/object_difference.h"
#include "io/inputs.h"

namespace cli {

// Returns a type for kubectl, such as "Certificate.cert-manager.io". The group is needed because other groups can have the same kind.
[[nodiscard]] std::string kubectl_type(std::string_view api_version, std::string_view kind);

// Returns the rendered objects without their trees.
[[nodiscard]] std::vector<pvg::ComparedObject> object_names(const pravegagen::Result& rendered);

// Runs kubectl with the words in a namespace, or in the default namespace if that is empty. If `is_quiet`, its errors are not shown.
using KubectlGet =
    std::function<Failure(const std::string& namespace_, std::vector<std::string> words, bool is_quiet, std::string& output)>;

// Reads the live objects that the library needs in order to compare the cluster with the rendered objects.
[[nodiscard]] Failure read_live_objects(const std::vector<pvg::ComparedObject>& rendered, const pravegagen::Options& options,
                                        const KubectlGet& get, Inputs& live);

// Whether --old, --live or --from-cluster is given. Throws UsageError for several of them.
[[nodiscard]] bool has_old_state(const Arguments& arguments);

// The operands, and what one of these options stands for.
[[nodiscard]] Failure read_both_inputs(const Arguments& arguments, const pravegagen::Options& options, Inputs& old, Inputs& now,
                                       pravegagen::State& state);

}  // namespace cli
