// Reads the ConfigMap that shows which streams Job belongs to the latest input.
#pragma once

#include "io/secret_keys.h"

namespace cli {

// It sends a request only for a cluster with an unfinished streams Job. If the request fails, `status` treats the Job as current.
void read_streams_records(const Connection& connection, const pvg::ObservedObjects& objects, const ReadStream& read);

}  // namespace cli
