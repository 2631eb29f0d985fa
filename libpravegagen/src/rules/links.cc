#include "rules/links.h"
#include "schema/pass_through_type.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "resources/bookkeeper_image.h"
#include "resources/object_names.h"
#include "resources/operator_values.h"
#include "resources/version.h"
#include "rules/rule_tools.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/quantity.h"

namespace pvg {

namespace {

class Reporter {
 public:
  Reporter(Mode mode, Diagnostics& diagnostics) : mode_(mode), diagnostics_(diagnostics) {}

  [[gnu::cold]] void warning(Code code, const Document& document, FieldPath path, std::string message, std::string hint) {
    add(Severity::warning, code, document, std::move(path), std::move(message), std::move(hint));
  }
  // An error where the stack cannot work, which operator mode says as a warning.
  [[gnu::cold]] void harm(Code code, const Document& document, FieldPath path, std::string message, std::string hint) {
    add(mode_ == Mode::operators ? Severity::warning : Severity::error, code, document, std::move(path), std::move(message),
        std::move(hint));
  }

 private:
  void add(Severity severity, Code code, const Document& document, FieldPath path, std::string message, std::string hint) {
    diagnostics_.add(diagnostic_at(document, severity, code, std::move(path), std::move(message), std::move(hint)));
  }

  Mode mode_;
  Diagnostics& diagnostics_;
};

// The images carry clients and servers of one release; others were never tried together.
void check_versions(const PravegaResource& pravega, const BookkeeperResource& bookkeeper, Reporter& reporter) {
  if (is_apache_bookkeeper(bookkeeper.spec)) return;  // which was tried with the clients of 0.13
  const auto ours = normalize_version(value_or_empty(pravega.spec.version));
  const auto theirs = normalize_version(value_or_empty(bookkeeper.spec.version));
  if (!ours || !theirs) return;
  const auto release = [](const std::string& version) { return version.substr(0, version.rfind('.')); };
  if (release(*ours) == release(*theirs)) return;
  reporter.warning(Code::version_skew, *bookkeeper.document, field_path<&BookkeeperClusterSpec::version>(),
                   "the bookies run version " + *theirs + ", but PravegaCluster " + quoted(pravega.name) + " runs " + *ours +
                       "; this combination is untested",
                   "set spec.version of both resources to the same minor version");
}

// The bookies of a converted resource need a ConfigMap, which is made with them. That of a ZookeeperCluster of the same name has the same
// name, and holds nothing that the bookies need.
void check_made_up_config_maps(const Program& program, Diagnostics& diagnostics) {
  for (const InputConfigMap& map : program.config_maps) {
    if (!map.made_up) continue;
    const auto same = std::find_if(program.zookeeper.begin(), program.zookeeper.end(), [&](const ZookeeperResource& z) {
      return names::zookeeper_config(z.name) == map.name && (map.namespace_.empty() || z.namespace_ == map.namespace_);
    });
    if (same == program.zookeeper.end()) continue;
    diagnostics.add(diagnostic_at(*map.document, Severity::error, Code::ledger_path_unknown, {"metadata", "name"},
                                  "the bookies read PRAVEGA_CLUSTER_NAME from ConfigMap " + quoted(map.name) +
                                      ", but the ZookeeperCluster generates a different ConfigMap with the same name",
                                  "run `pravegagen convert`, then rename the bookies' ConfigMap in its output and update spec.envVars"));
  }
}

// The address of a server without a namespace is a short name.
template <typename Client, typename Server>
void check_server_namespace(const Client& client, const Server* server, Reporter& reporter) {
  if (server == nullptr || !server->namespace_.empty() || client.namespace_.empty()) return;
  reporter.warning(
      Code::no_namespace, *server->document, {"metadata"},
      "this resource has no namespace, so its clients find it only if it is applied to their namespace " + quoted(client.namespace_),
      "set metadata.namespace or pass --namespace");
}

// A client reads the trust store of a server's Secret, and a pod sees only Secrets of its own namespace.
template <typename Client, typename Server>
void check_trust_store(const Client& client, const Server* server, Reporter& reporter) {
  if (server == nullptr || !server->spec.tls || server->namespace_ == client.namespace_) return;
  const std::string& secret = value_or_empty(server->spec.tls->secret_name);
  reporter.warning(Code::secret_elsewhere, *client.document, {"metadata", "namespace"},
                   "the TLS truststore for connecting to " + quoted(server->name) + " is in Secret " + quoted(secret) + " in namespace " +
                       quoted(server->namespace_) + ", but pods can only mount Secrets from their own namespace",
                   "copy that Secret's truststore and password to a Secret of the same name in namespace " + quoted(client.namespace_));
}

// The BookKeeper client of 4.14, which Pravega has up to 0.13, brings the FIPS edition of Bouncy Castle for TLS, and Pravega itself
// the other one: in one JVM neither loads beside the other, and the segment store never serves (tried with real processes).
void check_bookie_tls(const PravegaResource& pravega, const BookkeeperResource* bookkeeper, Reporter& reporter) {
  if (bookkeeper == nullptr || !bookkeeper->spec.tls) return;
  const auto version = normalize_version(value_or_empty(pravega.spec.version));
  if (version && !is_version_below(*version, "0.14.0")) return;
  reporter.harm(Code::unsupported_version, *bookkeeper->document, field_path<&BookkeeperClusterSpec::tls>(),
                "the segment stores of " + quoted(pravega.name) +
                    " cannot connect to bookies over TLS: Pravega images up to 0.13 contain two conflicting Bouncy Castle libraries",
                "remove this field, and encrypt the pod network instead (for example with a network plugin that uses WireGuard)");
}

// JDK_JAVA_OPTIONS, by which the password reaches the JVM, is of Java 9 (docker/bookkeeper/entrypoint.sh of pravega/pravega:
// Java 11 since 0.9).
void check_bookie_java(const BookkeeperResource& bookkeeper, const ZookeeperResource* zookeeper, Reporter& reporter) {
  if (zookeeper == nullptr || !zookeeper->spec.tls) return;
  const auto version = normalize_version(value_or_empty(bookkeeper.spec.version));
  if (!version || !is_version_below(*version, "0.9.0")) return;
  reporter.harm(Code::unsupported_version, *bookkeeper.document, field_path<&BookkeeperClusterSpec::version>(),
                "bookies of version " + *version + " cannot connect to ZookeeperCluster " + quoted(zookeeper->name) +
                    " over TLS: their Java runtime is too old to receive the truststore password",
                "upgrade the bookies to 0.9 or later first");
}

}  // namespace

const BookkeeperResource* bookies_used_by(const Program& program, const Links& links, std::size_t pravega, Mode mode) {
  const bool has_default = mode == Mode::operators && program.bookkeeper.size() == 1 &&
                           program.bookkeeper.front().namespace_ == program.pravega[pravega].namespace_;
  const BookkeeperResource* linked = links.pravega[pravega].bookkeeper;
  return linked == nullptr && has_default ? &program.bookkeeper.front() : linked;
}

void check_links(const Program& program, const Links& links, Mode mode, Diagnostics& diagnostics) {
  Reporter reporter(mode, diagnostics);
  for (std::size_t i = 0; i < links.pravega.size(); ++i) {
    const BookkeeperResource* bookkeeper = bookies_used_by(program, links, i, mode);
    if (bookkeeper == nullptr) continue;
    check_versions(program.pravega[i], *bookkeeper, reporter);
  }
  for (std::size_t i = 0; i < links.pravega.size(); ++i) {
    check_server_namespace(program.pravega[i], links.pravega[i].zookeeper, reporter);
    check_trust_store(program.pravega[i], links.pravega[i].zookeeper, reporter);
    check_server_namespace(program.pravega[i], links.pravega[i].bookkeeper, reporter);
    check_trust_store(program.pravega[i], links.pravega[i].bookkeeper, reporter);
    check_bookie_tls(program.pravega[i], links.pravega[i].bookkeeper, reporter);
  }
  for (std::size_t i = 0; i < links.bookkeeper.size(); ++i) {
    check_server_namespace(program.bookkeeper[i], links.bookkeeper[i].zookeeper, reporter);
    check_trust_store(program.bookkeeper[i], links.bookkeeper[i].zookeeper, reporter);
    check_bookie_java(program.bookkeeper[i], links.bookkeeper[i].zookeeper, reporter);
  }
  check_made_up_config_maps(program, diagnostics);
}

}  // namespace pvg
