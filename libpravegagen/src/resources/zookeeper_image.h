// Which of the two images of ZooKeeper a reference names. Either keeps its data as the other does, but each is started by scripts of
// its own.
#pragma once

#include <string_view>

#include "resources/zookeeper_cluster.h"

namespace pvg {

// The official image, and the release of it that new files name.
inline constexpr std::string_view kOfficialZookeeper = "zookeeper";
inline constexpr std::string_view kMaintainedZookeeper = "3.9.6";

// Whether it is the official image, or a mirror's: its tags are versions of ZooKeeper, such as 3.9.6 or 3.9-jre-17. Those of
// pravega/zookeeper are numbers of the operator's own, 0.2.15 at last, and who builds that anew adds words of his own. Without a number
// the whole name tells.
[[nodiscard]] bool is_official_zookeeper(std::string_view repository, std::string_view tag);
[[nodiscard]] bool is_official_zookeeper(const ZookeeperClusterSpec& spec);

// Records `spec.image.version` on the StatefulSet, for the checks that read rendered or live objects.
inline constexpr std::string_view kZookeeperVersionAnnotation = "pravegagen.io/zookeeper-version";

// Returns the server's version, such as "3.9.6" or "3.9": the stated one, or else the one that the tag shows. Empty if it is unknown.
[[nodiscard]] std::string_view zookeeper_version(std::string_view stated, std::string_view tag);
[[nodiscard]] std::string_view zookeeper_version(const ZookeeperImage& image);

// Whether the version is known to be older than the threshold. "3.8" is treated as 3.8.0.
[[nodiscard]] bool is_zookeeper_below(std::string_view version, std::string_view threshold);

}  // namespace pvg
