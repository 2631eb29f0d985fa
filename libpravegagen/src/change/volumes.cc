#include "change/volumes.h"

#include <algorithm>
#include <utility>

#include "change/stored_config.h"
#include "compare/workload_change.h"
#include "live/ownership.h"
#include "model/checksum.h"
#include "program/metadata.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

constexpr std::string_view kOwnRecord = "pravegagen.io/record";
constexpr std::int64_t kPravegaRecordCopies = 3;

void read_record(StoredData& data) {
  for (const ComparedObject* claim : data.claims) {
    const Value& annotations = at(claim->tree, {"metadata", "annotations"});
    if (annotations.find(data.annotation()) == nullptr) continue;
    data.source = claim;
    data.record = parse_record(annotations.text_at(data.annotation()));
    return;
  }
}

}  // namespace

bool has_numbered_name(const ComparedObject& object, std::string_view stem) {
  return object.name.starts_with(stem) && object.name.rfind('-') == stem.size() && ordinal_of(object.name) >= 0;
}

std::string_view StoredData::annotation() const {
  if (config.product != Product::pravega) return kOwnRecord;
  return config.component == Component::controller ? "pravegagen.io/record-controller" : "pravegagen.io/record-segment-store";
}

Volumes::Volumes(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live,
                 std::initializer_list<const ObjectIndex*> indexes) {
  for (const ComparedObject& object : live) {
    if (object.kind == "PersistentVolumeClaim" && metadata_text(object.tree, "deletionTimestamp").empty())
      claims_.emplace(concat({object.namespace_, "/", object.name}), &object);
  }
  for (const ComparedObject& object : rendered) {
    if (object.node == nullptr || !is_workload(object) || effective::server_container(object.tree) == nullptr) continue;
    effective::ServerConfig config = public_config(object, indexes);
    const std::vector<std::string> templates = config.product == Product::pravega ? std::vector<std::string>() : claim_templates(object);
    add({object, std::move(config)}, templates);
  }
  for (const auto& [name, claim] : claims_) add_recorded(*claim);
  for (const StoredData& data : all_) {
    if (data.config.component == Component::controller) continue;
    const effective::IndexedServer& server = index_.add(indexed_server(data.workload, data.config));
    sets_.emplace(server.workload, &data);
    if (server.component == Component::segment_store) stores_.emplace(server.node->origin, &server);
  }
  for (StoredData& data : all_) {
    if (data.config.product == Product::pravega && !claims_.empty()) find_pravega_claims(data, rendered);
  }
}

// A restored PVC can lack its labels and annotations. It counts if a pod would use it, or if it continues the sequence of ordinals.
void Volumes::add(StoredData data, const std::vector<std::string>& templates) {
  const ComparedObject& set = data.workload;
  std::multimap<std::string, const ComparedObject*> ordered;
  for (const std::string& one : templates) {
    const std::string stem = concat({one, "-", set.name});
    const std::string prefix = concat({set.namespace_, "/", stem, "-"});
    for (auto entry = claims_.lower_bound(prefix); entry != claims_.end() && entry->first.starts_with(prefix); ++entry) {
      if (!has_numbered_name(*entry->second, stem)) continue;
      ordered.emplace(concat({std::to_string(1000 + ordinal_of(entry->first)), one == "journal" ? "" : one}), entry->second);
    }
  }
  for (const auto& [key, claim] : ordered) {
    const std::int64_t ordinal = ordinal_of(claim->name);
    const bool is_marked = has_selector_labels(*claim, set) || !at(claim->tree, {"metadata", "annotations", kOwnRecord}).is_null();
    const bool is_reached = ordinal <= data.count || ordinal < replicas_of(set).value_or(0);
    const bool has_application = names_application(at(claim->tree, {"metadata", "labels"}));
    if (!is_marked && (!is_reached || (has_application && !has_our_marks(claim->tree)))) continue;
    data.claims.push_back(claim);
    if (!is_blank_claim(*claim)) data.count = ordinal + 1;
  }
  read_record(data);
  all_.push_back(std::move(data));
}

