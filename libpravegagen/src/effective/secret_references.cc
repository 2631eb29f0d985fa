#include "effective/secret_references.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "model/logins.h"
#include "model/scripts.h"

namespace pvg::effective {

namespace {

bool is_optional(const Value& source) { return at(source, "optional") == Value(true); }

class ReferenceReader {
 public:
  ReferenceReader(const Value& pod, const std::vector<std::string>& paths) : pod_(pod), paths_(paths) {}

  std::set<SecretReference> read() {
    for (const std::string_view list : {"initContainers", "containers"}) {
      for (const Value& container : items(at(pod_, list))) {
        read_variables(container);
        for (const Value& mount : items(at(container, "volumeMounts"))) read_mount(mount);
      }
    }
    for (const Value& secret : items(at(pod_, "imagePullSecrets"))) add({std::string(secret.text_at("name")), {}, {}, true});
    return std::move(out_);
  }

 private:
  void add(SecretReference reference) {
    if (!reference.secret.empty()) out_.insert(std::move(reference));
  }

  void read_variables(const Value& container) {
    for (const Value& source : items(at(container, "envFrom"))) {
      if (!is_optional(at(source, "secretRef"))) add({std::string(at(source, "secretRef").text_at("name"))});
    }
    const Value::List& variables = items(at(container, "env"));
    const Value::List& command = items(at(container, "command"));
    const std::string_view script = !command.empty() && command.back().is_string() ? command.back().string() : std::string_view();
    for (const Value& variable : variables) {
      const Value& source = at(variable, {"valueFrom", "secretKeyRef"});
      SecretReference reference{std::string(source.text_at("name")), std::string(source.text_at("key"))};
      if (is_optional(source)) {
        const std::string other = scripts::alternative_variable(script, variable.text_at("name"));
        const auto found = std::ranges::find(variables, other, [](const Value& one) { return one.text_at("name"); });
        if (found == variables.end()) continue;
        reference.alternative = at(*found, {"valueFrom", "secretKeyRef"}).text_at("key");
      }
      add(std::move(reference));
    }
  }

  void read_mount(const Value& mount) {
    for (const Value& volume : items(at(pod_, "volumes"))) {
      if (volume.text_at("name") != mount.text_at("name")) continue;
      read_files(at(volume, "secret"), mount);
      for (const Value& source : items(at(volume, {"projected", "sources"}))) read_files(at(source, "secret"), mount);
    }
  }

  void read_files(const Value& source, const Value& mount) {
    const bool is_password_file = mount.text_at("name") == logins::kFileVolume && is_optional(source);
    const bool has_passwords = mount.text_at("name") == logins::kPasswordsVolume && is_optional(source);
    if (is_optional(source) && !is_password_file && !has_passwords) return;
    const std::string secret(source.text_at(source.find("secretName") == nullptr ? "name" : "secretName"));
    const auto add_file = [&](std::string_view key, std::string_view path) {
      const std::string_view user = has_passwords ? path.substr(path.rfind('/') + 1) : is_password_file ? kUsersOfFile : "";
      add({secret, std::string(key), {}, is_optional(source), std::string(user)});
    };
    for (const Value& item : items(at(source, "items"))) {
      add_file(item.text_at("key"), item.text_at("path"));
      if (is_optional(source)) break;  // The second key has the previous value, which nothing requires.
    }
    if (!items(at(source, "items")).empty()) return;
    add_file(mount.text_at("subPath"), "");
    const std::string directory = std::string(mount.text_at("mountPath")) + "/";
    for (const std::string& path : paths_) {
      const bool is_in_directory = path.starts_with(directory) && path.find('/', directory.size()) == std::string::npos;
      if (is_in_directory) add_file(path.substr(directory.size()), "");
    }
  }

  const Value& pod_;
  const std::vector<std::string>& paths_;
  std::set<SecretReference> out_;
};

}  // namespace

std::set<SecretReference> secret_references(const Value& pod_spec, const std::vector<std::string>& paths) {
  return ReferenceReader(pod_spec, paths).read();
}

}  // namespace pvg::effective
