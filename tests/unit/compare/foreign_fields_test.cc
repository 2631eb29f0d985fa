#include "compare/foreign_fields.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "compare/admission.h"
#include "value/json_writer.h"
#include "value/reader.h"

namespace pvg {
namespace {

Value fields_of(const std::string& yaml) {
  std::vector<Document> documents;
  Diagnostics diagnostics;
  read_documents({"test", yaml}, 0, documents, diagnostics);
  return documents.at(0).root;
}

// Returns the spec that an update writes.
std::string updated_spec(const std::string& live_spec, const std::string& installed, const std::string& foreign, const std::string& spec) {
  Value live = fields_of("{spec: " + live_spec + ", metadata: {managedFields: [{manager: any, fieldsV1: {'f:spec': {'f:selector': {}, " +
                         installed + "}}}, {manager: reloader, fieldsV1: {'f:spec': {" + foreign + "}}}]}}");
  Value manifest = fields_of("{spec: " + spec + "}");
  move_foreign_fields(live, manifest);
  return compact_json(at(manifest, "spec"));
}

TEST(ForeignFields, KeepTheirPositionWhileRemovedItemsDisappear) {
  EXPECT_EQ(updated_spec("{env: [{name: A}, {name: THEIRS}, {name: B}, {name: REMOVED}, {name: INJECTED}]}",
                         R"('f:env': {'k:{"name":"A"}': {}, 'k:{"name":"B"}': {}, 'k:{"name":"REMOVED"}': {}})",
                         R"('f:env': {'k:{"name":"THEIRS"}': {}})", "{env: [{name: A}, {name: B}]}"),
            R"({"env":[{"name":"A"},{"name":"THEIRS"},{"name":"B"},{"name":"INJECTED"}]})");
}

TEST(ForeignFields, ExcludeDefaultsAndRenderedFields) {
  EXPECT_EQ(
      updated_spec("{theirs: 1, edited: 2, defaulted: 3, removed: 4}", "'f:removed': {}", "'f:theirs': {}, 'f:edited': {}", "{edited: 9}"),
      R"({"edited":9,"theirs":1})");
}

TEST(ForeignFields, NeverMakeTheUpdateInvalidOrUnsafe) {
  EXPECT_EQ(
      updated_spec("{type: LoadBalancer, loadBalancerSourceRanges: [a]}", "", "'f:loadBalancerSourceRanges': {}", "{type: ClusterIP}"),
      R"({"type":"ClusterIP"})");
  EXPECT_EQ(updated_spec("{minAvailable: 1, paused: true}", "", "'f:minAvailable': {}, 'f:paused': {}", "{maxUnavailable: 1}"),
            R"({"maxUnavailable":1})");
}

TEST(Admission, HidesOnlyWhatAnUpdateWouldNotChange) {
  Value live = fields_of("{containers: [{name: a, image: mirror/a, cpu: 1, drift: x}, {name: sidecar}]}");
  undo_admission(live, fields_of("{containers: [{name: a, image: mirror/a, cpu: 2}, {name: sidecar}]}"),
                 fields_of("{containers: [{name: a, image: a, cpu: 2, dropped: 5}]}"));
  EXPECT_EQ(compact_json(live), R"({"containers":[{"name":"a","image":"a","cpu":1,"drift":"x","dropped":5}]})");
}

}  // namespace
}  // namespace pvg
