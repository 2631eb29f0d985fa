// The compaction intervals of hardened mode, in seconds. BookKeeper requires gcWaitTime < minor interval < major interval, so a longer
// interval from the user raises the following ones. shell/bookie-before-start.sh does the same for values that only the pod can see.
#pragma once

#include <algorithm>
#include <cstdint>

namespace pvg::compaction {

inline constexpr std::int64_t kGcMilliseconds = 10000;
inline constexpr std::int64_t kMinorSeconds = 15;
inline constexpr std::int64_t kMajorSeconds = 300;

[[nodiscard]] constexpr std::int64_t minor_interval(std::int64_t gc_milliseconds) {
  constexpr std::int64_t kLongest = 1'000'000'000'000;  // BookKeeper multiplies the interval by 1000, which must not overflow.
  return std::clamp((gc_milliseconds / 1000) + 1, kMinorSeconds, kLongest);
}

[[nodiscard]] constexpr std::int64_t major_interval(std::int64_t gc_milliseconds, std::int64_t minor_seconds) {
  const std::int64_t longest = std::clamp(minor_seconds, gc_milliseconds / 1000, INT64_MAX - kMajorSeconds);
  return longest < kMajorSeconds ? kMajorSeconds : longest + kMajorSeconds;
}

}  // namespace pvg::compaction
