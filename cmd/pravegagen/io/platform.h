// The facilities that differ between the native command (io/platform.cc) and its WebAssembly build (wasm/platform.cc), which has one
// thread and cannot unwind the stack. Code that both builds share must not use `catch` or <thread> directly.
#pragma once

#include <chrono>
#include <cstddef>
#include <exception>
#include <functional>
#include <mutex>
#include <optional>
#include <string_view>

namespace cli {

#ifdef __wasi__
struct Mutex {
  void lock() {}
  void unlock() {}
};
#else
using Mutex = std::mutex;
#endif

// Does nothing in the native build. The WebAssembly build throws a UsageError that names the feature and an alternative, if there is one.
void require_native_build(std::string_view feature, std::string_view alternative = {});

// Prepares the standard streams. Call it before any file is opened.
void prepare_process();

// After this call, the native build only records SIGINT, SIGTERM and SIGHUP. They still end the WebAssembly build immediately.
void catch_signals();
[[nodiscard]] bool has_caught_signal();
// Ends the process with the signal that was caught, if any, so that a calling shell stops too.
void raise_caught_signal();

void sleep_for(std::chrono::milliseconds duration);

// Returns the width of the terminal on standard error, or 0 if it is unknown.
[[nodiscard]] std::size_t terminal_columns();

// Returns the characters that separate the components of a path.
[[nodiscard]] std::string_view path_separators();

// Reports an exception and returns the exit code, or returns nothing to leave the exception to an outer handler.
using ErrorHandler = std::function<std::optional<int>(const std::exception&)>;

// Returns the exit code of `body`, or that of `handler` if `body` throws. The WebAssembly build exits as soon as a handler returns a code.
[[nodiscard]] int exit_code_of(const std::function<int()>& body, const ErrorHandler& handler);

// Calls `work` for each number below `count`, on at most `threads` threads; 0 means one per CPU core. An exception stops the remaining
// work.
void for_each_number(std::size_t count, std::size_t threads, const std::function<void(std::size_t)>& work);

}  // namespace cli
