# shellcheck shell=sh
umask 077
escaped() {
    printf '%s' "$1" | sed -e 's/[\\"]/\\&/g' -e '$!s/$/\\n/' | tr -d '\n'
}
