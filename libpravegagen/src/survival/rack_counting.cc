#include "survival/rack_counting.h"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>

namespace pvg::survival {

namespace {

// The most members of one ensemble that a rack can have. Neighbours are in different racks; the last and the first are
// neighbours too when a write quorum is just two bookies.
std::int32_t most_of_a_rack(const LedgerModel& ledgers) {
  const std::int32_t required = required_racks(ledgers);
  const std::int32_t apart = ledgers.write_quorum == 2 && required == 2 ? ledgers.ensemble / 2 : (ledgers.ensemble + 1) / 2;
  if (required <= 2) return apart;
  return std::min(apart, ledgers.ensemble * (ledgers.write_quorum - required + 1) / ledgers.write_quorum);
}

// The ways to lose something of one rack: how much it counts against the loss, and how many bookies go.
struct Way {
  std::int32_t cost;
  std::int32_t lost;
};

// A loss that leaves at least `enough` bookies in the rack has no effect, so the number of ways does not grow with the rack.
std::vector<Way> ways(std::int32_t bookies, std::int32_t enough, RackLoss loss) {
  if (loss.whole) return {{0, 0}, {1, bookies}};
  std::vector<Way> out = {{0, 0}};
  for (std::int32_t lost = std::max(bookies - enough, 0) + 1; lost <= std::min(bookies, loss.count); ++lost) out.push_back({lost, lost});
  return out;
}

// The smallest loss with which the racks so far reach each sum.
using Costs = std::map<std::int32_t, std::int32_t>;

// All sums below `lowest` are treated alike.
void extend(const Costs& from, const Way& way, std::int32_t value, std::int32_t lowest, RackLoss loss, Costs& to) {
  for (const auto& [sum, spent] : from) {
    if (spent + way.cost > loss.count) continue;
    std::int32_t& slot = to.try_emplace(std::max(sum + value, lowest), spent + way.cost).first->second;
    slot = std::min(slot, spent + way.cost);
  }
}

// Returns the fewest bookies that a loss can leave, if at most `most` of each rack count. The worst loss of whole racks takes the largest
// ones. The worst loss of single bookies empties the smallest racks, because they have the fewest bookies that do not count.
std::int32_t least(const Racks& racks, RackLoss loss, std::int32_t most) {
  std::vector<std::int32_t> sizes = racks.bookies;
  std::ranges::sort(sizes);
  if (loss.whole) std::ranges::reverse(sizes);
  std::int32_t left = 0;
  std::int32_t to_lose = loss.count;
  for (const std::int32_t bookies : sizes) {
    const std::int32_t lost = loss.whole && to_lose > 0 ? bookies : std::min(bookies, to_lose);
    to_lose -= loss.whole ? std::min(to_lose, 1) : lost;
    left += std::min(bookies - lost, most);
  }
  return left;
}

}  // namespace

std::int32_t required_racks(const LedgerModel& ledgers) { return std::min(ledgers.write_quorum, ledgers.racks); }

std::int32_t racks_left(const Racks& racks, RackLoss loss) { return least(racks, loss, 1); }

std::int32_t ensemble_left(const Racks& racks, RackLoss loss) { return least(racks, loss, most_of_a_rack(racks.ledgers)); }

// For an ensemble with m members in a rack of n bookies of which l are lost: at worst l + m - n members find no other
// bookie in their rack, and each takes a rack that the ensemble is not in. The worst case over all m and l is found
// rack by rack.
std::int32_t irreplaceable(const Racks& racks, RackLoss loss) {
  const std::int32_t members = racks.ledgers.ensemble;
  if (members > std::accumulate(racks.bookies.begin(), racks.bookies.end(), 0)) return 0;
  const bool has_spare_rack_for_each_member = racks_left(racks, loss) >= 2 * members;
  if (has_spare_rack_for_each_member) return 0;
  const std::int32_t most = most_of_a_rack(racks.ledgers);
  std::vector<Costs> best(static_cast<std::size_t>(members) + 1);  // By the number of members in the racks so far.
  best[0][0] = 0;
  for (const std::int32_t n : racks.bookies) {
    std::vector<Costs> next(best.size());
    for (std::int32_t m = 0; m <= std::min({n, most, members}); ++m) {
      const auto placed = static_cast<std::size_t>(m);
      for (const Way& way : ways(n, std::max(m, 1), loss)) {
        const std::int32_t value = std::max(0, way.lost + m - n) - (m == 0 && way.lost < n ? 1 : 0);
        for (std::size_t i = 0; i + placed < best.size(); ++i) extend(best[i], way, value, -members, loss, next[i + placed]);
      }
    }
    best = std::move(next);
  }
  return best.back().empty() ? 0 : std::max(0, best.back().rbegin()->first);
}

std::int32_t copies_lost(const Racks& racks, RackLoss loss) {
  const std::int32_t write_quorum = racks.ledgers.write_quorum;
  if (!loss.whole) return std::min(loss.count, write_quorum);
  std::vector<std::int32_t> sizes = racks.bookies;
  for (std::int32_t& size : sizes) size = std::min(size, most_of_a_rack(racks.ledgers));
  std::sort(sizes.begin(), sizes.end(), std::greater<>());
  const auto taken = std::min(static_cast<std::size_t>(loss.count), sizes.size());
  const std::int32_t in_them = std::accumulate(sizes.begin(), sizes.begin() + static_cast<std::ptrdiff_t>(taken), 0);
  const std::int32_t elsewhere = std::max(0, required_racks(racks.ledgers) - loss.count);
  return std::min(in_them, write_quorum - elsewhere);
}

}  // namespace pvg::survival
