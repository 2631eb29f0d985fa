// The rows of RenderConfig.
#include "resources/render_config.h"

namespace pvg {

template <>
const Table& table_of<ImagesConfig>() {
  static constexpr Field kFields[] = {
      field<&ImagesConfig::registry>(
          "registry",
          {.doc = "Registry mirror for the Pravega, BookKeeper and ZooKeeper images. It replaces the registry in each image name, or is "
                  "prepended if the name has none. Images of your own sidecars, init containers and plugins are not changed."}),
      field<&ImagesConfig::pull_secrets>(
          "pullSecrets",
          {.doc = "Names of Secrets with registry credentials, added to the `imagePullSecrets` of every rendered pod template."}),
      field<&ImagesConfig::digests>(
          "digests", {.doc = "Pins the Pravega, BookKeeper and ZooKeeper images to digests. Each key is an image with its tag, such as "
                             "`pravega/pravega:0.13.0`, with or without the `registry` mirror. Each value is a digest, `sha256:...`."}),
  };
  static constexpr Table kTable{"Images", kFields, "Registry mirror, pull secrets and digests for the container images."};
  return kTable;
}

template <>
const Table& table_of<NetworkPolicyConfig>() {
  static constexpr Field kFields[] = {
      field<&NetworkPolicyConfig::enabled>(
          "enabled", {.doc = "`true` generates a NetworkPolicy for each component, which restricts its incoming and outgoing connections. "
                             "`false` generates none. ZooKeeper accepts only clients from the same input and its `networkPolicyPeers`, "
                             "unless you expose its client port outside the Kubernetes cluster.",
                      .default_note = "ingress rules, except for servers whose users are outside the input"}),
      field<&NetworkPolicyConfig::api_server>(
          "apiServer",
          {.doc = "Addresses of the Kubernetes API server, in CIDR notation. The NetworkPolicies allow the segment stores to connect to "
                  "these addresses. Append the port if it is not 443 or 6443, as in `192.168.49.2/32:8443`. Required with "
                  "`enabled: true` and external access, because each segment store then looks up its own Service."}),
      field<&NetworkPolicyConfig::clients>(
          "clients", {.doc = "Clients that can connect to the controllers and segment stores, written like the `from` list of an ingress "
                             "rule. Pravega's own pods are always allowed. An empty list allows no other clients. Without authentication, "
                             "this field is required for external access, and for the first policy of a running cluster.",
                      .default_note = "pods in the same namespace; with authentication, all clients"}),
      field<&NetworkPolicyConfig::metrics>(
          "metrics",
          {.doc = "Clients that can connect to the metrics ports, written like the `from` list of an ingress rule. The metrics ports of "
                  "bookies and controllers also serve APIs that delete data. An empty list allows no clients.",
           .default_note =
               "the usual namespaces for monitoring, and pods labeled `app.kubernetes.io/name: prometheus` in the same namespace; "
               "for ZooKeeper, pods in all namespaces"}),
      field<&NetworkPolicyConfig::mesh>(
          "mesh", {.doc = "Service mesh whose connections the NetworkPolicies allow. Set it if you use `enabled: true` in a mesh.",
                   .default_note = "both; with `enabled: true`, neither",
                   .choices = "istio|linkerd"}),
      field<&NetworkPolicyConfig::nodes>(
          "nodes", {.doc = "Addresses of the nodes, in CIDR notation. The NetworkPolicies allow the connections of servers with "
                           "`hostNetwork` by these addresses, so such servers require this field. Use an empty list if your own "
                           "policies allow those connections."}),
  };
  static constexpr Table kTable{"NetworkPolicy", kFields, "NetworkPolicies, generated from the connections between the components."};
  return kTable;
}

template <>
const Table& table_of<MonitoringConfig>() {
  static constexpr Field kFields[] = {
      field<&MonitoringConfig::pod_monitor>(
          "podMonitor", {.doc = "Generates a Prometheus Operator PodMonitor for each component that exposes Prometheus metrics.",
                         .hardened_default = "false"}),
      field<&MonitoringConfig::rules>(
          "rules", {.doc = "Generates PrometheusRules with alerts for the components in the input.", .hardened_default = "false"}),
      field<&MonitoringConfig::dashboard>("dashboard",
                                          {.doc = "Generates a ConfigMap that contains a Grafana dashboard.", .hardened_default = "false"}),
      field<&MonitoringConfig::labels>(
          "labels", {.doc = "Labels for the generated monitoring objects, so that Prometheus selects them. For example, "
                            "kube-prometheus-stack selects by its Helm release name: `{release: kube-prometheus-stack}`."}),
  };
  static constexpr Table kTable{"Monitoring", kFields, "Prometheus Operator resources and Grafana dashboards."};
  return kTable;
}

template <>
const Table& table_of<AutoscalerConfig>() {
  static constexpr Field kFields[] = {
      field<&AutoscalerConfig::min>(
          "min", {.doc = "Minimum number of replicas that the HorizontalPodAutoscaler keeps.", .min = 1, .required = true}),
      field<&AutoscalerConfig::max>(
          "max", {.doc = "Maximum number of replicas that the HorizontalPodAutoscaler can scale to. For segment stores, do not exceed the "
                         "value of the `pravegaservice.container.count` option, because the extra segment stores would be idle.",
                  .min = 1,
                  .required = true}),
      field<&AutoscalerConfig::cpu>(
          "cpu", {.doc = "Target average CPU utilization of the HorizontalPodAutoscaler, as a percentage of the CPU request.",
                  .hardened_default = "70",
                  .min = 1,
                  .max = 100}),
  };
  static constexpr Table kTable{"Autoscaler", kFields, "Settings of one HorizontalPodAutoscaler."};
  return kTable;
}

template <>
const Table& table_of<BookieAutoscalerConfig>() {
  static constexpr Field kFields[] = {
      field<&BookieAutoscalerConfig::min>(
          "min",
          {.doc = "Minimum number of bookies. It must exceed the ensemble size. Assertions and volume sizes are checked for this number.",
           .min = 1,
           .required = true}),
      field<&BookieAutoscalerConfig::max>(
          "max", {.doc = "Maximum number of bookies. By default, each needs its own node.", .min = 1, .required = true}),
      field<&BookieAutoscalerConfig::write_rate>("writeRate",
                                                 {.doc = "Target average of the bytes per second that one bookie receives, such as `50Mi`.",
                                                  .format = Format::quantity,
                                                  .required = true}),
      field<&BookieAutoscalerConfig::scale_down>(
          "scaleDown",
          {.doc = "If true, the autoscaler also removes bookies, which can pause clients. Requires the image `apache/bookkeeper`."}),
  };
  static constexpr Table kTable{"BookieAutoscaler", kFields, "Settings of the HorizontalPodAutoscaler of a BookkeeperCluster."};
  return kTable;
}

template <>
const Table& table_of<AutoscalingConfig>() {
  static constexpr Field kFields[] = {
      field<&AutoscalingConfig::controller>("controller", {.doc = "Generates a HorizontalPodAutoscaler for the Pravega controllers."}),
      field<&AutoscalingConfig::segment_store>(
          "segmentStore", {.doc = "Generates a HorizontalPodAutoscaler for the segment stores. With external access, pravegagen generates "
                                  "the Services and RBAC permissions for the maximum number of replicas (`max`)."}),
      field<&AutoscalingConfig::bookie>("bookie", {.doc = "Generates a HorizontalPodAutoscaler that scales each BookkeeperCluster by its "
                                                          "write rate. Requires the pravegagen operator."}),
  };
  static constexpr Table kTable{"Autoscaling", kFields, "HorizontalPodAutoscalers for the controllers, segment stores and bookies."};
  return kTable;
}

template <>
const Table& table_of<IssuerReference>() {
  static constexpr Field kFields[] = {
      field<&IssuerReference::name>(
          "name", {.doc = "Name of the cert-manager Issuer or ClusterIssuer.", .format = Format::object_name, .required = true}),
      field<&IssuerReference::kind>(
          "kind", {.doc = "Kind of the issuer: Issuer, ClusterIssuer, or the kind of an external issuer.", .hardened_default = "Issuer"}),
      field<&IssuerReference::group>("group", {.doc = "API group of the issuer. Set it for an external issuer, such as "
                                                      "awspca.cert-manager.io.",
                                               .hardened_default = "cert-manager.io",
                                               .format = Format::object_name}),
  };
  static constexpr Table kTable{"IssuerReference", kFields, "Reference to a cert-manager Issuer or ClusterIssuer."};
  return kTable;
}

template <>
const Table& table_of<OwnerConfig>() {
  static constexpr Field kFields[] = {
      field<&OwnerConfig::api_version>("apiVersion", {.doc = "API version of the owner, such as example.com/v1.", .required = true}),
      field<&OwnerConfig::kind>("kind", {.doc = "Kind of the owner.", .required = true}),
      field<&OwnerConfig::name>("name", {.doc = "Name of the owner.", .required = true}),
      field<&OwnerConfig::uid>("uid", {.doc = "The `metadata.uid` of the live owner.", .required = true}),
  };
  static constexpr Table kTable{"Owner", kFields, "Reference to the resource that owns the generated objects."};
  return kTable;
}

template <>
const Table& table_of<SecretReference>() {
  static constexpr Field kFields[] = {
      field<&SecretReference::secret_name>(
          "secretName",
          {.doc = "Name of the existing Secret that contains the password.", .format = Format::object_name, .required = true}),
      field<&SecretReference::key>(
          "key", {.doc = "Key in the Secret that contains the password.", .hardened_default = "password", .format = Format::data_key}),
  };
  static constexpr Table kTable{"SecretReference", kFields, "Reference to a key in an existing Secret."};
  return kTable;
}

template <>
const Table& table_of<CertManagerConfig>() {
  static constexpr Field kFields[] = {
      field<&CertManagerConfig::issuer_ref>(
          "issuerRef", {.doc = "The cert-manager Issuer or ClusterIssuer that signs the TLS certificates. By default, each custom resource "
                               "with TLS gets a generated CA that keeps its key and is valid for 20 years."}),
      field<&CertManagerConfig::key_store_password>("keyStorePassword",
                                                    {.doc = "Secret and key that contain the key store password. cert-manager uses this "
                                                            "password for the JKS key stores and trust stores that it creates.",
                                                     .required = true}),
  };
  static constexpr Table kTable{"CertManager", kFields, "TLS certificates issued by cert-manager."};
  return kTable;
}

template <>
const Table& table_of<PriorityClassesConfig>() {
  static constexpr Field kFields[] = {
      field<&PriorityClassesConfig::controller>(
          "controller", {.doc = "Name of an existing PriorityClass for the Pravega controller pods.", .format = Format::object_name}),
      field<&PriorityClassesConfig::segment_store>(
          "segmentStore", {.doc = "Name of an existing PriorityClass for the segment store pods.", .format = Format::object_name}),
      field<&PriorityClassesConfig::bookie>(
          "bookie", {.doc = "Name of an existing PriorityClass for the bookie pods.", .format = Format::object_name}),
      field<&PriorityClassesConfig::zookeeper>(
          "zookeeper", {.doc = "Name of an existing PriorityClass for the ZooKeeper pods.", .format = Format::object_name}),
  };
  static constexpr Table kTable{"PriorityClasses", kFields, "Names of existing PriorityClasses, one for each component."};
  return kTable;
}

template <>
const Table& table_of<JobsConfig>() {
  static constexpr Field kFields[] = {
      field<&JobsConfig::pod_labels>(
          "podLabels", {.doc = "Labels added to the pods of all Jobs. They take precedence over the labels that a Job inherits from its "
                               "component, and over the default `sidecar.istio.io/inject: \"false\"`."}),
      field<&JobsConfig::pod_annotations>(
          "podAnnotations", {.doc = "Annotations added to the pods of all Jobs. They take precedence over the annotations that a Job "
                                    "inherits from its component, and over the default `linkerd.io/inject: disabled`."}),
      field<&JobsConfig::resources>(
          "resources",
          {.doc = "Requests and limits of the ZooKeeper size Job, the metadata removal Job, the stream check and the Helm test. They "
                  "replace the defaults, and need at least 512Mi of memory. The other Jobs use the resources of their server.",
           .kubernetes = "ResourceRequirements"}),
  };
  static constexpr Table kTable{"Jobs", kFields, "Settings for the pods of Jobs."};
  return kTable;
}

template <>
const Table& table_of<SurvivesConfig>() {
  static constexpr Field kFields[] = {
      field<&SurvivesConfig::bookies>("bookies",
                                      {.doc = "Number of simultaneous bookie failures that the deployment must tolerate.", .min = 0}),
      field<&SurvivesConfig::nodes>("nodes", {.doc = "Number of simultaneous node failures that the deployment must tolerate.", .min = 0}),
      field<&SurvivesConfig::zones>(
          "zones", {.doc = "Number of simultaneous availability zone failures that the deployment must tolerate.", .min = 0}),
      field<&SurvivesConfig::zookeeper_members>(
          "zookeeperMembers", {.doc = "Number of simultaneous ZooKeeper server failures that the deployment must tolerate.", .min = 0}),
      field<&SurvivesConfig::writes>(
          "writes", {.doc = "If true, the deployment must keep its acknowledged data and accept writes during the asserted failures; a "
                            "pause for failover is allowed. If false, it must only keep its acknowledged data.",
                     .hardened_default = "true"}),
  };
  static constexpr Table kTable{"Survives", kFields, "Failures that the deployment must tolerate."};
  return kTable;
}

template <>
const Table& table_of<AssertConfig>() {
  static constexpr Field kFields[] = {
      field<&AssertConfig::survives>("survives",
                                     {.doc = "Failures that the deployment must tolerate. pravegagen reports an error if the replica "
                                             "counts and placement rules cannot guarantee this tolerance. Each type of failure is checked "
                                             "separately, not in combination."}),
  };
  static constexpr Table kTable{"Assert", kFields, "Fault tolerance assertions."};
  return kTable;
}

template <>
const Table& table_of<LintWaiver>() {
  static constexpr Field kFields[] = {
      field<&LintWaiver::check>("check", {.doc = "ID of the waived lint rule, such as `L15`, or code of the waived warning, such as "
                                                 "`PVG1515`. Only the errors `PVG1326`, `PVG1528`, `PVG1532` and `PVG1714` can be waived.",
                                          .required = true}),
      field<&LintWaiver::object>("object", {.doc = "Object to which the waiver applies, as `Kind/name`. For a lint rule, this is a "
                                                   "rendered object such as `StatefulSet/zk`. For a warning, it is a custom resource such "
                                                   "as `PravegaCluster/pravega`. If it is unset, the waiver applies to all objects."}),
      field<&LintWaiver::reason>("reason", {.doc = "Explanation of why the waived finding is acceptable.", .required = true}),
  };
  static constexpr Table kTable{"LintWaiver", kFields, "A waiver that suppresses a lint finding or a warning."};
  return kTable;
}

template <>
const Table& table_of<LintConfig>() {
  static constexpr Field kFields[] = {
      field<&LintConfig::waivers>(
          "waivers",
          {.doc = "Lint findings and warnings that you accept. They are not printed, and they fail neither `lint` nor `--strict`."}),
  };
  static constexpr Table kTable{"Lint", kFields, "Waivers for lint findings and warnings."};
  return kTable;
}

template <>
const Table& table_of<RenderConfigSpec>() {
  static constexpr Field kFields[] = {
      field<&RenderConfigSpec::mode>("mode", {.doc = "Rendering mode. `hardened` generates manifests that need no operator, by default "
                                                     "with non-root pods and several replicas of each component. `operator` reproduces the "
                                                     "objects that the upstream Pravega, BookKeeper and ZooKeeper operators would create.",
                                              .default_note = "`hardened`",
                                              .choices = "hardened|operator"}),
      field<&RenderConfigSpec::kubernetes_version>(
          "kubernetesVersion",
          {.doc = "Oldest Kubernetes version that the manifests must work on, as a quoted string such as `\"1.31\"`. The minimum is 1.28. "
                  "pravegagen warns if your input uses a Kubernetes field that this version does not have yet.\n"
                  "Operator mode also accepts versions older than 1.28.",
           .hardened_default = "1.28"}),
      field<&RenderConfigSpec::kubernetes_cluster>(
          "kubernetesCluster", {.doc = "Name of the target Kubernetes cluster. It does not appear in the manifests. With `--fleet`, it "
                                       "distinguishes deployments that have the same names but run in different Kubernetes clusters."}),
      field<&RenderConfigSpec::cluster_domain>(
          "clusterDomain", {.doc = "DNS domain of the Kubernetes cluster. It is used in generated addresses of Services in other "
                                   "namespaces, and in the DNS names of cert-manager Certificates. It also identifies fully qualified "
                                   "Service names in `zookeeperUri` and `bookkeeperUri`.",
                            .hardened_default = "cluster.local",
                            .format = Format::domain_name}),
      field<&RenderConfigSpec::namespace_>(
          "namespace",
          {.doc = "Namespace for custom resources that do not set `metadata.namespace`. It cannot contain dots or exceed 63 characters.",
           .format = Format::object_name}),
      field<&RenderConfigSpec::common_labels>(
          "commonLabels", {.doc = "Labels added to the generated objects and their pods. They are not added to selectors or "
                                  "volumeClaimTemplates, and do not override the labels that pravegagen sets. The exception is `release`, "
                                  "which replaces the label of that name on ZooKeeper's objects and pods.\n"
                                  "Ignored in operator mode."}),
      field<&RenderConfigSpec::common_annotations>("commonAnnotations",
                                                   {.doc = "Annotations added to the generated objects, but not to their pod templates.\n"
                                                           "Ignored in operator mode."}),
      field<&RenderConfigSpec::owner_references>(
          "ownerReferences", {.doc = "Adds an owner reference to the generated objects, so that deleting a custom resource also deletes "
                                     "its objects. Requires `metadata.uid` on the custom resource, or `--owner-uid`. "
                                     "PersistentVolumeClaims and cluster-scoped objects never get an owner.\n"
                                     "Ignored in operator mode.",
                              .hardened_default = "false"}),
      field<&RenderConfigSpec::owner>(
          "owner", {.doc = "A resource of any kind that owns the generated objects, such as the custom resource of your own operator. It "
                           "must be in their namespace, or cluster-scoped. Deleting it deletes the objects. PersistentVolumeClaims and "
                           "cluster-scoped objects never get an owner.\n"
                           "Ignored in operator mode."}),
      field<&RenderConfigSpec::nodes>(
          "nodes",
          {.doc = "Number of nodes that can run the pods. If the bookies or ZooKeeper servers outnumber the nodes, their default "
                  "anti-affinity becomes preferred instead of required. If the segment stores outnumber the nodes, their topology spread "
                  "across nodes also becomes preferred. If this field is unset, pravegagen assumes that there are enough nodes.\n"
                  "In operator mode it does not change the manifests.",
           .min = 1}),
      field<&RenderConfigSpec::zones>(
          "zones", {.doc = "Availability zones of the nodes, as values of the label `topology.kubernetes.io/zone`. By default, the bookies "
                           "and ZooKeeper servers prefer to spread across zones. Setting this field makes that spread a requirement.\n"
                           "In operator mode it does not change the manifests."}),
      field<&RenderConfigSpec::min_domains>(
          "minDomains", {.doc = "`minDomains` of the required zone spread of the bookies and ZooKeeper servers. While fewer zones have an "
                                "eligible node, each zone runs at most one pod, and the others stay Pending. Requires `zones`.\n"
                                "Ignored in operator mode.",
                         .min = 1}),
      field<&RenderConfigSpec::ip_families>("ipFamilies",
                                            {.doc = "`ipFamilies` of all Services. The servers use only IPv4, so the only value is "
                                                    "`[IPv4]`. Set it in a dual-stack cluster whose primary family is IPv6.\n"
                                                    "Ignored in operator mode."}),
      field<&RenderConfigSpec::images>("images", {.doc = "Registry mirror, pull secrets and digests for the container images.\n"
                                                         "Ignored in operator mode."}),
      field<&RenderConfigSpec::pod_security>(
          "podSecurity", {.doc = "Pod Security Standards level that the namespace enforces. With `restricted` or `baseline`, the generated "
                                 "containers run as a non-root user and drop all capabilities. With `privileged`, they run as root, unless "
                                 "a custom image sets another default user.\n"
                                 "In operator mode it does not change the manifests.",
                          .hardened_default = "restricted",
                          .choices = "restricted|baseline|privileged"}),
      field<&RenderConfigSpec::fixed_users>("fixedUsers",
                                            {.doc = "Sets `runAsUser`, `runAsGroup` and `fsGroup` to 1000 on the pods. With `podSecurity: "
                                                    "privileged`, it sets only `fsGroup`. Set this field to false on OpenShift, which "
                                                    "assigns IDs to each namespace and by default rejects pods that request other IDs.\n"
                                                    "Ignored in operator mode.",
                                             .hardened_default = "true"}),
      field<&RenderConfigSpec::read_only_root_filesystem>(
          "readOnlyRootFilesystem",
          {.doc = "Gives every container a read-only root file system, and mounts an emptyDir at `/tmp` where needed. This includes init "
                  "containers, Jobs and your own containers, unless a container sets `securityContext.readOnlyRootFilesystem: false`.\n"
                  "Ignored in operator mode.",
           .hardened_default = "false"}),
      field<&RenderConfigSpec::jobs>("jobs", {.doc = "Settings for the pods of Jobs: the ZooKeeper size Job, the Jobs "
                                                     "that plans run, the stream check and the Helm test."}),
      field<&RenderConfigSpec::network_policy>(
          "networkPolicy",
          {.doc =
               "Settings for the NetworkPolicies that restrict the traffic of each component. By default, they close the internal ports.\n"
               "Ignored in operator mode."}),
      field<&RenderConfigSpec::monitoring>(
          "monitoring", {.doc = "Selects the monitoring objects to generate: PodMonitors, Prometheus alerts and a Grafana dashboard.\n"
                                "Ignored in operator mode."}),
      field<&RenderConfigSpec::autoscaling>(
          "autoscaling", {.doc = "Settings for the HorizontalPodAutoscalers of the controllers, segment stores and bookies.\n"
                                 "Ignored in operator mode."}),
      field<&RenderConfigSpec::cert_manager>(
          "certManager",
          {.doc = "Generates a cert-manager Certificate for each Secret named in `tls.secretName`, `tls.static.controllerSecret` or "
                  "`tls.static.segmentStoreSecret`, so that cert-manager creates those Secrets.\n"
                  "Ignored in operator mode."}),
      field<&RenderConfigSpec::priority_classes>("priorityClasses",
                                                 {.doc = "Names of existing PriorityClasses for the pods of each component.\n"
                                                         "Ignored in operator mode."}),
      field<&RenderConfigSpec::tool>("for", {.doc = "Tool that applies the manifests. pravegagen adapts the output to that tool. For "
                                                    "example, `argocd` adds sync waves, and `kpt` adds `depends-on` annotations. `flux` "
                                                    "disables Flux's variable substitution for objects that contain a variable reference.\n"
                                                    "Ignored in operator mode.",
                                             .hardened_default = "kubectl",
                                             .choices = "kubectl|server-side|argocd|flux|kpt|helm|applyset|terraform|pulumi"}),
      field<&RenderConfigSpec::compat>("compat", {.doc = "This field has no effect. Remove it.", .choices = "0.1", .obsolete = true}),
      field<&RenderConfigSpec::overlays>("overlays",
                                         {.doc = "Jsonnet files that modify the rendered manifests, applied in the listed order. Relative "
                                                 "paths are resolved from the directory of the file that contains this RenderConfig."}),
      field<&RenderConfigSpec::assert_>(
          "assert", {.doc = "Fault tolerance assertions. pravegagen reports an error if the deployment does not satisfy them."}),
      field<&RenderConfigSpec::lint>("lint", {.doc = "Settings for `pravegagen lint`."}),
  };
  static constexpr Table kTable{"RenderConfig", kFields,
                                "Settings for the target Kubernetes cluster and for rendering, shared by all custom resources in the "
                                "input. Every field is optional."};
  return kTable;
}

}  // namespace pvg
