# shellcheck shell=bash
{
  new=$(cat)
  whole=$new
__KEEP_FIELDS__
  exact() { for _ in 1 2 3 4 5; do if __KUBECTL__ replace -f - "$@" <<<"$whole"; then return; fi; sleep 1; done; return 1; }
  is=$(__KUBECTL__ apply __FLAGS__ --dry-run=server -f - -o jsonpath='{.metadata.labels}{.data}{.spec}{.rules}' <<<"$new" 2>/dev/null |
    sed -E 's/,"[^"]*restartedAt":"[^"]*"//; s/"[^"]*restartedAt":"[^"]*",?//') || is=
  wanted=$(exact --dry-run=server -o jsonpath='{.metadata.labels}{.data}{.spec}{.rules}' 2>/dev/null) || wanted=$is
  if [ "$is" != "$wanted" ]; then exact; fi
  __KUBECTL__ apply __FLAGS__ -f - <<<"$new"
  others=$(__KUBECTL__ get __NAME__ --show-managed-fields -o jsonpath='{range .metadata.managedFields[*]}{.manager}/{.operation}/{.subresource}{"\n"}{end}' |
    awk -F/ '$0 != "kubectl/Apply/" && $3 != "status" { all = "{\"op\":\"remove\",\"path\":\"/metadata/managedFields/" NR - 1 "\"}" (all ? "," all : "") } END { print all }')
  if [ -n "$others" ]; then __KUBECTL__ patch __NAME__ --type=json -p "[$others]"; fi
}
