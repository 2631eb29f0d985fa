# shellcheck shell=sh
addresses() { python3 -c 'import socket, sys; [print(a[4][0]) for a in socket.getaddrinfo(sys.argv[1].encode(), None)]' "$1" | sort -u; }
is_ready() { [ "$(curl -gfsk --noproxy '*' -m 2 "https://$1:__PORT__/v1/health/readiness")" = true ]; }
may_restart() {
    peers=$(addresses __PEER_SERVICE__)
    next=$(echo "$peers" | sed -n "$(($1 % $(echo "$peers" | wc -l) + 1))p")
    [ -n "$next" ] && addresses "$(hostname)" | grep -qxF "$next" || return
    [ "$peers" != "$next" ] || return 0
    for peer in $(echo "$peers" | grep -vxF "$next" | sed 's/.*:.*/[&]/'); do
        if is_ready "$peer"; then return 0; fi
    done
    # If no controller is ready, a restart interrupts nothing, and the old certificate can be the cause.
    ! is_ready localhost
}
