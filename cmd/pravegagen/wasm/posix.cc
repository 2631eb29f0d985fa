// Implements the POSIX functions that the command uses, to the extent that it uses them, with the operations of the launcher. These
// definitions replace those of wasi-libc. scripts/wasm fails if the command calls another function that needs the operating system.
#include "wasm/posix.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <map>

#include "wasm/launcher.h"

namespace cli {

namespace {

using Answer = std::optional<std::string>;

int status_of(const Answer& answer) { return answer ? 0 : -1; }

int number_of(const Answer& answer) { return answer ? static_cast<int>(std::strtol(answer->c_str(), nullptr, 10)) : -1; }

int file_status(std::string_view operation, const char* path, struct stat* facts) {
  Answer answer = call_launcher(operation, path);
  if (!answer) return -1;
  char* rest = answer->data();
  *facts = {};
  facts->st_mode = static_cast<mode_t>(std::strtoull(rest, &rest, 10));
  facts->st_dev = std::strtoull(rest, &rest, 10);
  facts->st_ino = std::strtoull(rest, &rest, 10);
  return 0;
}

// Node.js makes its pipes non-blocking, and a process can inherit such a pipe.
Answer transfer(std::string_view operation, int descriptor, std::string_view argument) {
  while (true) {
    Answer answer = call_launcher(operation, std::to_string(descriptor), argument);
    if (answer || errno != EAGAIN) return answer;
    call_launcher("sleep", "2");
  }
}

// Replaces the final XXXXXX of the pattern until `create` finds an unused name, and returns its result.
int create_temporary(char* pattern, int (*create)(const char*)) {
  char* const end = pattern + std::strlen(pattern);
  while (true) {
    std::size_t number = std::hash<std::string>()(*call_launcher("now"));
    for (char* letter = end - 6; letter != end; ++letter, number /= 26) *letter = static_cast<char>('a' + number % 26);
    const int result = create(pattern);
    if (result >= 0 || errno != EEXIST) return result;
  }
}

struct OpenDirectory {
  std::vector<std::string> names;
  std::vector<std::max_align_t> entry;  // Storage for a dirent, whose name has a variable size.
};

}  // namespace

extern "C" {

int open(const char* path, int flags, ...) {
  struct stat facts{};
  if ((flags & O_NOFOLLOW) != 0 && lstat(path, &facts) == 0 && S_ISLNK(facts.st_mode)) {
    errno = ELOOP;
    return -1;
  }
  return number_of(call_launcher("open", path, (flags & O_WRONLY) == 0 ? "r" : (flags & O_EXCL) == 0 ? "w" : "wx"));
}

ssize_t read(int descriptor, void* buffer, std::size_t size) {
  const Answer bytes = transfer("read", descriptor, std::to_string(size));
  return bytes ? static_cast<ssize_t>(bytes->copy(static_cast<char*>(buffer), size)) : -1;
}

ssize_t write(int descriptor, const void* buffer, std::size_t size) {
  return number_of(transfer("write", descriptor, {static_cast<const char*>(buffer), std::min(size, std::size_t{1} << 20U)}));
}

int close(int descriptor) { return status_of(call_launcher("close", std::to_string(descriptor))); }
int isatty(int descriptor) { return number_of(call_launcher("isatty", std::to_string(descriptor))) == 1 ? 1 : 0; }
int stat(const char* path, struct stat* facts) { return file_status("stat", path, facts); }
int lstat(const char* path, struct stat* facts) { return file_status("lstat", path, facts); }
int access(const char* path, int /*mode*/) { return status_of(call_launcher("stat", path)); }
int mkdir(const char* path, mode_t /*mode*/) { return status_of(call_launcher("mkdir", path)); }
int rmdir(const char* path) { return status_of(call_launcher("rmdir", path)); }
int unlink(const char* path) { return status_of(call_launcher("unlink", path)); }
int rename(const char* from, const char* to) { return status_of(call_launcher("rename", from, to)); }
int chmod(const char* path, mode_t mode) { return status_of(call_launcher("chmod", path, std::to_string(mode))); }
mode_t umask(mode_t mask) { return static_cast<mode_t>(number_of(call_launcher("umask", std::to_string(mask)))); }

// The standard library needs these two functions to print a message before it aborts.
ssize_t writev(int descriptor, const iovec* parts, int count) {
  const iovec* part = std::find_if(parts, parts + count, [](const iovec& one) { return one.iov_len > 0; });
  return part == parts + count ? 0 : write(descriptor, part->iov_base, part->iov_len);
}

off_t __lseek(int /*descriptor*/, off_t /*offset*/, int /*origin*/) {  // NOLINT(bugprone-reserved-identifier)
  errno = ESPIPE;
  return -1;
}

// The command uses this function only to choose the size of a buffer.
int fstat(int /*descriptor*/, struct stat* /*facts*/) {
  errno = ENOSYS;
  return -1;
}

// A launcher cannot wait for several files. Every file is reported as ready, and the following read waits.
int poll(pollfd* files, nfds_t count, int /*timeout*/) {
  std::for_each(files, files + count, [](pollfd& file) { file.revents = file.events; });
  return static_cast<int>(count);
}

int mkstemp(char* pattern) {
  return create_temporary(pattern, [](const char* path) { return open(path, O_WRONLY | O_CREAT | O_EXCL); });
}

char* mkdtemp(char* pattern) {
  return create_temporary(pattern, [](const char* path) { return mkdir(path, 0700); }) == 0 ? pattern : nullptr;
}

char* realpath(const char* path, char* /*buffer*/) {
  const Answer real = call_launcher("realpath", path);
  return real ? strdup(real->c_str()) : nullptr;
}

DIR* opendir(const char* path) {
  const Answer names = call_launcher("list", path);
  return names ? reinterpret_cast<DIR*>(new OpenDirectory{answer_items(*names), {}}) : nullptr;
}

dirent* readdir(DIR* handle) {
  auto& [names, storage] = *reinterpret_cast<OpenDirectory*>(handle);
  if (names.empty()) return nullptr;
  storage.assign((sizeof(dirent) + names.back().size()) / sizeof(std::max_align_t) + 1, {});
  auto* entry = reinterpret_cast<dirent*>(storage.data());
  std::memcpy(entry->d_name, names.back().c_str(), names.back().size() + 1);
  names.pop_back();
  return entry;
}

int closedir(DIR* handle) {
  delete reinterpret_cast<OpenDirectory*>(handle);
  return 0;
}

char* getenv(const char* name) {
  static std::map<std::string, std::string> values;
  const auto [entry, is_new] = values.try_emplace(name);
  if (is_new) entry->second = call_launcher("getenv", name).value_or("");
  return entry->second.empty() ? nullptr : entry->second.data();
}

int clock_gettime(clockid_t /*clock*/, timespec* time) {
  const long long nanoseconds = std::strtoll(call_launcher("now")->c_str(), nullptr, 10);
  *time = {nanoseconds / 1'000'000'000, static_cast<long>(nanoseconds % 1'000'000'000)};
  return 0;
}

}  // extern "C"

}  // namespace cli
