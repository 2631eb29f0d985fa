// Finds what two programs of a fleet have both taken for themselves. Of each claim only a number is kept, so that ten
// thousand programs need little memory; the words are read again from the records of those that collide.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "fleet/fleet_programs.h"
#include "fleet/fleet_record.h"

namespace cli {

// The place of each claim has the path of its file, as the input names it.
[[nodiscard]] std::vector<RecordedClaim> recorded_claims(const pravegagen::Result& result);

class FleetClaims {
 public:
  explicit FleetClaims(std::size_t programs) : of_program_(programs) {}

  // In place of those that the program had. Programs may be set from several threads, each by one.
  void set(std::size_t program, const std::vector<RecordedClaim>& claims);

  struct Collision {
    std::size_t first = 0;
    std::size_t second = 0;
    std::string message;
    // Deployments in different Kubernetes clusters can have the same node ports without saying so, so that conflict is a warning.
    bool is_error = true;
  };
  using ClaimsOf = std::function<std::vector<RecordedClaim>(std::size_t program)>;
  // Returns one collision for each pair of source locations.
  [[nodiscard]] std::vector<Collision> collisions(const ClaimsOf& claims_of, const std::vector<FleetProgram>& programs,
                                                  bool is_strict) const;

 private:
  std::vector<std::vector<std::uint64_t>> of_program_;
};

}  // namespace cli
