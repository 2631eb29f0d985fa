#include "bundle/chart_values.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "compare/object_shapes.h"
#include "model/labels.h"
#include "value/quantity.h"

namespace pvg {

namespace {

constexpr std::string_view kZookeeper = "ZookeeperCluster";
constexpr std::string_view kBookkeeper = "BookkeeperCluster";
constexpr std::string_view kPravega = "PravegaCluster";

constexpr std::string_view kAboutSize = "Size of each volume. It cannot be changed after the first installation.";
constexpr std::string_view kAboutBookieSize =
    "Size of each volume. It cannot be changed after the first installation. To reduce it, regenerate the chart, because limits follow it.";
constexpr std::string_view kAboutClass =
    "StorageClass of the volumes (empty: the default class). It cannot be changed after the first installation.";
constexpr std::string_view kAboutVersion = "Change only the patch version here. For another major or minor version, regenerate the chart.";

// In the order of values.yaml. Memory is not among them: the options of Java go with it, which validate compares and a chart cannot.
constexpr std::array kChartRows = {
    ChartValueRow{"zookeeper.replicas", kZookeeper, "spec.replicas", ValueForm::count, ""},
    ChartValueRow{"zookeeper.image.repository", kZookeeper, "spec.image.repository", ValueForm::repository, ""},
    ChartValueRow{"zookeeper.image.tag", kZookeeper, "spec.image.tag", ValueForm::tag, ""},
    ChartValueRow{"zookeeper.image.pullPolicy", kZookeeper, "spec.image.pullPolicy", ValueForm::pull_policy, ""},
    ChartValueRow{"zookeeper.persistence.size", kZookeeper, "spec.persistence.spec.resources.requests.storage", ValueForm::quantity,
                  kAboutSize},
    ChartValueRow{"zookeeper.persistence.storageClass", kZookeeper, "spec.persistence.spec.storageClassName", ValueForm::storage_class,
                  kAboutClass},
    ChartValueRow{"bookkeeper.replicas", kBookkeeper, "spec.replicas", ValueForm::growing_count,
                  "Only increase this value. To scale down, use pravegagen plan, which decommissions the bookies first."},
    ChartValueRow{"bookkeeper.version", kBookkeeper, "spec.version", ValueForm::patch_version, kAboutVersion},
    ChartValueRow{"bookkeeper.image.repository", kBookkeeper, "spec.image.imageSpec.repository", ValueForm::repository, ""},
    ChartValueRow{"bookkeeper.image.pullPolicy", kBookkeeper, "spec.image.imageSpec.pullPolicy", ValueForm::pull_policy, ""},
    ChartValueRow{"bookkeeper.cpu.request", kBookkeeper, "spec.resources.requests.cpu", ValueForm::quantity, ""},
    ChartValueRow{"bookkeeper.cpu.limit", kBookkeeper, "spec.resources.limits.cpu", ValueForm::quantity, ""},
    ChartValueRow{"bookkeeper.journal.size", kBookkeeper, "spec.storage.journalVolumeClaimTemplate.resources.requests.storage",
                  ValueForm::quantity, kAboutBookieSize},
    ChartValueRow{"bookkeeper.journal.storageClass", kBookkeeper, "spec.storage.journalVolumeClaimTemplate.storageClassName",
                  ValueForm::storage_class, kAboutClass},
    ChartValueRow{"bookkeeper.ledgers.size", kBookkeeper, "spec.storage.ledgerVolumeClaimTemplate.resources.requests.storage",
                  ValueForm::quantity, kAboutBookieSize},
    ChartValueRow{"bookkeeper.ledgers.storageClass", kBookkeeper, "spec.storage.ledgerVolumeClaimTemplate.storageClassName",
                  ValueForm::storage_class, kAboutClass},
    ChartValueRow{"bookkeeper.index.size", kBookkeeper, "spec.storage.indexVolumeClaimTemplate.resources.requests.storage",
                  ValueForm::quantity, kAboutSize},
    ChartValueRow{"bookkeeper.index.storageClass", kBookkeeper, "spec.storage.indexVolumeClaimTemplate.storageClassName",
                  ValueForm::storage_class, kAboutClass},
    ChartValueRow{"pravega.version", kPravega, "spec.version", ValueForm::patch_version, kAboutVersion},
    ChartValueRow{"pravega.image.repository", kPravega, "spec.pravega.image.repository", ValueForm::repository, ""},
    ChartValueRow{"pravega.image.pullPolicy", kPravega, "spec.pravega.image.pullPolicy", ValueForm::pull_policy, ""},
    ChartValueRow{"pravega.longTermStorage.claimName", kPravega, "spec.pravega.longtermStorage.filesystem.persistentVolumeClaim.claimName",
                  ValueForm::claim_name, "Name of an existing PersistentVolumeClaim for long-term storage."},
    ChartValueRow{"controller.replicas", kPravega, "spec.pravega.controllerReplicas", ValueForm::count, ""},
    ChartValueRow{"controller.cpu.request", kPravega, "spec.pravega.controllerResources.requests.cpu", ValueForm::quantity, ""},
    ChartValueRow{"controller.cpu.limit", kPravega, "spec.pravega.controllerResources.limits.cpu", ValueForm::quantity, ""},
    ChartValueRow{"segmentStore.replicas", kPravega, "spec.pravega.segmentStoreReplicas", ValueForm::count, ""},
    ChartValueRow{"segmentStore.cpu.request", kPravega, "spec.pravega.segmentStoreResources.requests.cpu", ValueForm::quantity, ""},
    ChartValueRow{"segmentStore.cpu.limit", kPravega, "spec.pravega.segmentStoreResources.limits.cpu", ValueForm::quantity, ""},
};

constexpr std::array kSwitches = {
    ChartSwitch{"networkPolicy.enabled", "Create NetworkPolicies that restrict the traffic of the components.", Role::network_policy},
    ChartSwitch{"monitoring.podMonitor", "Create PodMonitors for the Prometheus Operator.", Role::pod_monitor},
    ChartSwitch{"monitoring.rules", "Create PrometheusRules with alerts for the Prometheus Operator.", Role::alerts},
    ChartSwitch{"monitoring.dashboard", "Create a ConfigMap with a Grafana dashboard.", Role::dashboard},
};

constexpr std::int64_t kReach = 32;  // counts are tried so far from what there is now

std::string setting(std::string_view kind, std::string_view path, std::string_view value) {
  return std::string(kind).append(".").append(path).append("=").append(value);
}

bool is_in(std::string_view set, char c) {
  for (std::size_t i = 0; i < set.size(); ++i) {
    if (i + 2 < set.size() && set[i + 1] == '-') {
      if (c >= set[i] && c <= set[i + 2]) return true;
      i += 2;
    } else if (c == set[i]) {
      return true;
    }
  }
  return false;
}

bool has_form(ValueForm form, std::string_view text) {
  const FormCharacters characters = characters_of(form);
  return !text.empty() && is_in(characters.first, text.front()) &&
         std::all_of(text.begin() + 1, text.end(), [&](char c) { return is_in(characters.rest, c); });
}

// "0.13." of "0.13.0"; empty for what is no such version.
std::string_view minor_version(std::string_view version) {
  const std::size_t last = version.rfind('.');
  const bool three = last != std::string_view::npos && last > 0 && std::count(version.begin(), version.end(), '.') == 2;
  return three ? version.substr(0, last + 1) : std::string_view();
}

// Returns a CPU amount with another processor count, or a volume size with the same derived settings, which a chart cannot compute.
std::string nearby_quantity(std::string_view now) {
  const std::int64_t whole = Quantity::parse(now).value_or(Quantity()).value();
  return whole < kMebi ? std::to_string(whole * 1000 + 1031) + "m" : std::to_string((whole / 1024 + 2) | 1) + "Ki";
}

// Other texts than the one at hand that a rendering may take; the first that it does take is compared.
std::vector<std::string> probes(ValueForm form, std::string_view now) {
  switch (form) {
    case ValueForm::quantity: return {nearby_quantity(now), "1031m", "131m", "1031Gi", "7331Gi"};
    case ValueForm::pull_policy: return {now == "Always" ? "Never" : "Always"};
    case ValueForm::patch_version: return {std::string(minor_version(now)) + "977"};
    case ValueForm::repository: return {"other.example/of/this"};
    case ValueForm::tag: return {std::string(minor_version(now)) + "977"};
    default: return {"another-one-of-these"};
  }
}

// Returns the objects that a switch must not change. The chart renders the label of the default clients together with the policies.
std::vector<Value> other_trees(const Variant& variant, Role switched) {
  std::vector<Value> out;
  for (const BundleObject& object : variant.objects) {
    if (object.role == switched) continue;
    if (Value* labels = member_at(out.emplace_back(object.tree), "metadata.labels")) labels->erase(labels::kDefaultClients);
  }
  return out;
}

class Finder {
 public:
  Finder(const MakeVariant& make, const std::vector<Value>& resources) : make_(make), resources_(resources) {}

