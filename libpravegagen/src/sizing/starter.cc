#include "sizing/starter.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <utility>

#include "resources/bookkeeper_cluster.h"
#include "resources/bookkeeper_image.h"
#include "resources/pravega_cluster.h"
#include "resources/zookeeper_image.h"
#include "schema/value_text.h"
#include "text/kubernetes_names.h"

namespace pvg {

namespace {

// The file is the head and one of the two tails. Each $word is replaced with its value from the tables below, which can be empty.
constexpr std::string_view kStarterHead = R"(# $about
$marks To describe a field, run "pravegagen explain KIND.spec.FIELD".
# To deploy it and wait until it is ready:
#
#   pravegagen render FILE | kubectl apply --server-side -f -
#   pravegagen status --wait=15m -f FILE

# RenderConfig describes the target Kubernetes cluster. The pravegagen command and the operator read it.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen$namespace}
spec:
$platform  ipFamilies: [IPv4]   # The servers do not support IPv6.
$issuer$policies---
# $zookeeper_role
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: $zookeeper_name$namespace}
spec:
  image: {repository: $zookeeper_image, tag: $zookeeper_version}
  replicas: $members
  pod: {resources: {requests: {cpu: $member_cpu, memory: $member_memory}, limits: {memory: $member_memory}}}
)";

constexpr std::string_view kStarterZookeeper =
    R"(  persistence:   # Each volume uses the default StorageClass unless you set its storageClassName.
    spec: {resources: {requests: {storage: $member_volume}}}
    # A separate volume for the transaction log reduces write latency. It is hard to add or remove after the first start.
    $log_volume
  config:
    maxClientCnxns: 60   # The connection limit for each client IP address on each member.
    fourLetterWords: []   # Commands to allow in addition to conf, cons, crst, envi, mntr, ruok, srvr and stat.
$zookeeper_clients)";

constexpr std::string_view kStarterPravega = R"(  persistence: {spec: {resources: {requests: {storage: $member_volume}}}}
---
# BookKeeper stores recent writes until Pravega has moved them to long-term storage.
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: $bookkeeper_name$namespace}
spec:
  image: {imageSpec: {repository: $bookkeeper_image, pullPolicy: IfNotPresent}}
  version: $bookkeeper_version   # The image tag.
  replicas: $bookies
$racks  resources: {requests: {cpu: $bookie_cpu, memory: $bookie_memory}, limits: {memory: $bookie_memory}}
$bookie_java$bookie_metrics  storage:   # Each volume uses the default StorageClass unless you set its storageClassName.
    journalVolumeClaimTemplate: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $journal}}}
    ledgerVolumeClaimTemplate: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $ledgers}}}
    indexVolumeClaimTemplate: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $index}}}
---
# Controllers manage streams. Segment stores serve reads and writes.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: $pravega_name$namespace}
spec:
  version: $version   # The image tag.
$security  pravega:
    image: {repository: $pravega_image}
$architecture    controllerReplicas: $controllers
    controllerResources: {requests: {cpu: $controller_cpu, memory: $controller_memory}, limits: {memory: $controller_memory}}
    segmentStoreReplicas: $stores
    segmentStoreResources: {requests: {cpu: $store_cpu, memory: $store_memory}, limits: {memory: $store_memory}}
$store_java$pravega_metrics    options:
      # The number of segment containers, which are distributed across the segment stores. It cannot change after the first start.
      # Segment stores beyond this number are idle, so set it to at least the largest number of segment stores that you expect.
      pravegaservice.container.count: "$containers"
      controller.container.count: "$containers"
      controller.retention.bucket.count: "$buckets"   # Four per controller. It cannot change after the first start.
      # A ledger is spread across ensemble.size bookies. Each entry is written to write.quorum.size of them,
      # and the write is acknowledged when ack.quorum.size bookies have stored it. With a smaller ack quorum,
      # the entries for one slow bookie can exhaust the memory of the segment stores.
