#include "status/cluster_status.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "change/volumes.h"
#include "live/ownership.h"
#include "resources/limits.h"
#include "resources/object_names.h"
#include "status/controller_uri.h"
#include "status/leftover_jobs.h"
#include "status/server_report.h"
#include "status/writable_bookies.h"
#include "text/formatting.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::size_t kMostNames = 10;  // that a message lists

std::string title_of(std::string_view kind, std::string_view name) { return std::string(kind) + "/" + std::string(name); }

std::string pod_count(std::int64_t count) { return with_noun(count, "pod"); }

// "2 of 3 pods are", "1 of 3 pods is".
std::string counted(std::int64_t some, std::int64_t all, std::string_view singular, std::string_view plural) {
  return concat({std::to_string(some), " of ", pod_count(all), " ", some == 1 || all == 1 ? singular : plural});
}

std::string listed(std::vector<std::string> names) {
  const std::size_t count = names.size();
  if (count > kMostNames) names.resize(kMostNames);
  return join(names, ", ") + (count > kMostNames ? " and " + std::to_string(count - kMostNames) + " more" : "");
}

std::string orphan_message(const ObservedObject& claim) {
  return "the PVC was deleted, but a finalizer keeps its data; the PVCs of ZooKeeper and the bookies are gone from this namespace, and new "
         "servers cannot read the streams without them; " +
         change::lost_metadata_advice(claim.volume);
}

bool keeps_metadata(const ObservedObject& object) {
  const auto is_deleted = [](const Trouble& trouble) { return trouble.reason == Reason::terminating; };
  const bool is_of_servers = object.kind == ObjectKind::claim && object.cluster.kind != ObjectKind::pravega_cluster;
  return object.workload || (is_of_servers && std::ranges::none_of(object.troubles, is_deleted));
}

class Judge {
 public:
  Judge(const ClusterName& cluster, const ClusterMembers& members) : members_(members) { out_.cluster = cluster; }

  ClusterStatus status() {
    const std::set<std::string> leftovers = leftover_jobs(members_);
    for (const std::string& job : leftovers) {
      find("Job/" + job, {Weight::note, Reason::leftover_job, "another input has replaced this unfinished Job; you can delete it"});
    }
    for (const ObservedObject* object : members_.objects) {
      if (leftovers.contains(object->jobs.name)) continue;
      if (object->workload) add_workload(*object);
      if (object->pod && !object->pod->is_going && counts_as_server(object->component)) add_pod(*object);
      if (object->failed_create) add_failed_create(*object, *object->failed_create);
      if (object->data) out_.data = object->data;
      if (!object->local_provisioner.empty()) check_shared(*object);
      for (const Trouble& trouble : object->troubles) {
        find(title_of(object->kind, object->name), trouble);
        if (!trouble.replace_if.empty()) out_.findings.back().repair = replace_command(*object);
        if (object->kind != ObjectKind::claim || trouble.reason != Reason::terminating) continue;
        describe_user(*object, out_.findings.back().trouble);
        if (members_.is_orphaned && trouble.weight == Weight::blocks) out_.findings.back().trouble.message = orphan_message(*object);
      }
    }
    for (const ObservedObject* object : members_.objects) {
      if (!object->workload || object->component != Component::zookeeper) continue;
      add_held_up_members(*object);
      check_quorum(*object);
      check_leaders(*object);
    }
    for (const ExpectedWorkload* workload : members_.expected) add_expected(*workload);
    check_auto_recovery();
    out_.findings.insert(out_.findings.end(), members_.shared.begin(), members_.shared.end());
    for (const ObservedObject* object : members_.objects) {
      if (object->workload && object->component == Component::bookie) check_removed_bookies(*object);
    }
    if (out_.components.empty())
      find(title_of(out_.cluster.kind, out_.cluster.name),
           {Weight::waits, Reason::not_there, "no StatefulSet or Deployment was found for this cluster"});
    std::sort(out_.components.begin(), out_.components.end(), [](const auto& a, const auto& b) { return a.component < b.component; });
    std::stable_sort(out_.findings.begin(), out_.findings.end(),
                     [](const Finding& a, const Finding& b) { return a.trouble.weight > b.trouble.weight; });
    compare_versions();
    judge_writes();
    out_.controller_uri = controller_uri(members_.objects, members_.expected);
    conclude();
    return std::move(out_);
  }

