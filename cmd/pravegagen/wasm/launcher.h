// The interface between the command's WebAssembly module and its launchers, bindings/python/pravegagen/__main__.py and bindings/js/cli.js.
//
// A launcher calls the exports `_initialize` and `run`, and provides one import, launcher.call(request, size, answer, capacity). A request
// is an operation and two arguments, separated by NUL bytes. The launcher writes the answer if it fits, and returns its size. If the
// operation fails, the answer is an error name such as ENOENT and the size is negative. Numbers are decimal text.
//
//   again               the previous answer, which did not fit
//   arguments           the arguments after the program's name, each followed by NUL
//   getenv NAME         the value followed by NUL, or nothing if the variable is not set
//   separator           the system's path separator
//   now                 a monotonic time in nanoseconds
//   sleep MILLISECONDS
//   exit CODE
//   open PATH r|w|wx    a file descriptor
//   read FD SIZE        at most SIZE bytes
//   write FD BYTES      the number of bytes written
//   isatty FD           1 or 0
//   columns             the width of the terminal on standard error
//   stat|lstat PATH     MODE DEVICE INODE
//   list PATH           the names in a directory, each followed by NUL
//   umask MASK          the previous mask
//   realpath PATH, close FD, mkdir PATH, rmdir PATH, unlink PATH, rename FROM TO, chmod PATH MODE
//   kubectl "SIZE MILLISECONDS CAPTURES" BYTES
//                       "EXIT_CODE OUTPUT_SIZE", a newline, standard output and, if CAPTURES is 1, standard error. The first SIZE bytes are
//                       the arguments, each followed by NUL, and the rest is standard input. kubectl runs with KUBERC=off and without a
//                       shell. After the time limit, it is killed and the error is ETIMEDOUT.
//
// WASI is not used because it confines paths to directories that are opened in advance. Here the operating system interprets each path, so
// drive letters, absolute symbolic links and /dev/fd work as they do for any other program.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cli {

// Returns the answer, or sets errno and returns nothing.
std::optional<std::string> call_launcher(std::string_view operation, std::string_view first = {}, std::string_view second = {});

// Splits an answer whose items are each followed by NUL.
[[nodiscard]] std::vector<std::string> answer_items(std::string_view answer);

}  // namespace cli
