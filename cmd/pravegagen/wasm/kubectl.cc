// Runs kubectl through the launcher, which returns when kubectl has exited.
#include "io/kubectl.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "text/trim.h"
#include "wasm/launcher.h"

namespace cli {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the signature is that of the native build.
Failure run_kubectl(KubectlCall call) {
  // The timers of both launchers have 31 bits. One can also expire slightly early, and the caller must then still see the deadline as
  // passed.
  constexpr std::chrono::milliseconds kLongestLimit(2'000'000'000);
  constexpr std::chrono::milliseconds kMargin(20);
  const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(call.deadline - std::chrono::steady_clock::now());
  const auto limit = std::clamp(left + kMargin, kMargin, kLongestLimit);
  std::string request;
  for (const std::string& word : call.words) request.append(word).push_back('\0');
  const std::string settings =
      pvg::concat({std::to_string(request.size()), " ", std::to_string(limit.count()), call.take_errors ? " 1" : " 0"});
  std::optional<std::string> answer = call_launcher("kubectl", settings, request.append(call.input));
  if (!answer) return errno == ETIMEDOUT ? kKubectlTimedOut : failure_text("run", "kubectl");
  char* rest = answer->data();
  const bool has_failed = std::strtol(rest, &rest, 10) != 0;
  const std::size_t output_size = std::strtoul(rest, &rest, 10);
  const std::string_view streams = std::string_view(*answer).substr(answer->find('\n') + 1);
  if (output_size > 0) call.take_output(streams.substr(0, output_size));
  if (output_size < streams.size()) call.take_errors(streams.substr(output_size));
  return has_failed ? Failure(kKubectlFailed) : std::nullopt;
}

}  // namespace cli
