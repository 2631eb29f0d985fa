#include "reconcile/resource_groups.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "compare/object_shapes.h"
#include "program/documents.h"
#include "program/link.h"
#include "program/metadata.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

bool has_finalizer_with_prefix(const Value& resource, std::string_view prefix) {
  return std::ranges::any_of(items(at(resource, {"metadata", "finalizers"})),
                             [&](const Value& name) { return name.is_string() && name.string().starts_with(prefix); });
}

// Returns the indexes of the resources that each resource connects to.
std::vector<std::vector<std::size_t>> dependencies_of(const std::vector<Value>& resources) {
  std::vector<Document> documents;
  for (const Value& resource : resources) {
    documents.push_back({0, static_cast<std::uint32_t>(documents.size()), with_span(input_document(resource), {}), {}});
  }
  Diagnostics reported_by_each_group;
  Program program = decode_program({{"", ""}}, documents, Mode::hardened, UnknownFields::keep, reported_by_each_group);
  const Links links = link(program, Mode::hardened, "cluster.local", reported_by_each_group);
  std::vector<std::vector<std::size_t>> out(resources.size());
  const auto add = [&](const auto& from, const auto* to) {
    if (to != nullptr) out[from.document->index].push_back(to->document->index);
  };
  for (std::size_t i = 0; i < program.bookkeeper.size(); ++i) add(program.bookkeeper[i], links.bookkeeper[i].zookeeper);
  for (std::size_t i = 0; i < program.pravega.size(); ++i) {
    add(program.pravega[i], links.pravega[i].zookeeper);
    add(program.pravega[i], links.pravega[i].bookkeeper);
  }
  return out;
}

}  // namespace

std::vector<ResourceGroup> resource_groups(const std::vector<Value>& resources) {
  const std::vector<std::vector<std::size_t>> dependencies = dependencies_of(resources);
  std::vector<std::size_t> leaders(resources.size());  // The first resource of each resource's group.
  std::iota(leaders.begin(), leaders.end(), std::size_t{0});
  for (std::size_t i = 0; i < resources.size(); ++i) {
    for (const std::size_t other : dependencies[i]) {
      const std::size_t kept = std::min(leaders[i], leaders[other]);
      const std::size_t merged = std::max(leaders[i], leaders[other]);
      std::ranges::replace(leaders, merged, kept);
    }
  }
  std::vector<ResourceGroup> groups(resources.size());
  std::vector<std::size_t> positions;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    positions.push_back(groups[leaders[i]].size());
    groups[leaders[i]].push_back({resources[i]});
  }
  for (std::size_t i = 0; i < resources.size(); ++i) {
    for (const std::size_t other : dependencies[i]) groups[leaders[i]][positions[i]].dependencies.push_back(positions[other]);
  }
  std::erase_if(groups, [](const ResourceGroup& group) { return group.empty(); });
  return groups;
}

std::string resource_title(const Value& resource) { return concat({resource.text_at("kind"), "/", metadata_text(resource, "name")}); }

std::string_view annotation(const Value& resource, std::string_view name) {
  return trim(at(resource, {"metadata", "annotations"}).text_at(concat({kAnnotationPrefix, name})));
}

std::vector<std::string> annotation_values(const ResourceGroup& group, std::string_view name) {
  std::vector<std::string> out;
  for (const GroupMember& member : group) {
    for (const std::string_view value : split(annotation(member.resource, name), ',')) {
      if (!trim(value).empty()) out.emplace_back(trim(value));
    }
  }
  return out;
}

bool has_upstream_finalizer(const Value& resource) { return has_finalizer_with_prefix(resource, kOperatorFinalizer); }
bool has_data_finalizer(const Value& resource) { return has_finalizer_with_prefix(resource, kDataFinalizer); }

Value input_document(const Value& resource) {
  Value metadata;
  for (const std::string_view member : {"annotations", "labels", "name", "namespace", "uid"}) {
    if (const Value& value = at(resource, {"metadata", member}); !value.is_null()) metadata.set(member, value);
  }
  if (Value* annotations = metadata.find("annotations"); annotations != nullptr && annotations->is_map()) {
    erase_if(annotations->members(), [](const Member& member) {
      return member.key.starts_with(kAnnotationPrefix) || member.key == "kubectl.kubernetes.io/last-applied-configuration";
    });
    if (annotations->empty()) metadata.erase("annotations");
  }
  Value spec = at(resource, "spec").is_map() ? at(resource, "spec") : Value(Value::Map());
  spec.erase("triggerRollingRestart");
  spec.erase("upgradeTimeout");
  if (Value* pravega = spec.find("pravega")) pravega->erase("rollbackTimeout");
  if (Value* persistence = spec.find("persistence")) persistence->erase("reclaimPolicy");
  return Value::map({{"apiVersion", at(resource, "apiVersion")},
                     {"kind", at(resource, "kind")},
                     {"metadata", std::move(metadata)},
                     {"spec", std::move(spec)}});
}

}  // namespace pvg::reconcile
