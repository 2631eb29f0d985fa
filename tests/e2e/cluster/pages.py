"""Types the commands of a documentation page, as they stand, on a cluster."""
from __future__ import annotations

import pathlib
import shutil
import sys
from collections.abc import Iterator

from cluster import HERE, Cluster, Failed, K

sys.path.append(str(HERE.parents[1] / "docs"))  # which has a gallery.py too
import commands

ROOT = HERE.parents[2]

commands.PATIENCE = 960  # The pages wait for 15 minutes, and `status` then reports why it stopped waiting.


class Typist:
    """Somebody with pravegagen, kubectl and an empty folder."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, directory: str = "typist", **programs: str) -> None:
        """Other programs than kubectl that speak to the cluster are given by their paths."""
        folder = cluster.state / directory
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        config = folder / "kubeconfig"
        shutil.copy(cluster.state / "pki/admin.kubeconfig", config)
        settings = {"KUBECONFIG": str(config), "PRAVEGAGEN_CACHE": str(cluster.state.parent.parent)}
        for name, path in programs.items():
            (folder / name).write_text(f'#!/bin/sh\nexec {K} --sh {path} "$@"\n')
            (folder / name).chmod(0o755)
        inside = {name: folder / name for name in programs}
        self._shell = commands.Shell(folder, {"pravegagen": pravegagen, "kubectl": K, **inside}, settings)
        self.folder: pathlib.Path = self._shell.folder

    def types(self, text: str) -> str:
        code, output = self._shell.run(text)
        if code:
            raise Failed(f"{text}exit code {code}\n{output[-3000:]}")
        return str(output)


def blocks(page: str, typist: Typist) -> Iterator[str]:
    """The command blocks of a page, those that are not run elsewhere either left out; the files that it shows are in the folder."""
    for said, language, text in commands.BLOCK.findall((ROOT / page).read_text()):
        if language == "sh" and not said.startswith(commands.NOT_RUN):
            yield text
        elif shown := commands.SHOWN_FILE.match(text):
            (typist.folder / shown[1]).write_text(text)
