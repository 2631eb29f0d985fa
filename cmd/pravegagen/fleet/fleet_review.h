// validate, diff and plan for every program of a fleet, beside what it was: what somebody looks at before a change is merged.
#pragma once

#include "cli/command.h"

namespace cli {

extern const OptionRow kReviewOption;

struct Review {
  int (*run)(const Arguments& arguments);  // the command, for one program
  int descriptor;                          // where it writes to, and the names of the programs too
  ExitCode gone;                           // when the fleet has a program no more
};

// Runs the command for each program, with its files as operands and those that it had as --old, which is an empty list for a new one.
// It skips unchanged programs, but checks all for conflicts. The exit code is the worst one. Throws UsageError.
[[nodiscard]] int review_fleet(const Arguments& arguments, const Review& review);

}  // namespace cli
