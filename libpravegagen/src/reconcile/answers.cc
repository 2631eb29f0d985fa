#include "reconcile/answers.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "catalog/secrets.h"
#include "compare/workload_change.h"
#include "health/live_query.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "model/checksum.h"
#include "plan/references.h"
#include "plan/rollout_state.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/reader.h"

namespace pvg::reconcile {

namespace {

constexpr std::int64_t kUnauthorized = 401;
constexpr std::int64_t kForbidden = 403;
constexpr std::int64_t kNotFound = 404;
constexpr std::int64_t kMethodNotAllowed = 405;
constexpr std::int64_t kNotImplemented = 501;

Value read_value(std::string id, const Read& request) {
  Value out = Value::map({{"id", std::move(id)}, {"apiVersion", request.api_version}, {"kind", request.kind}});
  if (!request.namespace_.empty()) out.set("namespace", request.namespace_);
  if (!request.name.empty()) out.set("name", request.name);
  if (!request.label_selector.empty()) out.set("labelSelector", request.label_selector);
  if (!request.dry_run.is_null()) out.set("dryRun", request.dry_run);
  return out;
}

std::string read_id(const Read& request) {
  return concat({request.api_version, "/", request.kind, "/", request.namespace_, "/", request.name,
                 request.kind == kPodKind.kind || request.kind == ObjectKind::config_map ? request.label_selector : ""});
}

}  // namespace

Answers::Answers(const std::vector<Source>& sources, std::size_t begin, Diagnostics& diagnostics)
    : sources_(sources), diagnostics_(diagnostics) {
  for (std::size_t i = begin; i < sources.size(); ++i) answers_[sources[i].name].source = static_cast<std::uint32_t>(i);
}

std::string_view Answers::text(std::string_view name) const {
  const auto found = answers_.find(name);
  return found == answers_.end() ? std::string_view() : std::string_view(sources_[found->second.source].text);
}

Value Answers::progress(std::string_view name) const {
  const auto found = answers_.find(name);
  std::vector<Document> documents;
  if (found != answers_.end()) read_documents(sources_[found->second.source], found->second.source, documents, diagnostics_);
  return documents.empty() ? Value() : std::move(documents.front().root);
}

void Answers::parse(Answer& answer, LiveScope* scope) {
  if (std::exchange(answer.is_parsed, true)) return;
  const Source& source = sources_[answer.source];
  if (trim(source.text).size() > kSmallLiveText) {
    answer.objects = read_objects(sources_, answer.source, answer.source + 1, diagnostics_, scope);
    return;
  }
  std::vector<Document> documents;
  read_documents(source, answer.source, documents, diagnostics_);
  if (documents.empty() && !diagnostics_.has_errors()) {
    Diagnostic problem;
    problem.code = Code::nothing_to_render;
    problem.message = concat({"the answer to the read ", source.name, " is empty, which usually means that the request failed"});
    problem.hint = "pass the response as JSON, or a Status object with the HTTP status in its field `code`";
    diagnostics_.add(std::move(problem));
  } else if (documents.size() == 1 && documents.front().root.text_at("kind") == "Status") {
    answer.status = std::move(documents.front().root);
  } else {
    answer.objects = live_objects(documents, diagnostics_, scope);
  }
}

void Answers::read(const Read& request, Snapshot& snapshot) {
  std::string id = read_id(request);
  const auto found = answers_.find(id);
  if (found == answers_.end()) {
    const auto is_same = [&](const Value& other) { return other.text_at("id") == id; };
    if (std::ranges::none_of(std::as_const(snapshot.missing), is_same)) snapshot.missing.push_back(read_value(std::move(id), request));
    return;
  }
  // The Status of a failed request is short.
  constexpr std::size_t kLong = 65536;
  if (const std::string_view list = text(id); list.size() > kLong && list.find(request.keyword) == std::string_view::npos) return;
  Answer& answer = found->second;
  parse(answer, request.name.empty() && scope_ ? &*scope_ : nullptr);
  snapshot.objects.insert(snapshot.objects.end(), answer.objects.begin(), answer.objects.end());
  const std::int64_t code = integer_at(answer.status, {"code"});
  const bool is_tolerated = (code == kNotFound && request.tolerate != Tolerate::nothing) ||
                            (code == kForbidden && request.tolerate == Tolerate::not_found_or_forbidden);
  if (answer.status.is_null() || is_tolerated || !snapshot.failure.empty()) return;
  snapshot.failure = concat({request.dry_run.is_null() ? "cannot read " : "cannot create ", request.kind,
                             request.name.empty() ? " objects" : "/", request.name, ": ", answer.status.text_at("message")});
  snapshot.is_forbidden = code == kForbidden || code == kUnauthorized;
}

health::Reply Answers::query(std::string_view namespace_, const health::Query& query, Snapshot& snapshot) const {
  constexpr std::size_t kDigestLength = 12;
  const Read pod{kPodKind.api_version, kPodKind.kind, namespace_, query.pod};
  std::string id = concat({read_id(pod), "/query-", checksum(compact_json(query_value(query))).substr(0, kDigestLength)});
  const auto found = answers_.find(id);
  if (found == answers_.end()) {
    snapshot.missing.push_back(read_value(std::move(id), pod));
    snapshot.missing.back().set("query", query_value(query));
    return {.is_pending = true};
  }
  // The output of a pod must not make the whole call invalid.
  Diagnostics ignored;
  std::vector<Document> documents;
  read_documents(sources_[found->second.source], found->second.source, documents, ignored);
  const Value answer = documents.empty() ? Value() : std::move(documents.front().root);
  if (at(answer, "output").is_string()) return {std::string(answer.text_at("output"))};
  const std::string_view message = answer.text_at("message");
  if (answer.text_at("kind") != "Status") return {.error = "the client does not support queries", .is_unavailable = true};
  const std::int64_t code = integer_at(answer, {"code"});
  return {.error = message.empty() ? "the query has failed" : masked_message(message),
          .is_unavailable = code == kForbidden || code == kMethodNotAllowed || code == kNotImplemented || health::is_denial(message)};
}

// A client can ignore a selector or combine answers, so an object can be in several of them.
void Answers::read_new(const Read& request, Snapshot& snapshot) {
  std::vector<ComparedObject> all = std::exchange(snapshot.objects, {});
  read(request, snapshot);
  if (!snapshot.objects.empty()) {
    const ObjectIndex known(all);
    std::erase_if(snapshot.objects, [&](const ComparedObject& object) { return known.find(object) != nullptr; });
  }
  std::ranges::move(snapshot.objects, std::back_inserter(all));
  snapshot.objects = std::move(all);
}

void Answers::read_pods(std::string_view namespace_, Snapshot& snapshot) {
  for (const std::string_view selector : kPodSelectors)
    read_new({kPodKind.api_version, kPodKind.kind, namespace_, {}, Tolerate::nothing, selector}, snapshot);
}

void Answers::read_config_maps(std::string_view namespace_, const std::vector<ComparedObject>& rendered, Snapshot& snapshot) {
  constexpr auto kSelectors = std::to_array<std::string_view>({kManagedSelector, "app in (bookkeeper-cluster,pravega-cluster)"});
  const Read list{"v1", "ConfigMap", namespace_, {}, Tolerate::nothing};
  if (!config_maps_) {
    read(list, snapshot);
    return;
  }
  for (const std::string_view selector : kSelectors)
    read_new({list.api_version, list.kind, namespace_, {}, list.tolerate, selector}, snapshot);
  if (!snapshot.is_complete()) return;
  std::set<std::string> names = *config_maps_;
  const std::string prefix = reference_key(list.kind, namespace_, "");
  for (const ComparedObject& object : rendered) {
    if (object.kind == list.kind) names.insert(object.name);
  }
  for (const ComparedObject& object : snapshot.objects) {
    if (!is_workload(object) || server_container(object) == nullptr) continue;
    for_each_reference(object, [&](const std::string& key) {
      if (key.starts_with(prefix)) names.insert(key.substr(prefix.size()));
    });
  }
  for (const ComparedObject& object : snapshot.objects) {
    if (object.kind == list.kind) names.erase(object.name);
  }
  for (const std::string& name : names) {
    // The request for an invalid name can fail, which would stop all groups of the namespace.
    if (!dns_subdomain_problem(name)) read({list.api_version, list.kind, namespace_, name}, snapshot);
  }
}

void Answers::read_users(const std::vector<ObjectDifference>& differences, Snapshot& snapshot) {
  const auto adds = [](const ObjectDifference& one, std::string_view kind) {
    return one.kind == ChangeKind::added && one.object.kind == kind;
  };
  const bool is_installation = std::ranges::any_of(differences, [&](const ObjectDifference& one) { return adds(one, "StatefulSet"); });
  std::vector<std::string> done;
  for (const ObjectDifference& difference : differences) {
    const ComparedObject& object = difference.object;
    const bool is_usable = object.kind == ObjectKind::config_map || object.kind == ObjectKind::secret ||
                           object.kind == ObjectKind::service || object.kind == ObjectKind::service_account;
    const bool closes_ports = object.kind == ObjectKind::network_policy &&
                              (difference.kind == ChangeKind::added || changes_field(difference, "spec.podSelector"));
    const bool affects_users = (difference.kind == ChangeKind::removed && is_usable) || (closes_ports && !is_installation);
    if (!affects_users || std::ranges::count(done, object.namespace_) > 0) continue;
    const std::size_t known = snapshot.objects.size() + snapshot.missing.size();
    read({kPodKind.api_version,
          kPodKind.kind,
          object.namespace_,
          {},
          Tolerate::not_found_or_forbidden,
          kIndependentPodSelector,
          {},
          object.name},
         snapshot);
    if (snapshot.objects.size() + snapshot.missing.size() > known) done.push_back(object.namespace_);
  }
}

void Answers::add_to_scope(const std::vector<ComparedObject>& objects) {
  if (!scope_) scope_.emplace();
  for (const ComparedObject& object : objects) scope_->add(object);
}

void Answers::read_for(const std::vector<ComparedObject>& rendered, Snapshot& snapshot) {
  add_to_scope(rendered);
  for (const LiveQuery& query : live_queries(rendered)) {
    if (query.lists) {
      for (const ListedKind& kind : kListedKinds) {
        if (kind.kind == ObjectKind::config_map) {
          read_config_maps(query.namespace_, rendered, snapshot);
        } else {
          read({kind.api_version, kind.kind, query.namespace_, {}, Tolerate::nothing}, snapshot);
        }
      }
      read_pods(query.namespace_, snapshot);
      for (const ListedKind& kind : kOptionalKinds) {
        read({kind.api_version, kind.kind, query.namespace_, {}, Tolerate::not_found_or_forbidden, kManagedSelector}, snapshot);
      }
    }
    for (const ComparedObject* object : query.named)
      read_new({object->api_version, object->kind, object->namespace_, object->name}, snapshot);
  }
}

}  // namespace pvg::reconcile
