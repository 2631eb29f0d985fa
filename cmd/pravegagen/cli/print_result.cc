#include "cli/print_result.h"

#include <unistd.h>

#include <string>

#include "cli/colored_lines.h"
#include "cli/messages.h"
#include "cli/request.h"
#include "io/files.h"
#include "io/inputs.h"

namespace cli {

namespace {

int print(const pravegagen::Result& result, const Arguments& arguments, bool colored) {
  print_diagnostics(result, arguments);
  if (!result.ok()) return exit_code(result);
  const std::string lines = colored ? colored_lines(result.output()) : std::string();
  if (const Failure failure = write_all(STDOUT_FILENO, colored ? lines : result.output(), "<stdout>")) return io_failure(*failure);
  return result.finding_count() == 0 ? kSuccess : kDifferences;
}

}  // namespace

int print_result(const pravegagen::Result& result, const Arguments& arguments) { return print(result, arguments, false); }

int print_colored(const pravegagen::Result& result, const Arguments& arguments) {
  return print(result, arguments, arguments.value("output", "text") == "text" && wants_color(arguments, STDOUT_FILENO));
}

int print_action(const Arguments& arguments, std::string_view action) {
  return print_action(arguments, action, request_of(arguments, action));
}

int print_action(const Arguments& arguments, std::string_view action, const Request& request) {
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  return print_result(call(action, request, inputs.list), arguments);
}

}  // namespace cli
