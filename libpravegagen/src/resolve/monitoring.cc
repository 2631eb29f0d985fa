#include "model/monitoring.h"

#include <map>
#include <set>
#include <span>
#include <utility>

#include "model/checksum.h"
#include "resolve/hardened.h"
#include "resolve/monitoring_facts.h"
#include "resolve/monitoring_tables.h"
#include "resolve/resolve.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

using hardened::App;
using monitoring::AlertRow;
using monitoring::Facts;
using monitoring::PanelRow;

constexpr std::string_view kMonitoringComponent = "monitoring";
constexpr std::string_view kDashboardLabel = "grafana_dashboard";  // what Grafana's sidecar looks for

MonitoringObject object(Component component, const WorkloadModel& workload, std::string name, TextMap labels) {
  return {component, workload.origin, std::move(name), workload.namespace_, std::move(labels)};
}

PodMonitorModel pod_monitor(Component component, const WorkloadModel& workload, std::string name, std::string_view port,
                            std::string_view path) {
  PodMonitorModel model;
  model.object = object(component, workload, std::move(name), workload.labels.object);
  model.selector = workload.labels.target;
  model.port = port;
  model.path = path;
  return model;
}

void add_alerts(std::span<const AlertRow> rows, const Facts& facts, AlertGroupModel& group) {
  for (const AlertRow& row : rows) {
    const auto name = monitoring::fill(row.name, facts);
    const auto expression = monitoring::fill(row.expression, facts);
    const auto summary = monitoring::fill(row.summary, facts);
    const auto description = monitoring::fill(row.description, facts);
    if (!name || !expression || !summary || !description) continue;
    group.alerts.push_back({*name, *expression, std::string(row.pending), std::string(row.severity), *summary, *description});
  }
}

AlertGroupModel alert_group(std::string_view name, std::span<const AlertRow> rows, const Facts& facts) {
  AlertGroupModel group;
  group.name = name;
  add_alerts(rows, facts, group);
  add_alerts(monitoring::common_alerts(), facts, group);
  return group;
}

void add_panels(std::span<const PanelRow> rows, const Facts& facts, PanelRowModel& to) {
  bool made = false;
  for (const PanelRow& row : rows) {
    const auto expression = monitoring::fill(row.expression, facts);
    const auto legend = monitoring::fill(row.legend, facts);
    if (!row.title.empty()) {
      made = expression.has_value();
      if (made) to.panels.push_back({std::string(row.title), std::string(row.unit), {}});
    }
    if (made && expression && legend) to.panels.back().queries.push_back({*expression, *legend});
  }
}

PanelRowModel panel_row(std::string title, std::span<const PanelRow> rows, const Facts& facts) {
  PanelRowModel row;
  row.title = std::move(title);
  add_panels(rows, facts, row);
  add_panels(monitoring::common_panels(), facts, row);
  return row;
}

// What Grafana knows the dashboard by: at most 40 characters, the same at every run.
std::string uid(const MonitoringObject& object) { return "pravegagen-" + fnv1a(object.namespace_ + "/" + object.name); }

std::string title_of(std::string_view what, std::string_view cluster, std::string_view namespace_) {
  return std::string(what) + " " + std::string(cluster) + " (" + std::string(namespace_) + ")";
}

// Everything that is made for one run, in the order of its resources.
class Resolver {
 public:
  Resolver(const Program& program, const Links& links, const Platform& platform, const Model& model, const DeploymentSettings& settings)
      : program_(program), links_(links), platform_(platform), model_(model), settings_(settings) {
    for (const BookieModel& set : model.bookkeeper) sets_[set.workload.origin].push_back(&set);
  }

  MonitoringModel resolve() {
    if (platform_.monitoring.pod_monitor) add_pod_monitors();
    if (platform_.monitoring.rules) add_all_alerts();
    if (platform_.monitoring.dashboard) add_dashboards();
    add_labels(out_.pod_monitors);
    add_labels(out_.alerts);
    add_labels(out_.dashboards);
    return std::move(out_);
  }

 private:
  void add_pod_monitors();
  void add_all_alerts();
  void add_dashboards();
  template <typename Model>
  void add_labels(std::vector<Model>& models) const {
    for (Model& model : models) {
      for (const auto& [key, value] : platform_.monitoring.labels) model.object.labels.set(key, value);
    }
  }

