#include "commands/argocd_hook.h"

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "apply/hook.h"
#include "cli/input_checks.h"
#include "cli/messages.h"
#include "cli/request.h"
#include "graph/audit_sizes.h"
#include "live/views.h"
#include "model/checksum.h"
#include "model/job_pod.h"
#include "operations/steps.h"
#include "program/documents.h"
#include "program/metadata.h"
#include "program/render_config_read.h"
#include "text/source.h"
#include "text/trim.h"
#include "value/original_text.h"
#include "value/reader.h"

namespace cli {

namespace {

using pvg::Value;

// The hook is in the Sync phase, because a PreSync hook would precede the Secrets and PVCs that the pods of the same commit need.
constexpr int kHookWave = -1;
constexpr int kPrerequisiteWave = -2;
constexpr std::string_view kWaveAnnotation = "argocd.argoproj.io/sync-wave";
constexpr std::string_view kOptionsAnnotation = "argocd.argoproj.io/sync-options";

constexpr std::string_view kHookRules = R"(rules:
- {apiGroups: [""], resources: [configmaps, persistentvolumeclaims, serviceaccounts, services]}
- {apiGroups: [apps], resources: [deployments, statefulsets]}
- {apiGroups: [autoscaling], resources: [horizontalpodautoscalers]}
- {apiGroups: [batch], resources: [jobs]}
- {apiGroups: [cert-manager.io], resources: [certificates, issuers]}
- {apiGroups: [monitoring.coreos.com], resources: [podmonitors, prometheusrules]}
- {apiGroups: [networking.k8s.io], resources: [networkpolicies]}
- {apiGroups: [policy], resources: [poddisruptionbudgets]}
- {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings, roles]}
- {apiGroups: [""], resources: [pods], verbs: [delete, get, list, patch]}
- {apiGroups: [""], resources: [pods/exec], verbs: [create, get]}
- {apiGroups: [""], resources: [events, pods/log], verbs: [get, list]}
)";

// Argo CD shows the termination message of a pod as the reason of a failed sync. For a Job, it shows only that the Job has failed.
constexpr std::string_view kHookPod = R"(metadata:
  annotations: {argocd.argoproj.io/hook: Sync, argocd.argoproj.io/hook-delete-policy: BeforeHookCreation, linkerd.io/inject: disabled}
  labels: {sidecar.istio.io/inject: "false"}
spec:
  containers:
  - name: apply
    command: [pravegagen]
    env: [{name: HOME, value: /tmp}]
    resources: {limits: {cpu: "1", memory: 512Mi}, requests: {cpu: 100m, memory: 256Mi}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts: [{name: input, mountPath: /input, readOnly: true}, {name: tmp, mountPath: /tmp}]
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: tmp, emptyDir: {}}]
)";

struct Manifest {
  Value tree;
  std::string text;
};

// Replaces each List with its items.
std::vector<Manifest> manifests_in(std::string_view text) {
  const pvg::Source source{"", std::string(text)};
  std::vector<pvg::Document> documents;
  pvg::Diagnostics reported;
  read_documents(source, 0, documents, reported);
  std::vector<Manifest> out;
  for (const pvg::Document& document : documents) {
    if (document.root.text_at("kind") != "List") {
      out.push_back({document.root, original_document(source, document.root)});
      continue;
    }
    for (const Value& item : items(at(document.root, "items"))) out.push_back({item, original_item(source, item).text});
  }
  return out;
}

bool is_generated(const Value& manifest, const pravegagen::Result& rendered) {
  return std::ranges::any_of(rendered.objects(), [&](const pravegagen::Object& object) {
    return object.kind == manifest.text_at("kind") && object.name == metadata_text(manifest, "name");
  });
}

[[noreturn]] void reject_hook(std::string_view reason) {
  throw InvalidInput(pvg::concat({"pravegagen: the hook cannot apply this input, because ", reason,
                                  "; change the input, or remove the plugin parameter hookImage\n"}));
}

