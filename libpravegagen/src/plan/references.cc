#include "plan/references.h"

#include <algorithm>
#include <map>

namespace pvg {

void for_each_reference(const ComparedObject& user, const std::function<void(const std::string&)>& visit) {
  // An autoscaler does not need its target.
  for_each_reference(user.tree, user.namespace_, [&](const Reference& one) {
    if (one.type != EdgeType::scales) visit(reference_key(one.kind, one.namespace_, one.name));
  });
}

std::vector<KeptObject> take_referenced(std::vector<const ComparedObject*>& candidates, std::vector<const ComparedObject*> users) {
  const auto key_of_object = [](const ComparedObject* object) { return reference_key(object->kind, object->namespace_, object->name); };
  std::map<std::string, const ComparedObject*> unreferenced;
  for (const ComparedObject* object : candidates) unreferenced.emplace(key_of_object(object), object);
  std::vector<KeptObject> kept;
  for (std::size_t i = 0; i < users.size() && !unreferenced.empty(); ++i) {
    const ComparedObject* user = users[i];
    for_each_reference(*user, [&](const std::string& key) {
      const auto found = unreferenced.find(key);
      if (found == unreferenced.end()) return;
      kept.push_back({found->second, user});
      users.push_back(found->second);
      unreferenced.erase(found);
    });
  }
  std::erase_if(candidates, [&](const ComparedObject* object) { return !unreferenced.contains(key_of_object(object)); });
  return kept;
}

}  // namespace pvg
