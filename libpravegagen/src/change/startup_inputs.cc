#include "change/startup_inputs.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "change/comparison.h"
#include "model/checksum.h"
#include "model/logins.h"
#include "model/server_jar.h"
#include "resources/object_names.h"
#include "resources/users.h"
#include "text/trim.h"
#include "value/scalar_resolve.h"

namespace pvg::change {

namespace {

using Use = StartupInput::Use;
using Content = std::map<std::string, Value>;

// The servers load a renewed certificate from these volumes without a plan.
constexpr auto kCertificateVolumes = std::to_array<std::string_view>({"tls-secret", "zookeeper-tls", "bookkeeper-tls"});

// The agent reads the Secrets in these volumes for each login.
constexpr std::array kLoginVolumes = {logins::kPasswordsVolume, logins::kServerVolume, logins::kFileVolume, logins::kRequiredFileVolume};

// An admission webhook or a metadata server turns these annotations and labels of a ServiceAccount into the credentials of a new pod.
constexpr auto kIdentityDomains = std::to_array<std::string_view>(
    {"eks.amazonaws.com/", "iam.gke.io/", "cloud.google.com/", "azure.workload.identity/", "pod-identity.alibabacloud.com/"});

// Every provider has its own annotations for the address of a load balancer, and a missed one causes an outage. Each annotation for a load
// balancer therefore counts, unless it is known to keep the address.
constexpr auto kBalancerWords =
    std::to_array<std::string_view>({"balancer", "lb", "vip", "networking.gke.io/", "cloud.google.com/", "azure"});
constexpr auto kHarmlessBalancerWords =
    std::to_array<std::string_view>({"access-log", "allowed", "attributes", "cross-zone", "draining", "health", "proxy-protocol",
                                     "proxyprotocol", "security-group", "source-ranges", "ssl", "tags", "tcp-reset", "timeout"});

bool contains_any_word(std::string_view text, std::span<const std::string_view> words) {
  const std::string folded = lower_case(text);
  return std::ranges::any_of(words, [&](std::string_view word) { return folded.find(word) != std::string::npos; });
}

bool names_signing_key(std::string_view text) {
  return contains_any_word(text, std::to_array<std::string_view>({"signingkey", "signing_key"}));
}

ComparedObject core_object(std::string_view kind, const ComparedObject& neighbor, std::string_view name) {
  return {"v1", std::string(kind), neighbor.namespace_, std::string(name), nullptr, {}};
}

Content data_content(const Value& tree) {
  Content out;
  const bool is_secret = tree.text_at("kind") == "Secret";
  for (const std::string_view field : {"binaryData", "data", "stringData"}) {
    for (const Member& entry : members(at(tree, field))) {
      const bool is_encoded = is_secret && field == "data" && entry.value.is_string();
      out[entry.key] = is_encoded ? Value(decode_base64(entry.value.string()).value_or(entry.value.string())) : entry.value;
    }
  }
  return out;
}

Content identity_content(const Value& account) {
  Content out;
  for (const std::string_view field : {"annotations", "labels"}) {
    for (const Member& entry : members(at(account, {"metadata", field}))) {
      if (contains_any_word(entry.key, kIdentityDomains)) out[entry.key] = entry.value;
    }
  }
  return out;
}

// This follows init_kubernetes in Pravega's docker/pravega/scripts/init_kubernetes.sh, which prefers the host name for ExternalDNS.
Content address_content(const Value& service) {
  const Value& spec = at(service, "spec");
  const Value& annotations = at(service, {"metadata", "annotations"});
  const Value::List& ports = items(at(spec, "ports"));
  const bool has_balancer = spec.text_at("type") == "LoadBalancer";
  std::string_view host = annotations.text_at("external-dns.alpha.kubernetes.io/hostname");
  if (host.ends_with('.')) host.remove_suffix(1);
  Content out = {{"type", at(spec, "type")}, {"host", Value(host)}};
  if (!ports.empty()) out["port"] = at(ports.front(), has_balancer ? "port" : "nodePort");
  if (!host.empty() || !has_balancer) return out;
  for (const char* field : {"loadBalancerClass", "loadBalancerIP"}) out[field] = Value(spec.text_at(field));
  for (const Member& entry : members(annotations)) {
    if (contains_any_word(entry.key, kBalancerWords) && !contains_any_word(entry.key, kHarmlessBalancerWords)) out[entry.key] = entry.value;
  }
  return out;
}

const Value& volume_named(const Value& pod, std::string_view name) {
  static const Value kNone;
  const Value::List& volumes = items(at(pod, "volumes"));
  const auto found = std::ranges::find(volumes, name, [](const Value& one) { return one.text_at("name"); });
  return found == volumes.end() ? kNone : *found;
}

// Collects the ConfigMaps and Secrets that a pod template references.
class SourceReader {
 public:
  SourceReader(const ComparedObject& workload, const ObjectIndex& rendered)
      : workload_(workload), rendered_(rendered), pod_(at(workload.tree, {"spec", "template", "spec"})) {}

