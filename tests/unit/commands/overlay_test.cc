// Overlays as the library sees them: a map of objects that goes out and comes back changed.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "commands/commands.h"
#include "value/json_writer.h"
#include "value/reader.h"
#include "value/sink.h"

namespace pvg {
namespace {

constexpr std::string_view kStack = R"(
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
)";

std::string zookeeper(const std::string& name, const std::string& namespace_) {
  return "---\napiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: " + name + ", namespace: " + namespace_ +
         "}\n";
}

CompileResult rendered(std::string text, const CompileOptions& options = {}, OutputFormat format = OutputFormat::yaml) {
  return render({{"input.yaml", std::move(text)}}, options, format);
}

Value parsed(const std::string& json) {
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents({"", json}, 0, documents, problems);
  return documents.at(0).root;
}

std::string written(const Value& value) {
  std::string out;
  JsonWriter writer(out);
  write_value(writer, value);
  return out;
}

const Value* at(const Value& map, const std::vector<std::string_view>& keys) {
  const Value* value = &map;
  for (const std::string_view key : keys) value = value == nullptr ? nullptr : value->find(key);
  return value;
}

Value map_of(const std::string& text) { return parsed(rendered(text, {}, OutputFormat::map).output); }

bool has_kind(const Value& map, const std::vector<std::string_view>& keys, std::string_view kind) {
  const Value* object = at(map, keys);
  return object != nullptr && object->text_at("kind") == kind;
}

// Renders with an overlay that does this to the map.
template <typename Change>
CompileResult changed(Change change, std::string text = std::string(kStack), OutputFormat format = OutputFormat::yaml) {
  CompileOptions options;
  options.overlays = {"overlay.jsonnet"};
  options.overlay = [&](const std::string& objects, const std::vector<Overlay>&, std::string& answer) {
    Value map = parsed(objects);
    change(map);
    answer = written(map);
    return true;
  };
  return rendered(std::move(text), options, format);
}

std::string errors(const CompileResult& result) {
  std::string out;
  for (const Diagnostic& problem : result.diagnostics.all()) {
    if (problem.severity == Severity::error) out += problem.message + (problem.hint.empty() ? "" : "; " + problem.hint) + "\n";
  }
  return out;
}

TEST(ObjectMap, OneClusterOfEachKindNeedsNoNames) {
  const Value map = map_of(std::string(kStack));
  EXPECT_TRUE(has_kind(map, {"controller", "deployment"}, "Deployment"));
  EXPECT_TRUE(has_kind(map, {"segmentStore", "statefulSet"}, "StatefulSet"));
  EXPECT_TRUE(has_kind(map, {"bookie", "statefulSet"}, "StatefulSet"));
  EXPECT_TRUE(has_kind(map, {"zookeeper", "service"}, "Service"));
  EXPECT_EQ(map.find("clusters"), nullptr);
}

TEST(ObjectMap, ClustersOfOneKindAreToldApartAndTheOthersStay) {
  const Value map = map_of(zookeeper("a", "one") + zookeeper("b", "one"));
  EXPECT_TRUE(has_kind(map, {"clusters", "a", "zookeeper", "statefulSet"}, "StatefulSet"));
  EXPECT_TRUE(has_kind(map, {"clusters", "b", "zookeeper", "statefulSet"}, "StatefulSet"));
  const Value same_name = map_of(zookeeper("a", "one") + zookeeper("a", "two"));
  EXPECT_TRUE(has_kind(same_name, {"clusters", "two/a", "zookeeper", "statefulSet"}, "StatefulSet"));
}

TEST(ObjectMap, WhatThereIsForEachPodOrZoneGoesByName) {
  const Value map =
      map_of(std::string(kStack) +
             "spec:\n  externalAccess: {enabled: true, type: LoadBalancer}\n  trustedNetwork: true\n  pravega: {segmentStoreReplicas: 1}\n"
             "---\napiVersion: pravegagen.io/v1alpha1\nkind: RenderConfig\nspec: {networkPolicy: {enabled: false}}\n");
  EXPECT_TRUE(has_kind(map, {"segmentStore", "externalServices", "pv-pravega-segment-store-0"}, "Service"));
}

TEST(Overlays, WhatIsNotChangedIsWrittenAsItWas) {
  EXPECT_EQ(changed([](Value&) {}).output, rendered(std::string(kStack)).output);
}

TEST(Overlays, ChangeAddAndTakeAway) {
  const CompileResult result = changed(
      [](Value& map) {
        map.find("controller")->find("deployment")->find("spec")->set("replicas", 7);
        map.find("controller")->erase("disruptionBudget");
        map.find("bookie")->set("disruptionBudget", Value());
        map.set("extra", Value::map({{"ingress", Value::map({{"apiVersion", "networking.k8s.io/v1"},
                                                             {"kind", "Ingress"},
                                                             {"metadata", Value::map({{"name", "ui"}})},
                                                             {"spec", Value::map({{"gone", Value()}})}})}}));
      },
      std::string(kStack), OutputFormat::map);
  ASSERT_EQ(errors(result), "");
  ASSERT_FALSE(result.output.empty());
  std::size_t budgets = 0;
  for (const RenderedObject& object : result.objects) budgets += object.kind == "PodDisruptionBudget" ? 1U : 0U;
  EXPECT_EQ(budgets, 2U);
  EXPECT_EQ(result.objects.back().kind, "Ingress");
  EXPECT_NE(result.output.find("\"replicas\": 7"), std::string::npos);
  EXPECT_EQ(result.output.find("gone"), std::string::npos);
}

TEST(Overlays, AreNeverLeftOut) {
  CompileOptions options;
  options.overlays = {"overlay.jsonnet"};
  const CompileResult result = rendered(std::string(kStack), options);
  EXPECT_NE(errors(result).find("cannot evaluate them"), std::string::npos);
  EXPECT_EQ(result.output, "");
}

TEST(Overlays, NothingIsNoSuccess) {
  for (const Value& nothing : {Value(), Value(Value::Map()), Value(1), Value("text"), Value(Value::List())}) {
    const CompileResult result = changed([&](Value& map) { map = nothing; });
    EXPECT_NE(errors(result), "") << written(nothing);
    EXPECT_EQ(result.output, "");
  }
}

TEST(Overlays, APatchInTheWrongPlaceIsToldWhereToGo) {
  const auto patch = [](Value& map) {
    map.set("zookeeper", Value::map({{"statefulSet", Value::map({{"spec", Value::map({{"replicas", 5}})}})}}));
  };
  EXPECT_EQ(errors(changed(patch, zookeeper("a", "one") + zookeeper("b", "one"))),
            "after applying the overlays, zookeeper.statefulSet is not a valid Kubernetes object: it has no apiVersion; with this input, "
            "the object is at "
            "clusters.a.zookeeper.statefulSet\n");
}

TEST(Overlays, AreAudited) {
  const auto spec_of = [](Value& map) -> Value& { return *map.find("zookeeper")->find("statefulSet")->find("spec"); };
  EXPECT_NE(errors(changed([&](Value& map) { spec_of(map).set("serviceName", "nowhere"); })).find("does not match any rendered Service"),
            std::string::npos);
  EXPECT_NE(errors(changed([&](Value& map) {
              spec_of(map).find("template")->find("metadata")->set("labels", Value(Value::Map()));
            })).find("does not match the labels of its pod template"),
            std::string::npos);
  EXPECT_NE(errors(changed([&](Value& map) {
              spec_of(map).find("template")->find("spec")->set("hostNetwork", "yes");
            })).find("spec.template.spec.hostNetwork: expected a boolean"),
            std::string::npos);
}

}  // namespace
}  // namespace pvg
