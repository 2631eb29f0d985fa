#include "execution/pod_order.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "execution/conditions.h"
#include "execution/pod_stop.h"
#include "live/views.h"
#include "model/checksum.h"
#include "text/trim.h"

namespace pvg::execution {

namespace {

struct Slot {
  ObjectRef name;
  PodView pod;
  std::int64_t ordinal;
  bool is_old;
  bool can_return;  // An ordered controller recreates a pod only while all lower ones are ready.
  Outcome wait;     // It is met if the pod is ready, or if the policy does without it.

  [[nodiscard]] bool is_awaited() const { return !is_met(wait); }
  [[nodiscard]] bool is_pending() const { return is_awaited() || (is_old && can_return); }
};

class PodOrder {
 public:
  PodOrder(const Action& action, Replacement kind, const WorkloadView& set, const std::vector<Value>& pods, Cursor& cursor,
           Cluster& cluster, const Policy& policy)
      : action_(action), kind_(kind), set_(set), pods_(pods), cursor_(cursor), cluster_(cluster), policy_(policy) {
    bool can_return = true;
    for (const Value& pod : pods) {
      const std::int64_t ordinal = std::ssize(slots_);
      const ObjectRef name = action.object.pod(ordinal);
      if (name.name == cursor.pods.stopped && PodView(pod).is_ready()) cursor.pods.stopped.clear();
      slots_.push_back(
          {name, PodView(pod), ordinal, is_old(PodView(pod), ordinal), can_return || ascends(), await_pod(name, pod, cursor.pods, policy)});
      can_return = can_return && (!is_ordered() || PodView(pod).is_ready());
    }
    if (!ascends()) std::ranges::reverse(slots_);
  }

  Outcome next() {
    if (const Slot* broken = broken_pod()) return stop_pod(action_, broken->pod.tree(), pods_, cursor_.pods.logs, cluster_, policy_);
    const auto down = std::ranges::find_if(slots_, &Slot::is_awaited);
    if (down == slots_.end() && !are_available()) return {Verdict::wait, "A pod has not been ready for minReadySeconds yet"};
    const auto next = std::ranges::find_if(slots_, &Slot::is_pending);
    if (next == slots_.end()) return finish();
    if (!next->is_old) return next->wait;
    if (!next->pod.is_ready() && next->can_return)
      return advance(*next, stop_pod(action_, next->pod.tree(), pods_, cursor_.pods.logs, cluster_, policy_));
    // A deletion bypasses the PodDisruptionBudget, so a ready pod is deleted only while all other pods are ready.
    if (down != slots_.end()) return down->wait;
    if (is_ordered() && set_.existing_pods() > std::ssize(pods_)) return {Verdict::wait, "A scale-down has not finished"};
    if (Outcome unmet = check_preconditions(action_, set_.tree(), cluster_, policy_); !is_met(unmet)) return unmet;
    ReadyPodStop stop{.pods = pods_, .candidates = {}, .is_in_order = ascends()};
    for (const Slot& slot : slots_) {
      if (slot.is_old && slot.can_return && slot.pod.is_ready()) stop.candidates.push_back(slot.name.name);
    }
    return advance(*next, stop_ready_pod(action_, std::move(stop), cursor_.pods, cluster_, policy_));
  }

 private:
  [[nodiscard]] bool ascends() const { return kind_ == Replacement::ascending; }
  [[nodiscard]] bool is_ordered() const { return !set_.starts_in_parallel(); }

  [[nodiscard]] bool is_old(const PodView& pod, std::int64_t ordinal) const {
    // During a rolling update, the controller recreates low ordinals with the previous revision. They are then left to it.
    if ((ascends() && ordinal < cursor_.next_ordinal) || !pod.exists() || pod.is_being_deleted()) return false;
    if (kind_ != Replacement::restart) return !set_.is_up_to_date(pod);
    return std::ranges::count(split(cursor_.restart_record, ' '), pod.uid()) > 0;
  }

  // Whether the ready pods have been ready for minReadySeconds. While the controller's syncs fail, as they do until every pod has a new
  // PVC, its backoff can delay the status by 17 minutes. The executor therefore measures the time too, if it has a clock.
  [[nodiscard]] bool are_available() {
    const std::int64_t required = integer_at(set_.tree(), {"spec", "minReadySeconds"});
    if (required <= 0 || set_.available_pods() >= std::ranges::count_if(pods_, is_ready_pod)) return true;
    std::string starts;
    for (const Slot& slot : slots_) {
      if (slot.pod.is_ready()) starts += concat({slot.pod.uid(), slot.pod.condition("Ready").since()});
    }
    KnownPods& known = cursor_.pods;
    if (std::string digest = checksum(starts); digest != known.ready_digest || known.ready_since == 0) {
      known.ready_digest = std::move(digest);
      known.ready_since = known.logs.now;
    }
    return known.logs.now - known.ready_since > required;
  }

  // An old pod that is down goes first, because the change can be its fix. If the new revision seems to be broken too, a pod that might
  // recover by itself is left alone.
  [[nodiscard]] const Slot* broken_pod() const {
    if (ascends()) return nullptr;
    const bool doubts_revision = kind_ != Replacement::restart && std::ranges::any_of(slots_, [](const Slot& slot) {
                                   return !slot.is_old && slot.pod.is_unready() && slot.is_awaited();
                                 });
    const auto found = std::ranges::find_if(slots_, [&](const Slot& slot) {
      return slot.is_old && slot.can_return && slot.pod.is_unready() && (!doubts_revision || slot.pod.is_stuck());
    });
    return found == slots_.end() ? nullptr : &*found;
  }

  Outcome advance(const Slot& slot, Outcome out) {
    if (deletes_pod(out)) cursor_.next_ordinal = slot.ordinal + 1;
    return out;
  }

  // No pod is awaited, but with missing-pods, some can be down.
  Outcome finish() {
    const auto lowest_down = std::ranges::find_if_not(pods_, is_ready_pod);
    if (lowest_down == pods_.end()) return {};
    const ObjectRef name = action_.object.pod(lowest_down - pods_.begin());
    if (std::ranges::any_of(slots_, &Slot::is_old))
      return wait_for(name, "is not ready, so Kubernetes would not recreate the pods above it");
    // Without any ready pod, nothing shows that the new revision works.
    const bool has_ready_pod =
        std::ranges::any_of(pods_, is_ready_pod) || std::ranges::any_of(required_pods(action_, cluster_), is_ready_pod);
    return has_ready_pod ? Outcome() : wait_for(name, "is not ready");
  }

  const Action& action_;
  Replacement kind_;
  const WorkloadView& set_;
  const std::vector<Value>& pods_;
  Cursor& cursor_;
  Cluster& cluster_;
  const Policy& policy_;
  std::vector<Slot> slots_;  // In the order of their replacement.
};

}  // namespace

Outcome replace_next_pod(const Action& action, Replacement kind, const WorkloadView& set, const std::vector<Value>& pods, Cursor& cursor,
                         Cluster& cluster, const Policy& policy) {
  return PodOrder(action, kind, set, pods, cursor, cluster, policy).next();
}

}  // namespace pvg::execution
