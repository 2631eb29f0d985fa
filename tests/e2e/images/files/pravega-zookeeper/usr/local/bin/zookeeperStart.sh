#!/usr/bin/env bash
# Imitates the start script of pravega/zookeeper: it joins the ensemble behind the headless Service, or starts one as member 1.
# Like the real one, it stays PID 1 and forwards no signals. It omits the wait for Envoy.
set -ex
# shellcheck source=common.sh
. /usr/local/bin/common.sh

known=false
[[ -f /data/myid && $(cat /data/myid) == "$id" && -f $static && -f $dynamic ]] && known=true

active=false
for _ in {0..21}; do
    if getent hosts "$DOMAIN"; then active=true; fi
    if $active || getent hosts kubernetes.default.svc; then break; fi
    sleep 2
done

if ! $known; then
    echo "$id" >/data/myid
    if ((id == 1)); then echo "server.$id=$(member participant)" >"$dynamic"; fi
    if $active; then zu add "$(ensemble)" "$id" "$(member observer)" "$dynamic"; fi
fi

if [[ -d /data/conf ]]; then
    # The server replaces the last line by the name of the configuration it last agreed on.
    last=$(tail -n 1 "$static")
    echo -e "$(head -n -1 /conf/zoo.cfg)\n$last" >"$static"
else
    mkdir /data/conf
    cp /conf/zoo.cfg "$static"
fi
cp /conf/log4j.properties /conf/log4j-quiet.properties /conf/env.sh /data/conf
[[ -f $dynamic ]] || { echo "this member could not be registered"; exit 1; }
zkServer.sh --config /data/conf start-foreground
