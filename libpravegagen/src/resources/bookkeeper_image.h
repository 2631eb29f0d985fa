// Which of the two images of BookKeeper a reference names: Pravega's, by releases of Pravega, or Apache's own, by those of BookKeeper.
#pragma once

#include <string_view>

#include "resources/bookkeeper_cluster.h"

namespace pvg {

// Apache's image, and the release of it that new files name.
inline constexpr std::string_view kApacheBookkeeper = "apache/bookkeeper";
inline constexpr std::string_view kMaintainedBookkeeper = "4.17.3";

// Whether it is Apache's image, or a mirror's, which may have left the first part of the name out.
[[nodiscard]] bool is_apache_bookkeeper(std::string_view repository, std::string_view tag);
[[nodiscard]] bool is_apache_bookkeeper(const BookkeeperClusterSpec& spec);

inline constexpr std::string_view kNoCodahale =
    "the apache/bookkeeper image does not contain the Codahale metrics provider, which Graphite needs, so the bookies would not start";

}  // namespace pvg
