// render --argocd, and pravegagen parameters
#include "commands/argocd.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "io/files.h"
#include "io/inputs.h"

namespace cli {

namespace {

using Json = nlohmann::ordered_json;

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : value;
}

// Argo CD passes every value as a string. Any other value is treated as its JSON text.
std::string text_of(const Json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); }

bool is_parameter(const Json& parameter) {
  return parameter.is_object() && parameter.value("name", Json("")).is_string() && parameter.value("string", Json("")).is_string();
}

void take_parameter(const Json& parameter, Arguments& arguments) {
  const std::string name = parameter.value("name", "");
  if (name == "mode") {
    const std::string mode = parameter.value("string", "");
    if (mode != "hardened" && mode != "operator") {
      throw UsageError("the plugin parameter 'mode' must be hardened or operator, got '" + mode + "'");
    }
    arguments.options.emplace("mode", mode);
  } else if (name == "environment") {
    if (const std::string value = parameter.value("string", ""); !value.empty()) arguments.options.emplace("environment", value);
  } else if (name == "settings") {
    const auto map = parameter.find("map");
    if (map == parameter.end() || !(map->is_object() || map->is_null())) throw UsageError("the plugin parameter 'settings' must be a map");
    for (const auto& setting : map->items()) arguments.lists["set"].push_back(setting.key() + "=" + text_of(setting.value()));
  } else if (name == "hookImage") {
    const std::string image = parameter.value("string", "");
    if (image.find_first_of(" \t\r\n") != std::string::npos)
      throw UsageError("the plugin parameter 'hookImage' must not contain white space");
    if (!image.empty()) arguments.options.emplace("hook-image", image);
    // An Application outside Argo CD's own namespace is named NAMESPACE_NAME.
    std::string application = environment("ARGOCD_APP_NAME");
    std::ranges::replace(application, '_', '-');
    arguments.options.emplace("application", application.empty() ? "argocd" : application);
  } else {
    throw UsageError("unknown plugin parameter '" + name + "'; the parameters are 'environment', 'hookImage', 'mode' and 'settings'");
  }
}

int print_parameters(const Arguments& arguments) {
  Request request = request_of(arguments);
  request.format = PVG_FORMAT_JSON;
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  const pravegagen::Result result = call("default", request, inputs.list);
  print_diagnostics(result, arguments);
  if (!result.ok()) return exit_code(result);

  // The counts of bookies and ZooKeeper members are not offered, because an edit in the UI bypasses pull request checks.
  constexpr const char* kFields[] = {"spec.pravega.controllerReplicas", "spec.pravega.segmentStoreReplicas"};
  const Json output = Json::parse(result.output());
  const Json resources = output.contains("items") ? output.at("items") : Json::array({output});
  Json map = Json::object();
  for (const Json& resource : resources) {
    const std::string prefix = text_of(resource.at("kind")) + "/" + text_of(resource.at("metadata").at("name")) + ".";
    for (const std::string field : kFields) {
      std::string path = "/" + field;
      std::replace(path.begin(), path.end(), '.', '/');
      const Json::json_pointer pointer(path);
      if (resource.contains(pointer)) map[prefix + field] = text_of(resource.at(pointer));
    }
  }
  const Json settings = {{"name", "settings"}, {"title", "Field overrides (KIND/NAME.path)"}, {"collectionType", "map"}, {"map", map}};
  const Failure failure = write_all(STDOUT_FILENO, Json::array({settings}).dump(2) + "\n", "<stdout>");
  return failure ? io_failure(*failure) : kSuccess;
}

}  // namespace

const OptionRow kArgocdOption = {"argocd", "", "", "",
                                 "Run as an Argo CD plugin. Reads the namespace, the Kubernetes version and the plugin parameters from "
                                 "Argo CD's environment variables, and passes other manifests through"};

Arguments with_argocd_environment(Arguments arguments) {
  arguments.options.emplace("for", "argocd");
  if (const std::string version = environment("KUBE_VERSION"); !version.empty()) {
    arguments.options.emplace("kube-version", version);
  }
  if (const std::string name = environment("ARGOCD_APP_NAMESPACE"); !name.empty()) arguments.options.emplace("namespace", name);
  const std::string parameters = environment("ARGOCD_APP_PARAMETERS");
  if (parameters.empty()) return arguments;
  // Argo CD passes null, which has no elements, for an Application without parameters.
  const Json list = Json::parse(parameters, nullptr, false);
  if (!(list.is_array() || list.is_null()) || !std::all_of(list.begin(), list.end(), is_parameter)) {
    throw UsageError("ARGOCD_APP_PARAMETERS must be a JSON array of plugin parameters");
  }
  for (const Json& parameter : list) take_parameter(parameter, arguments);
  return arguments;
}

Command parameters_command() {
  return {"parameters",
          "[FILE|DIR|-]...",
          "Print the plugin parameters that Argo CD shows",
          "Print the dynamic parameters of the Argo CD Config Management Plugin as JSON. The 'settings' parameter lists the replica count "
          "of the controllers and segment stores. When you change a value in the Application, 'render --argocd' applies it like --set.\n",
          {kModeOption, kUnknownFieldsOption, kColorOption, kHelpOption},
          "  pravegagen parameters .\n",
          print_parameters};
}

}  // namespace cli
