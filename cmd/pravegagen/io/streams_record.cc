#include "io/streams_record.h"

#include <chrono>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "resources/object_names.h"

namespace cli {

void read_streams_records(const Connection& connection, const pvg::ObservedObjects& objects, const ReadStream& read) {
  std::set<pvg::ClusterName> clusters;
  for (const auto& [key, object] : objects) {
    if (object.jobs.role == pvg::Role::streams_job && !object.troubles.empty()) clusters.insert(object.cluster);
  }
  for (const pvg::ClusterName& cluster : clusters) {
    std::string output;
    const Failure failure =
        connection.run(cluster.namespace_, {.words = {"get", "ConfigMap/" + pvg::names::streams_config(cluster.name), "-o", "json"},
                                            .take_output = [&](std::string_view bytes) { output += bytes; },
                                            .take_errors = [](std::string_view) {},
                                            .deadline = std::chrono::steady_clock::now() + std::chrono::seconds(8)});
    if (failure || !nlohmann::json::accept(output)) continue;
    read("streams", output);
    read("streams", {});
  }
}

}  // namespace cli
