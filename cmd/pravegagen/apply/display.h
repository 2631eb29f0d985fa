// Shows the progress of a plan on standard error. On a terminal, the current step is one line that is redrawn, with a spinner and the
// elapsed time. Elsewhere, each event is a plain line.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace cli {

class Display {
 public:
  explicit Display(bool color);

  void begin_stage(std::string_view title);
  void begin_step(std::string_view what);
  // Shows what the current step is waiting for, such as "2 of 3 pods are ready".
  void set_detail(const std::string& detail);
  void end_step(bool succeeded);
  // Prints output of kubectl, indented under the current step.
  void print_output(std::string_view text);
  // Redraws the current step. Call it several times per second.
  void redraw();

 private:
  void clear();
  [[nodiscard]] std::string styled(std::string_view style, std::string_view text) const;

  bool is_live_;
  bool color_;
  bool is_drawn_ = false;
  std::string step_;
  std::string detail_;
  std::chrono::steady_clock::time_point step_start_;
};

// Returns a duration such as "45s", "3m05s" or "2h10m".
[[nodiscard]] std::string duration_text(std::chrono::steady_clock::duration duration);

}  // namespace cli
