"""Tests that the upgrade steps of docs/packaging.md replace an installation of a released commit with the checked-out commit.

The new version comes from a git URL, from the portable packages or from the Linux packages, which contain the build's native command.
"""
import filecmp
import os
import pathlib
import re
import shlex
import subprocess

import pytest
from released_build import LATEST, ROOT

MANUAL_URL = "git+https://github.com/OWNER/pravegagen"
NPM_PACKAGE = "lib/node_modules/pravegagen/package.json"


def run(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, **options).stdout.strip()


def committed(commit, path):
    return subprocess.check_output(["git", "-C", ROOT, "show", f"{commit}:{path}"])


def version_in(commit):
    """Returns the version and its suffix."""
    return re.search(r'VERSION ([\d.]+) LANGUAGES.*?PRAVEGAGEN_PRERELEASE "(.*?)"', committed(commit, "CMakeLists.txt").decode(), re.DOTALL).groups()


def publish(repository, commit):
    """Moves the branch to the files of a commit. The history is omitted, which makes each clone fast."""
    git = ("git", "-C", repository, "-c", "user.name=test", "-c", "user.email=test@example.com")
    run(*git, "update-ref", "HEAD", run(*git, "commit-tree", "-m", commit, run("git", "-C", ROOT, "rev-parse", f"{commit}^{{tree}}")))


@pytest.fixture(scope="module")
def packages(pravegagen, tmp_path_factory):
    """Returns the path of each package by its kind and suffix."""
    work = tmp_path_factory.mktemp("packages")
    architecture = run("dpkg", "--print-architecture")
    (work / "LICENSES.txt").touch()
    run(ROOT / "scripts/language-packages", work, f"{architecture}={pravegagen.copy_into(work)}")
    return {("native" if "linux" in path.name else "portable", path.suffix): path for path in work.glob("pravegagen-*")}


@pytest.fixture(scope="module", params=["pip", "pipx", "npm"])
def installer(request):
    return request.param


@pytest.fixture(scope="module", params=["git", "portable", "native"])
def source(request):
    return request.param


@pytest.fixture(scope="module")
def upgraded(installer, source, packages, tmp_path_factory):
    """Returns the directory of an upgraded installation, and its environment."""
    work = tmp_path_factory.mktemp(installer)
    repository, prefix = work / "repository", work / "prefix"
    run("git", "init", "--quiet", "--bare", repository)
    (repository / "objects/info/alternates").write_text(run("git", "-C", ROOT, "rev-parse", "--path-format=absolute", "--git-path", "objects"))
    # Debian's pipx rejects a URL without a host name.
    url = f"git+file://{'localhost' if installer == 'pipx' else ''}{repository}"
    environment = {**os.environ, "PATH": f"{prefix}/bin:{os.environ['PATH']}", "XDG_CACHE_HOME": str(tmp_path_factory.getbasetemp() / "cache"),
                   "PIPX_HOME": str(prefix), "PIPX_BIN_DIR": str(prefix / "bin"), "npm_config_prefix": str(prefix)}
    if installer == "pip":
        run("python3", "-m", "venv", prefix)

    publish(repository, LATEST)
    install = [installer, "install", *{"pip": [], "pipx": ["--python", "python3.15"], "npm": ["--global", "--install-links"]}[installer]]
    run(*install, url, cwd=work, env=environment)
    assert run(prefix / "bin/pravegagen", "--version", env=environment) == "pravegagen " + "".join(version_in(LATEST))

    if source == "git":
        publish(repository, "HEAD")
        section = (ROOT / "docs/packaging.md").read_text().split("\n## Upgrade\n")[1].split("\n## ")[0]
        (command,) = re.findall(rf"(?m)^{installer} \S.* \S*pravegagen$", section)
        upgrade = shlex.split(command.replace(MANUAL_URL, url))
    else:
        upgrade = [*install, *(["--force"] if installer == "pipx" else []), packages[source, ".tgz" if installer == "npm" else ".whl"]]
    run(*upgrade, cwd=work, env=environment)
    return prefix, environment


def test_package_has_the_new_version(upgraded):
    prefix, _ = upgraded
    (metadata,) = [*prefix.glob(NPM_PACKAGE), *prefix.rglob("pravegagen-*.dist-info/METADATA")]
    assert re.search(r'(?im)^ *"?version"?: "?([\d.]+)', metadata.read_text())[1] == version_in("HEAD")[0] != version_in(LATEST)[0]


def test_modules_are_replaced(upgraded, source):
    prefix, _ = upgraded
    for module in ["go/pravegagen.wasm", *([] if source == "native" else ["bindings/pravegagen-cli.wasm"])]:
        (installed,) = prefix.rglob(pathlib.Path(module).name)
        assert installed.read_bytes() == (committed("HEAD", module) if source == "git" else (ROOT / module).read_bytes())


def test_only_a_linux_package_installs_the_native_command(upgraded, source, pravegagen):
    prefix, _ = upgraded
    assert filecmp.cmp(prefix / "bin/pravegagen", pravegagen, shallow=False) == (source == "native")


def test_command_shows_the_new_version(upgraded):
    prefix, environment = upgraded
    assert run(prefix / "bin/pravegagen", "--version", env=environment) == "pravegagen " + "".join(version_in("HEAD"))


def test_command_renders_the_quickstart(upgraded, pravegagen):
    prefix, environment = upgraded
    render = ("render", ROOT / "examples/quickstart.yaml")
    assert run(prefix / "bin/pravegagen", *render, cwd=prefix, env=environment) == run(pravegagen, *render)
