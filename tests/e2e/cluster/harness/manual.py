"""The code blocks of the manual, which the cases run unchanged."""
from __future__ import annotations

import pathlib

import commands

from harness.cluster import ROOT


def block(page: str, language: str, containing: str = "") -> str:
    """Returns the first block of a page in docs/ that has this language and contains the text. A leading line break matches the first line too."""
    found = commands.BLOCK.findall((ROOT / "docs" / page).read_text())
    return next(str(text) for _, kind, text in found if kind == language and containing in f"\n{text}")


def blocks(page: str, folder: pathlib.Path) -> list[str]:
    """Returns the shell blocks of a page, except for those marked "not run". Writes the files that the page shows into the directory."""
    found = []
    for comment, language, text in commands.BLOCK.findall((ROOT / page).read_text()):
        if language == "sh" and not comment.startswith(commands.NOT_RUN):
            found.append(text)
        elif shown := commands.SHOWN_FILE.match(text):
            (folder / shown[1]).write_text(text)
    return found


def only_block(page: str, folder: pathlib.Path, containing: str) -> str:
    (found,) = [text for text in blocks(page, folder) if containing in text]
    return found
