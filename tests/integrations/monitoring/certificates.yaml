# Scenes for the certificate alerts of examples/gallery/tls.yaml, in the format of behaviour.yaml. Time starts at 0.
healthy:
  certmanager_certificate_expiration_timestamp_seconds{name="controller-tls",namespace="streams"}: 90000x180
  certmanager_certificate_renewal_timestamp_seconds{name="controller-tls",namespace="streams"}: 50000x180
  certmanager_certificate_not_before_timestamp_seconds{name="controller-tls",namespace="streams"}: -9000x180
  certmanager_certificate_expiration_timestamp_seconds{name="segment-store-tls",namespace="streams"}: 90000x180
  certmanager_certificate_renewal_timestamp_seconds{name="segment-store-tls",namespace="streams"}: 50000x180
  certmanager_certificate_not_before_timestamp_seconds{name="segment-store-tls",namespace="streams"}: -9000x180
  certmanager_certificate_expiration_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: 90000x180
  certmanager_certificate_renewal_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: 50000x180
  certmanager_certificate_not_before_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: -9000x180
  kube_pod_container_state_started{namespace="streams",pod="zookeeper-0",container="zookeeper"}: -8000x180
  kube_pod_container_state_started{namespace="streams",pod="pravega-pravega-controller-6d4b75cb6d-hwj4x",container="pravega-controller"}: -8000x180
  kube_pod_container_state_started{namespace="streams",pod="pravega-pravega-segment-store-0",container="pravega-segmentstore"}: -90000x180
cases:
- {name: valid certificates, at: 120m}
- name: a certificate that is not issued yet
  at: 60m
  change:
    certmanager_certificate_renewal_timestamp_seconds{name="controller-tls",namespace="streams"}: 0x180
- name: overdue renewals
  at: 60m
  change:
    certmanager_certificate_renewal_timestamp_seconds{name="controller-tls",namespace="streams"}: 600x180
    certmanager_certificate_renewal_timestamp_seconds{name="segment-store-tls",namespace="streams"}: 600x180
    certmanager_certificate_renewal_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: 600x180
  fires:
    ControllerCertificateExpiring: &one-day [{values: {$value | humanizeDuration: 1d 0h 0m 0s}}]
    SegmentStoreCertificateExpiring: *one-day
    ZookeeperCertificateExpiring: *one-day
- name: the server restarts after a renewal
  at: 120m
  change:
    certmanager_certificate_not_before_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: 0x180
    kube_pod_container_state_started{namespace="streams",pod="zookeeper-0",container="zookeeper"}: -8000x5 300x175
- name: no server restarts after a renewal
  at: 120m
  change:
    certmanager_certificate_not_before_timestamp_seconds{name="controller-tls",namespace="streams"}: 0x180
    certmanager_certificate_not_before_timestamp_seconds{name="zookeeper-tls",namespace="cert-manager",exported_namespace="streams"}: 0x180
  fires:
    ControllerCertificateNotLoaded: [{labels: {pod: pravega-pravega-controller-6d4b75cb6d-hwj4x}}]
    ZookeeperCertificateNotLoaded: [{labels: {pod: zookeeper-0}}]
