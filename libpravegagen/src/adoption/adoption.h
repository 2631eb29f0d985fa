// How clusters are taken from their operators: nothing that runs is touched, and in the end no object knows of the
// custom resources any more. In that order, because whoever deletes such a resource before has everything that it owns
// deleted, claims included, and its finalizer wipes the metadata in ZooKeeper. What the objects are to be from then on
// is render's.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "operations/stages.h"

namespace pvg {

struct AdoptionInput {
  std::vector<ComparedObject> resources;  // custom resources, as the cluster has them
  std::vector<ComparedObject> sets;       // StatefulSets, likewise; those of others are left alone
};

[[nodiscard]] Stages adoption(const AdoptionInput& input);

// A StatefulSet as it can be created anew around its pods: without what the server wrote, and without the mark of a
// custom resource on the claims that are made from now on. The garbage collector would take those away when the
// resource is gone.
[[nodiscard]] Value without_resource(Value set);

}  // namespace pvg
