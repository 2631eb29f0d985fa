#include "model/scripts.h"

#include <algorithm>

#include "text/ascii.h"
#include "text/trim.h"

namespace pvg::scripts {

std::string quoted(std::string_view text) {
  const auto is_plain = [](char c) { return is_letter(c) || (c >= '+' && c <= ':') || c == '_' || c == '@' || c == '%' || c == '='; };
  if (!text.empty() && std::all_of(text.begin(), text.end(), is_plain)) return std::string(text);
  if (text.find('\'') == std::string_view::npos) return concat({"'", text, "'"});
  std::string out = "'";
  for (const char c : text) {
    if (c == '\'') {
      out += "'\\''";
    } else {
      out += c;
    }
  }
  return out + "'";
}

namespace {

// A server that is PID 1 itself has no children, and gets its signal from the kubelet.
constexpr std::string_view kStop = R"(# PID 1 may be a shell that hands no signal on, neither to its server nor to what it waits in.
while pids=$(grep -ls '^PPid:.1$' /proc/[0-9]*/status | cut -d/ -f3) && [ -n "$pids" ]; do
    kill -TERM $pids
    sleep 1
done
)";

// Takes what has no key of its own from a line, and ends with a word about what is nowhere.
std::string secrets_in_lines(const std::vector<SecretProperty>& properties) {
  std::string out;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const SecretProperty& property = properties[i];
    if (property.line.key.empty()) continue;
    const std::string number = std::to_string(i);
    std::string value = "$(line \"$LINES_" + number + "\" " + quoted(property.line.name);
    if (property.line.field > 0) value += " | cut -d ';' -f " + std::to_string(property.line.field);
    out += "SECRET_" + number + "=${SECRET_" + number + ":-" + value + ")}\n";
    out +=
        "[ -n \"$SECRET_" + number + "\" ] || { echo " +
        quoted("the Secret " + property.secret + " has no " + property.key + ", nor " + property.line.name + " in " + property.line.key) +
        "; exit 1; }\n";
  }
  if (out.empty()) return out;
  return R"(line() {
    printf '%s\n' "$1" | tr -d '\r' | sed -n "s/^$2: *\"\{0,1\}\([^\"]*\)\"\{0,1\} *$/\1/p"
}
)" + out;
}

}  // namespace

std::string stop() { return std::string(kStop); }

// Every call has a time limit, since zu waits three minutes for a connection; the last one ends within 50 s. Server and hook
// share a user, or the signal would be refused.
std::string zookeeper_pre_stop(bool is_official) {
  constexpr std::string_view kOperators = R"(zu() {
    timeout 15 java -Dlog4j.configuration=file:/conf/log4j-quiet.properties -jar /opt/libs/zu.jar "$@"
}
)";
  // The operator's image runs the script too, while an ensemble leaves it.
  constexpr std::string_view kServerIsFirst =
      R"(# A server that is PID 1 gets its signal itself. What timeout has ended stays beneath it for good, and would be waited for.
grep -qx java /proc/1/comm && exit 0
)";
  constexpr std::string_view kOfficial = R"(zu() {
    case $1 in
    remove) set -- reconfig -remove "$3" ;;
    sync) set -- get "$3" ;;
    esac
    timeout 15 zkCli.sh -waitforconnection -server "localhost:$CLIENT_PORT" "$@" | sed -n 's/^CLUSTER_SIZE=//p'
    return "${PIPESTATUS[0]}"
}
)";
  return concat({R"(#!/usr/bin/env bash
# Leaves the ensemble when this member is being scaled away, but not when all are paused; whatever fails, stops the server.

)",
                 is_official ? kOfficial : kOperators,
                 R"(
leave() {
    # Servers answer no one while they elect a leader. Who has left already may leave again.
    until zu remove "localhost:$CLIENT_PORT" "$id"; do
        [ "$SECONDS" -lt 35 ] || return
        sleep 1
    done
    # The volume may be used again: by this folder the start script would take the member for one that is still there. Half of the
    # folder would be worse, so it goes at once.
    mv /data/conf /data/conf-of-one-that-left && rm -r /data/conf-of-one-that-left
}

. /conf/env.sh
id=$(cat /data/myid)
size=$(zu sync "localhost:$CLIENT_PORT" "/zookeeper-operator/$CLUSTER_NAME")
case $size in
'' | *[!0-9]*) size=$CLUSTER_SIZE ;;
esac
echo "pre-stop: member $id, ensemble of $size"
if [ "$id" -gt "$size" ]; then
    leave
fi
)",
                 is_official ? kServerIsFirst : "", kStop});
}

std::string zookeeper_moved() {
  return R"(
if [[ $0 == *zookeeperStart.sh ]]; then
    for file in /data/zoo.cfg.dynamic* /data/conf/zoo.cfg.dynamic*; do
        [[ ! -f $file ]] || sed -i "s/=\($CLUSTER_NAME-[0-9]*\)\.[^:]*:/=\1.$DOMAIN:/" "$file"
    done
fi
)";
}

