"""Runs the library's WebAssembly module with wasmtime. A request and its answer are bytes, which _call.py encodes and decodes."""

import contextlib
import os
import threading

import wasmtime

_lock = threading.Lock()
_PAGE_BYTES = 1 << 16
_MOST_PAGES = 1 << 16
_page_limit = _MOST_PAGES
_is_cached = False
_loaded: tuple[wasmtime.Linker, wasmtime.Module] | None = None


def keep_compiled() -> None:
    """Cache the machine code of the compiler in the user's cache directory, so that later processes start quickly.

    Call this function before any other in the package. Without it, the package writes no files. An unusable directory is ignored.
    """
    global _is_cached
    _is_cached = True


def set_memory_limit(size: int | None) -> None:
    """Limit the memory of each later call to ``size`` bytes. None restores the default, which is WebAssembly's maximum of 4 GiB.

    A call that exceeds the limit raises MemoryError and does not affect other calls. Concurrent calls each have their own memory.
    """
    global _page_limit
    if size is not None and size <= 0:
        raise ValueError(f"the memory limit must be a positive number of bytes or None, got {size}")
    _page_limit = _MOST_PAGES if size is None else min(int(size) // _PAGE_BYTES, _MOST_PAGES)


def compile_module(name: str, config: wasmtime.Config) -> tuple[wasmtime.Engine, wasmtime.Module]:
    """Compile a module of this package. wasmtime keys its cache by the module, its own version and the CPU, and writes it atomically."""
    if _is_cached:
        with contextlib.suppress(wasmtime.WasmtimeError):
            config.cache = True
    engine = wasmtime.Engine(config)
    return engine, wasmtime.Module.from_file(engine, os.path.join(os.path.dirname(__file__), name))


def _load() -> tuple[wasmtime.Linker, wasmtime.Module]:
    global _loaded
    with _lock:
        if _loaded is None:
            engine, module = compile_module("pravegagen.wasm", wasmtime.Config())
            linker = wasmtime.Linker(engine)
            linker.define_wasi()
            _loaded = linker, module
        return _loaded


class _Instance:
    """The module with a memory of its own. Serves one request at a time."""

    def __init__(self) -> None:
        linker, module = _load()
        self.store = wasmtime.Store(linker.engine)
        # What the C library would need to write to a terminal; there is none, and no file or clock either.
        self.store.set_wasi(wasmtime.WasiConfig())
        self.exports = linker.instantiate(self.store, module).exports(self.store)
        memory = self.exports["memory"]
        assert isinstance(memory, wasmtime.Memory)
        self.memory = memory
        self.call("_initialize")
        self.page_limit = _MOST_PAGES

    def call(self, name: str, *arguments: int) -> int:
        function = self.exports[name]
        assert isinstance(function, wasmtime.Func)
        return int(function(self.store, *arguments) or 0)

    def text(self, place: int) -> bytes:
        """What the pvg_text at a place has: an address and a size, both of 32 bits."""
        pair = self.memory.read(self.store, place, place + 8)
        begin, size = int.from_bytes(pair[:4], "little"), int.from_bytes(pair[4:], "little")
        return bytes(self.memory.read(self.store, begin, begin + size))

    def answer(self, request: bytes) -> bytes:
        """As C would, with a place for the result's address and for the answer before the request."""
        at = self.call("malloc", len(request) + 16) % 2**32
        if at == 0:
            raise MemoryError("the input is too large")
        self.memory.write(self.store, request, at + 16)
        self.call("pvg_call", at + 16, len(request), at)
        result = int.from_bytes(self.memory.read(self.store, at, at + 4), "little")
        self.call("pvg_result_answer", result, at + 4)
        answer = self.text(at + 4)
        self.call("pvg_result_free", result)
        self.call("free", at)
        return answer


_idle: list[_Instance] = []
# An instance that had to grow beyond this is not kept.
_KEPT_BYTES = 64 << 20


def answer(request: bytes) -> bytes:
    """Passes a request to an instance. An instance that traps is discarded. Other threads run meanwhile."""
    limit = _page_limit
    try:
        instance = _idle.pop()
    except IndexError:
        instance = _Instance()
    if instance.page_limit != limit:
        instance = instance if instance.memory.size(instance.store) <= limit else _Instance()
        instance.call("pvg_limit_memory", limit)
        instance.page_limit = limit
    try:
        came = instance.answer(request)
    except wasmtime.Trap:
        if instance.call("pvg_is_out_of_memory"):
            raise MemoryError(f"pravegagen ran out of memory; its limit is {limit * _PAGE_BYTES} bytes") from None
        raise
    if instance.memory.data_len(instance.store) <= _KEPT_BYTES:
        _idle.append(instance)
    return came
