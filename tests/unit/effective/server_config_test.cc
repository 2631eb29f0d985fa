#include "effective/server_config.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "../program/program_test_support.h"
#include "commands/compile.h"
#include "graph/write_node.h"

namespace pvg::effective {
namespace {

// A set of objects in which the effective configuration of a server can be looked up.
class FinalObjects {
 public:
  static FinalObjects parsed(const std::string& yaml) {
    std::vector<Document> documents;
    Diagnostics problems;
    read_documents({"objects.yaml", yaml}, 0, documents, problems);
    EXPECT_FALSE(problems.has_errors());
    FinalObjects out;
    for (const Document& document : documents) out.objects_.push_back(document.root);
    return out;
  }

  static FinalObjects rendered(const std::string& yaml, Mode mode = Mode::hardened) {
    CompileOptions options;
    options.mode = mode;
    options.runs = true;
    Diagnostics problems;
    const pvg::Run run = compile({{{"input.yaml", yaml}}, options, problems});
    EXPECT_FALSE(problems.has_errors()) << yaml;
    FinalObjects out;
    for (const Node& node : run.graph.nodes) out.objects_.push_back(tree_of(node));
    return out;
  }

  [[nodiscard]] ServerConfig server(Component component) const {
    const auto find = [&](std::string_view kind, std::string_view name) -> const Value* {
      for (const Value& object : objects_) {
        if (object.text_at("kind") == kind && at(object, "metadata").text_at("name") == name) return &object;
      }
      return nullptr;
    };
    for (const Value& object : objects_) {
      const std::optional<ServerConfig> config = server_config(object, "streams", find);
      if (config && config->component == component) return *config;
    }
    ADD_FAILURE() << "no such server";
    return {};
  }

