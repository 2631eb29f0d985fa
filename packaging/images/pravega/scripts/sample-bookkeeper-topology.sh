#!/bin/sh
# The default of bookkeeper.networkTopology.script.location. As in pravega/pravega, the last part of a bookie's address names its rack.
for address; do echo "/datacenter/rack-${address##*.}"; done
