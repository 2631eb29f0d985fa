#include "resources/users.h"

namespace pvg {

template <>
const Table& table_of<PravegaUser>() {
  static constexpr Field kFields[] = {
      field<&PravegaUser::name>("name", {.doc = "Name that the user logs in with. It starts with a letter or digit, and can also contain "
                                                "the characters `.`, `_`, `@`, `+` and `-`.",
                                         .required = true,
                                         .alias = "username"}),
      field<&PravegaUser::password_secret>(
          "passwordSecret",
          {.doc = "Name of the Secret with the user's password in plain text. The servers follow its changes without a restart, and "
                  "ignore line breaks at the password's end. If it is missing, empty or not UTF-8, only this user is disabled.",
           .format = Format::object_name,
           .required = true,
           .alias = "secret|secretName"}),
      field<&PravegaUser::password_key>("passwordKey", {.doc = "Key in `passwordSecret` that contains the password. The same key with the "
                                                               "suffix `.previous` can contain a second valid password.",
                                                        .hardened_default = "password",
                                                        .format = Format::data_key}),
      field<&PravegaUser::read>("read", {.doc = "Scopes, or single streams and tables as `SCOPE/NAME`, that the user can read."}),
      field<&PravegaUser::write>(
          "write", {.doc = "Scopes, or single streams and tables as `SCOPE/NAME`, that the user can read, write and change."}),
      field<&PravegaUser::admin>(
          "admin",
          {.doc = "Gives the user full access to all scopes, including the right to create and delete them.", .hardened_default = "false"}),
  };
  static constexpr NameHint kHints[] = {{"password", "put the password in a Secret, and set passwordSecret to its name"},
                                        {"scopes", "list the scopes in read or write"}};
  static constexpr Table kTable{"User", kFields, "A user with a password and access to scopes.", kHints};
  return kTable;
}

}  // namespace pvg
