#include "io/imports.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>

#include "io/files.h"
#include "pravegagen/pravegagen.h"

namespace cli {

namespace {

using pravegagen::jsonnet::Import;
using pravegagen::jsonnet::kLibraryFolder;

// Without links and dots; nullopt when there is no such file.
std::optional<std::string> real_path(const std::string& path) {
  const std::unique_ptr<char, void (*)(void*)> found(realpath(path.empty() ? "." : path.c_str(), nullptr), std::free);
  if (found == nullptr) return std::nullopt;
  return std::string(found.get());
}

bool is_below(const std::string& path, const std::string& folder) {
  const std::optional<std::string> real = real_path(folder);
  if (!real) return false;
  const std::string prefix = *real == "/" ? *real : *real + "/";
  return path.compare(0, prefix.size(), prefix) == 0;
}

bool fail(const std::string& problem, Import& found) {
  found.text = problem;
  return false;
}

// Only files: a pipe or a device would have no end.
bool read_import(const std::string& path, const std::string& name, Import& found) {
  const int descriptor = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW);
  if (descriptor < 0) return fail(failure_text("read", name), found);
  struct stat facts{};
  if (fstat(descriptor, &facts) != 0 || !S_ISREG(facts.st_mode)) {
    close(descriptor);
    return fail("the path is not a regular file", found);
  }
  found.text.clear();
  const Failure failure = read_text(descriptor, name, PVG_INPUT_SIZE_LIMIT, found.text);
  close(descriptor);
  if (failure) return fail(*failure, found);
  if (found.text.size() > PVG_INPUT_SIZE_LIMIT)
    return fail("the file is larger than the limit of " + std::to_string(PVG_INPUT_SIZE_LIMIT >> 20U) + " MiB", found);
  return true;
}

bool import_library(const std::string& name, Import& found) {
  const char* text = pravegagen::jsonnet::library_file(name);
  if (text == nullptr) return false;
  found = {std::string(kLibraryFolder) + name, text};
  return true;
}

}  // namespace

bool read_program(const std::string& path, Import& found) {
  found.path = path == "-" ? "<stdin>" : path;
  const int descriptor = path == "-" ? dup(STDIN_FILENO) : open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return fail(failure_text("read", found.path), found);
  const Failure failure = read_text(descriptor, found.path, PVG_INPUT_SIZE_LIMIT, found.text);
  close(descriptor);
  return !failure || fail(*failure, found);
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? std::string() : path.substr(0, slash + 1);
}

bool ImportFolders::import(const std::string& folder, const std::string& name, Import& found) const {
  if (folder == kLibraryFolder && import_library(name, found)) return true;
  if (name.empty() || name.front() == '/')
    return fail("absolute import paths are not allowed; use a relative path and pass its directory with --jpath", found);
  std::vector<std::string> folders = {folder};
  for (auto one = search_.rbegin(); one != search_.rend(); ++one) folders.push_back(*one + "/");
  for (const std::string& one : folders) {
    const std::optional<std::string> real = real_path(one + name);
    if (!real) continue;
    const auto holds_it = [&](const std::string& allowed) { return is_below(*real, allowed); };
    if (std::none_of(allowed_.begin(), allowed_.end(), holds_it)) {
      return fail("the file is outside the directories that Jsonnet may read; pass its directory with --jpath", found);
    }
    found.path = one + name;
    return read_import(*real, found.path, found);
  }
  return import_library(name, found) || fail("file not found in the directory of the importing file or in any --jpath directory", found);
}

}  // namespace cli
