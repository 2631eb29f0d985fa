#include "rules/metadata_rules.h"

#include <set>
#include <string>
#include <utility>

#include "schema/value_text.h"
#include "text/kubernetes_names.h"
#include "value/diagnostic_at.h"

namespace pvg {

void check_metadata(const Program& program, Mode mode, bool is_mode_set, bool has_default_namespace, Diagnostics& diagnostics) {
  for_each_resource(program, [&]<typename Spec>(const Resource<Spec>& resource) {
    const auto report = [&](Severity severity, Code code, const char* field, std::string message, std::string hint) {
      diagnostics.add(diagnostic_at(*resource.document, severity, code, {"metadata", field}, std::move(message), std::move(hint)));
    };
    const Value& written = at(resource.document->root, {"metadata", "namespace"});
    const bool is_defaulted = written.is_null() || written == Value("");
    if (const auto problem = is_defaulted && has_default_namespace ? dns_label_problem(resource.namespace_) : std::nullopt) {
      report(Severity::error, Code::bad_name, "namespace", "the default namespace " + quoted(resource.namespace_) + " " + *problem,
             "pass a valid name with --namespace, or correct spec.namespace in the RenderConfig");
    } else if (is_defaulted && !has_default_namespace && mode == Mode::operators) {
      report(Severity::warning, Code::no_namespace, "namespace", "no namespace is set, so \"default\" is used",
             "set metadata.namespace or pass --namespace");
    }
    // In the wrong mode, a running cluster would move its bookies to empty volumes.
    if (resource.live && !is_mode_set) {
      report(Severity::error, Code::live_object, "name",
             quoted(resource.name) +
                 " is managed by an operator (it has an operator finalizer or a status), so the rendering mode must be set explicitly",
             "pass --mode operator to render the objects that the operator created, or --mode hardened for a new cluster");
    }
    // Users copy the output of kubectl to other clusters, where no resource has this UID.
    if (std::is_same_v<Spec, BookkeeperClusterSpec> && mode == Mode::operators && !resource.uid.empty()) {
      report(Severity::warning, Code::live_object, "uid",
             "the PersistentVolumeClaims of " + quoted(resource.name) +
                 " get an ownerReference to this uid, as they do with the operator; Kubernetes deletes them if that resource is deleted or "
                 "does not exist in the target cluster",
             "remove metadata.uid, unless you are updating objects that the operator created");
    }
  });
}

void check_owner(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  if (!config.spec.owner) return;
  const auto report = [&](Severity severity, Code code, std::string message, std::string hint) {
    diagnostics.add(diagnostic_at(*config.document, severity, code, {"spec", "owner"}, std::move(message), std::move(hint)));
  };
  const OwnerConfig& owner = *config.spec.owner;
  if (owner.api_version == "" || owner.kind == "" || owner.name == "" || owner.uid == "") {
    report(Severity::error, Code::missing_field, "apiVersion, kind, name and uid must not be empty", "copy them from the live owner");
  }
  if (config.spec.owner_references.value_or(false)) {
    report(Severity::error, Code::refused_value, "an object can have only one controller, but spec.ownerReferences sets another one",
           "remove this field, or remove spec.ownerReferences and --owner-uid");
  }
  // Plans treat such an owner as the cluster that an object belongs to.
  if (value_or_empty(owner.api_version).find(".pravega.io/") != std::string::npos) {
    report(Severity::error, Code::refused_value, "a resource of a pravega.io API group can own only its own objects",
           "remove this field, and set spec.ownerReferences to true");
  }
  std::set<std::string_view> namespaces;
  for_each_resource(program, [&](const auto& resource) { namespaces.insert(resource.namespace_); });
  if (namespaces.size() > 1) {
    report(Severity::warning, Code::live_object,
           "the input has several namespaces, and Kubernetes deletes the objects whose owner is in another namespace",
           "use a cluster-scoped owner, or render each namespace with its own owner");
  }
}

}  // namespace pvg
