// The users of the controllers, and the servers' own login. Both reach the pods as files, so the servers follow their Secrets.
#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "model/logins.h"
#include "resolve/hardened_pravega.h"
#include "resources/object_names.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

// Returns the argument of Grants.acl (java/Grants.java). The order of the lists has no effect, so a reordered list restarts nothing.
std::string grants_of(const PravegaUser& user) {
  if (value_or_empty(user.admin)) return "admin";
  std::set<std::string> grants;
  for (const std::string& name : value_or_empty(user.write)) grants.insert("write=" + name);
  for (const std::string& name : value_or_empty(user.read)) grants.insert("read=" + name);
  return join({grants.begin(), grants.end()}, ",");
}

// The kubelet replaces all files below one top-level directory at once, so both passwords share one. No user name starts with a dot.
kube::SecretSource password_source(const PravegaUser& user) {
  const std::string& name = value_or_empty(user.name);
  const std::string& key = value_or_empty(user.password_key);
  kube::SecretSource out{value_or_empty(user.password_secret), {{key, concat({logins::kUserDirectory, name})}}, {}, true};
  std::string previous = concat({key, kPreviousKeySuffix});
  if (!data_key_problem(previous)) out.items.push_back({std::move(previous), concat({logins::kUserDirectory, ".old/", name})});
  return out;
}

UsersModel users_model(const PravegaResource& resource, const WorkloadModel& controllers) {
  std::vector<PravegaUser> users = *resource.spec.authentication->users;
  std::ranges::sort(users, {}, &PravegaUser::name);
  UsersModel model;
  std::string lines;
  for (const PravegaUser& user : users) {
    lines.append(trim(concat({value_or_empty(user.name), " ", grants_of(user)}))).append("\n");
    model.passwords.push_back(password_source(user));
  }
  model.config = {names::controller_users(resource.name), controllers.labels.object, {{"users.txt", lines}}};
  model.files = {"pravega-grants", model.config.name, "/etc/pravega-grants", {}};
  return model;
}

}  // namespace

const PravegaUser* server_user(const PravegaClusterSpec& spec) {
  const PravegaAuthentication& authentication = value_or_empty(spec.authentication);
  const std::vector<PravegaUser>& users = value_or_empty(authentication.users);
  const auto found = std::ranges::find(users, authentication.server_user, &PravegaUser::name);
  return found == users.end() ? nullptr : &*found;
}

std::string resolve_users(const PravegaResource& resource, ControllerModel& model) {
  const PravegaAuthentication& authentication = value_or_empty(resource.spec.authentication);
  SecretMount file{std::string(logins::kFileVolume), value_or_empty(authentication.password_auth_secret), "/etc/auth-passwd-volume"};
  if (!value_or_empty(authentication.users).empty()) {
    model.users = users_model(resource, model.workload);
    file.mount_path = logins::kFilePathWithUsers;
    file.files = {{std::string(logins::kFileKey), std::string(logins::kFileKey)}};
  }
  if (!file.secret.empty()) model.secrets.push_back(file);
  return file.secret.empty() && !model.users ? "" : concat({file.mount_path, "/", logins::kFileKey});
}

void follow_password_file(std::vector<SecretMount>& mounts) {
  const auto file = std::ranges::find(mounts, logins::kFileVolume, &SecretMount::volume);
  if (file == mounts.end()) return;
  SecretMount required{std::string(logins::kRequiredFileVolume), file->secret, "/etc/auth-passwd-required", file->files};
  file->is_optional = true;
  const std::string previous = concat({logins::kFileKey, kPreviousKeySuffix});
  if (!file->files.empty()) file->files.push_back({previous, previous});
  mounts.push_back(std::move(required));
}

void follow_server_login(const PravegaResource& resource, const std::vector<SecretProperty>& secrets, std::vector<SecretMount>& mounts) {
  const auto token = std::ranges::find(secrets, std::string_view("pravega.client.auth.token"), &SecretProperty::property);
  // The token is optional if a plugin can provide the credentials.
  if (token == secrets.end() || token->is_optional || token->secret == names::inline_secrets(resource.name)) return;
  const std::string path = token->user.empty() ? "token" : concat({logins::kUserDirectory, token->user});
  SecretMount mount{std::string(logins::kServerVolume), token->secret, "/etc/pravega-login", {{token->key, path}}};
  mount.is_optional = !token->line.key.empty();  // The Secret can have the upstream operator's format instead.
  mounts.push_back(std::move(mount));
}

}  // namespace pvg::hardened
