// How many servers of each kind a number of nodes, or a rate of writing, asks for: the rules of thumb of Pravega's own provisioner,
// with the arithmetic shown. It looks at no machine: what drives and networks really do is for a load test to say.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "effective/capacity.h"
#include "survival/survival_stack.h"
#include "value/value.h"

namespace pvg {

struct ScaleTarget {
  std::int32_t nodes = 0;             // 0: it is a rate
  std::int64_t bytes_per_second = 0;  // of events, before they are copied
};

// "9", or "600Mi/s"; nullopt for anything else, and for what is not above zero.
[[nodiscard]] std::optional<ScaleTarget> parse_scale_target(std::string_view text);

struct ScaleFigure {
  std::string what;   // "bookies"
  std::string field;  // BookkeeperCluster/bk.spec.replicas; empty when the cluster is not of this run
  std::int64_t now = 0;
  std::int64_t wanted = 0;
  std::string why;
};

struct ScaleAdvice {
  std::string cluster;
  std::string target;  // "9 nodes"
  std::vector<ScaleFigure> figures;
  std::vector<std::string> notes;
};

// containers: segment containers of the cluster, whose number never changes.
[[nodiscard]] ScaleAdvice scale_advice(const survival::NamedStack& stack, std::int64_t containers, const ScaleTarget& target,
                                       effective::Capacity capacity = {});

[[nodiscard]] std::string advice_text(const std::vector<ScaleAdvice>& advice);
// {"clusters": [{"name", "target", "figures": [{"what", "field", "now", "wanted", "why"}], "notes"}]}
[[nodiscard]] Value advice_value(const std::vector<ScaleAdvice>& advice);

}  // namespace pvg