 private:
  std::vector<Value> objects_;
};

std::string workload_with(const std::string& container) {
  return "kind: StatefulSet\nspec: {template: {spec: {containers: [{" + container + "}]}}}\n";
}

TEST(EffectiveConfig, EnvironmentFollowsTheKubelet) {
  const FinalObjects objects = FinalObjects::parsed(
      workload_with(
          "name: bookie, envFrom: [{configMapRef: {name: a}}, {configMapRef: {name: absent}}, {secretRef: {name: s}, prefix: P_}],"
          "env: [{name: A, value: '$(A)+$(LATER)+$$(A)'}, {name: LATER, value: x},"
          "{name: HIDDEN, valueFrom: {secretKeyRef: {name: other, key: k}}}, {name: MIXED, value: 'a$(HIDDEN)b'},"
          "{name: OPTIONAL, valueFrom: {configMapKeyRef: {name: a, key: none, optional: true}}}]") +
      "---\n{kind: ConfigMap, metadata: {name: a}, data: {A: first}}\n---\n{kind: Secret, metadata: {name: s}, data: {KEY: dmFsdWU=}}\n");
  const ServerConfig server = objects.server(Component::bookie);
  EXPECT_EQ(server.variable("A")->value, "first+$(LATER)+$(A)");
  EXPECT_EQ(server.unread, std::vector<std::string>{"ConfigMap/absent"});
  EXPECT_EQ(server.variable("P_KEY")->value, "value");
  EXPECT_EQ(server.variable("P_KEY")->reference, "Secret/s[KEY]");
  EXPECT_TRUE(server.variable("P_KEY")->secret);
  EXPECT_FALSE(server.variable("MIXED")->known);
  EXPECT_EQ(server.variable("MIXED")->reference, "a$(Secret/other[k])b");
  EXPECT_EQ(server.variable("OPTIONAL"), nullptr);
}

TEST(EffectiveConfig, SegmentStorePropertiesFollowTheStartScript) {
  const FinalObjects objects = FinalObjects::parsed(workload_with(
      "name: pravega-segmentstore, image: 'pravega/pravega:0.13.0', env: [{name: DIR, value: /x}, {name: TIER2_STORAGE, value: HDFS},"
      "{name: PWD_, valueFrom: {secretKeyRef: {name: s, key: k}}}, {name: HDFS_ROOT, value: /script}, {name: HDFS_URL, value: 'h:1'},"
      "{name: JAVA_OPTS, value: \"-Dpravegaservice.containerCount=8 -Dpravegaservice.container.count=2 -Dhdfs.root=/option "
      "-Dtmp='a b'${DIR} -Dbookkeeper.bkPass=$(PWD_) -Xmx1g\"},"
      "{name: PRAVEGA_SEGMENTSTORE_OPTS, value: '-Dhdfs.connect.uri=last:2 -Xmx2g'}]"));
  const ServerConfig server = objects.server(Component::segment_store);
  EXPECT_EQ(server.text("pravegaservice.container.count"), "8");
  EXPECT_EQ(server.text("hdfs.root"), "/script");
  EXPECT_EQ(server.text("tmp"), "a b/x");
  EXPECT_EQ(server.storage.type, "HDFS");
  EXPECT_EQ(server.storage.location.at(0).value, "last:2");
  EXPECT_EQ(server.property("bookkeeper.connect.security.auth.pwd")->reference, "Secret/s[k]");
  EXPECT_EQ(server.memory.heap, std::int64_t{2} << 30);
  EXPECT_EQ(server.text("pravegaservice.storage.layout"), "CHUNKED_STORAGE");
}

TEST(EffectiveConfig, EnsembleHostsAreQualified) {
  const auto hosts = [](const std::string& address) {
    const FinalObjects objects = FinalObjects::parsed(workload_with("name: bookie, env: [{name: ZK_URL, value: '" + address + "'}]"));
    const Ensemble ensemble = objects.server(Component::bookie).ensemble;
    std::string out;
    for (const Address& host : ensemble.hosts) out += host.host + ":" + std::to_string(*host.port) + " ";
    return out + ensemble.chroot;
  };
  EXPECT_EQ(hosts("ZK-client"), "zk-client.streams:2181 ");
  EXPECT_EQ(hosts("zk-client.prod.svc.cluster.local.:2182/root"), "zk-client.prod:2182 /root");
  EXPECT_EQ(hosts("zk-1.zk-headless:2181;zk-0.zk-headless.streams.svc:2181"),
            "zk-0.zk-headless.streams:2181 zk-1.zk-headless.streams:2181 ");
  EXPECT_EQ(hosts("10.0.0.5:2181,zk.example.com:1"), "10.0.0.5:2181 zk.example.com:1 ");
}

TEST(EffectiveConfig, BothModesDescribeTheSameData) {
  const std::string input =
      test::zookeeper("  config: {additionalConfig: {dataLogDir: /data/log}}\n") + "---\n" +
      test::bookkeeper("  version: 0.13.0\n  zookeeperUri: zk-client:2181\n  options: {ledgerDirectories: '/bk/a,/bk/b'}\n") + "---\n" +
      test::pravega(
          "  version: 0.13.0\n  zookeeperUri: zk-client:2181\n  pravega:\n    options: {bookkeeper.connect.security.auth.pwd: it}\n"
          "    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: lts}}}\n");
  for (const Mode mode : {Mode::hardened, Mode::operators}) {
    const FinalObjects objects = FinalObjects::rendered(input, mode);
    const ServerConfig zookeeper = objects.server(Component::zookeeper);
    EXPECT_EQ(zookeeper.client_port, 2181);
    EXPECT_EQ(zookeeper.text("tickTime"), "2000");
    EXPECT_EQ(zookeeper.directories.at(1).volume.kind, Volume::Kind::claim_template);
    EXPECT_EQ(zookeeper.directories.at(1).volume.path, "log");
    const ServerConfig bookie = objects.server(Component::bookie);
    EXPECT_EQ(bookie.release, release_number(14, 1));
    EXPECT_EQ(bookie.headless_service, "bk-bookie-headless");
    EXPECT_EQ(bookie.directories.at(2).volume.path, mode == Mode::operators ? "ledger1" : "");
    const ServerConfig store = objects.server(Component::segment_store);
    EXPECT_EQ(store.ledger_path.value, "/pravega/pv/bookkeeper/ledgers");
    EXPECT_EQ(store.directories.at(0).volume.source, "lts");
    const Setting password = store.property_or_default("bookkeeper.connect.security.auth.pwd");
    EXPECT_EQ(password.value, "it");
    EXPECT_TRUE(password.secret);
    EXPECT_EQ(password.reference.empty(), mode == Mode::operators);
    EXPECT_EQ(objects.server(Component::controller).ensemble.hosts.at(0).host, "zk-client.streams");
  }
}

TEST(EffectiveConfig, TlsAndSecretsOfAHardenedStack) {
  const FinalObjects objects = FinalObjects::rendered(
      test::zookeeper("  tls: {secretName: z}\n  image: {tag: 0.2.15}\n") + "---\n" + test::bookkeeper("  replicas: 3\n") + "---\n" +
      test::pravega("  pravega: {longtermStorage: {ecs: {configUri: 'http://h:1?a=b&c=d', bucket: b, prefix: p, credentials: keys}}}\n"));
  const ServerConfig zookeeper = objects.server(Component::zookeeper);
  EXPECT_TRUE(zookeeper.tls);
  EXPECT_EQ(zookeeper.property("ssl.keyStore.password")->reference, "Secret/z[password]");
  EXPECT_TRUE(objects.server(Component::bookie).zookeeper_tls);
  EXPECT_FALSE(objects.server(Component::bookie).tls);
  const ServerConfig store = objects.server(Component::segment_store);
  EXPECT_TRUE(store.zookeeper_tls);
  EXPECT_FALSE(store.tls);
  EXPECT_EQ(store.storage.location.at(0).value, "http://h:1?a=b&c=d");
  EXPECT_FALSE(store.property("extendeds3.connect.config.uri")->known);
}

TEST(EffectiveConfig, ZooCfgIsAJavaPropertiesFile) {
  const FinalObjects objects = FinalObjects::parsed(
      "kind: StatefulSet\nspec: {template: {spec: {volumes: [{name: c, configMap: {name: zk}}], containers: [{name: zookeeper,\n"
      "  volumeMounts: [{name: c, mountPath: /conf/}], env: [{name: JVMFLAGS, value: '-Dzookeeper.forceSync=no -Dzookeeper.dataLogDir=/l\n"
      "  -Dzookeeper.snapCount=5 -Djute.maxbuffer=9'}]}]}}}\n---\nkind: ConfigMap\nmetadata: {name: zk}\ndata:\n  zoo.cfg: |\n"
      "    # dataDir=/comment\n    dataDir : /d\\u00e9\\\n      /x\n    snapCount 7\n    jute.maxbuffer=1\n");
  const ServerConfig server = objects.server(Component::zookeeper);
  EXPECT_EQ(server.text("dataLogDir"), "/d\xC3\xA9/x");
  EXPECT_EQ(server.text("snapCount"), "7");
  EXPECT_EQ(server.text("forceSync"), "no");
  EXPECT_EQ(server.text("jute.maxbuffer"), "9");
  EXPECT_EQ(server.directories.at(0).volume.kind, Volume::Kind::container);
}

}  // namespace
}  // namespace pvg::effective
