// Rules about the users in spec.authentication.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "rules/rule_tools.h"
#include "text/trim.h"

namespace pvg::rules {

namespace {

constexpr std::string_view kLettersAndDigits = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

bool consists_of(std::string_view name, std::string_view punctuation) {
  constexpr std::size_t kLongestName = 255;
  return !name.empty() && name.size() <= kLongestName &&
         name.find_first_not_of(concat({kLettersAndDigits, punctuation})) == std::string_view::npos;
}

// The name becomes a file name, and the first field of a line that Pravega reads as ASCII.
void check_user_name(const std::string& name, const FieldPath& path, DecodeContext& context) {
  if (consists_of(name, "._@+-") && kLettersAndDigits.find(name.front()) != std::string_view::npos) return;
  context.error(Code::bad_name, path, quoted(name) + " is not a valid user name",
                "use at most 255 ASCII letters, digits and the characters . _ @ + -, starting with a letter or digit");
}

// Checks the names in `read` and `write`. A name that is not declared can still exist, so only a likely misspelling gets a warning.
class GrantNames {
 public:
  explicit GrantNames(const PravegaClusterSpec& spec) {
    for (const ScopeSpec& scope : value_or_empty(spec.scopes)) {
      if (!scope.name) continue;
      scopes_.push_back(*scope.name);
      std::vector<std::string_view>& streams = streams_[*scope.name];
      for (const StreamSpec& stream : value_or_empty(scope.streams)) streams.push_back(value_or_empty(stream.name));
      std::ranges::sort(streams);
    }
  }

  void check(const std::optional<TextList>& list, const FieldPath& path, DecodeContext& context) {
    const TextList& grants = value_or_empty(list);
    for (std::size_t i = 0; i < grants.size(); ++i) {
      const std::vector<std::string_view> parts = split(grants[i], '/');
      // These are the characters of NameUtils.validateUserScopeName and validateUserStreamName.
      if (parts.empty() || parts.size() > 2 || !std::ranges::all_of(parts, [](std::string_view part) { return consists_of(part, ".-"); })) {
        context.error(Code::bad_name, path / i, quoted(grants[i]) + " is not a valid scope or stream name",
                      "use SCOPE or SCOPE/STREAM, with only ASCII letters, digits, dots and hyphens; for all scopes, use the field admin");
      } else if (const std::string meant = correction(parts); !meant.empty()) {
        context.warning(Code::undeclared_grant, path / i,
                        concat({quoted(grants[i]), " is not declared in spec.scopes, and this grant gives no access to ", quoted(meant)}),
                        concat({"did you mean ", quoted(meant), "? Otherwise declare it, or waive this warning"}));
      }
    }
  }

 private:
  // Returns an empty text if the name is declared, or if it resembles no declared name.
  std::string correction(const std::vector<std::string_view>& parts) {
    const auto scope = streams_.find(parts.front());
    if (scope == streams_.end()) {
      const std::string_view meant = similar(parts.front(), scopes_);
      return meant.empty() || parts.size() == 1 ? std::string(meant) : concat({meant, "/", parts.back()});
    }
    if (parts.size() == 1 || std::ranges::binary_search(scope->second, parts.back())) return {};
    const std::string_view meant = similar(parts.back(), scope->second);
    return meant.empty() ? "" : concat({parts.front(), "/", meant});
  }

  // The limit keeps the time linear for an input with thousands of undeclared names.
  std::string_view similar(std::string_view name, const std::vector<std::string_view>& declared) {
    constexpr std::size_t kMostComparisons = 100'000;
    comparisons_ += declared.size();
    return comparisons_ > kMostComparisons ? std::string_view() : nearest(name, declared);
  }

  std::vector<std::string_view> scopes_;
  std::map<std::string_view, std::vector<std::string_view>> streams_;
  std::size_t comparisons_ = 0;
};

// User names are not secret, so anyone who knows a shared password can log in as both users.
void check_shared_passwords(const std::vector<PravegaUser>& users, const FieldPath& path, DecodeContext& context) {
  std::map<std::pair<std::string_view, std::string>, std::string_view> owners;
  for (std::size_t i = 0; i < users.size(); ++i) {
    const PravegaUser& user = users[i];
    if (!user.name || !is_set(user.password_secret)) continue;
    const std::string key = user.password_key.value_or(std::string(row<&PravegaUser::password_key>().facts.hardened_default));
    for (const std::string& accepted : {key, concat({key, kPreviousKeySuffix})}) {
      const auto [owner, is_first] = owners.emplace(std::pair<std::string_view, std::string>(*user.password_secret, accepted), *user.name);
      if (is_first || owner->second == *user.name) continue;
      context.warning(Code::shared_password, path / i / "passwordSecret",
                      concat({"the key ", accepted, " of this Secret is also a password of the user ", quoted(owner->second),
                              ", so each of the two users can log in as the other"}),
                      "give this user its own Secret, or another passwordKey");
      break;
    }
  }
}

void check_server_user(const PravegaResource& resource, DecodeContext& context) {
  const PravegaAuthentication& authentication = *resource.spec.authentication;
  const std::vector<PravegaUser>& users = value_or_empty(authentication.users);
  const FieldPath path = field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::server_user>();
  if (!authentication.server_user) {
    const PravegaSpec& pravega = pravega_of(resource);
    const bool has_other_users = is_set(authentication.password_auth_secret) || pravega.plugins || pravega.auth_implementations;
    if (users.empty() || has_other_users) return;
    context.error(Code::missing_setting, path, "controllers and segment stores need a user to connect to the controllers",
                  "add a user with `admin: true`, and set this field to its name");
    return;
  }
  const auto user = std::ranges::find(users, authentication.server_user, &PravegaUser::name);
  if (user == users.end()) {
    context.error(Code::authentication_options, path,
                  "no user in spec.authentication.users is named " + quoted(*authentication.server_user),
                  "add a user with this name and `admin: true`, or specify one of the users");
  } else if (!value_or_empty(user->admin)) {
    const auto index = static_cast<std::size_t>(user - users.begin());
    context.error(Code::authentication_options,
                  field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::users>() / index / "admin",
                  "the servers' user needs access to all scopes to scale streams and write watermarks", set_hint("admin", "true"));
  }
}

}  // namespace

void users(const PravegaResource& resource, DecodeContext& context) {
  if (!resource.spec.authentication) return;
  const std::vector<PravegaUser>& users = value_or_empty(resource.spec.authentication->users);
  std::set<std::string_view> names;
  GrantNames grants(resource.spec);
  for (std::size_t i = 0; i < users.size(); ++i) {
    const PravegaUser& user = users[i];
    const FieldPath path = field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::users>() / i;
    if (!user.name) continue;
    check_user_name(*user.name, path / "name", context);
    if (!names.insert(*user.name).second) {
      context.error(Code::duplicate_object, path / "name", "another user is also named " + quoted(*user.name),
                    "merge the two entries, or rename one of them");
    }
    grants.check(user.read, path / "read", context);
    grants.check(user.write, path / "write", context);
    const bool has_scopes = !value_or_empty(user.read).empty() || !value_or_empty(user.write).empty();
    if (has_scopes && value_or_empty(user.admin)) {
      ignored(context, path / (value_or_empty(user.read).empty() ? "write" : "read"),
              "this list does not limit the user, because admin gives full access to all scopes",
              "remove this field; to limit the user, remove admin instead");
    }
  }
  check_shared_passwords(users, field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::users>(), context);
  check_server_user(resource, context);
}

}  // namespace pvg::rules
