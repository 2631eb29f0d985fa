// Objects as kubectl prints them: out of lists and of watch events, and without what servers and controllers put into them, as far
// as an object that is applied says nothing about it. What they differ in is object_difference.h's.
#pragma once

#include <compare>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "text/diagnostic.h"
#include "value/value.h"

namespace pvg {

// Every object of the documents once, as it was last: lists are taken apart, an event of a watch replaces or takes away what was
// said before. A document that is no object gets an error.
[[nodiscard]] std::vector<ComparedObject> live_objects(const std::vector<Document>& documents, Diagnostics& diagnostics);

// Takes out of a live object what is not the concern of the one that is applied over it: status, notes of servers and tools, choices
// of the cluster that the wanted object leaves open. Of a kind that is not Kubernetes' own, everything that the wanted one does not
// mention. Where nothing is wanted the choices stay: they are the object's.
void strip_server_fields(Value& live, const Value& wanted);

// A resource of ours.
struct ClusterName {
  std::string kind;  // "BookkeeperCluster"
  std::string namespace_;
  std::string name;

  friend auto operator<=>(const ClusterName&, const ClusterName&) = default;
};

// Returns the custom resource that an object was rendered from. For a live object, its labels and owner identify the resource. The name
// is empty if they do not.
[[nodiscard]] ClusterName cluster_of(const ComparedObject& object);

}  // namespace pvg
