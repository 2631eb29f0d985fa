// Validates an input, and reports what a plain apply would break in a cluster that runs the previous input.
#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "commands/default_zookeeper.h"
#include "commands/finding_reports.h"
#include "commands/previous_manifests.h"
#include "compare/workload_change.h"
#include "operations/steps.h"
#include "plan/plain_apply.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// An unreadable input names no resource, so the code alone is the value for --accept.
std::string unusable_key() { return code_text(Code::old_input_unusable); }

void report_unusable(const Diagnostics& problems, Diagnostics& diagnostics) {
  const Diagnostic& first = *std::ranges::find(problems.all(), Severity::error, &Diagnostic::severity);
  diagnostics.add({Code::old_input_unusable,
                   Severity::error,
                   first.path,
                   first.location,
                   "the change cannot be checked, because the previous input has an error: " + first.message,
                   "run `pravegagen validate` on the previous input to see all of its errors; for a rendered chart or kustomization, pass "
                   "the output of `helm template` or `kustomize build`; if this change repairs the previous input, compare both versions "
                   "yourself and pass --accept " +
                       unusable_key(),
                   {},
                   false});
}

// The other commands only warn about a part of the previous input that they cannot compare. Returns the options without a used --accept.
CompileOptions report_gaps(const Diagnostics& warnings, const CompileOptions& options, Diagnostics& diagnostics) {
  CompileOptions remaining = options;
  for (Diagnostic warning : warnings.all()) {
    if (warning.code == Code::old_input_unusable) {
      std::erase(remaining.accepted, unusable_key());
      if (remaining.accepted != options.accepted) continue;
      warning.severity = Severity::error;
      warning.hint += "; or compare both versions yourself and pass --accept " + unusable_key();
    }
    diagnostics.add(std::move(warning));
  }
  return remaining;
}

// Replaces each previous file that has an error with the new file of the same name, or else with an empty one. The other files can then
// still be compared. Returns whether a file was replaced.
bool replace_faulty_files(const Diagnostics& problems, std::size_t new_count, std::vector<Source>& sources) {
  const std::span<const Source> input(sources.data(), new_count);
  bool is_replaced = false;
  for (const Diagnostic& problem : problems.all()) {
    if (problem.severity != Severity::error || !problem.location || problem.location->source < new_count) continue;
    Source& faulty = sources[problem.location->source];
    const auto same = std::ranges::find(input, file_name(faulty), file_name);
    const Source replacement = same == input.end() ? Source{faulty.name, "---\n"} : *same;
    is_replaced = is_replaced || faulty.text != replacement.text;
    faulty = replacement;
  }
  return is_replaced;
}

bool changes_pods(const ObjectDifference& difference) {
  return difference.kind == ChangeKind::changed && is_workload(difference.object) && changes_field(difference, "spec.template");
}

// A user expects the restarts that an edit of the input causes. With a previous input, only the other restarts are therefore reported.
void report_restarts(const PreviousState& state, const std::vector<ObjectDifference>& differences, Diagnostics& diagnostics) {
  const ObjectIndex before(state.before);
  const ObjectIndex after(state.after);
  const ObjectIndex recompiled(state.recompiled);
  std::map<ClusterName, std::vector<const ComparedObject*>> restarted;
  for (const ObjectDifference& difference : differences) {
    const ComparedObject* manifest = changes_pods(difference) ? before.find(difference.object) : nullptr;
    if (manifest == nullptr || manifest->node != nullptr) continue;
    const ComparedObject* unedited = recompiled.find(*manifest);
    if (unedited != nullptr && std::ranges::none_of(filled_differences({*manifest}, {*unedited}), changes_pods)) continue;
    const ComparedObject* workload = after.find(*manifest);
    restarted[cluster_of(*workload)].push_back(workload);
  }
  for (const auto& [cluster, workloads] : restarted) {
    std::vector<std::string> titles;
    for (const ComparedObject* workload : workloads) titles.push_back(title_of(*workload));
    const std::string_view cause = state.recompiled.empty() ? "the pod template differs from the previous manifests"
                                                            : "this release or its flags render the previous input differently";
    diagnostics.add(diagnostic_at(*workloads.front()->node->origin, Severity::warning, Code::restarted_pods, {"metadata", "name"},
                                  concat({"the pods of ", join(titles, ", "), " restart, because ", cause}),
                                  "review the change with `pravegagen diff` and `pravegagen plan`, using the same --old"));
  }
}

