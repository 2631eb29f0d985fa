// Reads the output of `render -o json` from standard input, and prints the effective configuration of each server for test_no_effect.py.
// Each line has the name of the workload, a tab, and one fact.
#include <iostream>
#include <iterator>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "catalog/property_effect.h"
#include "effective/server_checks.h"
#include "effective/server_index.h"
#include "program/metadata.h"
#include "text/trim.h"
#include "value/reader.h"

namespace {

using pvg::concat;
using pvg::effective::ServerConfig;
using pvg::effective::Setting;

// The catalog states which properties a server's own code reads, and tests/differential/servers compares it with that code. The catalog's
// claims about precedence are not used here, because they are the subject of the test.
bool is_read(const ServerConfig& server, const Setting& setting) {
  using pvg::Effect;
  if (!setting.found || !pvg::effective::is_read_by(*setting.found.property, server.component)) return false;
  // BookKeeper prefers journalDirectories and metadataServiceUri, which are always set, to these.
  if (setting.name == "journalDirectory" || setting.name == "zkLedgersRootPath" || setting.name == "zkServers") return false;
  const Effect effect = setting.found.property->effect;
  if (effect == Effect::image_with_http) return !server.is_enabled("httpServerEnabled");
  pvg::Property without_precedence = *setting.found.property;
  if (effect == Effect::image || effect == Effect::rendered || effect == Effect::jvm) without_precedence.effect = Effect::works;
  pvg::FoundProperty found = setting.found;
  const bool is_changed = without_precedence.effect != effect;
  if (is_changed) found.property = &without_precedence;
  pvg::PropertySurroundings around;
  if (server.product != pvg::Product::bookkeeper && !is_changed) around.release = server.release;
  return effect != Effect::operator_reads && !pvg::reason_without_effect(found, setting.spelling, around);
}

std::vector<std::string> facts_of(const ServerConfig& server, const std::string& namespace_) {
  std::vector<std::string> out = {"image " + server.image, "ledgers " + server.ledger_path.value,
                                  "ensemble " + server.ensemble.written.value, "service " + server.headless_service,
                                  "namespace " + namespace_};
  if (server.component == pvg::Component::segment_store)
    out.push_back("storage " + pvg::effective::storage_place(server, namespace_).normal);
  out.push_back(concat({"heap ", std::to_string(server.memory.heap.value_or(0)), " of ", std::to_string(server.memory_limit.value_or(0))}));
  out.push_back(concat({"security", server.tls ? " tls" : "", server.authentication ? " authentication" : ""}));
  for (const Setting& property : server.properties) {
    if (is_read(server, property)) out.push_back(concat({property.name, "=", property.known ? property.value : property.reference}));
  }
  for (const Setting& option : server.jvm_options) {
    if (option.name.empty()) out.push_back("jvm " + option.value);
  }
  for (const pvg::effective::DataDirectory& directory : server.directories)
    out.push_back(concat({"directory ", directory.path, " on ", directory.volume.source, "/", directory.volume.path}));
  return out;
}

}  // namespace

int main() {
  const pvg::Source source{"<stdin>", std::string(std::istreambuf_iterator<char>(std::cin), {})};
  std::vector<pvg::Document> documents;
  pvg::Diagnostics problems;
  read_documents(source, 0, documents, problems);
  if (problems.has_errors() || documents.size() != 1) return 1;
  std::map<std::tuple<std::string_view, std::string_view, std::string_view>, const pvg::Value*> objects;
  for (const pvg::Value& object : items(documents.front().root))
    objects[{object.text_at("kind"), metadata_text(object, "namespace"), metadata_text(object, "name")}] = &object;
  for (const pvg::Value& object : items(documents.front().root)) {
    const std::string namespace_(metadata_text(object, "namespace"));
    const auto find = [&](std::string_view kind, std::string_view name) -> const pvg::Value* {
      const auto found = objects.find({kind, kind == "PersistentVolume" ? std::string_view() : namespace_, name});
      return found == objects.end() ? nullptr : found->second;
    };
    const auto server = pvg::effective::server_config(object, namespace_, find);
    if (!server) continue;
    for (const std::string& fact : facts_of(*server, namespace_)) std::cout << metadata_text(object, "name") << '\t' << fact << '\n';
  }
}
