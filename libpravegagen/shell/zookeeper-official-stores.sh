# shellcheck shell=bash
# ZooKeeper watches the keystore file names, but the kubelet only changes the ..data link. Recreate the links to trigger a reload.
if [[ ! -L __SEEN__/renewed || $(readlink __SEEN__/renewed) != $(readlink __MOUNTED__/..data) ]]; then
    mkdir -p __SEEN__
    ln -sf __MOUNTED__/*.jks __SEEN__
    ln -sfn "$(readlink __MOUNTED__/..data)" __SEEN__/renewed
fi
