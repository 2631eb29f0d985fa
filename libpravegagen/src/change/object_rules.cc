// The rules for single objects: fields that the API server does not update, and PVCs that would no longer be used.
#include <algorithm>
#include <set>
#include <utility>

#include "change/comparison.h"
#include "compare/fixed_fields.h"
#include "compare/workload_change.h"
#include "model/placement.h"
#include "program/kinds.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::change {

namespace {

constexpr std::string_view kRecreateAlone =
    "run `pravegagen apply`, which recreates the object without deleting its pods or PersistentVolumeClaims";

// Returns " from A to B", or nothing if a value is too large for a sentence.
std::string scalar_change(const FieldChange& field) {
  const auto is_scalar = [](const Value& value) { return !value.is_map() && !value.is_list(); };
  const auto text = [](const Value& value) { return value.is_null() ? std::string("unset") : compact_json(value); };
  return is_scalar(field.before) && is_scalar(field.after) ? " from " + text(field.before) + " to " + text(field.after) : std::string();
}

bool is_of_bookies(const ComparedObject& object) { return cluster_of(object).kind == kBookkeeperCluster.kind; }

void check_immutable_field(const ComparedObject& object, const FieldChange& field, Comparison& comparison) {
  for (const FixedField& fixed : fixed_fields()) {
    if (fixed.kind != object.kind) continue;
    const std::string path = fixed.path.text();
    if (!is_at_or_below(field.path, path)) continue;
    const std::string_view hint =
        fixed.way == NewValue::never            ? "restore the previous value, because it determines where the data is stored"
        : fixed.way == NewValue::recreate_alone ? kRecreateAlone
                                                : "run `pravegagen apply`, which deletes and recreates the object";
    comparison.report_object(object,
                             {fixed.way == NewValue::never ? Verdict::forbidden : Verdict::needs_plan, Code::immutable_field, path,
                              concat({"in ", title(object), ", ", path, " cannot change", field.path == path ? scalar_change(field) : "",
                                      ": the field is immutable, so the API server rejects the update"}),
                              std::string(hint)});
  }
}

void check_claim_field(const ComparedObject& claim, const FieldChange& field, Comparison& comparison) {
  if (!is_at_or_below(field.path, "spec") || (!is_fixed(claim.kind, field.path) && is_growth(field))) return;
  if (is_claim_update(field.path, field)) return;
  const bool is_class = field.path.ends_with(kAttributesClass);
  comparison.report_object(claim,
                           {Verdict::forbidden, Code::immutable_field, field.path,
                            concat({"in ", title(claim), ", ", field.path, " cannot change", scalar_change(field),
                                    is_class ? ": the API server does not remove the VolumeAttributesClass of a volume"
                                             : ": the API server accepts only a size increase for an existing PersistentVolumeClaim"}),
                            is_class ? "set the field to a VolumeAttributesClass with the parameters that you want"
                                     : "restore the previous value, or create a new PersistentVolumeClaim and copy the data to it"});
}

void check_claim_templates(const ObjectDifference& difference, const ComparedObject& set, Comparison& comparison) {
  const WorkloadChange what = workload_change(difference, difference.object, set);
  for (const std::string& name : what.lost_claims) report_lost_claims(set, name, comparison);
  for (const std::string& name : what.new_claims) {
    comparison.report_object(set, {Verdict::needs_plan, Code::immutable_field, name,
                                   concat({"the volumeClaimTemplate \"", name, "\" cannot be added to ", title(set),
                                           ": volumeClaimTemplates are immutable, so the API server rejects the update"}),
                                   concat({kRecreateAlone, " and then replaces the pods one at a time"})});
  }
  constexpr std::string_view kPrefix = "spec.volumeClaimTemplates[\"";
  for (const FieldChange& field : difference.fields) {
    const std::string_view path = field.path;
    const std::size_t end = path.find("\"].");
    if (!path.starts_with(kPrefix) || end == std::string_view::npos) continue;
    const std::string_view inner = path.substr(end + 3);
    comparison.report_object(
        set, {Verdict::needs_plan, Code::immutable_field, field.path,
              concat({"in the volumeClaimTemplate \"", path.substr(kPrefix.size(), end - kPrefix.size()), "\" of ", title(set), ", ", inner,
                      " cannot change", scalar_change(field), ": volumeClaimTemplates are immutable"}),
              inner == "spec.resources.requests.storage" && is_growth(field)
                  ? "run `pravegagen apply`, which expands the volumes; their StorageClass must allow volume expansion"
                  : concat({kRecreateAlone,
                            is_claim_update(inner, field) ? "" : "; the change then applies only to new PersistentVolumeClaims"})});
  }
}

// Adds every text in the tree. Those that are not names of zones are harmless candidates.
void collect_texts(const Value& value, std::set<std::string>& out) {
  if (value.is_string()) out.insert(value.string());
  for (const Value& item : items(value)) collect_texts(item, out);
  for (const Member& member : members(value)) collect_texts(member.value, out);
}

void check_zones(const ComparedObject& old_set, const ComparedObject& set, Comparison& comparison) {
  if (claim_templates(old_set).empty()) return;
  const Value& before = at(old_set.tree, {"spec", "template", "spec"});
  const Value& after = at(set.tree, {"spec", "template", "spec"});
  std::set<std::string> zones = {""};  // The empty name stands for the zones that neither side mentions.
  for (const Value* pod : {&before, &after}) {
    collect_texts(at(*pod, "nodeSelector"), zones);
    collect_texts(at(*pod, {"affinity", "nodeAffinity"}), zones);
  }
  std::erase_if(zones,
                [&](const std::string& zone) { return !placement::allows_zone(before, zone) || placement::allows_zone(after, zone); });
  if (zones.empty()) return;
  const std::string excluded = zones.contains("") ? "some zones" : join(std::vector<std::string>(zones.begin(), zones.end()), ", ");
  comparison.report_object(
      set, {Verdict::uncertain, Code::excluded_zone, "zones",
            concat({"the pods of ", title(set), " can no longer run in ", excluded,
                    "; a zonal or local volume there cannot move, so its pod stays Pending after the restart"}),
            is_of_bookies(set) ? concat({"if volumes are there, ", kNewBookies})
                               : "if volumes are there, run `pravegagen apply --replace=POD` for each member when it becomes Pending"});
}

std::string storage_key(std::string_view kind, std::string_view namespace_, std::string_view name) {
  return concat({kind, "/", kind == "PersistentVolume" ? std::string_view() : namespace_, "/", name});
}

void check_removed_object(const ComparedObject& object, const std::set<std::string>& used_storage, Comparison& comparison) {
  const bool is_storage = is_data(object);
  if (!is_storage && claim_templates(object).empty()) return;
  // A custom resource that is removed as a whole has its own finding.
  const auto cluster = comparison.clusters.find(cluster_of(object));
  if (cluster != comparison.clusters.end() && cluster->second.after.empty()) return;
  Finding finding{Verdict::data_loss, Code::lost_claims, "",
                  title(object) + (is_storage ? " is no longer rendered, and deleting or pruning it can delete the data on its volume"
                                              : " is no longer rendered, so no pod would use the data on its PersistentVolumeClaims"),
                  "undo the change that renames or removes this object, or migrate the data first"};
  if (!is_storage && is_of_bookies(object)) {
    finding.verdict = Verdict::needs_plan;
    finding.hint = "run `pravegagen apply`, which decommissions its bookies one at a time";
  } else if (is_storage && used_storage.contains(storage_key(object.kind, object.namespace_, object.name))) {
    finding.verdict = Verdict::needs_plan;
    finding.hint = "the pods still use this object, so exclude it from pruning; `pravegagen plan` keeps it";
  }
  comparison.report_object(object, std::move(finding));
}

}  // namespace

