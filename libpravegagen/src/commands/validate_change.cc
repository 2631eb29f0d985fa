// Validates an input, and reports what a plain apply would break in a cluster that runs the previous input.
#include <algorithm>
#include <utility>

#include "commands/finding_reports.h"
#include "plan/plain_apply.h"

namespace pvg {

namespace {

void report_unusable(const Diagnostics& problems, Diagnostics& diagnostics) {
  const Diagnostic& first = problems.all().front();
  diagnostics.add({Code::old_input_unusable,
                   Severity::warning,
                   first.path,
                   first.location,
                   "the old and new manifests are not compared, because the previous input has an error: " + first.message,
                   "run `pravegagen validate` on the previous input to see all of its errors",
                   {},
                   false});
}

void report_findings(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state, const Run& now,
                     Diagnostics& diagnostics) {
  FindingReports reports(sources, options, state, now);
  RolloutInput input;
  input.differences = filled_differences(state.before, state.after);
  std::vector<change::Finding> findings = change_findings(state, now, state.after, input.differences);
  change::Verdict worst = change::Verdict::not_compared;
  for (const change::Finding& finding : findings) worst = std::max(worst, finding.verdict);
  if (!input.differences.empty() && !diagnostics.has_errors()) {
    input.before = state.before;
    input.after = state.after;
    input.clusters = cluster_names(now.program);
    // A change that needs a plan is never applied in another way.
    if (worst < change::Verdict::needs_plan) report_remaining_objects(input, now.platform.tool, diagnostics);
    std::optional<Diagnostic> omitted =
        worst < change::Verdict::prefers_plan ? omitted_by_plain_apply(input, now.platform.tool) : std::nullopt;
    if (omitted) diagnostics.add(std::move(*omitted));
  }
  std::erase_if(findings, [&](const change::Finding& finding) { return reports.accepts(finding); });
  std::vector<Diagnostic> located = reports.locate(findings);
  for (std::size_t i = 0; i < findings.size(); ++i) {
    Diagnostic& diagnostic = located[i];
    if (findings[i].verdict == change::Verdict::data_loss) {
      diagnostic.message.insert(0, "data loss: ");
      diagnostic.hint += "; if you have already migrated the data, or accept losing it, pass --accept " + findings[i].key();
    } else if (findings[i].verdict == change::Verdict::needs_plan) {
      diagnostic.hint += "; to let this check pass for a change that goes through a plan, pass --accept " + findings[i].key();
    }
    diagnostics.add(std::move(diagnostic));
  }
  reports.report_unused(diagnostics);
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
  if (!refuse_blank(sources, new_count, result.diagnostics)) {
    Diagnostics problems;
    const PreviousState state = previous_state(sources, new_count, OldState::resources, now, options, problems);
    if (problems.has_errors()) {
      report_unusable(problems, result.diagnostics);
    } else if (is_comparable) {
      for (const Diagnostic& warning : problems.all()) result.diagnostics.add(warning);
      report_findings(sources, options, state, now, result.diagnostics);
    }
  }
  finalize_diagnostics(options, result.diagnostics);
  return result;
}

}  // namespace pvg
