// Reports the Secrets and keys that a workload lacks, and the users that have no usable password.
#pragma once

#include "live/ownership.h"
#include "status/observed_object.h"
#include "value/value.h"

namespace pvg {

// The CLI looks up the Secrets of the workloads. It passes a document of the kind SecretKeys for each, with the list `keys` if the Secret
// exists. The list `unusable` has those keys whose value is empty or not UTF-8. Returns false for a document of another kind.
bool observe_secret_keys(const ComparedObject& document, ObservedObjects& objects);

}  // namespace pvg