  // A sidecar can reload its files, so only its variables count.
  std::vector<StartupInput> read() {
    for (const std::string_view list : {"initContainers", "containers"}) {
      for (const Value& container : items(at(pod_, list))) {
        read_variables(container);
        const bool is_server = container.text_at("name") == row_of(workload_.node->component).container;
        const bool prepares_server = list == "initContainers" && container.text_at("restartPolicy") != "Always";
        if (is_server || prepares_server) read_mounts(container);
      }
    }
    return std::move(out_);
  }

 private:
  void add(std::string_view kind, const Value& source, std::vector<std::string> keys, Use use = Use::settings) {
    const std::string_view name = source.text_at(source.find("secretName") == nullptr ? "name" : "secretName");
    if (!name.empty()) out_.push_back({use, core_object(kind, workload_, name), std::move(keys), at(source, "optional") == Value(true)});
  }

  void read_variables(const Value& container) {
    for (const Value& source : items(at(container, "envFrom"))) {
      add("ConfigMap", at(source, "configMapRef"), {});
      add("Secret", at(source, "secretRef"), {});
    }
    for (const Value& variable : items(at(container, "env"))) {
      const Use use = names_signing_key(variable.text_at("name")) ? Use::signing_key : Use::settings;
      for (const std::string_view kind : {"ConfigMap", "Secret"}) {
        const Value& source = at(variable, {"valueFrom", kind == "Secret" ? "secretKeyRef" : "configMapKeyRef"});
        const bool is_login = kind == "Secret" && container.text_at("name") == "secrets" && is_server_login(source);
        add(kind, source, {std::string(source.text_at("key"))}, is_login ? Use::login : use);
      }
    }
  }

  // The agent replaces the token that the init container writes into the argument file.
  [[nodiscard]] bool is_server_login(const Value& selector) const {
    const Value& login = at(volume_named(pod_, logins::kServerVolume), "secret");
    const auto has_key = [&](const Value& item) { return item.text_at("key") == selector.text_at("key"); };
    return login.text_at("secretName") == selector.text_at("name") && std::ranges::any_of(items(at(login, "items")), has_key);
  }

  // Operator mode has no agent. The kubelet never updates a file that is mounted with subPath.
  [[nodiscard]] Use use_of(const Value& mount) const {
    const std::string_view name = mount.text_at("name");
    if (std::ranges::count(kCertificateVolumes, name) > 0) return Use::certificate;
    const bool is_login = std::ranges::count(kLoginVolumes, name) > 0 && mount.text_at("subPath").empty();
    return is_login && !volume_named(pod_, server_jar::kVolume).is_null() ? Use::login : Use::settings;
  }

  // A plugin or an option can use the other keys of a Secret that is mounted entirely.
  void read_whole_password_secret(const Value& source) {
    const auto config = server_config(workload_, {&rendered_});
    const auto* location = config.property("controller.security.pwdAuthHandler.accountsDb.location");
    add("Secret", source, {});
    if (location != nullptr) out_.back().followed_key = location->value.substr(location->value.rfind('/') + 1);
  }

