# shellcheck shell=bash
zu() {
    timeout 15 java -Dlog4j.configuration=file:/conf/log4j-quiet.properties -Dlogback.configurationFile=/conf/logback-quiet.xml \
        -jar /opt/libs/zu.jar "$@"
}
