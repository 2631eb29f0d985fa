// The memory limit of the library's WebAssembly module.
//
// The module has no exceptions, so it traps when an allocation fails. After a trap, the host calls pvg_is_out_of_memory() to distinguish
// that case from an internal error, and then discards the instance.
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <new>

namespace {

constexpr std::size_t kPageBytes = 1U << 16U;

std::size_t page_limit = SIZE_MAX;
bool is_out_of_memory = false;

[[noreturn]] void trap_out_of_memory() {
  is_out_of_memory = true;
  __builtin_trap();
}

// malloc rejects a request of almost 4 GiB without calling sbrk.
[[gnu::constructor]] void set_new_handler() { std::set_new_handler(trap_out_of_memory); }

}  // namespace

extern "C" {

// Limits the total size of the module's memory, in pages of 64 KiB. Memory that the instance already has is not released.
[[clang::export_name("pvg_limit_memory")]] void pvg_limit_memory(std::size_t pages) { page_limit = pages; }

[[clang::export_name("pvg_is_out_of_memory")]] bool pvg_is_out_of_memory() { return is_out_of_memory; }

// malloc requests whole pages here. The function never reports a failure, which libyaml would turn into a diagnostic about the input.
void* sbrk(std::intptr_t increment) {
  const std::size_t present = __builtin_wasm_memory_size(0);
  const std::size_t added = static_cast<std::size_t>(increment) / kPageBytes;
  if (added > 0 && (present + added > page_limit || __builtin_wasm_memory_grow(0, added) == SIZE_MAX)) trap_out_of_memory();
  return reinterpret_cast<void*>(present * kPageBytes);  // NOLINT(performance-no-int-to-ptr)
}

}  // extern "C"
