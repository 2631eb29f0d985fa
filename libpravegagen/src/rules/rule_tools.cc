#include "rules/rule_tools.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include "catalog/comma_list.h"
#include "catalog/property_names.h"
#include "resources/operator_values.h"
#include "resources/text_volumes.h"
#include "resources/version.h"
#include "schema/pass_through_type.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::rules {

bool has_node_ports(const PravegaClusterSpec& spec) {
  const std::string& own = value_or_empty(value_or_empty(spec.pravega).segment_store_ext_service_type);
  const std::string& common = value_or_empty(value_or_empty(spec.external_access).type);
  return (own.empty() ? common : own) == "NodePort";
}

void ignored(DecodeContext& context, FieldPath path, std::string message, std::string hint) {
  context.warning(Code::ignored_value, std::move(path), std::move(message), std::move(hint));
}

Severity harm_severity(const DecodeContext& context) { return context.mode() == Mode::operators ? Severity::warning : Severity::error; }

void harm(DecodeContext& context, Code code, FieldPath path, std::string message, std::string hint) {
  context.report(harm_severity(context), code, std::move(path), std::move(message), std::move(hint));
}

std::string_view version_or_default(const std::optional<std::string>& version, const Facts& facts, Mode mode) {
  if (is_set(version)) return *version;
  return mode == Mode::operators ? facts.operator_default : facts.hardened_default;
}

std::string option_in_release(std::string_view today, const PravegaResource& resource, Mode mode) {
  const auto release = release_of(version_or_default(resource.spec.version, row<&PravegaClusterSpec::version>().facts, mode), 0);
  const std::string_view name = name_in_release(*find_property(Product::pravega, today).property, release);
  return std::string(name.empty() ? today : name);
}

void check_version(const std::optional<std::string>& version, PathMaker path, DecodeContext& context) {
  if (!version || version->empty() || version->find("${") != std::string::npos) return;
  const std::optional<std::string> normal = normalize_version(*version);
  if (!normal) {
    context.error(Code::bad_version, path(), quoted(*version) + " is not a valid version",
                  "use a version with three numbers, such as \"0.13.0\"");
    return;
  }
  const std::string_view rest = std::string_view(*version).substr(normal->size() + (version->front() == 'v' ? 1 : 0));
  if (!rest.empty() && rest.front() != '-' && rest.front() != '+') {
    context.warning(Code::odd_version, path(),
                    "the suffix " + quoted(rest) + " after " + *normal + " must start with '-' or '+' in a semantic version",
                    "did you mean " + quoted(*normal + "-" + std::string(rest.substr(rest.front() == '.' ? 1 : 0))) + "?");
  }
}

namespace {

// The number of an integer member that is set.
std::optional<std::int64_t> number_of(const Field& row, const void* member) {
  if (!row.is_set(member)) return std::nullopt;
  if (row.type == FieldType::integer32) return **static_cast<const std::optional<std::int32_t>*>(member);
  if (row.type == FieldType::integer64) return *static_cast<const std::optional<std::int64_t>*>(member);
  return std::nullopt;
}

bool is_replaced(const Facts& facts, std::int64_t number) {
  const bool has_default = !facts.operator_default.empty() || !facts.default_note.empty();
  return has_default && ((facts.zero_is_unset && number == 0) || (facts.negative_is_unset && number < 0));
}

}  // namespace

void check_replaced_numbers(const Table& table, const void* object, const Path& path, DecodeContext& context) {
  void* writable = const_cast<void*>(object);
  for (const Field& row : table.fields) {
    void* member = row.member(writable);
    if (row.type == FieldType::object) {
      if (const void* inner = row.get(member)) check_replaced_numbers(row.table(), inner, path / row.name, context);
    } else if (const auto number = number_of(row, member); number && is_replaced(row.facts, *number)) {
      const std::string_view otherwise = row.facts.operator_default.empty() ? row.facts.default_note : row.facts.operator_default;
      context.warning(
          Code::replaced_value, (path / row.name).own(),
          "operator mode treats " + std::to_string(*number) + " as unset and uses the default (" + std::string(otherwise) + ")");
    }
  }
}

