"""One call for everything that the command does without files and other programs, with what goes in and comes out of it.

Left out: how a request reaches the compiler (_module.py), and functions with a name of their own (__init__.py).
"""
from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Callable, Generic, TypeVar, Union, cast

import wasmtime

from . import _module
from ._record import shaped
from .results import RESULTS

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from .results import Options

T = TypeVar("T")


@dataclass(frozen=True)
class Input:
    """Text with the name that messages use for it."""

    name: str
    text: str | bytes


#: One input: YAML or JSON text, a resource as a mapping, the path of a file (``pathlib.Path``), or an :class:`Input`.
#: A plain ``str`` is text, never a path.
Source = Union[str, bytes, bytearray, memoryview, Mapping[str, Any], "os.PathLike[str]", Input]
#: One input or several; several are one program, as files of one command are.
Sources = Union[Source, Iterable[Source]]


@dataclass(frozen=True)
class Diagnostic:
    """One thing that is wrong with the input, or may be."""

    severity: str  #: "error" or "warning"
    number: int  #: 1203 for PVG1203
    code: str
    path: str  #: ``spec.ports[0].name``; empty when the whole document is meant
    file: str  #: the input's name; empty when no place in the input is meant
    line: int  #: from 1; 0 when no place is meant
    column: int  #: from 1, in code points; 0 when no place is meant
    message: str
    hint: str  #: how to mend it; may be empty
    rendered: str = field(repr=False)  #: all of it for a person, in several lines

    @property
    def is_error(self) -> bool:
        return self.severity == "error"


@dataclass(frozen=True)
class ObjectInfo:
    """What an object is to the deployment; or a file of a folder, whose name is its path."""

    api_version: str
    kind: str
    namespace: str  #: empty for an object without one
    name: str
    component: str  #: the part of the deployment that it belongs to, such as "bookie"
    role: str  #: what it is to that part, such as "headlessService"
    text: str = field(default="", repr=False)  #: of a format that gives each by itself


@dataclass(frozen=True)
class Claim:
    """What a cluster takes for itself and no other may have too."""

    kind: str  #: "name", "storage", "metadata" or "address"
    what: str  #: "s3://bucket/prefix/"
    file: str
    line: int
    column: int


@dataclass(frozen=True)
class Output(Generic[T]):
    """Text in the format that was asked for, the warnings, and what else an action tells."""

    text: str
    warnings: tuple[Diagnostic, ...] = ()
    finding_count: int = 0  #: of :func:`lint`, :func:`diff`, :func:`plan`, :func:`status` and :func:`adopt`: how much they tell
    blocked_count: int = 0  #: of :func:`status`: how many of those wait for somebody
    objects: tuple[ObjectInfo, ...] = ()  #: what was rendered
    claims: tuple[Claim, ...] = ()  #: with ``claims=True``
    shape: Any = field(default=None, repr=False, compare=False)  #: of :mod:`pravegagen.results`, what :meth:`json` gives

    def json(self) -> T:
        """The text as values, when its format is JSON; else ValueError."""
        return cast(T, shaped(self.shape, json.loads(self.text)))


class Error(Exception):
    """What every exception of this package is, but for those of Python itself (TypeError, MemoryError, OSError)."""


class BadArgument(Error, ValueError, TypeError):
    """An argument that no input would make right: an unknown mode, a format that the function does not have."""


class InternalError(Error):
    """A fault in the library."""


class InvalidInput(Error, ValueError):
    """The input has errors. ``diagnostics`` has all of them, warnings too, in the order of the input."""

    def __init__(self, diagnostics: Sequence[Diagnostic], output: str = "") -> None:
        self.diagnostics: tuple[Diagnostic, ...] = tuple(diagnostics)
        self.output = output  #: of the few actions that tell errors there too
        super().__init__("".join(d.rendered for d in self.diagnostics).rstrip("\n") or "invalid input")

    def __reduce__(self) -> tuple[Any, ...]:
        return InvalidInput, (self.diagnostics, self.output)


def _named(name: str, source: Source) -> tuple[str, bytes]:
    if isinstance(source, Input):
        return source.name, _named(name, source.text)[1]
    if isinstance(source, str):
        return name, source.encode("utf-8", "surrogatepass")
    if isinstance(source, (bytes, bytearray, memoryview)):
        return name, bytes(source)
    if isinstance(source, Mapping):
        try:
            return name, json.dumps(dict(source), ensure_ascii=False, allow_nan=False).encode("utf-8", "surrogatepass")
        except (TypeError, ValueError, RecursionError) as problem:
            raise BadArgument(f"a resource that is not JSON: {problem}") from problem
    if isinstance(source, os.PathLike):
        with open(source, "rb") as file:
            return os.fsdecode(source), file.read()
    raise TypeError(f"an input must be str, bytes, a mapping, a path or an Input, not {type(source).__name__}")


