# shellcheck shell=bash
set -eu
__SETTINGS__
while true; do
    if ! ledgers=$(/opt/bookkeeper/bin/bookkeeper shell listunderreplicated -printmissingreplica 2>&1); then
        echo "$ledgers"
        exit 1
    fi
    if ! echo "$ledgers" | grep -i 'missing *replica'; then
        echo "No ledger is under-replicated"
        exit 0
    fi
    echo "These ledgers are under-replicated. Waiting for autorecovery to re-replicate them."
    sleep 30
done
