#include "resources/zookeeper_image.h"

#include <gtest/gtest.h>

#include <utility>

namespace pvg {
namespace {

TEST(ZookeeperImage, IsKnownByNameAndTag) {
  for (const auto& [repository, tag] : {std::pair("zookeeper", "3.9.6"),
                                        {"zookeeper", "3.9"},
                                        {"zookeeper", "latest"},
                                        {"docker.io/library/zookeeper", ""},
                                        {"mirror.example.com:5000/apache/zookeeper", "3.8.7-jre-17"},
                                        {"zookeeper", "3.9.6@sha256:0123"}}) {
    EXPECT_TRUE(is_official_zookeeper(repository, tag)) << repository << ":" << tag;
  }
  for (const auto& [repository, tag] : {std::pair("pravega/zookeeper", "0.2.15"),
                                        {"mirror.example.com/pravega/zookeeper", "3.9.6"},
                                        {"mirror.example.com/zookeeper", "0.2.15"},
                                        {"mirror.example.com/zookeeper", "latest"},
                                        {"ghcr.io/example/zookeeper", "3.8.4-0.2.15-example"},
                                        {"example/my-zookeeper", "3.9.6"}}) {
    EXPECT_FALSE(is_official_zookeeper(repository, tag)) << repository << ":" << tag;
  }
}

TEST(ZookeeperImage, VersionIsStatedOrShownByTheTag) {
  EXPECT_EQ(zookeeper_version("3.9.6", "build-42"), "3.9.6");
  EXPECT_EQ(zookeeper_version("3.8.4", "0.2.15"), "3.8.4");
  for (const auto& [tag, version] : {std::pair("3.9.6@sha256:0123", "3.9.6"),
                                     {"3.9-jre-17", "3.9"},
                                     {"3.8.4-0.2.15-example", "3.8.4"},
                                     {"0.2.15", "3.7.1"},
                                     {"0.2.15-example", ""},
                                     {"2026.1.1", ""},
                                     {"3.", ""},
                                     {"latest", ""}}) {
    EXPECT_EQ(zookeeper_version("", tag), version) << tag;
  }
  EXPECT_TRUE(is_zookeeper_below("3.8", "3.8.5"));
  EXPECT_FALSE(is_zookeeper_below("3.8.5", "3.8.5"));
  EXPECT_FALSE(is_zookeeper_below("", "3.8.5"));
}

}  // namespace
}  // namespace pvg
