// How far a long run is, as a bar on standard error; messages come above it. Without a terminal there is no bar. Any
// thread may call.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>

#include "io/platform.h"

namespace cli {

class Progress {
 public:
  explicit Progress(std::size_t total);
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;
  ~Progress();

  // Number `index` of the total is done. Messages are printed in the order of the numbers, whatever comes first.
  void done(std::size_t index, std::string messages);

 private:
  void draw();

  Mutex mutex_;
  std::size_t total_;
  std::size_t done_ = 0;
  std::size_t printed_ = 0;                     // all before this one
  std::map<std::size_t, std::string> waiting_;  // for one before them
  bool has_bar_;
  std::chrono::steady_clock::time_point drawn_;
};

}  // namespace cli