$copies_note      bookkeeper.ensemble.size: "$copies"
      bookkeeper.write.quorum.size: "$copies"
      bookkeeper.ack.quorum.size: "$copies"
    # Long-term storage contains the stream data. Pravega does not migrate the data if you change this location later.
    longtermStorage:
$storage)";

struct SizeRow {
  std::string_view word;
  std::array<std::string_view, 3> values;  // for each of kSizes
};

constexpr std::array<std::string_view, 3> kSizes = {"laptop", "small", "production"};
constexpr std::string_view kShared = R"(
          accessModes: [ReadWriteMany]   # Every segment store mounts this volume.
          # FILL IN: a StorageClass that supports ReadWriteMany (NFS, CephFS, a cloud file share), unless the default StorageClass does.
          # storageClassName: shared
)";

constexpr std::string_view kStarterPolicies =
    R"(  networkPolicy:   # Your network plugin must enforce NetworkPolicies. Otherwise, any pod can read and delete the data.
    enabled: true
$pravega_clients    metrics:   # Only these pods can connect to the metrics ports.
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
      podSelector: {matchLabels: {app.kubernetes.io/name: prometheus}}
)";

constexpr std::string_view kStarterPravegaClients = R"(    clients:   # Only these pods can connect to Pravega.
    - podSelector: {}   # All pods in the same namespace.
    # - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: my-application}}
)";

constexpr std::string_view kStarterDefaultClients =
    "  # Pravega admits only the pods of its own namespace. To admit others, list all clients in networkPolicy.clients.\n";

constexpr std::string_view kStarterZookeeperClients = R"(  networkPolicyPeers:   # Only these pods can connect to ZooKeeper.
  - podSelector: {}   # All pods in the same namespace.
  # - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: my-application}}
)";

constexpr std::string_view kStarterAmd64 =
    R"(    # This image runs only on amd64 nodes. Remove both node selectors if you use one that is built for other nodes.
    controllerPodTemplate: {spec: {nodeSelector: {kubernetes.io/arch: amd64}}}
    segmentStorePodTemplate: {spec: {nodeSelector: {kubernetes.io/arch: amd64}}}
)";

constexpr std::string_view kStarterWithoutLogin =
    R"(  # Each client that the NetworkPolicies admit can read and delete all streams. The production file declares users and enables TLS.
  # To use your own password file and certificates instead, see the manual's pages on authentication and TLS, and uncomment these lines.
  # authentication: {enabled: true, passwordAuthSecret: users, controllerTokenSecret: servers, segmentStoreTokenSecret: servers}
  # tls: {static: {controllerSecret: controller-tls, segmentStoreSecret: segment-store-tls}}
)";

constexpr std::string_view kStarterIssuer =
    R"($default_namespace  certManager:   # Requires cert-manager. Clients trust the key ca.crt of the Secret $prefix_name-controller-tls.
    # issuerRef: {name: my-ca, kind: ClusterIssuer}   # Your own private CA. By default, a CA is generated.
    keyStorePassword: {secretName: $prefix_name-servers, key: keyStorePassword}
)";

constexpr std::string_view kStarterSecurity =
    R"yaml(  # Create these two Secrets. cert-manager creates the TLS Secrets.
  #   kubectl create secret generic $prefix_name-servers$in_namespace --from-literal=password="$(openssl rand -hex 16)" \
  #     --from-literal=keyStorePassword="$(openssl rand -hex 16)" \
  #     --from-literal=delegationToken.signingKey.basis="$(openssl rand -hex 32)"
  #   kubectl create secret generic $prefix_name-orders$in_namespace --from-literal=password="$(openssl rand -hex 16)"
  tls: {static: {controllerSecret: $prefix_name-controller-tls, segmentStoreSecret: $prefix_name-segment-store-tls}}
  authentication:
    enabled: true
    controllerTokenSecret: $prefix_name-servers
    segmentStoreTokenSecret: $prefix_name-servers
    serverUser: servers
    users:   # Rename the example team "orders", and add a user and a scope for each other team.
    - {name: servers, passwordSecret: $prefix_name-servers, admin: true}
    - {name: orders, passwordSecret: $prefix_name-orders, write: [orders]}
  scopes:
  - name: orders
    streams:
    - {name: events}   # Without a retention, a stream keeps its events indefinitely.
)yaml";