 private:
  void find(std::string object, Trouble trouble) { out_.findings.push_back({std::move(object), std::move(trouble)}); }

  // Returns an empty string unless the object is a bookie or a ZooKeeper member, or a PVC of one.
  [[nodiscard]] std::string replace_command(const ObservedObject& object) const {
    if (object.component != Component::bookie && object.component != Component::zookeeper) return {};
    const auto is_its_pod = [&](const ObservedObject* other) {
      return other->pod && (other == &object || (object.kind != ObjectKind::pod && object.name.ends_with("-" + other->name)));
    };
    const auto pod = std::find_if(members_.objects.begin(), members_.objects.end(), is_its_pod);
    if (pod == members_.objects.end()) return {};
    const std::string& namespace_ = out_.cluster.namespace_;
    return concat({"pravegagen apply --replace=", (*pod)->name, namespace_.empty() ? "" : " -n ", namespace_, " FILE"});
  }

  // Without our finalizer, only the running pod keeps Kubernetes from deleting the volume.
  void describe_user(const ObservedObject& claim, Trouble& trouble) const {
    const auto user = std::ranges::find_if(members_.objects, [&](const ObservedObject* one) {
      return one->pod && !one->pod->is_going &&
             (std::ranges::count(one->pod->claims, claim.name) > 0 || claim.name.ends_with("-" + one->name));
    });
    if (user == members_.objects.end() || trouble.weight == Weight::blocks) return;
    trouble.weight = Weight::blocks;
    trouble.message =
        concat({"the PVC is deleted when ", (*user)->name,
                " stops, so do not restart that pod; to keep the data, set persistentVolumeReclaimPolicy: Retain on its PersistentVolume"});
  }

  // This finding comes first, because the fix for the pods' own errors would hide it.
  void check_shared(const ObservedObject& claim) {
    std::set<std::string_view> nodes;
    for (const ObservedObject* one : members_.objects) {
      if (one->pod && !one->pod->node.empty() && std::ranges::count(one->pod->claims, claim.name) > 0) nodes.insert(one->pod->node);
    }
    if (nodes.size() < 2) return;
    const std::string message =
        concat({"pods on ", std::to_string(nodes.size()), " nodes use this volume, but with ", claim.local_provisioner,
                " each node has its own directory, so a segment container loses its data when it moves; reinstall with shared long-term "
                "storage or with one segment store"});
    out_.findings.insert(out_.findings.begin(), {title_of(claim.kind, claim.name), {Weight::blocks, Reason::not_shared, message}});
  }

  ComponentStatus& component(Component component) {
    const auto found =
        std::find_if(out_.components.begin(), out_.components.end(), [&](const auto& one) { return one.component == component; });
    return found == out_.components.end() ? out_.components.emplace_back(ComponentStatus{component}) : *found;
  }

  [[nodiscard]] const ObservedObject* workload_of(const ExpectedWorkload& expected) const {
    const auto found = std::find_if(members_.objects.begin(), members_.objects.end(), [&](const ObservedObject* object) {
      return object->workload && object->kind == expected.kind && object->name == expected.name;
    });
    return found == members_.objects.end() ? nullptr : *found;
  }

  void add_workload(const ObservedObject& object) {
    const ObservedWorkload& workload = *object.workload;
    const std::string title = title_of(object.kind, object.name);
    ComponentStatus& total = component(object.component.value_or(Component::pravega));
    total.wanted += workload.wanted;
    total.current += workload.current;
    total.ready += workload.ready;
    total.updated += workload.updated;
    if (!workload.is_seen) find(title, {Weight::waits, Reason::not_seen, "Kubernetes has not yet observed the latest spec"});
    if (workload.current != workload.wanted) {
      find(title,
           {Weight::waits, Reason::scaling, "scaling from " + std::to_string(workload.current) + " to " + pod_count(workload.wanted)});
    } else if (workload.ready < workload.wanted) {
      find(title, {Weight::waits, Reason::not_ready, counted(workload.ready, workload.wanted, "is", "are") + " ready"});
    }
    const std::int64_t old = workload.current - workload.updated;
    if (old > workload.held) {
      add_old_pods(object, old);
    } else if (workload.held > 0 && old > 0) {
      find(title, {Weight::note, Reason::held,
                   counted(old, workload.current, "stays", "stay") + " on an old revision because rollingUpdate.partition is " +
                       std::to_string(workload.held)});
    }
  }

