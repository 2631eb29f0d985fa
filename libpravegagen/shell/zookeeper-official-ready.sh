#!/usr/bin/env bash
# shellcheck source=/dev/null
. /conf/env.sh
id=$(cat /data/myid)
exec 3<>"/dev/tcp/localhost/$CLIENT_PORT" || exit 1
members=$(echo conf >&3 && cat <&3)
if grep -q "^server\.$id=.*:participant" <<<"$members"; then
    exit 0
fi
if grep -q '^server\.' <<<"$members"; then
    # This member follows the leader but is not a voter yet, so add it as one.
    member=$(hostname -s).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant
    timeout 25 zkCli.sh -waitforconnection -server "localhost:$CLIENT_PORT" reconfig -add "server.$id=$member;$CLIENT_PORT"
    exit 1
fi
# There is no quorum. After a full restart, the StatefulSet starts the next pod only when this one is ready.
# So report ready while too few pods exist to form a quorum.
all=0
existing=0
while IFS='.=:' read -r _ member name _; do
    all=$((all + 1))
    if getent hosts "$name.$DOMAIN" >/dev/null; then
        existing=$((existing + 1))
    elif [ "$member" -le "$id" ]; then
        exit 1
    fi
done < <(grep '^server\.' "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)")
[ $((existing * 2)) -le "$all" ]
