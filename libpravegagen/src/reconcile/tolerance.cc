#include "reconcile/tolerance.h"

#include <algorithm>
#include <utility>

#include "execution/writes.h"
#include "model/checksum.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

std::string field_change_text(const FieldChange& field) {
  return concat({field.path, compact_json(field.before), compact_json(field.after)});
}

// Earlier versions stored one digest for all fields of an object.
std::string difference_digest(const ObjectDifference& difference) {
  std::string text = object_key(difference.object);
  for (const FieldChange& field : difference.fields) text += field.path == "spec.replicas" ? "" : field_change_text(field);
  return checksum(text);
}

}  // namespace

void note_writes(const std::vector<execution::Write>& writes, Value& progress) {
  Value written;
  for (const execution::Write& write : writes) {
    const bool is_manifest = write.verb == execution::Write::Verb::apply || write.verb == execution::Write::Verb::update;
    if (is_manifest)
      written.set(reference_of(write.body).title(),
                  Value::map({{"generation", generation_of(write.live)}, {"manifest", content_digest(write.body)}}));
  }
  progress.set("written", std::move(written));
}

// A client does not pass the response to a write. The next read shows the same content unless the generation has risen a second time.
void note_stored_content(const std::vector<ComparedObject>& live, Value& progress) {
  const Value written = at(progress, "written");
  progress.erase("written");
  if (written.is_null()) return;
  Value stored = at(progress, "stored").is_map() ? at(progress, "stored") : Value();
  for (const ComparedObject& object : live) {
    const std::string title = title_of(object);
    if (written.find(title) == nullptr) continue;
    const bool is_only_write = generation_of(object.tree) <= integer_at(written, {title, "generation"}) + 1;
    stored.set(object_key(object),
               Value::map({{"digest", is_only_write ? content_digest(object.tree) : ""}, {"manifest", at(written, {title, "manifest"})}}));
  }
  progress.set("stored", std::move(stored));
}

Tolerated remove_tolerated(std::vector<ObjectDifference>& differences, const std::vector<ComparedObject>& rendered,
                           const std::vector<ComparedObject>& live, const Value& recorded, Value& progress) {
  const ObjectIndex index(live);
  const ObjectIndex desired(rendered);
  Value::List tolerated;
  // Without a generation, a quick change by another program looks like one by a webhook, so the update is tried several times.
  constexpr std::int64_t kAttempts = 3;
  Value attempts;
  Tolerated out;
  const auto is_known = [&](const Value& digest) {
    return std::ranges::count(items(recorded), digest) + std::ranges::count(items(at(progress, "tolerated")), digest) > 0;
  };
  for (ObjectDifference& difference : differences) {
    if (difference.kind != ChangeKind::changed) continue;
    const bool is_known_object = is_known(difference_digest(difference));
    const ComparedObject* object = index.find(difference.object);
    const Value stored = object == nullptr ? Value() : at(progress, {"stored", object_key(*object)});
    // A plan can write an intermediate manifest, which is meant to differ.
    const bool is_stored = object != nullptr && stored.text_at("manifest") == content_digest(desired.find(difference.object)->tree) &&
                           stored.text_at("digest") == content_digest(object->tree);
    std::erase_if(difference.fields, [&](const FieldChange& field) {
      const Value digest = checksum(object_key(difference.object) + field_change_text(field));
      const std::int64_t failed = is_stored ? integer_at(progress, {"attempts", digest.string()}) : 0;
      const bool is_from_admission = failed >= (is_workload(difference.object) ? 1 : kAttempts);
      const bool scales = field.path == "spec.replicas";
      const bool is_tolerated = !scales && (is_from_admission || is_known_object || is_known(digest));
      if (is_tolerated) tolerated.push_back(digest);
      attempts.set(digest.string(), std::min(failed, kAttempts) + 1);
      if (scales ? is_from_admission : is_tolerated && out.description.empty()) {
        out = {concat({title_of(difference.object), " differs in ", field.path,
                       ", because an admission webhook or another program changes it in every update"}),
               scales};
      }
      return is_tolerated;
    });
  }
  std::erase_if(differences, [](const ObjectDifference& one) { return one.kind == ChangeKind::changed && one.fields.empty(); });
  progress.set("tolerated", std::move(tolerated));
  progress.set("attempts", std::move(attempts));
  progress.erase("stored");
  return out;
}

}  // namespace pvg::reconcile