  ChartContent find() {
    const std::optional<Variant> given = make_({});
    if (!given) return {};
    base_ = *given;
    write_present_values();
    for (const ChartSwitch& one : kSwitches) try_switch(one);
    for (const ChartValueRow& row : kChartRows) {
      if (row.form == ValueForm::storage_class) write_class(row);
    }
    try_namespace();
    for (const ChartValueRow& row : kChartRows) try_row(row);
    content_.objects = std::move(base_.objects);
    return std::move(content_);
  }

 private:
  [[nodiscard]] std::optional<Variant> with(std::string more) const {
    std::vector<std::string> settings = settings_;
    settings.push_back(std::move(more));
    return make_(settings);
  }

  // One field of an image can change the defaults of the others, so all are written first, as they are.
  void write_present_values() {
    std::vector<std::string> present;
    for (const ChartValueRow& row : kChartRows) {
      const bool of_image = row.form == ValueForm::repository || row.form == ValueForm::tag || row.form == ValueForm::pull_policy;
      const Value* now = of_image ? value_of(row) : nullptr;
      if (now != nullptr) present.push_back(setting(row.kind, row.path, scalar_text(*now)));
    }
    const std::optional<Variant> same = make_(present);
    if (same && !warns_of_more(base_, *same) && fits(base_.objects, same->objects, {}, {})) settings_ = std::move(present);
  }

