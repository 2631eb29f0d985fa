// The entry point of the command's WebAssembly module, and its implementation of io/platform.h.
#include "io/platform.h"

#include <cstdlib>
#include <new>
#include <string>
#include <vector>

#include "cli/options.h"
#include "wasm/launcher.h"

namespace cli {

namespace {

std::vector<const ErrorHandler*> error_handlers;

[[noreturn]] void exit_with(int code) {
  call_launcher("exit", std::to_string(code));
  std::abort();
}

}  // namespace

void require_native_build(std::string_view feature, std::string_view alternative) {
  throw UsageError(std::string(feature) + " requires the native build of pravegagen; this is the portable build\n" +
                   "    hint: install the native build, such as the Linux wheel of a release (see \"Installation\" in the manual)" +
                   (alternative.empty() ? "" : ", or ") + std::string(alternative));
}

void prepare_process() {
  std::set_new_handler([] { throw std::bad_alloc(); });
}

void catch_signals() {}
bool has_caught_signal() { return false; }
void raise_caught_signal() {}

void sleep_for(std::chrono::milliseconds duration) { call_launcher("sleep", std::to_string(duration.count())); }

std::size_t terminal_columns() { return std::strtoul(call_launcher("columns").value_or("").c_str(), nullptr, 10); }

std::string_view path_separators() { return call_launcher("separator") == "\\" ? "/\\" : "/"; }

int exit_code_of(const std::function<int()>& body, const ErrorHandler& handler) {
  error_handlers.push_back(&handler);
  const int code = body();
  error_handlers.pop_back();
  return code;
}

void for_each_number(std::size_t count, std::size_t /*threads*/, const std::function<void(std::size_t)>& work) {
  for (std::size_t i = 0; i < count; ++i) work(i);
}

// NOLINTBEGIN(bugprone-reserved-identifier): these names are defined by the C++ ABI and by WebAssembly's tool conventions.
extern "C" {

// The compiler turns `throw` into calls of these two functions, which this standard library lacks. Every exception of the command derives
// only from std::exception. The handlers run on top of the stack, and no destructor runs before the process exits.
void* __cxa_allocate_exception(std::size_t size) noexcept {
  alignas(std::max_align_t) static char storage[256];
  if (size > sizeof storage) std::abort();
  return storage;
}

[[noreturn]] void __cxa_throw(void* exception, void* /*type*/, void* (* /*destructor*/)(void*)) {
  while (!error_handlers.empty()) {
    const ErrorHandler& handler = *error_handlers.back();
    error_handlers.pop_back();
    if (const std::optional<int> code = handler(*static_cast<std::exception*>(exception))) exit_with(*code);
  }
  std::abort();
}

int __main_argc_argv(int count, char** values);

[[clang::export_name("run")]] void run_module() {
  std::vector<std::string> words = answer_items(*call_launcher("arguments"));
  words.insert(words.begin(), "pravegagen");
  std::vector<char*> values;
  for (std::string& word : words) values.push_back(word.data());
  exit_with(__main_argc_argv(static_cast<int>(values.size()), values.data()));
}

}  // extern "C"
// NOLINTEND(bugprone-reserved-identifier)

}  // namespace cli
