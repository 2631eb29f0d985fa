# shellcheck shell=bash
# shellcheck disable=SC2034 # The commands that replace __ACTION__ use the variables.
uids=__UIDS__
types=__TYPES__
[ -n "$types" ]
owned=$(__KUBECTL__ get "$types" -o jsonpath='{.kind}{"\n"}{range .items[*]}{.apiVersion}{" "}{.kind}{" "}{.metadata.name}{" "}{.metadata.ownerReferences[*].uid}{"\n"}{end}')
[[ $owned == List* ]] || { echo 'kubectl succeeded, but printed no list. Run the script again.' >&2; exit 1; }
while read -r version kind name owners; do
  case "$version" in */*) type=$kind.${version#*/}.${version%/*} ;; *) type=$kind ;; esac
  for owner in $owners; do
    case "$uids" in *" $owner "*) ;; *) continue ;; esac
    __ACTION__
  done
done <<<"${owned#List}"
