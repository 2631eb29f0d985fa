// The declared scopes and streams as lines of text, such as "orders" and "orders/events segments=3 retention=7d replaces=30d". The streams
// Job mounts them from ConfigMaps (java/streams/Entry.java), and the change rules read the same ConfigMaps as the record of the last input.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "resources/retention.h"

namespace pvg::streams {

inline constexpr std::string_view kContainer = "streams";
inline constexpr std::string_view kEntriesKey = "entries";
// The Job applies only ConfigMaps that have its own checksum. With a plain apply, it exits if the current checksum differs.
inline constexpr std::string_view kChecksumKey = "checksum";
inline constexpr std::string_view kOwnChecksumVariable = "CHECKSUM";
inline constexpr std::string_view kCurrentChecksumVariable = "CURRENT_CHECKSUM";
// The backoffLimit of a Job for which a tool or a plan waits.
inline constexpr std::int32_t kRetries = 2;

// Returns the lines in one text for each ConfigMap. Each text fits a client-side apply, also after pending().
[[nodiscard]] std::vector<std::string> files(const std::vector<ScopeSpec>& scopes);

// The settings of each scope and stream, by "scope" or "scope/stream".
using Entries = std::map<std::string, std::string, std::less<>>;

// Adds the lines to the entries. If the text comes from pending(), it adds the previous entries.
void read(std::string_view text, Entries& entries);

// Returns the text that a plan stores until the Job has succeeded. The Job reads the new settings in it, and read() the previous ones.
[[nodiscard]] std::string pending(std::string_view text, const Entries& previous);

// Returns the value of a setting such as "retention", or an empty text.
[[nodiscard]] std::string_view setting(std::string_view settings, std::string_view name);

}  // namespace pvg::streams
