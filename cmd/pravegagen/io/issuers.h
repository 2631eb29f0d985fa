// Reads the objects of cert-manager that lead from the servers' Certificates to their CA.
#pragma once

#include <vector>

#include "compare/object_difference.h"
#include "io/connection.h"
#include "status/observed_object.h"

namespace cli {

// The result lacks the objects that the user may not read.
[[nodiscard]] std::vector<pvg::ComparedObject> read_issuers(const Connection& connection, const pvg::ObservedObjects& objects);

}  // namespace cli
