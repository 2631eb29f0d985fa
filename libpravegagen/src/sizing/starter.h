// A commented file of resources to start from, by how large the cluster shall be and where its long-term data goes. It renders as it is;
// what only its reader can know is marked in it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "text/diagnostic.h"

namespace pvg {

struct StarterChoice {
  std::string_view size;                // "laptop", "small" or "production"
  std::string_view storage;             // "claim", "nfs", "s3", "azure", "gcp" or "hdfs"; empty means "claim"
  std::vector<std::string_view> zones;  // of the nodes; none: it is not known, or there is one
  std::string_view only = {};           // "zookeeper" for a standalone ensemble; empty for a Pravega deployment
  std::string_view name = {};           // Of the PravegaCluster or the standalone ensemble. The other resources use it as a prefix.
  std::string_view namespace_ = {};
};

// Empty when there is an error.
[[nodiscard]] std::string starter(const StarterChoice& choice, Diagnostics& diagnostics);

}  // namespace pvg
