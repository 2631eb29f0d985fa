#include "program/typed_text.h"

#include <string_view>

#include "resources/bookkeeper_cluster.h"
#include "resources/pravega_cluster.h"
#include "resources/render_config.h"
#include "resources/zookeeper_cluster.h"
#include "schema/pass_through_type.h"

namespace pvg {

namespace {

template <typename Visit>
void for_each_entry(Value& value, Visit visit) {
  if (value.is_list()) {
    for (Value& item : value.items()) visit(item);
  } else if (value.is_map()) {
    for (Member& member : value.members()) visit(member.value);
  }
}

struct SettingQuoter {
  const Source& source;

  void quote(Value& value) const {
    const Span span = value.span();
    const bool is_scalar = value.kind() == Kind::boolean || value.kind() == Kind::integer || value.kind() == Kind::number;
    if (!is_scalar || span.begin < source.settings_begin) return;
    const std::string_view typed = std::string_view(source.text).substr(span.begin, span.end - span.begin);
    // A comment, a tag or an alias is not the text of the value.
    if (typed.find_first_of(" #!&*") == std::string_view::npos) value = with_span(Value(typed), span);
  }

  void walk(Value& object, KubernetesType type) const {
    if (!object.is_map()) return;
    for (Member& member : object.members()) {
      const KubernetesField* field = find_field(type, member.key);
      if (field == nullptr) continue;
      const auto visit = [&](Value& one) {
        if (field->kind == KubernetesField::Kind::string) quote(one);
        if (field->kind == KubernetesField::Kind::object) walk(one, field->type);
      };
      field->shape == KubernetesField::Shape::one ? visit(member.value) : for_each_entry(member.value, visit);
    }
  }

  void walk(Value& object, const Table& table) const {
    if (!object.is_map()) return;
    for (Member& member : object.members()) {
      const Field* field = table.find(member.key);
      if (field == nullptr) continue;
      const auto embedded = field->type == FieldType::kubernetes ? parse_pass_through_type(field->facts.kubernetes) : std::nullopt;
      const auto visit = [&](Value& one) {
        if (field->type == FieldType::text || field->type == FieldType::text_list || field->type == FieldType::text_map) quote(one);
        if (field->table != nullptr) walk(one, field->table());
        if (embedded) walk(one, embedded->type);
      };
      const bool has_entries = field->type == FieldType::text_list || field->type == FieldType::text_map || member.value.is_list();
      has_entries ? for_each_entry(member.value, visit) : visit(member.value);
    }
  }
};

}  // namespace

void quote_settings(Value& resource, const Source& source) {
  const SettingQuoter quoter{source};
  const std::optional<KubernetesType> metadata_type = find_kubernetes_type("ObjectMeta");
  if (Value* metadata = resource.find("metadata"); metadata != nullptr && metadata_type) quoter.walk(*metadata, *metadata_type);
  Value* spec = resource.find("spec");
  if (spec == nullptr) return;
  const std::string_view kind = resource.text_at("kind");
  if (kind == "PravegaCluster") quoter.walk(*spec, table_of<PravegaClusterSpec>());
  if (kind == "BookkeeperCluster") quoter.walk(*spec, table_of<BookkeeperClusterSpec>());
  if (kind == "ZookeeperCluster") quoter.walk(*spec, table_of<ZookeeperClusterSpec>());
  if (kind == "RenderConfig") quoter.walk(*spec, table_of<RenderConfigSpec>());
}

}  // namespace pvg
