#include <array>
#include <string>

#include "survival/survival_text.h"
#include "topology/drawing.h"
#include "topology/markup.h"

namespace pvg::topology {

namespace {

constexpr std::string_view kPageStyle = R"(
body { margin: 0; background: var(--ground); color: var(--ink); font: 16px/1.5 system-ui, "DejaVu Sans", sans-serif; }
main { max-width: 80rem; margin: 0 auto; padding: 1.5rem; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; line-height: 1.25; margin: 0; } h2 { font-size: 1.2rem; margin: 2rem 0 .5rem; }
p { color: var(--soft); margin: .25rem 0 1rem; max-width: 60rem; }
.diagram { overflow-x: auto; } .cards { display: none; } svg.topology { display: block; margin: 0 auto; max-width: 100%; height: auto; }
.part:focus-visible { outline: 3px solid var(--segmentStore); outline-offset: 2px; }
table { border-collapse: collapse; width: 100%; overflow-wrap: break-word; } caption { text-align: left; font-weight: 600; padding: .5rem 0; }
th, td { text-align: left; vertical-align: top; padding: .4rem .8rem .4rem 0; } tr { border-bottom: 1px solid var(--card); }
thead th { color: var(--soft); font-size: .85rem; }
.good { color: var(--zookeeper); } .fair { color: var(--bookie); } .bad { color: var(--red); font-weight: 600; }
:root { --red: #c62828; } @media (prefers-color-scheme: dark) { :root { --red: #ff8a80; } }
summary { cursor: pointer; } td summary { white-space: nowrap; }
td ul { margin: .3rem 0; padding-left: 1.2rem; color: var(--soft); font-size: .9rem; } li { margin: .5rem 0; }
@media (max-width: 50rem) {
  body { font-size: 15px; } main { padding: .75rem; } h1 { font-size: 1.3rem; } h2 { margin-top: 1.25rem; }
  .diagram, .hover, thead { display: none; } .cards, table, caption, tbody, tr, th { display: block; } tr { padding: .5rem 0; border-color: var(--line); }
  td { display: flex; gap: 1rem; justify-content: space-between; padding: 0; text-align: right; } th { padding: 0; } td details { text-align: left; }
  td[data-column]::before { content: attr(data-column); flex: none; color: var(--soft); font-weight: 400; } }
.asked .link, .asked .part { opacity: .25; } .asked .near { opacity: 1; } .asked .link.near path { stroke: var(--ink); stroke-width: 2.5; }
@media (prefers-reduced-motion: no-preference) { .link, .part { transition: opacity .15s; } }
)";

// Shows what a part talks to while it has the pointer or the keyboard.
constexpr std::string_view kScript = R"(
const picture = document.querySelector('svg.topology');
const links = [...picture.querySelectorAll('.link')];
const parts = [...picture.querySelectorAll('.part')];
function ask(part) {
  picture.classList.toggle('asked', part !== null);
  for (const one of [...links, ...parts]) one.classList.remove('near');
  if (part === null) return;
  part.classList.add('near');
  for (const link of links) {
    const ends = [link.dataset.from, link.dataset.to];
    if (!ends.includes(part.dataset.part)) continue;
    link.classList.add('near');
    for (const end of ends) parts[end].classList.add('near');
  }
}
for (const part of parts) {
  part.addEventListener('focus', () => ask(part));
  part.addEventListener('mouseenter', () => ask(part));
  part.addEventListener('blur', () => ask(null));
  part.addEventListener('mouseleave', () => ask(null));
}
document.addEventListener('keydown', (event) => { if (event.key === 'Escape') document.activeElement.blur(); });
)";

// A narrow screen shows each cell on its own line, with the title of its column.
std::string labeled_cell(std::string_view column, std::string_view style, std::string_view text) {
  return tagged("td data-column=\"" + std::string(column) + "\" class=\"" + std::string(style) + "\"", escaped(text));
}

std::string answer(std::string_view column, std::string_view text) {
  const bool is_good = text == "yes" || text == "kept";
  const bool is_bad = text == "no" || text == "may be lost";
  return labeled_cell(column, is_good ? "good" : is_bad ? "bad" : "fair", text);
}

template <std::size_t N>
std::string table_head(const std::array<const char*, N>& columns) {
  std::string out;
  for (const char* column : columns) out += tagged("th scope=\"col\"", column);
  return "<thead><tr>" + out + "</tr></thead>\n";
}

std::string arithmetic(const Value& loss) {
  std::string items;
  for (const Value& check : loss.find("arithmetic")->items()) items += tagged("li", escaped(check.text_at("text")));
  return items.empty() ? "" : "<details><summary>Show checks</summary><ul>" + items + "</ul></details>";
}

std::string name_of(const survival::NamedStack& stack) { return (stack.namespace_.empty() ? "" : stack.namespace_ + "/") + stack.name; }

std::string losses(const survival::NamedStack& stack) {
  constexpr std::array kColumns = {"Failure of",
                                   "Writes continue",
                                   "Reads continue",
                                   "Segment store failover",
                                   "Data after a temporary failure",
                                   "Data after a permanent loss",
                                   "Details"};
  std::string rows;
  for (const survival::Row& row : survival::judge_all(stack.stack)) {
    const Value loss = survival::value_of(row);
    rows += "<tr>" + tagged("th scope=\"row\"", escaped(survival::loss_text(row.lost, row.count)));
    std::size_t column = 1;
    for (const char* key : {"writes", "reads", "takeOver", "data"}) rows += answer(kColumns[column++], loss.find("down")->text_at(key));
    rows += answer(kColumns[column], loss.find("lostForGood")->text_at("data")) + tagged("td", arithmetic(loss)) + "</tr>\n";
  }
  return tagged("table", tagged("caption", escaped(name_of(stack))) + table_head(kColumns) + tagged("tbody", rows)) + "\n";
}

std::string connections(const Topology& topology) {
  constexpr std::array kColumns = {"From", "To", "Ports"};
  const auto name = [&](std::size_t index) {
    const Part& part = topology.parts[index];
    return part.title + (part.name.empty() ? "" : " " + part.name);
  };
  std::string rows;
  for (const Link& link : topology.links) {
    rows += "<tr>" + labeled_cell(kColumns[0], {}, name(link.from)) + labeled_cell(kColumns[1], {}, name(link.to)) +
            labeled_cell(kColumns[2], {}, link.ports) + "</tr>\n";
  }
  return tagged("table", table_head(kColumns) + tagged("tbody", rows)) + "\n";
}

std::string title(const Topology& topology, const std::vector<survival::NamedStack>& stacks) {
  const std::string what = title_of(topology);
  return stacks.size() == 1 ? what + " " + escaped(name_of(stacks.front())) : what;
}

std::string counts(const Topology& topology) {
  std::size_t pods = 0;
  std::size_t volumes = 0;
  for (const Part& part : topology.parts) {
    pods += part.pods.size();
    volumes += part.pods.size() * part.volumes.size();
  }
  return "Pods: " + std::to_string(pods) + ". Pod volumes: " + std::to_string(volumes) + ".";
}

}  // namespace

