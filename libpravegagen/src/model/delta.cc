#include "model/delta.h"

#include <algorithm>

#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kTried = "tested on a Kubernetes control plane";
constexpr std::string_view kProcesses = "tested with running servers";
constexpr std::string_view kImages = "based on the images' start scripts";
constexpr std::string_view kApi = "based on Kubernetes API rules";
constexpr std::string_view kReports = "based on public reports from users of the operators";

constexpr DeltaRow kRows[] = {
    {"D01", "*", "metadata/labels|spec/template/metadata/labels", "adds the recommended app.kubernetes.io/* labels, but never to selectors",
     "tools use these labels to group related objects, and selectors are immutable", kApi, "0.1"},
    {"D02", "StatefulSet|Deployment|Service|PodDisruptionBudget", "spec/selector", "does not add custom labels to selectors",
     "the selector of a StatefulSet or Deployment is immutable, so the API server would reject an apply that changes a custom label",
     kReports, "0.1"},
    {"D03", "*", "metadata/namespace", "omits metadata.namespace if no namespace is set",
     "you can then choose the namespace when you apply the manifests", kApi, "0.1"},
    {"D04", "StatefulSet|Deployment", "spec/template/metadata/annotations|metadata/annotations",
     "annotates pods with a checksum of their configuration instead of the version, and with the scratch volumes that Cluster Autoscaler "
     "may discard",
     "a changed option must restart the pods that use it, a changed replica count must restart none, and scratch volumes must not prevent "
     "the removal of a node",
     kTried, "0.1"},
    {"D05", "StatefulSet|Deployment", "spec/template/spec/enableServiceLinks",
     "disables the environment variables that Kubernetes injects for Services",
     "a Service named bookie would set BOOKIE_PORT, which the BookKeeper image reads as a setting", kImages, "0.1"},
    {"D06", "StatefulSet|Deployment", "spec/template/spec/serviceAccountName|spec/template/spec/automountServiceAccountToken",
     "gives each component its own ServiceAccount by default, and mounts the token only in pods that call the Kubernetes API",
     "RBAC permissions granted to one component must not apply to the others", kApi, "0.1"},
    {"D07", "ServiceAccount|Role|RoleBinding|ClusterRole|ClusterRoleBinding", "+|-",
     "creates ServiceAccounts unless you reference existing ones, and lets segment stores with external access read their own Services and "
     "pods",
     "a segment store with external access exits at startup without these RBAC permissions", kReports, "0.1"},
    {"D08", "StatefulSet|Deployment", "spec/template/spec/securityContext|spec/template/spec/containers/*/securityContext",
     "by default runs containers as user 1000, without privileges and with the RuntimeDefault seccomp profile",
     "the pods must meet the restricted Pod Security Standard", kTried, "0.1"},
    {"D09", "StatefulSet|Deployment", "spec/template/spec/affinity",
     "defaults to required pod anti-affinity for bookies and ZooKeeper members, and to topology spread constraints instead of "
     "anti-affinity for segment stores",
     "the failure of one node must not remove two replicas of the same data", kTried, "0.1"},
    {"D10", "StatefulSet|Deployment", "spec/template/spec/topologySpreadConstraints",
     "adds topology spread constraints that distribute pods across zones, and segment stores and controllers also across nodes",
     "the failure of one zone must not remove all replicas, and with only preferred anti-affinity the segment stores can all be scheduled "
     "on the node that a new PVC is bound to",
     kTried, "0.1"},
    {"D11", "StatefulSet|Deployment",
     "spec/template/spec/containers/*/livenessProbe|spec/template/spec/containers/*/readinessProbe|spec/template/spec/containers/*/"
     "startupProbe",
     "uses probes that check the server's response, gives every server a startup probe that allows 15 minutes, and kills a server 5 "
     "seconds after its liveness probe has failed",
     "pravega-operator's health probes succeed even when the server reports that it is not ready, and a slow start must not fail the "
     "liveness probe",
     kProcesses, "0.1"},
    {"D12", "StatefulSet|Deployment", "spec/template/spec/containers/*/lifecycle|spec/template/spec/terminationGracePeriodSeconds",
     "adds preStop hooks that send SIGTERM to the server, or to the command that its start script is waiting for, and a grace period for "
     "shutdown",
     "the start scripts of pravega/bookkeeper and pravega/zookeeper do not forward signals, so their servers would be killed instead of "
     "shutting down cleanly",
     kProcesses, "0.1"},
    {"D13", "StatefulSet|Deployment",
     "spec/template/spec/containers/*/image|spec/template/spec/containers/*/imagePullPolicy|spec/template/spec/initContainers/*/image|spec/"
     "template/spec/initContainers/*/imagePullPolicy",
     "defaults to newer image versions than the operators, and to imagePullPolicy: IfNotPresent",
     "a registry outage must not prevent a pod from restarting", kApi, "0.1"},
    {"D14", "StatefulSet|Deployment", "spec/template/spec/containers/*/resources",
     "defaults to a memory limit that fits the JVM heap and direct memory, and to a memory request that equals the limit",
     "the operators' default limits for bookies and segment stores are too low for the default memory settings of these servers, and a pod "
     "that uses more memory than it requests can be evicted",
     kImages, "0.1"},
    {"D15", "StatefulSet|Deployment", "spec/template/spec/containers/*/env|spec/template/spec/containers/*/envFrom",
     "sets environment variables for the ZooKeeper heap size, the bookie's home directory, and the JVM argument file that contains secrets",
     "the memory settings (D14, D33) and the handling of secrets (D26) depend on them", kImages, "0.1"},
    {"D16", "StatefulSet|Deployment",
     "spec/template/spec/volumes|spec/template/spec/containers/*/volumeMounts|spec/template/spec/initContainers|spec/template/spec/"
     "containers/*/workingDir",
     "mounts the logging configuration, emptyDir volumes for logs and for files that the entrypoints edit, and by default one volume per "
     "bookie directory; uses ZooKeeper's data directory as its working directory",
     "servers that do not run as root need writable directories for these files, and two directories on one volume do not act as two disks",
     kTried, "0.1"},
    {"D17", "StatefulSet|Deployment",
     "spec/template/spec/containers/*/ports|spec/template/spec/containers/*/args|spec/template/spec/containers/*/name|spec/template/spec/"
     "containers/*/command",
     "declares additional named container ports, such as the bookies' HTTP port", "HTTP probes and PodMonitors refer to ports by name",
     kApi, "0.1"},
    {"D18", "StatefulSet", "spec/volumeClaimTemplates",
     "by default creates one volumeClaimTemplate per ledger and journal directory, with apiVersion and kind, and without labels that can "
     "change",
     "each directory then has its own disk space, and Argo CD does not report a permanent difference", kReports, "0.1"},
    {"D19", "StatefulSet", "spec/persistentVolumeClaimRetentionPolicy",
     "explicitly retains the PVCs of bookies and ZooKeeper members when their StatefulSet is scaled down or deleted",
     "scaling to zero must not lose data, especially the stream metadata in ZooKeeper", kTried, "0.1"},
    {"D20", "StatefulSet", "spec/updateStrategy|spec/podManagementPolicy",
     "uses the RollingUpdate strategy for all StatefulSets, and Parallel pod management with a partition of 0 for bookies and segment "
     "stores",
     "no operator is present to restart the pods of an OnDelete StatefulSet, and with Parallel a broken revision does not block the next "
     "rollout, except on Kubernetes 1.35.0 to 1.35.3, where you must delete the broken pod; without the partition, Kubernetes 1.37 can "
     "delete one pod indefinitely",
     kTried, "0.1"},
    {"D21", "StatefulSet", "spec/serviceName", "sets the serviceName of the segment stores' StatefulSet to their headless Service",
     "pravega-operator sets it to a Service that does not exist", kReports, "0.1"},
    {"D22", "StatefulSet|Deployment", "spec/replicas", "defaults to two controllers, three segment stores and four bookies",
     "one bookie failure stops all writes if the number of bookies equals the ledger ensemble size", kProcesses, "0.1"},
    {"D23", "Deployment", "spec/strategy|spec/progressDeadlineSeconds|spec/revisionHistoryLimit",
     "starts a new controller before stopping an old one unless they have required anti-affinity, allows 30 minutes for a rollout, and "
     "keeps three old revisions",
     "a controller becomes ready only when the segment stores are serving, and a rollback needs the old revisions", kTried, "0.1"},
    {"D24", "PodDisruptionBudget", "spec/maxUnavailable|spec/unhealthyPodEvictionPolicy",
     "allows one pod to be evicted at a time by default, and never zero; unhealthy controllers and segment stores, which store no data, "
     "can always be evicted",
     "maxUnavailable: 0 blocks node drains indefinitely, and AlwaysAllow would let three unready ZooKeeper members be evicted at once",
     kTried, "0.1"},
    {"D25", "ConfigMap",
     "data/PRAVEGA_CLUSTER_NAME|data/BK_httpServerEnabled|data/BK_httpServerPort|data/BK_lostBookieRecoveryDelay|data/"
     "BK_useHostNameAsBookieID",
     "sets PRAVEGA_CLUSTER_NAME for the bookies, enables the HTTP server that their readiness probe uses, and configures a new cluster to "
     "wait 10 minutes before it re-replicates the ledgers of a lost bookie",
     "segment stores cannot find bookies that register under a different ZooKeeper path, and a node drain must not trigger re-replication",
     kProcesses, "0.1"},
    {"D26", "ConfigMap|Secret", "+",
     "configures the controllers and segment stores not to log their settings, and moves option values that it recognizes as secrets to a "
     "Secret",
     "the servers otherwise log every setting, including values from Secrets", kProcesses, "0.1"},
    {"D27", "Service", "spec/ports|spec/publishNotReadyAddresses|spec/type|spec/externalTrafficPolicy|metadata/annotations",
     "uses named target ports, publishes bookies and segment stores before they are ready, and keeps the controller's Service internal",
     "a bookie resolves its own name before it is ready, a segment store serves its containers before then, and clients inside the cluster "
     "need no load balancer",
     kTried, "0.1"},
    {"D28", "Service", "+|-", "creates a second controller Service for external access",
     "enabling external access then does not change the Service that in-cluster clients use", kApi, "0.1"},
    {"D29", "Job", "+", "adds a Job that stores the ensemble size in ZooKeeper, where members read it before they stop",
     "a member that is removed by scaling down leaves the ensemble only if this size is current, and no operator is present to update it",
     kProcesses, "0.1"},
    {"D30", "PersistentVolumeClaim|PersistentVolume", "+",
     "creates the PVC for file system long-term storage unless you reference an existing one",
     "the segment stores stay Pending indefinitely without this PVC", kTried, "0.1"},
    {"D31", "StatefulSet", "spec/template/metadata/generateName", "omits generateName from the pod template",
     "the field has no effect in a pod template", kApi, "0.1"},
    {"D32", "StatefulSet|Deployment", "spec/template/spec/imagePullSecrets|spec/template/spec/priorityClassName",
     "adds the image pull secrets and priority classes of the RenderConfig to the pods of each component",
     "a private registry mirror requires credentials, and the servers may need priority over other pods", kReports, "0.1"},
    {"D33", "ConfigMap", "data/JAVA_OPTS|data/BOOKIE_MEM_OPTS|data/BOOKIE_GC_OPTS|data/BOOKIE_GC_LOGGING_OPTS|data/BOOKIE_EXTRA_OPTS",
     "by default derives the heap, direct memory and segment store cache sizes from the container's memory limit",
     "the operators do not derive these sizes, and the servers' own defaults can exceed the limit", kImages, "0.1"},
    {"D34", "ConfigMap",
     "data/TOKEN_SIGNING_KEY|data/TLS_ENABLED|data/log.level|data/CONTROLLER_URL|data/WAIT_FOR|data/AUTHORIZATION_ENABLED|data/"
     "K8_EXTERNAL_ACCESS|data/ZK_URL",
     "omits the publicly known token signing key, uses addresses that resolve in any cluster domain, by default lists the ZooKeeper "
     "members instead of their Service, and sets the log level in the logging configuration instead of an environment variable",
     "a published signing key lets anyone forge tokens, and a server that knows only the Service can reconnect to a silent member",
     kReports, "0.1"},
    {"D35", "ConfigMap", "data/pre-stop.sh|data/env.sh|data/ready.sh|data/zookeeperStart.sh|data/logback.xml|data/logback-quiet.xml",
     "uses its own ZooKeeper stop script, which knows the ensemble size, and detects the members' DNS domain at run time; with the "
     "official ZooKeeper image, it also provides the start script and the probes",
     "the stop script of the operator's image does not stop the server if a znode is missing; kubectl, Kustomize and Helm can move objects "
     "to another namespace; and the official image has no scripts for resizing an ensemble",
     kProcesses, "0.1"},
    {"D36", "ConfigMap",
     "data/BK_journalSubPath|data/BK_ledgerSubPath|data/BK_indexSubPath|data/BK_hostPathVolumeMounts|data/BK_emptyDirVolumeMounts|data/"
     "BK_configMapVolumeMounts",
     "does not pass options that only configure volume mounts to the bookie", "BookKeeper does not recognize these options", kImages,
     "0.1"},
    {"D37", "ConfigMap", "data/HDFS_REPLICATION", "passes the configured HDFS replication factor to the segment stores",
     "the operator ignores the configured value", kReports, "0.1"},
    {"D38", "PodMonitor|PrometheusRule|ConfigMap", "+", "generates PodMonitors, alerts and a dashboard if the RenderConfig enables them",
     "some alert thresholds depend on the replicas, quorum sizes and limits in the custom resources", kReports, "0.1"},
    {"D39", "ConfigMap", "data/HADOOP_USER_NAME",
     "accesses HDFS as the user root, regardless of the pod's user, unless segmentStoreEnvVars sets HADOOP_USER_NAME",
     "the pods no longer run as root, but must still own the files that they wrote as root", kImages, "0.1"},
    {"D40", "ConfigMap", "data/AWS_ACCESS_KEY_ID|data/AWS_SECRET_ACCESS_KEY",
     "reads the credential variables of custom long-term storage, recognized by their names, from a Secret",
     "ConfigMaps are not confidential", kImages, "0.1"},
    {"D41", "StatefulSet", "spec/minReadySeconds",
     "makes a rollout wait after each restarted ZooKeeper member or bookie becomes ready, and after each segment store with a custom "
     "readiness probe; except for ZooKeeper, this requires Kubernetes 1.34 or later",
     "a server is ready before its clients have reconnected and before it has taken over its share of the work", kApi, "0.1"},
    {"D42", "ConfigMap",
     "data/BK_journalMaxSizeMB|data/BK_journalMaxBackups|data/BK_logSizeLimit|data/BK_gcWaitTime|data/BK_minorCompactionInterval|data/"
     "BK_majorCompactionInterval|data/BK_compactionRateByEntries|data/BK_diskCheckInterval|data/BK_isForceGCAllowWhenNoSpace",
     "derives the sizes of journal files, entry logs and ledgers from the bookies' volumes, and frees their space within seconds",
     "with BookKeeper's defaults, sustained writes fill a 10Gi journal volume and stop the bookie", kProcesses, "0.1"},
    {"D43", "StatefulSet", "spec/template/spec/containers/*/command",
     "frees a full journal volume before a bookie starts, and stops a bookie whose data is unknown to ZooKeeper",
     "a bookie cannot start on a full journal volume, and it deletes the ledgers that ZooKeeper does not list", kProcesses, "0.1"},
    {"D44", "StatefulSet", "spec/template/spec/containers/*/lifecycle",
     "moves the segment containers of a segment store to the other ones before it stops, and replaces a silent bookie after 10 seconds",
     "otherwise, each restart of a segment store and each silent bookie stalls a client with default retries for a minute", kProcesses,
     "0.1"},
    {"D45", "Deployment", "spec/template/spec/tolerations", "evicts controllers from a failed node after 20 seconds instead of 5 minutes",
     "segment containers do not move while no controller runs", kApi, "0.1"},
    {"D46", "StatefulSet|Deployment", "spec/template/spec/affinity/nodeAffinity", "prefers amd64 nodes for the `pravega/*` images",
     "these images are built only for amd64, so they fail on the other nodes of a cluster with both architectures", kApi, "0.1"},
    {"D47", "ConfigMap", "data/JAVA_OPTS",
     "turns off the joining of chunks for S3, and limits the chunk sizes for Azure and the uploads to Google Cloud Storage",
     "S3 rejects the copy that joins small transactions, an Azure blob accepts at most 50,000 appends, and each upload to Google needs 30 "
     "MiB of heap",
     kProcesses, "0.1"},
    {"D48", "Deployment|ConfigMap", "+|data/BK_autoRecoveryDaemonEnabled|data/SEPARATE_AUTORECOVERY",
     "runs AutoRecovery in its own Deployment, and not at all for a single bookie",
     "inside the bookies, it stops all of them when ZooKeeper has no quorum or one ledger is damaged", kProcesses, "0.1"},
    {"D49", "ConfigMap", "data/ZK_RETRY_SLEEP_MS",
     "limits the pause between a Pravega server's ZooKeeper retries to 10 seconds, and refreshes the controllers' health every second",
     "by default, they can pause for 155 seconds after the quorum returns, and a controller reports its readiness up to 10 seconds late",
     kProcesses, "0.1"},
    {"D50", "StatefulSet|Deployment|ConfigMap", "+|spec/template/spec/containers/*/env",
     "starts a controller or segment store only if its settings and long-term storage match the cluster's identity in ZooKeeper",
     "with another container count, an empty volume or the storage of another cluster, Pravega starts and then loses data", kProcesses,
     "0.3"},
    {"D51", "NetworkPolicy", "+",
     "admits only the servers of the input to ZooKeeper and the bookies, and only its own namespace to Pravega without authentication",
     "these servers do not authenticate their clients, so any pod could read and delete the data", kApi, "0.3"},
};

bool matches(std::string_view pattern, std::string_view field) {
  const std::vector<std::string_view> wanted = split(pattern, '/');
  const std::vector<std::string_view> given = split(field, '/');
  return wanted.size() <= given.size() &&
         std::equal(wanted.begin(), wanted.end(), given.begin(), [](std::string_view w, std::string_view g) { return w == "*" || w == g; });
}

}  // namespace

std::span<const DeltaRow> delta_table() { return kRows; }

bool covers(const DeltaRow& row, std::string_view kind, std::string_view field) {
  const std::vector<std::string_view> kinds = split(row.objects, '|');
  const bool of_kind = row.objects == "*" || std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
  const std::vector<std::string_view> patterns = split(row.fields, '|');
  return of_kind && std::any_of(patterns.begin(), patterns.end(), [&](std::string_view p) { return matches(p, field); });
}

}  // namespace pvg
