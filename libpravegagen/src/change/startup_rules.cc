// The rules for the objects that the servers read only at startup.
#include <algorithm>
#include <set>
#include <string>

#include "change/comparison.h"
#include "change/startup_inputs.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

void report_new_store_password(const ComparedObject& workload, const ComparedObject& object, Comparison& comparison) {
  comparison.report_cluster(
      workload,
      {Verdict::forbidden, Code::tls_step, "key store password",
       concat({"the key store password in ", title(object),
               " changes, but cert-manager keeps the existing key stores, so a restarted server could not open them"}),
       "restore certManager.keyStorePassword; or also set new names for the TLS Secrets in spec.tls, so that cert-manager creates "
       "new key stores"});
}

// A plain apply of another input only delays the change, which plan/plain_apply.h reports.
std::string_view later_failure(const StartupInput& input) {
  if (input.use == StartupInput::Use::address) return "advertise the previous address, and clients fail when it disappears";
  if (input.use == StartupInput::Use::identity) return "use the previous cloud identity, and fail when it is revoked";
  return input.object.kind == "Secret" ? "use the previous secret until each of them happens to restart" : "";
}

}  // namespace

void check_startup_inputs(Comparison& comparison) {
  if (comparison.input.differences.empty()) return;
  std::set<const ComparedObject*> replaced;
  for (const ObjectDifference& difference : comparison.input.differences) {
    const auto is_in_template = [](const FieldChange& field) { return field.path.starts_with("spec.template"); };
    if (std::ranges::any_of(difference.fields, is_in_template)) replaced.insert(comparison.after.find(difference.object));
    const ComparedObject* now = difference.kind == ChangeKind::changed ? comparison.after.find(difference.object) : nullptr;
    if (now == nullptr || now->kind != "Certificate" || key_store_password(difference.object).is_null()) continue;
    const bool keeps_secret = at(now->tree, {"spec", "secretName"}) == at(difference.object.tree, {"spec", "secretName"});
    if (keeps_secret && !(key_store_password(*now) == key_store_password(difference.object)))
      report_new_store_password(*now, *now, comparison);
  }
  const StartupInputs inputs(comparison.input.after.objects);
  for (const ComparedObject& workload : comparison.input.after.objects) {
    if (!is_workload(workload)) continue;
    for (const StartupInput& input : inputs.changed(workload, comparison.before)) {
      if (input.use == StartupInput::Use::key_store_password) {
        report_new_store_password(workload, input.object, comparison);
      } else if (const std::string_view failure = later_failure(input); !failure.empty() && !replaced.contains(&workload)) {
        comparison.report_cluster(workload, {Verdict::needs_plan, Code::omitted_step, input.object.kind,
                                             concat({"the pods of ", title(workload), " read ", title(input.object),
                                                     " only at startup, so after a plain apply they ", failure}),
                                             "run `pravegagen apply`, which restarts them"});
      }
    }
  }
}

}  // namespace pvg::change
