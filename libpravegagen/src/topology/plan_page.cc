#include "topology/plan_page.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "compare/difference_text.h"
#include "operations/acceptance.h"
#include "printers/bash.h"
#include "text/formatting.h"
#include "text/source_lines.h"
#include "text/trim.h"
#include "topology/changed_parts.h"
#include "topology/drawing.h"
#include "topology/markup.h"

namespace pvg::topology {

namespace {

// The classes risk-0 to risk-5 follow enum Risk: green, blue, amber, red, and then filled red.
// Only the header of a plan that is blocked or loses data is red.
constexpr std::string_view kPlanStyle = R"(
.risk-0 { --risk: var(--zookeeper); } .risk-1 { --risk: var(--segmentStore); } .risk-2, .warning { --risk: var(--amber); }
.risk-3, .risk-4, .risk-5 { --risk: var(--red); }
:root { --amber: #8f6400; } @media (prefers-color-scheme: dark) { :root { --amber: #f2c14e; } }
a { color: var(--segmentStore); } code, pre { font: .85em/1.45 ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace; }
pre { margin: .3rem 0; padding: .5rem .75rem; white-space: pre-wrap; word-break: break-all; background: var(--card); border-radius: 6px; }
header { padding: .8rem 1rem; background: var(--card); border-left: 6px solid var(--risk); border-radius: 6px; }
header.risk-3 { border-color: var(--amber); } header.blocked { border-color: var(--red); }
header p { margin: .4rem 0 0; max-width: none; color: var(--ink); } header + h2 { margin-top: 1.25rem; }
.badge { display: inline-block; flex: none; padding: 0 .6em; border: 1.5px solid; border-radius: 1em; color: var(--risk); font-size: .85rem; font-weight: 600; }
.badge.risk-4, .badge.risk-5 { color: var(--ground); background: var(--risk); border-color: var(--risk); }
header b { color: var(--role); }
.rows { margin: 0; padding: 0; list-style: none; } .rows > li { margin: .4rem 0; padding: .2rem 0 .2rem .8rem; border-left: 3px solid var(--risk, var(--line)); }
.rows p { margin: .1rem 0 0; font-size: .9rem; } .rows ul { margin: 0; padding-left: 1.2rem; font-size: .9rem; } h3 { margin: .7rem 0 0; font-size: .9rem; }
.stages summary strong { margin-right: .3rem; }
ins, del { text-decoration: none; } ins { color: var(--zookeeper); } del { color: var(--red); }
.topology .changed .card { stroke-width: 4; } .topology rect.mark { fill: var(--ink); }
.topology text.mark { fill: var(--ground); font-weight: 700; text-anchor: middle; }
)";

// These sentences are indexed by enum Risk.
constexpr std::array<std::string_view, 5> kRiskMeanings = {
    "No running pod is replaced.",
    "Pods are replaced, but never more at once than the cluster tolerates.",
    "Clients can be interrupted, for example because a server is unavailable or its address changes.",
    "A stage deletes something that a rollback cannot restore.",
    "This plan contains data loss that was acknowledged with <code>--accept</code>.",
};

constexpr std::size_t kMostNamedComponents = 6;
constexpr std::size_t kMostExpandedManifests = 10;

std::string risk_class(Risk risk) { return "risk-" + std::to_string(static_cast<int>(risk)); }

std::string risk_badge(Risk risk) { return tagged("span class=\"badge " + risk_class(risk) + "\"", risk_label(risk)); }

std::string section_link(std::string_view id, std::string_view text) { return tagged("a href=\"#" + std::string(id) + "\"", text); }

std::string plan_section(std::string_view id, std::string_view title, const std::string& rows) {
  if (rows.empty()) return {};
  const std::string name(id);
  return tagged("h2 id=\"" + name + "\"", title) + "\n" + tagged("ul class=\"rows " + name + "\"", rows) + "\n";
}

// Escapes a message, and shows the text between two backticks as code. A backtick in a quoted value belongs to the user, so it stays.
std::string message_markup(std::string_view message) {
  std::vector<std::size_t> backticks;
  bool is_quoted = false;
  for (std::size_t i = 0; i < message.size(); ++i) {
    if (message[i] == '\\') {
      ++i;
    } else if (message[i] == '"') {
      is_quoted = !is_quoted;
    } else if (message[i] == '`' && !is_quoted) {
      backticks.push_back(i);
    }
  }
  if (backticks.size() % 2 != 0) return escaped(message);
  std::string out;
  std::size_t rest = 0;
  for (std::size_t i = 0; i < backticks.size(); i += 2) {
    const std::size_t code = backticks[i] + 1;
    out += escaped(message.substr(rest, backticks[i] - rest)) + tagged("code", escaped(message.substr(code, backticks[i + 1] - code)));
    rest = backticks[i + 1] + 1;
  }
  return out + escaped(message.substr(rest));
}

std::string verdict_title(const Stages& stages) {
  if (!stages.blockers.empty()) return "The plan is blocked by " + with_noun(stages.blockers.size(), "problem");
  return stages.stages.empty() ? "No changes are needed" : "The plan has " + with_noun(stages.stages.size(), "stage");
}

// Names the PravegaClusters or, without any, the BookkeeperClusters or ZookeeperClusters.
std::string cluster_heading(const Topology& topology) {
  for (const Role role : {Role::controller, Role::bookie, Role::zookeeper}) {
    std::string first;
    std::size_t count = 0;
    for (const Part& part : topology.parts) {
      if (part.role == role && !part.workload.empty() && ++count == 1) first = escaped(part.name);
    }
    if (count > 0) return concat({first, count == 1 ? "" : " and " + with_noun(count - 1, "other cluster"), ": "});
  }
  return {};
}

// Orders the labels of the stages, and selects their color.
Risk shown_risk(const Stage& stage) {
  return std::max(stage.risk, stage.has_irreversible_action() ? Risk::irreversible : stage.pauses_clients ? Risk::rolling : Risk::none);
}

std::string impact_badge(const Stage& stage) {
  return tagged("span class=\"badge " + risk_class(shown_risk(stage)) + "\"", stage.impact());
}

std::string highest_impact(const Stage& stage) {
  const bool has_irreversible_step = stage.has_irreversible_action() && stage.risk < Risk::irreversible;
  std::string meaning(kRiskMeanings[std::min(static_cast<std::size_t>(stage.risk), kRiskMeanings.size() - 1)]);
  if (stage.risk == Risk::none && stage.pauses_clients) meaning += " Clients pause while segment containers move.";
  return concat({impact_badge(stage), " ", meaning, has_irreversible_step ? " One step cannot be undone." : ""});
}

std::string changed_components(const Topology& topology) {
  std::string out;
  std::size_t count = 0;
  for (const Part& part : topology.parts) {
    if (!part.is_changed || ++count > kMostNamedComponents) continue;
    out += (count == 1 ? "" : ", ") + tagged("b class=\"" + std::string(role_name(part.role)) + "\"", escaped(part.title));
    const auto has_same_role = [&](const Part& other) { return other.role == part.role; };
    if (std::ranges::count_if(topology.parts, has_same_role) > 1) out += " " + escaped(part.name);
  }
  if (count > kMostNamedComponents) out += " and " + std::to_string(count - kMostNamedComponents) + " more";
  return count == 0 ? out : tagged("p", "Affected components: " + out);
}

std::string section_links(const ReviewedPlan& plan) {
  std::string out;
  const auto add = [&](std::string_view id, std::size_t count, std::string_view noun, std::string_view suffix = {}) {
    if (count > 0) out += (out.empty() ? "" : " &middot; ") + section_link(id, with_noun(count, noun).append(suffix));
  };
  add("warnings", plan.warnings.all().size(), "warning");
  add("notes", plan.stages.notes.size(), "note");
  for (const ChangeKind kind : {ChangeKind::added, ChangeKind::changed, ChangeKind::removed}) {
    const auto count = std::ranges::count(plan.differences, kind, &ObjectDifference::kind);
    add("manifests", static_cast<std::size_t>(count), "manifest", " " + std::string(change_text(kind)));
  }
  return out.empty() ? out : tagged("p", out);
}

std::string verdict_header(const ReviewedPlan& plan, const Topology& topology) {
  const Stages& stages = plan.stages;
  Risk risk = plan.accepts_data_loss ? Risk::data_loss : Risk::none;
  const auto worst = std::ranges::max_element(stages.stages, {}, [](const Stage& one) { return std::pair(shown_risk(one), one.risk); });
  if (worst != stages.stages.end()) risk = std::max(risk, shown_risk(*worst));
  for (const Blocker& blocker : stages.blockers) risk = std::max(risk, blocker.risk);
  std::string out = tagged("h1", cluster_heading(topology) + verdict_title(stages));
  if (!stages.blockers.empty()) {
    out += tagged("p", risk_badge(risk) + " No stage can run until every problem is resolved.");
  } else if (plan.accepts_data_loss) {
    out += tagged("p", concat({"Highest risk: ", risk_badge(risk), " ", kRiskMeanings.back()}));
  } else if (worst != stages.stages.end()) {
    out += tagged("p", "Highest risk: " + highest_impact(*worst));
    if (risk == Risk::irreversible) out += tagged("p", "The plan can run, and it keeps the data.");
  }
  const std::string classes = risk_class(risk) + (stages.blockers.empty() ? "" : " blocked");
  return tagged("header class=\"" + classes + "\"", out + changed_components(topology) + section_links(plan)) + "\n";
}

// Formats a blocker or a warning. The source line is not quoted, because the page is shared more widely than the input.
std::string problem_markup(const Diagnostic& problem, const std::string& path, SourceLines& lines) {
  std::string out = (path.empty() ? "" : tagged("code", escaped(path)) + ": ") + message_markup(problem.message);
  if (!problem.hint.empty()) out += tagged("p", "Hint: " + message_markup(problem.hint));
  std::string reference = code_text(problem.code);
  if (problem.location && !lines.name(problem.location->source).empty()) {
    const Position position = lines.position(problem.location->source, problem.location->span.begin);
    reference += " at " + escaped(lines.name(problem.location->source)) + ":" + std::to_string(position.line);
  }
  return out + tagged("p", tagged("code", reference));
}

std::string blocker_rows(const std::vector<Blocker>& blockers, SourceLines& lines) {
  std::string out;
  for (const Blocker& blocker : blockers) {
    const Diagnostic problem{blocker.code, Severity::error, {}, blocker.location, blocker.message, blocker.hint, {}, false};
    std::string row = tagged("strong", escaped(blocker.object)) + " " + risk_badge(blocker.risk) + "<br>";
    row += problem_markup(problem, blocker.path, lines);
    if (blocker.risk == Risk::data_loss) {
      row += tagged(
          "p", "If " + std::string(accept_condition(blocker.code)) + ", pass " + tagged("code", "--accept " + escaped(blocker.name())));
    }
    out += tagged("li class=\"" + risk_class(blocker.risk) + "\"", row) + "\n";
  }
  return out;
}

// In a diff, added and removed lines are colored.
std::string preformatted(std::string_view text, bool is_diff) {
  std::string out;
  for (const std::string_view line : split(text, '\n')) {
    const std::string_view mark = line.substr(std::min(line.find_first_not_of(' '), line.size()), 2);
    const bool is_colored = is_diff && (mark == "+ " || mark == "- ");
    out += (is_colored ? tagged(mark == "+ " ? "ins" : "del", escaped(line)) : escaped(line)) + "\n";
  }
  return tagged("pre", out);
}

std::string action_list(std::string_view title, const std::vector<Action>& actions) {
  std::string out;
  for (const Action& action : actions) {
    // A command that reads manifests from its standard input is meaningless without them.
    const std::string command = action.manifests() == nullptr ? preformatted(bash::summary(action), false) : "";
    out += tagged("li", message_markup(action.what) + command) + "\n";
  }
  return out.empty() ? out : tagged("h3", title) + tagged("ul", out);
}

std::string stage_rows(const std::vector<Stage>& stages) {
  std::string out;
  std::size_t number = 0;
  for (const Stage& stage : stages) {
    const std::string title = tagged("strong", std::to_string(++number) + ". " + escaped(stage.title)) + " " + impact_badge(stage);
    std::string row =
        tagged("details", tagged("summary", title) + action_list("Steps", stage.actions) +
                              action_list("Checks before the next stage", stage.gates) + action_list("Rollback", stage.rollback));
    for (const std::string& note : stage.notes) row += tagged("p", message_markup(note));
    out += tagged("li class=\"" + risk_class(stage.risk) + "\"", row) + "\n";
  }
  return out;
}

std::string manifest_rows(const std::vector<ObjectDifference>& differences) {
  std::string out;
  for (const ObjectDifference& difference : differences) {
    const bool is_added = difference.kind == ChangeKind::added;
    const char* tag = difference.kind == ChangeKind::changed ? "span" : is_added ? "ins" : "del";
    const std::string title = tagged("code", escaped(object_title(difference.object))) + " " + tagged(tag, change_text(difference.kind));
    std::string fields;
    append_fields(fields, difference, {});
    if (fields.empty()) {
      out += tagged("li", title) + "\n";
      continue;
    }
    fields.pop_back();
    const char* details = differences.size() <= kMostExpandedManifests ? "details open" : "details";
    out += tagged("li", tagged(details, tagged("summary", title) + preformatted(fields, true))) + "\n";
  }
  return out;
}

}  // namespace

std::string plan_page(const ReviewedPlan& plan, Topology topology, const std::vector<survival::NamedStack>& stacks) {
  mark_changed_parts(plan.stages, plan.differences, topology);
  SourceLines lines(plan.sources);
  std::string warnings;
  for (const Diagnostic& warning : plan.warnings.all()) {
    warnings += tagged("li class=\"warning\"", problem_markup(warning, warning.path.text(), lines)) + "\n";
  }
  std::string notes;
  for (const std::string& note : plan.stages.notes) notes += tagged("li", message_markup(note)) + "\n";
  std::string markup = verdict_header(plan, topology);
  markup += plan_section("problems", "Problems", blocker_rows(plan.stages.blockers, lines));
  markup += plan_section("stages", "Stages", stage_rows(plan.stages.stages));
  markup += plan_section("notes", "Notes", notes);
  markup += plan_section("warnings", "Warnings", warnings);
  markup += plan_section("manifests", "Manifest changes", manifest_rows(plan.differences));
  return html_of(topology, stacks, {verdict_title(plan.stages) + ": ", kPlanStyle, std::move(markup)});
}

}  // namespace pvg::topology
