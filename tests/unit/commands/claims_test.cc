#include "effective/claims.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "commands/commands.h"

namespace pvg {
namespace {

std::vector<std::string> claims(const std::string& spec, ClaimKind kind, const std::string& config = "") {
  const std::string text = "apiVersion: pravega.pravega.io/v1beta1\nkind: PravegaCluster\nmetadata: {name: p, namespace: s}\nspec:\n" +
                           spec + "\n---\napiVersion: pravegagen.io/v1alpha1\nkind: RenderConfig\nspec: {" + config + "}\n";
  CompileOptions options;
  options.claims = true;
  const CompileResult result = render({{"input.yaml", text}}, options, OutputFormat::yaml);
  for (const Diagnostic& problem : result.diagnostics.all()) {
    EXPECT_NE(problem.severity, Severity::error) << problem.path.text() << ": " << problem.message << "\n" << text;
  }
  std::vector<std::string> out;
  for (const Claim& claim : result.claims) {
    if (claim.kind == kind) out.push_back(claim.what);
  }
  return out;
}

std::string with_storage(const std::string& storage) {
  return "  zookeeperUri: zk-client:2181\n  bookkeeperUri: bk-bookie-headless:3181\n  pravega: {longtermStorage: {" + storage + "}}";
}

std::string storage(const std::string& storage, const std::string& config = "") {
  const std::vector<std::string> all = claims(with_storage(storage), ClaimKind::storage, config);
  return all.size() == 1 ? all.front() : std::to_string(all.size()) + " claims";
}

TEST(Claims, EachStorageHasOnlyItsNormalForm) {
  EXPECT_EQ(storage("s3: {bucket: b, prefix: x, region: r, credentialsSecret: c}"), "s3://b/x/");
  // The cluster's name is the default prefix.
  EXPECT_EQ(storage("s3: {bucket: b, endpoint: 'https://s3.eu-west-1.amazonaws.com', region: r, credentialsSecret: c}"), "s3://b/p/");
  EXPECT_EQ(storage("ecs: {configUri: 'http://h:9020?identity=me&secretKey=hidden&namespace=n', bucket: b, prefix: x, "
                    "credentials: c}",
                    "lint: {waivers: [{check: PVG1532, reason: the key must stay out of the claim}]}"),
            "s3://b/x/ at h.s:9020 namespace=n");
  EXPECT_EQ(storage("hdfs: {uri: 'hdfs://h:8020/', root: /r/, replicationFactor: 3}"), "hdfs://h.s/r");
  EXPECT_EQ(storage("filesystem: {nfs: {server: h, path: /e//f/, size: 1Gi}}"), "h:/e/f");
}

TEST(Claims, StorageBehindAServiceAlsoHasAKeyForUnnamedKubernetesClusters) {
  EXPECT_EQ(claims(with_storage("s3: {bucket: b, prefix: x, endpoint: 'https://H.s.svc:443/', region: r, credentialsSecret: c}"),
                   ClaimKind::storage),
            (std::vector<std::string>{"s3://b/x/ at h.s behind a Service", "s3://b/x/ at h.s"}));
}

TEST(Claims, AClaimOfItsOwnIsNoOneElses) {
  EXPECT_EQ(storage("filesystem: {persistentVolumeClaimTemplate: {resources: {requests: {storage: 1Gi}}}}"), "0 claims");
}

std::vector<std::string> metadata(const std::string& uri) {
  return claims("  zookeeperUri: '" + uri + "'\n  bookkeeperUri: bk-bookie-headless:3181\n" +
                    "  pravega: {longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: c}}}}",
                ClaimKind::metadata);
}

TEST(Claims, AnEnsembleUnderAnyOfItsNames) {
  const std::vector<std::string> wanted = {"/pravega/p in the ZooKeeper ensemble zk-client.s"};
  EXPECT_EQ(metadata("zk-client:2181"), wanted);
  EXPECT_EQ(metadata("zk-client.s:2181"), wanted);
  EXPECT_EQ(metadata("zk-client.s.svc:2181"), wanted);
  EXPECT_EQ(metadata("zk-client.s.svc.cluster.local:2181"), wanted);
  EXPECT_EQ(metadata("b.example.com:2181,10.0.0.1:2181"), (std::vector<std::string>{"/pravega/p in the ZooKeeper ensemble 10.0.0.1",
                                                                                    "/pravega/p in the ZooKeeper ensemble b.example.com"}));
  EXPECT_EQ(metadata("zk-0.zk-headless.s:2181"), wanted);
}

TEST(Claims, AddressesOutside) {
  const std::vector<std::string> all =
      claims(with_storage("filesystem: {persistentVolumeClaim: {claimName: c}}") +
                 "\n  externalAccess: {enabled: true, type: LoadBalancer, domainName: example.com}\n  trustedNetwork: true",
             ClaimKind::address, "networkPolicy: {enabled: false}");
  EXPECT_GT(all.size(), 1U);
  EXPECT_TRUE(std::all_of(all.begin(), all.end(), [](const std::string& what) { return what.ends_with("example.com"); })) << all.front();
}

// Fleet records store these keys. If one changes, the records that earlier releases wrote need a migration.
TEST(Claims, StoredKeysNeverChange) {
  const std::string spec = with_storage("filesystem: {persistentVolumeClaim: {claimName: c}}") +
                           "\n  externalAccess: {enabled: true, type: LoadBalancer, domainName: example.com}\n  trustedNetwork: true";
  const auto first = [&](ClaimKind kind) {
    return std::string(claim_kind_text(kind)) + "\t" + claims(spec, kind, "kubernetesCluster: eu, networkPolicy: {enabled: false}").at(0);
  };
  EXPECT_EQ(first(ClaimKind::name), "name\tPravegaCluster s/p of the Kubernetes cluster eu");
  EXPECT_EQ(first(ClaimKind::storage), "storage\tPersistentVolumeClaim s/c of the Kubernetes cluster eu");
  EXPECT_EQ(first(ClaimKind::metadata), "metadata\t/pravega/p in the ZooKeeper ensemble zk-client.s of the Kubernetes cluster eu");
  EXPECT_EQ(first(ClaimKind::address), "address\tp-pravega-segment-store-0.example.com");
  EXPECT_EQ(storage("s3: {bucket: b, endpoint: 'https://h:9000', region: r, credentialsSecret: c}"), "s3://b/p/ at h.s:9000");
  EXPECT_EQ(storage("gcp: {bucket: b, credentialsSecret: c}"), "gs://b/p/");
  EXPECT_EQ(storage("azure: {container: b, endpoint: 'https://h', credentialsSecret: c}"), "azure://b/p/ at h.s");
}

TEST(Claims, OnlyWhenAsked) {
  const CompileResult result =
      render({{"zk.yaml", "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: z}\n"}}, CompileOptions(),
             OutputFormat::yaml);
  EXPECT_FALSE(result.output.empty());
  EXPECT_TRUE(result.claims.empty());
}

}  // namespace
}  // namespace pvg
