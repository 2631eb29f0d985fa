"""The pravegagen command. It runs the CLI's WebAssembly module and provides the operations that cmd/pravegagen/wasm/launcher.h lists."""

import errno
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

import wasmtime

from ._module import compile_module, keep_compiled

_OPEN_FLAGS = {b"r": os.O_RDONLY, b"w": os.O_WRONLY | os.O_CREAT | os.O_TRUNC, b"wx": os.O_WRONLY | os.O_CREAT | os.O_EXCL}


def _transfer(descriptor: str, mode: str, argument: Any) -> object:
    """On Windows, open() turns off the translation of line endings, and converts between UTF-8 and the console's encoding."""
    with open(int(descriptor), mode, buffering=0, closefd=False) as file:
        result = file.read(argument) if mode == "rb" else file.write(argument)
    if result is None:
        raise OSError(errno.EAGAIN, "")
    return result


def _status(facts: os.stat_result) -> str:
    return f"{facts.st_mode} {facts.st_dev} {facts.st_ino % 2**64}"


def _kubectl(settings: str, data: bytes) -> bytes:
    size, milliseconds, captures = map(int, settings.split())
    try:
        done = subprocess.run(["kubectl", *map(os.fsdecode, data[:size].split(b"\0")[:-1])], input=data[size:], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE if captures else None, env={**os.environ, "KUBERC": "off"},
                              timeout=milliseconds / 1000, check=False)
    except subprocess.TimeoutExpired:
        raise OSError(errno.ETIMEDOUT, "") from None
    return b"%d %d\n%b%b" % (done.returncode, len(done.stdout), done.stdout, done.stderr or b"")


_undelivered: list[bytes] = []

_OPERATIONS: dict[str, Callable[[str, bytes], Any]] = {
    "again": lambda _, __: _undelivered.pop(),
    "arguments": lambda _, __: sys.argv[1:],
    "getenv": lambda name, _: [os.environ[name]] if name in os.environ else [],
    "separator": lambda _, __: os.sep,
    "now": lambda _, __: time.perf_counter_ns(),
    "sleep": lambda milliseconds, _: time.sleep(int(milliseconds) / 1000),
    "exit": lambda code, _: os._exit(int(code)),
    "open": lambda path, how: os.open(path, _OPEN_FLAGS[how], 0o666),
    "read": lambda descriptor, size: _transfer(descriptor, "rb", int(size)),
    "write": lambda descriptor, data: _transfer(descriptor, "wb", data),
    "close": lambda descriptor, _: os.close(int(descriptor)),
    "isatty": lambda descriptor, _: int(os.isatty(int(descriptor))),
    "columns": lambda _, __: os.get_terminal_size(2).columns,
    "stat": lambda path, _: _status(os.stat(path)),
    "lstat": lambda path, _: _status(os.lstat(path)),
    "list": lambda path, _: os.listdir(path),
    "realpath": lambda path, _: os.path.realpath(path),
    "mkdir": lambda path, _: os.mkdir(path),
    "rmdir": lambda path, _: os.rmdir(path),
    "unlink": lambda path, _: os.unlink(path),
    "rename": lambda path, target: os.replace(path, os.fsdecode(target)),
    "chmod": lambda path, mode: os.chmod(path, int(mode)),
    "umask": lambda mask, _: os.umask(int(mask)),
    "kubectl": _kubectl,
}


def _call(caller: wasmtime.Caller, request: int, size: int, answer: int, capacity: int) -> int:
    memory = caller["memory"]
    assert isinstance(memory, wasmtime.Memory)
    request, answer = request % 2**32, answer % 2**32
    operation, first, second = bytes(memory.read(caller, request, request + size)).split(b"\0", 2)
    try:
        sign, result = 1, _OPERATIONS[operation.decode()](os.fsdecode(first), second)
    except OSError as error:
        sign, result = -1, errno.errorcode.get(error.errno or 0, "EIO")
    if isinstance(result, list):
        result = "".join(f"{item}\0" for item in result)
    data = result if isinstance(result, bytes) else os.fsencode("" if result is None else str(result))
    if len(data) > capacity:
        _undelivered.append(data)
    elif data:
        memory.write(caller, data, answer)
    return sign * len(data)


def main() -> int:
    """Run the command. The module exits the process, so this function returns only after an internal error."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    # A closed standard stream is reopened, so that wasmtime's files do not get its number. Writing to it is still an error.
    while (descriptor := os.open(os.devnull, os.O_RDONLY)) <= 2:
        pass
    os.close(descriptor)
    keep_compiled()
    # Without optimization, the first run is a quarter shorter, and a large input takes a tenth longer.
    config = wasmtime.Config()
    config.cranelift_opt_level = "none"
    try:
        engine, module = compile_module("pravegagen-cli.wasm", config)
        store, number = wasmtime.Store(engine), wasmtime.ValType.i32()
        call = wasmtime.Func(store, wasmtime.FuncType([number] * 4, [number]), _call, access_caller=True)
        exports = wasmtime.Instance(store, module, [call]).exports(store)
        for function in (exports["_initialize"], exports["run"]):
            assert isinstance(function, wasmtime.Func)
            function(store)
    except (wasmtime.Trap, wasmtime.WasmtimeError) as error:
        print(f"pravegagen: internal error: {error}", file=sys.stderr)
    return 70


if __name__ == "__main__":
    sys.exit(main())
