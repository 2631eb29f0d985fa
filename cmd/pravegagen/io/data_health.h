// Gathers what `status` cannot learn from the workloads: the state of the bookies' data, the servers' logs and disk usage, and the Events
// that explain a missing volume or pod.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "health/servers.h"
#include "io/connection.h"

namespace cli {

// These functions convert a query to the arguments of kubectl, and its result to a reply.
[[nodiscard]] std::vector<std::string> query_words(const pvg::health::Query& query);
[[nodiscard]] pvg::health::Reply query_reply(const pvg::health::Query& query, const Failure& failure, std::string output,
                                             std::string_view errors);

// Receives the next bytes of a named stream of objects. Empty bytes end the stream.
using ReadStream = std::function<void(const std::string& stream, std::string_view bytes)>;

// `status` is the JSON status of the clusters. If a bookie cannot be queried, the result says why; that is not a failure of the command.
void read_data_health(const Connection& connection, std::string_view status, const ReadStream& read);

}  // namespace cli
