// Performs the reads and writes of the library's executor with kubectl.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "apply/session.h"
#include "execution/cluster.h"

namespace cli {

// Returns a name for kubectl, such as "StatefulSet.apps/zk".
[[nodiscard]] std::string kubectl_argument(const pvg::ObjectRef& object);

class Transport final : public pvg::execution::Cluster {
 public:
  explicit Transport(Session& session) : session_(session) {}

  std::vector<pvg::Value> get(const std::vector<pvg::ObjectRef>& objects) override;
  std::vector<pvg::Value> list(const pvg::ObjectRef& kind, const pvg::Value& labels) override;
  std::optional<std::string> dry_run(const std::string& namespace_, const pvg::Value& manifest) override;
  pvg::health::Reply query(const std::string& namespace_, const pvg::health::Query& query) override;
  // Returns no Events if the user may not list them.
  std::vector<pvg::Value> events(const std::string& namespace_, const std::string& field_selector);

  // Sends the writes of one outcome. The output is empty, or has the stored objects as JSON. A failed write is not repeated, because its
  // preconditions must be read again first.
  [[nodiscard]] Session::Reply send(const std::vector<pvg::execution::Write>& writes);

 private:
  Session::Reply send_one(const pvg::execution::Write& write);
  Session::Reply apply(const std::vector<pvg::execution::Write>& writes);
  Session::Reply remove(const pvg::ObjectRef& object, pvg::Value options);
  Session::Reply exec(const pvg::ObjectRef& pod, const pvg::Value& request);

  Session& session_;
};

}  // namespace cli