constexpr SizeRow kSizeRows[] = {
    {"about",
     {"Pravega for a laptop: one pod per component and no replication. Losing the machine loses data.",
      "A small Pravega deployment that tolerates the failure of one $failure.",
      "A production Pravega deployment that tolerates the failure of one $failure. Measure your load and adjust the sizes."}},
    {"about_zookeeper",
     {"ZooKeeper for a laptop: one member and no replication. Losing the machine loses data.",
      "A small ZooKeeper ensemble that tolerates the failure of one $failure.",
      "A production ZooKeeper ensemble that tolerates the failure of one $failure. Measure your load and adjust the sizes."}},
    {"log_volume", {"# $log_claim", "# $log_claim", "$log_claim"}},
    {"members", {"1", "3", "3"}},
    {"member_cpu", {"50m", "100m", "250m"}},
    {"member_memory", {"512Mi", "1Gi", "2Gi"}},
    {"member_volume", {"1Gi", "10Gi", "20Gi"}},
    {"bookies", {"1", "3", "4"}},
    {"bookie_cpu", {"100m", "500m", "1"}},
    {"bookie_memory", {"896Mi", "2Gi", "4Gi"}},
    // By itself a quarter of the limit is heap, too little of so small a one for a bookie's tables of what is not on disk yet.
    {"bookie_java", {"  jvmOptions: {memoryOpts: [-Xmx384m, \"-XX:MaxDirectMemorySize=256m\"]}\n", "", ""}},
    {"bookie_metrics", {"", "", "  metrics: {provider: prometheus}   # Enabling metrics later restarts the pods.\n"}},
    {"pravega_metrics", {"", "", "    metrics: {provider: prometheus}\n"}},
    {"journal", {"4Gi", "20Gi", "50Gi"}},
    {"ledgers", {"4Gi", "50Gi", "200Gi"}},
    // A bookie creates up to 65,792 index directories and never deletes them. An ext4 volume of 1Gi has only 65,536 inodes.
    {"index", {"2Gi", "5Gi", "20Gi"}},
    {"controllers", {"1", "2", "2"}},
    {"controller_cpu", {"100m", "250m", "500m"}},
    {"controller_memory", {"768Mi", "1Gi", "2Gi"}},
    {"stores", {"1", "2", "4"}},
    {"store_cpu", {"200m", "500m", "1"}},
    {"store_memory", {"2304Mi", "3Gi", "8Gi"}},
    {"store_java", {"    segmentStoreJVMOptions: [-Xmx512m, \"-XX:MaxDirectMemorySize=896m\"]\n", "", ""}},
    {"containers", {"1", "8", "16"}},
    {"buckets", {"4", "8", "8"}},
    {"copies", {"1", "2", "3"}},
    {"long_term", {"10Gi", "100Gi", "1Ti"}},
    {"long_term_protection",
     {"        deletionProtection: false   # Deleting the manifests or the namespace deletes all streams. Remove this line to keep them.\n",
      "", ""}},
    {"long_term_access",
     {"\n          accessModes: [ReadWriteOnce]   # ReadWriteOnce is enough for a single segment store.\n", kShared, kShared}},
    {"platform",
     {"  nodes: 1   # The Kubernetes cluster has one node, so replication would not protect the data.\n",
      "  nodes: 3   # The number of nodes that can run these pods.$sharing\n"
      "  assert: {survives: {nodes: 1, writes: true}}   # Rendering fails if the deployment cannot tolerate this failure.\n",
      "  assert: {survives: {nodes: 1, writes: true}}   # Rendering fails if the deployment cannot tolerate this failure.\n"}},
    {"architecture", {"", kStarterAmd64, kStarterAmd64}},  // A laptop can emulate amd64.
    {"racks", {"", "", ""}},
    {"copies_note", {"", "", ""}},
    {"policies", {"$pravega_clients", kStarterPolicies, kStarterPolicies}},
    {"pravega_clients", {kStarterDefaultClients, kStarterPravegaClients, kStarterPravegaClients}},
    {"zookeeper_clients", {"", kStarterZookeeperClients, kStarterZookeeperClients}},
    {"issuer", {"", "", kStarterIssuer}},
    {"security", {"", kStarterWithoutLogin, kStarterSecurity}},
};

