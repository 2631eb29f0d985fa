# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # This fragment is part of plan-update.sh.
class=$(__KUBECTL__ get __NAME__ -o jsonpath='{.spec.loadBalancerClass}')
[ -z "$class" ] || whole=$(kubectl patch --local -f - --type=merge -p '{"spec":{"loadBalancerClass":"'"$class"'"}}' -o json <<<"$new")
