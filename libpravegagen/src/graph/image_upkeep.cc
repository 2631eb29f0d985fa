#include "graph/image_upkeep.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "resources/bookkeeper_image.h"
#include "resources/pravega_image.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"

namespace pvg {

namespace {

// An image that nobody builds any more, and what is in it.
struct Ended {
  std::string_view image;
  std::string_view tag;  // empty: any other
  std::string_view what;
  std::string_view zookeeper;  // its version, when it has one
};

constexpr Ended kEnded[] = {
    {"pravega/zookeeper", "0.2.15", "ZooKeeper 3.7.1 (2022)", "3.7.1"},
    {"pravega/zookeeper", "0.2.14", "ZooKeeper 3.7.0 (2021)", "3.7.0"},
    {"pravega/zookeeper", "", "ZooKeeper 3.7 or older", "3.6.3"},
    {"pravega/bookkeeper", "", "BookKeeper 4.14 or older", ""},
    {"pravega/pravega", "", "Pravega, last released in 2023 (0.13.0),", ""},
};

// zookeeper.apache.org/security: of each release of ZooKeeper the first version without the hole.
struct Hole {
  std::string_view name;
  std::array<std::string_view, 4> fixed;  // in 3.6, 3.7, 3.8 and 3.9; empty: it has none
};

constexpr std::string_view kNever = "4.0.0";
constexpr Hole kHoles[] = {
    {"CVE-2023-44981", {kNever, "3.7.2", "3.8.3", "3.9.1"}},
    {"CVE-2024-23944", {kNever, kNever, "3.8.4", "3.9.2"}},
    {"CVE-2024-51504", {"", "", "", "3.9.3"}},
    {"CVE-2025-58457", {"", "", "", "3.9.4"}},
    {"CVE-2026-24281", {"", "", "3.8.6", "3.9.5"}},
    {"CVE-2026-24308", {"", "", "3.8.6", "3.9.5"}},
};

std::string holes_of(std::string_view version) {
  constexpr std::array<std::string_view, 4> kReleases = {"3.6.", "3.7.", "3.8.", "3.9."};
  std::string out;
  for (std::size_t i = 0; i < kReleases.size(); ++i) {
    if (!version.starts_with(kReleases[i])) continue;
    for (const Hole& hole : kHoles) {
      if (!hole.fixed[i].empty() && is_version_below(version, hole.fixed[i])) out.append(out.empty() ? "" : ", ").append(hole.name);
    }
  }
  return out;
}

void report(const Image& image, std::string what, const std::string& holes, std::string hint, Diagnostics& diagnostics) {
  if (!holes.empty()) what += "; known vulnerabilities: " + holes;
  diagnostics.add({Code::image_without_fixes,
                   Severity::warning,
                   {},
                   {},
                   "the image " + image.reference.substr(0, image.reference.find('@')) + " " + what,
                   std::move(hint),
                   {},
                   false});
}

}  // namespace

void report_upkeep(const std::vector<Image>& images, Diagnostics& diagnostics) {
  const std::string newer = "in the ZookeeperCluster, set spec.image to `{repository: " + std::string(kOfficialZookeeper) +
                            ", tag: " + std::string(kMaintainedZookeeper) + "}`";
  const std::string newer_bookies =
      "in the BookkeeperCluster, set spec.image to `{imageSpec: {repository: " + std::string(kApacheBookkeeper) +
      ", pullPolicy: IfNotPresent}}` and spec.version to " + std::string(kMaintainedBookkeeper);
  for (const Image& image : images) {
    const ImageName name = parse_image(image.reference);
    if (is_official_zookeeper(name.repository, name.tag)) {
      const std::string holes = holes_of(name.tag);
      if (!holes.empty()) report(image, "lacks security fixes that are available in later releases", holes, newer, diagnostics);
      continue;
    }
    if (is_pravega_java17(name.repository)) {
      report(image, "contains Pravega 0.13.0 (2023), whose own code no longer receives security fixes", "",
             "rebuild the image regularly to update Java and the system libraries", diagnostics);
      continue;
    }
    const auto* const ended = std::find_if(std::begin(kEnded), std::end(kEnded), [&](const Ended& one) {
      return name.repository.ends_with(one.image) && (one.tag.empty() || one.tag == name.tag);
    });
    if (ended == std::end(kEnded)) continue;
    report(image, "contains " + std::string(ended->what) + " and no longer receives security fixes", holes_of(ended->zookeeper),
           !ended->zookeeper.empty()               ? newer
           : ended->image.ends_with("/bookkeeper") ? newer_bookies
                                                   : "",
           diagnostics);
  }
}

}  // namespace pvg
