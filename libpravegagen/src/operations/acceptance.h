// The values of --accept. A value names an object as KIND/NAME or as KIND/NAMESPACE/NAME. The first form is valid only if no other
// namespace of the input has that name, so that one value never acknowledges the loss of two clusters.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "text/diagnostic.h"

namespace pvg {

// Inserts the namespace into a value or a title, such as "StatefulSet/zk".
[[nodiscard]] std::string with_namespace(std::string_view title, std::string_view namespace_);

// Returns whether the list has the value in either form.
[[nodiscard]] bool is_accepted(const std::vector<std::string>& accepted, const std::string& key, std::string_view namespace_);

// Returns when a user can accept a finding with this code, such as "you have already migrated the data, or accept losing it".
[[nodiscard]] std::string_view accept_condition(Code code);

// The objects and custom resources whose kind and name occur in several namespaces.
class SharedNames {
 public:
  // Each list is one state of the clusters, so a cluster that moves to another namespace shares no name.
  SharedNames(const std::vector<ComparedObject>& before, const std::vector<ComparedObject>& after);

  // Returns the title or value in the shortest form that is unambiguous.
  [[nodiscard]] std::string unique(const std::string& title, std::string_view namespace_) const;
  void reject_ambiguous(const std::vector<std::string>& accepted, Diagnostics& diagnostics) const;

 private:
  void add(const std::vector<ComparedObject>& objects);
  [[nodiscard]] const std::set<std::string>* namespaces_of(std::string_view key) const;

  std::map<std::string, std::set<std::string>, std::less<>> namespaces_;  // By "Kind/name".
};

}  // namespace pvg