  // Adds the objects of a role to the chart if that changes no other.
  void try_switch(ChartSwitch one) {
    const bool is_for_policies = one.role == Role::network_policy;
    one.now = std::ranges::any_of(base_.objects, [&](const BundleObject& object) {
      return object.role == one.role && (!is_for_policies || object.state != PolicyState::if_false);
    });
    std::string wanted = setting("RenderConfig.spec", one.name, one.now ? "false" : "true");
    std::optional<Variant> other = with(wanted);
    if (!other || (!one.now && warns_of_more(base_, *other))) return;
    const Variant& with_objects = one.now ? base_ : *other;
    const Variant& without = one.now ? *other : base_;
    if (with_objects.objects.size() == without.objects.size() || other_trees(with_objects, one.role) != other_trees(without, one.role))
      return;
    if (!one.now) {
      settings_.push_back(std::move(wanted));
      base_ = std::move(*other);
    }
    content_.switches.push_back(one);
  }

  [[nodiscard]] const Value* value_of(const ChartValueRow& row) const {
    const auto found =
        std::find_if(resources_.begin(), resources_.end(), [&](const Value& one) { return one.text_at("kind") == row.kind; });
    return found == resources_.end() ? nullptr : member_at(*found, row.path);
  }
  [[nodiscard]] bool has_kind(std::string_view kind) const {
    return std::any_of(resources_.begin(), resources_.end(), [&](const Value& one) { return one.text_at("kind") == kind; });
  }

  // A storage class that is not given has no place in the objects, so one is given. The chart leaves it out again while it is empty.
  void write_class(const ChartValueRow& row) {
    if (!has_kind(row.kind) || value_of(row) != nullptr) return;
    std::string stem = "class-of-" + file_stem(row.name);
    std::replace(stem.begin(), stem.end(), '.', '-');
    std::string wanted = setting(row.kind, row.path, stem);
    std::optional<Variant> other = with(wanted);
    if (!other || warns_of_more(base_, *other)) return;
    settings_.push_back(std::move(wanted));
    base_ = std::move(*other);
    classes_.emplace(row.name, stem);
  }

  // The release's namespace stands for that of the resources, where all have one.
  void try_namespace() {
    if (resources_.empty()) return;
    const Value* metadata = resources_.front().find("metadata");
    const std::string now(metadata == nullptr ? "" : metadata->text_at("namespace"));
    ChartValue value;
    value.form = ValueForm::claim_name;
    value.now = now;
    value.in_objects = now;
    if (!now.empty()) accept_text(std::move(value), "*", "metadata.namespace", "the namespace");
  }

  // Helm updates the StatefulSets of all zones at once, so a change to their pod template would restart a bookie in every zone.
  [[nodiscard]] bool restarts_all_zones(const ChartValueRow& row) const {
    if (row.kind != kBookkeeper || row.form == ValueForm::growing_count || row.path.starts_with("spec.storage.")) return false;
    return std::any_of(resources_.begin(), resources_.end(),
                       [](const Value& one) { return items(at(one, {"spec", "rackAwareness", "zones"})).size() > 1; });
  }

