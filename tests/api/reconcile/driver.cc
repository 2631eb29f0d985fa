// Passes requests from standard input to pvg_call(). Each request and each answer follows a line with its size in bytes.
#include <iostream>
#include <string>
#include <string_view>

#include "pravegagen/pravegagen.h"

int main() {
  for (std::string line; std::getline(std::cin, line);) {
    std::string request(std::stoul(line), '\0');
    std::cin.read(request.data(), static_cast<std::streamsize>(request.size()));
    pvg_result* result = nullptr;
    pvg_text answer{};
    static_cast<void>(pvg_call(request.data(), request.size(), &result));
    if (pvg_result_answer(result, &answer) != PVG_OK) return 1;
    std::cout << answer.size << '\n' << std::string_view(answer.data, answer.size) << std::flush;
    pvg_result_free(result);
  }
  return 0;
}
