#include "effective/access_lint.h"

#include <algorithm>
#include <map>
#include <set>

#include "effective/server_config.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

bool leads_to(const Value& service, const Value& workload) {
  const Value& selector = at(service, {"spec", "selector"});
  const std::string_view pod = selector.text_at("statefulset.kubernetes.io/pod-name");
  if (!pod.empty()) return pod.substr(0, pod.rfind('-')) == at(workload, "metadata").text_at("name");
  const Value& labels = at(workload, {"spec", "template", "metadata", "labels"});
  return !selector.empty() &&
         std::ranges::all_of(members(selector), [&](const Member& label) { return at(labels, label.key) == label.value; });
}

}  // namespace

std::vector<LintFinding> lint_access(const std::vector<Value>& objects) {
  std::map<std::string, const Value*> by_name;
  std::map<std::string_view, std::vector<const Value*>> external_services;  // The key is the namespace.
  std::set<std::string_view> namespaces_with_policies;
  for (const Value& object : objects) {
    const std::string_view kind = object.text_at("kind");
    const std::string_view namespace_ = at(object, "metadata").text_at("namespace");
    const std::string_view type = at(object, "spec").text_at("type");
    by_name.emplace(concat({namespace_, "/", kind, "/", at(object, "metadata").text_at("name")}), &object);
    if (kind == "NetworkPolicy") namespaces_with_policies.insert(namespace_);
    if (kind == "Service" && (type == "LoadBalancer" || type == "NodePort")) external_services[namespace_].push_back(&object);
  }
  std::vector<LintFinding> out;
  for (const Value& workload : objects) {
    const std::string_view namespace_ = at(workload, "metadata").text_at("namespace");
    const std::optional<ServerConfig> server = server_config(workload, namespace_, [&](std::string_view kind, std::string_view name) {
      const auto found = by_name.find(concat({namespace_, "/", kind, "/", name}));
      return found == by_name.end() ? nullptr : found->second;
    });
    if (!server || server->product != Product::pravega) continue;
    const std::string title = concat({workload.text_at("kind"), "/", at(workload, "metadata").text_at("name")});
    if (!server->authentication &&
        std::ranges::any_of(external_services[namespace_], [&](const Value* service) { return leads_to(*service, workload); })) {
      out.push_back({"L18", title, "",
                     "an external Service exposes these pods without authentication, so anyone who can connect can read and delete "
                     "streams; enable spec.authentication"});
    }
    if (server->authentication && server->component == Component::controller && !namespaces_with_policies.contains(namespace_)) {
      out.push_back({"L19", title, "",
                     "authentication does not protect ZooKeeper and the bookies, so without NetworkPolicies any pod can read and delete "
                     "their data; enable spec.networkPolicy in the RenderConfig"});
    }
  }
  return out;
}

}  // namespace pvg::effective
