#include "topology/markup.h"

#include "text/printable.h"

namespace pvg::topology {

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : printable(text)) {
    switch (c) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      case '"': out += "&quot;"; break;
      case '\'': out += "&#39;"; break;
      default: out += c;
    }
  }
  return out;
}

std::string tagged(std::string_view tag, std::string_view content) {
  return std::string("<").append(tag).append(">").append(content).append("</").append(tag.substr(0, tag.find(' '))).append(">");
}

// Colours that are told apart by people who see few of them, and which have contrast enough for text on both grounds.
const std::string_view kStyle = R"(
:root { color-scheme: light dark; --ground: #ffffff; --ink: #1a2230; --soft: #566273; --card: #f6f8fb; --chip: #ffffff; --line: #8793a5;
  --clients: #566273; --controller: #7048c6; --segmentStore: #1c69c4; --bookie: #a85400; --zookeeper: #10783f; --storage: #566273; }
@media (prefers-color-scheme: dark) {
  :root { --ground: #10151d; --ink: #e6ebf2; --soft: #a3afc0; --card: #19212c; --chip: #232d3b; --line: #6f7d91;
    --clients: #a3afc0; --controller: #b79bf2; --segmentStore: #7db5f5; --bookie: #f0a35c; --zookeeper: #69c792; --storage: #a3afc0; } }
svg.topology { background: var(--ground); font: 12px ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace; }
.topology text { fill: var(--ink); }
.topology .title { font: 600 15px system-ui, "DejaVu Sans", sans-serif; fill: var(--role); }
.topology .heading { font: 600 11px system-ui, "DejaVu Sans", sans-serif; fill: var(--soft); }
.topology .soft, .topology .right { fill: var(--soft); }
.topology .card { fill: var(--card); stroke: var(--role); stroke-width: 1.5; }
.topology .outside .card { stroke-dasharray: 5 4; }
.topology .chip { fill: var(--chip); stroke: var(--role); stroke-opacity: .45; }
.topology .link path { fill: none; stroke: var(--line); stroke-width: 1.5; }
.topology .link text { fill: var(--soft); font-size: 11px; } .topology .above { text-anchor: middle; }
.topology #arrow path { fill: var(--line); }
.clients { --role: var(--clients); } .controller { --role: var(--controller); } .segmentStore { --role: var(--segmentStore); }
.bookie, .autoRecovery { --role: var(--bookie); } .zookeeper { --role: var(--zookeeper); } .longTermStorage { --role: var(--storage); }
)";

}  // namespace pvg::topology
