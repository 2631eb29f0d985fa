#include "plan/live_query.h"

#include <algorithm>
#include <utility>

namespace pvg {

std::vector<LiveQuery> live_queries(const std::vector<ComparedObject>& rendered) {
  std::vector<LiveQuery> out;
  for (const ComparedObject& object : rendered) {
    auto query = std::ranges::lower_bound(out, object.namespace_, {}, &LiveQuery::namespace_);
    if (query == out.end() || query->namespace_ != object.namespace_) query = out.insert(query, {object.namespace_, false, {}});
    if (std::ranges::find(kListedKinds, object.kind, &ListedKind::kind) == kListedKinds.end()) {
      query->named.push_back(&object);
    } else {
      query->lists = true;
    }
  }
  return out;
}

void check_first_installation(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& state, Stages& stages,
                              Diagnostics& diagnostics) {
  const auto is_elsewhere = [&](const ComparedObject& object) {
    return !object.namespace_.empty() && std::ranges::find(rendered, object.namespace_, &ComparedObject::namespace_) == rendered.end();
  };
  if (state.empty() || !std::ranges::all_of(state, is_elsewhere)) {
    stages.notes.emplace_back(
        "The cluster has no objects of these custom resources, so this plan is a first installation. If you expected an update, check the "
        "kubectl context and the namespace.");
    return;
  }
  Diagnostic problem;
  problem.code = Code::nothing_to_render;
  problem.message = "the live objects are in namespace " + state.front().namespace_ +
                    ", which the input does not use, so the plan would be a new installation and could overwrite running clusters";
  problem.hint = "read the live objects from the namespace of the custom resources";
  diagnostics.add(std::move(problem));
}

}  // namespace pvg