// The hook's Secret also has a digest.
void append_hook_input(const pravegagen::Input& file, const Manifest& manifest, std::string& input) {
  constexpr std::size_t kDigestBytes = 16;
  input += "---\n" + manifest.text;
  if (input.size() + kDigestBytes <= pvg::kMostDataBytes) return;
  const pvg::FieldPath part = pvg::largest_part(manifest.tree);
  const std::size_t line = pvg::position_of(file.text, locate(manifest.tree, part).span.begin).line;
  reject_hook(
      pvg::concat({"its Secret would exceed the API server's size limit of 1 MiB; the largest part of ", manifest.tree.text_at("kind"), "/",
                   metadata_text(manifest.tree, "name"), " is ", part.text(), " at ", file.name, ":", std::to_string(line)}));
}

std::string hook_namespace(const pravegagen::Result& rendered) {
  const std::string_view namespace_ = (*rendered.objects().begin()).namespace_;
  if (namespace_.empty()) reject_hook("neither metadata.namespace nor the Application's destination sets a namespace");
  for (const pravegagen::Object& object : rendered.objects()) {
    if (object.namespace_ != namespace_)
      reject_hook(pvg::concat(
          {"its Role covers only the namespace ", namespace_, ", and ", object.kind, "/", object.name, " is not in that namespace"}));
  }
  return std::string(namespace_);
}

// Moves the user's manifests that would precede the servers ahead of the hook, in the same order. A PVC shares the wave of the hook,
// because it might be bound only when a pod uses it.
std::string ahead_of_hook(Manifest manifest) {
  const std::string_view text = pvg::ObjectView(manifest.tree).annotation(kWaveAnnotation);
  int wave = 0;
  std::from_chars(text.data(), text.data() + text.size(), wave);
  const bool is_claim = manifest.tree.text_at("kind") == "PersistentVolumeClaim" && wave >= 0;
  if (!at(manifest.tree, "metadata").is_map() || (wave > 0 && !is_claim)) return std::move(manifest.text);
  const std::string moved = std::to_string(is_claim ? kHookWave : std::int64_t{wave} + kPrerequisiteWave);
  set_metadata_entry(manifest.tree, "annotations", kWaveAnnotation, moved);
  return written_anew(manifest.tree);
}

Value hook_role(const pravegagen::Result& rendered) {
  Value role = parse_json(std::string(kHookRules));
  Value::List& rules = role.find("rules")->items();
  for (const pravegagen::Object& object : rendered.objects()) {
    if (object.kind != "Secret") continue;
    rules.push_back(Value::map(
        {{"apiGroups", Value::list({""})}, {"resources", Value::list({"secrets"})}, {"resourceNames", Value::list({object.name})}}));
  }
  for (Value& rule : rules) {
    if (rule.find("verbs") == nullptr) rule.set("verbs", Value::list({"create", "delete", "get", "list", "patch", "update"}));
  }
  return role;
}

Value hook_pod(const std::string& name, std::string_view image, const std::vector<std::string>& words, const Value& config) {
  Value pod = parse_json(std::string(kHookPod));
  Value::List arguments;
  for (const std::string& word : words) {
    std::string escaped;  // The kubelet expands "$(NAME)" and turns "$$" into "$".
    for (const char c : word) escaped.append(c == '$' ? 2 : 1, c);
    arguments.push_back(std::move(escaped));
  }
  Value& spec = *pod.find("spec");
  spec.find("containers")->items().front().set("image", image);
  spec.find("containers")->items().front().set("args", std::move(arguments));
  spec.find("volumes")->push_back(Value::map({{"name", "input"}, {"secret", Value::map({{"secretName", name}})}}));
  spec.set("serviceAccountName", name);
  Value::List secrets;
  for (const Value& secret : items(at(config, {"images", "pullSecrets"}))) secrets.push_back(Value::map({{"name", secret}}));
  if (!secrets.empty()) spec.set("imagePullSecrets", std::move(secrets));
  Value overrides = Value::map({{"annotations", at(config, {"jobs", "podAnnotations"})}, {"labels", at(config, {"jobs", "podLabels"})}});
  if (const Value& resources = at(config, {"jobs", "resources"}); !resources.is_null()) overrides.set("resources", resources);
  add_job_metadata(overrides, pvg::JobRole::client, pod);
  return pod;
}

}  // namespace

