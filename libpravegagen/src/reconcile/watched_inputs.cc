#include "reconcile/watched_inputs.h"

#include <algorithm>
#include <utility>

#include "change/startup_inputs.h"
#include "model/checksum.h"
#include "program/metadata.h"
#include "text/kubernetes_names.h"
#include "text/sha256.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

constexpr std::string_view kAbsentInput = "absent";

// The UID of the object is a random salt that the status does not show, so a reader of the status cannot test a guess of the content.
std::string salted_digest(const ComparedObject& object, std::string_view content) {
  constexpr std::size_t kLength = 16;
  const std::string digest = sha256(concat({metadata_text(object.tree, "uid"), content}));
  return digest.substr(digest.size() - kLength);
}

// A second word covers only the signing key, if the input contains one.
std::string input_digest(const change::StartupInput& input, const ComparedObject& object) {
  const Value content = input.content_in(object.tree);
  if (input.use == change::StartupInput::Use::identity) return checksum(compact_json(content));
  const std::string keys = change::signing_keys(input, content);
  return salted_digest(object, compact_json(content)) + (keys.empty() ? "" : " " + salted_digest(object, "signing key " + keys));
}

std::string_view signing_key_digest(std::string_view digest) { return digest.substr(std::min(digest.find(' '), digest.size())); }

// Returns an empty text if a rolling restart applies the change without an outage.
std::string risk_of_change(const change::StartupInput& input, std::string_view was, std::string_view is) {
  if (input.use == change::StartupInput::Use::key_store_password) {
    return concat({"The key store password in ", title_of(input.object),
                   " has changed, so a restarted server cannot open the existing key stores. Restore the password, or make cert-manager "
                   "issue all certificates again before the restart"});
  }
  if (signing_key_digest(was) == signing_key_digest(is)) return {};
  return concat({"The token signing key in ", title_of(input.object),
                 " has changed. The restart is disruptive: reads and writes fail until all segment stores and controllers have restarted, "
                 "and applications must restart afterward"});
}

class InputWatcher {
 public:
  InputWatcher(const std::vector<ComparedObject>& rendered, Answers& answers, Snapshot& snapshot)
      : inputs_(rendered), rendered_(rendered), live_(snapshot.objects), answers_(answers), snapshot_(snapshot) {}

  // An input without a recorded digest is new to the pod template or to this release, so it restarts nothing.
  void add(const ComparedObject& workload, const Value& resource, WatchedInputs& out) {
    const Value& handled = at(recorded(resource, "handled"), kWatchedInputsKey);
    const ComponentRow& row = row_of(workload.node->component);
    std::vector<Entry> entries;
    bool can_start = true;
    for (change::StartupInput& input : inputs_.of(workload)) {
      const ComparedObject* generated = rendered_.find(input.object);
      if (generated != nullptr && generated->node->role != Role::variables) continue;
      std::string name = concat({row.key, " ", title_of(input.object), input.keys.empty() ? "" : " ", join(input.keys, ",")});
      std::string_view was = handled.text_at(name);
      std::string is = read_digest(input);
      // The reference to a signing key is optional because it has two formats, but no server starts without the key.
      if (was == kAbsentInput && !signing_key_digest(is).empty()) was = {};
      if (is == kAbsentInput && (!input.is_optional || !signing_key_digest(was).empty())) {
        can_start = can_start && title_of(input.object) == "ServiceAccount/default";  // Kubernetes creates that ServiceAccount.
        is = was;
      }
      entries.push_back({std::move(input), std::move(name), was, std::move(is)});
    }
    for (const Entry& entry : entries) {
      // While a required object is missing, a restarted pod could not start, so the restart waits for it.
      const bool is_changed = can_start && !entry.was.empty() && entry.was != entry.is;
      const std::string_view digest = is_changed || entry.was.empty() ? entry.is : entry.was;
      if (!digest.empty()) out.digests.set(entry.name, digest);
      if (is_changed) request_restart(entry, concat({row.restart_name, "/", metadata_text(resource, "name")}), out);
    }
  }

 private:
  struct Entry {
    change::StartupInput input;
    std::string name;
    std::string_view was;
    std::string is;
  };

  static void request_restart(const Entry& entry, std::string value, WatchedInputs& out) {
    if (std::ranges::count(out.restart, value) == 0) out.restart.push_back(std::move(value));
    std::string risk = risk_of_change(entry.input, entry.was, entry.is);
    if (risk.empty()) return;
    out.risk = std::move(risk);
    out.risky_change += concat({entry.name, entry.was, entry.is});
  }

  std::string read_digest(const change::StartupInput& input) {
    const ComparedObject& name = input.object;
    if (const ComparedObject* known = live_.find(name)) return input_digest(input, *known);
    Snapshot one;
    // The request for an invalid name can fail, which would stop the group.
    if (!dns_subdomain_problem(name.name)) answers_.read({name.api_version, name.kind, name.namespace_, name.name}, one);
    for (Value& request : one.missing) {
      if (std::ranges::count(std::as_const(snapshot_.missing), request) == 0) snapshot_.missing.push_back(std::move(request));
    }
    if (!one.failure.empty()) {
      snapshot_.failure = std::move(one.failure);
      snapshot_.is_forbidden = one.is_forbidden;
    }
    return one.objects.empty() ? std::string(kAbsentInput) : input_digest(input, one.objects.front());
  }

  change::StartupInputs inputs_;
  ObjectIndex rendered_;
  ObjectIndex live_;
  Answers& answers_;
  Snapshot& snapshot_;
};

}  // namespace

std::vector<WatchedInputs> read_watched_inputs(const ResourceGroup& group, const std::vector<ComparedObject>& rendered, Answers& answers,
                                               Snapshot& snapshot) {
  InputWatcher watcher(rendered, answers, snapshot);
  std::vector<WatchedInputs> out;
  for (const GroupMember& member : group) {
    WatchedInputs& watched = out.emplace_back();
    for (const ComparedObject& object : rendered) {
      if (is_workload(object) && resource_title(object.node->origin->root) == resource_title(member.resource))
        watcher.add(object, member.resource, watched);
    }
  }
  return out;
}

std::string missing_input_approval(const std::vector<WatchedInputs>& watched, const std::vector<std::string>& given) {
  std::string changes;
  std::string_view risk;
  for (const WatchedInputs& one : watched) {
    changes += one.risky_change;
    if (!one.risk.empty()) risk = one.risk;
  }
  const std::string digest = checksum(changes);
  if (risk.empty() || std::ranges::count(given, digest) > 0) return {};
  return concat({risk, ". To start the restart, set the annotation pravegagen.io/approve=", digest});
}

}  // namespace pvg::reconcile