  [[nodiscard]] const ObservedObject* member(ObjectKind kind, std::string_view name) const {
    const auto found =
        std::ranges::find_if(members_.objects, [&](const ObservedObject* one) { return one->kind == kind && one->name == name; });
    return found == members_.objects.end() ? nullptr : *found;
  }

  // With OrderedReady, Kubernetes creates a pod only while all earlier ones are ready. A member that has its volume does not depend on
  // that order, and the StatefulSet adopts a copy of another pod.
  void add_held_up_members(const ObservedObject& set) {
    const auto is_stuck = [](const Trouble& trouble) { return trouble.weight == Weight::blocks || !trouble.replace_if.empty(); };
    const ObservedObject* blocker = nullptr;
    for (std::int32_t ordinal = 0; ordinal < std::min<std::int64_t>(set.workload->wanted, limits::kZookeeperServers); ++ordinal) {
      const std::string name = names::pod(set.name, ordinal);
      if (const ObservedObject* pod = member(ObjectKind::pod, name)) {
        if (blocker == nullptr && std::ranges::any_of(pod->troubles, is_stuck)) blocker = pod;
      } else if (blocker != nullptr && member(ObjectKind::claim, "data-" + name) != nullptr) {
        const std::string& source = out_.ready_pods.empty() ? blocker->name : out_.ready_pods.front();
        const std::string in_namespace = out_.cluster.namespace_.empty() ? "" : " -n " + out_.cluster.namespace_;
        out_.findings.insert(out_.findings.begin(),
                             {"Pod/" + name,
                              {Weight::blocks, Reason::held_up,
                               "Kubernetes does not recreate this member until " + blocker->name + " is ready", "To start it now"},
                              concat({"kubectl get pod ", source, in_namespace, " -o yaml | sed -e 's/", source, "$/", name,
                                      "/' -e '/^  nodeName:/d' -e '/pod-index:/d' | kubectl create -f -"}),
                              false});
      }
    }
  }

  [[nodiscard]] std::int64_t count_servers(health::State state) const {
    return std::ranges::count_if(members_.objects, [&](const ObservedObject* one) {
      return one->pod && one->pod->is_ready && one->component != Component::controller && one->state == state;
    });
  }

  void check_quorum(const ObservedObject& set) {
    const std::int64_t wanted = set.workload->wanted;
    const std::int64_t voters = count_servers(health::State::serving);
    const auto is_held_up = [](const Finding& one) { return one.trouble.reason == Reason::held_up; };
    const std::int64_t blocked = blocked_pods(members_) + std::ranges::count_if(out_.findings, is_held_up);
    const bool cannot_recover = blocked > 0 && (wanted - blocked) * 2 <= wanted;
    if (voters * 2 > wanted || (count_servers(health::State::down) == 0 && !cannot_recover)) return;
    // Members that still start are ready without a quorum, because the next pod would otherwise not be created.
    const bool is_complete = set.workload->ready >= wanted;
    const std::string cause = cannot_recover ? concat({std::to_string(blocked), " of ", std::to_string(wanted), " members cannot start"})
                                             : concat({std::to_string(voters), " of ", std::to_string(wanted), " members vote"});
    find(title_of(set.kind, set.name),
         {is_complete || cannot_recover ? Weight::blocks : Weight::waits, Reason::no_quorum,
          concat({cause, ", so ZooKeeper serves no client; ",
                  cannot_recover ? R"(fix their pods first; if their volumes are lost, see "Disaster recovery" in the manual)"
                                 : "check that the members can resolve and reach each other"})});
  }

  void check_leaders(const ObservedObject& set) {
    std::vector<std::string> leaders;
    for (const ObservedObject* one : members_.objects) {
      if (one->is_leader) leaders.push_back(one->name);
    }
    if (leaders.size() < 2) return;
    find(title_of(set.kind, set.name),
         {Weight::blocks, Reason::several_leaders,
          listed(std::move(leaders)) + " lead separate ensembles, so clients see different data; stop no other member, and see "
                                       "\"ZooKeeper has two leaders\" in the manual"});
  }

