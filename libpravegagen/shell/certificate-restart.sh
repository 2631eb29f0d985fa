# shellcheck shell=sh
__MAY_RESTART__
restart_for_certificate() {
    now=$(date +%s)
    [ $((now % 67)) -lt 40 ] || return
    for server in $(cat /proc/[0-9]*/stat | awk '$2 == "(java)" { print $22 ":" $1 }' | sort -n) ''; do
        [ -n "$server" ] || return
        [ "$(cat "/proc/${server#*:}/cgroup")" != "$(cat /proc/self/cgroup)" ] || break
    done
    started=$(($(awk '$1 == "btime" { print $2 }' /proc/stat) + ${server%:*} / 100))
    renewed=$(stat -Lc %Y __DIRECTORY__/..data) || return
    [ "$renewed" -gt $((started + 2)) ] && [ "$renewed" -le "$now" ] && may_restart $((now / 67)) || return
    echo 'restarted to load a renewed certificate' | tee /dev/termination-log
    kill -TERM "${server#*:}"
}
if restart_for_certificate 2>/dev/null; then exit 1; fi
