// The volumes with users and passwords. The servers read the Secrets among them for each login (java/Users.java, java/ServerLogin.java).
#pragma once

#include <string_view>

namespace pvg::logins {

// The optional Secrets of all users of the input.
inline constexpr std::string_view kPasswordsVolume = "user-passwords";
inline constexpr std::string_view kPasswordsPath = "/etc/pravega-passwords";
// The directory of that volume, and of kServerVolume, with one password file for each user.
inline constexpr std::string_view kUserDirectory = "users/";

// The credentials with which a server connects to a controller.
inline constexpr std::string_view kServerVolume = "pravega-login";

// The Secret that passwordAuthSecret names. It is optional, because the kubelet keeps the files of a required Secret that is deleted.
inline constexpr std::string_view kFileVolume = "auth-passwd-secret";
// The same Secret, but required. A wrong name then stops a rollout, instead of locking everybody out.
inline constexpr std::string_view kRequiredFileVolume = "auth-passwd-required";
inline constexpr std::string_view kFileKey = "userdata.txt";
// The directory of that file if the input also has users. A pod of 0.3.0's template expects this path in the current ConfigMap.
inline constexpr std::string_view kFilePathWithUsers = "/etc/pravega-users";

}  // namespace pvg::logins
