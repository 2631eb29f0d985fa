// Evaluates Jsonnet in a child process. An evaluation cannot be stopped from within, and it ends its process when memory runs out or an
// expression is nested too deeply. The time limit counts CPU time, so that a busy machine changes no outcome.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <string_view>

#include "evaluate.h"

namespace cli {

using Outcome = pravegagen::jsonnet::Outcome;

class LimitedProcess {
 public:
  // The body runs in the child, and gets the first request. To receive another request, it passes its answer to `exchange`. Its return
  // value is its last answer. It may write to standard error, but its changes to memory stay in the child.
  using Body = std::function<Outcome(const std::string& request, const pravegagen::jsonnet::Exchange& exchange)>;

  // The constructor forks, so the calling process must have only one thread. Worker threads use OverlayServer.
  explicit LimitedProcess(const Body& body);
  ~LimitedProcess();
  LimitedProcess(const LimitedProcess&) = delete;
  LimitedProcess& operator=(const LimitedProcess&) = delete;

  // Each request has its own time limit. After an error, the process accepts no more requests.
  [[nodiscard]] Outcome ask(std::string_view request);

 private:
  // Returns the child's wait status.
  int stop();

  int socket_ = -1;
  pid_t process_ = -1;
};

}  // namespace cli