// A copy of a PVC has the annotations of the original, so the record must match the name of its PVC.
void Volumes::add_recorded(const ComparedObject& claim) {
  const std::string_view text = at(claim.tree, {"metadata", "annotations"}).text_at(kOwnRecord);
  if (text.empty() || std::ranges::any_of(all_, [&](const StoredData& one) {
        return one.workload.namespace_ == claim.namespace_ && std::ranges::count(one.claims, &claim) > 0;
      }))
    return;
  const Value record = parse_record(text);
  const std::string name(record.text_at("workload"));
  std::vector<std::string> templates;
  bool matches = false;
  for (const Value& one : items(at(record, "templates"))) {
    if (one.is_string()) matches = has_numbered_name(claim, concat({templates.emplace_back(one.string()), "-", name})) || matches;
  }
  if (!matches) return;
  for (StoredData& known : all_) {
    if (known.workload.name != name || known.workload.namespace_ != claim.namespace_) continue;
    // The input no longer has the volumeClaimTemplate of this PVC.
    if (known.source == nullptr) known.record = record;
    if (known.source == nullptr) known.source = &claim;
    return;
  }
  if (record.find("ledgerPath") == nullptr) return;
  add({{"apps/v1", "StatefulSet", claim.namespace_, name, nullptr, {}}}, templates);
  StoredData& data = all_.back();
  if (data.record.is_null()) data.record = record;
  data.config.component = Component::bookie;
  data.config.product = Product::bookkeeper;
  restore_record(data.record, data.workload, data.config);
}

// Bookies that already carry the record count too, because the input can point to other ledgers by mistake.
void Volumes::find_pravega_claims(StoredData& data, const std::vector<ComparedObject>& rendered) const {
  const Document* origin = data.workload.node->origin;
  const ObjectList used = bookies_of(data);
  std::multimap<std::string, const ComparedObject*> ordered;
  const std::string title = concat({"\"PravegaCluster/", metadata_text(origin->root, "name"), "\""});
  for (const StoredData& bookies : all_) {
    if (bookies.config.component != Component::bookie) continue;
    const bool is_used = std::ranges::count(used, &bookies.workload) > 0;
    if (!is_used && bookies.workload.namespace_ != data.workload.namespace_) continue;
    for (const ComparedObject* claim : bookies.claims) {
      const std::int64_t ordinal = ordinal_of(claim->name);
      if (ordinal >= kPravegaRecordCopies || !has_numbered_name(*claim, "journal-" + bookies.workload.name)) continue;
      if (is_used || at(claim->tree, {"metadata", "annotations"}).text_at(data.annotation()).find(title) != std::string_view::npos)
        ordered.emplace(concat({std::to_string(ordinal), claim->name}), claim);
    }
  }
  for (const auto& [key, claim] : ordered) data.claims.push_back(claim);
  for (const ComparedObject& object : rendered) {
    if (object.node == nullptr || object.node->origin != origin || object.kind != "PersistentVolumeClaim") continue;
    if (const auto found = claims_.find(concat({object.namespace_, "/", object.name}));
        found != claims_.end() && has_our_marks(found->second->tree))
      data.claims.push_back(found->second);
  }
  read_record(data);
}

ObjectList Volumes::bookies_of(const StoredData& pravega) const {
  const auto found = stores_.find(pravega.workload.node->origin);
  if (found == stores_.end()) return {};
  const effective::IndexedServer& stores = *found->second;
  const effective::RelatedServers related = index_.bookies_of(stores);
  // The path of the ledgers can be set where pravegagen does not read it. Such bookies count unless another cluster can be their writer.
  const auto is_only_writer = [&](const effective::IndexedServer& bookies) {
    return match_ensembles(bookies.ledgers, stores.ledgers) == Match::same && index_.writers_of(bookies).servers == std::vector{&stores};
  };
  ObjectList rendered;
  ObjectList outside;
  for (const effective::IndexedServer* bookies : related.servers) {
    if (!related.is_certain && (bookies->node == nullptr || !is_only_writer(*bookies))) continue;
    (bookies->node == nullptr ? outside : rendered).push_back(&sets_.at(bookies->workload)->workload);
  }
  return rendered.empty() ? outside : rendered;
}

ObjectList Volumes::claims_in(const std::string& namespace_) const {
  ObjectList out;
  for (auto entry = claims_.lower_bound(namespace_ + "/"); entry != claims_.end() && entry->second->namespace_ == namespace_; ++entry)
    out.push_back(entry->second);
  return out;
}

const StoredData* Volumes::ensemble_of(const effective::ServerConfig& client) const {
  for (const Address& address : client.ensemble.hosts) {
    const auto set = sets_.find(effective::zookeeper_of(address.host).value_or(ServiceName()));
    if (set != sets_.end() && set->second->config.component == Component::zookeeper) return set->second;
  }
  return nullptr;
}

