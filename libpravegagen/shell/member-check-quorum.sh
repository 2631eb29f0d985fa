# shellcheck shell=bash
pod=__POD__
serves() {
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "$1".__SERVICE__ __PORT__ 2>/dev/null | grep -qE '^Mode: (leader|follower)'
}
for ((end = SECONDS + 30; ; )); do
    count=0
    for ((i = 0; i < __REPLICAS__; i++)); do
        if [ "${pod%-*}-$i" != "$pod" ] && serves "${pod%-*}-$i"; then count=$((count + 1)); fi
    done
    ((count * 2 <= __REPLICAS__)) || break
    if ((SECONDS >= end)); then
        echo "PVG1915: only $count of __REPLICAS__ ZooKeeper members are serving without $pod, which is not a quorum."
        echo "Nothing was deleted, because $pod can have the only copy of recent changes. Bring the other members back first."
        exit 1
    fi
    sleep 5
done
if ! __MAY_RUN__ && serves "$pod"; then
    echo "$pod is serving, so nothing was deleted. Generate a new plan."
    exit 1
fi
echo "The other members have a quorum, so the volumes of $pod can be deleted"
