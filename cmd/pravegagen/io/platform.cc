#include "io/platform.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <system_error>
#include <thread>
#include <vector>

namespace cli {

namespace {

volatile std::sig_atomic_t caught_signal = 0;

void note_signal(int number) { caught_signal = number; }

}  // namespace

void require_native_build(std::string_view /*feature*/, std::string_view /*alternative*/) {}

void prepare_process() {
  // A closed standard stream is reopened so that no file gets its number. It is read-only, so writing to it is still an error.
  for (int opened = 0; opened >= 0 && opened <= STDERR_FILENO;) {
    opened = open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (opened > STDERR_FILENO) close(opened);
  }
  // A closed pipe is reported like any other failed write.
  std::signal(SIGPIPE, SIG_IGN);
}

void catch_signals() {
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
    // A signal that the caller ignores, as nohup does, stays ignored.
    if (std::signal(number, note_signal) == SIG_IGN) std::signal(number, SIG_IGN);
  }
}

void raise_caught_signal() {
  if (caught_signal == 0) return;
  std::signal(caught_signal, SIG_DFL);
  std::raise(caught_signal);
}

bool has_caught_signal() { return caught_signal != 0; }

void sleep_for(std::chrono::milliseconds duration) { std::this_thread::sleep_for(duration); }

std::size_t terminal_columns() {
  winsize size = {};
  return ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

std::string_view path_separators() { return "/"; }

int exit_code_of(const std::function<int()>& body, const ErrorHandler& handler) {
  try {
    return body();
  } catch (const std::exception& problem) {
    if (const std::optional<int> code = handler(problem)) return *code;
    throw;
  }
}

void for_each_number(std::size_t count, std::size_t threads, const std::function<void(std::size_t)>& work) {
  if (threads == 0) threads = std::thread::hardware_concurrency();
  std::atomic<std::size_t> next = 0;
  std::exception_ptr fault;
  std::mutex mutex;
  const auto take = [&] {
    try {
      for (std::size_t i = next++; i < count; i = next++) work(i);
    } catch (...) {
      next = count;
      const std::lock_guard lock(mutex);
      if (!fault) fault = std::current_exception();
    }
  };
  std::vector<std::thread> others;
  try {
    for (std::size_t i = 1; i < std::min(threads, count); ++i) others.emplace_back(take);
  } catch (const std::system_error&) {  // NOLINT(bugprone-empty-catch)
    // If the system provides no more threads, the existing ones do all the work.
  }
  take();
  for (std::thread& other : others) other.join();
  if (fault) std::rethrow_exception(fault);
}

}  // namespace cli