void check_partial_probe(const std::optional<Probe>& probe, const Probe& otherwise, PathMaker path, DecodeContext& context) {
  if (!probe) return;
  constexpr Probe kKubernetes{0, 10, 3, 1, 1};
  using Number = std::optional<std::int32_t>;
  std::string changed;
  const auto compare = [&](std::string_view name, const Number& given, const Number& ours, const Number& kubernetes) {
    if (given.value_or(0) != 0 || !ours || *ours == *kubernetes) return;
    if (!changed.empty()) changed += ", ";
    changed += std::string(name) + " is " + std::to_string(*kubernetes) + " instead of " + std::to_string(*ours);
  };
  compare(row<&Probe::initial_delay_seconds>().name, probe->initial_delay_seconds, otherwise.initial_delay_seconds,
          kKubernetes.initial_delay_seconds);
  compare(row<&Probe::period_seconds>().name, probe->period_seconds, otherwise.period_seconds, kKubernetes.period_seconds);
  compare(row<&Probe::failure_threshold>().name, probe->failure_threshold, otherwise.failure_threshold, kKubernetes.failure_threshold);
  compare(row<&Probe::success_threshold>().name, probe->success_threshold, otherwise.success_threshold, kKubernetes.success_threshold);
  compare(row<&Probe::timeout_seconds>().name, probe->timeout_seconds, otherwise.timeout_seconds, kKubernetes.timeout_seconds);
  if (changed.empty()) return;
  context.warning(Code::partial_probe, path(),
                  "the fields that this probe omits get the Kubernetes defaults, not the operator's defaults: " + changed,
                  "set each listed field to a value greater than 0");
}

void check_affinity(const std::optional<Value>& affinity, PathMaker path, DecodeContext& context) {
  if (!affinity || member_of(&*affinity, "podAntiAffinity") != nullptr) return;
  context.warning(Code::replaced_affinity, path(),
                  "this affinity replaces the default pod anti-affinity, so several replicas are more likely to run on the same node",
                  "add a podAntiAffinity rule to this affinity");
}

void check_text_volumes(const TextMap& options, PathMaker path, DecodeContext& context) {
  using Kind = TextVolume::Source;
  std::set<std::string> names;
  for (const Kind source : {Kind::host_path, Kind::empty_dir, Kind::config_map}) {
    const std::string_view name = text_volumes_option(source);
    const std::optional<std::string_view> text = option(options, name);
    if (!text) continue;
    const TextVolumes parsed = parse_text_volumes(*text, source);
    const std::string form = source == Kind::config_map ? "name:key=path" : "name=path";
    if (parsed.malformed) {
      context.error(Code::bad_volume_option, path() / name, "the entry " + quoted(*parsed.malformed) + " does not have the form " + form,
                    "use a comma-separated list of " + form + " entries");
    } else if (const std::string meant = with_commas(*text); !meant.empty() && !parse_text_volumes(meant, source).malformed) {
      context.warning(Code::bad_volume_option, path() / name, std::string(kWrongSeparator), set_hint(name, yaml_string(meant)));
    }
    for (const TextVolume& volume : parsed.volumes) {
      if (names.insert(volume.name).second) continue;
      context.error(Code::bad_volume_option, path() / name, "two volumes are named " + quoted(volume.name),
                    source == Kind::config_map ? "list each ConfigMap once; this option can mount only one key per ConfigMap"
                                               : "give each volume a unique name");
    }
  }
}

void check_repository(const std::optional<std::string>& repository, PathMaker path, DecodeContext& context) {
  if (!repository) return;
  const std::string_view text = *repository;
  const std::size_t slash = text.rfind('/');
  const std::size_t mark = text.find_first_of(":@", slash == std::string_view::npos ? 0 : slash + 1);
  if (mark == std::string_view::npos || text.find("${") != std::string_view::npos) return;
  harm(context, Code::tagged_repository, path(),
       "the repository must not include a tag or digest, because pravegagen appends the tag itself",
       set_hint_at(path(), yaml_string(text.substr(0, mark))) + " and put the tag in spec.version (for ZooKeeper, in spec.image.tag)");
}

}  // namespace pvg::rules
