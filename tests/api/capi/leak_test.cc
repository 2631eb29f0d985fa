// test_capi_leak [COUNT]: after many calls, some of them with a bad input, the process has as much memory allocated as after half of them.
#include <malloc.h>

#include "in_project.h"

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <pravegagen/pravegagen.hpp>
#include <string>

namespace {

// Sanitizers keep what is freed, and find the leak of a single call themselves.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool kSanitized = true;
#else
constexpr bool kSanitized = false;
#endif

const std::string kBad =
    "apiVersion: bookkeeper.pravega.io/v1alpha1\nkind: BookkeeperCluster\nmetadata: {name: bk, namespace: s}\n"
    "spec: {replicas: many, bogus: 1}\n";

// One call of each kind in turn; false when it does not do what it should.
bool call(const std::string& stack, long number) {
  pravegagen::Options options;
  options.mode = number % 2 == 0 ? pravegagen::Mode::operators : pravegagen::Mode::hardened;
  if (number % 10 == 0) return !pravegagen::validate({{"bad.yaml", kBad}}, options).diagnostics_json().empty();
  return !pravegagen::render({{"stack.yaml", stack}}, options).output().empty();
}

// The resident size is no measure, because the kernel also changes it.
long allocated_bytes() {
  const struct mallinfo2 heap = mallinfo2();
  return static_cast<long>(heap.uordblks + heap.hblkhd);
}

}  // namespace

int main(int argc, char** argv) {
  std::ifstream file(in_project("tests/parity/cases/stack-zk-bk-pravega/input.yaml"), std::ios::binary);
  const std::string stack(std::istreambuf_iterator<char>(file), {});
  constexpr long kUsualCount = kSanitized ? 100 : 5000;
  const long count = argc > 1 ? std::atol(argv[1]) : kUsualCount;
  long before = 0;
  for (long i = 0; i < count; ++i) {
    if (i == count / 2) before = allocated_bytes();
    if (call(stack, i)) continue;
    std::fprintf(stderr, "call %ld failed\n", i);
    return 1;
  }
  const long growth = allocated_bytes() - before;
  std::printf("%ld calls; %ld KiB allocated, %ld KiB more than after half of them\n", count, (before + growth) / 1024, growth / 1024);
  constexpr long kMostGrowth = 64L * 1024;
  return kSanitized || (before > 0 && growth <= kMostGrowth) ? 0 : 1;
}
