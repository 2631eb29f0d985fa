// pravegagen verify
#include <sys/stat.h>
#include <unistd.h>

#include <map>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "io/files.h"
#include "io/inputs.h"
#include "text/sha256.h"
#include "text/trim.h"

namespace cli {

namespace {

const OptionRow kRecord = {"record", "", "FILE", "",
                           "File with the recorded digests (required). Each line has the form 'sha256:DIGEST OBJECT'"};
const OptionRow kWrite = {"write", "", "", "", "Write the digests to the --record file instead of checking them"};

using Digests = std::map<std::string, std::string>;  // from "Kind/namespace/name"

std::string name_of(const pravegagen::Object& object) {
  std::string out = std::string(object.kind) + "/";
  if (!object.namespace_.empty()) out.append(object.namespace_).append("/");
  return out.append(object.name);
}

Digests digests_of(const pravegagen::Result& result) {
  Digests out;
  for (const pravegagen::Object& object : result.objects()) out.emplace(name_of(object), pvg::sha256(object.text));
  return out;
}

std::string text_of(const Digests& digests) {
  std::string out;
  for (const auto& [name, digest] : digests) out.append(digest).append(" ").append(name).append("\n");
  return out;
}

Failure read_record(const std::string& path, Digests& digests) {
  std::string text;
  if (Failure failure = read_file(path, PVG_INPUT_SIZE_LIMIT, text)) return failure;
  // Editors and Git for Windows change white space and line endings, and can add a byte order mark.
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  for (std::string_view line : pvg::split(text, '\n')) {
    line = pvg::trim(line);
    if (line.empty()) continue;
    const std::size_t space = line.find_first_of(" \t");
    if (!line.starts_with("sha256:") || space == std::string::npos)
      return "'" + path + "' is not a digest file written by 'pravegagen verify --write'";
    digests.emplace(pvg::trim(line.substr(space)), line.substr(0, space));
  }
  return std::nullopt;
}

// Only in the place of a former record, as a slip of the name may hit the resources themselves.
Failure write_record(const std::string& path, const Digests& digests) {
  struct stat facts{};
  if (stat(path.c_str(), &facts) == 0 && S_ISREG(facts.st_mode)) {
    Digests former;
    if (Failure failure = read_record(path, former)) return *failure + "; the file was not overwritten";
  }
  return replace_file(path, text_of(digests));
}

std::string differences(const Digests& recorded, const Digests& now) {
  std::string out;
  for (const auto& [name, digest] : now) {
    const auto was = recorded.find(name);
    if (was == recorded.end()) out += "added    " + name + "\n";
    if (was != recorded.end() && was->second != digest) out += "changed  " + name + "\n";
  }
  for (const auto& [name, digest] : recorded) {
    if (now.find(name) == now.end()) out += "removed  " + name + "\n";
  }
  return out;
}

int run_verify(const Arguments& arguments) {
  const std::string path(arguments.value("record"));
  if (path.empty()) throw UsageError("--record is required");
  Request request = request_of(arguments);
  request.format = PVG_FORMAT_OBJECTS;
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  const pravegagen::Result result = call("render", request, inputs.list);
  print_diagnostics(result, arguments);
  if (!result.ok()) return exit_code(result);
  const Digests now = digests_of(result);
  if (arguments.has("write")) {
    const Failure failure = write_record(path, now);
    return failure ? io_failure(*failure) : kSuccess;
  }
  Digests recorded;
  if (const Failure failure = read_record(path, recorded)) return io_failure(*failure);
  const std::string text = differences(recorded, now);
  if (const Failure failure = write_all(STDOUT_FILENO, text, "<stdout>")) return io_failure(*failure);
  return text.empty() ? kSuccess : kDifferences;
}

}  // namespace

Command verify_command() {
  return {"verify",
          "[FILE|DIR|-]...",
          "Check that the rendered output matches recorded digests",
          "Render the input and compare the SHA-256 digest of each manifest with the digests recorded earlier by --write. Added, "
          "changed and removed objects are listed.\n\n"
          "Use this command to check that a pravegagen upgrade does not change your manifests. It needs no network access and no copy of "
          "the manifests.\n\n"
          "Exit codes:\n"
          "  0  All digests match\n"
          "  1  Differences found\n"
          "  3  Invalid input\n",
          run_options({kRecord, kWrite}),
          "  pravegagen verify --record=cluster.digests --write cluster.yaml\n"
          "  pravegagen verify --record=cluster.digests cluster.yaml\n",
          run_verify};
}

}  // namespace cli
