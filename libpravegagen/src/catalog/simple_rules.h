// Rules about the servers' settings that are one formula (relation.h). `validate` evaluates each formula on the effective configuration,
// and the CRDs contain the errors among them as CEL rules.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "catalog/properties.h"
#include "text/diagnostic.h"

namespace pvg {

struct SimpleRule {
  enum class Kind : std::uint8_t {
    fatal,    // The cluster cannot work. Operator mode only warns.
    webhook,  // The rule is fatal, and in operator mode the mirror of the upstream webhook checks `options` itself.
    probe,    // The probes of hardened mode depend on the value.
    advice,
  };
  Product product;
  Kind kind;
  Code code;
  std::string_view formula;  // A finding points to the first property before "if" that the user has set.
  std::string_view message;
  std::string_view hint;
};

inline constexpr std::string_view kProbesNeedHttp =
    "the probes need the HTTP server enabled on its default port; with this value the pods would never become ready";

inline constexpr auto kSimpleRules = std::to_array<SimpleRule>({
    {Product::pravega, SimpleRule::Kind::webhook, Code::quorum_sizes, "bookkeeper.write.quorum.size <= bookkeeper.ensemble.size",
     "the write quorum size must not exceed the ensemble size",
     "reduce bookkeeper.write.quorum.size, or increase bookkeeper.ensemble.size"},
    {Product::pravega, SimpleRule::Kind::webhook, Code::quorum_sizes, "bookkeeper.ack.quorum.size <= bookkeeper.write.quorum.size",
     "the ack quorum size must not exceed the write quorum size",
     "reduce bookkeeper.ack.quorum.size, or increase bookkeeper.write.quorum.size"},
    {Product::pravega, SimpleRule::Kind::webhook, Code::quorum_sizes,
     "not bookkeeper.write.quorum.racks.minimumCount.enable if bookkeeper.ensemble.size == 1",
     "with an ensemble size of 1, ledgers cannot be spread over several racks",
     "set `bookkeeper.write.quorum.racks.minimumCount.enable: \"false\"`"},
    {Product::pravega, SimpleRule::Kind::fatal, Code::container_counts, "controller.container.count == pravegaservice.container.count",
     "the controllers and the segment stores must have the same segment container count, which cannot change after the first start",
     "set controller.container.count and pravegaservice.container.count to the same value"},
    {Product::pravega, SimpleRule::Kind::probe, Code::forbidden_property, "pravegaservice.rest.listener.enable", kProbesNeedHttp,
     "set `pravegaservice.rest.listener.enable: \"true\"`, or remove this option"},
    {Product::pravega, SimpleRule::Kind::probe, Code::forbidden_property, "pravegaservice.rest.listener.port == 6061", kProbesNeedHttp,
     "set `pravegaservice.rest.listener.port: \"6061\"`, or remove this option"},
    {Product::bookkeeper, SimpleRule::Kind::probe, Code::forbidden_property, "httpServerEnabled", kProbesNeedHttp,
     "set `httpServerEnabled: \"true\"`, or remove this option"},
    {Product::bookkeeper, SimpleRule::Kind::probe, Code::forbidden_property, "httpServerPort == 8080", kProbesNeedHttp,
     "set `httpServerPort: \"8080\"`, or remove this option"},
    // A bookie stores its ID in its directories.
    {Product::bookkeeper, SimpleRule::Kind::advice, Code::lost_data, "useHostNameAsBookieID if bookieId == ''",
     "a bookie may reject its existing data after a restart, because this value makes its ID depend on the pod's IP address, which can "
     "change",
     "set `useHostNameAsBookieID: \"true\"`"},
    // A bookie needs about two minutes to stop and to start again.
    {Product::bookkeeper, SimpleRule::Kind::advice, Code::early_recovery, "lostBookieRecoveryDelay >= 120 if autoRecoveryDaemonEnabled",
     "this delay can expire before a bookie has restarted, so a node drain or upgrade can cause needless re-replication of the bookie's "
     "ledgers",
     "set `lostBookieRecoveryDelay: \"600\"` (10 minutes)"},
});

}  // namespace pvg
