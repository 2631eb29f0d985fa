#include "model/scripts.h"

#include <algorithm>

#include "model/server_jar.h"
#include "model/shell_template.h"
#include "text/ascii.h"
#include "text/formatting.h"
#include "text/trim.h"

namespace pvg::scripts {

std::string quoted(std::string_view text) {
  const auto is_plain = [](char c) { return is_letter(c) || (c >= '+' && c <= ':') || c == '_' || c == '@' || c == '%' || c == '='; };
  return !text.empty() && std::ranges::all_of(text, is_plain) ? std::string(text) : shell_quote(text);
}

namespace {

// A server that is PID 1 itself has no children, and gets its signal from the kubelet.
constexpr std::string_view kStop =
#include "shell/stop-server.sh.inc"
    ;

std::string presence_test(std::string_view variable) { return concat({"[ -n \"$", variable, "\" ] || "}); }

// Replaces each user's password with the token.
std::string tokens_of_users(const std::vector<SecretProperty>& properties) {
  std::string out;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const SecretProperty& property = properties[i];
    if (property.user.empty()) continue;
    const std::string variable = "SECRET_" + std::to_string(i);
    const std::string problem = concat({"the key ", property.key, " of Secret ", property.secret, " has no password"});
    out +=
        concat({variable, "=$(basic_token ", quoted(property.user), " \"$", variable, "\") || { echo ", quoted(problem), "; exit 1; }\n"});
  }
  return out.empty() ? out : concat({basic_token_function(), out});
}

// Reads each value that has no key of its own from a line of another key, and exits with a message if it is missing there too.
std::string secrets_in_lines(const std::vector<SecretProperty>& properties) {
  std::string out;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    const SecretProperty& property = properties[i];
    if (property.line.key.empty()) continue;
    const std::string number = std::to_string(i);
    std::string value = "$(line \"$LINES_" + number + "\" " + quoted(property.line.name);
    if (property.line.field > 0) value += " | cut -d ';' -f " + std::to_string(property.line.field);
    out += "SECRET_" + number + "=${SECRET_" + number + ":-" + value + ")}\n";
    if (property.is_optional) continue;
    out += presence_test("SECRET_" + number) + "{ echo " +
           quoted("Secret " + property.secret + " has neither the key " + property.key + " nor a line " + property.line.name +
                  " in the key " + property.line.key) +
           "; exit 1; }\n";
  }
  constexpr std::string_view kLineFunction =
#include "shell/secret-line.sh.inc"
      ;
  return out.empty() ? out : concat({kLineFunction, out});
}

std::string with_await_zookeeper(std::string_view script) {
  constexpr std::string_view kFunction =
#include "shell/await-zookeeper.sh.inc"
      ;
  return shell_script(script, {{"__AWAIT_ZOOKEEPER__\n", std::string(kFunction)}});
}

}  // namespace

std::string auto_recovery_start() {
  constexpr std::string_view kScript =
#include "shell/autorecovery-start.sh.inc"
      ;
  return with_await_zookeeper(kScript);
}

std::string bookie_start(bool is_apache) {
  constexpr std::string_view kBefore =
#include "shell/bookie-before-start.sh.inc"
      ;
  constexpr std::string_view kApache =
#include "shell/apache-bookie-start.sh.inc"
      ;
  return concat(
      {with_await_zookeeper(kBefore), is_apache ? kApache : "exec /bin/bash /opt/bookkeeper/scripts/pravega_entrypoint.sh bookie\n"});
}

std::string stop() { return std::string(kStop); }

std::string segment_store_pre_stop() {
  constexpr std::string_view kScript =
#include "shell/segment-store-handover.sh.inc"
      ;
  return concat({shell_script(kScript, {{"__JAR__", std::string(server_jar::kPath)}}), kStop});
}

