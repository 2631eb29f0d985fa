#include "status/stream_check.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
#include "resources/ports.h"

#include "compare/object_shapes.h"
#include "compare/own_job.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

constexpr std::int32_t kSeconds = 900;  // as long as a new cluster may take

// Each step may have been done by an attempt before, so it also takes the answer that it would get then.
constexpr std::string_view kCheckScript =
#include "shell/stream-check.sh.inc"
    ;

std::string address(const StreamCheck& check) {
  std::int64_t port = kControllerRestPort;
  const Value* ports = member_at(check.service->tree, "spec.ports");
  if (ports != nullptr && ports->is_list()) {
    for (const Value& one : ports->items()) {
      const Value* number = one.find("port");
      if (one.text_at("name") == names::kRestPort && number != nullptr && number->kind() == Kind::integer) port = number->integer();
    }
  }
  return (check.tls ? "https://" : "http://") + check.service->name + ":" + std::to_string(port);
}

Value environment(const StreamCheck& check) {
  Value out = Value::list({Value::map({{"name", "CONTROLLER"}, {"value", address(check)}})});
  if (check.credentials.empty()) return out;
  const auto from_secret = [&](std::string_view name, std::string_view key) {
    const Value reference = Value::map({{"key", key}, {"name", check.credentials}});
    out.push_back(Value::map({{"name", name}, {"valueFrom", Value::map({{"secretKeyRef", reference}})}}));
  };
  from_secret("METHOD", "pravega.client.auth.method");
  from_secret("TOKEN", "pravega.client.auth.token");
  return out;
}

}  // namespace

Value stream_check_job(const StreamCheck& check) {
  const Value amounts = Value::map({{"cpu", "100m"}, {"memory", "64Mi"}});
  Value container = Value::map({{"command", Value::list({"/bin/sh", "-c", kCheckScript})},
                                {"env", environment(check)},
                                {"name", "check"},
                                {"resources", Value::map({{"limits", amounts}, {"requests", amounts}})}});
  Value spec =
      Value::map({{"activeDeadlineSeconds", kSeconds}, {"backoffLimit", std::int32_t{0}}, {"ttlSecondsAfterFinished", std::int32_t{600}}});
  Value job =
      own_job(*check.controller, {check.cluster, "-stream-check", "stream-check", JobRole::client, std::move(container), std::move(spec)})
          .tree;
  add_job_metadata(check.job_metadata, JobRole::client, *member_at(job, "spec.template"));
  return job;
}

}  // namespace pvg
