#include "settings/container.h"

#include <algorithm>
#include <utility>

#include "model/server_jar.h"
#include "resources/operator_values.h"
#include "schema/pass_through_type.h"
#include "text/ascii.h"
#include "text/base64.h"
#include "text/normal_path.h"
#include "text/trim.h"
#include "value/scalar_resolve.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kConfigMapKind = "ConfigMap";
constexpr std::string_view kSecretKind = "Secret";
constexpr std::string_view kShellBlanks = " \t\n";

void put_variable(std::vector<Setting>& sorted, Setting variable) {
  const auto place = std::ranges::lower_bound(sorted, variable.name, {}, &Setting::name);
  if (place != sorted.end() && place->name == variable.name) {
    *place = std::move(variable);
  } else {
    sorted.insert(place, std::move(variable));
  }
}

// Returns one key of a ConfigMap or Secret. `object` is nullptr if the object is not available.
Setting object_entry(const Value* object, std::string_view kind, std::string_view name, std::string_view key) {
  Setting out;
  out.secret = kind == kSecretKind;
  out.origin = {out.secret ? Origin::Kind::secret : Origin::Kind::config_map, std::string(name), std::string(key)};
  const Value* text = object == nullptr ? nullptr : at(*object, out.secret ? "stringData" : "data").find(key);
  const Value* encoded = object == nullptr || !out.secret ? nullptr : at(*object, "data").find(key);
  if (text != nullptr && text->is_string()) {
    out.value = text->string();
  } else if (auto decoded = encoded != nullptr && encoded->is_string() ? decode_base64(encoded->string()) : std::nullopt) {
    out.value = std::move(*decoded);
  } else {
    out.known = false;
  }
  if (out.secret || !out.known) out.reference = concat({kind, "/", name, "[", key, "]"});
  return out;
}

// A value that is assembled from literal text and variables. In its reference, each variable with a reference appears as "$(REFERENCE)".
class Assembly {
 public:
  void add(std::string_view literal) {
    out_.value += literal;
    if (!out_.reference.empty()) out_.reference += literal;
  }
  void add(const Setting& variable) {
    if (variable.reference.empty()) return add(variable.value);
    if (out_.reference.empty()) out_.reference = out_.value;
    out_.reference += variable.reference.find("$(") == std::string::npos ? "$(" + variable.reference + ")" : variable.reference;
    out_.value += variable.value;
    out_.known = out_.known && variable.known;
    out_.secret = out_.secret || variable.secret;
  }
  Setting take() {
    if (!out_.known) out_.value.clear();
    return std::exchange(out_, {});
  }

 private:
  Setting out_;
};

// Kubernetes replaces $(NAME) with a variable that is defined earlier, and $$ with $. It leaves other text unchanged.
Setting with_variables_expanded(std::string_view text, const std::vector<Setting>& earlier) {
  Assembly out;
  for (std::size_t sign = text.find('$'); sign != std::string_view::npos; sign = text.find('$')) {
    out.add(text.substr(0, sign));
    text.remove_prefix(sign);
    const std::size_t close = text.starts_with("$(") ? text.find(')') : std::string_view::npos;
    if (const Setting* variable = close == std::string_view::npos ? nullptr : find_setting(earlier, text.substr(2, close - 2))) {
      out.add(*variable);
      text.remove_prefix(close + 1);
    } else {
      out.add("$");
      text.remove_prefix(text.starts_with("$$") ? 2 : 1);
    }
  }
  out.add(text);
  return out.take();
}

Setting unknown_value(std::string reference) { return {{}, {}, std::move(reference), false}; }

// Returns nullopt for an optional key that its object does not have, because the variable is then not set.
std::optional<Setting> value_from(const Value& source, const FindObject& find) {
  for (const std::string_view kind : {kConfigMapKind, kSecretKind}) {
    const Value* selector = source.find(kind == kSecretKind ? "secretKeyRef" : "configMapKeyRef");
    if (selector == nullptr) continue;
    const Value* object = find(kind, selector->text_at("name"));
    Setting entry = object_entry(object, kind, selector->text_at("name"), selector->text_at("key"));
    if (object != nullptr && !entry.known && at(*selector, "optional") == Value(true)) return std::nullopt;
    return entry;
  }
  return unknown_value(concat({"field/", at(source, "fieldRef").text_at("fieldPath"), at(source, "resourceFieldRef").text_at("resource")}));
}

