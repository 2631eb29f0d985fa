#include "model/scripts.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <string>

namespace pvg::scripts {
namespace {

struct Ran {
  int status;
  std::string output;
};

Ran run(const std::string& script) {
  Ran ran{};
  FILE* const shell = popen(script.c_str(), "r");
  std::array<char, 256> part{};
  while (std::fgets(part.data(), part.size(), shell) != nullptr) ran.output += part.data();
  ran.status = pclose(shell);
  return ran;
}

// The script with these arguments, and with a resolver that knows two bookies and a segment store.
Ran racks_of(const std::string& hosts) {
  constexpr std::string_view kResolver = R"(
exec 2>&1
getent() {
    case $2 in
    10.0.0.7) echo "$2       bk-bookie-a-0.bk-bookie-headless.streams.svc.cluster.local" ;;
    fd00::7) echo "$2         bk-bookie-a-1-12.bk-bookie-headless.streams.svc.cluster.local bk-bookie-a-1-12" ;;
    10.0.0.8) echo "$2       pv-pravega-segmentstore-0.pv-pravega-segmentstore-headless.streams.svc.cluster.local" ;;
    10.0.0.9) echo "$2       $2" ;;
    *) return 2 ;;
    esac
}
)";
  return run(std::string(kResolver) + "set -- " + hosts + "\n" + topology());
}

TEST(Topology, places_bookies_by_address_and_by_name) {
  const Ran ran = racks_of("10.0.0.7 fd00::7 bk-bookie-a-3 bk-bookie-a-1-0.bk-bookie-headless.streams.svc.cluster.local");
  EXPECT_EQ(ran.output, "/a\n/a-1\n/a\n/a-1\n");
  EXPECT_EQ(ran.status, 0);
}

TEST(Topology, places_the_bookies_of_any_zone_and_cluster) {
  EXPECT_EQ(racks_of("bk-bookie-new-0 other-bookie-a-2 bookie-bookie-a-0").output, "/new\n/a\n/a\n");
}

// BookKeeper would keep a made-up rack until its JVM ends.
TEST(Topology, fails_for_whom_it_cannot_place) {
  for (const std::string host : {"10.0.0.8", "10.0.0.9", "10.0.0.10", "bk-bookie-0", "bk-bookie-headless"}) {
    const Ran ran = racks_of(host);
    EXPECT_EQ(ran.output, host + " is not a known bookie\n");
    EXPECT_NE(ran.status, 0) << host;
  }
}

// So BookKeeper tries it before it begins.
TEST(Topology, succeeds_without_hosts) {
  const Ran ran = racks_of("");
  EXPECT_EQ(ran.output, "");
  EXPECT_EQ(ran.status, 0);
}

}  // namespace
}  // namespace pvg::scripts