  [[nodiscard]] Facts zookeeper_facts(std::size_t i) const { return monitoring::facts_of(model_.zookeeper[i], settings_.zookeeper[i]); }
  [[nodiscard]] Facts bookie_facts(std::size_t index) const;
  [[nodiscard]] Facts store_facts(std::size_t i) const {
    return monitoring::facts_of(model_.pravega[i].segment_store, program_.pravega[i].name, settings_.segment_stores[i]);
  }
  [[nodiscard]] Facts controller_facts(std::size_t i) const {
    return monitoring::facts_of(model_.pravega[i].controller, program_.pravega[i].name, settings_.controllers[i]);
  }
  [[nodiscard]] const std::vector<const BookieModel*>& sets_of(const BookkeeperResource& resource) const {
    return sets_.at(resource.document);
  }
  [[nodiscard]] TextMap labels(App app, const std::string& cluster) const {
    return hardened::instance_labels(app, kMonitoringComponent, cluster, platform_);
  }
  DashboardModel dashboard(MonitoringObject object, std::string title) const;
  void add_zookeeper_row(const ZookeeperResource* resource, DashboardModel& to);
  void add_bookie_row(const BookkeeperResource* resource, DashboardModel& to);

  const Program& program_;
  const Links& links_;
  const Platform& platform_;
  const Model& model_;
  const DeploymentSettings& settings_;
  std::map<const Document*, std::vector<const BookieModel*>> sets_;  // by the resources of the bookies
  MonitoringModel out_;
  std::set<const void*> shown_;  // the resources that have a dashboard already
};

Facts Resolver::bookie_facts(std::size_t index) const {
  const BookkeeperResource& resource = program_.bookkeeper[index];
  const PravegaResource* writer = links_.bookkeeper[index].pravega;
  return monitoring::facts_of(
      sets_of(resource), resource.name, settings_.bookies[index],
      writer == nullptr ? nullptr : &settings_.segment_stores[static_cast<std::size_t>(writer - program_.pravega.data())].ledgers);
}

void Resolver::add_pod_monitors() {
  for (const ZookeeperModel& zookeeper : model_.zookeeper) {
    out_.pod_monitors.push_back(pod_monitor(Component::zookeeper, zookeeper.workload, zookeeper.workload.name, "metrics", "/metrics"));
  }
  for (std::size_t i = 0; i < program_.bookkeeper.size(); ++i) {
    const BookkeeperResource& resource = program_.bookkeeper[i];
    const BookieModel& set = *sets_of(resource).front();
    if (!settings_.bookies[i].exports_prometheus) continue;
    // The label that tells a set of a zone from the others is not in what they have in common.
    out_.pod_monitors.push_back(pod_monitor(Component::bookie, set.workload, names::bookie(resource.name), "http", "/metrics"));
    out_.pod_monitors.back().names_no_format = true;
    if (!set.auto_recovery) continue;
    out_.pod_monitors.push_back(pod_monitor(Component::auto_recovery, *set.auto_recovery, set.auto_recovery->name, "http", "/metrics"));
    out_.pod_monitors.back().names_no_format = true;
  }
  const auto add = [&](Component component, const WorkloadModel& workload, const EffectiveSettings& settings) {
    out_.pod_monitors.push_back(pod_monitor(component, workload, workload.name, names::kRestPort, "/prometheus"));
    out_.pod_monitors.back().tls = settings.has_tls;
  };
  for (std::size_t i = 0; i < model_.pravega.size(); ++i) {
    const PravegaModel& pravega = model_.pravega[i];
    if (pravega.segment_store.rest_port) add(Component::segment_store, pravega.segment_store.workload, settings_.segment_stores[i]);
    if (settings_.controllers[i].exports_prometheus) add(Component::controller, pravega.controller.workload, settings_.controllers[i]);
  }
}

void Resolver::add_all_alerts() {
  for (std::size_t i = 0; i < model_.zookeeper.size(); ++i) {
    const ZookeeperModel& zookeeper = model_.zookeeper[i];
    const std::string& cluster = zookeeper.cluster;
    out_.alerts.push_back(
        {object(Component::zookeeper, zookeeper.workload, names::zookeeper_alerts(cluster), labels(App::zookeeper, cluster)),
         {alert_group("zookeeper", monitoring::zookeeper_alerts(), zookeeper_facts(i))}});
  }
  for (std::size_t i = 0; i < program_.bookkeeper.size(); ++i) {
    const std::string& cluster = program_.bookkeeper[i].name;
    const WorkloadModel& workload = sets_of(program_.bookkeeper[i]).front()->workload;
    out_.alerts.push_back({object(Component::bookie, workload, names::bookie_alerts(cluster), labels(App::bookkeeper, cluster)),
                           {alert_group("bookie", monitoring::bookie_alerts(), bookie_facts(i))}});
    if (const std::optional<WorkloadModel>& recovery = sets_of(program_.bookkeeper[i]).front()->auto_recovery) {
      const Facts facts = monitoring::auto_recovery_facts(*recovery, cluster, settings_.bookies[i]);
      out_.alerts.back().groups.push_back(alert_group("autorecovery", {}, facts));
    }
  }
  for (std::size_t i = 0; i < program_.pravega.size(); ++i) {
    const std::string& cluster = program_.pravega[i].name;
    const PravegaModel& pravega = model_.pravega[i];
    out_.alerts.push_back(
        {object(Component::pravega, pravega.controller.workload, names::pravega_alerts(cluster), labels(App::pravega, cluster)),
         {alert_group("segment-store", monitoring::segment_store_alerts(), store_facts(i)),
          alert_group("controller", monitoring::controller_alerts(), controller_facts(i))}});
  }
}

