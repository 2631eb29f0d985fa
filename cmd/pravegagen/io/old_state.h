// Reads the state that `diff`, `plan` and `apply` compare the input with.
#pragma once

#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/command.h"
#include "cli/request.h"
#include "io/inputs.h"
#include "value/value.h"

namespace cli {

// Returns a type for kubectl, such as "Certificate.cert-manager.io". The group is needed because other groups can have the same kind.
[[nodiscard]] std::string kubectl_type(std::string_view api_version, std::string_view kind);

// Returns the reads that a result of pravegagen::next() requests.
[[nodiscard]] std::vector<pvg::Value> requested_reads(const pravegagen::Result& step);

// Runs kubectl with the words in a namespace, or in the default namespace if that is empty. Without `errors`, its errors are shown.
using KubectlGet =
    std::function<Failure(const std::string& namespace_, std::vector<std::string> words, std::string& output, std::string* errors)>;

// Performs the reads of the library with kubectl.
class LiveReader {
 public:
  explicit LiveReader(KubectlGet get) : get_(std::move(get)) {}

  // Adds an answer for each read.
  [[nodiscard]] Failure answer(const std::vector<pvg::Value>& reads, const Request& request, Inputs& live);
  // Call this after answer(). It adds the volume of a PVC that the plan would recover. If the plan would delete an object that a pod of
  // another application references, it adds those pods.
  [[nodiscard]] Failure read_dependent_objects(const Inputs& resources, Request request, Inputs& live);

 private:
  [[nodiscard]] Failure get_optional(std::span<const pvg::Value> reads, std::string& output);

  KubectlGet get_;
  std::set<std::string> notes_;  // `apply` reads several times, but prints each note once.
};

// Whether --old, --live or --from-cluster is given. Throws UsageError for several of them.
[[nodiscard]] bool has_old_state(const Arguments& arguments);

// The operands, and what one of these options stands for.
[[nodiscard]] Failure read_both_inputs(const Arguments& arguments, const Request& request, Inputs& old, Inputs& now, pvg::OldState& state);

}  // namespace cli
