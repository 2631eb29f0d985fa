#include "fleet/fleet_claims.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>

#include "catalog/secrets.h"

namespace cli {

namespace {

std::uint64_t number_of(const RecordedClaim& claim) { return std::hash<std::string>()(claim.kind + "\t" + claim.what); }

// `claim.what` is a stored key, so the message quotes it and does not make it part of a sentence.
std::string collision_message(const RecordedClaim& claim, const std::string& other_place) {
  const auto message = [&](const std::string& subject, const std::string& consequence, const std::string& hint) {
    return claim.place + ": error: the " + subject + " \"" + pvg::masked_message(claim.what) + "\" is also used at " + other_place +
           ", so " + consequence + "\n    hint: " + hint + "\n";
  };
  if (claim.kind == "name") {
    return message("name", "one cluster would replace the other",
                   "change `metadata.name` or `metadata.namespace`; if the deployments are for different Kubernetes clusters, set "
                   "`spec.kubernetesCluster` in the RenderConfig of each");
  }
  if (claim.kind == "storage") {
    return message("long-term storage location", "the clusters would overwrite each other's data",
                   "use a different bucket, prefix, path or PersistentVolumeClaim in `spec.pravega.longtermStorage`");
  }
  if (claim.kind == "metadata") {
    return message("metadata path", "the clusters would overwrite each other's metadata",
                   "change `metadata.name`, or set `spec.zookeeperUri` to a different ZooKeeper ensemble");
  }
  return message("external address", "clients could reach the wrong cluster",
                 "use a different domain name or load balancer IP address for each cluster");
}

std::optional<RecordedClaim> claim_with(std::uint64_t number, const std::vector<RecordedClaim>& claims) {
  for (const RecordedClaim& claim : claims) {
    if (number_of(claim) == number) return claim;
  }
  return std::nullopt;
}

}  // namespace

void FleetClaims::set(std::size_t program, const std::vector<RecordedClaim>& claims) {
  std::vector<std::uint64_t> numbers;
  numbers.reserve(claims.size());
  for (const RecordedClaim& claim : claims) numbers.push_back(number_of(claim));
  of_program_[program] = std::move(numbers);
}

std::vector<FleetClaims::Collision> FleetClaims::collisions(const ClaimsOf& claims_of) const {
  std::vector<std::pair<std::uint64_t, std::size_t>> all;
  for (std::size_t program = 0; program < of_program_.size(); ++program) {
    for (const std::uint64_t number : of_program_[program]) all.emplace_back(number, program);
  }
  std::sort(all.begin(), all.end());
  std::vector<Collision> out;
  std::size_t first = 0;  // of those with one number
  for (std::size_t i = 1; i < all.size(); ++i) {
    if (all[i].first != all[first].first) first = i;
    if (all[i].second == all[first].second) continue;  // rules about one program are the compiler's
    const auto one = claim_with(all[i].first, claims_of(all[first].second));
    const auto other = claim_with(all[i].first, claims_of(all[i].second));
    if (!one || !other || one->what != other->what) continue;
    out.push_back({all[first].second, all[i].second, collision_message(*other, one->place)});
  }
  std::sort(out.begin(), out.end(), [](const Collision& a, const Collision& b) {
    return std::tie(a.second, a.first, a.message) < std::tie(b.second, b.first, b.message);
  });
  return out;
}

}  // namespace cli
