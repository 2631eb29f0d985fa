// The checks that run between the passes of the compiler. checks.cc lists them.
#pragma once

#include "commands/passes.h"

namespace pvg {

// These two see the custom resources before the defaults are applied.
void check_resources(const DecodedInput& input, const Compilation& compilation);
void check_links(const LinkedInput& input, const Compilation& compilation);

void check_objects(const Run& run, const Compilation& compilation);

// Checks the effective configuration of the servers. It is a part of check_objects().
void check_servers(const Run& run, const Compilation& compilation);

// Checks the servers of an input that is not built. It ignores the fields that have an error, so that one run reports all problems.
void check_valid_fields(const DecodedInput& input, const Compilation& compilation);

}  // namespace pvg
