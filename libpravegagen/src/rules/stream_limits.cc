#include "rules/stream_limits.h"

#include <string>

#include "resources/retention.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// A controller stores all segments of a stream in one table entry of at most 1 MiB, and a scaling stores the old and the new ones.
constexpr std::int32_t kMostStreamSegments = 10'000;
constexpr std::int32_t kUsualStreamSegments = 1000;
constexpr std::int32_t kUsualScaleFactor = 100;
constexpr std::int64_t kShortestRetentionMillis = 60'000;

void check_limits_of_stream(const StreamSpec& stream, const FieldPath& path, const Document& document, Diagnostics& diagnostics) {
  const auto report = [&](Severity severity, const FieldPath& field, std::string message, std::string hint) {
    diagnostics.add(diagnostic_at(document, severity, Code::implausible_stream, field, std::move(message), std::move(hint)));
  };
  const StreamScaling& scaling = value_or_empty(stream.scaling);
  if (const std::int32_t segments = scaling.segments.value_or(1); segments > kUsualStreamSegments) {
    const bool is_impossible = segments > kMostStreamSegments;
    report(is_impossible ? Severity::error : Severity::warning, path / "scaling" / "segments",
           concat({std::to_string(segments), is_impossible
                                                 ? " segments exceed the limit of 10000, above which a controller can fail to store them"
                                                 : " segments need much memory in each writer and slow down every transaction"}),
           "set segments to the number of parallel readers, and to at most 1000");
  }
  if (scaling.scale_factor > kUsualScaleFactor) {
    report(Severity::warning, path / "scaling" / "scaleFactor",
           concat({"one burst of events could split a segment into up to ", std::to_string(*scaling.scale_factor), " segments"}),
           "set scaleFactor to at most 100; the usual value is 2");
  }
  const std::optional<Retention> retention = declared_retention(stream);
  if (retention && retention->type == Retention::Type::time && retention->limit < kShortestRetentionMillis) {
    report(Severity::warning, path / "retention" / "time",
           concat({"with a retention of ", retention->text(), ", Pravega can delete events before a reader has read them"}),
           "check the unit, and set time to at least 1m (one minute)");
  }
}

}  // namespace

void check_stream_limits(const Program& program, Diagnostics& diagnostics) {
  for (const PravegaResource& resource : program.pravega) {
    for (std::size_t i = 0; const ScopeSpec& scope : value_or_empty(resource.spec.scopes)) {
      const FieldPath list = field_path<&PravegaClusterSpec::scopes>() / i++ / "streams";
      for (std::size_t j = 0; const StreamSpec& stream : value_or_empty(scope.streams))
        check_limits_of_stream(stream, list / j++, *resource.document, diagnostics);
    }
  }
}

}  // namespace pvg
