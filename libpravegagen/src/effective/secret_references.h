// Lists the Secrets and keys that a pod reads.
#pragma once

#include <compare>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "value/value.h"

namespace pvg::effective {

inline constexpr std::string_view kUsersOfFile = "*";  // The key has a password file.

struct SecretReference {
  std::string secret;
  std::string key = {};          // It is empty if the pod reads the whole Secret.
  std::string alternative = {};  // The pod also accepts this key, which has the upstream operator's format.
  bool is_optional = false;      // The pod starts without the Secret: it is a user's password or an image pull Secret.
  std::string user = {};         // The name of the user whose password this is, or kUsersOfFile.
  auto operator<=>(const SecretReference&) const = default;
};

// `paths` are files that the pod is known to read. They give the keys of a Secret that is mounted entirely.
[[nodiscard]] std::set<SecretReference> secret_references(const Value& pod_spec, const std::vector<std::string>& paths = {});

}  // namespace pvg::effective