  // A plan deletes the PVCs of the bookies that it has decommissioned. Other PVCs can remain for long, so they matter only with a symptom.
  void check_removed_bookies(const ObservedObject& set) {
    const std::int64_t wanted = set.workload->wanted;
    std::int64_t previous = wanted;
    for (const ObservedObject* claim : members_.objects) {
      const std::int64_t ordinal = claim->kind == ObjectKind::claim && claim->troubles.empty() ? ordinal_of(claim->name) : -1;
      if (ordinal >= 0 && claim->name.ends_with(concat({"-", set.name, "-", std::to_string(ordinal)})))
        previous = std::max(previous, ordinal + 1);
    }
    const bool stops_writes = members_.lacks_bookies;
    const bool may_hide_entries = previous - wanted > 1 && out_.data && out_.data->under_replicated_ledgers > 0;
    if (previous == wanted || set.workload->ready < wanted || !(stops_writes || may_hide_entries)) return;
    const std::string in_namespace = out_.cluster.namespace_.empty() ? "" : " -n " + out_.cluster.namespace_;
    const std::string message =
        concat({"the StatefulSet was scaled from ", std::to_string(previous), " to ", std::to_string(wanted),
                " bookies without decommissioning them; keep their PVCs, which can have the only replicas of some entries"});
    out_.findings.insert(out_.findings.begin(),
                         {title_of(set.kind, set.name),
                          {Weight::blocks, Reason::bookies_removed, message, "To bring them back"},
                          concat({"kubectl scale statefulset ", set.name, " --replicas=", std::to_string(previous), in_namespace}),
                          false});
  }

  // This finding only explains the consequence. Those of the pod have the cause, and decide whether a user must act.
  void check_auto_recovery() {
    const auto total = std::ranges::find(out_.components, Component::auto_recovery, &ComponentStatus::component);
    if (total == out_.components.end() || total->ready > 0) return;
    find(title_of("Deployment", names::auto_recovery(out_.cluster.name)),
         {Weight::note, Reason::auto_recovery_down,
          "the ledgers of a lost bookie are neither counted nor re-replicated; if the pod keeps restarting, see \"AutoRecovery is down\" "
          "in the manual"});
  }

  void judge_writes() {
    const Component servers = queried_component(out_.cluster);
    const auto total = std::ranges::find(out_.components, servers, &ComponentStatus::component);
    if (total == out_.components.end()) return;
    const auto is_cause = [&](const Finding& finding) {
      const ReportedReason& reason = finding.trouble.reason;
      const bool is_storage_full =
          servers == Component::segment_store && reason == Reason::volume_full && finding.trouble.weight == Weight::blocks;
      return is_storage_full || reason.is_one_of({Reason::no_quorum, Reason::several_leaders, Reason::too_few_writable_bookies});
    };
    // Segment containers also fail as a consequence of those causes.
    const auto is_consequence = [](const Finding& finding) { return is_about_containers(finding.trouble.reason); };
    auto obstacle = std::ranges::find_if(out_.findings, is_cause);
    if (obstacle == out_.findings.end()) obstacle = std::ranges::find_if(out_.findings, is_consequence);
    if (obstacle != out_.findings.end()) {
      out_.writes = {false, obstacle->trouble.reason, obstacle->object + ": " + obstacle->trouble.message};
      return;
    }
    if (total->ready == 0 || (servers == Component::zookeeper && total->ready * 2 <= total->wanted)) {
      out_.writes = {false, Reason::too_few_pods, counted(total->ready, total->wanted, "is", "are") + " ready"};
      return;
    }
    // The log of a ready segment store does not show the segment containers that are still assigned to a stopped one.
    const bool are_running = count_servers(health::State::serving) >= total->wanted;
    const bool has_quorum = count_servers(health::State::serving) * 2 > total->wanted;
    if (servers == Component::zookeeper ? has_quorum : members_.has_writable_bookies && (servers == Component::bookie || are_running))
      out_.writes.proceed = true;
  }

