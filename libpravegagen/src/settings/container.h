// Reads a container as the kubelet and the shell do: its environment, its mounts and the words of its start script.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "settings/server_config.h"

namespace pvg::effective {

// Searches a list that is sorted by name. Returns nullptr if the name is missing.
[[nodiscard]] const Setting* find_setting(const std::vector<Setting>& sorted, std::string_view name);

// Returns the variables of the container, sorted by name. Appends the envFrom sources that are not available to `unread`.
[[nodiscard]] std::vector<Setting> environment_of(const Value& container, const FindObject& find, std::vector<std::string>& unread);

struct SecretKey {
  std::string secret;
  std::string key;
};

// Returns the source of a setting whose entire value is one key of a Secret.
[[nodiscard]] std::optional<SecretKey> secret_key_of(const Setting& setting);

enum class Splitting : std::uint8_t {
  words,       // An unquoted shell variable, which is split at white space.
  quotes,      // The JVM's own variables, in which quotes protect white space.
  shell_eval,  // The text goes through `eval`, which also expands variables.
};

// Splits the value of a variable into arguments, which inherit its origin.
[[nodiscard]] std::vector<Setting> arguments_in(const Setting& variable, Splitting splitting, const std::vector<Setting>& environment);

// The volume mounts of a container.
class Mounts {
 public:
  explicit Mounts(const Value& container);
  // Finds the innermost mount that contains an absolute path. Only the volume's name, the path in it and `read_only` are filled in.
  [[nodiscard]] Volume at_path(std::string_view directory) const;

 private:
  std::map<std::string, const Value*, std::less<>> by_path_;
};

// Adds the storage that is behind a mounted volume of the workload.
[[nodiscard]] Volume with_source(Volume mounted, const Value& workload);

// Returns the content of a file that is mounted from a ConfigMap or Secret. It is not `known` if the file is not available.
[[nodiscard]] Setting mounted_file(const ServerConfig& server, std::string_view path, const FindObject& find);

}  // namespace pvg::effective