struct Storage {
  std::string_view name;
  std::string_view text;
};

constexpr std::array kStorages = {
    Storage{"claim", R"(      filesystem:
        persistentVolumeClaimTemplate:$long_term_access          resources: {requests: {storage: $long_term}}
$long_term_protection)"},
    Storage{"nfs", R"(      filesystem:
        nfs: {server: nfs.example.com, path: /exports/pravega, size: $long_term}   # FILL IN: an NFS export that UID 1000 can write to.
)"},
    Storage{"s3", R"(      # FILL IN: an existing bucket, its region, and a Secret with access keys for the bucket. To create the Secret:
      #   kubectl create secret generic s3$in_namespace --from-literal=ACCESS_KEY_ID=… --from-literal=SECRET_KEY=…
      # For an S3-compatible service other than Amazon S3, also set endpoint, for example to https://objects.example.com.
      $prefix_note
      s3: {bucket: example-streams, prefix: $prefix, region: $region, credentialsSecret: s3}
)"},
    Storage{
        "azure",
        R"(      # FILL IN: an existing container, the endpoint of its storage account, and a Secret with the account's connection string.
      # To create the Secret:
      #   kubectl create secret generic azure$in_namespace --from-literal=CONNECTION_STRING=…
      $prefix_note
      azure: {container: streams, prefix: $prefix, endpoint: "https://example.blob.core.windows.net", credentialsSecret: azure}
)"},
    Storage{
        "gcp",
        R"(      # FILL IN: an existing bucket, and a Secret with the values from a Google service account key file. To create the Secret:
      #   kubectl create secret generic gcp$in_namespace --from-literal=ACCOUNT_TYPE=service_account --from-literal=PROJECT_ID=… \
      #     --from-literal=PRIVATE_KEY_ID=… --from-literal=PRIVATE_KEY=… --from-literal=CLIENT_EMAIL=… --from-literal=CLIENT_ID=…
      $prefix_note
      gcp: {bucket: example-streams, prefix: $prefix, credentialsSecret: gcp}
)"},
    Storage{"hdfs", R"(      # FILL IN: the address of the NameNode, and an existing directory for this cluster.
      hdfs: {uri: "hdfs://namenode.example.com:8020/", root: /pravega, replicationFactor: 3}
)"},
};

// What the words stand for.
class Words {
 public:
  void set(std::string_view word, std::string_view value) { words_.set(word, value); }

  // The text with its words replaced, and those in what they stand for.
  [[nodiscard]] std::string filled(std::string_view text) const {
    constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz_";
    std::string out;
    while (true) {
      const std::size_t at = text.find('$');
      out += text.substr(0, at);
      if (at == std::string_view::npos) return out;
      const std::size_t end = std::min(text.find_first_not_of(kLetters, at + 1), text.size());
      out += end == at + 1 ? "$" : filled(words_.at(text.substr(at + 1, end - at - 1)));
      text.remove_prefix(end);
    }
  }

 private:
  TextMap words_;
};

std::string_view default_of(const Field& row) {
  return row.facts.hardened_default.empty() ? row.facts.operator_default : row.facts.hardened_default;
}

