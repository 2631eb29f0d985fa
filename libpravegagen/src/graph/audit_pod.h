// The part of the audit that looks into pods, and the collector of findings. Private to graph/audit*.cc.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "graph/graph.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg::detail {

// Collects what is wrong with one object, each with the place in the user's text that it comes from.
class Findings {
 public:
  Findings(const Node& node, Mode mode, Diagnostics& diagnostics) : node_(node), mode_(mode), diagnostics_(diagnostics) {}

  // "StatefulSet/demo-bookie".
  [[nodiscard]] std::string object_text() const;

  // What the API server refuses.
  [[gnu::cold]] void error(Code code, FieldPath path, std::string message, std::string hint = {});
  // What does not work although the API server takes it: a warning where the operators do the same.
  [[gnu::cold]] void harm(Code code, FieldPath path, std::string message, std::string hint = {});
  [[gnu::cold]] void warning(Code code, FieldPath path, std::string message, std::string hint = {});
  // A value of the right type that the API server does not take, or the member of it.
  [[gnu::cold]] void refused(const Value& value, std::string_view member, std::string message, std::string hint = {});

  // Where the user wrote a value, or its member; the spec as a whole for one that has no place of its own.
  [[nodiscard]] FieldPath path_to(const Value& value, std::string_view member = {}) const;
  // Where the user wrote that text under that key, for what has lost its place on the way.
  [[nodiscard]] FieldPath path_to_text(std::string_view key, std::string_view text) const;
  // Whether the user wrote that text under that key.
  [[nodiscard]] bool has_text(std::string_view key, std::string_view text) const;
  // The first member with this key, or the spec as a whole if there is none.
  [[nodiscard]] FieldPath path_to_key(std::string_view key) const;
  // The option that asks for a volume of this name or at this path (resources/text_volumes.h), or that lists the path as a bookie's
  // directory. If there is none, the spec as a whole.
  [[nodiscard]] FieldPath path_to_volume(std::string_view name_or_path) const;

 private:
  void add(Severity severity, Code code, FieldPath path, std::string message, std::string hint);

  const Node& node_;
  Mode mode_;
  Diagnostics& diagnostics_;
};

// The lists of a merged pod spec, each item as the user's.
[[nodiscard]] kube::PodSpec pod_view(const Value& spec);

// Where a label was written; asked only when there is something to say of it.
using PathOf = std::function<FieldPath()>;
// A name that labels of nodes had once.
void audit_former_label(std::string_view label, const PathOf& path, Findings& findings);

// What the API server takes with a warning.
void audit_warned(const kube::PodSpec& pod, const std::vector<kube::ClaimTemplate>& claims, Findings& findings);

// What the API server refuses although its type is right, by parts of a pod (Kubernetes
// pkg/apis/core/validation/validation.go). Left out: what only Windows or features in alpha have.
void audit_scheduling(const kube::PodSpec& pod, Findings& findings);
void audit_security(const kube::PodSpec& pod, Findings& findings);
// `grace` is the pod's terminationGracePeriodSeconds.
void audit_container_values(const kube::OrUser<kube::Container>& container, bool is_init, std::int64_t grace, Findings& findings);
void audit_volume_values(const kube::OrUser<kube::Volume>& volume, Findings& findings);
void audit_claim(const Value& spec, Code missing, Findings& findings);  // `missing`: the code of what it has not
// Reports a claim that requests a raw block device. The caller knows that a container mounts the claim as a directory.
void audit_mounted_claim(const Value& spec, Findings& findings);
// Of a merged spec, what a StatefulSet and a Deployment do not take although a pod has it.
void audit_lasting_pod(const Value& spec, Findings& findings);

// Whether nothing of the value is the user's: then it needs no look.
[[nodiscard]] bool is_ours(const Value& value);

// A member that is a number from `least` to `most`.
struct NumberRange {
  std::string_view member;
  std::int64_t least = 0;
  std::int64_t most = std::numeric_limits<std::int32_t>::max();
};
void audit_numbers(const Value& object, std::span<const NumberRange> ranges, Findings& findings);

// What is wrong with a path below a folder: nullopt when it stays there.
[[nodiscard]] std::optional<std::string> inner_path_problem(std::string_view path);

// Only new inputs get this check, so that a user can plan the change away from an invalid image.
void audit_image(const kube::OrUser<kube::Container>& container, Findings& findings);

void audit_pod(const kube::PodSpec& pod, const std::vector<kube::ClaimTemplate>& claims, Findings& findings);

}  // namespace pvg::detail
