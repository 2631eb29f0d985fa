#!/bin/bash
# Imitates the entry point of pravega/bookkeeper (see README.md). Like the real one, it stays PID 1 and forwards no signals.
set -e
home=/opt/bookkeeper
port=${bookiePort:-${BOOKIE_PORT:-3181}}
servers=${ZK_URL:-127.0.0.1:2181}
export BK_zkServers=${servers//;/,}
root=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}
export BK_zkLedgersRootPath=$root/ledgers
export BK_metadataServiceUri=zk://${servers//,/;}$root/ledgers
export BK_bookiePort=${BK_bookiePort:-$port}
export BK_journalDirectories=${BK_journalDirectories:-/bk/journal}
export BK_ledgerDirectories=${BK_ledgerDirectories:-/bk/ledgers}
export BK_indexDirectories=/bk/index
export BK_httpServerEnabled=${BK_httpServerEnabled:-true}
export BK_httpServerPort=${BK_httpServerPort:-${BOOKIE_HTTP_PORT:-8080}}
export BK_tlsProvider=OpenSSL BK_tlsKeyStoreType=JKS BK_tlsTrustStoreType=JKS
export BK_tlsKeyStore=/var/private/tls/bookie.keystore.jks BK_tlsTrustStore=/var/private/tls/bookie.truststore.jks
export BK_tlsKeyStorePasswordPath=/var/private/tls/bookie.keystore.passwd
export BK_tlsTrustStorePasswordPath=/var/private/tls/bookie.truststore.passwd

IFS=, read -ra folders <<<"$BK_journalDirectories,$BK_ledgerDirectories"
mkdir -p "${folders[@]}"

# The bookie ID is generated once and stored in the journal. Before 0.10.1, a bookie is identified by its address.
cookie=${BK_journalDirectories%%,*}/current/VERSION
if [[ -f $cookie ]]; then
    BK_bookieId=$(sed -n 's/^bookieHost: "\(.*\)"$/\1/p' "$cookie")
else
    BK_bookieId=$(hostname)-$RANDOM
fi
if [[ $RELEASE == 0.10.0 ]]; then unset BK_bookieId; else export BK_bookieId; fi

# Keys that the default file does not mention are silently dropped.
while IFS='=' read -r key _; do
    name=BK_$key
    if [[ -v $name ]]; then sed -i "s|^#*$key=.*|$key=${!name}|" "$home/conf/bk_server.conf"; fi
done < <(sed 's/^#//' "$home/conf/bk_server.conf")

# shellcheck disable=SC2016 # The inner shell expands $0.
until timeout 5 bash -c 'exec 3<>"/dev/tcp/${0/://}" && echo srvr >&3 && cat <&3' "${BK_zkServers%%,*}" 2>/dev/null | grep -q '^Mode: '; do
    echo "waiting for ZooKeeper at $BK_zkServers"
    sleep 1
done
if [[ -z $(find "${folders[@]}" "$BK_indexDirectories" -type f 2>/dev/null) ]]; then
    "$home/bin/bookkeeper" shell bookieformat -nonInteractive -force -deleteCookie || true
fi
# Several bookies can try to create the metadata. The others exit with code 0, and their containers restart.
if java -XX:TieredStopAtLevel=1 -Xverify:none -cp "$home/lib/*:/opt/libs/zu.jar" Zu first "$BK_zkServers" "$root" "$BK_zkLedgersRootPath/available/readonly"; then
    "$home/bin/bookkeeper" shell initnewcluster || exit 0
fi
"$home/bin/bookkeeper" bookie
