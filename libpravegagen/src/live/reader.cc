#include "live/reader.h"

#include <algorithm>
#include <cmath>

#include "compare/object_shapes.h"
#include "effective/server_config.h"
#include "graph/references.h"
#include "live/ownership.h"
#include "live/views.h"
#include "program/documents.h"
#include "program/render_config_read.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/reader.h"

namespace pvg {

namespace {

constexpr std::string_view kKubectlHint = "pass the output of `kubectl get -o json`";
// Generated names shorten the name of a cluster, but never below this length.
constexpr std::size_t kStemLength = 24;

// Old API servers also serve workloads and policies in the group "extensions".
std::string moved_group(std::string_view api_version, std::string_view kind) {
  if (api_group(api_version) != "extensions") return std::string(api_version);
  return kind == "Ingress" || kind == ObjectKind::network_policy ? "networking.k8s.io/v1" : "apps/v1";
}

bool is_object_list(const Value& value) { return value.find("items") != nullptr && value.text_at("kind").ends_with("List"); }

bool has_float_for_integer(const Value& value) {
  constexpr double kLargestExact = 9007199254740992.0;
  if (value.kind() == Kind::number) return std::abs(value.number()) <= kLargestExact && value.number() == std::trunc(value.number());
  return std::ranges::any_of(items(value), has_float_for_integer) ||
         std::ranges::any_of(members(value), has_float_for_integer, &Member::value);
}

// A program that has only one type of number can write 1000 as 1000.0 or 1e3. kubectl reads them all as the same integer.
void restore_integers(Value& value) {
  if (!has_float_for_integer(value)) return;
  if (value.is_list()) {
    for (Value& item : value.items()) restore_integers(item);
  } else if (value.is_map()) {
    for (Member& member : value.members()) restore_integers(member.value);
  } else {
    value = Value(static_cast<std::int64_t>(value.number()));
  }
}

// Finds the objects in one document, which is an object, a list or an event of a watch.
struct DocumentWalk {
  const Document& document;
  const TakeLiveObject& take;
  Diagnostics& diagnostics;

  void visit(const Value& value, const FieldPath& path = {}, bool is_deleted = false) const {
    const bool is_event = value.find("kind") == nullptr && value.find("object") != nullptr && value.find("type") != nullptr;
    if (!value.is_map()) {
      reject(path, Code::not_an_object, concat({"is ", kind_text(value.kind()), ", not a Kubernetes object"}), kKubectlHint);
    } else if (is_event) {
      if (value.text_at("type") != "BOOKMARK") visit(at(value, "object"), path / "object", value.text_at("type") == "DELETED");
    } else if (is_object_list(value)) {
      visit_items(value, path);
    } else {
      visit_object(value, path, is_deleted);
    }
  }

  // A typed list, such as a PodList, omits the type of its items.
  void visit_items(const Value& list, const FieldPath& path) const {
    const Value& all = at(list, "items");
    if (!all.is_list() && !all.is_null()) reject(path / "items", Code::not_an_object, "is not a list", "");
    const std::string_view kind = list.text_at("kind");
    for (std::size_t i = 0; i < items(all).size(); ++i) {
      Value item = all.items()[i];
      if (item.is_map() && kind != "List") {
        if (at(item, "kind").is_null()) item.set("kind", kind.substr(0, kind.rfind("List")));
        if (at(item, "apiVersion").is_null()) item.set("apiVersion", list.text_at("apiVersion"));
      }
      visit(item, path / "items" / i);
    }
  }

  void visit_object(const Value& value, const FieldPath& path, bool is_deleted) const {
    const ObjectView view(value);
    const std::string_view api_version = value.text_at("apiVersion");
    if (api_version.empty() || view.kind().empty()) {
      reject(path, Code::not_an_object, "must have both apiVersion and kind", kKubectlHint);
    } else if (view.kind() == "Status") {
      reject(path, Code::not_an_object, "is a Status response from the API server, not an object: " + quoted(value.text_at("message")),
             "fix the kubectl command that produced this input");
    } else if (view.name().empty()) {
      reject(path / "metadata", Code::missing_name, "has no name", "");
    } else {
      ComparedObject object{moved_group(api_version, view.kind()),
                            std::string(view.kind()),
                            std::string(view.namespace_name()),
                            std::string(view.name()),
                            nullptr,
                            value};
      if (object.api_version != api_version) object.tree.set("apiVersion", object.api_version);
      restore_integers(object.tree);
      take(std::move(object), is_deleted);
    }
  }

