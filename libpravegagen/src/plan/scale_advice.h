// Recommends replica counts for a number of nodes or for a write rate, and shows the arithmetic. Only a load test can confirm them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "effective/capacity.h"
#include "resources/render_config.h"
#include "survival/survival_stack.h"
#include "value/value.h"

namespace pvg {

// Exactly one member is not 0.
struct ScaleTarget {
  std::int32_t nodes = 0;
  std::int64_t bytes_per_second = 0;  // The rate of the events, before they are replicated.
};

// Accepts "9", "200MB/s", "600MiB/s" and "600Mi/s".
[[nodiscard]] std::optional<ScaleTarget> parse_scale_target(std::string_view text);

struct ScaleFigure {
  std::string what;   // "bookies"
  std::string field;  // "BookkeeperCluster/bk.spec.replicas". It is empty if that resource is not in the input.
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

struct ScaleReport {
  std::vector<ScaleAdvice> clusters;
  TextList settings;      // The values for --set.
  std::string rejection;  // If a plan rejects the settings, they are omitted, and this is the reason.
};

// A rate is sustained during the asserted failures, or without one bookie. It never reduces a count, because it rests on assumptions.
[[nodiscard]] ScaleAdvice scale_advice(const survival::NamedStack& stack, std::int64_t containers, const ScaleTarget& target,
                                       effective::Capacity capacity = {}, const SurvivesConfig& survives = {});

// `nodes` is the field of the RenderConfig.
[[nodiscard]] TextList advised_settings(const std::vector<ScaleAdvice>& clusters, const ScaleTarget& target,
                                        std::optional<std::int32_t> nodes);

[[nodiscard]] std::string advice_text(const ScaleReport& report);
[[nodiscard]] Value advice_value(const ScaleReport& report);

}  // namespace pvg
