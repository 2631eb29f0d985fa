#include "cli/summary.h"

#include <string>

#include "cli/messages.h"
#include "cli/request.h"

namespace cli {

const OptionRow kSummaryOption = {"summary", "", "", "", "Also print the required CPU, memory, nodes and storage to standard error"};

void print_summary(const std::vector<pravegagen::Input>& inputs, Request request) {
  request.format = PVG_FORMAT_TEXT;
  const pravegagen::Result result = call("summarize", request, inputs);
  print_messages("pravegagen: this deployment requires:\n" + std::string(result.output()));
}

}  // namespace cli
