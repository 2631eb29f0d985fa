#include "apply/display.h"

#include <unistd.h>

#include <cstdlib>

#include "catalog/secrets.h"
#include "cli/messages.h"
#include "io/files.h"
#include "io/platform.h"
#include "text/printable.h"
#include "text/trim.h"

namespace cli {

namespace {

bool can_redraw_terminal() {
  const char* terminal = std::getenv("TERM");
  return is_terminal(STDERR_FILENO) && terminal != nullptr && std::string_view(terminal) != "dumb";
}

// A line that wraps cannot be erased, so it is cut to the width of the terminal.
std::string cut_to_terminal(std::string_view line) {
  constexpr std::size_t kDefaultWidth = 80;
  const std::size_t reported = terminal_columns();
  const std::size_t width = reported > 0 ? reported : kDefaultWidth;
  std::string out;
  for (std::size_t offset = 0, columns = 0; offset < line.size();) {
    const pvg::PrintedUnit unit = pvg::printed_unit(line, offset);
    columns += unit.columns;
    if (columns >= width) break;
    out += unit.shown;
    offset += unit.bytes;
  }
  return out;
}

}  // namespace

std::string duration_text(std::chrono::steady_clock::duration duration) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(duration).count();
  if (seconds < 60) return std::to_string(seconds) + "s";
  const bool has_hours = seconds >= 3600;
  const auto count = has_hours ? seconds / 60 : seconds;
  return std::to_string(count / 60) + (has_hours ? "h" : "m") + (count % 60 < 10 ? "0" : "") + std::to_string(count % 60) +
         (has_hours ? "m" : "s");
}

Display::Display(bool color) : is_live_(can_redraw_terminal()), color_(color) {}

void Display::begin_stage(std::string_view title) { print_messages(styled("1", pvg::printable(title)) + "\n"); }

void Display::begin_step(std::string_view what) {
  step_ = pvg::printable(what);
  detail_.clear();
  step_start_ = std::chrono::steady_clock::now();
  if (!is_live_) print_messages("  " + step_ + "\n");
  redraw();
}

void Display::set_detail(const std::string& detail) {
  if (detail == detail_) return;
  detail_ = detail;
  if (!is_live_) print_output(detail);
}

void Display::end_step(bool succeeded) {
  clear();
  if (is_live_ && !step_.empty()) {
    const auto elapsed = std::chrono::steady_clock::now() - step_start_;
    print_messages("  " + (succeeded ? styled("32", "done") : styled("31", "stop")) + "  " + step_ +
                   (elapsed < std::chrono::seconds(1) ? "" : " (" + duration_text(elapsed) + ")") + "\n");
    if (!succeeded) print_output(detail_);
  }
  step_.clear();
}

void Display::print_output(std::string_view text) {
  text = pvg::trim(text);
  if (text.empty()) return;
  clear();
  for (const std::string_view line : pvg::split(text, '\n'))
    print_messages((is_live_ ? "        " : "    ") + pvg::printable(pvg::masked_message(line)) + "\n");
}

// The step and its detail take two lines. The cursor stays on the first, so that ^C does not move it.
void Display::redraw() {
  constexpr std::string_view kSpinner = "|/-\\";
  constexpr std::chrono::milliseconds kFrameTime(200);
  if (!is_live_ || step_.empty()) return;
  const auto elapsed = std::chrono::steady_clock::now() - step_start_;
  const char frame = kSpinner[static_cast<std::size_t>(elapsed / kFrameTime) % kSpinner.size()];
  const std::string state = "        " + duration_text(elapsed) + (detail_.empty() ? "" : "  " + detail_);
  print_messages("\r" + cut_to_terminal(std::string("  ") + frame + "     " + step_) + "\033[K\n" + cut_to_terminal(state) +
                 "\033[K\033[A\r");
  is_drawn_ = true;
}

void Display::clear() {
  if (is_drawn_) print_messages("\r\033[J");
  is_drawn_ = false;
}

std::string Display::styled(std::string_view style, std::string_view text) const {
  return color_ ? pvg::concat({"\033[", style, "m", text, "\033[0m"}) : std::string(text);
}

}  // namespace cli
