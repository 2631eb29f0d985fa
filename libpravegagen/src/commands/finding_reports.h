// Turns the findings of the change rules into diagnostics that point to the input.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "commands/previous_state.h"
#include "operations/acceptance.h"

namespace pvg {

class FindingReports {
 public:
  FindingReports(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state, const Run& now);

  // Returns one diagnostic for each finding, with the severity that it has for a plain apply. Each points to the field whose change
  // causes the finding. A live state has no fields to compare, so there it points to the field that usually causes the finding.
  [[nodiscard]] std::vector<Diagnostic> locate(const std::vector<change::Finding>& findings) const;

  // Returns whether --accept names the finding. Only errors that a user can take responsibility for can be accepted.
  bool accepts(const change::Finding& finding);
  bool accepts(const std::string& key, std::string_view namespace_ = {});
  [[nodiscard]] const SharedNames& shared_names() const { return shared_names_; }
  [[nodiscard]] bool has_matched(const std::string& key) const { return !unused_.contains(key); }
  // Warns about each --accept value that has not matched, and rejects an ambiguous one.
  void report_unused(Diagnostics& diagnostics) const;

 private:
  const std::vector<Source>& sources_;
  const CompileOptions& options_;
  const PreviousState& state_;
  const Run& now_;
  std::set<std::string> unused_;
  SharedNames shared_names_;
};

// Adds a warning for each change that a plan would reject. This is for the commands that show differences and do not judge them.
void warn_of_unsafe_changes(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state, const Run& now,
                            const std::vector<ObjectDifference>& differences, Diagnostics& diagnostics);

}  // namespace pvg
