# shellcheck shell=sh
# Prints the time, and then "NOT_BEFORE NOT_AFTER FILE" for each certificate of a server, with the dates as YYMMDDhhmmss. The images have
# no common tool for this, and a second JVM is too slow. So it searches the DER encoding, which a JKS file contains unencrypted, for two
# adjacent UTCTime values. A date after 2049 has another type, and is ignored.
validity() {
    for dates in $(LC_ALL=C tr -c '0-9Z\027' . | tr '\027' T | grep -oE '(T\.[0-9]{12}Z){2}'); do
        echo "$(echo "$dates" | cut -c 3-14) $(echo "$dates" | cut -c 18-29) $1"
    done
}
date +%s
for file in $(grep -sE '^ssl\.(quorum\.)?keyStore\.location=' /conf/zoo.cfg | cut -d= -f2- | sort -u) ${BK_tlsKeyStore-}; do
    # shellcheck disable=SC2094 # The function only prints the name.
    validity "$file" <"$file"
done
for file in $(echo "${JAVA_OPTS-}" | tr -d "\"'" | tr ' ' '\n' | grep -E '^-D(controller|pravegaservice)\.[a-z.]*(certificate\.location|[cC]ertFile|tlsCertFile)=' | cut -d= -f2-); do
    sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file" | grep -v '^-' | tr -d '\r' | base64 -d | validity "$file"
done