void report_findings(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state, const Run& now,
                     Diagnostics& diagnostics) {
  FindingReports reports(sources, options, state, now);
  RolloutInput input;
  input.differences = filled_differences(state.before, state.after);
  std::vector<change::Finding> findings = change_findings(state, now, state.after, input.differences);
  report_restarts(state, input.differences, diagnostics);
  change::Verdict worst = change::Verdict::not_compared;
  std::set<ClusterName> with_plan_advice;
  for (const change::Finding& finding : findings) {
    if (finding.code == Code::closed_to_clients) continue;  // Its cure is a field, so the change can still be a plain apply.
    worst = std::max(worst, finding.verdict);
    const bool explains_steps = finding.verdict >= change::Verdict::prefers_plan && finding.code != Code::long_pause;
    if (explains_steps) with_plan_advice.insert(finding.cluster);
  }
  // An accepted finding means that the change goes through a plan.
  const bool has_plan = std::erase_if(findings, [&](const change::Finding& finding) { return reports.accepts(finding); }) > 0;
  const auto prevents_plan = [](const change::Finding& one) {
    return one.verdict >= change::Verdict::data_loss && one.code != Code::closed_to_clients;
  };
  if (!input.differences.empty() && !diagnostics.has_errors() && !has_plan && std::ranges::none_of(findings, prevents_plan)) {
    input.before = state.before;
    input.after = state.after;
    input.clusters = cluster_names(now.program);
    if (worst < change::Verdict::needs_plan) report_remaining_objects(input, now.platform.tool, diagnostics);
    report_omitted_steps(input, now.platform.tool, with_plan_advice, diagnostics);
  }
  std::vector<Diagnostic> located = reports.locate(findings);
  for (std::size_t i = 0; i < findings.size(); ++i) {
    Diagnostic& diagnostic = located[i];
    const std::string key = reports.shared_names().unique(findings[i].key(), findings[i].cluster.namespace_);
    if (findings[i].code == Code::old_input_unusable) {
      diagnostic.hint += "; or compare both versions yourself and pass --accept " + key;
    } else if (findings[i].verdict == change::Verdict::data_loss) {
      diagnostic.message.insert(0, "data loss: ");
      diagnostic.hint += concat({"; if ", accept_condition(findings[i].code), ", pass --accept ", key});
    } else if (findings[i].verdict == change::Verdict::needs_plan) {
      diagnostic.hint += "; to let this check pass for a change that goes through a plan, pass --accept " + key;
    }
    diagnostics.add(std::move(diagnostic));
  }
  reports.report_unused(diagnostics);
}

// An error in one previous file must not hide the findings of the others.
void report_readable_files(std::vector<Source> sources, std::size_t new_count, CompileOptions options, const Run& now, Diagnostics problems,
                           Diagnostics& diagnostics) {
  std::erase(options.accepted, unusable_key());
  // Syntax errors hide the errors of the schema, which hide those of the rendered objects.
  constexpr int kAttempts = 3;
  for (int attempt = 0; attempt < kAttempts && replace_faulty_files(problems, new_count, sources); ++attempt) {
    problems = Diagnostics();
    const PreviousState state = previous_state(sources, new_count, OldState::resources, now, options, problems);
    if (!problems.has_errors()) return report_findings(sources, options, state, now, diagnostics);
  }
}

}  // namespace

CompileResult validate_change(const std::vector<Source>& sources, std::size_t new_count, const CompileOptions& options) {
  CompileResult result;
  Run now = compile({sources, options, result.diagnostics}, 0, new_count);
  result.objects = rendered_objects(now.graph);
  bool is_comparable = !result.diagnostics.has_errors();
  if (!is_comparable) {
    // One run reports both the errors of the input and its unsafe changes.
    Diagnostics known;
    const Compilation again{sources, options, known};
    is_comparable = compile_despite_rules(decode(parse(again, 0, new_count), again), again, now);
  }
  PreviousState state;
  if (!refuse_blank(sources, new_count, result.diagnostics)) {
    Diagnostics problems;
    state = previous_state(sources, new_count, OldState::resources, now, options, problems);
    if (problems.has_errors()) {
      if (std::ranges::count(options.accepted, unusable_key()) == 0) report_unusable(problems, result.diagnostics);
      if (is_comparable) report_readable_files(sources, new_count, options, now, std::move(problems), result.diagnostics);
    } else if (is_comparable) {
      report_findings(sources, report_gaps(problems, options, result.diagnostics), state, now, result.diagnostics);
    }
  }
  finalize_diagnostics(options, result.diagnostics);
  warn_of_hidden_switch(assumed_images(state), result.diagnostics);
  return result;
}

}  // namespace pvg
