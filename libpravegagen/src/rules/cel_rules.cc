#include "rules/cel_rules.h"

// Pieces of expressions, joined by the compiler.
#define PVG_NUMBER "'^[+-]?[0-9]{1,18}$'"
// definitions/cel_relations.cc replaces TRUE_WORDS with the words that the kind's servers read as true.
#define PVG_TRUE(text) "(" text ").lowerAscii() in TRUE_WORDS"
#define PVG_TEXT(owner, field) "has(" owner ") && has(" owner "." field ") && " owner "." field " != ''"
#define PVG_OPTIONS "has(self.pravega) && has(self.pravega.options)"
#define PVG_OPTION(key) PVG_OPTIONS " && '" key "' in self.pravega.options"
// CEL cannot read JVM options or variables, so a rule that needs a property passes if the resource has any of them.
#define PVG_CONTROLLER_ROUTES \
  "has(self.pravega) && (has(self.pravega.controllerjvmOptions) || has(self.pravega.controllerEnvVars) || " \
  "has(self.pravega.controllerPodTemplate))"
#define PVG_STORE_VARIABLES(pravega) \
  "(has(" pravega ".segmentStoreContainerEnv) || has(" pravega ".segmentStoreEnvVars) || has(" pravega ".segmentStorePodTemplate))"
#define PVG_AUTHENTICATION "has(self.authentication) && has(self.authentication.enabled) && self.authentication.enabled"
#define PVG_EXTERNAL "has(self.externalAccess) && has(self.externalAccess.enabled) && self.externalAccess.enabled"
// The type of a component's external Services: its own, else that of all, else the default.
#define PVG_SERVICE_TYPE(own, otherwise) \
  "(" PVG_TEXT("self.pravega", own) " ? self.pravega." own \
                                    " : " PVG_TEXT("self.externalAccess", "type") " ? self.externalAccess.type : '" otherwise "')"
// An option under its former name, which wins, else under today's, else the default.
#define PVG_NAMED(options, today, former, otherwise) \
  "('" former "' in " options " ? " options "['" former "'] : '" today "' in " options " ? " options "['" today "'] : '" otherwise "')"