Words words_of(std::size_t size, std::string_view storage) {
  Words words;
  for (const SizeRow& row : kSizeRows) words.set(row.word, row.values[size]);
  words.set("storage", storage);
  words.set("region", "eu-central-1");
  words.set("prefix_note", "# Give each cluster its own prefix, also if you deploy this file to several namespaces.");
  words.set("prefix", "pravega/");
  words.set("failure", "node");
  words.set("sharing", " Different components share nodes.");
  words.set("zookeeper_role", "ZooKeeper stores the metadata of BookKeeper and Pravega.");
  words.set("in_namespace", "");
  const bool is_complete = words.filled(storage).find("FILL IN") == std::string::npos;
  words.set("marks",
            is_complete ? "# This file requires a default StorageClass." : "# Complete the settings marked FILL IN before you deploy.");
  words.set("version", default_of(row<&PravegaClusterSpec::version>()));
  words.set("pravega_image", default_of(row<&PravegaImage::repository>()));
  words.set("bookkeeper_image", kApacheBookkeeper);
  words.set("bookkeeper_version", kMaintainedBookkeeper);
  words.set("zookeeper_image", kOfficialZookeeper);
  words.set("zookeeper_version", kMaintainedZookeeper);
  return words;
}

constexpr std::string_view kStarterTwoCopies =
    "      # With three zones, each entry has two copies instead of three, so losing the volumes of two bookies can lose data.\n"
    "      # With three copies, writes might not resume while a zone is down. That needs a fourth zone.\n";

// The recovery of a ledger replaces a lost bookie with one from its own zone, or from a zone that the ledger does not use.
void spread(const std::vector<std::string_view>& zones, std::size_t bookies_in_each, Words& words) {
  std::string list;
  for (const std::string_view zone : zones) list.append(list.empty() ? "[\"" : ", \"").append(zone).append("\"");
  list += "]";
  words.set("platform",
            "  zones: " + list +
                "   # The values of the node label topology.kubernetes.io/zone.\n"
                "  minDomains: 3   # A ZooKeeper member waits for a node in a third zone instead of sharing a zone.\n"
                "  assert: {survives: {zones: 1, writes: true}}   # Rendering fails if the deployment cannot tolerate this failure.\n");
  words.set("racks", "  rackAwareness: {zones: " + list + "}   # The replicas of an entry are stored in different zones.\n");
  words.set("bookies", std::to_string(zones.size() * bookies_in_each));
  // The name of an AWS zone is that of its region and one letter.
  const std::string_view region = zones.front().substr(0, zones.front().size() - 1);
  if (std::ranges::count(region, '-') >= 2 && region.back() >= '1' && region.back() <= '9') words.set("region", yaml_string(region));
  if (zones.size() == 3 && words.filled("$copies") == "3") {
    words.set("copies", "2");
    words.set("copies_note", kStarterTwoCopies);
  }
  words.set("failure", "zone");
}

void refuse(std::string message, std::string hint, Diagnostics& diagnostics) {
  diagnostics.add({Code::unknown_question, Severity::error, {}, {}, std::move(message), std::move(hint), {}, false});
}

void check_zones(const StarterChoice& choice, Diagnostics& diagnostics) {
  constexpr std::size_t kLeast = 3;
  std::vector<std::string_view> zones = choice.zones;
  for (const std::string_view zone : zones) {
    if (zone.empty()) return refuse("a zone name is empty", "separate the names with single commas, for example a,b,c", diagnostics);
    if (const auto problem = label_value_problem(zone)) return refuse("the zone name " + quoted(zone) + " " + *problem, "", diagnostics);
  }
  std::sort(zones.begin(), zones.end());
  if (const auto repeated = std::adjacent_find(zones.begin(), zones.end()); repeated != zones.end()) {
    return refuse("zone " + quoted(*repeated) + " is listed twice", "list each zone once", diagnostics);
  }
  if (choice.size == kSizes.front()) {
    return refuse("the laptop size runs on one node and cannot use zones", "choose the size small or production, or omit the zones",
                  diagnostics);
  }
  if (zones.size() >= kLeast) return;
  refuse("at least three zones are required to tolerate the failure of one zone", "list three or more zones, or omit the zones",
         diagnostics);
}