std::string lost_metadata_advice(std::string_view volume) {
  return concat({"keep the volume with `kubectl patch pv ", volume.empty() ? "VOLUME" : volume,
                 R"( -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`, and then restore a backup or salvage the streams)",
                 " (see \"Disaster recovery\" in the manual)"});
}

std::string ledgers_annotation(const effective::ServerConfig& server) {
  return concat({kOwnRecord, "-ledgers-", fnv1a(server.ensemble.chroot + server.ledger_path.value)});
}

Value find_record(const ComparedObject& workload, const std::vector<ComparedObject>& live) {
  std::map<std::string, Value> records;
  for (const ComparedObject& claim : live) {
    if (claim.kind != "PersistentVolumeClaim" || claim.namespace_ != workload.namespace_) continue;
    const std::int64_t ordinal = ordinal_of(claim.name);
    for (const Member& annotation : members(at(claim.tree, {"metadata", "annotations"}))) {
      if (!annotation.key.starts_with(kOwnRecord) || !annotation.value.is_string()) continue;
      Value record = parse_record(annotation.value.string());
      if (record.text_at("workload") != workload.name) continue;
      records.emplace(
          concat({std::to_string(ordinal < 0 ? 9999 : 1000 + ordinal), claim.name.starts_with("journal-") ? "a" : "b", claim.name}),
          std::move(record));
    }
  }
  return records.empty() ? Value() : records.begin()->second;
}

bool has_selector_labels(const ComparedObject& object, const ComparedObject& workload) {
  const Value::Map& labels = members(at(workload.tree, {"spec", "selector", "matchLabels"}));
  const auto has_label = [&](const Member& label) { return at(object.tree, {"metadata", "labels", label.key}) == label.value; };
  return !labels.empty() && std::ranges::all_of(labels, has_label);
}

bool is_blank_claim(const ComparedObject& claim) {
  const Value& spec = at(claim.tree, "spec");
  return at(claim.tree, "status").text_at("phase") == "Pending" && spec.text_at("volumeName").empty() && at(spec, "dataSource").is_null() &&
         at(spec, "dataSourceRef").is_null() &&
         std::ranges::none_of(members(at(claim.tree, {"metadata", "annotations"})),
                              [](const Member& one) { return one.key.starts_with(kOwnRecord); });
}

bool delays_deletion(const ComparedObject& pod, const ComparedObject& claim) {
  const bool keeps_running = metadata_text(pod.tree, "deletionTimestamp").empty() && !at(pod.tree, {"spec", "nodeName"}).is_null();
  return keeps_running && !metadata_text(claim.tree, "deletionTimestamp").empty() && !is_blank_claim(claim);
}

ObjectList workload_pods(const ComparedObject& workload, const ObjectIndex& live) {
  ObjectList out;
  for (const ComparedObject* pod : live.named_after(workload)) {
    if (pod->kind != "Pod") continue;
    if (workload.kind == "StatefulSet" ? has_numbered_name(*pod, workload.name) : has_selector_labels(*pod, workload)) out.push_back(pod);
  }
  return out;
}

bool has_never_started(const ComparedObject& workload, const ObjectIndex& live) {
  const Value* server = effective::server_container(workload.tree);
  if (server == nullptr) return false;
  // An admission webhook can rewrite the registry of a pod's image, so only the last part is compared.
  const std::string_view image = server->text_at("image").substr(server->text_at("image").rfind('/') + 1);
  const auto has_image = [&](const Value& container) { return container.text_at("image").find(image) != std::string_view::npos; };
  bool is_prevented = false;
  for (const ComparedObject* pod : workload_pods(workload, live)) {
    if (std::ranges::none_of(items(at(pod->tree, {"spec", "containers"})), has_image)) continue;
    if (at(pod->tree, "status").text_at("phase") != "Pending") return false;
    for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
      for (const Value& container : items(at(pod->tree, {"status", list}))) {
        const std::string_view reason = at(container, {"state", "waiting"}).text_at("reason");
        if (container.text_at("name") == server->text_at("name") && (reason.empty() || !at(container, "lastState").empty())) return false;
        is_prevented = is_prevented || reason.find("Image") != std::string_view::npos;
      }
    }
    for (const std::string& one : claim_templates(workload)) {
      const ComparedObject* claim = live.find({ObjectKind::claim, pod->namespace_, concat({one, "-", pod->name})});
      is_prevented = is_prevented || (claim != nullptr && is_blank_claim(*claim));
    }
  }
  return is_prevented;
}

}  // namespace pvg::change
