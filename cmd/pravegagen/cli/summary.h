// --summary: what the resources ask of a Kubernetes cluster, on standard error.
#pragma once

#include <vector>

#include "cli/command.h"
#include "cli/request.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

extern const OptionRow kSummaryOption;

// For inputs without an error.
void print_summary(const std::vector<pravegagen::Input>& inputs, Request request);

}  // namespace cli
