// A step in another tool's pipeline: what is ours among the things that it hands over is rendered, the rest goes on as
// it came.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "commands/commands.h"
#include "commands/compile.h"
#include "commands/fn_input.h"
#include "commands/fn_results.h"
#include "commands/tree_text.h"
#include "graph/write_node.h"
#include "program/metadata.h"
#include "text/trim.h"
#include "value/original_text.h"
#include "value/sink.h"
#include "value/yaml_writer.h"

namespace pvg {

namespace {

// Files of such names are this function's: each run makes what is in them anew.
constexpr std::string_view kMadeFile = ".pravegagen.yaml";

bool was_made(const HandedItem& item) { return !item.is_ours && file_of(item.root).ends_with(kMadeFile); }

std::string quoted_name(const Value& root) { return std::string(root.text_at("kind")) + " \"" + std::string(name_of(root)) + "\""; }

// Others' documents are no concern here, but for those that look like ours. Lines of what a tool puts together say
// little to who wrote the file, so each message names the object.
Diagnostics told(const Diagnostics& found, const Handed& handed) {
  Diagnostics out;
  for (Diagnostic diagnostic : found.all()) {
    if (is_about_other_manifest(diagnostic)) continue;
    const HandedItem* item = diagnostic.location ? item_at(handed, diagnostic.location->source, diagnostic.location->span) : nullptr;
    if (item != nullptr && !name_of(item->root).empty()) {
      const std::string_view file = file_of(item->root);
      diagnostic.related.push_back({{0, locate(item->root, {"metadata", "name"}).span},
                                    "in " + quoted_name(item->root) + (file.empty() ? "" : " from " + std::string(file))});
    }
    out.add(std::move(diagnostic));
  }
  return out;
}

using Identity = std::tuple<std::string, std::string, std::string, std::string>;  // group, kind, namespace, name

Identity identity(std::string_view api_version, std::string_view kind, std::string_view namespace_, std::string_view name) {
  const std::size_t slash = api_version.find('/');
  return {std::string(slash == std::string_view::npos ? "" : api_version.substr(0, slash)), std::string(kind), std::string(namespace_),
          std::string(name)};
}

// A ConfigMap that was handed over goes on as it came.
void drop_handed(const Handed& handed, Graph& graph) {
  const auto is_same = [](const HandedItem& item, const kube::ObjectMeta& own) {
    const std::string_view namespace_ = metadata_text(item.root, "namespace");
    return item.root.text_at("kind") == kube::ConfigMap::kKind && name_of(item.root) == own.name &&
           (namespace_.empty() || namespace_ == own.namespace_);
  };
  std::erase_if(graph.nodes, [&](const Node& node) {
    const auto matches = [&](const HandedItem& item) { return is_same(item, kube::metadata(node.object)); };
    return node.role == Role::variables && (std::any_of(handed.items.begin(), handed.items.end(), matches) ||
                                            std::any_of(handed.others.begin(), handed.others.end(), matches));
  });
}

// Whoever applies the outcome would let one of the two win.
void refuse_twins(const Handed& handed, const std::vector<RenderedObject>& objects, std::string_view usual_namespace,
                  Diagnostics& diagnostics) {
  std::set<Identity> rendered;
  for (const RenderedObject& o : objects) {
    rendered.insert(identity(o.api_version, o.kind, o.namespace_, o.name));
    if (o.namespace_ == usual_namespace) rendered.insert(identity(o.api_version, o.kind, "", o.name));
  }
  const auto check = [&](const HandedItem& item) {
    const Value* metadata = item.root.find("metadata");
    if (metadata == nullptr || was_made(item)) return;
    const Identity own =
        identity(item.root.text_at("apiVersion"), item.root.text_at("kind"), metadata->text_at("namespace"), metadata->text_at("name"));
    if (!rendered.contains(own)) return;
    diagnostics.add(
        {Code::duplicate_in_outcome,
         Severity::error,
         {"metadata", "name"},
         Location{item.source, locate(item.root, {"metadata", "name"}).span},
         quoted_name(item.root) + " is already in the input and is also rendered by pravegagen, so one would overwrite the other",
         "remove or rename the object in the input",
         {},
         false});
  };
  std::for_each(handed.items.begin(), handed.items.end(), check);
  std::for_each(handed.others.begin(), handed.others.end(), check);
}

// Beside the file of what an object is made of.
std::string file_for(const Value& origin) {
  std::string file(file_of(origin));
  if (!file.empty()) return file.substr(0, std::min(file.rfind('.'), file.size())).append(kMadeFile);
  file = std::string(origin.text_at("kind")) + "_" + std::string(name_of(origin));
  return lower_case(file).append(kMadeFile);
}

std::string created_item(Value tree, const std::string& file, std::int64_t index) {
  Value& metadata = *tree.find("metadata");
  if (metadata.find("annotations") == nullptr) metadata.set("annotations", Value());
  Value& annotations = *metadata.find("annotations");
  annotations.set(kIndexAnnotation, std::to_string(index));
  annotations.set(kPathAnnotation, file);
  std::string out;
  YamlWriter writer(out);
  write_value(writer, tree);
  return out;
}

bool is_as_written(const HandedItem& item, const Source& source) { return item.is_whole && !source.has_settings(); }

ItemText original(const HandedItem& item, const Source& source) {
  return is_as_written(item, source) ? original_item(source, item.root) : ItemText{"", written_anew(item.root)};
}

// With an error everything stays as it came. Else the objects take the place of those of the last run, and what they
// are made of stays, marked as nothing to apply.
std::vector<ItemText> items_of(const Handed& handed, const Graph& graph, bool failed, const Source& source) {
  std::vector<ItemText> out;
  for (const HandedItem& item : handed.items) {
    if (!failed && was_made(item)) continue;
    ItemText text = original(item, source);
    if (item.is_ours && !failed && annotation_of(item.root, kLocalAnnotation).empty()) {
      text.text = with_annotation(std::move(text.text), kLocalAnnotation, "true");
    }
    out.push_back(std::move(text));
  }
  std::map<std::string, std::int64_t> counts;
  const auto create = [&](Value tree, const Value& origin) {
    const std::string file = file_for(origin);
    out.push_back({"", created_item(std::move(tree), file, counts[file]++)});
  };
  for (const Node& node : graph.nodes) {
    const HandedItem* item = item_at(handed, node.origin->source, node.origin->root.span());
    create(tree_of(node), item == nullptr ? node.origin->root : item->root);
  }
  if (failed) return out;
  for (const HandedItem& item : handed.others) create(item.root, item.root);
  return out;
}

// An entry of a list in block style.
void append_entry(std::string& out, const ItemText& item) {
  out += item.above;
  const std::string_view text = item.text;
  for (std::size_t line = 0; line < text.size();) {
    const std::size_t next = std::min(text.find('\n', line), text.size() - 1) + 1;
    if (line == 0) {
      out += "- ";
    } else if (text[line] != '\n') {
      out += "  ";
    }
    out += text.substr(line, next - line);
    line = next;
  }
}

std::string resource_list(const Handed& handed, const std::vector<ItemText>& items, Value::List results) {
  std::string out = written_anew(Value::map({{"apiVersion", handed.list.text_at("apiVersion")}, {"kind", "ResourceList"}}));
  if (const Value* config = handed.list.find("functionConfig")) out += written_anew(Value::map({{"functionConfig", *config}}));
  out += items.empty() ? "items: []\n" : "items:\n";
  for (const ItemText& item : items) append_entry(out, item);
  if (!results.empty()) out += written_anew(Value::map({{"results", Value(std::move(results))}}));
  return out;
}

std::string stream(const Handed& handed, const Graph& graph, const std::vector<Source>& sources) {
  std::string out;
  const auto add = [&](const std::string& text) { out.append(out.empty() ? "" : "---\n").append(text); };
  const auto hand_on = [&](const HandedItem& item) {
    const Source& source = sources[item.source];
    if (!item.is_ours) add(is_as_written(item, source) ? original_document(source, item.root) : written_anew(item.root));
  };
  std::for_each(handed.items.begin(), handed.items.end(), hand_on);
  std::for_each(handed.others.begin(), handed.others.end(), hand_on);
  for (const Node& node : graph.nodes) add(written_anew(tree_of(node)));
  return out;
}

}  // namespace

CompileResult run_function(const std::vector<Source>& sources, const CompileOptions& options) {
  CompileResult result;
  const Handed handed = take_apart(sources, result.diagnostics);
  const Compilation compilation{sources, options, result.diagnostics};
  Run run = compile(decode(handed.documents, compilation), compilation);
  drop_handed(handed, run.graph);
  result.objects = rendered_objects(run.graph);
  refuse_twins(handed, result.objects, options.default_namespace, result.diagnostics);
  result.diagnostics.drop_waived();
  result.diagnostics = told(result.diagnostics, handed);
  finalize_diagnostics(options, result.diagnostics);
  const bool failed = result.diagnostics.has_errors();
  if (failed) run.graph.nodes.clear();
  if (handed.is_resource_list) {
    result.output =
        resource_list(handed, items_of(handed, run.graph, failed, sources.front()), function_results(result.diagnostics, handed, sources));
  } else if (!failed) {
    result.output = stream(handed, run.graph, sources);
  }
  return result;
}

}  // namespace pvg
