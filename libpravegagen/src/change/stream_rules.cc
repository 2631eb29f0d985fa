// Compares the declared scopes and streams of both sides.
#include <map>
#include <utility>

#include "change/comparison.h"
#include "change/findings.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

std::optional<Retention> retention_in(std::string_view settings, std::string_view name = "retention") {
  return Retention::parse(streams::setting(settings, name));
}

bool scales_by_rate(std::string_view settings) {
  return !streams::setting(settings, "eventsPerSecond").empty() || !streams::setting(settings, "kilobytesPerSecond").empty();
}

class StreamComparison {
 public:
  // The workload is any rendered one of the PravegaCluster.
  StreamComparison(const ComparedObject& workload, Comparison& comparison)
      : workload_(workload),
        comparison_(comparison),
        before_(declared_streams(comparison.input.before.objects, cluster_of(workload))),
        after_(declared_streams(comparison.input.after.objects, cluster_of(workload))) {}

  void run() {
    for (const RetentionLoss& loss : retention_losses(before_, after_)) {
      if (loss.is_acknowledged) continue;
      const std::string change = loss.change.text();
      report(loss.stream, "retention", Verdict::data_loss, Code::shorter_retention,
             concat({"the retention of the stream ", loss.stream, " changes from ", change, ", so Pravega can delete its older events"}),
             concat({"restore the retention, or set `acknowledgeDataLoss: ", change, "` in it, which the streams Job requires"}));
    }
    std::vector<std::string> removed;
    for (const auto& [name, previous] : before_) {
      const auto same = after_.find(name);
      const std::size_t slash = name.find('/');
      if (same != after_.end()) {
        check_kept_retention(name, previous, same->second);
        check_fixed_scaling(name, previous, same->second);
      } else if (slash == std::string::npos || after_.contains(name.substr(0, slash))) {
        removed.push_back(name);
      }
    }
    if (!removed.empty()) report_removed(std::move(removed));
  }

 private:
  // A user who reverts the addition of a retention can expect that the stream is no longer truncated.
  void check_kept_retention(const std::string& stream, std::string_view previous, std::string_view now) {
    const Retention kept = retention_in(previous).value_or(Retention());
    if (retention_in(now) || kept == Retention()) return;
    report(stream, "retention", Verdict::uncertain, Code::shorter_retention,
           concat({"the stream ", stream, " keeps its retention of ", kept.text(),
                   ", because the streams Job does not change a setting that the input omits"}),
           "to keep all events from now on, set `retention: {time: unlimited}`");
  }

  void check_fixed_scaling(const std::string& stream, std::string_view previous, std::string_view now) {
    const std::string_view segments = streams::setting(now, "segments");
    if (!scales_by_rate(previous) || scales_by_rate(now) || segments.empty()) return;
    report(stream, "scaling", Verdict::uncertain, Code::fixed_stream,
           concat({"the stream ", stream, " no longer scales automatically, so Pravega merges the segments that it has now into ", segments,
                   ", which can lower its throughput"}),
           "set `segments` to the number that the load needs; or, to keep the stream's policy, remove `scaling` entirely");
  }

  void report_removed(std::vector<std::string> names) {
    constexpr std::size_t kMostListed = 5;
    const std::size_t count = names.size();
    if (count > kMostListed) names.resize(kMostListed);
    const std::string more = count > kMostListed ? concat({" and ", std::to_string(count - kMostListed), " more"}) : "";
    report("", "", Verdict::uncertain, Code::remaining_streams,
           concat({"the input no longer declares ", join(names, ", "), more,
                   ", but the streams remain in Pravega with their events and their policies"}),
           "if you no longer need the data, delete the streams with Pravega's API");
  }

  void report(const std::string& stream, std::string_view field, Verdict verdict, Code code, std::string message, std::string hint) {
    comparison_.report_cluster(workload_, {verdict, code, stream, std::move(message), std::move(hint), path_of(stream, field)});
  }

  // Returns the path of the stream's field, or of the stream if it lacks the field.
  FieldPath path_of(const std::string& stream, std::string_view field) {
    FieldPath list = {"spec", "scopes"};
    const Value::List& scopes = items(at(workload_.node->origin->root, {"spec", "scopes"}));
    const bool is_indexed = !positions_.empty();
    for (std::size_t i = 0; !is_indexed && i < scopes.size(); ++i) {
      for (std::size_t j = 0; const Value& entry : items(at(scopes[i], "streams")))
        positions_.try_emplace(concat({scopes[i].text_at("name"), "/", entry.text_at("name")}), i, j++);
    }
    const auto found = positions_.find(stream);
    if (found == positions_.end()) return list;
    const auto [i, j] = found->second;
    const FieldPath path = list / i / "streams" / j;
    return items(at(scopes[i], "streams"))[j].find(field) == nullptr ? path : path / field;
  }

  const ComparedObject& workload_;
  Comparison& comparison_;
  streams::Entries before_;
  streams::Entries after_;
  std::map<std::string, std::pair<std::size_t, std::size_t>> positions_;
};

}  // namespace

bool is_streams_config(const ComparedObject& object, const ClusterName& cluster) {
  if (object.kind != ObjectKind::config_map || object.namespace_ != cluster.namespace_) return false;
  return object.node == nullptr ? names::is_streams_config(object.name, cluster.name)
                                : object.node->role == Role::streams && cluster_of(object) == cluster;
}

streams::Entries declared_streams(const std::vector<ComparedObject>& objects, const ClusterName& cluster) {
  // A plain apply can leave a surplus ConfigMap behind, so the earlier ones take precedence.
  std::map<std::pair<std::size_t, std::string_view>, std::string_view> texts;
  for (const ComparedObject& object : objects) {
    if (is_streams_config(object, cluster))
      texts[{object.name.size(), object.name}] = at(object.tree, "data").text_at(streams::kEntriesKey);
  }
  streams::Entries out;
  for (const auto& [name, text] : texts) streams::read(text, out);
  return out;
}

std::vector<RetentionLoss> retention_losses(const streams::Entries& before, const streams::Entries& after) {
  std::vector<RetentionLoss> out;
  for (const auto& [stream, settings] : after) {
    const auto old = before.find(stream);
    const std::optional<Retention> declared = retention_in(settings);
    if (old == before.end() || !declared) continue;
    // Only the Job can see a retention that the previous input omits.
    const std::optional<Retention> replaces = retention_in(settings, "replaces");
    const Retention from = retention_in(old->second).value_or(replaces.value_or(Retention()));
    if (declared->deletes_more_than(from)) out.push_back({stream, {from, *declared}, replaces == from});
  }
  return out;
}

void check_streams(Comparison& comparison) {
  for (const auto& [name, cluster] : comparison.clusters) {
    if (name.kind == ObjectKind::pravega_cluster && !cluster.after.empty()) StreamComparison(*cluster.after.front(), comparison).run();
  }
}

}  // namespace pvg::change