// Removes $NAME or ${NAME} from the front of the text and returns its value. The image can define variables that the pod does not list.
Setting take_shell_variable(std::string_view& text, const std::vector<Setting>& environment) {
  const bool braces = text.starts_with("${");
  std::size_t end = braces ? std::min(text.find('}'), text.size()) : 1;
  while (!braces && end < text.size() && (is_letter(text[end]) || is_digit(text[end]) || text[end] == '_')) ++end;
  const std::string_view name = braces ? text.substr(2, end - 2) : text.substr(1, end - 1);
  text.remove_prefix(std::min(end + (braces ? 1 : 0), text.size()));
  if (name.empty()) return {{}, "$"};
  const Setting* variable = find_setting(environment, name);
  return variable != nullptr ? *variable : unknown_value(concat({"variable/", name}));
}

// Removes "$(REFERENCE)" from the front of the reference of a partly known variable.
Setting take_reference(std::string_view& text) {
  const std::size_t close = std::min(text.find(')'), text.size());
  Setting out = unknown_value(std::string(text.substr(2, close - 2)));
  out.secret = out.reference.starts_with(kSecretKind);
  text.remove_prefix(std::min(close + 1, text.size()));
  return out;
}

}  // namespace

const Setting* find_setting(const std::vector<Setting>& sorted, std::string_view name) {
  const auto place = std::ranges::lower_bound(sorted, name, {}, [](const Setting& one) { return std::string_view(one.name); });
  return place != sorted.end() && place->name == name ? &*place : nullptr;
}

std::vector<Setting> environment_of(const Value& container, const FindObject& find, std::vector<std::string>& unread) {
  std::vector<Setting> out;
  out.reserve(24);
  for (const Value& source : items(at(container, "envFrom"))) {
    const bool is_secret = source.find("secretRef") != nullptr;
    const std::string_view kind = is_secret ? kSecretKind : kConfigMapKind;
    const std::string_view name = at(source, is_secret ? "secretRef" : "configMapRef").text_at("name");
    const Value* object = find(kind, name);
    if (object == nullptr) {
      unread.push_back(concat({kind, "/", name}));
      continue;
    }
    for (const std::string_view field : {"data", "stringData"}) {
      for (const Member& entry : members(at(*object, field))) {
        Setting variable = object_entry(object, kind, name, entry.key);
        variable.name = concat({source.text_at("prefix"), entry.key});
        put_variable(out, std::move(variable));
      }
    }
  }
  for (const Value& item : items(at(container, "env"))) {
    // The generated agent sets nothing, and the options keep their origin.
    if (item.text_at("value") == server_jar::kJavaOptions) continue;
    const Value& source = at(item, "valueFrom");
    std::optional<Setting> variable = source.is_map() ? value_from(source, find) : with_variables_expanded(item.text_at("value"), out);
    if (!variable) continue;
    variable->name = item.text_at("name");
    if (!variable->known || variable->origin.kind == Origin::Kind::image) variable->origin = {Origin::Kind::env, {}, variable->name};
    put_variable(out, std::move(*variable));
  }
  return out;
}

std::optional<SecretKey> secret_key_of(const Setting& setting) {
  const std::string prefix = concat({kSecretKind, "/"});
  std::string_view rest = setting.reference;
  if (!rest.starts_with(prefix) || !rest.ends_with(']')) return std::nullopt;
  rest = rest.substr(prefix.size(), rest.size() - prefix.size() - 1);
  const std::size_t bracket = rest.find('[');
  return SecretKey{std::string(rest.substr(0, bracket)), std::string(rest.substr(bracket + 1))};
}

