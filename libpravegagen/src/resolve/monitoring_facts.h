// The numbers and selectors that alerts and panels are made with, and how they get into a text: "[[replicas]]" in a row
// stands for the fact of that name. A row that names a fact which a component does not have is left out, so that there
// are no conditions elsewhere: no panel over metrics that are switched off, no alert on a quorum that is not known.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/model.h"

namespace pvg::monitoring {

using Facts = TextMap;

// The text with its facts; nullopt when one is missing.
[[nodiscard]] std::optional<std::string> fill(std::string_view text, const Facts& facts);

[[nodiscard]] Facts facts_of(const ZookeeperModel& model, const EffectiveSettings& settings);
// The facts cover all StatefulSets of a BookkeeperCluster. `ledgers` is null if the input lacks the cluster that writes to the bookies.
[[nodiscard]] Facts facts_of(const std::vector<const BookieModel*>& sets, std::string_view cluster, const EffectiveSettings& settings,
                             const LedgerModel* ledgers);
[[nodiscard]] Facts auto_recovery_facts(const WorkloadModel& workload, std::string_view cluster, const EffectiveSettings& bookies);
[[nodiscard]] Facts facts_of(const SegmentStoreModel& model, std::string_view cluster, const EffectiveSettings& settings);
[[nodiscard]] Facts facts_of(const ControllerModel& model, std::string_view cluster, const EffectiveSettings& settings);

}  // namespace pvg::monitoring
