#include "effective/agent_rules.h"

#include <algorithm>
#include <list>
#include <map>
#include <optional>
#include <utility>

#include "graph/write_node.h"
#include "model/server_jar.h"
#include "resources/object_names.h"
#include "settings/container.h"
#include "settings/user_settings.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kAgentFlag = "-javaagent:";
constexpr std::string_view kScriptOptions = "JAVA_OPTS";

struct MissingAgent {
  std::string_view field;  // The field of the container that causes the problem.
  std::string problem;
  std::string hint;
};

bool includes(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool reads_script_options(std::string_view script) {
  return includes(script, "$JAVA_OPTS") || includes(script, "${JAVA_OPTS") || includes(script, "$(JAVA_OPTS)");
}

// Finds a statement such as `unset JAVA_OPTS` or `JAVA_OPTS=-Xmx1g`, but not `JAVA_OPTS="$JAVA_OPTS -Xmx1g"` or `export JAVA_OPTS`.
bool drops_script_options(std::string script) {
  std::ranges::replace(script, ';', '\n');
  return std::ranges::any_of(split(script, '\n'), [](std::string_view statement) {
    const std::size_t assignment = statement.find("JAVA_OPTS=");
    if (assignment != std::string_view::npos) return !reads_script_options(statement.substr(assignment));
    const bool unsets = includes(statement, "unset") || includes(statement, "-u ");
    return unsets && includes(statement, kScriptOptions);
  });
}

// Reads the pod of one workload. Another tool can replace a ConfigMap outside the input, so such a ConfigMap proves nothing.
class AgentSearch {
 public:
  using ConfigMaps = std::map<std::pair<std::string_view, std::string_view>, const Node*>;  // By namespace and name.

  AgentSearch(const Node& workload, const ConfigMaps& config_maps)
      : tree_(tree_of(workload)),
        is_controller_(workload.component == Component::controller),
        namespace_(kube::metadata(workload.object).namespace_),
        config_maps_(config_maps) {}

  // If an overlay has renamed the server's container, any container can be the server.
  [[nodiscard]] std::optional<MissingAgent> find_problem() {
    const Value::List& containers = items(at(pod(), "containers"));
    const auto named = std::ranges::find(containers, is_controller_ ? names::kControllerContainer : names::kSegmentStoreContainer,
                                         [](const Value& one) { return one.text_at("name"); });
    if (named != containers.end()) return problem_of(*named);
    if (containers.empty() || std::ranges::any_of(containers, [&](const Value& one) { return !problem_of(one); })) return std::nullopt;
    return problem_of(containers.front());
  }

 private:
  [[nodiscard]] const Value& pod() const { return at(tree_, {"spec", "template", "spec"}); }

  [[nodiscard]] const Value* config_map(std::string_view name) {
    const auto found = config_maps_.find({namespace_, name});
    return found == config_maps_.end() ? nullptr : &trees_.emplace_back(tree_of(*found->second));
  }

  // environment_of() skips the generated variable, which it recognizes by its exact text.
  [[nodiscard]] std::vector<Setting> environment(Value container) {
    if (at(container, "env").is_list()) {
      for (Value& item : container.find("env")->items()) {
        if (item.text_at("value") == server_jar::kJavaOptions) item.set("value", concat({server_jar::kJavaOptions, " "}));
      }
    }
    std::vector<std::string> unread;
    const auto find = [&](std::string_view kind, std::string_view name) { return kind == "ConfigMap" ? config_map(name) : nullptr; };
    return environment_of(container, find, unread);
  }

  // Returns the JARs of the -javaagent options in these variables.
  [[nodiscard]] static std::vector<std::string> agents_in(std::initializer_list<std::string_view> names,
                                                          const std::vector<Setting>& variables) {
    std::vector<std::string> out;
    for (const std::string_view name : names) {
      const Setting* variable = find_setting(variables, name);
      if (variable == nullptr) continue;
      for (const Setting& option : arguments_in(*variable, Splitting::quotes, variables)) {
        if (option.value.starts_with(kAgentFlag)) out.push_back(option.value.substr(kAgentFlag.size()));
      }
    }
    return out;
  }

  // The image's entry point starts the server that its argument names.
  [[nodiscard]] bool passes_script_options(const Value& container) const {
    std::string script;
    for (const std::string_view field : {"command", "args"}) {
      for (const Value& word : items(at(container, field))) script += word.is_string() ? word.string() + " " : "";
    }
    const std::string_view argument = is_controller_ ? "controller" : "segmentstore";
    if (at(container, "command").empty() && script.starts_with(concat({argument, " "}))) return true;
    // The agent recognizes a server by its main class.
    const bool starts_java = reads_script_options(script) && includes(script, " io.pravega.");
    const bool starts_script = includes(script, "entrypoint.sh") || includes(script, concat({"bin/pravega-", argument}));
    return (starts_java || starts_script) && !includes(script, "env -i") && !drops_script_options(script);
  }

  // `source` is the source of a ConfigMap volume, or of one part of a projected volume.
  [[nodiscard]] bool provides_jar(const Value& source, std::string_view file) {
    std::string_view key = at(source, "items").empty() ? file : "";
    for (const Value& item : items(at(source, "items"))) {
      if (item.text_at("path") == file) key = item.text_at("key");
    }
    const Value* object = config_map(source.text_at("name"));
    return object != nullptr && at(*object, "binaryData").text_at(key) == server_jar::kBase64;
  }

  [[nodiscard]] bool is_generated_jar(const Value& container, std::string_view path) {
    const Volume mounted = Mounts(container).at_path(path);
    if (with_source(mounted, tree_).kind != Volume::Kind::other) return false;
    return std::ranges::any_of(items(at(pod(), "volumes")), [&](const Value& volume) {
      const auto provides = [&](const Value& owner) { return provides_jar(at(owner, "configMap"), mounted.path); };
      return volume.text_at("name") == mounted.name &&
             (provides(volume) || std::ranges::any_of(items(at(volume, {"projected", "sources"})), provides));
    });
  }

  [[nodiscard]] std::optional<MissingAgent> problem_of(const Value& container) {
    const std::vector<Setting> variables = environment(container);
    const std::vector<std::string> of_jvm = agents_in({"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"}, variables);
    const std::vector<std::string> of_script =
        agents_in({kScriptOptions, is_controller_ ? "PRAVEGA_CONTROLLER_OPTS" : "PRAVEGA_SEGMENTSTORE_OPTS"}, variables);
    const auto is_generated = [&](const std::string& path) { return is_generated_jar(container, path); };
    if (std::ranges::any_of(of_jvm, is_generated)) return std::nullopt;
    if (std::ranges::any_of(of_script, is_generated)) {
      if (passes_script_options(container)) return std::nullopt;
      return MissingAgent{at(container, "command").empty() ? "args" : "command", "its command might not pass JAVA_OPTS to Pravega",
                          concat({"remove the command and its arguments; or add the variable JAVA_TOOL_OPTIONS with the value `",
                                  trim(server_jar::kAgentOption), "`"})};
    }
    if (std::ranges::count(of_jvm, server_jar::kPath) + std::ranges::count(of_script, server_jar::kPath) == 0) {
      return MissingAgent{"env", "its JVM options lack the agent",
                          concat({"keep the generated variables; or end the list with the variable JAVA_OPTS and the value `",
                                  server_jar::kJavaOptions, "`"})};
    }
    return MissingAgent{"volumeMounts", concat({server_jar::kPath, " is not the generated JAR"}),
                        concat({"keep the volume ", server_jar::kVolume, ", its mount and its ConfigMap, and mount nothing else in ",
                                server_jar::kDirectory})};
  }

  Value tree_;
  bool is_controller_;
  std::string_view namespace_;
  const ConfigMaps& config_maps_;
  std::list<Value> trees_;
};

AgentSearch::ConfigMaps config_maps_of(const Graph& graph) {
  AgentSearch::ConfigMaps out;
  for (const Node& node : graph.nodes) {
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    if (kube::kind(node.object) == "ConfigMap") out.try_emplace({meta.namespace_, meta.name}, &node);
  }
  return out;
}

// Returns a text of the input that names the agent's volume or directory, such as the path of another mount, or nullptr.
const Value* mention_of_agent(const Value& value) {
  if (value.is_string()) return includes(value.string(), server_jar::kVolume) ? &value : nullptr;
  for (const Member& member : members(value)) {
    if (const Value* found = mention_of_agent(member.value)) return found;
  }
  for (const Value& item : items(value)) {
    if (const Value* found = mention_of_agent(item)) return found;
  }
  return nullptr;
}

// Returns the part of the resource that most likely causes a problem with this field of the container, or nullptr if no part can.
const Value* likely_agent_cause(const ServerInput& input, Component component, std::string_view field) {
  if (const Value* patched = server_patch(input.pod_template, component).find(field)) return patched;
  if (field == "env" && !input.env.empty()) return &input.env;
  if (const Value* mention = mention_of_agent(at(input.document.root, "spec"))) return mention;
  return input.pod_template.empty() ? nullptr : &input.pod_template;
}

bool has_agent_problem(const Graph& graph, const Node& workload) {
  const AgentSearch::ConfigMaps config_maps = config_maps_of(graph);
  return std::ranges::any_of(graph.nodes, [&](const Node& one) {
    const bool is_same = one.role == Role::workload && one.origin == workload.origin && one.component == workload.component;
    return is_same && AgentSearch(one, config_maps).find_problem();
  });
}

}  // namespace

