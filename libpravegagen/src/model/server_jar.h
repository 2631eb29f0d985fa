// The JAR that runs in controllers and segment stores. It contains the agent and the handover (libpravegagen/java).
#pragma once

#include <string_view>

namespace pvg::server_jar {

inline constexpr std::string_view kVolume = "pravega-agent";
inline constexpr std::string_view kDirectory = "/etc/pravega-agent";
inline constexpr std::string_view kFile = "pravegagen.jar";
inline constexpr std::string_view kPath = "/etc/pravega-agent/pravegagen.jar";

// The pod template, and not the ConfigMap, adds the agent to JAVA_OPTS. A pod of an earlier template, which lacks the JAR, can then
// restart.
inline constexpr std::string_view kJavaOptions = "$(JAVA_OPTS) -javaagent:/etc/pravega-agent/pravegagen.jar";
inline constexpr std::string_view kAgentOption = kJavaOptions.substr(kJavaOptions.find(' '));

inline constexpr std::string_view kBase64 =
#include "model/server_jar.inc"
    ;

}  // namespace pvg::server_jar
