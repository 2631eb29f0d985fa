// Decides whether two servers connect to the same ZooKeeper ensemble.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "effective/server_config.h"

namespace pvg::change {

enum class Match : std::uint8_t { same, different, unknown };

class Ensembles {
 public:
  // Learns the Services of the ZooKeeper StatefulSets among the objects, so that all host names of one ensemble compare equal.
  explicit Ensembles(std::initializer_list<const std::vector<ComparedObject>*> lists);

  [[nodiscard]] Match match(const effective::ServerConfig& one, const effective::ServerConfig& other) const;
  // Returns the StatefulSet behind a host name, or nullptr.
  [[nodiscard]] const ComparedObject* behind(const std::string& host) const;

 private:
  std::map<std::string, const ComparedObject*> services_;  // By "SERVICE.NAMESPACE".
};

}  // namespace pvg::change
