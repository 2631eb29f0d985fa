// Rules about settings that decide what happens when another server is slow or moves.
#include "effective/server_checks.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// The BookKeeper client keeps an acknowledged entry until all bookies have answered, and nothing limits the number of such entries.
void check_ack_quorum(const CheckedServer& server, std::span<const ActiveProperty> properties) {
  constexpr std::string_view kAck = "bookkeeper.ack.quorum.size";
  constexpr std::string_view kWrite = "bookkeeper.write.quorum.size";
  if (server.config.component != Component::segment_store) return;
  const std::int64_t ack = server.config.integer(kAck);
  const std::int64_t write = server.config.integer(kWrite);
  if (!server.config.property_or_default(kAck).known || !server.config.property_or_default(kWrite).known) return;
  const ActiveProperty* given_ack = given_property(properties, kAck);
  if (ack == 1 && given_ack != nullptr && server.run.platform.nodes != 1) {
    report_property(server.run, *given_ack, Severity::warning, Code::quorum_sizes,
                    "with an ack quorum of 1, a write is acknowledged when only one bookie has stored it, and is lost if that bookie fails",
                    write >= 2 ? value_hint(given_ack->cause, *given_ack->setting, "2")
                               : "set this option to \"2\", and set bookkeeper.ensemble.size and bookkeeper.write.quorum.size to \"3\"");
  }
  if (ack < 2 || ack >= write) return;
  const ActiveProperty* subject = given_ack != nullptr ? given_ack : given_property(properties, kWrite);
  if (subject == nullptr) return;
  report_property(server.run, *subject, Severity::warning, Code::slow_bookie,
                  concat({"the ack quorum (", std::to_string(ack), ") is smaller than the write quorum (", std::to_string(write),
                          "), so the entries for one slow bookie queue in the segment stores and can exhaust their memory"}),
                  value_hint(subject->cause, *subject->setting, std::to_string(subject == given_ack ? write : ack)));
}

void check_session_timeouts(const CheckedServer& server, std::span<const ActiveProperty> properties, const ZookeeperResource& zookeeper) {
  const ZookeeperConfig& config = value_or_empty(zookeeper.spec.config);
  const std::int64_t least = config.min_session_timeout.value_or(0);
  const std::int64_t most = config.max_session_timeout.value_or(0);
  for (const std::string_view key :
       {"zkTimeout", "bookkeeper.zk.connect.sessionTimeout.milliseconds", "controller.zk.connect.session.timeout.milliseconds",
        "pravegaservice.zk.connect.sessionTimeout.milliseconds"}) {
    const ActiveProperty* given = given_property(properties, key);
    const std::int64_t requested = given == nullptr ? 0 : server.config.integer(key);
    const bool is_long = most > 0 && requested > most;
    if (requested <= 0 || (!is_long && requested >= least)) continue;
    report_property(
        server.run, *given, Severity::warning, Code::session_timeout,
        concat({"ZookeeperCluster \"", zookeeper.name, "\" silently ", is_long ? "lowers" : "raises", " this session timeout to ",
                std::to_string(is_long ? most : least), " milliseconds"}),
        concat({"set spec.config.", is_long ? "max" : "min", "SessionTimeout of the ZookeeperCluster to ", std::to_string(requested)}));
  }
}

void check_dns_cache(const CheckedServer& server) {
  for (const Setting& option : server.config.jvm_options) {
    const bool is_negative = option.name == "networkaddress.cache.negative.ttl";
    if (!is_negative && option.name != "networkaddress.cache.ttl") continue;
    if (const Cause cause = server.cause_of_option(option)) {
      report(server.run, cause, Severity::warning, Code::property_without_effect,
             option.name + " is a security property, so Java ignores it as a system property and keeps caching addresses",
             concat({"use -Dsun.net.inetaddr.", is_negative ? "negative." : "", "ttl instead"}));
    }
  }
}

}  // namespace

void check_stalls(const CheckedServer& server, std::span<const ActiveProperty> properties, const ZookeeperResource* zookeeper) {
  check_ack_quorum(server, properties);
  if (zookeeper != nullptr) check_session_timeouts(server, properties, *zookeeper);
  check_dns_cache(server);
}

}  // namespace pvg::effective
