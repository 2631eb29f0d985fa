# shellcheck shell=sh
# Prints the time, and then "NOT_BEFORE NOT_AFTER FILE" for each certificate of a server, with the dates as YYMMDDhhmmss. The line of a
# trusted CA ends with " ca". The images have no common tool for this, and a second JVM is too slow. So it searches the DER encoding, which a
# JKS file contains unencrypted, for two adjacent UTCTime values. A date after 2049 has another type, and is ignored.
validity() {
    for dates in $(LC_ALL=C tr -c '0-9Z\027' . | tr '\027' T | grep -oE '(T\.[0-9]{12}Z){2}'); do
        echo "$(echo "$dates" | cut -c 3-14) $(echo "$dates" | cut -c 18-29) $1"
    done
}
stores() { grep -sE "^ssl\.(quorum\.)?$1\.location=" /conf/zoo.cfg | cut -d= -f2- | sort -u; }
pem_files() { echo "${JAVA_OPTS-}" | tr -d "\"'" | tr ' ' '\n' | grep -E "^-D$1=" | cut -d= -f2-; }
der() { sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$1" | grep -v '^-' | tr -d '\r' | base64 -d; }
date +%s
# shellcheck disable=SC2094 # The function only prints the name.
for file in $(stores keyStore) ${BK_tlsKeyStore-}; do validity "$file" <"$file"; done
# shellcheck disable=SC2094
for file in $(stores trustStore) ${BK_tlsTrustStore-}; do validity "$file ca" <"$file"; done
for file in $(pem_files '(controller|pravegaservice)\.[a-z.]*(certificate\.location|[cC]ertFile|tlsCertFile)'); do
    der "$file" | validity "$file"
done
for file in $(pem_files 'controller\.security\.tls\.trustStore\.location'); do der "$file" | validity "$file ca"; done
