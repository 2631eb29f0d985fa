#include "operations/acceptance.h"

#include <algorithm>
#include <utility>

#include "live/ownership.h"
#include "operations/steps.h"
#include "text/trim.h"

namespace pvg {

std::string with_namespace(std::string_view title, std::string_view namespace_) {
  const std::size_t name = title.find('/') + 1;
  if (name == 0 || namespace_.empty()) return std::string(title);
  return concat({title.substr(0, name), namespace_, "/", title.substr(name)});
}

bool is_accepted(const std::vector<std::string>& accepted, const std::string& key, std::string_view namespace_) {
  return std::ranges::count(accepted, key) + std::ranges::count(accepted, with_namespace(key, namespace_)) > 0;
}

std::string_view accept_condition(Code code) {
  if (code == Code::no_environment) return "you want to use the base itself";
  if (code == Code::new_ca) return "your clients can be offline until you have given them the new CA";
  return "you have already migrated the data, or accept losing it";
}

SharedNames::SharedNames(const std::vector<ComparedObject>& before, const std::vector<ComparedObject>& after) {
  add(before);
  add(after);
}

void SharedNames::add(const std::vector<ComparedObject>& objects) {
  std::map<std::string, std::set<std::string>> all;
  for (const ComparedObject& object : objects) {
    if (object.namespace_.empty()) continue;
    all[title_of(object)].insert(object.namespace_);
    if (!is_workload(object)) continue;
    const ClusterName cluster = cluster_of(object);
    all[concat({cluster.kind, "/", cluster.name})].insert(object.namespace_);
  }
  for (auto& [title, namespaces] : all) {
    if (namespaces.size() > 1) namespaces_[title].merge(namespaces);
  }
}

const std::set<std::string>* SharedNames::namespaces_of(std::string_view key) const {
  std::string title(key.substr(key.find('=') + 1));
  constexpr std::string_view kPod = "Pod/";
  if (title.starts_with(kPod)) title = "StatefulSet/" + title.substr(kPod.size(), title.rfind('-') - kPod.size());
  const auto found = namespaces_.find(title);
  return found == namespaces_.end() ? nullptr : &found->second;
}

std::string SharedNames::unique(const std::string& title, std::string_view namespace_) const {
  return namespaces_of(title) == nullptr ? title : with_namespace(title, namespace_);
}

void SharedNames::reject_ambiguous(const std::vector<std::string>& accepted, Diagnostics& diagnostics) const {
  for (const std::string& key : accepted) {
    const std::set<std::string>* namespaces = namespaces_of(key);
    if (namespaces == nullptr) continue;
    std::vector<std::string> choices;
    for (const std::string& namespace_ : *namespaces) choices.push_back(with_namespace(key, namespace_));
    Diagnostic problem;
    problem.code = Code::no_namespace;
    problem.message = "--accept " + key + " is ambiguous, because several namespaces have an object with that name";
    problem.hint = "add the namespace: " + join(choices, " or ");
    diagnostics.add(std::move(problem));
  }
}

}  // namespace pvg
