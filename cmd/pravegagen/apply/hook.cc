#include "apply/hook.h"

#include <utility>

#include "apply/transport.h"
#include "apply/update.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "live/views.h"
#include "model/checksum.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "reconcile/requests.h"
#include "reconcile/resource_groups.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace cli {

using pvg::Value;
namespace reconcile = pvg::reconcile;

std::string rejection_text(const pvg::Stages& plan) {
  std::string out = "the commit is rejected, and no server was changed";
  for (const pvg::Blocker& blocker : plan.blockers) {
    out += pvg::concat({"\n", blocker.object, ": ", blocker.message, " [", code_text(blocker.code), "]. Hint: ", blocker.hint});
    if (blocker.risk != pvg::Risk::data_loss) continue;
    out += pvg::concat(
        {"; if ", pvg::accept_condition(blocker.code), ", annotate the custom resource with pravegagen.io/accept: ", blocker.name()});
  }
  return out;
}

Hook::Hook(std::string_view flag, Session& session, const Inputs& inputs, Request& request) : session_(session) {
  const std::vector<std::string_view> parts = pvg::split(flag, '@');
  if (parts.size() != 2 || parts[0].empty()) throw UsageError("--hook must be NAME@DIGEST, as 'render --argocd' generates it");
  // Argo CD would apply any difference from the manifests of the plugin without a plan.
  if (parts[1] != pvg::checksum(call("render", request, inputs.list).output())) {
    throw Stopped(
        kInvalidInput,
        "nothing was changed: the hook and the plugin render different manifests; set the parameter hookImage to the plugin's image, "
        "and then run 'argocd app terminate-op', because a running sync keeps its old parameters");
  }
  state_ = {"v1", "ConfigMap", request.options.default_namespace, std::string(parts[0])};
  const Value state = Transport(session).find(state_);
  if (!state.is_null() && at(state, {"metadata", "labels"}).text_at("app.kubernetes.io/name") != kHookName)
    throw Stopped(kDifferences, "nothing was changed: " + state_.title() + " belongs to another application");
  const Value handled = parse_json(std::string(at(state, "data").text_at("handled")));
  const Value accepted = parse_json(std::string(at(state, "data").text_at("accepted")));
  request.format = PVG_FORMAT_JSON;
  const Value all = parse_json(std::string(call("default", request, inputs.list).output()));
  for (Value resource : all.find("items") == nullptr ? Value::List{all} : items(at(all, "items"))) {
    const Value requests = reconcile::written_requests(resource);
    // A request that the resource already has in its first sync counts as handled.
    const Value* known = handled.find(reconcile::resource_title(resource));
    resource.set("status", Value::map({{"pravegagen", Value::map({{"handled", known == nullptr ? requests : *known}})}}));
    reconcile::add_pending_requests(resource, requests, request.options.restart, request.options.replace);
    acknowledgments_.emplace_back(resource, at(accepted, reconcile::resource_title(resource)), parts[1], false)
        .add_valid(request.options.accepted);
    for (const std::string& value : acknowledgments_.back().used()) print_note(reconcile::used_acknowledgment_text(value));
    resources_.push_back(std::move(resource));
  }
}

void Hook::accept_restarts(const pvg::Stages& plan, const Value& needed) {
  for (const pvg::execution::Task& task : tasks_of(plan)) {
    const pvg::ObjectRef& workload = task.action.object;
    const Value live = task.action.is<pvg::op::Restart>() ? Transport(session_).find(workload) : Value();
    if (live.is_null() || pvg::ObjectView(live).annotation(pvg::kRestartAnnotation) == pvg::kRestartAwaitsCertificate) continue;
    session_.run(workload.namespace_, {"patch", kubectl_argument(workload), "--type=merge", "--field-manager=pravegagen", "-p",
                                       compact_json(pvg::annotation_patch(pvg::kRestartAnnotation, pvg::kRestartRequested))});
  }
  record(Progress::started, needed);
}

void Hook::record(Progress progress, const Value& needed) {
  has_replaced_ = has_replaced_ || progress >= Progress::replaced;
  const bool has_ended = progress == Progress::done || progress == Progress::stopped;
  Value handled;
  Value accepted;
  for (std::size_t i = 0; i < resources_.size(); ++i) {
    const Value& resource = resources_[i];
    const std::string title = reconcile::resource_title(resource);
    handled.set(title, reconcile::handled_requests(resource, reconcile::written_requests(resource), true, has_replaced_));
    accepted.set(title, acknowledgments_[i].record(needed, progress == Progress::done, has_ended));
  }
  const Value metadata = Value::map({{"name", state_.name}, {"labels", Value::map({{"app.kubernetes.io/name", kHookName}})}});
  const Value data = Value::map({{"accepted", compact_json(accepted)}, {"handled", compact_json(handled)}});
  session_.run(state_.namespace_, server_side_apply("pravegagen"),
               compact_json(Value::map({{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", metadata}, {"data", data}})));
}

}  // namespace cli