// Every call has a time limit, since zu waits three minutes for a connection; the last one ends within 50 s. Server and hook
// share a user, or the signal would be refused.
std::string zookeeper_pre_stop(bool is_official) {
  constexpr std::string_view kOperators =
#include "shell/zookeeper-zu.sh.inc"
      ;
  // The operator's image runs the script too, while an ensemble leaves it.
  constexpr std::string_view kServerIsFirst =
#include "shell/zookeeper-exit-if-pid-1.sh.inc"
      ;
  constexpr std::string_view kOfficial =
#include "shell/zookeeper-official-zu.sh.inc"
      ;
  constexpr std::string_view kScript =
#include "shell/zookeeper-pre-stop.sh.inc"
      ;
  const std::string script = shell_script(kScript, {{"__ZU_FUNCTION__\n", std::string(is_official ? kOfficial : kOperators)}});
  return concat({script, is_official ? kServerIsFirst : "", kStop});
}

std::string zookeeper_moved() {
  constexpr std::string_view kScript =
#include "shell/zookeeper-moved.sh.inc"
      ;
  return concat({"\n", kScript});
}

std::string_view zookeeper_client_options() {
  return
#include "shell/zookeeper-client-options.sh.inc"
      ;
}

std::string zookeeper_new_member() {
  constexpr std::string_view kScript =
#include "shell/zookeeper-new-member.sh.inc"
      ;
  return std::string(kScript);
}

std::string zookeeper_ready() {
  constexpr std::string_view kScript =
#include "shell/zookeeper-ready.sh.inc"
      ;
  return shell_script(kScript, {{"__IMAGE_PROBE__", std::string(kZookeeperReady)}});
}

// A failed lookup of the headless Service means "no ensemble" only if DNS works, which the script tests with the API server's name. It
// sends `srvr` through bash because not every image has nc, and reads the size back because zkCli.sh exits with 0 even if it never
// connected. Some tools scale the StatefulSet before this runs, so the last loop removes members that stopped but still have a vote.
std::string zookeeper_size(std::string_view cluster, std::string_view headless_service, std::string_view client_service,
                           std::int32_t client_port, std::int32_t size) {
  constexpr std::string_view kScript =
#include "shell/zookeeper-size.sh.inc"
      ;
  const std::string port = std::to_string(client_port);
  const std::string count = std::to_string(size);
  return shell_script(kScript,
                      {{"__HEADLESS_SERVICE__", quoted(headless_service)},
                       {"__SEND_SRVR__", quoted(concat({"exec 3<>/dev/tcp/", client_service, "/", port, "; echo srvr >&3; cat <&3"}))},
                       {"__SERVER__", quoted(concat({client_service, ":", port}))},
                       {"__ZNODE__", quoted(concat({"/zookeeper-operator/", cluster}))},
                       {"__DATA__", quoted("CLUSTER_SIZE=" + count)},
                       {"__SIZE__", count}});
}

std::string storage_check(std::string_view path) {
  constexpr std::string_view kScript =
#include "shell/storage-check.sh.inc"
      ;
  return shell_script(kScript, {{"__PATH__", std::string(path)}});
}

std::string write_argument_file(const std::vector<SecretProperty>& properties, std::string_view file) {
  constexpr std::string_view kPreamble =
#include "shell/argument-file.sh.inc"
      ;
  std::string out = concat({kPreamble, secrets_in_lines(properties), tokens_of_users(properties), "{\n"});
  for (std::size_t i = 0; i < properties.size();) {
    const std::string& property = properties[i].property;
    std::string value;
    do {
      if (!properties[i].before.empty()) value += quoted(properties[i].before);
      if (!properties[i].secret.empty()) value += "\"$SECRET_" + std::to_string(i) + "\"";
      ++i;
    } while (i < properties.size() && properties[i].property.empty());
    out += "    printf '\"-D%s=%s\"\\n' " + quoted(property) + " \"$(escaped " + value + ")\"\n";
  }
  out += "} >" + quoted(file) + "\n";
  return out;
}

std::string alternative_variable(std::string_view script, std::string_view variable) {
  constexpr std::string_view kPrefix = "SECRET_";
  const bool is_required = variable.starts_with(kPrefix) && script.find(presence_test(variable)) != std::string_view::npos;
  return is_required ? concat({"LINES_", variable.substr(kPrefix.size())}) : "";
}

std::string_view basic_token_function() {
  return
#include "shell/basic-token.sh.inc"
      ;
}

std::string topology() {
  return
#include "shell/rack-topology.sh.inc"
      ;
}

}  // namespace pvg::scripts
