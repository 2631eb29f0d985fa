// The rows of spec.pravega of PravegaCluster v1beta1: controller and segment store.
// pravega-operator api/v1beta1/pravega.go PravegaSpec.
#include "resources/pravega_cluster.h"

#include "resources/limits.h"

namespace pvg {

namespace {

using Spec = PravegaSpec;

constexpr NameHint kPravegaHints[] = {
    {"replicas", "did you mean controllerReplicas or segmentStoreReplicas?"},
    {"resources", "did you mean controllerResources or segmentStoreResources?"},
    {"affinity", "did you mean controllerPodAffinity or segmentStorePodAffinity?"},
    {"tolerations", "did you mean controllerPodTolerations or segmentStorePodTolerations?"},
    {"probes", "did you mean controllerProbes or segmentStoreProbes?"},
    {"serviceAccountName", "did you mean controllerServiceAccountName or segmentStoreServiceAccountName?"},
    {"securityContext", "did you mean controllerSecurityContext or segmentStoreSecurityContext?"},
    {"jvmOptions", "did you mean controllerjvmOptions or segmentStoreJVMOptions?"},
    {"initContainers", "did you mean controllerInitContainers or segmentStoreInitContainers?"},
    {"labels", "did you mean controllerPodLabels or segmentStorePodLabels?"},
    {"annotations", "did you mean controllerPodAnnotations or segmentStorePodAnnotations?"},
    {"env", "did you mean controllerEnvVars or segmentStoreContainerEnv?"},
    {"containers", "did you mean segmentStoreContainers?"},
    {"volumes", "did you mean segmentStoreAdditionalVolumes?"},
};

}  // namespace

template <>
const Table& table_of<PravegaSpec>() {
  static constexpr Field kFields[] = {
      field<&Spec::controller_replicas>(
          "controllerReplicas", {.doc = "Number of Pravega controller pods. Ignored if RenderConfig `autoscaling.controller` is set.\n"
                                        "In operator mode there is no default, so no controller runs unless you set this field.",
                                 .hardened_default = "2",
                                 .min = 0,
                                 .max = limits::kReplicas}),
      field<&Spec::segment_store_replicas>(
          "segmentStoreReplicas", {.doc = "Number of segment store pods. Ignored if RenderConfig `autoscaling.segmentStore` is set.\n"
                                          "In operator mode 0 is treated as 1.",
                                   .operator_default = "1",
                                   .hardened_default = "3",
                                   .min = 0,
                                   .max = limits::kReplicas,
                                   .zero_is_unset = true}),
      field<&Spec::max_unavailable_segment_store_replicas>(
          "maxUnavailableSegmentStoreReplicas",
          {.doc = "`maxUnavailable` of the segment stores' PodDisruptionBudget; 0 is treated as 1. Keep it below the number of replicas.\n"
                  "In operator mode, if there is only one segment store, it cannot be evicted, which blocks node drains.",
           .operator_default = "1",
           .zero_is_unset = true,
           .negative_is_unset = true}),
      field<&Spec::max_unavailable_controller_replicas>(
          "maxUnavailableControllerReplicas",
          {.doc = "`maxUnavailable` of the controllers' PodDisruptionBudget; 0 is treated as 1. Keep it below the number of replicas.\n"
                  "In operator mode, if there is only one controller, it cannot be evicted, which blocks node drains.",
           .operator_default = "1",
           .zero_is_unset = true,
           .negative_is_unset = true}),
      field<&Spec::debug_logging>("debugLogging",
                                  {.doc = "Sets the root log level of the controllers and segment stores to DEBUG instead of INFO.\n"
                                          "In operator mode this field has no effect; add `log.level: DEBUG` to `options` instead.",
                                   .operator_default = "false"}),
      field<&Spec::image>(
          "image", {.doc = "Container image of the controllers and segment stores. The tag is `spec.version`.", .operator_default = "{}"}),
      field<&Spec::options>(
          "options",
          {.doc = "Pravega configuration properties, passed to each component that reads them as `-Dkey=value` in "
                  "`JAVA_OPTS`. Values are strings, so quote numbers and booleans. Values that pravegagen recognizes as credentials are "
                  "moved to a generated Secret. To add volumes to the pods, use the keys `hostPathVolumeMounts` (`name=path,...`), "
                  "`emptyDirVolumeMounts` (`name=path,...`) or `configMapVolumeMounts` (`configmap:key=path,...`).\n"
                  "In operator mode both components get all values, and credentials are stored in ConfigMaps.",
           .operator_default = "{}",
           .default_note = "`bookkeeper.ensemble.size=3`, `bookkeeper.write.quorum.size=3`, `bookkeeper.ack.quorum.size=3`, "
                           "`pravegaservice.container.count=4` and `controller.container.count=4`, each unless you set it"}),
      field<&Spec::controller_jvm_options>(
          "controllerjvmOptions",
          {.doc = "JVM arguments of the controllers. Note the lowercase `j` in the field name. If `-Xms` or a `-XX` flag is repeated, the "
                  "last one takes precedence. If you omit the heap size or the direct memory size, pravegagen calculates it.\n"
                  "In operator mode pravegagen does not calculate these sizes.",
           .operator_default = "[]",
           .default_note = "50% of the memory limit for the heap and 25% for direct memory",
           .format = Format::jvm_option,
           .alias = "controllerJvmOptions|controllerJVMOptions"}),
      field<&Spec::segment_store_jvm_options>(
          "segmentStoreJVMOptions",
          {.doc = "JVM arguments of the segment stores. If `-Xms` or a `-XX` flag is repeated, the last one takes precedence. If you omit "
                  "the heap size or the direct memory size, pravegagen calculates it. The memory limit must exceed `-Xmx` plus "
                  "`-XX:MaxDirectMemorySize`. Direct memory must exceed the cache size (the `pravegaservice.cache.size.max` option).\n"
                  "In operator mode you must set `-Xmx`, `-XX:MaxDirectMemorySize` and the cache size option.",
           .operator_default = "[]",
           .default_note = "25% of the memory limit for the heap and 50% for direct memory",
           .format = Format::jvm_option,
           .alias = "segmentStoreJvmOptions|segmentStorejvmOptions"}),
      field<&Spec::cache_volume_claim_template>(
          "cacheVolumeClaimTemplate", {.doc = "Ignored in hardened mode, because Pravega 0.7.0 and later keep the cache in memory.\n"
                                              "In operator mode with Pravega 0.6 or older, it is the PersistentVolumeClaim spec of the "
                                              "segment store's cache volume (default ReadWriteOnce, 20Gi).",
                                       .kubernetes = "PersistentVolumeClaimSpec",
                                       .omit_zero = true}),
      field<&Spec::longterm_storage>(
          "longtermStorage", {.doc = "Long-term storage (tier 2) for stream data. Set at most one storage type. Do not change the type or "
                                     "location on a running cluster: existing data is not moved, and Pravega can no longer read it.\n"
                                     "In operator mode the default is an existing PersistentVolumeClaim named `pravega-tier2`.",
                              .operator_default = "{}",
                              .default_note = "pravegagen creates a 50Gi ReadWriteMany PersistentVolumeClaim, `<cluster-name>-tier2`",
                              .alias = "tier2"}),
      field<&Spec::controller_service_account_name>(
          "controllerServiceAccountName",
          {.doc = "Name of an existing ServiceAccount for the controller pods.\n"
                  "In operator mode the default is the namespace's `default` ServiceAccount.",
           .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-pravega-controller`",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::segment_store_service_account_name>(
          "segmentStoreServiceAccountName",
          {.doc = "Name of an existing ServiceAccount for the segment store pods. With external access, pravegagen grants the "
                  "ServiceAccount the RBAC permissions that the segment stores need.\n"
                  "In operator mode the default is the namespace's `default` ServiceAccount. For external access in operator mode, you "
                  "must allow the ServiceAccount to get Services and pods (and nodes, for NodePort), or the segment stores do not start.",
           .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-pravega-segment-store`",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::controller_resources>(
          "controllerResources",
          {.doc = "CPU and memory requests and limits of each controller container. If you set only the memory request or only the memory "
                  "limit, the other gets the same value. If you set no memory value, pravegagen calculates one from any memory sizes in "
                  "`controllerjvmOptions`. The default CPU limit applies only if you leave this whole field unset.\n"
                  "Operator mode does not fill in omitted values. Its default is requests of 250m CPU and 512Mi memory, limits of 500m CPU "
                  "and 1Gi memory.",
           .kubernetes = "ResourceRequirements",
           .default_note = "requests of 250m CPU and 1Gi memory, limits of 1 CPU and 1Gi memory",
           .omit_zero = true}),
      field<&Spec::segment_store_resources>(
          "segmentStoreResources",
          {.doc = "CPU and memory requests and limits of each segment store container. If you set only the memory request or only the "
                  "memory limit, the other gets the same value. If you set no memory value, pravegagen calculates one from any memory "
                  "sizes in `segmentStoreJVMOptions`. The default CPU limit applies only if you leave this whole field unset.\n"
                  "In operator mode you must set a CPU limit and a memory limit. An omitted request then equals its limit.",
           .kubernetes = "ResourceRequirements",
           .default_note = "requests of 1 CPU and 4Gi memory, limits of 2 CPU and 4Gi memory",
           .omit_zero = true}),
      field<&Spec::segment_store_env_vars>("segmentStoreEnvVars",
                                           {.doc = "Name of an existing ConfigMap whose entries become environment variables of the "
                                                   "segment stores. To list variables inline, use `segmentStoreContainerEnv`.",
                                            .format = Format::object_name,
                                            .zero_is_unset = true,
                                            .omit_zero = true}),
      field<&Spec::segment_store_container_env>(
          "segmentStoreContainerEnv",
          {.doc = "Additional environment variables for the segment store container.", .kubernetes = "[]EnvVar", .omit_zero = true}),
      field<&Spec::controller_env_vars>("controllerEnvVars",
                                        {.doc = "Additional environment variables for the controller container. This is a list of "
                                                "variables, unlike `segmentStoreEnvVars`, which is the name of a ConfigMap.",
                                         .kubernetes = "[]EnvVar",
                                         .omit_zero = true}),
      field<&Spec::segment_store_secret>(
          "segmentStoreSecret", {.doc = "An existing Secret to pass to the segment stores, as mounted files or as environment variables.",
                                 .operator_default = "{}"}),
      field<&Spec::controller_ext_service_type>("controllerExtServiceType",
                                                {.doc = "Type of the controllers' external Service: `LoadBalancer`, `NodePort` or "
                                                        "`ClusterIP`. Ignored unless `externalAccess.enabled` is true.",
                                                 .default_note = "the value of `externalAccess.type`",
                                                 .zero_is_unset = true,
                                                 .omit_zero = true}),
      field<&Spec::controller_svc_annotations>(
          "controllerSvcAnnotations",
          {.doc = "Annotations for the controllers' external Service. Ignored unless `externalAccess.enabled` is true.",
           .operator_default = "{}"}),
      field<&Spec::controller_pod_labels>("controllerPodLabels",
                                          {.doc = "Additional labels for the controller pods.\n"
                                                  "In operator mode they also become part of the workload's selector, which is immutable, "
                                                  "so changing them requires recreating the workload.",
                                           .operator_default = "{}"}),
      field<&Spec::controller_pod_annotations>("controllerPodAnnotations",
                                               {.doc = "Additional annotations for the controller pods.\n"
                                                       "In operator mode a `pravega.version` key overrides the generated annotation of "
                                                       "that name, which pravega-operator reads during upgrades.",
                                                .operator_default = "{}"}),
      field<&Spec::segment_store_ext_service_type>("segmentStoreExtServiceType",
                                                   {.doc = "Type of the segment stores' external Services: `LoadBalancer` or `NodePort`. "
                                                           "Ignored unless `externalAccess.enabled` is true.",
                                                    .default_note = "the value of `externalAccess.type`",
                                                    .zero_is_unset = true,
                                                    .omit_zero = true}),
      field<&Spec::segment_store_svc_annotations>(
          "segmentStoreSvcAnnotations",
          {.doc = "Annotations for the segment stores' external Services. Ignored unless `externalAccess.enabled` is true.",
           .operator_default = "{}"}),
      field<&Spec::segment_store_pod_labels>("segmentStorePodLabels",
                                             {.doc = "Additional labels for the segment store pods.\n"
                                                     "In operator mode they also become part of the workload's selector, which is "
                                                     "immutable, so changing them requires recreating the workload.",
                                              .operator_default = "{}"}),
      field<&Spec::segment_store_pod_annotations>("segmentStorePodAnnotations",
                                                  {.doc = "Additional annotations for the segment store pods.\n"
                                                          "In operator mode a `pravega.version` key overrides the generated annotation of "
                                                          "that name, which pravega-operator reads during upgrades.",
                                                   .operator_default = "{}"}),
      field<&Spec::segment_store_load_balancer_ip>(
          "segmentStoreLoadBalancerIP",
          {.doc = "A single `loadBalancerIP` shared by all external Services of the segment stores. Each segment store then gets its own "
                  "port, counting up from the listener port (12345 by default) and skipping the ports in `spec.reservedPortList`. Ignored "
                  "unless `externalAccess.enabled` is true.",
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::segment_store_external_traffic_policy>(
          "segmentStoreExternalTrafficPolicy",
          {.doc =
               "`externalTrafficPolicy` of the segment stores' external Services. `Local` preserves the client's IP address; `Cluster` "
               "routes traffic through any node. The value is case-insensitive, and anything other than `Cluster` is treated as `Local`. "
               "In hardened mode, `segmentStoreLoadBalancerIP` with MetalLB's `allow-shared-ip` annotation changes the default to "
               "`Cluster`.",
           .default_note = "`Local`",
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::segment_store_security_context>(
          "segmentStoreSecurityContext", {.doc = "Pod security context of the segment store pods. Each field that you set overrides the "
                                                 "corresponding default. RenderConfig `podSecurity` and `fixedUsers` change the defaults.\n"
                                                 "In operator mode there is no default security context.",
                                          .kubernetes = "PodSecurityContext",
                                          .default_note = "`runAsNonRoot: true`, `runAsUser: 1000`, `runAsGroup: 1000`, `fsGroup: 1000`, "
                                                          "`fsGroupChangePolicy: OnRootMismatch` and the `RuntimeDefault` seccomp profile",
                                          .omit_zero = true}),
      field<&Spec::controller_security_context>(
          "controllerSecurityContext", {.doc = "Pod security context of the controller pods. Each field that you set overrides the "
                                               "corresponding default. RenderConfig `podSecurity` and `fixedUsers` change the defaults.\n"
                                               "In operator mode there is no default security context.",
                                        .kubernetes = "PodSecurityContext",
                                        .default_note = "`runAsNonRoot: true`, `runAsUser: 1000`, `runAsGroup: 1000`, `fsGroup: 1000`, "
                                                        "`fsGroupChangePolicy: OnRootMismatch` and the `RuntimeDefault` seccomp profile",
                                        .omit_zero = true}),
      field<&Spec::controller_pod_affinity>(
          "controllerPodAffinity",
          {.doc = "Affinity rules for the controller pods. Setting this field, even to `{}`, replaces the default, so include your own "
                  "`podAntiAffinity`. To select a node pool and keep the default, use `controllerPodTemplate.spec.nodeSelector`.",
           .kubernetes = "Affinity",
           .default_note = "preferred pod anti-affinity, one controller per node",
           .omit_zero = true}),
      field<&Spec::segment_store_pod_affinity>(
          "segmentStorePodAffinity",
          {.doc = "Affinity rules for the segment store pods. Setting this field replaces the default affinity. It does not change the "
                  "topology spread constraints, which distribute the segment stores across nodes and zones.\n"
                  "In operator mode the default is preferred pod anti-affinity, and there are no topology spread constraints.",
           .kubernetes = "Affinity",
           .default_note =
               "no affinity rules, except required pod anti-affinity (one segment store per node) with NodePort external access",
           .omit_zero = true}),
      field<&Spec::rollback_timeout>("rollbacktimeout",
                                     {.doc = "Number of minutes without progress after which pravegagen's operator reports the resource as "
                                             "stalled. pravega-operator waits that long for progress while it upgrades or rolls back the "
                                             "segment stores. It has no effect on the rendered manifests.",
                                      .operator_default = "10",
                                      .zero_is_unset = true,
                                      .negative_is_unset = true,
                                      .omit_zero = true,
                                      .alias = "rollbackTimeout"}),
      field<&Spec::controller_svc_name_suffix>("controllerSvcNameSuffix",
                                               {.doc = "Suffix of the name of the controllers' Service, `<cluster-name>-<suffix>`. Pravega "
                                                       "clients inside the Kubernetes cluster connect to this Service.",
                                                .operator_default = "pravega-controller",
                                                .format = Format::name_part,
                                                .zero_is_unset = true,
                                                .omit_zero = true}),
      field<&Spec::segment_store_sts_name_suffix>(
          "segmentStoreStsNameSuffix",
          {.doc = "Suffix of the name of the segment stores' StatefulSet, `<cluster-name>-<suffix>`. The pods and their external Services "
                  "are named after the StatefulSet. A different suffix creates a second StatefulSet instead of renaming the existing one.\n"
                  "In operator mode this field applies only to Pravega 0.7.0 and later.",
           .operator_default = "pravega-segment-store",
           .format = Format::name_part,
           .zero_is_unset = true,
           .omit_zero = true,
           .immutable = true}),
      field<&Spec::segment_store_headless_svc_name_suffix>(
          "segmentStoreHeadlessSvcNameSuffix",
          {.doc = "Suffix of the name of the segment stores' headless Service, `<cluster-name>-<suffix>`.",
           .operator_default = "pravega-segmentstore-headless",
           .format = Format::name_part,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::controller_init_containers>(
          "controllerInitContainers",
          {.doc = "Additional init containers for the controller pods.", .kubernetes = "[]Container", .omit_zero = true}),
      field<&Spec::segment_store_init_containers>(
          "segmentStoreInitContainers",
          {.doc = "Additional init containers for the segment store pods.", .kubernetes = "[]Container", .omit_zero = true}),
      field<&Spec::auth_implementations>(
          "authImplementations",
          {.doc = "Installs authentication plugins in the controllers by copying JAR files from a given path in an image. If the image's "
                  "entrypoint copies the JAR files itself, use `plugins` instead (hardened mode only).",
           .omit_zero = true}),
      field<&Spec::influx_db_secret>("influxDBSecret",
                                     {.doc = "Credentials that the controllers and segment stores use to send metrics to InfluxDB.",
                                      .omit_zero = true,
                                      .alias = "influxDbSecret|influxdbSecret"}),
      field<&Spec::controller_probes>(
          "controllerProbes",
          {.doc = "Timing of the controllers' readiness and liveness probes.\n"
                  "In operator mode the defaults are: readiness probe after 20s, every 10s, timeout 60s, failure threshold 3, success "
                  "threshold 3; liveness probe after 60s, every 15s, timeout 5s, failure threshold 4.",
           .operator_default = "{}",
           .default_note = "readiness probe every 10s, timeout 5s, failure threshold 3; liveness probe every 15s, timeout 5s, failure "
                           "threshold 4; a startup probe allows 15 minutes for the server to start",
           .omit_zero = true}),
      field<&Spec::segment_store_probes>(
          "segmentStoreProbes",
          {.doc = "Timing of the segment stores' readiness and liveness probes. If you set only a part of the liveness probe, its period "
                  "defaults to 15s and its failure threshold to 4.\n"
                  "In operator mode the defaults are: readiness probe after 10s, every 10s, timeout 5s, failure threshold 30; liveness "
                  "probe after 300s, every 15s, timeout 5s, failure threshold 4.",
           .operator_default = "{}",
           .default_note = "readiness probe every 10s, timeout 5s, failure threshold 3, success threshold 3; liveness probe every 5s, "
                           "timeout 5s, failure threshold 6; a startup probe allows 15 minutes for the server to start",
           .omit_zero = true}),
      field<&Spec::controller_pod_tolerations>(
          "controllerPodTolerations", {.doc = "Tolerations for the controller pods.", .kubernetes = "[]Toleration", .omit_zero = true}),
      field<&Spec::segment_store_pod_tolerations>(
          "segmentStorePodTolerations",
          {.doc = "Tolerations for the segment store pods.", .kubernetes = "[]Toleration", .omit_zero = true}),
      field<&Spec::segment_store_containers>("segmentStoreContainers",
                                             {.doc = "Sidecar containers for the segment store pods, added after the main container.",
                                              .kubernetes = "[]Container",
                                              .omit_zero = true}),
      field<&Spec::segment_store_additional_volumes>(
          "segmentStoreAdditionalVolumes", {.doc = "Additional volumes for the segment store pods, for use by sidecar and init containers. "
                                                   "To mount one in the main container, use `segmentStorePodTemplate`.",
                                            .kubernetes = "[]Volume",
                                            .omit_zero = true}),
      field<&PravegaSpec::plugins>(
          "plugins", {.doc = "Installs plugins, such as authentication plugins, in the controllers by running plugin images as init "
                             "containers. Use this field only if the image's entrypoint copies its JAR files to `/opt/pravega/plugin/lib`; "
                             "otherwise use `authImplementations`. You can set `plugins` and `authImplementations` together.",
                      .extension = true}),
      field<&PravegaSpec::metrics>("metrics", {.doc = "Enables metrics for the controllers and segment stores. The provider is "
                                                      "`prometheus`, `statsd` or `influxdb`; `metrics: {}` selects Prometheus.",
                                               .default_note = "metrics are not configured",
                                               .extension = true}),
      field<&PravegaSpec::segment_store_handover>(
          "segmentStoreHandover",
          {.doc = "Moves the segment containers of a segment store to the other ones before it stops, which shortens the pause for "
                  "clients. The pod then takes 20 to 40 seconds longer to stop.",
           .default_note = "true",
           .extension = true}),
      field<&PravegaSpec::controller_pod_template>(
          "controllerPodTemplate", {.doc = "Overrides for the controller pod template, applied as a strategic merge patch; these values "
                                           "take precedence. Use it for sidecars, `nodeSelector`, `priorityClassName` and extra volumes. "
                                           "The main container is named `pravega-controller`. You cannot override selector labels.",
                                    .kubernetes = "partial PodTemplateSpec",
                                    .extension = true}),
      field<&PravegaSpec::segment_store_pod_template>(
          "segmentStorePodTemplate",
          {.doc = "Overrides for the segment store pod template, applied as a strategic merge patch; these values take precedence. Use it "
                  "for sidecars, `nodeSelector`, `priorityClassName` and extra volumes. The main container is named "
                  "`pravega-segmentstore`. You cannot override selector labels.",
           .kubernetes = "partial PodTemplateSpec",
           .extension = true}),
      field<&Spec::controller_service_account_annotations>(
          "controllerServiceAccountAnnotations",
          {.doc = "Annotations for the controllers' generated ServiceAccount. Ignored if you set `controllerServiceAccountName`.",
           .extension = true}),
      field<&Spec::segment_store_service_account_annotations>(
          "segmentStoreServiceAccountAnnotations",
          {.doc = "Annotations for the segment stores' generated ServiceAccount. Ignored if you set `segmentStoreServiceAccountName`.",
           .extension = true}),
  };
  static constexpr Table kTable{"PravegaSpec", kFields, "Settings of the Pravega controllers and segment stores.", kPravegaHints};
  return kTable;
}

}  // namespace pvg