std::string with_hook(const Arguments& arguments, const Inputs& inputs, const pravegagen::Result& application) {
  const Request request = request_of(arguments);
  const pravegagen::Result rendered = call("render", request, inputs.list);
  if (!rendered.ok()) {
    print_diagnostics(rendered, arguments);
    reject_hook("the input has errors");
  }
  const std::string namespace_ = hook_namespace(rendered);
  std::string input;
  Value config;
  for (const pravegagen::Input& file : inputs.list) {
    for (const Manifest& one : manifests_in(file.text)) {
      const bool is_read =
          one.tree.text_at("kind") == "ConfigMap" && rendered.output().find(metadata_text(one.tree, "name")) != std::string_view::npos;
      if (is_read || is_our_resource(one.tree)) append_hook_input(file, one, input);
      if (is_render_config(one.tree)) config = at(one.tree, "spec");
    }
  }
  if (!request.options.overlays.empty() || !at(config, "overlays").empty()) reject_hook("it cannot read the files of Jsonnet overlays");

  const std::string name = pvg::concat({arguments.value("application"), "-pravegagen"});
  std::vector<std::string> words = {"apply", "--yes", "--namespace=" + namespace_,
                                    pvg::concat({"--hook=", name, "@", pvg::checksum(rendered.output())})};
  for (const std::string_view flag : {"environment", "mode", "unknown-fields"}) {
    if (arguments.has(flag)) words.push_back(pvg::concat({"--", flag, "=", arguments.value(flag)}));
  }
  for (const std::string& setting : request.settings) words.push_back("--set=" + setting);
  words.emplace_back("/input/pravegagen.yaml");

  std::vector<std::string> out;
  for (Manifest& one : manifests_in(application.output()))
    out.push_back(is_generated(one.tree, rendered) ? std::move(one.text) : ahead_of_hook(std::move(one)));
  const auto add = [&](std::string_view kind, int wave, const Value& body) {
    Value object = Value::map(
        {{"apiVersion", kind.starts_with("Role") ? "rbac.authorization.k8s.io/v1" : "v1"}, {"kind", kind}, {"metadata", Value()}});
    for (const pvg::Member& member : members(body)) object.set(member.key, member.value);
    object.find("metadata")->set("name", name);
    object.find("metadata")->set("namespace", namespace_);
    for (const pvg::Member& label : members(at(config, "commonLabels"))) set_metadata_entry(object, "labels", label.key, label.value);
    for (const pvg::Member& one : members(at(config, "commonAnnotations"))) {
      if (pvg::ObjectView(object).annotation(one.key).empty()) set_metadata_entry(object, "annotations", one.key, one.value);
    }
    set_metadata_entry(object, "labels", "app.kubernetes.io/name", kHookName);
    set_metadata_entry(object, "annotations", kWaveAnnotation, std::to_string(wave));
    if (!fits_client_side_apply(object)) {
      const std::string_view options = pvg::ObjectView(object).annotation(kOptionsAnnotation);
      set_metadata_entry(object, "annotations", kOptionsAnnotation,
                         pvg::concat({options, options.empty() ? "" : ",", "ServerSideApply=true"}));
    }
    out.push_back(written_anew(object));
  };
  // Argo CD starts a sync only if an ordinary object differs. The Secret differs after the revert of a commit whose hook has started, and
  // the ConfigMap differs until the hook has succeeded.
  const std::string digest = pvg::checksum(input + pvg::join(words, " "));
  add("Secret", kPrerequisiteWave, Value::map({{"stringData", Value::map({{"digest", digest}, {"pravegagen.yaml", input}})}}));
  add("ServiceAccount", kPrerequisiteWave, {});
  add("Role", kPrerequisiteWave, hook_role(rendered));
  add("RoleBinding", kPrerequisiteWave,
      Value::map({{"roleRef", Value::map({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "Role"}, {"name", name}})},
                  {"subjects", Value::list({Value::map({{"kind", "ServiceAccount"}, {"name", name}, {"namespace", namespace_}})})}}));
  add("Pod", kHookWave, hook_pod(name, arguments.value("hook-image"), words, config));
  add("ConfigMap", 0, Value::map({{"data", Value::map({{"digest", digest}})}}));
  return pvg::join(out, "---\n");
}

}  // namespace cli
