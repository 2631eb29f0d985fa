// The users of Pravega's password authentication. Their rows are in users_table.cc.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "schema/table.h"

namespace pvg {

// A key with this suffix has the previous value of a password or a password file, which stays valid.
inline constexpr std::string_view kPreviousKeySuffix = ".previous";

struct PravegaUser {
  std::optional<std::string> name;
  std::optional<std::string> password_secret;
  std::optional<std::string> password_key;
  std::optional<TextList> read;
  std::optional<TextList> write;
  std::optional<bool> admin;
};

template <>
const Table& table_of<PravegaUser>();

}  // namespace pvg
