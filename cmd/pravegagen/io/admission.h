// Asks the API server what it would store, so that the changes of an admission webhook do not count as differences.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/request.h"
#include "io/inputs.h"

namespace cli {

// Runs kubectl with this standard input, and returns its output even if it fails.
using KubectlDryRun = std::function<std::string(const std::string& namespace_, std::vector<std::string> words, std::string_view input)>;

// Adds the result of a dry run to each live object that differs from its manifest. A dry run that fails, as it does for a user who can only
// read, adds nothing.
void add_admitted_objects(const Inputs& resources, Request request, const KubectlDryRun& run, Inputs& live);

}  // namespace cli
