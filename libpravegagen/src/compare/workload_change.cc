#include "compare/workload_change.h"

#include <algorithm>
#include <string_view>

#include "compare/fixed_fields.h"
#include "compare/object_shapes.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

constexpr std::string_view kTemplates = "spec.volumeClaimTemplates";
constexpr std::string_view kStorage = ".spec.resources.requests.storage";

std::string image_of(const ComparedObject& workload) {
  const Value* containers = member_at(workload.tree, "spec.template.spec.containers");
  if (containers == nullptr || !containers->is_list() || containers->empty()) return {};
  return std::string(containers->items().front().text_at("image"));
}

// spec.volumeClaimTemplates["ledger"].spec…: the name, and what stands behind the bracket.
void read_claim_change(const FieldChange& field, WorkloadChange& out) {
  const std::string_view path = field.path;
  const std::size_t begin = kTemplates.size() + 2;
  const std::size_t end = path.find("\"]");
  out.recreate = true;
  if (!path.substr(kTemplates.size()).starts_with("[\"") || end == std::string_view::npos) return;  // the list as a whole
  const std::string name(path.substr(begin, end - begin));
  const std::string_view rest = path.substr(end + 2);
  if (rest.empty() && field.kind != ChangeKind::changed) {
    (field.kind == ChangeKind::added ? out.new_claims : out.lost_claims).push_back(name);
  } else if (rest == kStorage && is_growth(field)) {
    out.growth.push_back({name, field.after.string()});
  } else if (rest.empty() || !is_claim_update(rest.substr(1), field)) {
    out.kept_claims.push_back(name + std::string(rest));
  }
}

// Where the list changes as a whole, by what is in it.
void compare_claims(const ComparedObject& before, const ComparedObject& after, WorkloadChange& out) {
  const std::vector<std::string> old_names = claim_templates(before);
  const std::vector<std::string> names = claim_templates(after);
  const auto without = [](const std::vector<std::string>& some, const std::vector<std::string>& others) {
    std::vector<std::string> left;
    std::copy_if(some.begin(), some.end(), std::back_inserter(left),
                 [&](const std::string& name) { return std::find(others.begin(), others.end(), name) == others.end(); });
    return left;
  };
  out.new_claims = without(names, old_names);
  out.lost_claims = without(old_names, names);
}

}  // namespace

bool is_growth(const FieldChange& field) {
  if (!field.before.is_string() || !field.after.is_string()) return false;
  const auto before = Quantity::parse(field.before.string());
  const auto after = Quantity::parse(field.after.string());
  return before && after && *before < *after;
}

// The VolumeAttributesClass of a volume can be replaced, but not removed.
bool is_claim_update(std::string_view path, const FieldChange& field) {
  if (path == concat({"spec.", kAttributesClass})) return field.after.is_string() && !field.after.string().empty();
  return is_at_or_below(path, "metadata.labels") || is_at_or_below(path, "metadata.annotations");
}

const Value& requested_storage(const Value& claim) { return at(claim, {"spec", "resources", "requests", "storage"}); }

std::string_view attributes_class(const Value& claim) { return at(claim, "spec").text_at(kAttributesClass); }

bool requests_less(const Value& claim, const Value& other) {
  return is_growth({ChangeKind::changed, {}, {}, requested_storage(claim), requested_storage(other)});
}

std::vector<std::string> claim_templates(const ComparedObject& set) {
  std::vector<std::string> out;
  const Value* templates = member_at(set.tree, kTemplates);
  if (templates == nullptr || !templates->is_list()) return out;
  for (const Value& claim : templates->items()) {
    if (const Value* metadata = claim.find("metadata")) out.emplace_back(metadata->text_at("name"));
  }
  return out;
}

std::optional<std::int64_t> replicas_of(const ComparedObject& workload) {
  const Value* replicas = member_at(workload.tree, "spec.replicas");
  if (replicas == nullptr || replicas->kind() != Kind::integer) return std::nullopt;
  return replicas->integer();
}

WorkloadChange workload_change(const ObjectDifference& difference, const ComparedObject& before, const ComparedObject& after) {
  WorkloadChange out;
  for (const FieldChange& field : difference.fields) {
    if (is_at_or_below(field.path, "spec.template")) out.pods = true;
    if (is_at_or_below(field.path, kTemplates)) read_claim_change(field, out);
    for (const FixedField& fixed : fixed_fields()) {
      if (fixed.kind != after.kind || !is_at_or_below(field.path, fixed.path.text())) continue;
      out.recreate = true;
      out.selector = out.selector || fixed.path == FieldPath{"spec", "selector"};
    }
  }
  compare_claims(before, after, out);
  out.replicas_before = replicas_of(before);
  out.replicas_after = replicas_of(after);
  const Value* strategy = member_at(after.tree, "spec.updateStrategy.type");
  out.updates_itself = strategy == nullptr || !strategy->is_string() || strategy->string() != "OnDelete";
  if (image_of(before) != image_of(after)) {
    out.image_before = image_of(before);
    out.image_after = image_of(after);
  }
  return out;
}

}  // namespace pvg
