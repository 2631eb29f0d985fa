#include "compare/own_job.h"

#include <utility>

#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

std::string own_job_name(std::string_view instance, std::string_view suffix) {
  return concat({instance.substr(0, names::kLongestJobName - suffix.size()), suffix});
}

ComparedObject own_job(const ComparedObject& workload, OwnJob job) {
  std::string name = own_job_name(job.instance, job.suffix);
  const Value labels = Value::map({{"app.kubernetes.io/component", job.component},
                                   {"app.kubernetes.io/instance", job.instance},
                                   {"app.kubernetes.io/managed-by", "pravegagen"}});
  Value metadata = Value::map({{"labels", labels}, {"name", name}});
  if (!workload.namespace_.empty()) metadata.set("namespace", workload.namespace_);
  job.spec.set("template", job_pod(at(workload.tree, {"spec", "template"}), job.role, job.container, labels));
  Value tree = Value::map({{"apiVersion", "batch/v1"}, {"kind", "Job"}, {"metadata", std::move(metadata)}, {"spec", std::move(job.spec)}});
  return {"batch/v1", "Job", workload.namespace_, std::move(name), nullptr, std::move(tree)};
}

}  // namespace pvg
