// Requirement R01: scaling both parts at once, as arithmetic.
#include "plan/scale_advice.h"

#include <gtest/gtest.h>

namespace pvg {
namespace {

survival::NamedStack stack_of(std::int32_t bookies) {
  survival::NamedStack out;
  out.name = "pv";
  out.bookkeeper = "bk";
  out.stack.ledgers = {3, 3, 2, 0};
  out.stack.bookies = survival::Pods{bookies, 1, {}};
  out.stack.segment_stores.count = 3;
  out.stack.controllers.count = 2;
  return out;
}

std::int64_t wanted(const ScaleAdvice& advice, std::string_view what) {
  for (const ScaleFigure& figure : advice.figures) {
    if (figure.what == what) return figure.wanted;
  }
  return -1;
}

TEST(ScaleTarget, IsANumberOfNodesOrARate) {
  EXPECT_EQ(parse_scale_target("9")->nodes, 9);
  EXPECT_EQ(parse_scale_target("600Mi/s")->bytes_per_second, std::int64_t{600} << 20);
  EXPECT_EQ(parse_scale_target("600 MiB/s")->bytes_per_second, std::int64_t{600} << 20);
  EXPECT_EQ(parse_scale_target("200MB/s")->bytes_per_second, 200'000'000);
  for (const char* text : {"200Mb/s", "200m/s", "200MB", "", "0", "-3", "many", "9Gi", "1.5", "/s", "0/s", "100001", "1Ei/s", "9 nodes"}) {
    EXPECT_FALSE(parse_scale_target(text)) << text;
  }
}

TEST(ScaleAdvice, ABookieOnEachNode) {
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 72, {9, 0}), "bookies"), 9);
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 72, {2, 0}), "bookies"), 2);
}

TEST(ScaleAdvice, ARateIsCopiedOntoTheJournals) {
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 200, {0, 1'000}), "bookies"), 4);  // an ensemble of 3 and one to spare
  // 1 GB/s x 3 copies / 100 MB/s, and one to spare.
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 200, {0, 1'000'000'000}), "bookies"), 31);
}

TEST(ScaleAdvice, ARateIsSustainedDuringTheAssertedFailure) {
  survival::NamedStack stack = stack_of(6);
  stack.stack.zones = 3;
  SurvivesConfig survives;
  survives.zones = 1;
  EXPECT_EQ(wanted(scale_advice(stack, 200, {0, 1'000'000'000}, {}, survives), "bookies"), 45);
  EXPECT_EQ(wanted(scale_advice(stack_of(9), 200, {0, 1'000}), "bookies"), 9);
}

TEST(ScaleAdvice, NoSegmentStoreWithoutAContainer) {
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 4, {9, 0}), "segment stores"), 4);
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 72, {9, 0}), "segment stores"), 9);
  EXPECT_EQ(wanted(scale_advice(stack_of(4), 72, {9, 0}), "controllers"), 3);
}

TEST(ScaleAdvice, TheEnsembleIsOdd) {
  for (std::int32_t nodes : {1, 4, 12, 13, 16, 20, 1000}) {
    const std::int64_t members = wanted(scale_advice(stack_of(4), 72, {nodes, 0}), "ZooKeeper members");
    EXPECT_EQ(members % 2, 1) << nodes;
    EXPECT_GE(members, nodes < 3 ? 1 : 3) << nodes;
    EXPECT_LE(members, 7) << nodes;
  }
}

}  // namespace
}  // namespace pvg
