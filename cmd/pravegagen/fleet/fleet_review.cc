#include "fleet/fleet_review.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "effective/claims.h"
#include "fleet/fleet_claims.h"
#include "fleet/fleet_programs.h"
#include "io/files.h"
#include "io/inputs.h"

namespace cli {

const OptionRow kReviewOption = {"fleet", "", "DIR", "",
                                 "Run the command for each deployment in DIR. DIR has the same layout as for 'render --fleet'. With this "
                                 "option, --old names the previous version of DIR"};

namespace {

struct Side {
  std::string folder;
  Fleet fleet;
};

const FleetProgram* program_of(const Side& side, const std::string& name) {
  const std::vector<FleetProgram>& programs = side.fleet.programs;
  const auto found =
      std::lower_bound(programs.begin(), programs.end(), name, [](const FleetProgram& one, const std::string& n) { return one.name < n; });
  return found == programs.end() || found->name != name ? nullptr : &*found;
}

std::vector<std::string> paths(const Side& side, const FleetProgram& program) {
  std::vector<std::string> out;
  for (const std::string& file : program.files) out.push_back(side.folder + "/" + file);
  return out;
}

Failure compare(const Side& old, const FleetProgram& before, const Side& now, const FleetProgram& program, bool& is_same) {
  is_same = before.files == program.files && before.settings == program.settings;
  for (std::size_t i = 0; is_same && i < program.files.size(); ++i) {
    std::string was;
    std::string is;
    if (Failure failure = read_file(old.folder + "/" + program.files[i], PVG_INPUT_SIZE_LIMIT, was)) return failure;
    if (Failure failure = read_file(now.folder + "/" + program.files[i], PVG_INPUT_SIZE_LIMIT, is)) return failure;
    is_same = was == is;
  }
  return std::nullopt;
}

Arguments arguments_of(const Arguments& given, const Side& old, const FleetProgram* before, const Side& now, const FleetProgram& program) {
  Arguments out = given;
  out.options.erase("fleet");
  out.operands = paths(now, program);
  std::vector<std::string>& settings = out.lists["set"];
  settings.insert(settings.end(), program.settings.begin(), program.settings.end());
  if (!given.has("old")) return out;
  out.lists["old"] = before == nullptr ? std::vector<std::string>() : paths(old, *before);
  std::vector<std::string>& old_settings = out.lists["old-set"];
  if (before != nullptr) old_settings.insert(old_settings.end(), before->settings.begin(), before->settings.end());
  if (before == nullptr) old_settings.clear();
  return out;
}

// The facts about a deployment that only a rendering shows.
struct Survey {
  std::vector<RecordedClaim> claims;
  bool has_own_overlays = false;  // An overlay can import any file, so equal input files do not prove that nothing has changed.
};

// The command itself reports the errors of the deployment.
Survey survey(const Arguments& arguments) {
  Survey out;
  Inputs inputs;
  if (read_inputs(arguments, inputs)) return out;
  Request request = request_of(arguments);
  request.options.claims = true;
  request.options.strict = false;
  request.options.overlay = [&out, apply = request.options.overlay](const std::string& objects, const auto& overlays, std::string& answer) {
    out.has_own_overlays = std::ranges::any_of(overlays, [](const pvg::Overlay& overlay) { return !overlay.config.empty(); });
    return apply(objects, overlays, answer);
  };
  out.claims = recorded_claims(call("render", request, inputs.list));
  return out;
}

using ClusterNames = std::set<std::string>;

ClusterNames cluster_names(const Survey& survey) {
  ClusterNames out;
  for (const RecordedClaim& claim : survey.claims) {
    if (claim.kind == claim_kind_text(pvg::ClaimKind::name)) out.insert(claim.what);
  }
  return out;
}

// A deployment whose files are renamed still updates the same clusters, so their names find its previous version.
std::map<ClusterNames, const FleetProgram*> removed_programs(const Arguments& arguments, const Side& old, const Side& now) {
  std::map<ClusterNames, const FleetProgram*> out;
  for (const FleetProgram& program : old.fleet.programs) {
    if (program_of(now, program.name) != nullptr) continue;
    out.emplace(cluster_names(survey(arguments_of(arguments, old, nullptr, old, program))), &program);
  }
  out.erase(ClusterNames());
  return out;
}

int report_conflicts(const std::vector<FleetProgram>& programs, const std::vector<Survey>& surveys, bool is_strict) {
  FleetClaims claims(programs.size());
  for (std::size_t i = 0; i < programs.size(); ++i) claims.set(i, surveys[i].claims);
  int code = kSuccess;
  for (const FleetClaims::Collision& collision : claims.collisions([&](std::size_t i) { return surveys[i].claims; }, programs, is_strict)) {
    print_messages(collision.message);
    if (collision.is_error) code = kInvalidInput;
  }
  return code;
}

}  // namespace

int review_fleet(const Arguments& arguments, const Review& review) {
  if (!arguments.operands.empty()) throw UsageError("--fleet cannot be combined with other input files");
  static_cast<void>(request_of(arguments));  // It rejects the flags that --fleet does not support.
  if (arguments.value("output", "text") != "text") throw UsageError("--fleet supports only text output");
  if (arguments.has("live") || arguments.has("from-cluster") || arguments.value("old") == "-")
    throw UsageError("--fleet can compare only with a directory: use --old=DIR instead of --live, --from-cluster or standard input");
  Side now{std::string(arguments.value("fleet")), {}};
  Side old{std::string(arguments.value("old")), {}};
  if (const int code = open_fleet(now.folder, "", now.fleet); code != kSuccess) return code;
  // It may have been empty.
  if (arguments.has("old")) {
    if (const Failure failure = find_fleet(old.folder, "", old.fleet)) return io_failure(*failure);
    for (const std::string& text : old.fleet.problems) print_messages(text);
  }
  int worst = now.fleet.problems.empty() ? kSuccess : kInvalidInput;
  std::size_t same = 0;
  std::vector<Survey> surveys;
  const std::map<ClusterNames, const FleetProgram*> removed = removed_programs(arguments, old, now);
  std::set<const FleetProgram*> continued;
  for (const FleetProgram& program : now.fleet.programs) {
    const FleetProgram* before = program_of(old, program.name);
    surveys.push_back(survey(arguments_of(arguments, old, nullptr, now, program)));
    bool is_same = false;
    if (before != nullptr && !surveys.back().has_own_overlays && !arguments.has("old-mode")) {
      if (const Failure failure = compare(old, *before, now, program, is_same)) return io_failure(*failure);
    }
    if (is_same) {
      ++same;
      continue;
    }
    std::string title = "== " + program.name;
    if (arguments.has("old") && before == nullptr) {
      const auto renamed = removed.find(cluster_names(surveys.back()));
      if (renamed != removed.end()) {
        before = renamed->second;
        continued.insert(before);
      }
      title += before == nullptr ? " (new)" : " (new, compared with " + before->name + ")";
    }
    title += "\n";
    if (const Failure failure = write_all(review.descriptor, title, "<stdout>")) return io_failure(*failure);
    worst = std::max(worst, review.run(arguments_of(arguments, old, before, now, program)));
  }
  worst = std::max(worst, report_conflicts(now.fleet.programs, surveys, arguments.has("strict")));
  const std::size_t count = now.fleet.programs.size();
  std::string summary = std::to_string(count) + (count == 1 ? " deployment" : " deployments");
  if (arguments.has("old")) summary += ", " + std::to_string(same) + " unchanged";
  for (const FleetProgram& program : old.fleet.programs) {
    if (program_of(now, program.name) != nullptr) continue;
    summary += "\n  removed: " + program.name;
    summary +=
        continued.contains(&program)
            ? " (a new deployment has the same clusters; make sure that your GitOps tool does not prune them)"
            : " (its clusters either keep running or are pruned, which can delete their data; uninstall them with 'pravegagen teardown')";
    worst = std::max<int>(worst, review.gone);
  }
  print_note(summary);
  return worst;
}

}  // namespace cli
