# shellcheck shell=sh
set -u
scope=pravegagen-check
request() {
    method=$1 path=$2 expected=$3 body=${4-}
    set -- -sS -m 60 -o /dev/null -w '%{http_code}' -X "$method" -H 'Content-Type: application/json'
    [ -z "$body" ] || set -- "$@" -d "$body"
    [ -z "${METHOD-}" ] || set -- "$@" -H "Authorization: $METHOD $TOKEN"
    status=$(curl -k --noproxy '*' "$@" "$CONTROLLER/v1/scopes$path")
    case " $expected " in *" $status "*) return 0 ;; esac
    echo "$method /v1/scopes$path returned HTTP status $status (expected: $expected)"
    return 1
}
check() {
    request POST '' '201 409' "{\"scopeName\":\"$scope\"}" &&
        request POST "/$scope/streams" '201 409' '{"streamName":"check","scalingPolicy":{"type":"FIXED_NUM_SEGMENTS","minSegments":1}}' &&
        request GET "/$scope/streams/check" 200 &&
        request PUT "/$scope/streams/check/state" 200 '{"streamState":"SEALED"}' &&
        request DELETE "/$scope/streams/check" '204 404' &&
        request DELETE "/$scope" '204 404'
}
until check; do sleep 5; done
echo 'Created and deleted a test stream'
