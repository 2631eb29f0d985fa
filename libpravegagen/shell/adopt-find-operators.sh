# shellcheck shell=bash
# shellcheck disable=SC2043 # __TYPES__ is replaced with a list of words.
operators() {
  local found namespace name replicas account image type answer
  found=$(kubectl get "$1" --all-namespaces -o jsonpath='{.kind}{"\n"}{range .items[*]}{.metadata.namespace}{" "}{.metadata.name}{" "}{.spec.replicas}{"/ "}{'"$2"'.serviceAccountName}{"/ "}{'"$2"'.containers[*].image}{"\n"}{end}')
  [[ $found == List* ]] || { echo 'kubectl succeeded, but printed no list. Run the script again.' >&2; return 1; }
  while read -r namespace name replicas account image; do
    grep -qE __OPERATORS__ <<<"$image" || continue
    for type in __TYPES__; do
      account=${account%/}
      answer=$(kubectl auth can-i list "$type" -n __NAMESPACE__ --as="system:serviceaccount:$namespace:${account:-default}" </dev/null) || true
      case $answer in
      yes) echo "$namespace $name ${replicas%/}"; break ;;
      no) ;;
      *) echo "Cannot check whether $name in namespace $namespace manages these custom resources. This check requires RBAC permission to impersonate ServiceAccounts." >&2; return 1 ;;
      esac
    done
  done <<<"${found#List}"
}
