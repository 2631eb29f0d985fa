#!/usr/bin/env bash
# node.sh N NODES: the N-th node, PID 1 of its namespaces: containerd, kubelet, kube-proxy. Its disk, $state/node-N, outlives it.
set -euo pipefail
# shellcheck source=lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/lib.sh"
n=$1 nodes=$2 node=node-$1 ip=10.0.0.$((10 + $1)) own=$state/node-$1 pki=$state/pki
logs=$own/logs
letters=abcdefghijklmnopqrstuvwxyz
mkdir -p "$own"/{lib,log,logs}

hostname "$node"
ip link set lo up
# The network outlives a loss of power, and cables of former pods would keep the routes to their addresses from new ones.
for cable in $(ip -brief link | grep -o '^veth[^@]*'); do ip link delete "$cable" || true; done
ip address replace "$ip/24" dev eth0
ip link set eth0 up
ip route replace default via "$master"
for ((other = 1; other <= nodes; other++)); do
  ((other == n)) || ip route replace "10.244.$other.0/24" via "10.0.0.$((10 + other))"
done
ip route replace unreachable "10.244.$n.0/24" # what a bridge says of a pod that is gone
echo 1 >/proc/sys/net/ipv4/ip_forward

labels=()
if [[ ! -d $own/lib/containerd ]]; then
  # At the first start only: a kubelet would put these back over the zone that a case has given the node since.
  labels=("--node-labels=topology.kubernetes.io/zone=zone-${letters:n-1:1},topology.kubernetes.io/region=region-1")
  # Only the databases change. Each unpacked layer is one symbolic link, because deleting thousands of directories for each node is slow.
  store=$own/lib/containerd overlay=io.containerd.snapshotter.v1.overlayfs
  mkdir -p "$store/$overlay/snapshots"
  cp -al "$files/images/io.containerd.content.v1.content" "$store"
  cp -a "$files/images/io.containerd.metadata.v1.bolt" "$store"
  cp "$files/images/$overlay/metadata.db" "$store/$overlay"
  ln -s "$files/images/$overlay/snapshots"/* "$store/$overlay/snapshots"
fi

own_cgroups
mount -t tmpfs tmpfs /run
mount --bind "$own/lib" /var/lib
mount --bind "$own/log" /var/log
mount --make-rshared /
mkdir -p /run/{cni,sysctl}
# A kubelet wants to set these for the whole machine; here it finds them set.
while read -r name value; do
  echo "$value" >"/run/sysctl/${name//\//.}"
  mount --bind "/run/sysctl/${name//\//.}" "/proc/sys/$name"
done <<'LIST'
vm/overcommit_memory 1
vm/panic_on_oom 0
kernel/panic 10
kernel/panic_on_oops 1
kernel/keys/root_maxkeys 1000000
kernel/keys/root_maxbytes 25000000
LIST

cat >/run/containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.zfs", "io.containerd.snapshotter.v1.aufs",
 "io.containerd.snapshotter.v1.devmapper", "io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "test/pause:1"
restrict_oom_score_adj = true # root may not be allowed to lower it
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$files/tools/usr/lib/cni"
conf_dir = "/run/cni"
END
# A cable of its own for each pod, so that all traffic is routed and none passes the Services' rules by on a bridge.
cat >/run/cni/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "dataDir": "/run/cni-addresses",
 "ranges": [[{"subnet": "10.244.$n.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
cat >/run/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: $ip
authentication: {anonymous: {enabled: false}, webhook: {enabled: false}, x509: {clientCAFile: $pki/ca.crt}}
authorization: {mode: AlwaysAllow}
tlsCertFile: $pki/$node.crt
tlsPrivateKeyFile: $pki/$node.key
clusterDNS: [$master]
clusterDomain: $domain
resolvConf: /etc/resolv.conf
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
volumePluginDir: /run/flex
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
protectKernelDefaults: true
allowedUnsafeSysctls: [net.ipv4.tcp_retries2] # for the client of docs/maintenance.md
imageGCHighThresholdPercent: 100
volumeStatsAggPeriod: 5s # The alert cases run 20 times as fast as real time.
evictionHard: {memory.available: 100Mi, nodefs.available: 1%, imagefs.available: 1%}
END
run containerd containerd --config /run/containerd.toml
until [[ -S /run/containerd/containerd.sock ]]; do sleep 0.1; done
again() { while :; do "$@" || true; sleep 0.5; done; } # the kubelet ends if containerd is not ready yet
run kubelet again kubelet --config=/run/kubelet.yaml --kubeconfig="$pki/$node.kubeconfig" --hostname-override="$node" --node-ip="$ip" \
  --cloud-provider=external "${labels[@]}" -v=2
# nft comes with libraries that are not installed.
run proxy env LD_LIBRARY_PATH="$(dirname -- "$files/tools"/usr/lib/*/libnftables.so.1)" kube-proxy --kubeconfig="$pki/proxy.kubeconfig" \
  --proxy-mode=nftables --hostname-override="$node" --cluster-cidr="$pods_cidr" --conntrack-max-per-core=0 --conntrack-min=0
watch