DashboardModel Resolver::dashboard(MonitoringObject object, std::string title) const {
  DashboardModel model;
  object.labels.set(kDashboardLabel, "1");
  model.file = object.name + ".json";
  model.uid = uid(object);
  model.title = std::move(title);
  model.object = std::move(object);
  return model;
}

void Resolver::add_zookeeper_row(const ZookeeperResource* resource, DashboardModel& to) {
  if (resource == nullptr) return;
  shown_.insert(resource);
  const auto index = static_cast<std::size_t>(resource - program_.zookeeper.data());
  to.rows.push_back(panel_row("ZooKeeper", monitoring::zookeeper_panels(), zookeeper_facts(index)));
}

void Resolver::add_bookie_row(const BookkeeperResource* resource, DashboardModel& to) {
  if (resource == nullptr) return;
  shown_.insert(resource);
  const auto index = static_cast<std::size_t>(resource - program_.bookkeeper.data());
  to.rows.push_back(panel_row("Bookies", monitoring::bookie_panels(), bookie_facts(index)));
}

// One for each Pravega cluster, with the bookies and the ZooKeeper ensemble that it runs on; then one for what belongs
// to none.
void Resolver::add_dashboards() {
  for (std::size_t i = 0; i < program_.pravega.size(); ++i) {
    const std::string& cluster = program_.pravega[i].name;
    const PravegaModel& pravega = model_.pravega[i];
    const WorkloadModel& workload = pravega.controller.workload;
    DashboardModel made = dashboard(object(Component::pravega, workload, names::pravega_dashboard(cluster), labels(App::pravega, cluster)),
                                    title_of("Pravega", cluster, workload.namespace_));
    made.rows.push_back(panel_row("Segment stores", monitoring::segment_store_panels(), store_facts(i)));
    made.rows.push_back(panel_row("Controllers", monitoring::controller_panels(), controller_facts(i)));
    add_bookie_row(links_.pravega[i].bookkeeper, made);
    add_zookeeper_row(links_.pravega[i].zookeeper, made);
    out_.dashboards.push_back(std::move(made));
  }
  for (std::size_t i = 0; i < program_.bookkeeper.size(); ++i) {
    const BookkeeperResource& resource = program_.bookkeeper[i];
    if (shown_.contains(&resource)) continue;
    const WorkloadModel& workload = sets_of(resource).front()->workload;
    DashboardModel made =
        dashboard(object(Component::bookie, workload, names::bookie_dashboard(resource.name), labels(App::bookkeeper, resource.name)),
                  title_of("BookKeeper", resource.name, resource.namespace_));
    add_bookie_row(&resource, made);
    add_zookeeper_row(links_.bookkeeper[i].zookeeper, made);
    out_.dashboards.push_back(std::move(made));
  }
  for (std::size_t i = 0; i < program_.zookeeper.size(); ++i) {
    const ZookeeperResource& resource = program_.zookeeper[i];
    if (shown_.contains(&resource)) continue;
    DashboardModel made = dashboard(object(Component::zookeeper, model_.zookeeper[i].workload, names::zookeeper_dashboard(resource.name),
                                           labels(App::zookeeper, resource.name)),
                                    title_of("ZooKeeper", resource.name, resource.namespace_));
    add_zookeeper_row(&resource, made);
    out_.dashboards.push_back(std::move(made));
  }
}

}  // namespace

MonitoringModel resolve_monitoring(const Program& program, const Links& links, const Platform& platform, const Model& model,
                                   const DeploymentSettings& settings) {
  return Resolver(program, links, platform, model, settings).resolve();
}

}  // namespace pvg
