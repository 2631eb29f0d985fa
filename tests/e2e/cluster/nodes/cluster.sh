#!/usr/bin/env bash
# cluster.sh NODES: PID 1 of the cluster's namespaces: network, mounts, keys, control plane, nodes. When a server ends, all does.
set -euo pipefail
# shellcheck source=lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/lib.sh"
nodes=$1 pki=$state/pki
export HOME=$state TMPDIR=/run

# --- network: a switch with no way out
hostname master
ip link set lo up
ip link add switch type bridge
ip address add "$master/24" dev switch
ip link set switch up
ip route add default dev switch

# --- mounts: the machine's files can be read, only those of the cluster written
own_cgroups
mount -t tmpfs tmpfs /run
mkdir -p "$pki" "$state"/{etcd,volumes} /run/netns
mount --bind "$home" "$home"
echo "nameserver $master" >/run/resolv.conf
mount --bind /run/resolv.conf /etc/resolv.conf
printf '127.0.0.1 localhost\n%s master\n' "$master" >/run/hosts
mount --bind /run/hosts /etc/hosts
mount -o remount,bind,ro /

# --- keys
key() { openssl genpkey -quiet -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$1"; }
issue() { # NAME SUBJECT USAGE [SAN]
  key "$pki/$1.key"
  openssl req -new -key "$pki/$1.key" -subj "$2" |
    openssl x509 -req -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -CAcreateserial -days 30 -out "$pki/$1.crt" -extfile <(
      printf 'basicConstraints=CA:FALSE\nkeyUsage=digitalSignature\nextendedKeyUsage=%s\n' "$3"
      [[ -z ${4-} ]] || echo "subjectAltName=$4"
    ) 2>/dev/null
}
user() { # NAME SUBJECT [SAN]
  issue "$1" "$2" clientAuth,serverAuth "${3-}"
  cat >"$pki/$1.kubeconfig" <<END
apiVersion: v1
kind: Config
current-context: test
clusters: [{name: test, cluster: {server: "https://$master:6443", certificate-authority: $pki/ca.crt}}]
users: [{name: $1, user: {client-certificate: $pki/$1.crt, client-key: $pki/$1.key}}]
contexts: [{name: test, context: {cluster: test, user: $1}}]
END
}
key "$pki/ca.key"
openssl req -x509 -new -key "$pki/ca.key" -days 30 -subj /CN=test -out "$pki/ca.crt" -addext keyUsage=critical,keyCertSign,cRLSign
key "$pki/sa.key"
openssl pkey -in "$pki/sa.key" -pubout -out "$pki/sa.pub"
issue apiserver /CN=kube-apiserver serverAuth "IP:$master,IP:${services_cidr%.0/*}.1,DNS:kubernetes.default.svc"
issue aggregator /CN=aggregator clientAuth
user admin /O=system:masters/CN=admin
user controllers /CN=system:kube-controller-manager
user scheduler /CN=system:kube-scheduler
user proxy /CN=system:kube-proxy

# --- control plane
ready() { until curl -fsS -m 5 --cacert "$pki/ca.crt" "$1" >/dev/null 2>&1; do sleep 0.2; done; }
run etcd etcd --name=test --data-dir="$state/etcd" --log-level=warn --unsafe-no-fsync --listen-client-urls=http://127.0.0.1:2379 \
  --advertise-client-urls=http://127.0.0.1:2379 --listen-peer-urls=http://127.0.0.1:2380 \
  --initial-advertise-peer-urls=http://127.0.0.1:2380 --initial-cluster=test=http://127.0.0.1:2380
ready http://127.0.0.1:2379/health
run apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address="$master" --secure-port=6443 \
  --service-cluster-ip-range="$services_cidr" --client-ca-file="$pki/ca.crt" \
  --tls-cert-file="$pki/apiserver.crt" --tls-private-key-file="$pki/apiserver.key" \
  --kubelet-preferred-address-types=InternalIP --kubelet-client-certificate="$pki/admin.crt" --kubelet-client-key="$pki/admin.key" \
  --service-account-issuer="https://kubernetes.default.svc.$domain" --service-account-key-file="$pki/sa.pub" \
  --service-account-signing-key-file="$pki/sa.key" --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction,PodNodeSelector \
  --requestheader-client-ca-file="$pki/ca.crt" --requestheader-allowed-names=aggregator --requestheader-username-headers=X-Remote-User \
  --requestheader-group-headers=X-Remote-Group --proxy-client-cert-file="$pki/aggregator.crt" --proxy-client-key-file="$pki/aggregator.key" \
  --allow-privileged=true --profiling=false \
  --feature-gates=MutatingAdmissionPolicy=true --runtime-config=admissionregistration.k8s.io/v1beta1=true
ready "https://$master:6443/readyz"
run controllers kube-controller-manager --kubeconfig="$pki/controllers.kubeconfig" --leader-elect=false --profiling=false \
  --use-service-account-credentials=true --service-account-private-key-file="$pki/sa.key" --root-ca-file="$pki/ca.crt" \
  --flex-volume-plugin-dir=/run/flex --node-monitor-grace-period=30s
run scheduler kube-scheduler --kubeconfig="$pki/scheduler.kubeconfig" --leader-elect=false --profiling=false

# As kubeadm sets it up, but with an end to all names outside in place of another server. That end needs a block of its own, since CoreDNS
# runs its plugins in an order of its own.
cat >"$state/Corefile" <<END
$domain in-addr.arpa ip6.arpa {
    errors
    kubernetes {
        kubeconfig $pki/admin.kubeconfig test
        pods insecure
        ttl 30
    }
    cache 30 {
        disable success $domain
        disable denial $domain
    }
}
# What a provider's name server would know of load balancers (addresses.sh).
example.com {
    template IN A {
        match "-([0-9])\.[^.]+\.example\.com\.$"
        answer "{{ .Name }} 5 IN A 10.0.1.1{{ index .Match 1 }}"
        fallthrough
    }
    template IN A {
        answer "{{ .Name }} 5 IN A 10.0.1.100"
    }
    template ANY ANY {
        rcode NOERROR
    }
}
# Pravega has no setting for the address of Cloud Storage (harness/storage_servers.py).
googleapis.com {
    template IN A oauth2.googleapis.com {
        answer "{{ .Name }} 5 IN A 10.0.0.2"
    }
    template IN A {
        answer "{{ .Name }} 5 IN A $master"
    }
    template ANY ANY {
        rcode NOERROR
    }
}
. {
    template ANY ANY {
        rcode NXDOMAIN
    }
}
END
run dns coredns -conf "$state/Corefile"
run volumes "$here/volumes.sh"
run addresses "$here/addresses.sh" "$nodes"

# --- nodes: each a network namespace with a cable to the switch; the rest is gone with its power, which the file `off` takes away
power() { # N
  local off=$state/node-$1/off
  while :; do
    while [[ -e $off ]]; do sleep 1; done
    (enclose "node-$1" nsenter --net="/run/netns/node-$1" unshare --mount --uts --pid --fork --kill-child --mount-proc --propagation private \
      "$here/node.sh" "$1" "$nodes") &
    while [[ ! -e $off ]] && kill -0 $! 2>/dev/null; do sleep 1; done
    kill -KILL $! 2>/dev/null || true
    wait $! || true
    ip -n "node-$1" route replace blackhole "10.244.$1.0/24"
  done
}
for ((n = 1; n <= nodes; n++)); do
  user "node-$n" "/O=system:nodes/CN=system:node:node-$n" "IP:10.0.0.$((10 + n))"
  mkdir "$state/node-$n"
  ip netns add "node-$n"
  ip link add "node-$n" type veth peer eth0 netns "node-$n"
  ip link set "node-$n" master switch up
  ip route add "10.244.$n.0/24" via "10.0.0.$((10 + n))"
  run "node-$n" power "$n"
done
watch
