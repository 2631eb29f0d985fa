// The files of a Helm chart whose templates give the objects of a run, with values for what can be changed in them by itself.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "bundle/chart_values.h"
#include "bundle/variant.h"

namespace pvg {

struct ChartFacts {
  std::string name;                             // of the chart
  std::string app_version;                      // of Pravega; may be empty
  std::string kubernetes;                       // the oldest server: "1.25"
  std::string shared;                           // What all releases would share, such as "external DNS names"; may be empty.
  PolicyState policies = PolicyState::if_null;  // The state of the input.
  std::set<std::string> restarted_together;     // The StatefulSets whose update from pods without the agent needs a plan.
};

[[nodiscard]] std::vector<BundleFile> chart_files(const ChartContent& content, const ChartFacts& facts);

}  // namespace pvg