def _texts(sources: Sources) -> list[tuple[str, bytes]]:
    if isinstance(sources, (Input, str, bytes, bytearray, memoryview, Mapping, os.PathLike)):
        return [_named("<input>", cast(Source, sources))]
    if isinstance(sources, Iterable):
        return [_named(f"<input {i}>", source) for i, source in enumerate(cast(Iterable[Source], sources), 1)]
    raise TypeError(f"inputs must be one input or several, not {type(sources).__name__}")


def _answer(line: dict[str, Any], lists: Mapping[str, list[tuple[str, bytes]]]) -> tuple[dict[str, Any], bytes]:
    """Sends a request, and cuts the line off what comes: docs/embedding.md has both."""
    for name, texts in lists.items():
        # A file's name may be no UTF-8.
        line[name] = [{"name": n.encode("utf-8", "surrogateescape").decode(errors="replace"), "size": len(text)} for n, text in texts]
    try:
        request = json.dumps(line, ensure_ascii=False, default=list).encode() + b"\n"  # any iterable is a list
    except (TypeError, ValueError) as problem:
        raise BadArgument(f"an argument that is not JSON: {problem}") from problem
    try:
        head, _, output = _module.answer(request + b"".join(text for texts in lists.values() for _, text in texts)).partition(b"\n")
    except (wasmtime.Trap, wasmtime.WasmtimeError) as problem:
        raise InternalError(str(problem)) from problem
    return json.loads(head), output


def _diagnostic(given: Mapping[str, Any]) -> Diagnostic:
    names = ("code", "path", "file", "line", "column", "message", "hint", "rendered")
    return Diagnostic(given["severity"], int(given["code"][3:]), *map(given.__getitem__, names))


def _objects(given: Iterable[dict[str, Any]], output: bytes) -> tuple[tuple[ObjectInfo, ...], bytes]:
    """With the text of each that has its size, which are cut off the output."""
    found = []
    for o in given:
        size = o.get("size", 0)
        text, output = output[:size], output[size:]
        found.append(ObjectInfo(o["apiVersion"], o["kind"], o["namespace"], o["name"], o["component"], o["role"], text.decode()))
    return tuple(found), output


#: What an option is called here when it is not the command's word with underscores.
_WORDS = {"settings": "set", "old_settings": "old-set", "for_": "for"}


def call(
    action: str, inputs: Sources = (), *, old: Sources | None = None, live: Sources | None = None, objects: bool = False,
    arguments: Sequence[str] = (), overlays: Callable[[Any, list[dict[str, str]]], Any] | None = None, format: str | None = None,
    **options: Unpack[Options],
) -> Output[Any]:
    """Does what the command does that has the action's name, with its options: ``call("plan", new, old=old).json().stages``.

    :param old: the former resources, where the command has ``--old``
    :param live: what a cluster has, as kubectl prints it, where the command has ``--live``
    :param objects: the inputs are such objects too
    :param arguments: what the command has without a dash, and is no file
    :param overlays: gets the objects by component and role, and the overlays that the inputs ask for; gives the objects as they shall be
    :param format: the command's ``-o``; None for JSON where :mod:`pravegagen.results` has its shape, else what the command does
    :raises InvalidInput: the inputs have errors
    :raises BadArgument: the action has no such option, or it is wrong
    """
    given = {_WORDS.get(name, name.replace("_", "-")): value for name, value in options.items() if value is not None}
    special = (f"{action} --{name}" for name, value in given.items() if value is not False)
    shape = next((RESULTS[name] for name in special if name in RESULTS), RESULTS.get(action))
    output = format or ("json" if shape else None)
    # Some actions have no inputs.
    lists = {"inputs": texts} if (texts := _texts(inputs)) else {}
    lists.update({name: _texts(sources) for name, sources in (("old", old), ("live", live)) if sources is not None})
    line: dict[str, Any] = {"action": action, "options": {**given, "output": output} if output else given, "objects": objects}
    if arguments:
        line["arguments"] = arguments
    if overlays:
        lists["overlaid"] = []
    while True:
        head, came = _answer(line, lists)
        if not head["overlays"] or overlays is None:
            break
        changed = overlays(json.loads(came), head["overlays"])
        lists["overlaid"].append(("<overlays>", json.dumps(changed).encode()))
    diagnostics = tuple(map(_diagnostic, head["diagnostics"]))
    status = head["status"]
    if status == 1:
        raise InvalidInput(diagnostics, came.decode())
    if status in (2, 3):
        raise BadArgument("\n".join(f"{d.path}: {d.message}" + (f" ({d.hint})" if d.hint else "") for d in diagnostics))
    if status:
        raise MemoryError if status == 4 else InternalError(f"status {status}")
    infos, came = _objects(head["objects"], came)
    claims = tuple(Claim(**claim) for claim in head["claims"])
    return Output(came.decode(), diagnostics, head["findings"], head["blocked"], infos, claims, shape if output == "json" else None)
