"""run.py PRAVEGAGEN [INPUT…]: charts and kustomizations against the tools that read them.

For every valid input of golden/hardened and examples/, or those that are named: Helm 3 and Helm 4 make the objects of `render` of the
chart; so Helm 3 does with all values changed (those of examples/quickstart.yaml and of named inputs also one by one), where `render` has
the same changes in the fields that the chart's schema names; kustomize makes them of the folder, kubectl without any plugin too; and each
component adds what its settings add to a render.
"""
import functools
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
SERVER = "1.35"
# What a value is changed to, where its schema does not say it.
OTHERS = {"repository": "other.example/images/one", "tag": "0.2.14", "size": "77Gi", "storageClass": "fast", "claimName": "elsewhere",
          "request": "100m", "limit": "7"}
COMPONENTS = {"network-policy": ["networkPolicy.enabled"], "monitoring": ["monitoring.podMonitor", "monitoring.rules", "monitoring.dashboard"]}


class Failed(Exception):
    pass


def run(*command, **more):
    done = subprocess.run([str(part) for part in command], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **more)
    if done.returncode != 0:
        raise Failed(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stderr[-2000:]}")
    return done.stdout


@functools.lru_cache(maxsize=16)
def objects(text):
    """By kind, namespace and name. A checksum may be another one, as Helm computes its own when a value is changed."""
    found = {}
    for each in yaml.load_all(text, LOADER):
        if not each or "helm.sh/hook" in (each["metadata"].get("annotations") or {}):
            continue
        # A kustomization has Flux's annotations even without --for=flux, and so it has the inactive NetworkPolicies too.
        if "pravegagen.io/inactive-policy" in json.dumps(each.get("spec", {}).get("podSelector")):
            continue
        annotations = each["metadata"].pop("annotations", None) or {}
        each["metadata"]["annotations"] = {key: value for key, value in annotations.items() if not key.startswith("kustomize.toolkit.fluxcd.io/")}
        written = json.dumps(each, sort_keys=True)
        written = re.sub(r'(pravegagen.io/checksum": ")[0-9a-f]{16}"', r'\1…"', written)
        written = re.sub(r'(-size-\d+-)[0-9a-f]{8}"', r'\1…"', written)
        each = json.loads(written)
        found[each["kind"], each["metadata"].get("namespace"), each["metadata"]["name"]] = each
    return found


def same(what, made, wanted):
    made, wanted = objects(made), objects(wanted)
    if made == wanted:
        return
    lines = [f"{what}: the objects are not those of render"]
    for key in sorted(set(made) | set(wanted), key=str):
        if made.get(key) != wanted.get(key):
            lines += [f"  {key}", f"    made   {json.dumps(made.get(key))[:1500]}", f"    wanted {json.dumps(wanted.get(key))[:1500]}"]
    raise Failed("\n".join(lines[:16]))


def leaves(schema, path=()):
    if "properties" in schema:
        for name, below in schema["properties"].items():
            yield from leaves(below, path + (name,))
    elif "description" in schema:
        yield path, schema


def other_value(path, schema, now):
    if schema.get("type") in ("boolean", ["boolean", "null"]):
        return not now
    if "enum" in schema:
        return next(value for value in schema["enum"] if value != now)
    if schema.get("type") == "integer":
        return schema["maximum"] if schema["maximum"] != now else schema["minimum"]
    # The ledger size follows this volume, and a chart keeps the one of its input.
    if path[-2:] == ("ledgers", "size"):
        return re.sub(r"^\d+", lambda number: str(int(number[0]) + 1), now)
    # ZooKeeper's official image takes other objects than the operator's, so it stays that one.
    is_version = path[-1] == "version" or (path[-1] == "tag" and now.startswith("3."))
    return re.sub(r"\d+$", "77", now) if is_version else OTHERS[path[-1]]


