# shellcheck shell=sh
# Mode bits do not show ACLs, NFS ID mapping or a read-only mount, so the check creates a file.
for directory in __PATH__ __PATH__/_system; do
    [ -e "$directory" ] || continue
    if result=$(mktemp "$directory/.write-check.XXXXXX" 2>&1); then
        rm -f "$result"
        continue
    fi
    echo "$result"
    # The segment store must start on a full volume, because it is needed to delete data.
    case $result in *'No space left'* | *uota*) continue ;; esac
    ls -ldn "$directory"
    echo "User $(id -u) cannot create files in $directory. Make sure that the volume is not read-only. Then either run" \
        "'chown -R $(id -u):$(id -g)' on that directory of the storage server, or set runAsUser of the segment stores to its owner."
    exit 1
done
