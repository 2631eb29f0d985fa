// Explains why a wait lasts, and why a completed plan has not reached its goal.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "execution/cluster.h"
#include "execution/execution.h"

namespace pvg::execution {

struct Obstacle {
  std::string reason = {};  // For example, "zk-1: ImagePullBackOff". It is empty if no cause is known.
  bool needs_user = false;  // The API server rejects the pods, for example because of a ResourceQuota.
};

// `events` returns the Events that match a field selector.
[[nodiscard]] Obstacle find_obstacle(const Action& action, Cluster& cluster,
                                     const std::function<std::vector<Value>(const std::string&)>& events);

// Returns a plan that only waits for those workloads of the tasks that have a pod down. It has no stage if there are none.
[[nodiscard]] Stages waits_for_failed_pods(const std::vector<Task>& tasks, Cluster& cluster);

// Remembers the content of objects as they were planned or written, to tell the changes of other programs from those of admission webhooks.
class KnownContent {
 public:
  // The value is an object or a List.
  void record(const Value& object);
  // A patch keeps the changes of other programs, so its result is recorded only if there were none.
  void record(const Write& write, const Value& stored);
  // Returns the title of an object that the tasks write and that another program has changed, or an empty string.
  [[nodiscard]] std::string first_changed(const std::vector<Task>& tasks, Cluster& cluster) const;

 private:
  [[nodiscard]] bool is_known(const Value& live) const;

  std::map<std::string, std::string> digests_;
};

// Notices when a GitOps controller reverts a ConfigMap or a pod template that the plan has written.
class RevertDetector {
 public:
  // The value is an object or a List, as the API server has stored it.
  void watch(const Value& stored);
  [[nodiscard]] bool is_active() const { return !written_.empty(); }
  // Returns the title of a reverted object, or an empty string.
  [[nodiscard]] std::string first_reverted(Cluster& cluster) const;

 private:
  std::map<std::string, Value> written_;
};

}  // namespace pvg::execution