class Bundles:
    def __init__(self, command, tools, kubectl):
        self.command, self.tools, self.kubectl = command, tools, kubectl

    def options(self, source):
        given = source.parent / "options"
        return given.read_text().split() if given.exists() else []

    def render(self, source, *options):
        return run(self.command, "render", *self.options(source), *options, source, cwd=source.parent)

    def chart(self, source, folder, one_by_one):
        tool = [] if "for:" in source.read_text() else ["--for=helm"]
        run(self.command, "render", *self.options(source), "-o", f"chart={folder}", source, cwd=source.parent)
        plain = self.render(source, *tool)
        namespace = next((key[1] for key in objects(plain) if key[1]), "default")

        def template(helm, *options):
            return run(self.tools[helm], "template", "one", folder, "--namespace", namespace, "--kube-version", SERVER, *options)

        for helm in ("helm3", "helm4"):
            same(f"{helm} template", template(helm), plain)
        values = yaml.load((folder / "values.yaml").read_text(), LOADER) or {}
        # Of each value by its name: the field's setting. A mirror decides about the repository, which must be written with the policy.
        present, changed = {}, {}
        image = "BookkeeperCluster.spec.image.imageSpec"
        named = re.search(r"repository: ([\w./-]+/bookkeeper)\b", source.read_text())
        repository = named[1] if named else "pravega/bookkeeper"
        together = [f"--set={image}.repository={repository}", f"--set={image}.pullPolicy=IfNotPresent"] if "bookkeeper" in values else []
        # With any field of spec.image, ZooKeeper's default repository would be another one.
        has_default_image = re.search(r"(?m)^ +image: (\S+/)?zookeeper:3", plain) and not re.search(r"repository: \S*zookeeper", source.read_text())
        if has_default_image and "repository" not in values.get("zookeeper", {}).get("image", {"repository": ""}):
            together.append("--set=ZookeeperCluster.spec.image.repository=zookeeper")
        for path, schema in leaves(json.loads((folder / "values.schema.json").read_text())):
            now = values
            for part in path:
                now = now[part]
            other = other_value(path, schema, now)
            field = schema["description"]
            present[".".join(path)] = f"--set={field}={json.dumps(now)}"
            changed[".".join(path)] = f"--set-json={'.'.join(path)}={json.dumps(other)}", f"--set={field}={json.dumps(other)}"
        for names in [[name] for name in changed if one_by_one] + [list(changed)]:
            # Some fields may only be written together, so all are. An empty storage class is none.
            settings = [changed[name][1] if name in names else present[name] for name in changed]
            same(f"helm3 template with another {', '.join(names)}", template("helm3", *(changed[name][0] for name in names)),
                 self.render(source, *tool, *together, *(setting for setting in settings if not setting.endswith('=""'))))
        return len(changed)

    def kustomization(self, source, folder):
        run(self.command, "render", *self.options(source), "-o", f"kustomize={folder}", source, cwd=source.parent)
        plain = self.render(source)
        same("kustomize build", run(self.tools["kustomize"], "build", folder), plain)
        same("kubectl kustomize", run(self.kubectl, "kustomize", folder), plain)
        present = sorted(path.name for path in (folder / "components").glob("*"))
        asked = yaml.load((folder / "kustomization.yaml").read_text(), LOADER).get("components", [])
        base = run(self.tools["kustomize"], "build", folder / "base")
        (folder / "some").mkdir()
        for count in range(len(present) + 1):
            for some in itertools.combinations(present, count):
                settings = []
                for name, fields in COMPONENTS.items():
                    if name in present and f"components/{name}" not in asked or name not in some:
                        # The base keeps the default policies unless the input turns them off.
                        off = "null" if name == "network-policy" and any(key[0] == "NetworkPolicy" for key in objects(base)) else "false"
                        settings += [f"--set=RenderConfig.spec.{field}={'true' if name in some else off}" for field in fields if name in present]
                if "tls" in present and "tls" not in some:
                    settings += [f"--set={kind}.spec.tls=null" for kind in ("PravegaCluster", "BookkeeperCluster", "ZookeeperCluster")
                                 if f"kind: {kind}" in source.read_text()]
                (folder / "some" / "kustomization.yaml").write_text(json.dumps(
                    {"resources": ["../base"], "components": [f"../components/{name}" for name in some]}))
                same(f"kustomize build with {some or 'no component'}", run(self.tools["kustomize"], "build", folder / "some"),
                     self.render(source, *settings))
        return len(present)


def valid_inputs(command):
    for source in sorted([*ROOT.glob("golden/hardened/*/input.yaml"), *ROOT.glob("examples/**/*.yaml")]):
        options = (source.parent / "options").read_text().split() if (source.parent / "options").exists() else []
        done = subprocess.run([command, "validate", *options, str(source)], cwd=source.parent, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        if done.returncode == 0:
            yield source


def main():
    command = os.path.abspath(sys.argv[1])
    names = ["kustomize", "helm3", "helm4"]
    tools = dict(zip(names, run(ROOT / "scripts" / "tools", *names).split()))
    kubectl = pathlib.Path(run(ROOT / "tests/e2e/control-plane" / "build.sh", "kubectl").split()[-1]) / "kubectl"
    bundles = Bundles(command, tools, kubectl)
    passed, failed, values, components = 0, 0, 0, 0
    named = [pathlib.Path(name).resolve() for name in sys.argv[2:]]
    for source in named or valid_inputs(command):
        with tempfile.TemporaryDirectory() as folder:
            try:
                values += bundles.chart(source, pathlib.Path(folder) / "chart", named or source.name == "quickstart.yaml")
                components += bundles.kustomization(source, pathlib.Path(folder) / "kustomization")
                passed += 1
            except Failed as problem:
                failed += 1
                print(f"{source.relative_to(ROOT)}: {problem}", flush=True)
    print(f"{passed} inputs passed, {failed} failed: {values} values of charts changed, {components} components left out and put in")
    sys.exit(failed > 0 or passed == 0)


if __name__ == "__main__":
    main()
