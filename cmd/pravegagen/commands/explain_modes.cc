// pravegagen explain-modes
#include "cli/print_fact.h"
#include "cli/request.h"

namespace cli {

namespace {

int run_explain_modes(const Arguments& arguments) { return print_fact(call("explain_modes", request_of(arguments, "explain_modes"))); }

}  // namespace

Command explain_modes_command() {
  return {"explain-modes",
          "",
          "List the differences between hardened mode and operator mode",
          "List the differences between hardened mode (the default) and operator mode. Each entry shows the affected objects, the "
          "behavior in hardened mode, and the reason for it.\n",
          {},
          "  pravegagen explain-modes | less\n",
          run_explain_modes};
}

}  // namespace cli
