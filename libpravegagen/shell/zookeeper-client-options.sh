# shellcheck shell=bash
# The probe and the stop hook start a client JVM beside the server. It gets only the server's system properties, which TLS and SASL need.
# The other options can load an agent, open a port that the server already has, or reserve the server's heap a second time.
keep_only_properties() {
    local name rest kept word="^[[:space:]]*(([^[:space:]\"']|\"[^\"]*\"|'[^']*')+)(.*)$"
    for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS JVMFLAGS; do
        rest=${!name-} kept=''
        while [[ $rest =~ $word ]]; do
            rest=${BASH_REMATCH[3]}
            case ${BASH_REMATCH[1]//[\"\']/} in -Dcom.sun.management.*) ;; -D*) kept+=" ${BASH_REMATCH[1]}" ;; esac
        done
        if [[ $kept ]]; then export "$name=${kept# }"; else unset "$name"; fi
    done
}
case $0 in *[rR]eady.sh | *pre-stop.sh | *Teardown.sh) keep_only_properties ;; esac