  void read_mounts(const Value& container) {
    for (const Value& mount : items(at(container, "volumeMounts"))) {
      const Value& volume = volume_named(pod_, mount.text_at("name"));
      const Use use = use_of(mount);
      const Value& secret = at(volume, "secret");
      const bool is_whole = !secret.text_at("secretName").empty() && at(secret, "items").empty();
      if (use == Use::login && is_whole && mount.text_at("name") == logins::kFileVolume) read_whole_password_secret(secret);
      read_files(volume, mount.text_at("subPath"), use);
      for (const Value& source : items(at(volume, {"projected", "sources"}))) read_files(source, mount.text_at("subPath"), use);
    }
  }

  void read_files(const Value& volume, std::string_view sub_path, Use use) {
    for (const std::string_view kind : {"ConfigMap", "Secret"}) {
      const Value& source = at(volume, kind == "Secret" ? "secret" : "configMap");
      std::vector<std::string> keys;
      for (const Value& item : items(at(source, "items"))) keys.emplace_back(item.text_at("key"));
      if (keys.empty() && !sub_path.empty()) keys.emplace_back(sub_path);
      add(kind, source, std::move(keys), use);
    }
  }

  const ComparedObject& workload_;
  const ObjectIndex& rendered_;
  const Value& pod_;
  std::vector<StartupInput> out_;
};

void add_input_once(StartupInput input, std::vector<StartupInput>& out) {
  const auto is_same = [&](const StartupInput& one) {
    return one.object.kind == input.object.kind && one.object.name == input.object.name && one.keys == input.keys &&
           (one.use == Use::login) == (input.use == Use::login);
  };
  if (std::ranges::none_of(out, is_same)) out.push_back(std::move(input));
}

// Every server reads its trusted CAs only at startup. Segment stores and bookies reload their own certificate.
void add_certificate_inputs(const ComparedObject& workload, const ComparedObject& certificate, std::vector<StartupInput>& out) {
  const Component component = workload.node->component;
  const bool reloads = component == Component::segment_store || component == Component::bookie;
  StartupInput input{
      Use::certificate, {certificate.api_version, certificate.kind, certificate.namespace_, certificate.name, nullptr, {}}, {"issuerRef"}};
  if (certificate.node->component == component && !reloads) input.keys = {"issuerRef", "commonName", "dnsNames", "ipAddresses"};
  add_input_once(std::move(input), out);
  const Value& password = key_store_password(certificate);
  if (password.is_null()) return;
  add_input_once(
      {Use::key_store_password, core_object("Secret", workload, password.text_at("name")), {std::string(password.text_at("key"))}}, out);
}

bool lists_members(const Value& content) { return split(content.text_at("ZK_URL"), ',').front().find("-0.") != std::string_view::npos; }

bool is_overlaid(const ComparedObject& object) { return object.node != nullptr && !object.node->overlaid.is_null(); }

// Removes the parts of a generated ConfigMap that a plan applies in another way, and the scripts that each probe and hook reads again.
void omit_applied_entries(Value& content) {
  erase_if(content.members(), [](const Member& entry) {
    const bool is_script = entry.key.ends_with(".sh") && entry.key != "env.sh";
    return is_script || entry.key == "BK_lostBookieRecoveryDelay" || entry.key == "BK_allowStorageExpansion";
  });
  std::vector<std::string> lines;
  for (const std::string_view line : split(content.text_at("env.sh"), '\n')) {
    if (!line.starts_with("CLUSTER_SIZE=")) lines.emplace_back(line);
  }
  content.set("env.sh", join(lines, "\n"));
}

// The checksum in the pod template covers the generated ConfigMap as it is before the overlays.
bool changes_generated_config(const ComparedObject& workload, const ComparedObject& before, const ComparedObject& after, Value was,
                              Value is) {
  const bool has_checksum = !at(workload.tree, {"spec", "template", "metadata", "annotations"}).text_at(kChecksumAnnotation).empty();
  // An operator has no overlays, so it only reverts a manual edit.
  if (has_checksum && !at(workload.tree, {"metadata", "ownerReferences"}).empty()) return false;
  // Neither the size of the ensemble nor the start script of another release restarts a server.
  const bool has_members = has_checksum && (lists_members(was) || lists_members(is));
  const bool has_own_script = has_checksum && !is_overlaid(before) && !is_overlaid(after);
  for (Value* content : {&was, &is}) {
    omit_applied_entries(*content);
    if (has_members) content->erase("ZK_URL");
    if (has_own_script) content->erase("env.sh");
  }
  return !(was == is);
}

// The rules for the objects that the servers read only at startup.

void report_new_store_password(const ComparedObject& workload, const ComparedObject& object, Comparison& comparison) {
  comparison.report_cluster(
      workload,
      {Verdict::forbidden, Code::tls_step, "key store password",
       concat({"the key store password in ", title(object),
               " changes, but cert-manager keeps the existing key stores, so a restarted server could not open them"}),
       "restore certManager.keyStorePassword; or also set new names for the TLS Secrets in spec.tls, so that cert-manager creates "
       "new key stores"});
}

// A plain apply of another input only delays the change, which plan/plain_apply.h reports.
std::string_view later_failure(const StartupInput& input) {
  if (input.use == StartupInput::Use::address) return "advertise the previous address, and clients fail when it disappears";
  if (input.use == StartupInput::Use::identity) return "use the previous cloud identity, and fail when it is revoked";
  return input.object.kind == "Secret" ? "use the previous secret until each of them happens to restart" : "";
}

}  // namespace

Value StartupInput::content_in(const Value& tree) const {
  Content content;
  if (use == Use::identity) {
    content = identity_content(tree);
  } else if (use == Use::address) {
    content = address_content(tree);
  } else if (use == Use::certificate) {
    for (const Member& field : members(at(tree, "spec"))) content[field.key] = field.value;
  } else if (use != Use::login) {
    content = data_content(tree);
  }
  if (!followed_key.empty()) {
    content.erase(followed_key);
    content.erase(concat({followed_key, kPreviousKeySuffix}));
  }
  Value out = Value(Value::Map());
  for (auto& [key, value] : content) {
    if (keys.empty() || std::ranges::count(keys, key) > 0) out.set(key, std::move(value));
  }
  return out;
}

StartupInputs::StartupInputs(const std::vector<ComparedObject>& rendered) : rendered_(rendered) {
  for (const ComparedObject& object : rendered) {
    if (object.kind != "Certificate") continue;
    certificates_.emplace(object_key(core_object("Secret", object, at(object.tree, "spec").text_at("secretName"))), &object);
  }
}

std::vector<StartupInput> StartupInputs::of(const ComparedObject& workload) const {
  std::vector<StartupInput> out;
  if (!is_workload(workload) || !row_of(workload.node->component).has_pods()) return out;
  std::vector<StartupInput> sources = SourceReader(workload, rendered_).read();
  std::erase_if(sources, [](const StartupInput& one) { return one.use == Use::login && one.is_optional; });
  for (const StartupInput& source : sources) {
    if (const auto issuer = certificates_.find(object_key(source.object)); issuer != certificates_.end())
      add_certificate_inputs(workload, *issuer->second, out);
  }
  for (StartupInput& source : sources) {
    const ComparedObject* object = rendered_.find(source.object);
    // The handover loads the agent's JAR when it runs, and each lookup of a rack runs the script.
    const bool is_read_again = object != nullptr && (object->node->role == Role::agent || object->node->role == Role::topology);
    if (is_read_again || source.use == Use::certificate || certificates_.contains(object_key(source.object))) continue;
    add_input_once(std::move(source), out);
  }
  const std::string_view account = at(workload.tree, {"spec", "template", "spec"}).text_at("serviceAccountName");
  out.push_back({Use::identity, core_object("ServiceAccount", workload, account.empty() ? "default" : account)});
  add_addresses(workload, out);
  return out;
}

void StartupInputs::add_addresses(const ComparedObject& workload, std::vector<StartupInput>& out) const {
  if (workload.node->component != Component::segment_store) return;
  for (std::int32_t ordinal = 0;; ++ordinal) {
    ComparedObject service = core_object("Service", workload, names::pod(workload.name, ordinal));
    if (rendered_.find(service) == nullptr) return;
    if (ordinal == 0 && !server_config(workload, {&rendered_}).external_access) return;
    out.push_back({Use::address, std::move(service)});
  }
}

std::vector<StartupInput> StartupInputs::changed(const ComparedObject& workload, const ObjectIndex& before) const {
  const ComparedObject* running = before.find(workload);
  if (running == nullptr) return {};
  std::vector<StartupInput> out = of(workload);
  std::erase_if(out, [&](const StartupInput& input) {
    const ComparedObject* old = before.find(input.object);
    const ComparedObject* now = rendered_.find(input.object);
    if (now == nullptr) return true;
    Value content = input.content_in(now->tree);
    // An object that enters the input replaces one with unknown content. An object that a live cluster lacks is only restored.
    const bool can_replace = input.use != Use::address && input.use != Use::certificate && input.use != Use::key_store_password;
    if (old == nullptr) return content.empty() || !can_replace || (running->node == nullptr && !input.is_optional);
    Value old_content = input.content_in(old->tree);
    if (old_content == content) return true;
    return now->node->role == Role::config_map &&
           !changes_generated_config(workload, *old, *now, std::move(old_content), std::move(content));
  });
  return out;
}

const Value& key_store_password(const ComparedObject& certificate) {
  return at(certificate.tree, {"spec", "keystores", "jks", "passwordSecretRef"});
}

// The upstream operator's Secrets contain the key as one line of a file.
std::string signing_keys(const StartupInput& input, const Value& content) {
  std::string out;
  for (const Member& entry : members(content)) {
    const bool is_key = input.use == Use::signing_key || names_signing_key(entry.key);
    for (const std::string_view line : split(content.text_at(entry.key), '\n')) {
      if (is_key || names_signing_key(line)) out.append(line).append("\n");
    }
  }
  return out;
}

void check_startup_inputs(Comparison& comparison) {
  if (comparison.input.differences.empty()) return;
  std::set<const ComparedObject*> replaced;
  for (const ObjectDifference& difference : comparison.input.differences) {
    const auto is_in_template = [](const FieldChange& field) { return field.path.starts_with("spec.template"); };
    if (std::ranges::any_of(difference.fields, is_in_template)) replaced.insert(comparison.after.find(difference.object));
    const ComparedObject* now = difference.kind == ChangeKind::changed ? comparison.after.find(difference.object) : nullptr;
    if (now == nullptr || now->kind != "Certificate" || key_store_password(difference.object).is_null()) continue;
    const bool keeps_secret = at(now->tree, {"spec", "secretName"}) == at(difference.object.tree, {"spec", "secretName"});
    if (keeps_secret && !(key_store_password(*now) == key_store_password(difference.object)))
      report_new_store_password(*now, *now, comparison);
  }
  const StartupInputs inputs(comparison.input.after.objects);
  for (const ComparedObject& workload : comparison.input.after.objects) {
    if (!is_workload(workload)) continue;
    for (const StartupInput& input : inputs.changed(workload, comparison.before)) {
      if (input.use == StartupInput::Use::key_store_password) {
        report_new_store_password(workload, input.object, comparison);
      } else if (const std::string_view failure = later_failure(input); !failure.empty() && !replaced.contains(&workload)) {
        comparison.report_cluster(workload, {Verdict::needs_plan, Code::omitted_step, input.object.kind,
                                             concat({"the pods of ", title(workload), " read ", title(input.object),
                                                     " only at startup, so after a plain apply they ", failure}),
                                             "run `pravegagen apply`, which restarts them"});
      }
    }
  }
}

}  // namespace pvg::change
