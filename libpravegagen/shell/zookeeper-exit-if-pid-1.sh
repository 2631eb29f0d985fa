# shellcheck shell=bash
# If the server is PID 1, the kubelet sends it SIGTERM after this hook.
grep -qx java /proc/1/comm && exit 0
