#include "graph/audit_pod.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "graph/images.h"
#include "resources/operator_values.h"
#include "resources/spec_access.h"
#include "schema/pass_through_type.h"
#include "schema/value_text.h"
#include "text/image_reference.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"

namespace pvg::detail {

namespace {

using kube::OrUser;

// A set that takes no memory for the few names which most pods have.
class NameSet {
 public:
  [[nodiscard]] bool contains(std::string_view name) const {
    return std::find(few_.data(), few_.data() + count_, name) != few_.data() + count_ || more_.contains(name);
  }
  // Whether it is new.
  bool insert(std::string_view name) {
    if (contains(name)) return false;
    if (count_ < few_.size()) {
      few_[count_++] = name;
    } else {
      more_.insert(name);
    }
    return true;
  }

 private:
  std::array<std::string_view, 8> few_;
  std::size_t count_ = 0;
  std::set<std::string_view> more_;
};

// The name of one of ours or of the user's, and the user's value when it is one.
struct Named {
  std::string_view name;
  const Value* user;
};

template <typename T>
Named named(const OrUser<T>& item) {
  if (const T* ours = std::get_if<T>(&item)) return {ours->name, nullptr};
  const Value& user = std::get<Value>(item);
  return {user.text_at("name"), &user};
}

// Reports at the user's value when there is one, else where a text asks for what has this name or path.
[[gnu::cold]] void report(Code code, const Value* user, std::string_view member, std::string_view name_or_path, std::string message,
                          std::string hint, Findings& findings) {
  findings.error(code, user != nullptr ? findings.path_to(*user, member) : findings.path_to_volume(name_or_path), std::move(message),
                 std::move(hint));
}

// Names that are illegal or taken. What the user wrote is at fault, also when it comes before what we add.
template <typename T>
void audit_names(const std::vector<OrUser<T>>& items, std::string_view what, const NameSet& ours, NameSet& taken, Findings& findings) {
  for (const OrUser<T>& item : items) {
    const Named it = named(item);
    if (const auto problem = dns_label_problem(it.name)) {
      report(Code::illegal_name, it.user, "name", it.name,
             "the " + std::string(what) + " name \"" + std::string(it.name) + "\" " + *problem, "", findings);
    }
    const bool reserved = it.user != nullptr && ours.contains(it.name);
    if (reserved || !taken.insert(it.name)) {
      const std::string hint = reserved ? "choose a different name; pravegagen already uses \"" + std::string(it.name) + "\"" : "";
      report(Code::duplicate_in_outcome, it.user, "name", it.name,
             "two of the pod's " + std::string(what) + "s are named \"" + std::string(it.name) + "\"", hint, findings);
    }
  }
}

template <typename T>
void collect_ours(const std::vector<OrUser<T>>& items, NameSet& ours) {
  for (const OrUser<T>& item : items) {
    if (const T* one = std::get_if<T>(&item)) ours.insert(one->name);
  }
}

void audit_mount(std::string_view volume, std::string_view path, const Value* user, const NameSet& volumes, NameSet& paths,
                 Findings& findings) {
  if (!volumes.contains(volume)) {
    report(Code::mount_without_volume, user, "name", volume,
           "the volumeMount at " + std::string(path) + " refers to volume \"" + std::string(volume) + "\", which the pod does not define",
           "correct the name, or add this volume", findings);
  }
  if (path.empty() || path.find(':') != std::string_view::npos) {
    report(Code::illegal_mount_path, user, "mountPath", path,
           "the mount path \"" + std::string(path) + "\" of volume \"" + std::string(volume) +
               (path.empty() ? "\" must not be empty" : "\" must not contain ':'"),
           "use an absolute path without ':'", findings);
  } else if (!paths.insert(path)) {
    report(Code::illegal_mount_path, user, "mountPath", path, "two volumes in the same container are mounted at " + std::string(path),
           "use a different path for each volume", findings);
  }
}

void audit_ports(const Value& ports, Findings& findings) {
  if (!ports.is_list()) return;
  NameSet names;
  for (const Value& port : ports.items()) {
    const Value* number = port.find("containerPort");
    const bool legal = number != nullptr && number->kind() == Kind::integer && number->integer() >= 1 && number->integer() <= 65535;
    if (!legal) {
      findings.error(Code::illegal_port, findings.path_to(port, "containerPort"), "containerPort must be an integer between 1 and 65535",
                     "");
    }
    const std::string_view name = port.text_at("name");
    if (!name.empty() && !names.insert(name)) {
      findings.error(Code::duplicate_in_outcome, findings.path_to(port, "name"),
                     "two ports in the same container are named \"" + std::string(name) + "\"", "");
    }
  }
}

void audit_resources(const Value& resources, Findings& findings) {
  const Value* requests = resources.find("requests");
  if (requests == nullptr || !requests->is_map()) return;
  for (const Member& request : requests->members()) {
    const Value* written = member_of(resources.find("limits"), request.key);
    if (written == nullptr || *written == request.value) continue;  // equal as it is written
    const auto wanted = quantity_of(&request.value);
    const auto limit = quantity_of(written);
    if (!wanted || !limit || *wanted <= *limit) continue;
    findings.error(
        Code::memory_sizes, limit->is_zero() ? findings.path_to(*written) : findings.path_to(*requests, request.key),
        "the " + request.key + " request (" + wanted->text() + ") must not exceed the container's limit (" + limit->text() + ")",
        limit->is_zero() ? "raise the limit, or remove it" : "lower the request to " + limit->text() + " or less, or raise the limit");
  }
}

// A container may have a variable twice, but `kubectl apply` knows them by name: on a server it refuses the object, and from a client
// the next change loses one. Ours come first.
void audit_variables(const std::vector<OrUser<kube::EnvVar>>& variables, Findings& findings) {
  NameSet all;
  NameSet ours;
  for (const OrUser<kube::EnvVar>& variable : variables) {
    const Named it = named(variable);
    const bool is_new = all.insert(it.name);
    if (is_new && it.user == nullptr) ours.insert(it.name);
    if (is_new || it.user == nullptr) continue;
    const std::string name = "\"" + std::string(it.name) + "\"";
    findings.harm(Code::duplicate_in_outcome, findings.path_to(*it.user, "name"),
                  "the environment variable " + name + " is defined twice in the same container",
                  ours.contains(it.name) ? "remove this entry; pravegagen already sets " + name : "remove one of the two entries");
  }
}

template <typename T>
void view_list(const Value& spec, std::string_view key, std::vector<OrUser<T>>& list) {
  const Value* items = spec.find(key);
  if (items == nullptr || !items->is_list()) return;
  for (const Value& item : items->items()) list.emplace_back(item);
}

// Ours is made of a registry, a repository and a tag, of which the user may have written each.
FieldPath place_of_image(std::string_view image, const Findings& findings) {
  const ImageParts parts = split_image(image);
  const std::string_view tag = image.substr(std::min(parts.name.size() + 1, image.size()));
  // A repository that contains '@' extends into the digest.
  const std::array tag_fields = {std::pair("tag", tag), std::pair("version", tag),
                                 std::pair("repository", image.substr(0, image.rfind(':')))};
  const std::array name_fields = {std::pair("repository", parts.name), std::pair("repository", parts.path), tag_fields.back()};
  const bool has_valid_name = !image_problem(concat({parts.name, ":1"}));
  for (const auto& [key, text] : has_valid_name ? tag_fields : name_fields) {
    if (FieldPath path = findings.path_to_text(key, text); path != FieldPath{"metadata", "name"}) return path;
  }
  return {"spec"};
}

// A container without an image is usually an override whose name matches no container.
std::string missing_image_hint(const std::vector<OrUser<kube::Container>>& siblings) {
  std::vector<std::string> names;
  for (const OrUser<kube::Container>& sibling : siblings) {
    if (const auto* generated = std::get_if<kube::Container>(&sibling)) {
      names.push_back(pvg::quoted(generated->name));
    } else if (const auto& written = std::get<Value>(sibling); !written.text_at("image").empty()) {
      names.push_back(pvg::quoted(written.text_at("name")));
    }
  }
  constexpr const char* kAddImage = "add an image field in the form NAME:TAG";
  if (names.empty()) return kAddImage;
  return concat({"to override a container in a pod template, use the name ", join(names, " or "), "; for a new container, ", kAddImage});
}

void audit_container(const OrUser<kube::Container>& item, const std::vector<OrUser<kube::Container>>& siblings, const NameSet& volumes,
                     Findings& findings) {
  NameSet paths;
  if (const auto* ours = std::get_if<kube::Container>(&item)) {
    for (const OrUser<kube::VolumeMount>& mount : ours->volume_mounts) {
      if (const auto* one = std::get_if<kube::VolumeMount>(&mount)) {
        audit_mount(one->name, one->mount_path, nullptr, volumes, paths, findings);
      } else {
        const Value& user = std::get<Value>(mount);
        audit_mount(user.text_at("name"), user.text_at("mountPath"), &user, volumes, paths, findings);
      }
    }
    audit_ports(ours->ports, findings);
    if (!is_ours(ours->resources)) audit_resources(ours->resources, findings);
    audit_variables(ours->env, findings);
    return;
  }
  const Value& user = std::get<Value>(item);
  if (user.text_at("image").empty()) {
    findings.error(Code::image_missing, findings.path_to(user, "image"),
                   "container \"" + std::string(user.text_at("name")) + "\" has no image", missing_image_hint(siblings));
  }
  if (const Value* mounts = user.find("volumeMounts"); mounts != nullptr && mounts->is_list()) {
    for (const Value& mount : mounts->items()) {
      audit_mount(mount.text_at("name"), mount.text_at("mountPath"), &mount, volumes, paths, findings);
    }
  }
  if (const Value* ports = user.find("ports")) audit_ports(*ports, findings);
  if (const Value* resources = user.find("resources")) audit_resources(*resources, findings);
  std::vector<OrUser<kube::EnvVar>> variables;
  view_list(user, "env", variables);
  audit_variables(variables, findings);
}

}  // namespace

kube::PodSpec pod_view(const Value& spec) {
  kube::PodSpec view;
  view_list(spec, "initContainers", view.init_containers);
  view_list(spec, "containers", view.containers);
  view_list(spec, "volumes", view.volumes);
  view.node_selector = at(spec, "nodeSelector");
  view.affinity = at(spec, "affinity");
  view.topology_spread_constraints = at(spec, "topologySpreadConstraints");
  view.tolerations = at(spec, "tolerations");
  view.security_context = at(spec, "securityContext");
  const Value& grace = at(spec, "terminationGracePeriodSeconds");
  if (grace.kind() == Kind::integer) view.termination_grace_period_seconds = grace.integer();
  return view;
}

namespace {

void audit_node_selector(const Value& selector, Findings& findings) {
  if (!selector.is_map()) return;
  for (const Member& wanted : selector.members()) {
    if (!wanted.value.is_string()) continue;
    const std::string& value = wanted.value.string();
    auto problem = qualified_name_problem(wanted.key);
    if (problem) {
      findings.error(Code::illegal_label, findings.path_to_text(wanted.key, value),
                     "the nodeSelector key \"" + wanted.key + "\" " + *problem);
    }
    problem = label_value_problem(value);
    if (problem) {
      findings.error(Code::illegal_label, findings.path_to_text(wanted.key, value),
                     "the value \"" + value + "\" of nodeSelector key \"" + wanted.key + "\" " + *problem);
    }
  }
}

// The StatefulSet controller puts the claim in the place of the volume, without a word (pkg/controller/statefulset
// stateful_set_utils.go updateStorage).
void audit_replaced_volumes(const std::vector<OrUser<kube::Volume>>& volumes, const std::vector<kube::ClaimTemplate>& claims,
                            Findings& findings) {
  for (const OrUser<kube::Volume>& volume : volumes) {
    const Named it = named(volume);
    const auto is_same = [&](const kube::ClaimTemplate& claim) { return claim.metadata.name == it.name; };
    if (it.user == nullptr || std::none_of(claims.begin(), claims.end(), is_same)) continue;
    const std::string name = "\"" + std::string(it.name) + "\"";
    findings.harm(Code::duplicate_in_outcome, findings.path_to(*it.user, "name"),
                  "the StatefulSet has a volumeClaimTemplate named " + name + ", which would silently replace this volume",
                  "choose a different name; pravegagen already uses " + name);
  }
}

bool mounts(const OrUser<kube::Container>& container, std::string_view volume) {
  if (const auto* generated = std::get_if<kube::Container>(&container))
    return std::ranges::any_of(generated->volume_mounts, [&](const auto& mount) { return named(mount).name == volume; });
  return std::ranges::any_of(items(at(std::get<Value>(container), "volumeMounts")),
                             [&](const Value& mount) { return mount.text_at("name") == volume; });
}

void audit_values(const kube::PodSpec& pod, const std::vector<kube::ClaimTemplate>& claims, Findings& findings) {
  constexpr std::int64_t kDefaultGrace = 30;
  const std::int64_t grace = pod.termination_grace_period_seconds.value_or(kDefaultGrace);
  for (const auto& container : pod.init_containers) audit_container_values(container, true, grace, findings);
  for (const auto& container : pod.containers) audit_container_values(container, false, grace, findings);
  for (const auto& volume : pod.volumes) audit_volume_values(volume, findings);
  for (const kube::ClaimTemplate& claim : claims) {
    audit_claim(claim.spec, Code::missing_field, findings);
    // An overlay can add a claim that a container uses through volumeDevices.
    if (std::ranges::any_of(pod.containers, [&](const auto& container) { return mounts(container, claim.metadata.name); }))
      audit_mounted_claim(claim.spec, findings);
  }
  audit_scheduling(pod, findings);
  audit_security(pod, findings);
}

}  // namespace

void audit_lasting_pod(const Value& spec, Findings& findings) {
  const std::string_view policy = spec.text_at("restartPolicy");
  if (!policy.empty() && policy != "Always") {
    findings.refused(spec, "restartPolicy", "restartPolicy must be Always in a StatefulSet or Deployment, got " + std::string(policy),
                     "remove restartPolicy");
  }
  if (!at(spec, "activeDeadlineSeconds").is_null()) {
    findings.refused(spec, "activeDeadlineSeconds", "activeDeadlineSeconds is not allowed in a StatefulSet or Deployment",
                     "remove activeDeadlineSeconds");
  }
  if (spec.text_at("dnsPolicy") == "None" && items(at(spec, {"dnsConfig", "nameservers"})).empty()) {
    findings.refused(spec, "dnsPolicy", "dnsPolicy None requires at least one nameserver",
                     "add an IP address to dnsConfig.nameservers, or remove dnsPolicy");
  }
}

// The API server accepts any text, but the kubelet never finds the image.
void audit_image(const OrUser<kube::Container>& container, Findings& findings) {
  const Value* written = std::get_if<Value>(&container);
  const std::string_view image = written != nullptr ? written->text_at("image") : std::get<kube::Container>(container).image;
  const std::optional<std::string> problem = image.empty() ? std::nullopt : image_problem(image);
  if (!problem) return;
  const bool is_generated = written == nullptr || is_ours(at(*written, "image"));
  findings.harm(Code::refused_value, is_generated ? place_of_image(image, findings) : findings.path_to(*written, "image"),
                concat({"the image \"", image, "\" ", *problem}));
}

void audit_pod(const kube::PodSpec& pod, const std::vector<kube::ClaimTemplate>& claims, Findings& findings) {
  if (pod.containers.empty()) {
    findings.error(Code::no_container, {"metadata", "name"}, "the pods of " + findings.object_text() + " have no container",
                   "in podTemplate, remove the `$patch` directive that deletes or replaces the containers");
  }
  NameSet our_containers;
  NameSet containers;
  collect_ours(pod.init_containers, our_containers);
  collect_ours(pod.containers, our_containers);
  audit_names(pod.init_containers, "container", our_containers, containers, findings);
  audit_names(pod.containers, "container", our_containers, containers, findings);

  NameSet our_volumes;
  NameSet volumes;
  collect_ours(pod.volumes, our_volumes);
  audit_names(pod.volumes, "volume", our_volumes, volumes, findings);
  audit_replaced_volumes(pod.volumes, claims, findings);
  for (const kube::ClaimTemplate& claim : claims) volumes.insert(claim.metadata.name);

  audit_node_selector(pod.node_selector, findings);
  for (const auto& container : pod.init_containers) audit_container(container, pod.init_containers, volumes, findings);
  for (const auto& container : pod.containers) audit_container(container, pod.containers, volumes, findings);
  audit_values(pod, claims, findings);
  audit_warned(pod, claims, findings);
}

}  // namespace pvg::detail
