#!/usr/bin/env bash
# With TLS, the server does not answer `ruok` until there is a quorum, and a quorum needs the DNS names of ready pods.
# So a voter is ready when its port is open. The image's own probe handles a member that is not a voter yet.
# shellcheck source=/dev/null
. /conf/env.sh
(exec 3<>"/dev/tcp/localhost/$CLIENT_PORT") || exit 1
members=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
if grep -q "^server\.$(cat /data/myid)=.*:participant" "$members"; then
    exit 0
fi
__IMAGE_PROBE__