void report_lost_claims(const ComparedObject& set, const std::string& name, Comparison& comparison) {
  comparison.report_object(set,
                           {Verdict::data_loss, Code::lost_claims, name,
                            concat({"the PersistentVolumeClaims ", name, "-", set.name,
                                    "-* would no longer be mounted, so the pods would start without that data"}),
                            is_of_bookies(set) ? concat({"restore the previous directory options and spec.storage; or ", kNewBookies})
                                               : "restore the previous storage settings, such as spec.storageType of a ZookeeperCluster"});
}

void check_objects(Comparison& comparison) {
  std::set<std::string> used_storage;
  for (const ComparedObject& workload : comparison.input.after.objects) {
    for (const Value& volume : items(at(workload.tree, {"spec", "template", "spec", "volumes"}))) {
      const std::string_view claim = at(volume, "persistentVolumeClaim").text_at("claimName");
      if (claim.empty()) continue;
      used_storage.insert(storage_key("PersistentVolumeClaim", workload.namespace_, claim));
      const ComparedObject* old = comparison.before.find({"v1", "PersistentVolumeClaim", workload.namespace_, claim});
      if (old != nullptr) used_storage.insert(storage_key("PersistentVolume", "", at(old->tree, "spec").text_at("volumeName")));
    }
  }
  for (const ObjectDifference& difference : comparison.input.differences) {
    if (difference.kind == ChangeKind::removed) check_removed_object(difference.object, used_storage, comparison);
    if (difference.kind != ChangeKind::changed) continue;
    const ComparedObject& object = *comparison.after.find(difference.object);
    for (const FieldChange& field : difference.fields) {
      check_immutable_field(object, field, comparison);
      if (object.kind == "PersistentVolumeClaim") check_claim_field(object, field, comparison);
    }
    if (object.kind != "StatefulSet") continue;
    check_claim_templates(difference, object, comparison);
    check_zones(difference.object, object, comparison);
  }
}

}  // namespace pvg::change
