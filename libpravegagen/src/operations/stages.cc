#include "operations/stages.h"

namespace pvg {

std::string Blocker::name() const { return code_text(code) + "=" + object; }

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

}  // namespace pvg
