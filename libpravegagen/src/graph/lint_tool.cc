#include "graph/lint_tool.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "graph/audit_sizes.h"
#include "resources/spec_access.h"
#include "value/diagnostic_at.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kCheck = "L17";
constexpr std::string_view kPartOf = "applyset.kubernetes.io/part-of";
constexpr std::string_view kSubstitute = "kustomize.toolkit.fluxcd.io/substitute";

// Of one object; empty when the tool takes it.
LintFinding finding_in(const Value& object, Tool tool) {
  const std::string text = compact_json(object);
  if (tool == Tool::flux && at(at(object, "metadata"), "annotations").text_at(kSubstitute) != "disabled") {
    const std::string fix = "; add the annotation `" + std::string(kSubstitute) + ": disabled`";
    if (text.find("${") != std::string::npos) {
      return {kCheck, "", "", "the object contains \"${\", which Flux treats as a variable to substitute" + fix};
    }
    if (text.find("$$") != std::string::npos) return {kCheck, "", "", "the object contains \"$$\", which Flux replaces with \"$\"" + fix};
  }
  const bool is_kubectl = is_plain_apply(tool) || tool == Tool::applyset;
  if (is_kubectl && !at(at(object, "metadata"), "labels").text_at(kPartOf).empty()) {
    return {kCheck, "", "metadata.labels[\"" + std::string(kPartOf) + "\"]",
            "`kubectl apply --applyset` sets this label itself and rejects objects that already have it; remove the label"};
  }
  if (is_kubectl && tool != Tool::server_side && !fits_client_side_apply(object)) {
    return {kCheck, "", "",
            "the object is too large for the last-applied-configuration annotation (256 KiB); use `kubectl apply --server-side`"};
  }
  return {};
}

}  // namespace

std::vector<LintFinding> lint_for_tool(const std::vector<Value>& objects, Tool tool) {
  std::vector<LintFinding> out;
  for (const Value& object : objects) {
    LintFinding finding = finding_in(object, tool);
    if (finding.check.empty()) continue;
    finding.object = std::string(object.text_at("kind")) + "/" + std::string(object.find("metadata")->text_at("name"));
    out.push_back(std::move(finding));
  }
  return out;
}

void check_guards(const Platform& platform, const Graph& graph, Diagnostics& diagnostics) {
  const auto has_none = [&](const PruneGuard& guard) { return guard.tool == platform.tool && guard.annotation.empty(); };
  if (std::none_of(kPruneGuards.begin(), kPruneGuards.end(), has_none)) return;
  for (const Node& node : graph.nodes) {
    if (node.role != Role::claim) continue;
    diagnostics.add(diagnostic_at(
        *node.origin, Severity::warning, Code::lost_data, field_path<&PravegaClusterSpec::pravega, &PravegaSpec::longterm_storage>(),
        "if a later render omits the long-term storage PersistentVolumeClaim \"" + kube::metadata(node.object).name +
            "\", `kubectl apply --prune` deletes it and its data; an ApplySet cannot protect an object from pruning",
        "create the PersistentVolumeClaim outside the ApplySet, and set filesystem.persistentVolumeClaim.claimName to its name"));
  }
}

}  // namespace pvg