std::vector<Setting> arguments_in(const Setting& variable, Splitting splitting, const std::vector<Setting>& environment) {
  if (!variable.known && variable.reference.find("$(") == std::string::npos) return {variable};
  std::vector<Setting> out;
  std::string_view text = variable.known ? variable.value : variable.reference;
  const bool evaluates = splitting == Splitting::shell_eval;
  while (true) {
    text.remove_prefix(std::min(text.find_first_not_of(kShellBlanks), text.size()));
    if (text.empty()) return out;
    Assembly argument;
    char quote = 0;
    while (!text.empty() && (quote != 0 || kShellBlanks.find(text.front()) == std::string_view::npos)) {
      const char c = text.front();
      if (!variable.known && text.starts_with("$(")) {
        argument.add(take_reference(text));
      } else if (c == '$' && evaluates && quote != '\'') {
        argument.add(take_shell_variable(text, environment));
      } else if (splitting != Splitting::words && (quote == 0 ? c == '\'' || c == '"' : c == quote)) {
        quote = quote == 0 ? c : '\0';
        text.remove_prefix(1);
      } else {
        if (c == '\\' && evaluates && quote == 0 && text.size() > 1) text.remove_prefix(1);
        const auto special = [](char next) { return next <= '\'' || next == '\\'; };
        const auto plain = static_cast<std::size_t>(std::find_if(text.begin() + 1, text.end(), special) - text.begin());
        argument.add(text.substr(0, plain));
        text.remove_prefix(plain);
      }
    }
    Setting& added = out.emplace_back(argument.take());
    added.origin = variable.origin;
    if (variable.known && variable.secret) {
      added.secret = true;
      added.reference = variable.reference;
    }
  }
}

Mounts::Mounts(const Value& container) {
  for (const Value& mount : items(at(container, "volumeMounts"))) by_path_[normal_path(mount.text_at("mountPath"))] = &mount;
}

Volume Mounts::at_path(std::string_view directory) const {
  const std::string path = normal_path(concat({"/", directory}));
  Volume out;
  for (std::string_view point = path;; point = point.substr(0, point.rfind('/'))) {
    if (const auto found = by_path_.find(point); found != by_path_.end()) {
      const Value& mount = *found->second;
      out.name = mount.text_at("name");
      out.path = normal_path(concat({mount.text_at("subPath"), mount.text_at("subPathExpr"), path.substr(point.size())})).erase(0, 1);
      out.read_only = at(mount, "readOnly") == Value(true);
      return out;
    }
    if (point.empty()) return out;
  }
}

Volume with_source(Volume mounted, const Value& workload) {
  Volume out = std::move(mounted);
  if (out.name.empty()) return out;
  // A volumeClaimTemplate replaces a volume of the same name.
  for (const Value& claim : items(at(workload, {"spec", "volumeClaimTemplates"}))) {
    if (at(claim, "metadata").text_at("name") != out.name) continue;
    out.kind = Volume::Kind::claim_template;
    out.source = out.name;
    if (const std::optional<Quantity> size = quantity_of(storage_request(at(claim, "spec")))) out.bytes = size->value();
    return out;
  }
  const Value* volume = item_with(at(workload, {"spec", "template", "spec", "volumes"}), "name", out.name);
  out.kind = volume == nullptr ? Volume::Kind::other : Volume::Kind::empty_dir;  // Kubernetes defaults a volume without a source.
  if (volume == nullptr) return out;
  for (const Member& source : members(*volume)) {
    if (!source.value.is_map() || source.key == "emptyDir" || source.key == "ephemeral") continue;
    out.read_only = out.read_only || at(source.value, "readOnly") == Value(true);
    if (source.key == "persistentVolumeClaim") {
      out.kind = Volume::Kind::shared_claim;
      out.source = source.value.text_at("claimName");
    } else if (source.key == "hostPath") {
      out.kind = Volume::Kind::host_path;
      out.source = source.value.text_at("path");
    } else {
      out.kind = Volume::Kind::other;
      out.source = source.key == "nfs" ? concat({source.value.text_at("server"), ":", source.value.text_at("path")}) : source.key;
    }
  }
  return out;
}

Setting mounted_file(const ServerConfig& server, std::string_view path, const FindObject& find) {
  const Volume mount = Mounts(*server.container).at_path(path);
  const Value* volume = item_with(at(*server.pod, "volumes"), "name", mount.name);
  const bool is_secret = volume != nullptr && volume->find("secret") != nullptr;
  const Value* source = volume == nullptr ? nullptr : volume->find(is_secret ? "secret" : "configMap");
  if (source == nullptr) return unknown_value(concat({"file", path}));
  std::string_view key = mount.path;
  for (const Value& item : items(at(*source, "items"))) {
    if (item.text_at("path") == mount.path) key = item.text_at("key");
  }
  const std::string_view kind = is_secret ? kSecretKind : kConfigMapKind;
  const std::string_view name = source->text_at(is_secret ? "secretName" : "name");
  return object_entry(find(kind, name), kind, name, key);
}

}  // namespace pvg::effective
