#include "reconcile/watched_inputs.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "change/startup_inputs.h"
#include "live/views.h"
#include "model/checksum.h"
#include "text/kubernetes_names.h"
#include "text/sha256.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

constexpr std::string_view kAbsentInput = "absent";
constexpr std::string_view kSigningKeyRisk =
    "The token signing key has changed, or it is in another Secret. A new key is disruptive: reads and writes fail until all segment "
    "stores "
    "and controllers have restarted, and applications must restart afterward";
constexpr std::string_view kStorePasswordRisk =
    "The key store password has changed, so a restarted server cannot open the existing key stores. Restore the password, or make "
    "cert-manager issue all certificates again before the restart";

// The UID of the object is a random salt that the status does not show, so a reader of the status cannot test a guess of the content.
// An identity is not secret, so a recreated ServiceAccount keeps its digest.
std::string salted_digest(const ComparedObject& object, std::string_view content) {
  constexpr std::size_t kLength = 16;
  const std::string_view salt = object.kind == ObjectKind::service_account ? "" : ObjectView(object).uid();
  const std::string digest = sha256(concat({salt, content}));
  return digest.substr(digest.size() - kLength);
}

// The digests of one input. `now` is empty for an input that a plan compares itself.
struct InputReading {
  change::StartupInput input;
  std::string name;
  std::string now = {};
  std::string signing_key = {};
};

// Compares the inputs of workloads with their recorded digests. It reads by name the inputs that are not among the live objects.
class InputWatcher {
 public:
  InputWatcher(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live, Answers& answers, Snapshot& snapshot)
      : inputs_(rendered), rendered_(rendered), live_(live), answers_(answers), snapshot_(snapshot) {}

  // An input without a recorded digest is new to the pod template or to this release, so it restarts nothing.
  void add(const ComparedObject& workload, const Value& resource, WatchedInputs& out) {
    const Value& handled = at(recorded(resource, "handled"), kWatchedInputsKey);
    const ComponentRow& row = row_of(workload.node->component);
    std::vector<InputReading> readings;
    std::string key;
    for (change::StartupInput& input : inputs_.of(workload)) {
      readings.push_back(read(row, std::move(input)));
      key += readings.back().signing_key;
    }
    const std::string key_name = concat({row.key, " signing key"});
    const std::string_view old_key = handled.text_at(key_name);
    // The references to a signing key are optional because it has two formats, but no server starts without the key.
    const bool has_lost_key = key.empty() && !old_key.empty();
    const bool has_first_key = !key.empty() && old_key.empty();
    const bool can_start = std::ranges::none_of(
        readings, [&](const InputReading& one) { return one.now == kAbsentInput && (has_lost_key || !one.input.is_optional); });
    // While a required object is missing, a restarted pod could not start, so the record keeps its digests and the restart waits.
    const auto record = [&](const std::string& name, std::string_view was, std::string_view now, std::string_view risk) {
      const std::string_view digest = can_start ? now : was;
      if (!digest.empty()) out.digests.set(name, digest);
      const bool is_changed = !was.empty() && !digest.empty() && was != digest;
      if (is_changed && !risk.empty()) {
        out.risk = risk;
        out.risky_change += concat({name, was, now});
      }
      return is_changed;
    };
    record(key_name, old_key, key, kSigningKeyRisk);
    const std::string restart = concat({row.restart_name, "/", ObjectView(resource).name()});
    for (const InputReading& one : readings) {
      if (one.input.use == change::StartupInput::Use::login) continue;
      const std::string_view was = handled.text_at(one.name);
      const bool is_password = one.input.use == change::StartupInput::Use::key_store_password;
      const bool is_changed = record(one.name, was, one.now, is_password ? kStorePasswordRisk : "");
      if (is_changed && !(has_first_key && was == kAbsentInput) && std::ranges::count(out.restart, restart) == 0)
        out.restart.push_back(restart);
    }
  }

 private:
  InputReading read(const ComponentRow& row, change::StartupInput input) {
    std::string name = concat({row.key, " ", title_of(input.object), input.keys.empty() ? "" : " ", join(input.keys, ",")});
    InputReading out{std::move(input), std::move(name)};
    const ComparedObject* generated = rendered_.find(out.input.object);
    if (generated != nullptr && generated->node->role == Role::variables) generated = nullptr;  // The user owns that ConfigMap.
    if (generated != nullptr && generated->kind != ObjectKind::secret) return out;
    const std::optional<ComparedObject> live = find(out.input.object);
    if (!live) {
      // Kubernetes creates the default ServiceAccount soon.
      if (generated == nullptr && title_of(out.input.object) != "ServiceAccount/default") out.now = kAbsentInput;
      return out;
    }
    const Value content = out.input.content_in(generated == nullptr ? live->tree : generated->tree);
    const std::string keys = row.owner_kind == ObjectKind::pravega_cluster ? change::signing_keys(out.input, content) : "";
    if (!keys.empty()) out.signing_key = salted_digest(*live, "signing key " + keys);
    if (generated == nullptr) out.now = salted_digest(*live, compact_json(content));
    return out;
  }

  std::optional<ComparedObject> find(const ComparedObject& name) {
    if (const ComparedObject* known = live_.find(name)) return *known;
    snapshot_.objects.clear();
    // The request for an invalid name can fail, which would stop the group.
    if (!dns_subdomain_problem(name.name)) answers_.read({name.api_version, name.kind, name.namespace_, name.name}, snapshot_);
    return snapshot_.objects.empty() ? std::nullopt : std::optional(snapshot_.objects.front());
  }

  change::StartupInputs inputs_;
  ObjectIndex rendered_;
  ObjectIndex live_;
  Answers& answers_;
  Snapshot& snapshot_;
};

}  // namespace

std::vector<WatchedInputs> read_watched_inputs(const ResourceGroup& group, const std::vector<ComparedObject>& rendered,
                                               const std::vector<ComparedObject>& live, Answers& answers, Snapshot& snapshot) {
  InputWatcher watcher(rendered, live, answers, snapshot);
  std::vector<WatchedInputs> out;
  for (const GroupMember& member : group) {
    WatchedInputs& watched = out.emplace_back();
    for (const ComparedObject& object : rendered) {
      if (is_workload(object) && origin_title(object) == resource_title(member.resource)) watcher.add(object, member.resource, watched);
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
