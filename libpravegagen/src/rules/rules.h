// Rules about one resource, beyond single fields: what the operators' admission checks and the API server refuse, what
// makes the generators crash, and what the operators change or ignore without a word. They look at the resource as the
// user wrote it, before defaulting. Rules between resources are elsewhere.
#pragma once

#include <vector>

#include "program/kinds.h"
#include "resources/resource.h"
#include "rules/cel_rules.h"
#include "schema/context.h"
#include "text/diagnostic.h"
#include "text/source.h"

namespace pvg {

// Of a whole run, which none of its resources says.
struct RuleContext {
  bool runs = false;      // whether the operators would take the resources is no question
  bool one_node = false;  // so nothing is said of copies
};

// Every rule runs, and everything found is reported.
void check_rules(const Program& program, const std::vector<Source>& sources, Mode mode, UnknownFields unknown_fields,
                 Diagnostics& diagnostics, const RuleContext& about = {});

// What the rules of a kind come to on a server, in the order of the lists, each once. Empty for what is no resource.
[[nodiscard]] std::vector<CelRule> server_rules(const KnownKind& known);

}  // namespace pvg
