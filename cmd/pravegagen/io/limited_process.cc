#include "io/limited_process.h"

#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <exception>
#include <optional>
#include <utility>

#include "io/files.h"

namespace cli {

namespace {

constexpr unsigned kMostSeconds = 20;
constexpr unsigned kMostMebibytes = 2048;
constexpr std::string_view kSocketName = "<Jsonnet process>";

// A message is its size, a byte that tells a result from an error, and the text.
bool send_message(int socket, bool ok, std::string_view text) {
  std::string header(sizeof(std::size_t), '\0');
  const std::size_t size = text.size();
  std::memcpy(header.data(), &size, sizeof size);
  return !write_all(socket, header + (ok ? '+' : '-'), kSocketName) && !write_all(socket, text, kSocketName);
}

bool read_exactly(int socket, std::size_t size, std::string& text) {
  text.reserve(size);
  return size == 0 || (!read_all(socket, kSocketName, size - 1, text) && text.size() == size);
}

std::optional<Outcome> receive_message(int socket) {
  std::size_t size = 0;
  std::string header;
  if (!read_exactly(socket, sizeof size + 1, header)) return std::nullopt;
  std::memcpy(&size, header.data(), sizeof size);
  Outcome out{header.back() == '+', {}};
  return read_exactly(socket, size, out.text) ? std::optional(std::move(out)) : std::nullopt;
}

// A lower limit that is there already stays.
void limit(decltype(RLIMIT_CPU) what, rlim_t most) {
  rlimit now = {};
  if (getrlimit(what, &now) != 0) return;
  now.rlim_cur = std::min(now.rlim_cur, most);
  now.rlim_max = std::min(now.rlim_max, most);
  static_cast<void>(setrlimit(what, &now));
}

// Waits for a request and restarts the CPU timer. The child exits when the parent has closed the socket.
std::string next_request(int socket) {
  std::optional<Outcome> request = receive_message(socket);
  const itimerval timer{{}, {kMostSeconds, 0}};
  if (!request || setitimer(ITIMER_PROF, &timer, nullptr) != 0) _exit(1);
  return std::move(request->text);
}

// libjsonnet aborts both when it has no memory and when its YAML or JSON parser fails. If this handler returns, the abort continues.
void exit_if_out_of_memory(int /*signal*/) {
  if (errno == ENOMEM) _exit(1);
}

[[noreturn]] void run_child(int socket, const LimitedProcess::Body& body) {
  std::signal(SIGPROF, SIG_DFL);
  std::signal(SIGABRT, exit_if_out_of_memory);
  limit(RLIMIT_CORE, 0);
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)  // The sanitizers reserve more address space than the limit.
  limit(RLIMIT_AS, rlim_t{kMostMebibytes} << 20U);
#endif
  const auto exchange = [socket](const Outcome& answer) {
    if (!send_message(socket, answer.ok, answer.text)) _exit(1);
    return next_request(socket);
  };
  try {
    exchange(body(next_request(socket), exchange));
  } catch (const std::exception&) {
    _exit(1);  // The parent reports this as exhausted memory.
  }
  _exit(0);
}

std::string reason_of(int status) {
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (signal == SIGPROF || signal == SIGXCPU || signal == SIGKILL) {
    return "Jsonnet evaluation exceeded the limit of " + std::to_string(kMostSeconds) + " seconds of CPU time";
  }
  if (signal == SIGSEGV || signal == SIGBUS)
    return "Jsonnet evaluation ran out of stack space because an expression or a value is nested too deeply";
  if (signal == SIGABRT) {
    return "the Jsonnet library aborted, as it does if std.parseYaml or std.parseJson cannot read a text; std.parseYaml also fails on "
           "valid YAML, so pass such a text to pravega.render(), or import the output of `pravegagen convert -o json`";
  }
  return "Jsonnet evaluation exceeded the memory limit of " + std::to_string(kMostMebibytes) + " MiB";
}

}  // namespace

LimitedProcess::LimitedProcess(const Body& body) {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return;
  process_ = fork();
  if (process_ == 0) {
    close(ends[0]);
    run_child(ends[1], body);
  }
  close(ends[1]);
  socket_ = ends[0];
}

LimitedProcess::~LimitedProcess() { stop(); }

int LimitedProcess::stop() {
  if (socket_ >= 0) {
    // A child that was forked later holds a copy of the socket, so close() alone would not end this child.
    shutdown(socket_, SHUT_RDWR);
    close(std::exchange(socket_, -1));
  }
  int status = 0;
  while (process_ > 0 && waitpid(process_, &status, 0) < 0 && errno == EINTR) {
  }
  process_ = -1;
  return status;
}

Outcome LimitedProcess::ask(std::string_view request) {
  if (process_ < 0) return {false, "cannot start a process to evaluate Jsonnet"};
  std::optional<Outcome> answer = send_message(socket_, true, request) ? receive_message(socket_) : std::nullopt;
  return answer ? std::move(*answer) : Outcome{false, reason_of(stop())};
}

}  // namespace cli
