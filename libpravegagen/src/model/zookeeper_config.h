// The files that ZooKeeper's start scripts read from its ConfigMap: zoo.cfg, env.sh and the logging configurations.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "resources/zookeeper_cluster.h"
#include "schema/table.h"

namespace pvg {

struct ZookeeperPorts {
  std::int32_t client = 0;
  std::int32_t quorum = 0;
  std::int32_t leader_election = 0;
  std::int32_t metrics = 0;
  std::int32_t admin_server = 0;
};

// What env.sh tells the image's scripts.
struct ZookeeperEnvironment {
  std::string domain;  // what the members' names end with
  std::string client_service;
  std::string admin_server_service;
  std::string cluster;
  std::int32_t size = 0;
};

// ZooKeeper reads zoo.cfg with java.util.Properties. zookeeper-operator does not escape additionalConfig for that format.
enum class ZooCfgText : std::uint8_t { escaped, verbatim };

// File name to text. zookeeper-operator pkg/zk/generators.go makeZkConfigString, makeZkEnvConfigString and the two for
// log4j. The operator writes additionalConfig in random order; here it is sorted.
[[nodiscard]] TextMap zookeeper_config_data(const ZookeeperConfig& config, const ZookeeperPorts& ports,
                                            const ZookeeperEnvironment& environment, ZooCfgText text = ZooCfgText::escaped);
[[nodiscard]] std::string zookeeper_env_sh(const ZookeeperPorts& ports, const ZookeeperEnvironment& environment);

// The part of env.sh that runs only for a start script. It adds JVM options, refuses to start a server without its transaction log,
// and makes a member join again if it is missing from its own member list.
[[nodiscard]] std::string zookeeper_before_start(std::string_view jvm_options);

// A configuration for logback, which ZooKeeper uses from version 3.8 on. Without one, it logs at the level DEBUG.
[[nodiscard]] std::string zookeeper_logback(std::string_view level);

}  // namespace pvg