namespace pvg::cel {

namespace {

constexpr std::array kSupportedVersionRules = {
    CelRule{"", "!has(self.version) || !self.version.matches('^v?0+\\\\.0*[0-9]\\\\.[0-9]')",
            "pravegagen's hardened mode requires Pravega 0.10.0 or later: upgrade the cluster first"}};

constexpr std::array kSupportedBookieRules = {
    CelRule{"", "!has(self.version) || !self.version.matches('^v?0+\\\\.0*[0-6]\\\\.[0-9]')",
            "pravegagen's hardened mode requires pravega/bookkeeper 0.7.0 or later: upgrade the bookies first"},
    CelRule{"",
            "!has(self.image) || !has(self.image.imageSpec) || !has(self.image.imageSpec.repository) || "
            "!self.image.imageSpec.repository.endsWith('apache/bookkeeper') || (has(self.version) && "
            "self.version.matches('^(4\\\\.(1[7-9]|[2-9][0-9])|[5-9])\\\\.'))",
            "pravegagen's hardened mode requires apache/bookkeeper 4.17.2 or later: set version to the BookKeeper version"},
    CelRule{"",
            "!has(self.image) || !has(self.image.imageSpec) || !has(self.image.imageSpec.repository) || "
            "!self.image.imageSpec.repository.endsWith('apache/bookkeeper') || !has(self.version) || "
            "!(self.version in ['4.17.0', '4.17.1']) || (has(self.options) && 'ledgerStorageClass' in self.options) || "
            "has(self.envVars) || has(self.podTemplate)",
            "the bookies of apache/bookkeeper 4.17.0 and 4.17.1 do not start: set version to 4.17.2 or later"}};

#define PVG_VERSION_BELOW(minors) "has(self.version) && self.version.matches('^v?0+\\\\.0*(" minors ")\\\\.[0-9]')"
#define PVG_STORED(kind) "has(self.pravega) && has(self.pravega.longtermStorage) && has(self.pravega.longtermStorage." kind ")"

constexpr std::array kNewerFeatureRules = {
    CelRule{"", "!(" PVG_VERSION_BELOW("[0-9]|10") ") || !(" PVG_STORED("s3") ")",
            "pravega.longtermStorage.s3 requires Pravega 0.11 or later: upgrade first, or choose another storage type"},
    CelRule{"", "!(" PVG_VERSION_BELOW("[0-9]|1[0-2]") ") || !(" PVG_STORED("azure") ") && !(" PVG_STORED("gcp") ")",
            "pravega.longtermStorage.azure and gcp require Pravega 0.13 or later: upgrade first, or choose another storage type"},
    CelRule{
        "",
        "!(" PVG_VERSION_BELOW("[0-9]|10") ") || !has(self.pravega) || !has(self.pravega.metrics) || "
                                           "has(self.pravega.metrics.provider) && !(self.pravega.metrics.provider in ['', 'prometheus'])",
        "Prometheus metrics require Pravega 0.11 or later: upgrade first, or choose another pravega.metrics.provider"}};

constexpr std::array kPravegaSettingRules = {
    CelRule{"pravega.options",
            "['bookkeeper.ensemble.size', 'bookkeeper.write.quorum.size', 'bookkeeper.ack.quorum.size'].all(k, !(k in self) || "
            "self[k] == '' || self[k].trim().matches(" PVG_NUMBER "))",
            "bookkeeper.ensemble.size, bookkeeper.write.quorum.size and bookkeeper.ack.quorum.size must be integers"},
    CelRule{"",
            "!(" PVG_OPTION("pravegaservice.storage.layout") ") || "
                                                             "self.pravega.options['pravegaservice.storage.layout'] != 'ROLLING_STORAGE' "
                                                             "|| " PVG_VERSION_BELOW("[0-9]|1[0-2]") " && !(" PVG_STORED("s3") ")",
            "this Pravega version does not support ROLLING_STORAGE with this storage type: remove pravegaservice.storage.layout for a new "
            "cluster; "
            "a cluster that already has data in this layout cannot be upgraded beyond 0.12"},
    CelRule{"pravega",
            "has(self.metrics) || !has(self.options) || ['metrics.', 'controller.metrics.'].all(p, "
            "[p + 'enableStatistics' in self.options ? self.options[p + 'enableStatistics'] : p + 'statistics.enable' in "
            "self.options ? self.options[p + 'statistics.enable'] : 'false'].all(counts, !(" PVG_TRUE(
                "counts") ")) || "
                          "['prometheus.enable', 'influxDB.reporter.enable', 'enableInfluxDBReporter', 'statsD.reporter.enable', "
                          "'enableStatsDReporter'].exists(r, p + r in self.options && " PVG_TRUE("self.options[p + r]") "))",
            "metrics are enabled (metrics.statistics.enable or controller.metrics.statistics.enable) but no reporter is: also set "
            "metrics.prometheus.enable or controller.metrics.prometheus.enable to \"true\""}};

constexpr std::array kKnownSigningKeyRules = {
    CelRule{"",
            "!(" PVG_AUTHENTICATION ") || !(" PVG_OPTIONS ") || ['controller.security.auth.delegationToken.signingKey.basis', "
            "'controller.security.auth.token.signingKey.basis', 'controller.auth.tokenSigningKey', "
            "'autoScale.security.auth.token.signingKey.basis', 'autoScale.tokenSigningKey'].all(k, "
            "!(k in self.pravega.options) || self.pravega.options[k] != 'secret')",
            "the signing key \"secret\" is publicly known: remove the options that set it, and set authentication.controllerTokenSecret "
            "and segmentStoreTokenSecret to a Secret with a random key"}};

#define PVG_TLS_ON(secret, today, former) \
  "!(has(self.tls) && " PVG_TEXT("self.tls.static", secret) ") || !(" PVG_OPTIONS \
                                                            ") || " PVG_TRUE(PVG_NAMED("self.pravega.options", today, former, "true"))

#define PVG_HAS_CERTIFICATE(secret, today, former, file, former_file) \
  "!(" PVG_OPTIONS ") || !(" PVG_TRUE(PVG_NAMED( \
      "self.pravega.options", today, former, "false")) ") || '" file "' in self.pravega.options || '" former_file \
                                                       "' in self.pravega.options || (has(self.tls) && has(self.tls.static) && " PVG_TEXT( \
                                                           "self.tls.static", secret) ")"

constexpr std::array kPravegaTlsRules = {
    CelRule{"",
            PVG_HAS_CERTIFICATE("controllerSecret", "controller.security.tls.enable", "controller.auth.tlsEnabled",
                                "controller.security.tls.server.certificate.location", "controller.auth.tlsCertFile"),
            "TLS is enabled without a certificate, so the controllers would not start: set tls.static.controllerSecret"},
    CelRule{"",
            PVG_HAS_CERTIFICATE("segmentStoreSecret", "pravegaservice.security.tls.enable", "pravegaservice.enableTls",
                                "pravegaservice.security.tls.server.certificate.location", "pravegaservice.certFile"),
            "TLS is enabled without a certificate, so the segment stores would not start: set tls.static.segmentStoreSecret"},
    CelRule{"", PVG_TLS_ON("controllerSecret", "controller.security.tls.enable", "controller.auth.tlsEnabled"),
            "tls.static.controllerSecret is set, but the option controller.security.tls.enable disables TLS: remove one of them"},
    CelRule{"", PVG_TLS_ON("segmentStoreSecret", "pravegaservice.security.tls.enable", "pravegaservice.enableTls"),
            "tls.static.segmentStoreSecret is set, but the option pravegaservice.security.tls.enable disables TLS: remove one of them"},
    CelRule{
        "",
        "!(has(self.tls) && has(self.tls.static) && " PVG_TEXT("self.tls.static", "controllerSecret") ") || " PVG_TEXT(
            "self.tls.static",
            "segmentStoreSecret") " || " PVG_OPTION("controller.segmentstore.connect.channel.tls") " || " PVG_OPTION("controller.auth."
                                                                                                                     "segmentStoreTlsEnable"
                                                                                                                     "d") " ||"
                                                                                                                          " " PVG_CONTROLLER_ROUTES,
        "clients that use TLS for the controllers also use it for the segment stores: also set tls.static.segmentStoreSecret"},
};

#define PVG_SIGNING_KEY(secret, option) "!(" PVG_AUTHENTICATION ") || " PVG_TEXT("self.authentication", secret) " || " PVG_OPTION(option)

constexpr std::array kSigningKeyRules = {
    CelRule{"",
            PVG_SIGNING_KEY("controllerTokenSecret", "controller.security.auth.delegationToken.signingKey.basis") " || " PVG_OPTION(
                "controller.auth.tokenSigningKey") " || " PVG_CONTROLLER_ROUTES,
            "authentication requires a Secret with the token signing key: set authentication.controllerTokenSecret"},
    CelRule{"",
            PVG_SIGNING_KEY("segmentStoreTokenSecret", "autoScale.security.auth.token.signingKey.basis") " || " PVG_OPTION(
                "autoScale.tokenSigningKey") " || has(self.pravega) && " PVG_STORE_VARIABLES("self.pravega"),
            "authentication requires a Secret with the token signing key: set authentication.segmentStoreTokenSecret"},
};

constexpr std::array kStorageKindRules = {
    CelRule{"pravega.longtermStorage",
            "[has(self.filesystem), has(self.ecs), has(self.hdfs), has(self.custom), has(self.s3), has(self.azure), "
            "has(self.gcp)].filter(given, given).size() <= 1",
            "more than one storage type is set: keep one and remove the others"},
    CelRule{"pravega.longtermStorage.filesystem",
            "[has(self.persistentVolumeClaim), has(self.persistentVolumeClaimTemplate), has(self.nfs)].filter(given, "
            "given).size() <= 1",
            "more than one volume source is set: keep only one of persistentVolumeClaim, persistentVolumeClaimTemplate and nfs"},
};

constexpr std::array kExternalAccessRules = {
    CelRule{"",
            "!(" PVG_EXTERNAL ") || " PVG_SERVICE_TYPE("segmentStoreExtServiceType", "") " != 'NodePort' || !(" PVG_TEXT(
                "self.externalAccess", "domainName") ")",
            "a DNS name cannot be used with NodePort: remove externalAccess.domainName, or use LoadBalancer"},
    CelRule{"",
            "!(" PVG_EXTERNAL
            ") || " PVG_SERVICE_TYPE("segmentStoreExtServiceType",
                                     "") " != 'NodePort' || !has(self.pravega) || "
                                         "!has(self.pravega.segmentStoreSvcAnnotations) || !('external-dns.alpha.kubernetes.io/hostname' "
                                         "in self.pravega.segmentStoreSvcAnnotations)",
            "a DNS name cannot be used with NodePort: remove the external-dns hostname annotation from segmentStoreSvcAnnotations, or use "
            "LoadBalancer"}};

constexpr std::array kServiceTypeRules = {
    CelRule{"", "!(" PVG_EXTERNAL ") || " PVG_SERVICE_TYPE("segmentStoreExtServiceType", "LoadBalancer") " in ['LoadBalancer', 'NodePort']",
            "the segment store Service type must be LoadBalancer or NodePort"},
    CelRule{"",
            "!(" PVG_EXTERNAL
            ") || " PVG_SERVICE_TYPE("controllerExtServiceType", "LoadBalancer") " in ['LoadBalancer', 'NodePort', 'ClusterIP']",
            "the controller Service type must be LoadBalancer, NodePort or ClusterIP"},
};

constexpr std::array kListenerPortRules = {
    CelRule{"pravega.options",
            "!('pravegaservice.service.listener.port' in self) || self['pravegaservice.service.listener.port'].matches("
            "'^[+]?0*([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$')",
            "pravegaservice.service.listener.port must be an integer from 1 to 65535"}};

constexpr std::array kPluginHandlerRules = {
    CelRule{"pravega.authImplementations", "!has(self.authHandlers) || self.authHandlers.size() > 0",
            "authHandlers must contain at least one handler: add one, or remove authImplementations"}};

#define PVG_PROVIDER(at, impossible, others) \
  CelRule{at, "!has(self.provider) || !(self.provider in [" impossible "])", \
          "this component cannot send metrics to this provider: set provider to prometheus"}, \
      CelRule{at, "!has(self.provider) || !(self.provider in [" others "]) || has(self.host) && self.host != ''", \
              "host is required with this provider"}

constexpr std::array kPravegaMetricsRules = {PVG_PROVIDER("pravega.metrics", "'graphite'", "'statsd', 'influxdb'")};
constexpr std::array kBookieMetricsRules = {PVG_PROVIDER("metrics", "'statsd', 'influxdb'", "'graphite'")};

constexpr std::array kAbsolutePathRules = {
    CelRule{"options",
            "['journalDirectories', 'ledgerDirectories', 'indexDirectories'].all(k, !(k in self) || "
            "self[k].matches('^/[^,]*(,/[^,]*)*$'))",
            "each path in journalDirectories, ledgerDirectories and indexDirectories must start with /, with no space after a comma"}};

constexpr std::array kIndexDirectoryRules = {CelRule{"options", "!('indexDirectories' in self) || self['indexDirectories'] == '/bk/index'",
                                                     "the bookie index cannot be moved from /bk/index: remove indexDirectories"}};

constexpr std::array kRackRules = {
    CelRule{"rackAwareness", "self.zones.size() >= 2",
            "rack awareness requires at least two zones: list more zones, or remove rackAwareness"},
    CelRule{"", "!has(self.rackAwareness) || (has(self.replicas) ? self.replicas : 4) >= self.rackAwareness.zones.size()",
            "each zone needs at least one bookie: increase replicas, or list fewer zones"},
};

#define PVG_TICKS(field) \
  CelRule{"config", "!has(self." field ") || self." field " != 0", field " must not be 0: remove it to use the default"}

constexpr std::array kTickRules = {PVG_TICKS("initLimit"), PVG_TICKS("tickTime"), PVG_TICKS("syncLimit")};

#define PVG_LIVENESS(probes) \
  CelRule{probes ".livenessProbe", "!has(self.successThreshold) || self.successThreshold <= 1", \
          "successThreshold must be 1 for a liveness probe"}

constexpr std::array kPravegaLivenessRules = {PVG_LIVENESS("pravega.controllerProbes"), PVG_LIVENESS("pravega.segmentStoreProbes")};
constexpr std::array kBookieLivenessRules = {PVG_LIVENESS("probes")};

#define PVG_CLAIM_MODES(claim) \
  CelRule{"storage." claim "VolumeClaimTemplate", "!has(self.accessModes) || self.accessModes.size() > 0", \
          "a PersistentVolumeClaim requires at least one access mode: set accessModes to [ReadWriteOnce]"}

constexpr std::array kClaimModesRules = {PVG_CLAIM_MODES("ledger"), PVG_CLAIM_MODES("journal"), PVG_CLAIM_MODES("index")};

#define PVG_ONE_VOLUME(owner, claim, replicas) \
  CelRule { \
    "", \
        "(has(self.replicas) ? self.replicas : " replicas ") < 2 || !has(self." owner ") || !has(self." owner "." claim \
        ") || " \
        "!has(self." owner "." claim ".volumeName)", \
        "only one pod can bind to a named volume: remove volumeName from " claim \
  }

constexpr std::array kStoragePlaceRules = {
    CelRule{
        "pravega",
        "!has(self.longtermStorage) || !has(self.longtermStorage.s3) || (has(self.longtermStorage.s3.credentialsSecret) && "
        "self.longtermStorage.s3.credentialsSecret != '') || (has(self.longtermStorage.s3.role) && self.longtermStorage.s3.role != '') || "
        "(has(self.options) && 's3.connect.config.access.key' in self.options) || " PVG_STORE_VARIABLES("self"),
        "S3 storage requires credentials: set credentialsSecret or role"},
    CelRule{"pravega.longtermStorage.ecs", "has(self.configUri) && self.configUri != '' && has(self.bucket) && self.bucket != ''",
            "ECS storage requires both configUri and bucket"},
    CelRule{"pravega.longtermStorage.filesystem.nfs", "!has(self.path) || self.path == '' || self.path.startsWith('/')",
            "the NFS export path must start with \"/\""},
};

constexpr std::array kOneBookieVolumeRules = {PVG_ONE_VOLUME("storage", "ledgerVolumeClaimTemplate", "4"),
                                              PVG_ONE_VOLUME("storage", "journalVolumeClaimTemplate", "4"),
                                              PVG_ONE_VOLUME("storage", "indexVolumeClaimTemplate", "4")};
constexpr std::array kOneMemberVolumeRules = {PVG_ONE_VOLUME("persistence", "spec", "3"),
                                              PVG_ONE_VOLUME("persistence", "dataLogVolumeClaimTemplate", "3")};

constexpr std::array kBookieTlsRules = {
    CelRule{"", "!has(self.tls) || !has(self.options) || !('tlsProviderFactoryClass' in self.options)",
            "tlsProviderFactoryClass is generated from spec.tls: remove it from options"},
    CelRule{"",
            "!has(self.tls) || !has(self.options) || !('tlsClientAuthentication' in self.options) || !(" PVG_TRUE(
                "self.options['tlsClientAuthentication']") ")",
            "segment stores present no client certificate, so every bookie would reject them: remove tlsClientAuthentication"}};

constexpr std::array kZookeeperTlsRules = {
    CelRule{"",
            "!has(self.tls) || !has(self.config) || !has(self.config.additionalConfig) || "
            "['client.portUnification', 'portUnification', 'serverCnxnFactory', 'ssl.clientAuth', 'ssl.keyStore.location', "
            "'ssl.keyStore.password', 'ssl.quorum.hostnameVerification', 'ssl.quorum.keyStore.location', "
            "'ssl.quorum.keyStore.password', 'ssl.quorum.trustStore.location', 'ssl.quorum.trustStore.password', "
            "'ssl.trustStore.location', 'ssl.trustStore.password', 'sslQuorum', 'sslQuorumReloadCertFiles']"
            ".all(k, !(k in self.config.additionalConfig))",
            "the TLS settings are generated from spec.tls: remove them from additionalConfig"}};

}  // namespace

const ServerCheck kSupportedVersion{kSupportedVersionRules, {}};
const ServerCheck kNewerFeatures{kNewerFeatureRules, {}};
const ServerCheck kPravegaSettings{kPravegaSettingRules, {}};
const ServerCheck kKnownSigningKey{kKnownSigningKeyRules, {}};
const ServerCheck kPravegaTls{kPravegaTlsRules, {}};
const ServerCheck kSigningKeys{kSigningKeyRules, {}};
const ServerCheck kStorageKinds{kStorageKindRules, {}};
const ServerCheck kExternalAccess{kExternalAccessRules, {}};
const ServerCheck kServiceTypes{kServiceTypeRules, {}};
const ServerCheck kListenerPort{kListenerPortRules, {}};
const ServerCheck kPluginHandlers{kPluginHandlerRules, {}};
const ServerCheck kPravegaMetrics{kPravegaMetricsRules, {}};
const ServerCheck kAbsolutePaths{kAbsolutePathRules, {}};
const ServerCheck kIndexDirectory{kIndexDirectoryRules, {}};
const ServerCheck kBookieMetrics{kBookieMetricsRules, {}};
const ServerCheck kRacks{kRackRules, {}};
const ServerCheck kTicks{kTickRules, {}};
const ServerCheck kPravegaLiveness{kPravegaLivenessRules, {}};
const ServerCheck kBookieLiveness{kBookieLivenessRules, {}};
const ServerCheck kClaimModes{kClaimModesRules, {}};
const ServerCheck kSupportedBookies{kSupportedBookieRules, {}};
const ServerCheck kStoragePlaces{kStoragePlaceRules, {}};
const ServerCheck kOneBookieVolume{kOneBookieVolumeRules, {}};
const ServerCheck kOneMemberVolume{kOneMemberVolumeRules, {}};
const ServerCheck kBookieTls{kBookieTlsRules, {}};
const ServerCheck kZookeeperTls{kZookeeperTlsRules, {}};

}  // namespace pvg::cel
