#include "model/stream_entries.h"

#include <utility>

#include "text/trim.h"

namespace pvg::streams {

namespace {

constexpr std::string_view kPendingHeader = "# A plan has not finished applying these entries.\n";
// It separates a pending line from its previous settings, or from kNewEntry.
constexpr std::string_view kBeforePrevious = " |";
constexpr std::string_view kNewEntry = " new";

// The settings start with a space, unless they are empty.
std::pair<std::string_view, std::string_view> name_and_settings(std::string_view line) {
  const std::string_view name = line.substr(0, line.find(' '));
  return {name, line.substr(name.size())};
}

std::string stream_entry(const std::string& scope, const StreamSpec& stream) {
  std::string out = concat({scope, "/", value_or_empty(stream.name)});
  const auto add_number = [&](std::string_view setting, std::optional<std::int32_t> number) {
    if (number) out += concat({" ", setting, std::to_string(*number)});
  };
  const StreamScaling& scaling = value_or_empty(stream.scaling);
  add_number("segments=", scaling.segments);
  add_number("eventsPerSecond=", scaling.events_per_second);
  add_number("kilobytesPerSecond=", scaling.kilobytes_per_second);
  add_number("scaleFactor=", scaling.scale_factor);
  const std::optional<Retention> retention = declared_retention(stream);
  if (!retention) return out;
  out += concat({" retention=", retention->text()});
  const auto acknowledged = RetentionChange::parse(value_or_empty(value_or_empty(stream.retention).acknowledge_data_loss));
  if (acknowledged && acknowledged->to == *retention) out += concat({" replaces=", acknowledged->from.text()});
  return out;
}

}  // namespace

std::vector<std::string> files(const std::vector<ScopeSpec>& scopes) {
  constexpr std::size_t kMostBytes = 96 << 10;
  constexpr std::size_t kMostLines = 1000;
  std::vector<std::string> out;
  std::size_t lines = 0;
  const auto add = [&](const std::string& line) {
    if (out.empty() || lines == kMostLines || out.back().size() + line.size() >= kMostBytes) {
      out.emplace_back();
      lines = 0;
    }
    out.back().append(line).push_back('\n');
    ++lines;
  };
  for (const ScopeSpec& scope : scopes) {
    add(value_or_empty(scope.name));
    for (const StreamSpec& stream : value_or_empty(scope.streams)) add(stream_entry(value_or_empty(scope.name), stream));
  }
  return out;
}

void read(std::string_view text, Entries& entries) {
  for (const std::string_view line : split(text, '\n')) {
    auto [name, settings] = name_and_settings(line);
    if (const std::size_t bar = settings.find(kBeforePrevious); bar != std::string_view::npos)
      settings.remove_prefix(bar + kBeforePrevious.size());
    if (!name.empty() && !name.starts_with('#') && settings != kNewEntry) entries.emplace(name, settings);
  }
}

std::string pending(std::string_view text, const Entries& previous) {
  std::string out(kPendingHeader);
  for (const std::string_view line : split(text, '\n')) {
    if (line.empty()) continue;
    const auto [name, settings] = name_and_settings(line);
    const auto old = previous.find(name);
    const std::string_view was = old == previous.end() ? kNewEntry : std::string_view(old->second);
    out.append(line).append(was == settings ? "" : concat({kBeforePrevious, was})).push_back('\n');
  }
  return out;
}

std::string_view setting(std::string_view settings, std::string_view name) {
  for (const std::string_view word : split(settings, ' ')) {
    if (word.starts_with(name) && word.substr(name.size()).starts_with('=')) return word.substr(name.size() + 1);
  }
  return {};
}

}  // namespace pvg::streams
