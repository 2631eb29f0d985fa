#include "rules/bookie_autoscaling.h"

#include <string>
#include <utility>

#include "resources/bookkeeper_image.h"
#include "resources/spec_access.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/quantity.h"

namespace pvg {

namespace {

struct BookieScalerRules {
  const RunConfig& config;
  Diagnostics& diagnostics;
  const BookieAutoscalerConfig& scaler = value_or_empty(value_or_empty(config.spec.autoscaling).bookie);
  std::int32_t min = scaler.min.value_or(0);
  std::int32_t max = scaler.max.value_or(0);

  void report(Severity severity, Code code, std::string_view field, std::string message, std::string hint) const {
    const FieldPath path = {"spec", "autoscaling", "bookie"};
    diagnostics.add(
        diagnostic_at(*config.document, severity, code, field.empty() ? path : path / field, std::move(message), std::move(hint)));
  }

  void check_range() const {
    if (min > max) {
      report(Severity::error, Code::out_of_range, "min", concat({"must not be greater than max (", std::to_string(max), ")"}),
             "lower min, or increase max");
    }
    // With fewer nodes than `min`, the bookies can share nodes at every count.
    if (const std::int32_t nodes = config.spec.nodes.value_or(0); min <= nodes && nodes < max) {
      report(Severity::error, Code::unschedulable, "max",
             concat({"each bookie needs its own node, but spec.nodes is ", std::to_string(nodes),
                     ", so the other bookies would stay Pending"}),
             concat({"set `max: ", std::to_string(nodes), "`, or set spec.nodes to the number that your node autoscaler can reach"}));
    }
    if (const auto rate = Quantity::parse(scaler.write_rate.value_or("")); rate && rate->value() < 1024) {
      report(Severity::error, Code::out_of_range, "writeRate", "must be at least 1Ki; the unit is bytes per second",
             "set `writeRate: 50Mi`, for example");
    }
  }

  void check_bookies(const BookkeeperResource& bookkeeper) const {
    const std::string title = "BookkeeperCluster " + quoted(bookkeeper.name);
    if (!is_scraped(bookkeeper.spec.metrics)) {
      report(Severity::warning, Code::nothing_to_scrape, "", title + " exposes no Prometheus metrics, so the autoscaler has no write rate",
             "set `metrics: {provider: prometheus}` in its spec");
    }
    if (!scaler.scale_down.value_or(false)) return;
    if (!is_apache_bookkeeper(bookkeeper.spec)) {
      report(Severity::error, Code::unsupported_version, "scaleDown",
             "the image of " + title + " cannot make a bookie read-only, so ledgers could lose a replica during each scale-down",
             "use the image apache/bookkeeper, or remove this field");
    }
    if (!bookkeeper.spec.auto_recovery.value_or(true)) {
      report(Severity::error, Code::lost_data, "scaleDown", title + " has no auto-recovery, which the removal of a bookie requires",
             "set its spec.autoRecovery to true, or remove this field");
    }
  }
};

}  // namespace

void check_bookie_autoscaling(const Program& program, const RunConfig& config, std::optional<Severity> without_operator,
                              Diagnostics& diagnostics) {
  if (!value_or_empty(config.spec.autoscaling).bookie) return;
  const BookieScalerRules rules{config, diagnostics};
  if (without_operator && !program.bookkeeper.empty()) {
    rules.report(*without_operator, Code::needs_operator, "",
                 "this field requires the pravegagen operator, which drains each bookie that the autoscaler removes",
                 "install the operator and apply the custom resources with kubectl; or remove this field and set spec.replicas");
  }
  if (rules.min < 1 || rules.max < 1) return;  // The schema reports these.
  rules.check_range();
  for (const BookkeeperResource& bookkeeper : program.bookkeeper) rules.check_bookies(bookkeeper);
}

}  // namespace pvg
