"""run.py PRAVEGAGEN: checks that java.util.Properties reads from zoo.cfg exactly the entries of additionalConfig."""

import itertools
import json
import pathlib
import subprocess
import sys

SIGNS = ["\\", "\n", "\r", "\t", "\f", " ", "=", ":", "#", "!", "u", "\u00e9", "\u20ac", "\U0001f600"]


def loaded(entries):
    """Returns the properties that Java reads from the zoo.cfg for these entries."""
    resource = {
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "kind": "ZookeeperCluster",
        "metadata": {"name": "zk"},
        "spec": {"config": {"additionalConfig": entries}},
    }
    command = [sys.argv[1], "render", "--unknown-fields=warn", "-o", "map", "-"]
    rendered = subprocess.run(command, input=json.dumps(resource).encode(), capture_output=True, check=True).stdout
    text = json.loads(rendered)["zookeeper"]["configMap"]["data"]["zoo.cfg"]
    java = ["java", pathlib.Path(__file__).with_name("Load.java")]
    lines = subprocess.run(java, input=text.encode(), stdout=subprocess.PIPE, check=True).stdout.decode().splitlines()
    return dict([bytes.fromhex(part).decode() for part in line.split("=")] for line in lines)


def main():
    pairs = ["".join(pair) for pair in itertools.product(SIGNS, repeat=2)]
    # ZooKeeper trims keys and values, so white space at their start is not significant.
    entries = {f"value{index}": f"a{pair}" for index, pair in enumerate(pairs)}
    entries |= {f"{pair}key{index}".lstrip(): "a" for index, pair in enumerate(pairs)} | {f"key{pair}z": "a" for pair in pairs}
    expected, found = loaded({}) | entries, loaded(entries)
    differences = sorted(expected.items() ^ found.items())
    print(f"{len(entries)} entries, {len(differences)} differences")
    sys.exit("\n".join(map(repr, differences[:20])) or None)


if __name__ == "__main__":
    main()
