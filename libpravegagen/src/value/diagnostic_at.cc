#include "value/diagnostic_at.h"

#include <utility>

#include "text/trim.h"

namespace pvg {

std::string resource_title(const Document& document) {
  return concat({document.root.text_at("kind"), "/", at(document.root, "metadata").text_at("name")});
}

Diagnostic diagnostic_at(const Document& document, Severity severity, Code code, FieldPath path, std::string message, std::string hint) {
  const Location location{document.source, locate(document.root, path).span};
  return {code,
          severity,
          renamed(std::move(path), document.renames),
          location,
          std::move(message),
          std::move(hint),
          {},
          false,
          resource_title(document)};
}

}  // namespace pvg
