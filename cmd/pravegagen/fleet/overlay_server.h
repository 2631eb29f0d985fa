// Applies overlays on behalf of the worker threads of a fleet run.
//
// Overlays are evaluated in a forked process. A process that is forked from a multi-threaded one inherits every lock that another
// thread holds at that moment, and all the threads' stacks count towards its memory limit. The workers therefore never fork. They send
// their requests to a single-threaded server process, which forks one handler for each request.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

#include "cli/request.h"
#include "io/files.h"
#include "io/platform.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

class OverlayServer {
 public:
  // Starts the server, which runs `function` for each request. The calling process must have only one thread.
  explicit OverlayServer(const pvg::OverlayFunction& function);
  ~OverlayServer();
  OverlayServer(const OverlayServer&) = delete;
  OverlayServer& operator=(const OverlayServer&) = delete;

  // Has the contract of pvg::OverlayFunction. Several threads may call it at the same time.
  [[nodiscard]] bool apply(std::string_view objects, const std::vector<pvg::Overlay>& overlays, std::string& answer);

 private:
  // Sets `connection` to a socket whose other end belongs to a new handler process.
  [[nodiscard]] Failure connect(int& connection);

  Mutex mutex_;  // Guards the exchange on control_.
  int control_ = -1;
  pid_t process_ = -1;
  Failure start_failure_;
};

}  // namespace cli
