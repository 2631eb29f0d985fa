#include "wasm/launcher.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <utility>

extern "C" [[clang::import_module("launcher"), clang::import_name("call")]] int launcher_call(const char* request, std::size_t size,
                                                                                              char* answer, std::size_t capacity);

namespace cli {

namespace {

struct SystemError {
  std::string_view name;
  int number;
  const char* text;  // The wording of the GNU C library, which the native command prints.
};

constexpr SystemError kSystemErrors[] = {
    {"EACCES", EACCES, "Permission denied"},
    {"EAGAIN", EAGAIN, "Resource temporarily unavailable"},
    {"EBADF", EBADF, "Bad file descriptor"},
    {"EBUSY", EBUSY, "Device or resource busy"},
    {"EDQUOT", EDQUOT, "Disk quota exceeded"},
    {"EEXIST", EEXIST, "File exists"},
    {"EFBIG", EFBIG, "File too large"},
    {"EINTR", EINTR, "Interrupted system call"},
    {"EINVAL", EINVAL, "Invalid argument"},
    {"EIO", EIO, "Input/output error"},
    {"EISDIR", EISDIR, "Is a directory"},
    {"ELOOP", ELOOP, "Too many levels of symbolic links"},
    {"EMFILE", EMFILE, "Too many open files"},
    {"ENAMETOOLONG", ENAMETOOLONG, "File name too long"},
    {"ENOENT", ENOENT, "No such file or directory"},
    {"ENOSPC", ENOSPC, "No space left on device"},
    {"ENOTDIR", ENOTDIR, "Not a directory"},
    {"ENOTEMPTY", ENOTEMPTY, "Directory not empty"},
    {"ENXIO", ENXIO, "No such device or address"},
    {"EPERM", EPERM, "Operation not permitted"},
    {"EPIPE", EPIPE, "Broken pipe"},
    {"EROFS", EROFS, "Read-only file system"},
    {"ETIMEDOUT", ETIMEDOUT, "Connection timed out"},
    {"EXDEV", EXDEV, "Invalid cross-device link"},
};

// The name of the last error. An error that the table lacks is printed by this name.
std::string last_error_name;

}  // namespace

std::optional<std::string> call_launcher(std::string_view operation, std::string_view first, std::string_view second) {
  std::string request = std::string(operation).append(1, '\0').append(first).append(1, '\0').append(second);
  std::string answer(4096, '\0');
  while (true) {
    const std::size_t capacity = answer.size();
    const int size = launcher_call(request.data(), request.size(), answer.data(), capacity);
    answer.resize(static_cast<std::size_t>(std::abs(size)));
    if (answer.size() > capacity) {
      request.assign("again").append(2, '\0');
      continue;
    }
    if (size >= 0) return answer;
    const auto* known = std::ranges::find(kSystemErrors, answer, &SystemError::name);
    errno = known == std::end(kSystemErrors) ? ENOSYS : known->number;
    last_error_name = std::move(answer);
    return std::nullopt;
  }
}

std::vector<std::string> answer_items(std::string_view answer) {
  std::vector<std::string> items;
  for (std::size_t end = 0; (end = answer.find('\0')) != std::string_view::npos; answer.remove_prefix(end + 1)) {
    items.emplace_back(answer.substr(0, end));
  }
  return items;
}

}  // namespace cli

extern "C" char* strerror(int number) {
  const auto* known = std::ranges::find(cli::kSystemErrors, number, &cli::SystemError::number);
  return known == std::end(cli::kSystemErrors) ? cli::last_error_name.data() : const_cast<char*>(known->text);
}
