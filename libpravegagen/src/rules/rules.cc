#include "rules/rules.h"

#include <algorithm>
#include <span>

#include "rules/rule_tools.h"

namespace pvg {

namespace {

using rules::Modes;

#define PVG_RULE(name, modes, server) {rules::name, Modes::modes, server},
constexpr rules::Rule<PravegaClusterSpec> kPravegaRules[] = {
#include "rules/pravega.def"
};
constexpr rules::Rule<BookkeeperClusterSpec> kBookkeeperRules[] = {
#include "rules/bookkeeper.def"
};
constexpr rules::Rule<ZookeeperClusterSpec> kZookeeperRules[] = {
#include "rules/zookeeper.def"
};
#undef PVG_RULE

std::span<const rules::Rule<PravegaClusterSpec>> list(const PravegaClusterSpec* /*kind*/) { return kPravegaRules; }
std::span<const rules::Rule<BookkeeperClusterSpec>> list(const BookkeeperClusterSpec* /*kind*/) { return kBookkeeperRules; }
std::span<const rules::Rule<ZookeeperClusterSpec>> list(const ZookeeperClusterSpec* /*kind*/) { return kZookeeperRules; }

bool applies(Modes modes, Mode mode) {
  if (modes == Modes::operators || modes == Modes::admission) return mode == Mode::operators;
  return modes == Modes::both || mode == Mode::hardened;
}

// Calls the action with each rule of the mode.
template <typename Spec, typename Action>
void for_rules(Mode mode, Action action) {
  for (const rules::Rule<Spec>& rule : list(static_cast<const Spec*>(nullptr))) {
    if (applies(rule.modes, mode)) action(rule);
  }
}

// Calls the action with each resource of the program and its kind's spec.
template <typename Action>
void for_resources(const Program& program, Action action) {
  for (const PravegaResource& resource : program.pravega) action(resource);
  for (const BookkeeperResource& resource : program.bookkeeper) action(resource);
  for (const ZookeeperResource& resource : program.zookeeper) action(resource);
}

template <typename Spec>
std::vector<CelRule> rules_of() {
  std::vector<const ServerCheck*> checks;
  std::vector<CelRule> out;
  for_rules<Spec>(Mode::hardened, [&](const rules::Rule<Spec>& rule) {
    if (rule.server == nullptr || std::find(checks.begin(), checks.end(), rule.server) != checks.end()) return;
    checks.push_back(rule.server);
    out.insert(out.end(), rule.server->rules.begin(), rule.server->rules.end());
  });
  return out;
}

}  // namespace

void check_rules(const Program& program, const std::vector<Source>& sources, Mode mode, UnknownFields unknown_fields,
                 Diagnostics& diagnostics, const RuleContext& about) {
  for_resources(program, [&]<typename Spec>(const Resource<Spec>& resource) {
    const Document& document = *resource.document;
    DecodeContext context(document, sources[document.source], mode, unknown_fields, diagnostics, {}, about.one_node);
    const bool is_admitted = about.runs || !document.renames.empty();
    for_rules<Spec>(mode, [&](const rules::Rule<Spec>& rule) {
      const bool is_skipped = (is_admitted && rule.modes == Modes::admission) || (about.runs && rule.modes == Modes::new_hardened);
      if (!is_skipped) rule.check(resource, context);
    });
  });
}

std::vector<CelRule> server_rules(const KnownKind& known) {
  if (known.spec == kPravegaCluster.spec) return rules_of<PravegaClusterSpec>();
  if (known.spec == kBookkeeperCluster.spec) return rules_of<BookkeeperClusterSpec>();
  if (known.spec == kZookeeperCluster.spec) return rules_of<ZookeeperClusterSpec>();
  return {};
}

}  // namespace pvg
