# shellcheck shell=sh
# shellcheck disable=SC2086 # pids is a list of words.
# PID 1 can be a shell that does not forward signals, so this hook sends SIGTERM to its children. It skips zombies, which never exit.
# In a shared PID namespace, PID 1 is not part of this container.
[ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
# A shell that polls has no child between two commands, and exits only if this hook interrupts its `sleep 1`.
idle=0
while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
    pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
    idle=$((idle + 1))
    [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
    sleep 0.3
done
