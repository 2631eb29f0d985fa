// The check of an S3 endpoint, which applies to both the typed field and the server property.
#pragma once

#include <optional>
#include <string_view>

#include "catalog/property_effect.h"

namespace pvg::rules {

inline constexpr std::string_view kS3EndpointProperty = "s3.connect.config.uri";

// Pravega cannot select path-style requests, and its AWS SDK puts the bucket in front of every host name that starts with "s3".
[[nodiscard]] std::optional<PropertyReason> virtual_host_problem(std::string_view endpoint, std::string_view bucket);

}  // namespace pvg::rules
