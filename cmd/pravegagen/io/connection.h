// Selects the Kubernetes cluster for every kubectl call of a command. The context and its default namespace are pinned, so that
// `kubectl config use-context` in another terminal cannot redirect a running command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/command.h"
#include "io/kubectl.h"

namespace cli {

class Connection {
 public:
  // Reads --context and --kubeconfig. Throws UsageError.
  explicit Connection(const Arguments& arguments);

  // Returns the kubectl arguments that print the selected context.
  [[nodiscard]] static std::vector<std::string> context_query();
  // Pins the context in the output of context_query(). Returns false if the output contains none.
  bool pin(std::string_view config);
  // Queries the context and pins it. If there is none, as in a pod, kubectl selects the cluster or reports the error on each call.
  void pin_if_configured();

  // Runs kubectl on this connection. An empty namespace means the default namespace. If JSON is requested, an incomplete reply is a
  // failure. So is an empty one, unless a read with --ignore-not-found names objects that do not exist.
  [[nodiscard]] Failure run(std::string_view namespace_, KubectlCall call) const;

  // Returns --kubeconfig and --context, if they are set or pinned.
  [[nodiscard]] std::vector<std::string> flags() const;
  // Returns the context and the server, for the user.
  [[nodiscard]] std::string description() const;
  [[nodiscard]] const std::string& default_namespace() const { return default_namespace_; }

 private:
  [[nodiscard]] bool can_send_raw_requests() const;
  [[nodiscard]] Failure list_all(std::string_view namespace_, KubectlCall call) const;

  std::string kubeconfig_;
  std::string context_;
  std::string server_;
  std::string default_namespace_;
};

// Throws a UsageError such as "--context requires --from-cluster" if a connection flag is set.
void reject_connection_flags(const Arguments& arguments, std::string_view reason);

}  // namespace cli
