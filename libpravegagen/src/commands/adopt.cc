#include "commands/adopt.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "adoption/adoption.h"
#include "commands/finding_reports.h"
#include "commands/tree_text.h"
#include "compare/difference_text.h"
#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "model/scripts.h"
#include "printers/stage_script.h"
#include "printers/stage_text.h"
#include "program/documents.h"
#include "program/metadata.h"
#include "program/settings.h"
#include "text/trim.h"
#include "value/reader.h"

namespace pvg {

namespace {

// A custom resource as one writes it: without what servers, operators and kubectl put into it.
Value written_resource(const Value& live) {
  Value metadata;
  const Value* all = live.find("metadata");
  for (const std::string_view member : {"annotations", "labels", "name", "namespace"}) {
    const Value* value = all == nullptr ? nullptr : all->find(member);
    if (value == nullptr) continue;
    Value kept = *value;
    if (member == "annotations") kept.erase("kubectl.kubernetes.io/last-applied-configuration");
    if (!kept.empty()) metadata.set(member, std::move(kept));
  }
  Value out = live;
  out.erase("status");
  out.set("metadata", std::move(metadata));
  return out;
}

struct Taken {
  std::vector<Document> documents;        // of the resources, for the compiler; with their uids
  std::vector<ComparedObject> resources;  // custom resources that the cluster has
  std::vector<ComparedObject> live;
  std::vector<std::string> settings;  // that give the resources their uids
};

// Custom resources by kind and name, which are taken over from one namespace only.
using NamedResources = std::map<std::pair<std::string_view, std::string_view>, const ComparedObject*>;

NamedResources by_name(const std::vector<ComparedObject>& resources) {
  NamedResources out;
  for (const ComparedObject& resource : resources)
    out.emplace(std::pair<std::string_view, std::string_view>(resource.kind, resource.name), &resource);
  return out;
}

// Gives a resource of the input the uid of the live one.
void set_uid(Value& tree, const NamedResources& resources) {
  if (Value* items = tree.find("items"); items != nullptr && items->is_list()) {
    for (Value& item : items->items()) set_uid(item, resources);
    return;
  }
  Value* metadata = tree.find("metadata");
  if (metadata == nullptr || !is_our_resource(tree)) return;
  const auto same = resources.find({tree.text_at("kind"), metadata->text_at("name")});
  const std::string_view namespace_ = metadata->text_at("namespace");
  if (same == resources.end() || (!namespace_.empty() && namespace_ != same->second->namespace_)) return;
  metadata->set("uid", metadata_text(same->second->tree, "uid"));
}

void read_live(const std::vector<Source>& sources, std::size_t new_count, Taken& taken, Diagnostics& diagnostics) {
  std::vector<Document> documents;
  for (std::size_t i = new_count; i < sources.size(); ++i) {
    read_documents(sources[i], static_cast<std::uint32_t>(i), documents, diagnostics);
  }
  for (const Document& document : documents) {
    for (ComparedObject& object : live_objects({document}, diagnostics)) {
      if (is_our_resource(object.tree)) {
        const std::string uid(metadata_text(object.tree, "uid"));
        if (!uid.empty()) taken.settings.push_back(object.kind + "/" + object.name + ".metadata.uid=" + uid);
        if (new_count == 0) taken.documents.push_back({document.source, document.index, written_resource(object.tree), {}});
        taken.resources.push_back(object);
      }
      taken.live.push_back(std::move(object));
    }
  }
}

void check(const Taken& taken, const NamedResources& named, Diagnostics& diagnostics) {
  const auto report = [&](Code code, std::string message, std::string hint) {
    diagnostics.add({code, Severity::error, {}, {}, std::move(message), std::move(hint), {}, false});
  };
  if (taken.resources.empty()) {
    report(Code::nothing_to_render,
           "the live state contains no PravegaCluster, BookkeeperCluster or ZookeeperCluster, so there is nothing to adopt",
           "pass the output of `kubectl get pravegaclusters,bookkeeperclusters,zookeeperclusters,sts,deploy,svc,cm,pdb,sa -o json`");
  }
  for (const ComparedObject& resource : taken.resources) {
    if (metadata_text(resource.tree, "uid").empty()) {
      report(Code::missing_setting,
             resource.kind + " \"" + resource.name + "\" has no metadata.uid, so it was not read from a live cluster",
             "pass the output of `kubectl get -o json`");
    }
    if (named.at({resource.kind, resource.name})->namespace_ != resource.namespace_) {
      report(Code::duplicate_object, "a " + resource.kind + " named \"" + resource.name + "\" exists in several namespaces",
             "adopt one namespace at a time");
    }
  }
}

// What applying the render would do to the objects. What these have beyond it stays, as nobody who applies knows of it.
std::vector<ObjectDifference> changes(std::vector<ObjectDifference> all) {
  for (ObjectDifference& difference : all) {
    std::erase_if(difference.fields, [](const FieldChange& field) { return field.kind == ChangeKind::removed; });
  }
  std::erase_if(all, [](const ObjectDifference& difference) {
    return difference.kind == ChangeKind::removed || (difference.kind == ChangeKind::changed && difference.fields.empty());
  });
  return all;
}

std::string_view reason_of(const ObjectDifference& difference) {
  if (difference.kind == ChangeKind::added)
    return "the object does not exist in the cluster, or the --live input does not include its kind";
  const auto is_at = [&](std::string_view path) {
    return std::any_of(difference.fields.begin(), difference.fields.end(),
                       [&](const FieldChange& field) { return field.path.find(path) != std::string::npos; });
  };
  if (is_at(".image"))
    return "the operator has not yet upgraded the object to the version in the custom resource, or it is a different operator version";
  if (is_at("spec.replicas")) return "the object was scaled directly, not through the custom resource";
  return "the operator has not reconciled a change to the custom resource or the object, or it is a different operator version";
}

std::string report_text(const Taken& taken, const std::vector<ObjectDifference>& differences) {
  std::string out = "Compared the live objects with the output of:\n  pravegagen render --mode operator";
  for (const std::string& setting : taken.settings) out.append(" \\\n    --set ").append(scripts::quoted(setting));
  out += " \\\n    cluster.yaml\nwhere cluster.yaml is the output of `pravegagen adopt -o yaml`, or your own custom resources.\n";
  if (differences.empty()) return out + "Applying the rendered manifests would change nothing.\n";
  out += "Applying the rendered manifests would change:\n";
  for (const ObjectDifference& difference : differences) {
    out.append(differences_text({difference})).append("    likely cause: ").append(reason_of(difference)).append("\n");
  }
  return out;
}

// ConfigMaps that a resource names for its servers' variables: without them the resources say less than runs.
std::vector<Value> named_config_maps(const Taken& taken) {
  std::vector<Value> out;
  for (const ComparedObject& object : taken.live) {
    const bool is_named =
        object.kind == "ConfigMap" && std::any_of(taken.resources.begin(), taken.resources.end(), [&](const ComparedObject& one) {
          const auto names_it = [&](std::string_view path) {
            const Value* name = member_at(one.tree, path);
            return name != nullptr && name->is_string() && trim(name->string()) == object.name;
          };
          return one.namespace_ == object.namespace_ && (names_it("spec.envVars") || names_it("spec.pravega.segmentStoreEnvVars"));
        });
    if (is_named) out.push_back(written_resource(object.tree));
  }
  return out;
}

std::string written(const Taken& taken, const std::vector<ObjectDifference>& differences, OutputFormat format) {
  if (format == OutputFormat::text) return report_text(taken, differences);
  std::string out;
  Value::List resources;
  std::vector<Value> trees = named_config_maps(taken);
  for (const ComparedObject& resource : taken.resources) trees.push_back(written_resource(resource.tree));
  for (const Value& tree : trees) {
    if (format == OutputFormat::yaml) out.append(out.empty() ? "" : "---\n").append(tree_text(tree, format));
    resources.push_back(tree);
  }
  if (format == OutputFormat::yaml) return out;
  Value::List settings;
  for (const std::string& setting : taken.settings) settings.push_back(Value(setting));
  Value tree = Value::map({{"resources", Value(std::move(resources))}, {"settings", Value(std::move(settings))}});
  tree.set("differences", *differences_value(differences).find("differences"));
  return tree_text(tree, format);
}

std::vector<ComparedObject> sets_of(const std::vector<ComparedObject>& live) {
  std::vector<ComparedObject> out;
  std::copy_if(live.begin(), live.end(), std::back_inserter(out),
               [](const ComparedObject& object) { return object.kind == "StatefulSet"; });
  return out;
}

// The garbage collector takes the claims of a set that the script does not make anew, once the custom resource is gone.
void require_sets(const std::vector<ObjectDifference>& differences, Diagnostics& diagnostics) {
  for (const ObjectDifference& difference : differences) {
    if (difference.kind != ChangeKind::added || difference.object.kind != "StatefulSet") continue;
    diagnostics.add(
        {Code::missing_setting,
         Severity::error,
         {},
         {},
         "StatefulSet/" + difference.object.name +
             " is missing from the live state, so the script could not protect its PersistentVolumeClaims from garbage collection",
         "include `sts` in the `kubectl get` command; if the StatefulSet does not exist, wait until the operator has created it",
         {},
         false});
  }
}

}  // namespace

CompileResult adopt(const std::vector<Source>& sources, std::size_t new_count, const CompileOptions& options, OutputFormat format,
                    std::size_t& count) {
  CompileResult result;
  Taken taken;
  read_live(sources, new_count, taken, result.diagnostics);
  const NamedResources named = by_name(taken.resources);
  if (!result.diagnostics.has_errors()) check(taken, named, result.diagnostics);
  for (std::size_t i = 0; i < new_count; ++i) {
    read_with_settings(sources[i], static_cast<std::uint32_t>(i), taken.documents, result.diagnostics);
  }
  for (Document& document : taken.documents) set_uid(document.root, named);
  CompileOptions as_operators = options;
  as_operators.mode = Mode::operators;
  as_operators.runs = true;
  if (result.diagnostics.has_errors()) {
    finalize_diagnostics(options, result.diagnostics);
    return result;
  }
  // The resources run, so warnings about them are nothing new. A validation rule rejects only resources that the user supplied.
  Diagnostics problems;
  const Compilation compilation{sources, as_operators, problems};
  DecodedInput input = decode(taken.documents, compilation);
  const bool is_live = new_count == 0 && is_readable(problems);
  const Run run = compile(std::move(input), compilation, is_live ? Build::despite_rules : Build::if_valid);
  for (const Diagnostic& problem : problems.all()) {
    if (problem.severity == Severity::error && !is_live) result.diagnostics.add(problem);
  }
  PreviousState state;
  if (!result.diagnostics.has_errors()) state = previous_state(sources, new_count, OldState::live, run, as_operators, result.diagnostics);
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const std::vector<ObjectDifference> differences = changes(filled_differences(state.before, state.after));
  for (Diagnostic problem : problems.all()) {
    if (std::exchange(problem.severity, Severity::warning) == Severity::error) result.diagnostics.add(std::move(problem));
  }
  warn_of_unsafe_changes(sources, as_operators, state, run, differences, result.diagnostics);
  if (format == OutputFormat::text || format == OutputFormat::json) count = differences.size();
  if (format == OutputFormat::script) require_sets(differences, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  if (format == OutputFormat::script) {
    result.output =
        stages_script(adoption({taken.resources, sets_of(taken.live)}),
                      "Adopts the clusters from their operators: deletes the custom resources and keeps every object that they own.");
  } else {
    result.output = written(taken, differences, format);
  }
  return result;
}

}  // namespace pvg
