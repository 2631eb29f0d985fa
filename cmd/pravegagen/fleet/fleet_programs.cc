#include "fleet/fleet_programs.h"

#include <sys/stat.h>

#include <algorithm>
#include <set>
#include <utility>

#include "cli/messages.h"
#include "io/inputs.h"

namespace cli {

namespace {

constexpr std::string_view kMatrix = "matrix";

struct Environment {
  std::string name;
  std::vector<std::string> settings;
};

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

std::string without_ending(const std::string& file) { return file.substr(0, file.rfind('.')); }

std::string without_slash(const std::string& folder) { return folder.substr(0, folder.size() - 1); }

bool is_same_inode(const struct stat& a, const struct stat& b) { return a.st_dev == b.st_dev && a.st_ino == b.st_ino; }

class Finder {
 public:
  Finder(const std::string& folder, const std::string& out, Fleet& fleet) : root_(folder + "/"), fleet_(fleet) {
    has_out_ = stat(out.c_str(), &out_) == 0;
  }

  // `below` is the folder's path below the fleet's, with a slash at its end; empty for that one itself. Links are
  // followed, as everywhere else: what is passed over here would lose its manifests.
  Failure visit(const std::string& below) {
    struct stat folder{};
    if (stat((root_ + below).c_str(), &folder) != 0) return failure_text("read", root_ + below);
    const auto is_folder = [&](const struct stat& other) { return is_same_inode(other, folder); };
    if (std::any_of(way_.begin(), way_.end(), is_folder)) {
      fleet_.problems.push_back(root_ + without_slash(below) +
                                ": error: this symbolic link points to one of its own parent directories, which creates a loop\n" +
                                "    hint: remove the link, or start its name with a dot so that it is skipped\n");
      return std::nullopt;
    }
    way_.push_back(folder);
    Failure failure = visit_inside(below);
    way_.pop_back();
    return failure;
  }

 private:
  Failure visit_inside(const std::string& below) {
    std::vector<std::string> names;
    if (Failure failure = list_directory(root_ + below, names)) return failure;
    if (names.empty() && !below.empty()) fleet_.empty.push_back(without_slash(below));
    std::vector<std::string> files;
    std::vector<std::string> folders;
    std::vector<std::string> matrices;
    for (const std::string& name : names) {
      if (name.front() == '.') continue;
      struct stat facts{};
      const std::string path = root_ + below + name;
      if (stat(path.c_str(), &facts) != 0) return failure_text("read", path);
      if (S_ISDIR(facts.st_mode)) {
        if (!(has_out_ && is_same_inode(facts, out_))) folders.push_back(below + name + "/");
      } else if (is_manifest(name)) {
        (without_ending(name) == kMatrix ? matrices : files).push_back(below + name);
      }
    }
    if (Failure failure = add_programs(below, std::move(files), matrices)) return failure;
    for (const std::string& folder : folders) {
      if (Failure failure = visit(folder)) return failure;
    }
    return std::nullopt;
  }

  Failure add_programs(const std::string& below, std::vector<std::string> files, const std::vector<std::string>& matrices) {
    if (files.empty()) return std::nullopt;
    std::vector<FleetProgram> programs;
    if (below.empty()) {
      for (std::string& file : files) programs.push_back({without_ending(file), {std::move(file)}, {}});
    } else {
      programs.push_back({without_slash(below), std::move(files), {}});
    }
    if (!matrices.empty()) {
      std::vector<Environment> environments;
      for (const std::string& matrix : matrices) {
        if (Failure failure = read_matrix(root_ + matrix, environments)) return failure;
      }
      programs = multiplied(programs, environments);
    }
    for (FleetProgram& program : programs) fleet_.programs.push_back(std::move(program));
    return std::nullopt;
  }

  static std::vector<FleetProgram> multiplied(const std::vector<FleetProgram>& programs, const std::vector<Environment>& environments) {
    std::vector<FleetProgram> out;
    for (const FleetProgram& program : programs) {
      for (const Environment& environment : environments) {
        out.push_back({program.name + "/" + environment.name, program.files, environment.settings});
      }
    }
    return out;
  }

  Failure read_matrix(const std::string& path, std::vector<Environment>& environments) {
    std::string text;
    if (Failure failure = read_file(path, PVG_INPUT_SIZE_LIMIT, text)) return failure;
    const pravegagen::Result matrix = pravegagen::matrix({path, text});
    if (!matrix.diagnostics().empty()) fleet_.problems.push_back(diagnostics_text(matrix, false));
    for (const pravegagen::Object& environment : matrix.objects()) {
      environments.push_back({std::string(environment.name), lines_of(environment.text)});
    }
    return std::nullopt;
  }

  std::string root_;
  Fleet& fleet_;
  std::vector<struct stat> way_;  // from the fleet's folder to the one that is visited
  struct stat out_{};
  bool has_out_ = false;
};

}  // namespace

Failure find_fleet(const std::string& folder, const std::string& out, Fleet& fleet) {
  if (Failure failure = Finder(folder, out, fleet).visit("")) return failure;
  std::vector<FleetProgram>& programs = fleet.programs;
  const auto by_name = [](const FleetProgram& a, const FleetProgram& b) { return a.name < b.name; };
  std::stable_sort(programs.begin(), programs.end(), by_name);
  // Of several with one name none can be preferred.
  std::set<std::string> ambiguous;
  for (std::size_t i = 1; i < programs.size(); ++i) {
    const FleetProgram& one = programs[i - 1];
    const FleetProgram& other = programs[i];
    if (one.name != other.name) continue;
    ambiguous.insert(one.name);
    fleet.problems.push_back(folder + "/" + other.files.front() + ": error: the deployment name '" + other.name + "' is also used by " +
                             folder + "/" + one.files.front() +
                             ", so neither is rendered\n    hint: rename one of the files or directories\n");
  }
  std::erase_if(programs, [&](const FleetProgram& program) { return ambiguous.count(program.name) > 0; });
  return std::nullopt;
}

int open_fleet(const std::string& folder, const std::string& out, Fleet& fleet) {
  if (const Failure failure = find_fleet(folder, out, fleet)) return io_failure(*failure);
  for (const std::string& text : fleet.problems) print_messages(text);
  if (!fleet.programs.empty()) return kSuccess;
  if (fleet.problems.empty()) print_note("'" + folder + "' contains no *.yaml, *.yml or *.json files");
  return kInvalidInput;
}

}  // namespace cli
