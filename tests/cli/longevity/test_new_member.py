"""Runs the start script of the test image of pravega/zookeeper on an empty volume, while every DNS lookup fails."""
import os
import pathlib
import re
import subprocess

import pytest
from deployment import ZK, render

IMAGE = pathlib.Path(__file__).resolve().parents[2] / "e2e/images/files/pravega-zookeeper/usr/local/bin"
UNREACHABLE, WITHOUT_QUORUM, SERVING = "", "connected", "connected Mode: follower"


def start(root, ordinal, replies, size=3, lookup="getent hosts"):
    """Returns the IDs in the member list with which the server starts. The ensemble gives the replies in turn, and its list is `server.0`."""
    settings = {f"{ZK}.replicas": size, f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}}
    files = {f"conf/{name}": text for name, text in render(settings)["ConfigMap/zk-configmap"]["data"].items()}
    files |= {f"bin/{script.name}": script.read_text().replace("getent hosts", lookup) for script in IMAGE.iterdir()}
    stand_ins = {"hostname": f'[ "$1" = -d ] && echo zk-headless || echo zk-{ordinal}', "getent": "exit 2", "nslookup": "exit 1",
                 "sleep": "", "timeout": "[ -s replies ] || kill 0; head -n 1 replies; sed -i 1d replies", "zkServer.sh": "cat /data/zoo.cfg.dynamic",
                 "java": "echo server.0= >/data/zoo.cfg.dynamic"}
    files |= {f"bin/{name}": f"#!/bin/sh\n{script}\n" for name, script in stand_ins.items()}
    files["replies"] = "".join(f"{reply}\n" for reply in replies)
    (root / "data").mkdir(exist_ok=True)
    for name, text in files.items():
        (root / name).parent.mkdir(exist_ok=True)
        (root / name).write_text(re.sub(r"(?<![\w$])(?:/usr/local)?/(?=(data|conf)\b|(?<=local/)bin)", f"{root}/", text))
        (root / name).chmod(0o755)
    done = subprocess.run(["bash", root / "bin/zookeeperStart.sh"], cwd=root, env={"PATH": f"{root}/bin:{os.environ['PATH']}"},
                          capture_output=True, text=True, timeout=60, start_new_session=True, check=False)
    assert (done.returncode, (root / "replies").read_text()) == (0, ""), done
    return [int(number) for number in re.findall(r"(?m)^server\.(\d+)=", done.stdout)]


@pytest.mark.parametrize(("ordinal", "replies", "size", "members"), [
    (0, [UNREACHABLE], 3, [1, 2, 3]),
    (0, [WITHOUT_QUORUM], 5, [1, 2, 3, 4, 5]),
    (0, [UNREACHABLE], 1, [1]),
    (0, [SERVING], 3, [0]),
    (1, [UNREACHABLE, WITHOUT_QUORUM], 3, [1, 2, 3]),
    (1, [UNREACHABLE, SERVING], 3, [0]),
    (2, [WITHOUT_QUORUM, UNREACHABLE, SERVING], 3, [0])])
def test_member_never_starts_an_ensemble_of_its_own(tmp_path, ordinal, replies, size, members):
    assert start(tmp_path, ordinal, replies, size) == members


def test_member_of_an_older_image_joins(tmp_path):
    """Before 0.2.13, the image's script uses nslookup."""
    assert start(tmp_path, 0, [SERVING], lookup="nslookup") == [0]
