#include "operations/stages.h"

#include <algorithm>

namespace pvg {

std::string Blocker::name() const { return accept_key(code, object); }

std::string accepted_note(const std::string& object, const std::string& message) {
  return "You acknowledged this data loss with --accept: " + object + ": " + message + ".";
}

std::string_view risk_text(Risk risk) {
  switch (risk) {
    case Risk::none: return "none";
    case Risk::rolling: return "rolling";
    case Risk::disruptive: return "disruptive";
    case Risk::irreversible: return "irreversible";
    case Risk::data_loss: return "data loss";
    case Risk::forbidden: return "forbidden";
  }
  return {};
}

std::string_view risk_label(Risk risk) {
  if (risk == Risk::none) return "no disruption";
  return risk == Risk::rolling ? "rolling update" : risk_text(risk);
}

std::string impact_label(Risk risk, bool is_irreversible, bool pauses_clients) {
  std::string effect(risk == Risk::none && pauses_clients ? "brief pause" : risk_label(risk));
  if (!is_irreversible || risk >= Risk::irreversible) return effect;
  return risk == Risk::none && !pauses_clients ? "irreversible" : effect + ", irreversible";
}

void Stage::disrupt(std::string reason) {
  risk = std::max(risk, Risk::disruptive);
  if (std::ranges::count(notes, reason) == 0) notes.push_back(std::move(reason));
}

bool Stage::has_irreversible_action() const { return std::ranges::any_of(actions, &Action::is_irreversible); }

std::string Stage::impact() const { return impact_label(risk, has_irreversible_action(), pauses_clients); }

}  // namespace pvg
