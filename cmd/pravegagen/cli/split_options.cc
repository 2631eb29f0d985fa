#include "cli/split_options.h"

#include <boost/program_options.hpp>

#include "cli/options.h"

namespace cli {

std::vector<GivenOption> split_options(const Command& command, const std::vector<std::string>& words) {
  namespace po = boost::program_options;
  po::options_description description;
  for (const OptionRow& row : command.options) {
    std::string names(row.name);
    if (!row.short_name.empty()) names.append(",").append(row.short_name);
    if (row.value_name.empty()) {
      description.add_options()(names.c_str(), "");
    } else {
      description.add_options()(names.c_str(), po::value<std::string>(), "");
    }
  }
  constexpr int kStyle = po::command_line_style::unix_style & ~po::command_line_style::allow_guessing;
  try {
    const po::parsed_options parsed = po::command_line_parser(words).options(description).style(kStyle).run();
    std::vector<GivenOption> given;
    for (const po::option& option : parsed.options) {
      // Boost reads --=x as the operand x.
      if (option.string_key.empty() && option.value != option.original_tokens) reject_unknown_option(command, option.original_tokens.at(0));
      given.push_back({option.string_key, option.value.empty() ? "" : option.value.front()});
    }
    return given;
  } catch (const po::unknown_option& problem) {
    reject_unknown_option(command, problem.get_option_name());
  } catch (const po::error& problem) {
    throw UsageError(problem.what());
  }
}

}  // namespace cli
