// Limits the Secrets that a Pravega server mounts to the keys that it reads, because one Secret can serve several components.
#pragma once

#include <vector>

#include "model/model.h"
#include "resources/resource.h"
#include "settings/user_settings.h"

namespace pvg::hardened {

// A mount without a list of keys gets the files that the server's properties name in its directory.
void mount_only_used_keys(const PravegaResource& resource, const UserSettings& user, const TextMap& properties,
                          std::vector<SecretMount>& mounts);

}  // namespace pvg::hardened