void check_starter_names(const StarterChoice& choice, Diagnostics& diagnostics) {
  // The name of a StatefulSet has at most 52 characters, and the generated names add a component and a zone.
  constexpr std::size_t kLongestName = 20;
  if (!choice.name.empty() && (dns_label_problem(choice.name) || choice.name.front() < 'a' || choice.name.size() > kLongestName)) {
    refuse(quoted(choice.name) + " is not a valid name",
           "use at most 20 lowercase letters, digits and inner hyphens, starting with a letter", diagnostics);
  }
  if (const auto problem = choice.namespace_.empty() ? std::nullopt : dns_label_problem(choice.namespace_)) {
    refuse("the namespace " + quoted(choice.namespace_) + " " + *problem, "use lowercase letters, digits and inner hyphens", diagnostics);
  }
}

void set_starter_names(const StarterChoice& choice, Words& words) {
  words.set("namespace", choice.namespace_.empty() ? "" : ", namespace: " + yaml_string(choice.namespace_));
  // With a slash after the namespace, this prefix could be inside the default prefix of another cluster.
  const std::string name(choice.name.empty() ? "pravega" : choice.name);
  words.set("prefix_name", name);
  constexpr std::string_view kDefaultNamespace =
      "  namespace: default   # The certificates contain the namespace. Change it here and in the commands below.\n";
  words.set("default_namespace", choice.namespace_.empty() ? kDefaultNamespace : "");
  // The commands must not depend on kubectl's current namespace if the manifests do not.
  const std::string_view fixed = choice.namespace_.empty() && choice.size == kSizes.back() ? "default" : choice.namespace_;
  words.set("in_namespace", fixed.empty() ? "" : " -n " + std::string(fixed));
  words.set("prefix", (choice.namespace_.empty() ? name : std::string(choice.namespace_) + "." + name) + "/");
  for (const std::string part : {"zookeeper", "bookkeeper", "pravega"}) {
    const bool is_main = part == "pravega" || part == choice.only;
    words.set(part + "_name", choice.name.empty() ? part : yaml_string(std::string(choice.name) + (is_main ? "" : "-" + part)));
  }
}

}  // namespace

std::string starter(const StarterChoice& choice, Diagnostics& diagnostics) {
  const auto size = std::find(kSizes.begin(), kSizes.end(), choice.size);
  const std::string_view storage_name = choice.storage.empty() ? kStorages.front().name : choice.storage;
  const auto storage = std::find_if(kStorages.begin(), kStorages.end(), [&](const Storage& one) { return one.name == storage_name; });
  if (size == kSizes.end()) refuse("unknown size " + quoted(choice.size), "use laptop, small or production", diagnostics);
  if (storage == kStorages.end()) {
    refuse("unknown storage type " + quoted(choice.storage), "use claim, nfs, s3, azure, gcp or hdfs", diagnostics);
  }
  if (!choice.only.empty() && choice.only != "zookeeper") {
    refuse(quoted(choice.only) + " is not a component that can run on its own", "use zookeeper", diagnostics);
  } else if (!choice.only.empty() && !choice.storage.empty()) {
    refuse("a standalone ZooKeeper ensemble has no long-term storage", "omit the storage type", diagnostics);
  }
  if (!choice.zones.empty()) check_zones(choice, diagnostics);
  check_starter_names(choice, diagnostics);
  if (diagnostics.has_errors()) return {};
  const auto index = static_cast<std::size_t>(size - kSizes.begin());
  Words words = words_of(index, choice.only.empty() ? storage->text : "");
  set_starter_names(choice, words);
  if (!choice.zones.empty()) spread(choice.zones, index, words);
  if (choice.only.empty()) return words.filled(kStarterHead) + words.filled(kStarterPravega);
  words.set("about", "$about_zookeeper");
  words.set("sharing", "");
  words.set("pravega_clients", "");
  words.set("issuer", "");
  words.set("zookeeper_role",
            "Clients in the same namespace connect to " + std::string(choice.name.empty() ? "zookeeper" : choice.name) + "-client:2181.");
  words.set("log_claim", "dataLogVolumeClaimTemplate: {resources: {requests: {storage: $member_volume}}}");
  return words.filled(kStarterHead) + words.filled(kStarterZookeeper);
}

}  // namespace pvg