  void try_row(const ChartValueRow& row) {
    if (!has_kind(row.kind)) return;
    const Value* now = value_of(row);
    const auto given = classes_.find(row.name);
    if (now == nullptr && given == classes_.end()) return;
    if (restarts_all_zones(row)) {
      content_.fixed.emplace_back(row.name);
      return;
    }
    ChartValue value;
    value.name = row.name;
    value.field = std::string(row.kind).append(".").append(row.path);
    value.about = row.about;
    value.form = row.form;
    value.now = now == nullptr ? Value("") : *now;
    value.in_objects = now == nullptr ? given->second : scalar_text(*now);
    if (row.form == ValueForm::count || row.form == ValueForm::growing_count) {
      accept_count(std::move(value), row);
    } else {
      accept_text(std::move(value), row.kind, row.path, row.name);
    }
  }

  // With every other value changed too, so that no two values act on each other.
  [[nodiscard]] bool fits_together(const Slots& slots, const std::string& wanted, const std::string& is) {
    std::vector<std::string> settings = settings_;
    settings.insert(settings.end(), changed_.begin(), changed_.end());
    settings.push_back(wanted);
    std::vector<std::string> values = now_changed_;
    values.push_back(is);
    const std::optional<Variant> all = make_(settings);
    return all && fits(base_.objects, all->objects, slots, values);
  }

  void accept(ChartValue value, const Slots& slots, const std::string& wanted, const std::string& is, std::string_view title) {
    Slots all = content_.slots;
    if (slots.empty() || !add_slots(slots, all) || !fits_together(all, wanted, is)) {
      content_.fixed.emplace_back(title);
      return;
    }
    content_.slots = std::move(all);
    content_.values.push_back(std::move(value));
    changed_.push_back(wanted);
    now_changed_.push_back(is);
  }

  void accept_text(ChartValue value, std::string_view kind, std::string_view path, std::string_view title) {
    if (!has_form(value.form, value.in_objects)) return;
    if (value.form == ValueForm::patch_version && minor_version(value.in_objects).empty()) return;
    for (const std::string& probe : probes(value.form, value.in_objects)) {
      const std::string wanted = setting(kind, path, probe);
      const std::optional<Variant> other = with(wanted);
      if (!other || warns_of_more(base_, *other)) continue;
      Slots slots;
      if (!find_text_slots(base_.objects, other->objects, value.in_objects, probe, content_.values.size(), slots)) slots.clear();
      accept(std::move(value), slots, wanted, probe, title);
      return;
    }
    content_.fixed.emplace_back(title);
  }

  void accept_count(ChartValue value, const ChartValueRow& row) {
    if (value.now.kind() != Kind::integer) return;
    const std::int64_t now = value.now.integer();
    std::map<std::int64_t, std::vector<BundleObject>> others;
    const std::int64_t first = row.form == ValueForm::growing_count ? now : std::max<std::int64_t>(1, now - kReach);
    for (std::int64_t count = first; count <= now + kReach; ++count) {
      if (count == now) continue;
      std::optional<Variant> other = with(setting(row.kind, row.path, std::to_string(count)));
      const bool of_one_shape = other && other->objects.size() == base_.objects.size();
      if (of_one_shape && !warns_of_more(base_, *other)) others.emplace(count, std::move(other->objects));
    }
    Slots slots;
    value.allowed = find_count_slots(base_.objects, others, now, content_.values.size(), slots);
    if (value.allowed.size() < 2) {
      content_.fixed.emplace_back(row.name);
      return;
    }
    const std::int64_t last = *value.allowed.rbegin();
    const std::string is = std::to_string(last == now ? *value.allowed.begin() : last);
    accept(std::move(value), slots, setting(row.kind, row.path, is), is, row.name);
  }

  const MakeVariant& make_;
  const std::vector<Value>& resources_;
  Variant base_;
  ChartContent content_;
  std::vector<std::string> settings_;                // what the chart has and the run has not
  std::map<std::string_view, std::string> classes_;  // that stand for none, by the name of the value
  std::vector<std::string> changed_;                 // a setting for each value, which makes it another
  std::vector<std::string> now_changed_;             // what each value is then
};

}  // namespace

ChartContent chart_content(const MakeVariant& make, const std::vector<Value>& resources) { return Finder(make, resources).find(); }

FormCharacters characters_of(ValueForm form) {
  switch (form) {
    case ValueForm::quantity: return {"0-9", "0-9A-Za-z."};
    case ValueForm::repository: return {"0-9A-Za-z", "0-9A-Za-z._/:-"};
    case ValueForm::tag:
    case ValueForm::patch_version: return {"0-9A-Za-z_", "0-9A-Za-z_.-"};
    case ValueForm::pull_policy: return {"A-Z", "A-Za-z"};
    default: return {"0-9a-z", "0-9a-z.-"};
  }
}

}  // namespace pvg
