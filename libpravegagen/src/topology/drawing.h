// The topology as text that others draw (DOT, Mermaid), as a picture (SVG), and as a page (HTML) with the picture, what
// survives what, and all connections. Whatever comes from the input is escaped. Picture and page refer to nothing
// outside of themselves, take the reader's light or dark colours, and the page can be read by keyboard alone.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "survival/survival_stack.h"
#include "topology/topology.h"

namespace pvg::topology {

[[nodiscard]] std::string dot_of(const Topology& topology);
[[nodiscard]] std::string mermaid_of(const Topology& topology);
[[nodiscard]] std::string svg_of(const Topology& topology);
// The diagram for a page. On a narrow screen, it is replaced by its cards in one column.
[[nodiscard]] std::string diagram_html(const Topology& topology);

// The markup that comes before the diagram, with its style sheet. Without markup, the page starts with the name of the deployment.
struct PageOpening {
  std::string title;  // The start of the window title.
  std::string_view style;
  std::string markup;
};
[[nodiscard]] std::string html_of(const Topology& topology, const std::vector<survival::NamedStack>& stacks, const PageOpening& opening);

}  // namespace pvg::topology
