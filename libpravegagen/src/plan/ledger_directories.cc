#include "plan/ledger_directories.h"

#include <algorithm>
#include <utility>

#include "catalog/bookie_directories.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/live_claims.h"

namespace pvg {

namespace {

constexpr std::string_view kAllowExpansion = "BK_allowStorageExpansion";

bool is_bookie_config(const ComparedObject* object) {
  return object->kind == "ConfigMap" && object->node->component == Component::bookie && object->node->role == Role::config_map;
}

const ComparedObject* bookie_config(const Group& group, const RolloutState& state) {
  const auto& objects = state.made_of.at(group.origin);
  const auto found = std::ranges::find_if(objects, is_bookie_config);
  return found == objects.end() ? nullptr : *found;
}

std::string_view ledger_directories(const ComparedObject& config) {
  const Value& directories = at(config.tree, {"data", "BK_ledgerDirectories"});
  return directories.is_null() ? kLedgerDirectories.default_path : std::string_view(directories.string());
}

}  // namespace

// A plain apply can have updated the ConfigMap already, so the volumes count too.
bool adds_ledger_directories(const Group& group, const RolloutState& state) {
  const auto adds_volume = [&](const Change& change) { return adds_ledger_volume(change.before, *change.after, state.live); };
  return (group.component == Component::bookie && std::ranges::any_of(group.workloads, adds_volume)) ||
         std::ranges::any_of(group.supports, [](const Change& change) {
           return change.before != nullptr && is_bookie_config(change.after) &&
                  ledger_directories(*change.before) != ledger_directories(*change.after);
         });
}

bool continues_expansion(const Group& group, const RolloutState& state) {
  const auto allows = [](const ComparedObject* config) {
    return config != nullptr && at(config->tree, "data").text_at(kAllowExpansion) == "true";
  };
  return std::ranges::any_of(group.supports, [&](const Change& change) {
    return is_bookie_config(change.after) && allows(state.live.find(*change.after)) && !allows(change.after);
  });
}

void allow_expansion(const Group& group, const RolloutState& state, Stage& stage) {
  const ComparedObject* config = bookie_config(group, state);
  if (config == nullptr) return;
  stage.notes.emplace_back(
      "BK_allowStorageExpansion is enabled temporarily, so that the bookies accept their new ledger directories when they restart.");
  Value manifest = config->tree;
  if (Value* data = manifest.find("data")) data->set(kAllowExpansion, "true");
  const auto update = std::ranges::find_if(stage.actions, [&](const Action& one) { return one.object.title() == title_of(*config); });
  (update == stage.actions.end() ? stage.actions.emplace_back() : *update) = steps::change(*config, std::move(manifest));
}

void forbid_expansion(const Group& group, RolloutState& state) {
  const ComparedObject* config = bookie_config(group, state);
  if (config == nullptr) return;
  Stage& stage = state.out.stages.emplace_back();
  stage.title = "Remove the temporary BK_allowStorageExpansion setting from " + group_title(group.component, *group.origin);
  stage.component = component_text(Component::bookie);
  stage.actions = {steps::change(*config, config->tree)};
}

}  // namespace pvg
