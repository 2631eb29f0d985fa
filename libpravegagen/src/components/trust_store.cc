// The CA of the streams Job, which is the file that the segment stores trust.
#include <optional>
#include <string>
#include <utility>

#include "components/components.h"
#include "schema/pass_through_type.h"
#include "settings/container.h"
#include "settings/user_settings.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kJobCaDirectory = "/etc/pravega-ca";
constexpr std::string_view kJobCaFile = "ca.crt";

// The Secret with the CA usually has a private key too, so the Job's volume has only the one key. Returns nothing for other volumes.
std::optional<Value> volume_with_one_key(const Value& volume, std::string_view file) {
  const Value::List sources = volume.find("projected") != nullptr ? items(at(volume, {"projected", "sources"})) : Value::List{volume};
  for (const Value& source : sources) {
    const bool is_secret = source.find("secret") != nullptr;
    const Value& object = at(source, is_secret ? "secret" : "configMap");
    const Value* listed = item_with(at(object, "items"), "path", file);
    const bool has_all_keys = !object.is_null() && at(object, "items").empty() && sources.size() == 1;
    if (listed == nullptr && !has_all_keys) continue;
    const Value keys = Value::list({Value::map({{"key", listed != nullptr ? listed->text_at("key") : file}, {"path", kJobCaFile}})});
    const std::string_view name = object.text_at(object.find("secretName") != nullptr ? "secretName" : "name");
    return Value::map({{is_secret ? "secret" : "configMap", Value::map({{"items", keys}, {is_secret ? "secretName" : "name", name}})}});
  }
  return std::nullopt;
}

}  // namespace

void add_trust_store(const Value& store_template, std::string_view path, Value& job_spec) {
  const effective::Volume mounted = effective::Mounts(server_patch(store_template, Component::segment_store)).at_path(path);
  std::string job_path(path);  // A file that no volume provides is in the image, which the Job has too.
  if (const Value* volume = item_with(at(store_template, {"spec", "volumes"}), "name", mounted.name)) {
    job_path = concat({kJobCaDirectory, "/", kJobCaFile});
    std::string name = "ca";
    while (item_with(at(job_spec, "volumes"), "name", name) != nullptr) name.insert(0, "own-");
    const std::optional<Value> with_one_key = volume_with_one_key(*volume, mounted.path);
    Value own = with_one_key.value_or(*volume);
    own.set("name", name);
    append_item(job_spec, "volumes", std::move(own));
    Value mount = Value::map({{"mountPath", with_one_key ? kJobCaDirectory : job_path}, {"name", name}, {"readOnly", true}});
    if (!with_one_key && !mounted.path.empty()) mount.set("subPath", mounted.path);
    append_item(job_spec.find("containers")->items().front(), "volumeMounts", std::move(mount));
  }
  append_item(job_spec.find("containers")->items().front(), "env", Value::map({{"name", "TRUST_STORE"}, {"value", job_path}}));
}

}  // namespace pvg
