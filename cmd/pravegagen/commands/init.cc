// pravegagen init
#include <unistd.h>

#include <string>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/print_fact.h"
#include "cli/summary.h"
#include "io/files.h"

namespace cli {

namespace {

std::string read_line() {
  std::string line;
  for (char c = 0; read(STDIN_FILENO, &c, 1) == 1 && c != '\n';) line += c;
  return line;
}

// Asks until the answer is one of the choices, or none, which is the first of them. An end of the input is no answer either.
std::string answer_to(const std::string& question, const OptionRow& row) {
  const std::string choices =
      row.choices.empty() ? "" : " (" + spoken_choices(row) + ") [" + row.choices.substr(0, row.choices.find('|')) + "]";
  while (true) {
    print_messages(question + choices + ": ");
    const std::string answer = read_line();
    if (answer.empty() || takes(row, answer)) return answer;
  }
}

// At a terminal, of whoever gave no flag.
Arguments with_answers(Arguments arguments) {
  const bool is_asked = arguments.options.empty() && is_terminal(STDIN_FILENO) && is_terminal(STDERR_FILENO);
  if (!is_asked) return arguments;
  const auto ask = [&](const std::string& question, const OptionRow& row) {
    if (const std::string answer = answer_to(question, row); !answer.empty()) arguments.options.emplace(row.name, answer);
  };
  ask("Deployment size", library_option("size"));
  ask("Long-term storage type", library_option("storage"));
  if (arguments.value("size", "laptop") != "laptop") {
    ask("Availability zones (three or more, such as a,b,c) [none]", library_option("zones"));
  }
  return arguments;
}

int run_init(const Arguments& given) {
  const Arguments arguments = with_answers(given);
  const pravegagen::Result file = call("starter", request_of(arguments));
  if (const int code = print_fact(file); code != kSuccess) return code;
  print_summary({{"<init>", file.output()}}, {});
  return kSuccess;
}

}  // namespace

Command init_command() {
  return {"init",
          "",
          "Generate a starter configuration",
          "Print a commented starter configuration with a RenderConfig, a ZookeeperCluster, a BookkeeperCluster and a PravegaCluster. "
          "With --only=zookeeper, it contains only the first two. "
          "The CPU, memory, nodes and storage that it requires are printed to standard error.\n\n"
          "Before you deploy the file, complete any values marked \"FILL IN\". A placeholder for the storage location is an error.\n\n"
          "If you run this command in a terminal without options, it prompts for each setting. Press Enter to accept the default.\n",
          {},
          "  pravegagen init > cluster.yaml\n"
          "  pravegagen init --size=small --storage=s3 -n streams > cluster.yaml\n"
          "  pravegagen init --size=production --zones=eu-1a,eu-1b,eu-1c > cluster.yaml\n"
          "  pravegagen init --only=zookeeper --size=small > zookeeper.yaml\n",
          run_init};
}

}  // namespace cli