  void reject(const FieldPath& path, Code code, const std::string& message, std::string_view hint) const {
    diagnostics.add(
        diagnostic_at(document, Severity::error, code, path, path.empty() ? "the document " + message : message, std::string(hint)));
  }
};

void add_live_error(Code code, std::string message, std::string_view hint, Diagnostics& diagnostics) {
  diagnostics.add({code, Severity::error, {}, {}, std::move(message), std::string(hint), {}, false});
}

bool is_custom_resource(const ComparedObject& object) { return is_our_resource(object.tree) || is_render_config(object.tree); }

bool belongs_to_a_cluster(const ComparedObject& object) {
  if (owner_of(object).evidence == Evidence::marks || is_custom_resource(object)) return true;
  // The PVCs of most StatefulSets are labeled like those of ZooKeeper, so the scope must decide about a PVC without a record.
  return object.kind == ObjectKind::claim ? !ObjectView(object).annotation("pravegagen.io/record").empty() : has_our_marks(object.tree);
}

bool is_server_workload(const ComparedObject& object) { return is_workload(object) && effective::server_container(object.tree) != nullptr; }

// The pods of a StatefulSet or Deployment use the same objects as their workload.
bool can_be_user(const ComparedObject& object) {
  if (object.kind == ObjectKind::job) return JobView(object).is_active();
  if (object.kind != ObjectKind::pod) return is_workload(object);
  const PodView pod(object);
  const std::string_view owner = pod.controller().text_at("kind");
  return !pod.has_ended() && owner != ObjectKind::stateful_set && owner != "ReplicaSet";
}

bool has_address_in(const LiveScope& scope, const ComparedObject& map) {
  bool is_found = false;
  for_each_reference(map.tree, map.namespace_, [&](const Reference& one) { is_found = is_found || scope.covers(one.name); });
  return is_found;
}

std::size_t estimated_bytes(const ComparedObject& object) {
  constexpr std::size_t kMetadataBytes = 8192;
  std::size_t bytes = kMetadataBytes;
  for (const std::string_view field : {"data", "binaryData"}) {
    for (const Member& entry : members(at(object.tree, field))) bytes += entry.value.is_string() ? entry.value.string().size() : 0;
  }
  return bytes;
}

}  // namespace

void LiveStream::read(std::string_view bytes, const TakeLiveObject& take, Diagnostics& diagnostics) {
  if (diagnostics.has_errors()) return;
  std::vector<TextPart> parts;
  splitter_.feed(decoder_.decode(bytes, bytes.empty()), parts);
  if (bytes.empty()) splitter_.finish(parts);
  for (TextPart& part : parts) read_part(std::move(part), take, diagnostics);
  if (bytes.empty()) *this = LiveStream(name_);
  const std::size_t limit = ReadLimits().source_bytes;
  if (splitter_.pending() <= limit) return;
  add_live_error(
      Code::too_large,
      concat({name_, " contains a JSON object or YAML document that exceeds the limit of ", std::to_string(limit >> 20U), " MiB"}),
      kKubectlHint, diagnostics);
}

void LiveStream::read_part(TextPart part, const TakeLiveObject& take, Diagnostics& diagnostics) {
  const Source source{name_, std::move(part.text)};
  Diagnostics problems;
  std::vector<Document> documents;
  read_documents(source, 0, documents, problems);
  for (Document& document : documents) {
    const DocumentWalk walk{document, take, problems};
    if (!part.has_items) {
      Value::List earlier = std::exchange(untyped_, {});
      if (!earlier.empty() && is_object_list(document.root)) {
        for (const Value& item : items(at(document.root, "items"))) earlier.push_back(item);
        document.root.set("items", std::move(earlier));
      }
      walk.visit(document.root);
      continue;
    }
    const Value::List all = document.root.is_list() ? items(document.root) : Value::List{document.root};
    for (const Value& item : all) {
      if (item.is_map() && item.find("kind") == nullptr) {
        untyped_.push_back(item);
      } else {
        walk.visit(item);
      }
    }
  }
  for (const Diagnostic& problem : problems.all()) {
    const std::size_t line = part.line + position_of(source.text, problem.location ? problem.location->span.begin : 0).line - 1;
    const std::string field = problem.path.empty() ? "" : problem.path.text() + " ";
    const std::string message = concat({name_, ", line ", std::to_string(line), ": ", field, problem.message});
    diagnostics.add({problem.code, problem.severity, {}, {}, message, problem.hint, {}, false});
  }
}

void LiveScope::add(const ComparedObject& object) {
  names_.insert(object.name);
  const bool is_resource = is_custom_resource(object);
  if (is_resource) add_strings(at(object.tree, "spec"));
  if (is_resource || is_workload(object)) stems_.insert(object.name.substr(0, kStemLength));
  if (!is_workload(object)) return;
  stems_.insert(cluster_of(object).name.substr(0, kStemLength));
  for_each_reference(object.tree, object.namespace_, [&](const Reference& one) { names_.emplace(one.name); });
}

// Any string of a custom resource can be the name of an object.
void LiveScope::add_strings(const Value& value) {
  if (value.is_string()) names_.emplace(trim(value.string()));
  for (const Value& item : items(value)) add_strings(item);
  for (const Member& member : members(value)) add_strings(member.value);
}

// A generated name contains a stem between dashes, as in data-zk-0.
bool LiveScope::covers(std::string_view name) const {
  for (std::size_t begin = 0; begin < name.size(); ++begin) {
    if (begin > 0 && name[begin - 1] != '-') continue;
    const std::string_view rest = name.substr(begin, kStemLength);
    for (std::size_t end = 1; end <= rest.size(); ++end) {
      if ((end == rest.size() || rest[end] == '-') && stems_.contains(rest.substr(0, end))) return true;
    }
  }
  return lists(name);
}

// Returns whether to keep the object, and removes the parts of another application's object that no check reads.
bool LiveCollector::admit(ComparedObject& object) {
  if (object.kind == ObjectKind::event) return false;
  if (is_server_workload(object)) scope_->add(object);
  if (object.namespace_.empty() || scope_->lists(object.name) || belongs_to_a_cluster(object)) return true;
  const bool is_covered = scope_->covers(object.name);
  // A Job without a spec is already abridged, and the ownership rule does not judge it.
  if (object.kind == ObjectKind::job && !can_be_user(object) && object.tree.find("spec") != nullptr) {
    const Value metadata = Value::map({{"name", object.name}, {"namespace", object.namespace_}, {"uid", ObjectView(object).uid()}});
    object.tree = Value::map({{"apiVersion", object.api_version}, {"kind", object.kind}, {"metadata", metadata}, {"spec", Value::Map()}});
  }
  if (is_covered || object.kind == ObjectKind::network_policy || object.kind == ObjectKind::autoscaler) return true;
  if (can_be_user(object)) {
    for (const std::string_view field : {"annotations", "managedFields"}) object.tree.find("metadata")->erase(field);
    return true;
  }
  if (object.kind == ObjectKind::config_map && has_address_in(*scope_, object)) return true;
  if (seen_kinds_.insert(concat({object.kind, "/", object.namespace_})).second) return true;
  if (object.kind != ObjectKind::config_map && object.kind != ObjectKind::claim) return false;
  waiting_bytes_ += waiting_bytes_ <= kSmallLiveText ? estimated_bytes(object) : 0;
  if (waiting_bytes_ <= kSmallLiveText) {
    waiting_.insert(object_key(object));
    return true;
  }
  dropped_names_.append(object.name).push_back(' ');
  return false;
}

void LiveCollector::operator()(ComparedObject object, bool is_deleted) {
  std::string key = object_key(object);
  const auto known = positions_.find(key);
  if (is_deleted) object.tree = {};
  if (known != positions_.end()) {
    objects_[known->second] = std::move(object);
  } else if (!is_deleted && (scope_ == nullptr || admit(object))) {
    positions_.emplace(std::move(key), objects_.size());
    objects_.push_back(std::move(object));
  }
}

std::string_view LiveCollector::missed_name() const {
  for (const std::string_view name : split(dropped_names_, ' ')) {
    if (!name.empty() && scope_->covers(name)) return name;
  }
  return {};
}

std::vector<ComparedObject> LiveCollector::finish(Diagnostics& diagnostics) {
  if (const std::string_view name = missed_name(); !name.empty()) {
    add_live_error(Code::too_large,
                   concat({"a server needs the ConfigMap or PVC ", quoted(name),
                           ", which was skipped because it precedes that server in a long list of other objects"}),
                   "pass a file instead of a pipe, or list the StatefulSets and Deployments first", diagnostics);
  }
  std::erase_if(objects_, [&](const ComparedObject& object) {
    return object.tree.is_null() || (!waiting_.empty() && waiting_.contains(object_key(object)) && !scope_->covers(object.name));
  });
  return std::move(objects_);
}

std::vector<ComparedObject> read_objects(const std::vector<Source>& sources, std::size_t begin, std::size_t end, Diagnostics& diagnostics,
                                         LiveScope* scope) {
  constexpr std::size_t kPieceBytes = 65536;
  LiveCollector collector(scope);
  const TakeLiveObject take = std::ref(collector);
  for (std::size_t i = begin; i < end; ++i) {
    const std::string_view text = sources[i].text;
    // The C API truncates a text that exceeds the limit, so such a text must reach the parser, which rejects it.
    if (text.size() > kSmallLiveText && text.size() <= ReadLimits().source_bytes) {
      LiveStream stream(sources[i].name);
      for (std::size_t offset = 0; offset < text.size(); offset += kPieceBytes)
        stream.read(text.substr(offset, kPieceBytes), take, diagnostics);
      stream.read({}, take, diagnostics);
      continue;
    }
    std::vector<Document> documents;
    read_documents(sources[i], static_cast<std::uint32_t>(i), documents, diagnostics);
    for (const Document& document : documents) DocumentWalk{document, take, diagnostics}.visit(document.root);
  }
  return collector.missed_name().empty() ? collector.finish(diagnostics) : read_objects(sources, begin, end, diagnostics, scope);
}

std::vector<ComparedObject> live_objects(const std::vector<Document>& documents, Diagnostics& diagnostics, LiveScope* scope) {
  LiveCollector collector(scope);
  const TakeLiveObject take = std::ref(collector);
  for (const Document& document : documents) DocumentWalk{document, take, diagnostics}.visit(document.root);
  return collector.missed_name().empty() ? collector.finish(diagnostics) : live_objects(documents, diagnostics, scope);
}

}  // namespace pvg
