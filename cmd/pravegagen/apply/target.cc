#include "apply/target.h"

#include <utility>

#include "io/old_state.h"

namespace cli {

Target::Target(Session& cluster, const pvg::Value& reference)
    : session(cluster),
      kind(reference.text_at("kind")),
      type(kubectl_type(reference.text_at("apiVersion"), kind)),
      namespace_(reference.text_at("namespace")),
      name(reference.text_at("name")),
      uid(kind == "Pod" ? "" : reference.text_at("uid")) {}

pvg::Value Target::find() const {
  std::vector<pvg::Value> found = session.get(namespace_, {argument()});
  if (found.empty() || (!uid.empty() && at(found.front(), "metadata").text_at("uid") != uid)) return {};
  return std::move(found.front());
}

pvg::Value Target::get() const {
  pvg::Value object = find();
  if (object.is_null()) throw Stopped(kDifferences, title() + " was deleted or replaced after the plan was created");
  return object;
}

Target Target::pod(std::int64_t ordinal) const {
  return {session, pvg::Value::map(
                       {{"apiVersion", "v1"}, {"kind", "Pod"}, {"namespace", namespace_}, {"name", name + "-" + std::to_string(ordinal)}})};
}

std::vector<std::string> label_arguments(const pvg::Value& labels) {
  std::vector<std::string> out;
  for (const pvg::Member& label : members(labels)) out.push_back(label.key + "=" + std::string(labels.text_at(label.key)));
  return out;
}

}  // namespace cli
