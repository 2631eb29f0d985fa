// Rejects input files that the library would accept but that indicate a mistake on the command line.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "cli/options.h"

namespace cli {

// The diagnostic about a rejected file, in each output format of `validate`.
class RejectedFile : public InvalidInput {
 public:
  RejectedFile(const std::string& text, std::string as_json, std::string as_sarif)
      : InvalidInput(text), json(std::move(as_json)), sarif(std::move(as_sarif)) {}

  std::string json;
  std::string sarif;
};

// Throws RejectedFile if the text is blank, which usually means that the command that wrote it failed.
void require_content(std::string_view name, std::string_view text);

// Throws RejectedFile if the text contains no RenderConfig. Syntax errors are left for the library to report.
void require_render_config(std::string_view name, std::string_view text);

// Rejects a file whose name says that it is Jsonnet, unless it can also be read as YAML or JSON manifests.
void reject_jsonnet(std::string_view name, std::string_view text);

}  // namespace cli