  // An Event remains for an hour after its cause is fixed. A newer pod shows that the Event is out of date.
  void add_failed_create(const ObservedObject& owner, const FailedCreate& event) {
    const bool is_outdated = std::ranges::any_of(members_.objects, [&](const ObservedObject* other) {
      return other->pod && other->pod->owner == owner.name && other->pod->creation_time > event.time;
    });
    if (!is_outdated) find(title_of(owner.kind, owner.name), {Weight::blocks, Reason::failed_create, event.message});
  }

  void add_old_pods(const ObservedObject& object, std::int64_t old) {
    std::vector<std::string> names;
    for (const ObservedObject* other : members_.objects) {
      const bool is_old = other->pod && other->pod->owner == object.name && !other->pod->revision.empty() &&
                          other->pod->revision != object.workload->revision;
      if (is_old) names.push_back(other->name);
    }
    const std::string which = names.empty() ? "" : ": " + listed(std::move(names));
    const std::string message = counted(old, object.workload->current, "runs", "run") + " an old revision";
    if (object.workload->is_held) {
      find(title_of(object.kind, object.name),
           {Weight::waits, Reason::rolling,
            message + which + "; a plan replaces them, so if it was interrupted, run `pravegagen apply` again"});
    } else if (object.workload->on_delete) {
      find(title_of(object.kind, object.name),
           {Weight::blocks, Reason::on_delete, message + "; the OnDelete strategy updates a pod only when you delete it" + which});
    } else {
      find(title_of(object.kind, object.name), {Weight::waits, Reason::rolling, message + which});
    }
  }

  void add_pod(const ObservedObject& object) { (object.pod->is_ready ? out_.ready_pods : out_.unready_pods).push_back(object.name); }

  // Bookies from an earlier release run AutoRecovery themselves.
  [[nodiscard]] bool has_earlier_bookies() const {
    return std::ranges::any_of(members_.expected, [&](const ExpectedWorkload* expected) {
      const ObservedObject* set = expected->component == Component::bookie ? workload_of(*expected) : nullptr;
      return set != nullptr && set->workload->checksum != expected->checksum;
    });
  }

  void add_expected(const ExpectedWorkload& expected) {
    const ObservedObject* object = workload_of(expected);
    const std::string title = title_of(expected.kind, expected.name);
    if (object == nullptr && expected.component == Component::auto_recovery && has_earlier_bookies()) {
      find(title, {Weight::note, Reason::not_applied, "the next update of the bookies adds this workload"});
    } else if (object == nullptr) {
      component(expected.component).wanted += expected.replicas.value_or(1);
      find(title, {Weight::waits, Reason::not_there, "this workload was not found among the live objects"});
    } else if (expected.replicas && *expected.replicas != object->workload->wanted) {
      component(expected.component).wanted += *expected.replicas - object->workload->wanted;
      find(title, {Weight::waits, Reason::not_applied,
                   "spec.replicas is " + std::to_string(object->workload->wanted) + " in the cluster, but the custom resource specifies " +
                       std::to_string(*expected.replicas)});
    }
  }

  // The version that the component's new pods have.
  [[nodiscard]] std::string wanted_version(std::optional<Component> component) const {
    for (const ObservedObject* object : members_.objects) {
      if (object->workload && object->component == component) return object->workload->version;
    }
    return {};
  }

  // An admission webhook can change the tag in a pod, so a pod of the current revision has the version of its workload.
  [[nodiscard]] std::string_view version_of_pod(const ObservedObject& pod) const {
    for (const ObservedObject* object : members_.objects) {
      if (!object->workload || object->component != pod.component || !object->workload->is_seen) continue;
      const ObservedWorkload& workload = *object->workload;
      // The status of a Deployment has no revision.
      const bool is_current = object->kind == ObjectKind::deployment ? workload.current > 0 && workload.updated >= workload.current
                                                                     : !workload.revision.empty() && pod.pod->revision == workload.revision;
      if (is_current) return workload.version;
    }
    return pod.pod->version;
  }

