#!/bin/sh
# BookKeeper caches the rack of a host until the JVM exits, so the script fails for an unknown host instead of printing a default.
set -f
lookup() { if command -v getent >/dev/null; then getent hosts "$1"; else nslookup "$1"; fi; }
rack() {
    for name in "$@"; do
        pod=${name%%.*}
        statefulset=${pod%-*}
        case $statefulset in *-bookie-?*) echo "/${statefulset#*-bookie-}"; return ;; esac
    done
    return 1
}
for host in "$@"; do
    # shellcheck disable=SC2046 # The lookup prints an address and its names, which are separate arguments.
    if ! rack "$host" && ! rack $(lookup "$host"); then
        echo "$host is not a known bookie" >&2
        exit 1
    fi
done
