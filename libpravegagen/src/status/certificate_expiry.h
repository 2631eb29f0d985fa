// Reports the certificates of a server that have expired or expire soon. The server's pod supplies the current time.
#pragma once

#include <optional>
#include <string_view>

#include "status/observed_object.h"

namespace pvg {

// Returns a script for sh that runs in the container of any server.
[[nodiscard]] std::string_view certificate_query();

// Judges the certificate that expires first in the output of that script, and then the trusted CA.
[[nodiscard]] std::optional<Trouble> certificate_trouble(std::string_view output);

}  // namespace pvg
