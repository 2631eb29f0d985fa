#include "reconcile/approval.h"

#include <algorithm>
#include <utility>

#include "model/checksum.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

// Returns a number for each harmful effect. These numbers only fall while the plan runs, and a repair does not change them.
Value approval_scope(const Plan& plan, std::string_view rendered_digest) {
  Value out;
  const auto raise = [&](const std::string& effect, std::int64_t amount) {
    const std::string key = checksum(concat({rendered_digest, effect})).substr(0, 12);
    if (amount > integer_at(out, {key})) out.set(key, amount);
  };
  for (const Stage& stage : plan.stages.stages) raise(stage.component, static_cast<std::int64_t>(stage.risk));
  for (const ObjectDifference& difference : plan.differences) {
    const std::string title = title_of(difference.object);
    const bool is_service = difference.object.kind == "Service";
    if (!is_service && !is_workload(difference.object)) continue;
    if (difference.kind == ChangeKind::removed) raise(title, 1);
    for (const FieldChange& field : difference.fields) {
      if (field.path.starts_with(is_service ? "spec" : "spec.template")) raise(title + field.path, 1);
      const std::int64_t count = desired_replicas(difference.object.tree);
      if (field.path == "spec.replicas" && field.after.kind() == Kind::integer && count > field.after.integer())
        raise(title + field.path, count);
    }
  }
  return out;
}

std::string differing_object(const ObjectDifference& difference) {
  constexpr std::size_t kMostFields = 3;
  std::string details = difference.kind == ChangeKind::added     ? "missing"
                        : difference.kind == ChangeKind::removed ? "no longer rendered"
                                                                 : "";
  for (std::size_t i = 0; i < std::min(kMostFields, difference.fields.size()); ++i)
    details += (i == 0 ? "" : ", ") + difference.fields[i].path;
  return concat({title_of(difference.object), " (", details, difference.fields.size() > kMostFields ? " and more)" : ")"});
}

}  // namespace

std::string missing_approval(const Plan& plan, std::string_view rendered_digest, const std::vector<std::string>& given, Value& record) {
  std::vector<std::string> stages;
  for (const Stage& stage : plan.stages.stages) {
    if (stage.risk != Risk::none) stages.push_back(concat({stage.title, " [", stage.impact(), "]"}));
  }
  if (stages.empty()) return {};
  Value scope = approval_scope(plan, rendered_digest);
  const std::string used(record.text_at("digest"));
  bool is_covered = std::ranges::count(given, used) > 0;
  for (const Member& effect : members(scope))
    is_covered = is_covered && effect.value.integer() <= integer_at(record, {"scope", effect.key});
  if (is_covered) return {};
  // The previous approval is part of the digest, so the same change needs a new approval when it happens again.
  const std::string digest = checksum(used + compact_json(scope));
  if (std::ranges::count(given, digest) > 0) {
    record = Value::map({{"digest", digest}, {"scope", std::move(scope)}});
    return {};
  }
  std::string objects;
  for (const ObjectDifference& difference : plan.differences) objects += (objects.empty() ? ": " : "; ") + differing_object(difference);
  return concat(
      {"No spec has changed, but the cluster differs from the rendered objects, for example after a manual change or an operator upgrade",
       objects, ". These stages need approval: ", join(stages, "; "),
       ". To start them, set the annotation pravegagen.io/approve=", digest});
}

}  // namespace pvg::reconcile