std::string html_of(const Topology& topology, const std::vector<survival::NamedStack>& stacks, const PageOpening& opening) {
  std::string out =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; "
      "script-src "
      "'unsafe-inline'; img-src data:\">\n<link rel=\"icon\" href=\"data:,\">\n<title>" +
      opening.title + title(topology, stacks) + "</title>\n" + tagged("style", std::string(kPageStyle).append(opening.style)) +
      "\n</head>\n<body>\n<main>\n" + opening.markup + tagged(opening.markup.empty() ? "h1" : "h2", title(topology, stacks)) + "\n<p>" +
      counts(topology) +
      " Components with a dashed border are not defined by the input. <span class=\"hover\">Hover over a component, or select it with the "
      "Tab key, to highlight its connections.</span></p>\n" +
      diagram_html(topology);
  if (!stacks.empty()) {
    out +=
        "<h2>Fault tolerance</h2>\n<p>Each row shows the worst case that the scheduling constraints allow. \"pauses\" means that service "
        "resumes when Kubernetes reschedules the failed pods.</p>\n";
  }
  for (const survival::NamedStack& stack : stacks) out += losses(stack);
  return out + "<h2>Network connections</h2>\n" + connections(topology) + "</main>\n<script>" + std::string(kScript) +
         "</script>\n</body>\n</html>\n";
}

}  // namespace pvg::topology
