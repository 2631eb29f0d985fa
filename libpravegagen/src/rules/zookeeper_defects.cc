#include "rules/zookeeper_defects.h"

#include <string>

#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "schema/pass_through_type.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// ZOOKEEPER-4785: a follower acknowledges a new leader before its log is on disk. The fix is in 3.8.4 and 3.9.2.
bool can_lose_writes(const ZookeeperClusterSpec& spec) {
  const ZookeeperImage& image = value_or_empty(spec.image);
  const std::string& repository = value_or_empty(image.repository);
  const std::string& tag = value_or_empty(image.tag);
  const std::string_view version = zookeeper_version(image);
  // Every release of the operator's image has ZooKeeper 3.7 or older.
  if (version.empty()) {
    const bool is_operators = repository.empty() || repository.ends_with("pravega/zookeeper");
    return !is_official_zookeeper(spec) && (tag.starts_with("0.2.") || (is_operators && (tag.empty() || tag == "latest")));
  }
  // These tags follow the latest patch release.
  if (version == "3.8" || version == "3.9") return false;
  return is_zookeeper_below(version, version.starts_with("3.9.") ? "3.9.2" : "3.8.4");
}

// The defaults of the two fields are those of pravega/zookeeper. They apply only if the other field shows that this image is meant.
bool check_complete_image(const ZookeeperResource& resource, Diagnostics& diagnostics) {
  const std::string& repository = value_or_empty(resource.spec.image->repository);
  const std::string& tag = value_or_empty(resource.spec.image->tag);
  if (repository.ends_with("pravega/zookeeper") || tag.starts_with("0.2.")) return true;
  const auto require = [&](std::string_view field, std::string_view value, std::string_view previous) {
    const Value& written = at(resource.document->root, {"spec", "image", field});
    if (!written.is_null() && !written.is_string()) return;  // The decoder has reported the wrong type.
    diagnostics.add(diagnostic_at(
        *resource.document, Severity::error, Code::missing_field, FieldPath{"spec", "image"} / field,
        concat({"this field is required when spec.image is set, because its default, ", previous,
                ", is for an end-of-life image that can lose writes"}),
        concat({set_hint(concat({"spec.image.", field}), value), "; to keep the image of a running cluster, set it to ", previous})));
  };
  if (repository.empty()) require("repository", kOfficialZookeeper, "pravega/zookeeper");
  if (tag.empty()) require("tag", kMaintainedZookeeper, "0.2.15");
  return !repository.empty() && !tag.empty();
}

}  // namespace

void check_zookeeper_defects(const Program& program, Diagnostics& diagnostics) {
  for (const ZookeeperResource& resource : program.zookeeper) {
    if (!resource.spec.image || !check_complete_image(resource, diagnostics)) continue;
    // A single member has no follower.
    if (resource.spec.replicas == 1 || !can_lose_writes(resource.spec)) continue;
    const std::string_view subject = value_or_empty(resource.spec.image->repository).empty()
                                         ? "without a repository, the image is pravega/zookeeper, which"
                                         : "this image";
    diagnostics.add(diagnostic_at(
        *resource.document, Severity::warning, Code::lost_writes, {"spec", "image"},
        concat({subject, " can lose acknowledged writes when members restart (ZOOKEEPER-4785, fixed in ZooKeeper 3.8.4 and 3.9.2)"}),
        concat({"set `spec.image: {repository: ", kOfficialZookeeper, ", tag: ", kMaintainedZookeeper, "}`"})));
  }
}

}  // namespace pvg
