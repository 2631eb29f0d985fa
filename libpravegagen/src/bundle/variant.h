// What bundles for other tools are made of: the objects of a run, and how they come out under further settings. Bundles learn from
// variants what depends on what, so that nothing here knows how objects are built.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "graph/graph.h"
#include "value/value.h"

namespace pvg {

// The states of a chart's value networkPolicy.enabled in which a NetworkPolicy is rendered.
enum class PolicyState : std::uint8_t { unless_false, if_null, if_true, if_false };

struct BundleObject {
  Component component = Component::pravega;
  std::optional<Role> role;  // none: a test, which is no part of the deployment
  Value tree;
  PolicyState state = PolicyState::unless_false;
};

struct Variant {
  std::vector<BundleObject> objects;
  std::vector<std::string> warnings;  // code and path of each, sorted
};

// The run under further settings (settings.h); none when that is an error.
using MakeVariant = std::function<std::optional<Variant>(const std::vector<std::string>& settings)>;

// A file of a folder; the path has '/' between its parts.
struct BundleFile {
  std::string path;
  std::string text;
};

// The file name of an object or a component: "segmentStore" is "segment-store".
[[nodiscard]] std::string file_stem(std::string_view name);

// YAML of an object, as render writes it.
[[nodiscard]] std::string object_yaml(const Value& object);

// Whether something is said of the second that is not said of the first.
[[nodiscard]] bool warns_of_more(const Variant& before, const Variant& after);

}  // namespace pvg
