#include "resolve/resolve.h"

#include <algorithm>
#include <set>
#include <span>
#include <string_view>

#include "resolve/derived_settings.h"
#include "resolve/hardened.h"
#include "resolve/network.h"
#include "resolve/pod_parts.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The custom resources that get a model.
struct Selection {
  std::span<const ZookeeperResource> zookeeper;
  std::span<const BookkeeperResource> bookkeeper;
  std::span<const PravegaResource> pravega;
};

Selection select_resources(const Program& program, std::string_view only_kind) {
  Selection out;
  if (only_kind.empty() || only_kind == "ZookeeperCluster") out.zookeeper = program.zookeeper;
  if (only_kind.empty() || only_kind == "BookkeeperCluster") out.bookkeeper = program.bookkeeper;
  if (only_kind.empty() || only_kind == "PravegaCluster") out.pravega = program.pravega;
  return out;
}

Model resolve_operators(const Selection& selected) {
  Model model;
  for (const ZookeeperResource& resource : selected.zookeeper) model.zookeeper.push_back(resolve_zookeeper(resource));
  for (const BookkeeperResource& resource : selected.bookkeeper) model.bookkeeper.push_back(resolve_bookkeeper(resource));
  for (const PravegaResource& resource : selected.pravega) model.pravega.push_back(resolve_pravega(resource));
  return model;
}

void annotate_account(const std::optional<TextMap>& annotations, WorkloadModel& workload) {
  if (annotations && workload.makes_account) workload.makes_account->annotations = *annotations;
}

// Like zookeeper-operator, hardened mode creates the ServiceAccount that a ZookeeperCluster specifies. Other pods may use it too, so
// it keeps the pull secrets and the Kubernetes default for automountServiceAccountToken. Components that share a ServiceAccount get only
// one object.
void add_named_account(const ZookeeperPodPolicy& pod, const Model& model, WorkloadModel& workload) {
  if (workload.makes_account || workload.service_account == "default" || !pod.create_service_account.value_or(true)) return;
  bool exists = false;
  for_each_workload(model, [&](Component /*component*/, const WorkloadModel& other) {
    exists =
        exists || (other.makes_account && other.service_account == workload.service_account && other.namespace_ == workload.namespace_);
  });
  if (exists) return;
  Value pull_secrets = detail::pass_through(pod.image_pull_secrets, "[]LocalObjectReference", PassThroughAge::zookeeper_operator);
  workload.makes_account = ServiceAccountModel{workload.service_account, workload.labels.object, {}, std::move(pull_secrets), {}};
}

// Scratch volumes contain only logs, heap dumps and copies of files from an image. Ephemeral ZooKeeper data and the user's volumes are not
// among them.
void list_disposable_volumes(Model& model) {
  for_each_workload(model, [](Component /*component*/, WorkloadModel& workload) {
    for (const ScratchModel& scratch : workload.scratch) workload.disposable_volumes.push_back(scratch.volume);
  });
  for_each_plugins(model, [](PluginsModel& plugins, WorkloadModel& workload) { workload.disposable_volumes.push_back(plugins.volume); });
}

Model resolve_hardened(const Selection& selected, const Program& program, const Links& links, const Platform& platform) {
  Model model;
  for (const ZookeeperResource& resource : selected.zookeeper) {
    model.zookeeper.push_back(harden_zookeeper(resource, platform));
  }
  for (std::size_t i = 0; i < selected.bookkeeper.size(); ++i) {
    for (BookieModel& set : harden_bookkeeper(program.bookkeeper[i], links.bookkeeper[i], platform)) {
      annotate_account(program.bookkeeper[i].spec.service_account_annotations, set.workload);
      model.bookkeeper.push_back(std::move(set));
    }
  }
  for (std::size_t i = 0; i < selected.pravega.size(); ++i) {
    model.pravega.push_back(harden_pravega(program.pravega[i], links.pravega[i], platform));
    const PravegaSpec& pravega = value_or_empty(program.pravega[i].spec.pravega);
    annotate_account(pravega.controller_service_account_annotations, model.pravega[i].controller.workload);
    annotate_account(pravega.segment_store_service_account_annotations, model.pravega[i].segment_store.workload);
  }
  for (std::size_t i = 0; i < selected.zookeeper.size(); ++i) {
    const ZookeeperPodPolicy& pod = value_or_empty(program.zookeeper[i].spec.pod);
    add_named_account(pod, model, model.zookeeper[i].workload);
    annotate_account(pod.service_account_annotations, model.zookeeper[i].workload);
  }
  list_disposable_volumes(model);
  hardened::size_init_containers(model);
  hardened::resolve_cas(platform, model);
  return model;
}

// What a ConfigMap of the input gives to servers is made with the first of them.
class Variables {
 public:
  explicit Variables(const Program& program) : program_(program) {}

  void give(const std::optional<std::string>& name, WorkloadModel& workload) {
    const std::string_view wanted = trim(value_or_empty(name));
    for (const InputConfigMap& map : program_.config_maps) {
      if (map.name != wanted || map.namespace_ != workload.namespace_ || !given_.insert(&map).second) continue;
      workload.variables = {map.name, map.labels, map.data};
    }
  }

 private:
  const Program& program_;
  std::set<const InputConfigMap*> given_;
};

void resolve_variables(const Program& program, Model& model) {
  Variables variables(program);
  for (const BookkeeperResource& resource : program.bookkeeper) {
    const auto is_its = [&](const BookieModel& set) { return set.workload.origin == resource.document; };
    variables.give(resource.spec.env_vars, std::find_if(model.bookkeeper.begin(), model.bookkeeper.end(), is_its)->workload);
  }
  for (std::size_t i = 0; i < program.pravega.size(); ++i) {
    variables.give(value_or_empty(program.pravega[i].spec.pravega).segment_store_env_vars, model.pravega[i].segment_store.workload);
  }
}

}  // namespace

Model resolve(const Program& program, const Links& links, const Platform& platform, Mode mode, std::string_view only_kind) {
  const Selection selected = select_resources(program, only_kind);
  Model model = mode == Mode::operators ? resolve_operators(selected) : resolve_hardened(selected, program, links, platform);
  if (mode == Mode::hardened && only_kind.empty()) resolve_policies(program, links, platform, model);
  if (!program.config_maps.empty()) resolve_variables(program, model);
  return model;
}

}  // namespace pvg
