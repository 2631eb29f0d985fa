// pravegagen validate
#include <unistd.h>

#include "cli/input_checks.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "cli/summary.h"
#include "fleet/fleet_review.h"
#include "io/files.h"
#include "io/inputs.h"
#include "io/platform.h"

namespace cli {

namespace {

int validate_inputs(const Arguments& arguments) {
  const Request request = request_of(arguments);
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);

  Inputs old;
  if (arguments.has_list("old")) {
    if (const Failure failure = read_old_inputs(arguments, old)) return io_failure(*failure);
    // Without any previous file, the library would not check the change. Only a new deployment of a fleet has no --old.
    if (old.list.empty() && !arguments.list("old").empty()) old.list.push_back({arguments.list("old").front(), "---\n"});
  }

  const pravegagen::Result result = call("validate", request, inputs.list, old.list);
  if (result.ok() && arguments.has("summary")) print_summary(inputs.list, request);
  const std::string_view form = arguments.value("output");
  if (form != "json" && form != "sarif") {
    print_diagnostics(result, arguments);
    return exit_code(result);
  }
  const std::string_view text = form == "json" ? result.diagnostics_json() : result.diagnostics_sarif();
  if (const Failure failure = write_all(STDOUT_FILENO, text, "<stdout>")) return io_failure(*failure);
  return exit_code(result);
}

int run_validate(const Arguments& arguments) {
  if (arguments.has("fleet")) return review_fleet(arguments, {run_validate, STDERR_FILENO, kSuccess});
  const auto body = [&] { return validate_inputs(arguments); };
  return exit_code_of(body, [&](const std::exception& problem) -> std::optional<int> {
    const auto* rejected = dynamic_cast<const RejectedFile*>(&problem);
    const std::string_view form = arguments.value("output", "text");
    if (rejected == nullptr || form == "text") return std::nullopt;
    const Failure failure = write_all(STDOUT_FILENO, form == "json" ? rejected->json : rejected->sarif, "<stdout>");
    return failure ? io_failure(*failure) : kInvalidInput;
  });
}

}  // namespace

Command validate_command() {
  return {"validate",
          "[FILE|DIR|-]...",
          "Check the custom resources for errors",
          "Check the custom resources with the same rules as render, without printing manifests. The command reports every problem that it "
          "finds, usually with a source location and a suggested fix.\n\n"
          "With --old, also check the change from the previous input. The previous input can be an earlier version of your files, or the "
          "output of 'kubectl get -o yaml' for the custom resources.\n\n"
          "--old also accepts previously rendered manifests, instead of the previous input or in addition to it. The check then sees the "
          "restarts that a new release of pravegagen causes (PVG1926). If the previous files are unreadable or incomplete, the check fails "
          "(PVG1909).\n\n"
          "Changes such as moving long-term storage or editing an immutable field are errors. Removing at least as many bookies as the ack "
          "quorum is also an error (PVG1908); if 'pravegagen apply' will carry out that change, acknowledge it with --accept. A smaller "
          "scale-down and removing a cluster (PVG1906) are only warnings. Use --strict to treat these warnings as errors.\n\n"
          "Exit codes:\n"
          "  0  No errors (warnings count as errors only with --strict)\n"
          "  3  Errors found\n",
          run_options({kSummaryOption, kOldOption, kReviewOption}),
          "  # Fail on warnings as well as errors\n"
          "  pravegagen validate --strict clusters/\n\n"
          "  # Process the diagnostics in a script\n"
          "  pravegagen validate -o json cluster.yaml | jq '.diagnostics[].message'\n\n"
          "  # Check a change against the last commit\n"
          "  git show HEAD:cluster.yaml | pravegagen validate --old - cluster.yaml\n\n"
          "  # Check what a new release changes in the committed manifests\n"
          "  pravegagen validate --old rendered cluster.yaml\n\n"
          "  # Check every changed deployment in a fleet\n"
          "  pravegagen validate --fleet clusters --old main/clusters\n",
          run_validate};
}

}  // namespace cli
