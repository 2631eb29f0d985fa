# shellcheck shell=bash
{
  release=$(__KUBECTL__ get __NAME__ -o jsonpath='{.metadata.annotations.meta\.helm\.sh/release-name}/{.metadata.annotations.meta\.helm\.sh/release-namespace}')
  kubectl annotate --local --overwrite -f - -o json "meta.helm.sh/release-name=${release%/*}" "meta.helm.sh/release-namespace=${release#*/}" | __COMMAND__
}
