#include "io/try_get.h"

#include <chrono>
#include <utility>

#include "live/reader.h"

namespace cli {

std::optional<std::vector<pvg::ComparedObject>> try_get(const Connection& connection, std::string_view namespace_,
                                                        std::vector<std::string> words) {
  words.insert(words.begin(), "get");
  words.insert(words.end(), {"-o", "json"});
  std::string output;
  const Failure failure = connection.run(namespace_, {.words = std::move(words),
                                                      .take_output = [&](std::string_view bytes) { output += bytes; },
                                                      .take_errors = [](std::string_view) {},
                                                      .deadline = std::chrono::steady_clock::now() + std::chrono::seconds(8)});
  if (failure) return std::nullopt;
  pvg::Diagnostics problems;
  std::vector<pvg::ComparedObject> objects = pvg::read_objects({{"<kubectl>", std::move(output)}}, 0, 1, problems);
  if (problems.has_errors()) return std::nullopt;
  return objects;
}

}  // namespace cli
