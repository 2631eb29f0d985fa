// audit_volume_values, audit_claim: volumes and claims that the API server refuses. A volume without a kind is an emptyDir.
#include <array>
#include <string>

#include "graph/audit_pod.h"
#include "resources/operator_values.h"
#include "resources/spec_access.h"
#include "schema/pass_through_type.h"
#include "text/kubernetes_names.h"
#include "value/quantity.h"

namespace pvg::detail {

namespace {

constexpr std::int64_t kAllRights = 0777;

// What a kind of volume cannot be without.
struct NeededText {
  std::string_view kind;
  std::string_view member;
};
constexpr std::array<NeededText, 7> kNeededTexts = {{{"configMap", "name"},
                                                     {"secret", "secretName"},
                                                     {"persistentVolumeClaim", "claimName"},
                                                     {"hostPath", "path"},
                                                     {"nfs", "server"},
                                                     {"nfs", "path"},
                                                     {"csi", "driver"}}};

std::string octal(std::int64_t mode) {
  std::string text;
  for (; mode > 0; mode /= 8) text.insert(text.begin(), static_cast<char>('0' + mode % 8));
  return "0" + text;
}

bool has_way_up(std::string_view path) { return ("/" + std::string(path) + "/").find("/../") != std::string::npos; }

// 644 is written for 0644, which is another number.
void audit_mode(const Value& owner, std::string_view member, Findings& findings) {
  const Value& mode = at(owner, member);
  if (mode.kind() != Kind::integer || (mode.integer() >= 0 && mode.integer() <= kAllRights)) return;
  const std::string text = std::to_string(mode.integer());
  const bool is_octal = text.size() == 3 && text.find_first_not_of("01234567") == std::string::npos;
  findings.refused(mode, {}, std::string(member) + " must be between 0 and " + octal(kAllRights) + " (octal), got " + text + " (decimal)",
                   is_octal ? "set `" + std::string(member) + ": 0" + text + "`; the leading zero makes it octal" : "");
}

void audit_files(const Value& source, Findings& findings) {
  audit_mode(source, "defaultMode", findings);
  for (const Value& item : items(at(source, "items"))) {
    audit_mode(item, "mode", findings);
    const std::string_view path = item.text_at("path");
    const auto problem = path.empty() ? std::optional<std::string>("is empty") : inner_path_problem(path);
    if (problem) findings.refused(item, "path", "the path of a file in a volume " + *problem);
  }
}

void audit_source(const Value& volume, const Member& source, Findings& findings) {
  for (const NeededText& needed : kNeededTexts) {
    if (needed.kind != source.key || !source.value.text_at(needed.member).empty()) continue;
    findings.refused(source.value, needed.member, "a volume of type " + source.key + " requires the field " + std::string(needed.member),
                     "add " + source.key + "." + std::string(needed.member) + " to volume \"" + std::string(volume.text_at("name")) + "\"");
  }
  const std::string_view path = source.value.text_at("path");
  if (source.key == "hostPath" && has_way_up(path)) {
    findings.refused(source.value, "path", "the path of a hostPath volume must not contain \"..\"");
  }
  if (source.key == "nfs" && !path.empty() && path.front() != '/') {
    findings.refused(source.value, "path", "the path of an NFS volume must be absolute", "set `path: /" + std::string(path) + "`");
  }
  audit_files(source.value, findings);
  for (const Value& part : items(at(source.value, "sources"))) {
    for (const Member& inner : members(part)) audit_files(inner.value, findings);
  }
  if (source.key == "ephemeral") {
    audit_claim(at(source.value, {"volumeClaimTemplate", "spec"}), Code::refused_value, findings);
  }
}

// Of two kinds in one volume: the user's rather than ours, else the same one in whatever order they are written.
const Member& at_fault(const Member& one, const Member& other) {
  const bool is_ours = one.value.span() == Span{};
  if (is_ours != (other.value.span() == Span{})) return is_ours ? other : one;
  return one.key < other.key ? other : one;
}

}  // namespace

std::optional<std::string> inner_path_problem(std::string_view path) {
  if (path.starts_with('/')) return "must be a relative path";
  if (has_way_up(path)) return "must not contain \"..\"";
  return std::nullopt;
}

void audit_numbers(const Value& object, std::span<const NumberRange> ranges, Findings& findings) {
  for (const NumberRange& range : ranges) {
    const Value& number = at(object, range.member);
    if (number.kind() != Kind::integer || (number.integer() >= range.least && number.integer() <= range.most)) continue;
    findings.refused(number, {},
                     std::string(range.member) + " must be between " + std::to_string(range.least) + " and " + std::to_string(range.most) +
                         ", got " + std::to_string(number.integer()));
  }
}

void audit_volume_values(const kube::OrUser<kube::Volume>& volume, Findings& findings) {
  const auto* user = std::get_if<Value>(&volume);
  if (user == nullptr) return;
  const Member* first = nullptr;
  for (const Member& source : members(*user)) {
    if (source.key == "name" || source.value.is_null()) continue;
    audit_source(*user, source, findings);
    if (first != nullptr) {
      findings.refused(
          at_fault(*first, source).value, {},
          "volume \"" + std::string(user->text_at("name")) + "\" must have only one type, but has " + first->key + " and " + source.key,
          "remove one of the two");
    }
    first = &source;
  }
}

void audit_mounted_claim(const Value& spec, Findings& findings) {
  if (spec.text_at("volumeMode") != "Block") return;
  findings.harm(Code::refused_value, findings.path_to(spec, "volumeMode"),
                "a raw block volume cannot be mounted as a directory, so the pods would not start", "set `volumeMode: Filesystem`");
}

void audit_claim(const Value& spec, Code missing, Findings& findings) {
  if (!spec.is_map() || is_ours(spec)) return;
  if (items(at(spec, "accessModes")).empty()) {
    findings.error(missing, findings.path_to(spec), "a PersistentVolumeClaim requires at least one access mode",
                   "add `accessModes: [ReadWriteOnce]`");
  }
  const Value* written = storage_request(spec);
  const auto size = quantity_of(written);
  if (written == nullptr) {
    findings.error(missing, findings.path_to(spec), "a PersistentVolumeClaim requires a storage size",
                   "add `resources: {requests: {storage: 20Gi}}`");
  } else if (size && *size <= Quantity()) {
    findings.refused(*written, {}, "the size of a PersistentVolumeClaim must be greater than 0", "set `storage: 1Gi` or more");
  } else if (size && size->value() < kMebi) {
    const std::string bytes = std::to_string(size->value());
    findings.warning(Code::small_volume, findings.path_to(*written), "a volume of " + bytes + " bytes is too small for a file system",
                     size->text() == bytes ? "set `storage: " + bytes + "Gi` if you meant gibibytes" : "set `storage: 1Gi` or more");
  }
  const Value* storage_class = spec.find("storageClassName");
  if (storage_class == nullptr || !storage_class->is_string() || storage_class->string().empty()) return;
  if (const auto problem = dns_subdomain_problem(storage_class->string())) {
    findings.refused(*storage_class, {}, "the StorageClass name \"" + storage_class->string() + "\" " + *problem);
  }
}

}  // namespace pvg::detail
