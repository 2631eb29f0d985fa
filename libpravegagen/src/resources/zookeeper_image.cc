#include "resources/zookeeper_image.h"

#include <algorithm>
#include <string>

#include "resources/version.h"

namespace pvg {

bool is_official_zookeeper(std::string_view repository, std::string_view tag) {
  if (!repository.ends_with("/zookeeper") && repository != kOfficialZookeeper) return false;
  if (repository.ends_with("pravega/zookeeper")) return false;
  const std::string_view version = tag.substr(0, std::min(tag.find('@'), tag.find("-jre-")));
  const bool is_version = !version.empty() && version.find_first_not_of("0123456789.") == std::string_view::npos;
  const bool is_library = repository == kOfficialZookeeper || repository.ends_with("library/zookeeper");
  // Vendors tag their builds of pravega/zookeeper with the server's version, which is older than 3.8.
  if (is_version) return is_library ? !version.starts_with("0.") : !is_version_below(std::string(version) + ".0", "3.8.0");
  return repository == kOfficialZookeeper || repository == "library/zookeeper" || repository == "docker.io/library/zookeeper";
}

bool is_official_zookeeper(const ZookeeperClusterSpec& spec) {
  const ZookeeperImage& image = value_or_empty(spec.image);
  if (image.distribution) return *image.distribution == "official";
  return is_official_zookeeper(value_or_empty(image.repository), value_or_empty(image.tag));
}

std::string_view zookeeper_version(std::string_view stated, std::string_view tag) {
  if (stated.empty() && tag.substr(0, tag.find('@')) == "0.2.15") return "3.7.1";
  std::string_view text = stated.empty() ? tag : stated;
  text = text.substr(0, text.find_first_not_of("0123456789."));
  return text.starts_with("3.") && normalize_version(std::string(text) + ".0") ? text : std::string_view();
}

std::string_view zookeeper_version(const ZookeeperImage& image) {
  return zookeeper_version(value_or_empty(image.version), value_or_empty(image.tag));
}

bool is_zookeeper_below(std::string_view version, std::string_view threshold) {
  return is_version_below(std::string(version) + ".0", threshold);
}

}  // namespace pvg
