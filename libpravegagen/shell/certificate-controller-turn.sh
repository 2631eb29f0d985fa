# shellcheck shell=sh
addresses() { python3 -c 'import socket, sys; [print(a[4][0]) for a in socket.getaddrinfo(sys.argv[1].encode(), None)]' "$1" | sort -u; }
may_restart() {
    peers=$(addresses __PEER_SERVICE__)
    next=$(echo "$peers" | sed -n "$(($1 % $(echo "$peers" | wc -l) + 1))p")
    [ -n "$next" ] && addresses "$(hostname)" | grep -qxF "$next" || return
    [ "$peers" != "$next" ] || return 0
    for peer in $(echo "$peers" | grep -vxF "$next" | sed 's/.*:.*/[&]/'); do
        [ "$(curl -gfsk -m 2 "https://$peer:__PORT__/v1/health/readiness")" != true ] || return 0
    done
    return 1
}
