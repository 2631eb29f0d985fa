// render --fleet: thousands of programs at once, on all cores, each for itself. What one of them cannot do stops none
// of the others: its former manifests stay, and the run's exit code and summary tell of it.
//
// There are two halves. First every program whose inputs, options or release changed is compiled, and its new manifests
// are put beside the old. Then all programs are held against each other, what goes together is put in place, and what
// the fleet no longer has is removed. With --shard only a share of the first half is done. The run without it that
// follows takes what the shares made as if it were its own, by the digests of what it was made of, so that it does not
// matter which of them ran.
#pragma once

#include "cli/command.h"
#include "cli/request.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

extern const OptionRow kFleetOption;
extern const OptionRow kOutOption;
extern const OptionRow kShardOption;
extern const OptionRow kJobsOption;

// Throws UsageError.
[[nodiscard]] int render_fleet(const Arguments& arguments, Request request);

}  // namespace cli
