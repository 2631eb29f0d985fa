// Recognizes the Pravega image that scripts/images builds. It has Java 17, and exists for amd64 and arm64.
#pragma once

#include <string_view>

namespace pvg {

// The image is not published, so each user has it in another registry. Only the last path segment identifies it.
[[nodiscard]] inline bool is_pravega_java17(std::string_view repository) {
  return repository.substr(repository.rfind('/') + 1) == "pravega-java17";
}

}  // namespace pvg