std::string zookeeper_ready() {
  return R"(#!/usr/bin/env bash
# With TLS the server closes every connection until it follows a leader, so it cannot be asked `ruok` before. A voter is ready when
# its port is open: the others need its name to find a majority. Who is no voter yet is for the image's script.
. /conf/env.sh
(exec 3<>"/dev/tcp/localhost/$CLIENT_PORT") || exit 1
members=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
if grep -q "^server\.$(cat /data/myid)=.*:participant" "$members"; then
    exit 0
fi
)" + std::string(kZookeeperReady) +
         "\n";
}

std::string zookeeper_size(std::string_view cluster, std::string_view headless_service, std::string_view client_service,
                           std::int32_t client_port, std::int32_t size) {
  const std::string port = std::to_string(client_port);
  const std::string count = std::to_string(size);
  const std::string node = quoted(concat({"/zookeeper-operator/", cluster}));
  const std::string data = quoted("CLUSTER_SIZE=" + count);
  // clang-format off
  return concat({
      // Where not even the API server has a name, nothing was learnt.
      "if ! getent hosts ", quoted(headless_service), "; then\n"
      "    getent hosts kubernetes.default.svc || { echo 'names cannot be looked up'; exit 1; }\n"
      "    echo 'no ensemble yet'\n    exit 0\nfi\n"
      // Not every image has a program for it.
      "until timeout 10 bash -c ", quoted(concat({"exec 3<>/dev/tcp/", client_service, "/", port, "; echo srvr >&3; cat <&3"})),
      " | grep -q '^Mode: '; do\n"
      "    echo 'waiting for the ensemble'\n    sleep 5\ndone\n"
      "zk() { timeout 60 zkCli.sh -server ", quoted(concat({client_service, ":", port})), " \"$@\"; }\n"
      "zk create /zookeeper-operator ''\n"
      "zk create ", node, " ", data, "\n"
      "zk set ", node, " ", data, "\n"
      // Its exit code is 0 too when it was never connected.
      "zk get ", node, " | grep -qx ", data, " || exit 1\n"
      // Some tools change the StatefulSet first. Who left before the size was known still has a vote.
      "size=", count, R"(
for _ in 1 2 3 4 5 6; do
    members=$(zk config | sed -n 's/^server\.\([0-9]*\)=\([^:]*\):.*;\(.*:\)\{0,1\}\([0-9]*\)$/\1 \2 \4/p')
    surplus=$(awk -v size="$size" '$1 > size' <<<"$members")
    [ -z "$members" ] || [ -n "$surplus" ] || exit 0
    silent=
    while read -r id host port; do
        [ -z "$id" ] || timeout 5 bash -c "exec 3<>/dev/tcp/$host/$port" || silent+=${silent:+,}$id
    done <<<"$surplus"
    [ -z "$silent" ] || zk reconfig -remove "$silent"
    sleep 5
done
[ -n "$members" ] && [ -z "$silent" ]
)"});
  // clang-format on
}

std::string storage_check(std::string_view path) {
  return "for folder in " + std::string(path) + " " + std::string(path) + R"(/_system; do
    [ ! -e "$folder" ] || [ -w "$folder" ] && continue
    ls -ldn "$folder"
    echo "user $(id -u) may not write there: on the storage, chown -R $(id -u):$(id -g) the folder, or let the pods run as its owner"
    exit 1
done
)";
}

std::string write_argument_file(const std::vector<SecretProperty>& properties, std::string_view file) {
  std::string out = R"(umask 077
escaped() {
    printf '%s' "$1" | awk 'NR > 1 { printf "\\n" } { gsub(/[\\"]/, "\\\\&"); printf "%s", $0 }'
}
)" + secrets_in_lines(properties) +
                    "{\n";
  for (std::size_t i = 0; i < properties.size();) {
    const std::string& property = properties[i].property;
    std::string value;
    do {
      if (!properties[i].before.empty()) value += quoted(properties[i].before);
      value += "\"$SECRET_" + std::to_string(i) + "\"";
      ++i;
    } while (i < properties.size() && properties[i].property.empty());
    out += "    printf '\"-D%s=%s\"\\n' " + quoted(property) + " \"$(escaped " + value + ")\"\n";
  }
  out += "} >" + quoted(file) + "\n";
  return out;
}

std::string topology(const std::vector<std::pair<std::string, std::string>>& racks) {
  std::string out = R"(#!/bin/sh
# BookKeeper keeps a rack until its JVM ends, so a host that is not known must get none.
rack() {
    for name in "$@"; do
        pod=${name%%.*}
        case ${pod%-*} in
)";
  for (const auto& [set, zone] : racks) out += "        " + quoted(set) + ") echo " + quoted("/" + zone) + "; return ;;\n";
  return out + R"(        esac
    done
    return 1
}
for host in "$@"; do
    if ! rack "$host" && ! rack $(getent hosts "$host"); then
        echo "$host is no bookie" >&2
        exit 1
    fi
done
)";
}

}  // namespace pvg::scripts
