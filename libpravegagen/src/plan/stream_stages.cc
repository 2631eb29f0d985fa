#include "plan/stream_stages.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "change/findings.h"
#include "compare/workload_change.h"
#include "live/jobs.h"
#include "live/views.h"
#include "model/stream_entries.h"
#include "operations/steps.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The Job of a plain apply never fails, and it disappears when it succeeds. A plan needs to see both results, so it runs a copy.
ComparedObject awaitable_streams_job(ComparedObject job, std::string_view cluster) {
  if (!is_deleted_when_done(job)) return job;
  job.name = names::streams_job(cluster, "");
  job.tree.find("metadata")->set("name", job.name);
  Value& spec = *job.tree.find("spec");
  spec.erase("ttlSecondsAfterFinished");
  spec.set("backoffLimit", streams::kRetries);
  Value& pod = *spec.find("template")->find("spec");
  pod.set("restartPolicy", "Never");
  for (Value& container : pod.find("containers")->items()) {
    if (!at(container, "env").is_list()) continue;
    erase_if(container.find("env")->items(),
             [](const Value& variable) { return variable.text_at("name") == streams::kCurrentChecksumVariable; });
  }
  return job;
}

class StreamStage {
 public:
  StreamStage(const ComparedObject& rendered_job, const RolloutInput& input)
      : rendered_(rendered_job),
        cluster_(cluster_of(rendered_job)),
        job_(awaitable_streams_job(rendered_job, cluster_.name)),
        input_(input) {}

  [[nodiscard]] bool handles(const ComparedObject& object) const { return is_config(object) || is_streams_job(object); }

  [[nodiscard]] bool has_unfinished_job(const LiveState& live) const {
    const ComparedObject* job = live.find(rendered_);
    return job != nullptr && !JobView(job).is_complete();
  }

  // The ConfigMaps differ from the rendered ones until the Job has succeeded, so the next plan repeats a stage that was interrupted.
  [[nodiscard]] Stage stage() const {
    Stage out = new_stage(Component::controller, concat({"Create or update the scopes and streams of \"", cluster_.name, "\""}));
    const streams::Entries previous = change::declared_streams(input_.before, cluster_);
    const ObjectIndex after(input_.after);
    std::vector<Action> first;
    std::vector<Action> last;
    for (const ComparedObject& config : input_.after) {
      if (!is_config(config)) continue;
      write_pending(config, previous, first);
      last.push_back(steps::change(config, config.tree));
      last.back().what = "Record in " + title_of(config) + " that the Job has succeeded";
    }
    // A plan creates the Job after it has written the ConfigMaps, so any other Job belongs to another input.
    const bool may_resume = first.empty();
    for (const ComparedObject& old : input_.before) {
      if (is_streams_job(old) && old.name != job_.name) first.push_back(steps::remove_with_pods(old));
      if (is_config(old) && after.find(old) == nullptr) last.push_back(steps::remove(old));
    }
    steps::run_job(job_, "applies spec.scopes", std::chrono::minutes(60), out.actions, first, may_resume);
    note_losses(previous, out);
    out.actions.insert(out.actions.end(), last.begin(), last.end());
    if (job_.name != rendered_.name) out.actions.push_back(steps::remove_with_pods(job_));
    return out;
  }

 private:
  void write_pending(ComparedObject config, const streams::Entries& previous, std::vector<Action>& actions) const {
    if (Value* data = config.tree.find("data"))
      data->set(streams::kEntriesKey, streams::pending(data->text_at(streams::kEntriesKey), previous));
    const ComparedObject* old = ObjectIndex(input_.before).find(config);
    if (old == nullptr) {
      actions.push_back(steps::apply({&config}));
    } else if (at(old->tree, "data") != at(config.tree, "data")) {
      actions.push_back(steps::change(config, config.tree));
    }
  }

  void note_losses(const streams::Entries& previous, Stage& stage) const {
    for (const change::RetentionLoss& loss : change::retention_losses(previous, change::declared_streams(input_.after, cluster_))) {
      std::find_if(stage.actions.rbegin(), stage.actions.rend(), [](const Action& one) { return one.is<op::Apply>(); })->is_irreversible =
          true;
      stage.notes.push_back(
          concat({"The retention of ", loss.stream, " changes from ", loss.change.text(), ", so Pravega can delete its older events."}));
    }
  }

  [[nodiscard]] bool is_config(const ComparedObject& object) const { return change::is_streams_config(object, cluster_); }

  [[nodiscard]] bool is_streams_job(const ComparedObject& object) const {
    if (object.kind != ObjectKind::job || object.namespace_ != rendered_.namespace_) return false;
    return object.name == rendered_.name || names::is_streams_job(object.name, cluster_.name);
  }

  const ComparedObject& rendered_;
  ClusterName cluster_;
  ComparedObject job_;
  const RolloutInput& input_;
};

}  // namespace

std::vector<Stage> take_stream_stages(RolloutInput& input, const LiveState& live) {
  std::vector<Stage> out;
  for (const auto* objects : {&input.after, &input.done_jobs}) {
    for (const ComparedObject& object : *objects) {
      if (object.node->role != Role::streams_job) continue;
      const StreamStage streams(object, input);
      const bool differs = std::erase_if(input.differences, [&](const ObjectDifference& one) { return streams.handles(one.object); }) > 0;
      // The controllers of a new installation can lack the streams, although the ConfigMap of a previous one still exists.
      const bool is_installed = std::ranges::any_of(input.differences, [&](const ObjectDifference& one) {
        return one.kind == ChangeKind::added && is_workload(one.object) && cluster_of(one.object) == cluster_of(object);
      });
      if (differs || is_installed || streams.has_unfinished_job(live)) out.push_back(streams.stage());
    }
  }
  return out;
}

}  // namespace pvg
