#include "commands/default_zookeeper.h"

#include <algorithm>
#include <string>
#include <utility>

#include "effective/server_config.h"
#include "graph/write_node.h"
#include "resources/zookeeper_image.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kPreviousDefault = "pravega/zookeeper:0.2.15";

std::string default_image() { return concat({kOfficialZookeeper, ":", kMaintainedZookeeper}); }

bool omits_image(const Document& document) {
  return document.root.text_at("kind") == "ZookeeperCluster" && at(document.root, {"spec", "image"}).is_null();
}

// Returns why the default image could be unavailable or unpinned, or an empty string.
std::string platform_obstacle(const Platform& platform) {
  if (!platform.registry.empty()) return "the registry mirror might not have it";
  if (platform.digests.contains(kPreviousDefault)) return "the digests pin the previous default";
  return {};
}

std::string_view server_image(const Value& workload) {
  const Value* container = effective::server_container(workload);
  return container == nullptr ? std::string_view() : container->text_at("image");
}

bool is_default_image(std::string_view image) { return image.substr(0, image.find('@')) == default_image(); }

// Returns why the user's changes to the server's container do not fit the default image, or an empty string.
std::string container_obstacle(const Value& workload) {
  const std::string_view image = server_image(workload);
  if (image.empty()) return {};
  if (!is_default_image(image)) return "the pod template or an overlay sets another image, which can need other start scripts";
  const std::string container = compact_json(*effective::server_container(workload));
  for (const std::string_view script : {"zookeeperReady.sh", "zookeeperLive.sh", "zookeeperTeardown.sh", "bin/zookeeperStart.sh"}) {
    if (container.find(script) != std::string::npos) return concat({"the pod template or an overlay runs ", script, ", which it lacks"});
  }
  return {};
}

// Objects from previous manifests or from a cluster have no node. They show the image that runs.
bool assumes_default_image(const ComparedObject& object) {
  return object.node != nullptr && object.kind == "StatefulSet" && omits_image(*object.node->origin) &&
         is_default_image(server_image(object.tree));
}

}  // namespace

void choose_zookeeper_image(DecodedInput& input) {
  if (input.mode != Mode::hardened || !platform_obstacle(input.platform).empty()) return;
  for (ZookeeperResource& resource : input.program.zookeeper) {
    if (resource.spec.image) continue;
    ZookeeperImage& image = resource.spec.image.emplace();
    image.repository = kOfficialZookeeper;
    image.tag = kMaintainedZookeeper;
  }
}

void check_default_zookeeper(const Run& run, const Compilation& compilation) {
  for (const Node& node : run.graph.nodes) {
    if (node.component != Component::zookeeper || kube::kind(node.object) != "StatefulSet" || !omits_image(*node.origin)) continue;
    std::string obstacle = platform_obstacle(run.platform);
    const bool can_differ = !node.overlaid.is_null() || !at(node.origin->root, {"spec", "podTemplate"}).is_null();
    if (obstacle.empty() && can_differ) obstacle = container_obstacle(tree_of(node));
    if (obstacle.empty()) continue;
    const std::string_view repository = run.platform.registry.empty() ? kOfficialZookeeper : "library/zookeeper";
    compilation.diagnostics.add(diagnostic_at(
        *node.origin, Severity::error, Code::missing_field, {"spec", "image"},
        concat({"an explicit image is required: the default has changed from ", kPreviousDefault, " to ", default_image(), ", and ",
                obstacle}),
        concat({"set `spec.image: {repository: ", repository, ", tag: ", kMaintainedZookeeper, "}`, and mirror or pin that image; ",
                "to keep the previous image, set the repository to pravega/zookeeper and the tag to 0.2.15"})));
  }
}

void warn_of_hidden_switch(const std::vector<Expected>& assumed, Diagnostics& diagnostics) {
  for (const Expected& set : assumed) {
    const std::string resource = "ZookeeperCluster/" + set.object.name;
    diagnostics.add({Code::assumed_image,
                     Severity::warning,
                     {},
                     {},
                     concat({"the previous input of ", resource, " has no spec.image, so this comparison assumes ", default_image(),
                             "; if pravegagen 0.2.0 or older applied it, the members still run ", kPreviousDefault,
                             ", and switching the image restarts them"}),
                     "to see that switch, compare with the cluster or the previous manifests, or pass `--old-set "
                     "'ZookeeperCluster.spec.image={}'`; after the switch, set spec.image to end this warning",
                     {},
                     false,
                     resource});
  }
  diagnostics.drop_waived();
}

std::vector<Expected> assumed_images(const PreviousState& state) {
  std::vector<Expected> out;
  for (const ComparedObject& set : state.before) {
    if (assumes_default_image(set))
      out.push_back({.object = reference_of(set.tree), .states = {}, .excluded_image = std::string(kPreviousDefault)});
  }
  return out;
}

}  // namespace pvg
