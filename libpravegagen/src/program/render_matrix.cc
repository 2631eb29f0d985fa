#include "program/render_matrix.h"

#include <memory>
#include <set>
#include <utility>

#include "program/kinds.h"
#include "program/lists.h"
#include "schema/decode.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/reader.h"

namespace pvg {

template <>
const Table& table_of<MatrixEnvironment>() {
  static constexpr Field kFields[] = {
      field<&MatrixEnvironment::name>("name", {.doc = "Name of the environment, for --environment and for its directory in a fleet.",
                                               .format = Format::object_name,
                                               .required = true}),
      field<&MatrixEnvironment::settings>(
          "settings", {.doc = "Overrides applied to the input, in order, in the format of --set. Examples: "
                              "\"PravegaCluster.spec.pravega.controllerReplicas=3\", \"RenderConfig.spec.zones=[a, b, c]\"."}),
  };
  static constexpr Table kTable{"Environment", kFields, "An environment, such as staging or production, that the input is rendered for."};
  return kTable;
}

template <>
const Table& table_of<RenderMatrixSpec>() {
  static constexpr Field kFields[] = {
      field<&RenderMatrixSpec::environments>(
          "environments", {.doc = "Environments to render. The input is rendered once for each item.", .required = true}),
  };
  static constexpr Table kTable{
      "RenderMatrix", kFields,
      "Describes several environments of one input. --environment selects one. `render --fleet` renders all, if it is in matrix.yaml."};
  return kTable;
}

namespace {

bool is_render_matrix(const Value& root) {
  return root.text_at("kind") == kRenderMatrix.kind && root.text_at("apiVersion") == api_version_of(kRenderMatrix);
}

std::vector<MatrixEnvironment> environments_of(const Document& document, const Source& source, Diagnostics& diagnostics) {
  DecodeContext context(document, source, Mode::hardened, UnknownFields::standard, diagnostics);
  RenderMatrixSpec spec;
  const Path root;
  const Value none = Value(Value::Map());
  const Value* given = document.root.find("spec");
  decode(given == nullptr ? none : *given, table_of<RenderMatrixSpec>(), root / std::string_view("spec"), &spec, context);
  if (spec.environments && spec.environments->empty()) {
    context.error(Code::missing_field, {"spec", "environments"}, "the list is empty, so nothing would be rendered",
                  "add an environment, or delete this file");
  }
  std::set<std::string> names;
  std::vector<MatrixEnvironment> environments = std::move(spec.environments).value_or(std::vector<MatrixEnvironment>());
  for (std::size_t i = 0; i < environments.size(); ++i) {
    const FieldPath path = FieldPath{"spec", "environments"} / i;
    const std::string name = environments[i].name.value_or("");
    if (!names.insert(name).second) {
      context.error(Code::duplicate_object, path / "name", "two environments are named " + quoted(name), "rename one of them");
    }
    for (const std::string& setting : environments[i].settings.value_or(TextList{})) {
      if (setting.find('\n') == std::string::npos) continue;
      context.error(Code::bad_setting, path / "settings", "a setting must not contain a line break",
                    "use YAML flow style for the value, such as [a, b] or {a: b}");
    }
  }
  if (diagnostics.has_errors()) environments.clear();
  return environments;
}

std::vector<Document> matrices_in(const std::vector<Source>& sources, Diagnostics& unreadable) {
  std::vector<Document> documents;
  for (std::size_t i = 0; i < sources.size(); ++i) read_documents(sources[i], static_cast<std::uint32_t>(i), documents, unreadable);
  Diagnostics ignored;
  documents = with_lists_opened(std::move(documents), sources, ignored);
  std::erase_if(documents, [](const Document& document) { return !is_render_matrix(document.root); });
  return documents;
}

}  // namespace

std::vector<MatrixEnvironment> matrix_environments(const std::vector<Source>& sources) {
  Diagnostics problems;
  const std::vector<Document> matrices = matrices_in(sources, problems);
  if (matrices.empty()) return {};
  return environments_of(matrices.back(), sources[matrices.back().source], problems);
}

std::vector<Source> without_matrix(std::vector<Source> sources) {
  Diagnostics ignored;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    std::vector<Document> documents;
    read_documents(sources[i], static_cast<std::uint32_t>(i), documents, ignored);
    const auto matrices = std::erase_if(documents, [](const Document& document) { return is_render_matrix(document.root); });
    if (matrices > 0 && documents.empty()) sources[i].text = std::string();
    sources[i].parsed = std::make_shared<const std::vector<Document>>(std::move(documents));
  }
  return sources;
}

std::vector<MatrixEnvironment> read_render_matrix(const Source& source, Diagnostics& diagnostics) {
  std::vector<Document> documents;
  read_documents(source, 0, documents, diagnostics);
  if (diagnostics.has_errors()) return {};
  if (documents.size() != 1 || !is_render_matrix(documents.front().root)) {
    diagnostics.add({Code::unknown_kind,
                     Severity::error,
                     {},
                     Location{0, {}},
                     "this file must contain exactly one document, a RenderMatrix",
                     "start the file with `apiVersion: " + api_version_of(kRenderMatrix) + "` and `kind: RenderMatrix`",
                     {},
                     false});
    return {};
  }
  return environments_of(documents.front(), source, diagnostics);
}

TextList environment_settings(const std::vector<Source>& sources, std::size_t first_source, const std::string& name,
                              const TextList* fallback, Diagnostics& diagnostics) {
  Diagnostics unreadable;
  std::vector<Document> documents = matrices_in(sources, unreadable);
  if (unreadable.has_errors()) return {};  // The compiler reports these errors.
  if (documents.empty() && fallback != nullptr) return *fallback;
  if (documents.empty()) {
    Diagnostic missing;
    missing.code = Code::unknown_question;
    missing.message = "the environment " + quoted(name) + " cannot be selected, because the input has no RenderMatrix";
    missing.hint = "pass the directory that contains matrix.yaml, or add that file to the inputs";
    diagnostics.add(std::move(missing));
    return {};
  }
  Document& matrix = documents.back();
  const Source& source = sources[matrix.source];
  matrix.source += static_cast<std::uint32_t>(first_source);
  DecodeContext context(matrix, source, Mode::hardened, UnknownFields::standard, diagnostics);
  if (documents.size() > 1) context.error(Code::duplicate_object, {"kind"}, "the input contains more than one RenderMatrix", "merge them");
  TextList names;
  for (const MatrixEnvironment& environment : environments_of(matrix, source, diagnostics)) {
    if (environment.name == name) return value_or_empty(environment.settings);
    names.push_back(value_or_empty(environment.name));
  }
  if (!names.empty()) {
    context.error(Code::unknown_question, {"spec", "environments"}, "this RenderMatrix has no environment named " + quoted(name),
                  "select one of these: " + join(names, ", "), Point::key);
  }
  return {};
}

}  // namespace pvg
