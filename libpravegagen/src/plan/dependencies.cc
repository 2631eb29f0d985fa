#include "plan/dependencies.h"

#include <utility>

#include "plan/server_change.h"
#include "plan/server_settings.h"

namespace pvg {

namespace {

bool offers_storage_tls(const ComparedObject& workload, const ObjectIndex& objects, const LiveState& live) {
  const Value* container = server_container(workload);
  if (container == nullptr) return false;
  for (const Value& volume : items(at(workload.tree, {"spec", "template", "spec", "volumes"}))) {
    const std::string name(at(volume, "configMap").text_at("name"));
    const ComparedObject* map = objects.find({"v1", "ConfigMap", workload.namespace_, name, nullptr, {}});
    if (map != nullptr && at(map->tree, "data").text_at("zoo.cfg").find("client.portUnification=true") != std::string_view::npos)
      return true;
  }
  return !text_of(server_of(workload, *container, objects, live).variables, "BK_tlsProviderFactoryClass").empty();
}

}  // namespace

ClientEffect client_effect(const ComparedObject& before, const ObjectIndex& old_objects, const ComparedObject& after,
                           const ObjectIndex& new_objects, const LiveState& live) {
  if (offers_storage_tls(before, old_objects, live) && !offers_storage_tls(after, new_objects, live)) {
    return {"These servers stop accepting TLS. Clients that are not in the input must switch to plain text before this stage.", Risk::none,
            true};
  }
  ClientChange change = client_change(old_objects, new_objects, live, after);
  return {std::move(change.note), Risk::disruptive, change.controllers_first && after.node->component == Component::segment_store};
}

}  // namespace pvg