  // The operators upgrade segment stores before controllers, and say which of them they are at.
  void compare_versions() {
    Condition& upgrading = out_.upgrading;
    for (const ComponentStatus& one : out_.components) {
      const std::string wanted = wanted_version(one.component);
      if (wanted.empty()) continue;
      if (out_.current_version.empty()) out_.current_version = wanted;
      for (const ObservedObject* object : members_.objects) {
        if (!object->pod || object->pod->is_going || object->component != one.component) continue;
        const std::string_view version = version_of_pod(*object);
        if (upgrading.holds || version.empty() || version == wanted) continue;
        upgrading = {"Upgrading", true, ReportedReason(row_of(one.component).upgrade_reason), std::to_string(one.updated)};
        out_.current_version = version;
        out_.target_version = wanted;
      }
    }
    if (upgrading.holds) out_.error = failed_upgrade();
    const auto sum = [&](auto member) {
      std::int64_t total = 0;
      for (const ComponentStatus& one : out_.components) total += counts_as_server(one.component) ? one.*member : 0;
      return total;
    };
    // zookeeper-operator takes an ensemble that is being upgraded for one that is not ready.
    const bool is_held_back = upgrading.holds && out_.cluster.kind == ObjectKind::zookeeper_cluster;
    out_.pods_ready.holds = !is_held_back && !out_.components.empty() && sum(&ComponentStatus::ready) == sum(&ComponentStatus::wanted);
  }

  // What makes the operators give up: util.IsPodFaulty of pravega-operator, of a pod with the new version.
  [[nodiscard]] Condition failed_upgrade() const {
    for (const ObservedObject* object : members_.objects) {
      if (!object->pod || version_of_pod(*object) != out_.target_version) continue;
      for (const Trouble& trouble : object->troubles) {
        if (trouble.reason != Reason::crash_loop_back_off && trouble.reason != Reason::image_pull_back_off) continue;
        return {"Error", true, Reason::upgrade_failed, "pod " + object->name + " update failed because of " + trouble.reason.text()};
      }
    }
    return {"Error"};
  }

  void conclude() {
    const auto first = [&](Weight weight) {
      return std::find_if(out_.findings.begin(), out_.findings.end(), [&](const Finding& one) { return one.trouble.weight == weight; });
    };
    const auto blocks = first(Weight::blocks);
    const auto waits = first(Weight::waits);
    const auto none = out_.findings.end();
    const auto made = [&](std::string_view type, bool holds, auto finding) {
      if (finding == none) return Condition{type, holds, {}, {}};
      return Condition{type, holds, finding->trouble.reason, finding->object + ": " + finding->trouble.message};
    };
    const auto worst = blocks != none ? blocks : waits;
    out_.ready = made("Ready", worst == none, worst);
    out_.reconciling = made("Reconciling", blocks == none && waits != none, blocks == none ? waits : none);
    out_.stalled = made("Stalled", blocks != none, blocks);
  }

  const ClusterMembers& members_;
  ClusterStatus out_;
};

ClusterKey key_of(const ClusterName& cluster) { return {cluster.kind, cluster.namespace_, cluster.name}; }

}  // namespace

std::vector<ClusterStatus> cluster_statuses(const ObservedObjects& objects, const std::vector<ExpectedWorkload>& expected) {
  std::map<ClusterKey, ClusterMembers> clusters;
  for (const ExpectedWorkload& workload : expected) clusters[key_of(workload.cluster)].expected.push_back(&workload);
  for (const auto& [key, object] : objects) {
    if (expected.empty() && !object.is_guess) clusters[key_of(object.cluster)];
  }
  std::set<std::string> intact_namespaces;
  for (const auto& [key, object] : objects) {
    const auto found = clusters.find(key_of(object.cluster));
    if (found != clusters.end()) found->second.objects.push_back(&object);
    if (keeps_metadata(object)) intact_namespaces.insert(object.cluster.namespace_);
  }
  for (auto& [key, members] : clusters) members.is_orphaned = !intact_namespaces.contains(std::get<1>(key));
  check_writable_bookies(clusters);
  std::vector<ClusterStatus> out;
  out.reserve(clusters.size());
  for (const auto& [key, members] : clusters) {
    out.push_back(Judge({std::get<0>(key), std::get<1>(key), std::get<2>(key)}, members).status());
  }
  return out;
}

}  // namespace pvg
