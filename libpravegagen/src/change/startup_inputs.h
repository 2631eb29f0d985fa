// Lists what the pods of a workload read only at startup from objects outside their template. A change to one of these inputs takes effect
// only when the pods restart. Plans, the change rules and the operator all use this list.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "change/servers.h"
#include "compare/object_difference.h"

namespace pvg::change {

struct StartupInput {
  enum class Use : std::uint8_t {
    settings,            // Variables or files from a ConfigMap or Secret.
    signing_key,         // A variable that contains the token signing key.
    key_store_password,  // cert-manager uses a new password only for the next certificate, so a restart cannot apply it.
    identity,            // The cloud identity of a ServiceAccount.
    address,             // The address that a segment store reads from its Service, and advertises.
    certificate,         // The fields of a Certificate whose effect the server does not reload.
    login,               // The pods need the Secret to start, but they follow its changes.
  };
  Use use = Use::settings;
  ComparedObject object;               // The name of the object. It has no tree, and the object need not exist.
  std::vector<std::string> keys = {};  // The keys that the pods read. If the list is empty, they read all keys.
  bool is_optional = false;            // The pods start without the object.
  std::string followed_key = {};       // The pods follow the changes of this key and of its previous value.

  // Returns the part of a version of the object that the pods read, as a map with sorted keys.
  [[nodiscard]] Value content_in(const Value& tree) const;
};

class StartupInputs {
 public:
  // The rendered objects must outlive this object.
  explicit StartupInputs(const std::vector<ComparedObject>& rendered);

  [[nodiscard]] std::vector<StartupInput> of(const ComparedObject& workload) const;

  // Returns the inputs of a rendered workload whose rendered objects differ from those in `before`.
  [[nodiscard]] std::vector<StartupInput> changed(const ComparedObject& workload, const ObjectIndex& before) const;

 private:
  void add_addresses(const ComparedObject& workload, std::vector<StartupInput>& out) const;

  ObjectIndex rendered_;
  std::map<std::string, const ComparedObject*> certificates_;  // By the object_key of the Secret that they issue.
};

// Returns the reference to the password of a Certificate's key stores, or a null value.
[[nodiscard]] const Value& key_store_password(const ComparedObject& certificate);

// Returns the token signing keys in the content of an input, or an empty text.
[[nodiscard]] std::string signing_keys(const StartupInput& input, const Value& content);

}  // namespace pvg::change