void check_agents(const RunFacts& run, const Graph& graph, const RenderedServers& servers, const Graph* before_overlays) {
  if (run.mode != Mode::hardened) return;
  const AgentSearch::ConfigMaps config_maps = config_maps_of(graph);
  for (const PravegaResource& resource : run.program.pravega) {
    for (const Component component : {Component::controller, Component::segment_store}) {
      const ServerInput input = server_input(*resource.document, component);
      if (before_overlays == nullptr && likely_agent_cause(input, component, "env") == nullptr) continue;
      for (const Node* workload : servers.workloads_of(resource.document, component)) {
        std::optional<MissingAgent> missing = AgentSearch(*workload, config_maps).find_problem();
        if (!missing) continue;
        Cause cause{Cause::Route::field, resource.document, likely_agent_cause(input, component, missing->field)};
        if (cause.node == nullptr) cause.node = &resource.document->root;
        if (before_overlays != nullptr && !has_agent_problem(*before_overlays, *workload)) {
          cause = {Cause::Route::overlay, nullptr, nullptr,
                   concat({"the pods of ", kube::kind(workload->object), "/", kube::metadata(workload->object).name})};
        }
        report(run, cause, Severity::error, Code::missing_agent,
               concat({component == Component::controller ? "a controller" : "a segment store", " would lack the Java agent, because ",
                       missing->problem, "; the agent checks the cluster's identity, and patches Pravega's permissions and storage"}),
               std::move(missing->hint));
      }
    }
  }
}

}  // namespace pvg::effective
