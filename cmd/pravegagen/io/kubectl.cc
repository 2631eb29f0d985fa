#include "io/kubectl.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <mutex>
#include <utility>

extern char** environ;  // POSIX does not require any header to declare it.

namespace cli {

namespace {

// This process's ends of the pipes to kubectl, indexed by kubectl's descriptor. poll() ignores an end that is -1.
using KubectlPipes = std::array<pollfd, 3>;

void close_pipe_end(pollfd& end) {
  if (end.fd >= 0) close(end.fd);
  end.fd = -1;
}

Failure start_kubectl(KubectlCall& call, KubectlPipes& pipes, pid_t& process) {
  // A process that another thread starts meanwhile would inherit the pipes, and keep them open.
  static std::mutex mutex;
  const std::lock_guard<std::mutex> lock(mutex);
  call.words.insert(call.words.begin(), "kubectl");
  std::vector<char*> arguments;
  for (std::string& word : call.words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  setenv("KUBERC", "off", 1);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  Failure failure;
  std::vector<int> child_ends;
  for (std::size_t i = 0; i < (call.take_errors ? 3U : 2U); ++i) {
    std::array<int, 2> ends{};
    if (pipe(ends.data()) != 0) {
      failure = failure_text("create", "<pipe>");
      break;
    }
    for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
    if (i == STDIN_FILENO) std::swap(ends[0], ends[1]);
    fcntl(ends[0], F_SETFL, O_NONBLOCK);
    pipes[i].fd = ends[0];
    child_ends.push_back(ends[1]);
    posix_spawn_file_actions_adddup2(&actions, ends[1], static_cast<int>(i));
  }
  if (!failure) {
    errno = posix_spawnp(&process, arguments.front(), &actions, nullptr, arguments.data(), environ);
    if (errno != 0) failure = failure_text("run", "kubectl");
  }
  posix_spawn_file_actions_destroy(&actions);
  for (const int end : child_ends) close(end);
  return failure;
}

// Writes the input and reads the output until kubectl closes its pipes.
Failure exchange_with_kubectl(KubectlCall& call, KubectlPipes& pipes) {
  constexpr int kPollMilliseconds = 100;
  std::array<char, std::size_t{1} << 16U> buffer{};
  while (pipes[STDOUT_FILENO].fd >= 0 || pipes[STDERR_FILENO].fd >= 0) {
    if (call.input.empty()) close_pipe_end(pipes[STDIN_FILENO]);
    if ((call.keep_waiting && !call.keep_waiting()) || std::chrono::steady_clock::now() >= call.deadline) return kKubectlTimedOut;
    const int ready = poll(pipes.data(), pipes.size(), kPollMilliseconds);
    if (ready < 0 && errno != EINTR) return failure_text("wait for", "kubectl");
    for (std::size_t i = 0; ready > 0 && i < pipes.size(); ++i) {
      if (pipes[i].revents == 0) continue;
      const bool is_input = i == STDIN_FILENO;
      const ssize_t count =
          is_input ? write(pipes[i].fd, call.input.data(), call.input.size()) : read(pipes[i].fd, buffer.data(), buffer.size());
      if (count < 0 && (errno == EINTR || errno == EAGAIN)) continue;
      if (count < 0 && !is_input) return failure_text("read", "kubectl");
      if (count <= 0) {
        close_pipe_end(pipes[i]);  // If kubectl stopped reading early, its exit code reports the problem.
      } else if (is_input) {
        call.input.remove_prefix(static_cast<std::size_t>(count));
      } else {
        (i == STDOUT_FILENO ? call.take_output : call.take_errors)({buffer.data(), static_cast<std::size_t>(count)});
      }
    }
  }
  return std::nullopt;
}

}  // namespace

Failure run_kubectl(KubectlCall call) {
  KubectlPipes pipes = {{{-1, POLLOUT, 0}, {-1, POLLIN, 0}, {-1, POLLIN, 0}}};
  pid_t process = 0;
  Failure failure = start_kubectl(call, pipes, process);
  const bool is_started = !failure;
  if (is_started) failure = exchange_with_kubectl(call, pipes);
  if (is_started && failure) kill(process, SIGKILL);
  std::ranges::for_each(pipes, close_pipe_end);
  int status = 0;
  while (is_started && waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  if (failure || (WIFEXITED(status) && WEXITSTATUS(status) == 0)) return failure;
  return kKubectlFailed;
}

}  // namespace cli
