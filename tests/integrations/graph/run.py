"""run.py PRAVEGAGEN: the page of `graph` opens in Chromium without an error, shows every pod, is used by keyboard and refers to nothing
outside; the drawing alone is well-formed, and Graphviz takes the DOT."""
import html
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[3]
INPUTS = ["examples/quickstart.yaml", "golden/hardened/rack-awareness/input.yaml", "golden/hardened/load-balancers/input.yaml"]
# Goes to the first part by keyboard means and leaves in the title how many connections are lit. A window that has no focus yet, as on a
# busy machine, holds the event back.
PROBE = ("<script>addEventListener('load', () => { document.querySelector('.part[tabindex=\"0\"]').focus();"
         " if (!document.hasFocus()) document.activeElement.dispatchEvent(new FocusEvent('focus'));"
         " document.title = 'lit ' + document.querySelectorAll('.link.near').length; });</script>")


def run(*command, text=None):
    return subprocess.run(command, input=text, check=True, capture_output=True, text=True)


def browse(browser, page, folder):
    """The document after its scripts, and what the console said."""
    path = folder / "page.html"
    path.write_text(page)
    flags = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
             "--disable-component-update", "--disable-sync", f"--user-data-dir={tempfile.mkdtemp(dir=folder)}",
             "--window-size=1400,900", "--enable-logging=stderr", "--dump-dom"]
    if os.geteuid() == 0:
        flags.append("--no-sandbox")
    done = run(browser, *flags, path.as_uri())
    return done.stdout, [line for line in done.stderr.splitlines() if ":CONSOLE" in line]


def pods(tool, path):
    """The names of all pods of StatefulSets, and of Deployments."""
    for item in json.loads(run(tool, "render", "-o", "json", path).stdout):
        name = item["metadata"]["name"]
        if item["kind"] == "StatefulSet":
            yield from (f"{name}-{i}" for i in range(item["spec"]["replicas"]))
        elif item["kind"] == "Deployment":
            yield name


def check_page(tool, browser, path, folder, page):
    """The document after its scripts."""
    outside = [u for u in re.findall(r"\w+://[^\s\"'<]*", page) if not u.startswith("http://www.w3.org/") and u not in path.read_text()]
    assert not re.search(r"<(link|script|img|iframe)[^>]*(src|href)=\"(?!data:,)", page) and not outside, outside
    seen, console = browse(browser, page + PROBE, folder)
    assert not console, console
    text = html.unescape(re.sub(r"<[^>]*>", " ", seen))
    missing = [name for name in pods(tool, path) if name not in text]
    assert not missing, f"not on the page: {missing}"
    assert int(re.search(r"<title>lit (\d+)", seen).group(1)) > 0, "a part that has the keyboard shows no connection"
    return text


def check(tool, browser, path, folder):
    check_page(tool, browser, path, folder, run(tool, "graph", path).stdout)
    change = ["--set", "ZookeeperCluster.spec.config.tickTime=3000"]
    page = check_page(tool, browser, path, folder, run(tool, "plan", "-o", "html", "--old", path, *change, path).stdout)
    assert "\\n" not in page, "a line break is shown as text"
    assert "Manifest changes" in page and "Steps" in page and "+ tickTime=3000" in page, "the change is not shown"
    xml.etree.ElementTree.fromstring(run(tool, "graph", "-o", "svg", path).stdout)
    drawn = run("dot", "-Tplain", text=run(tool, "graph", "-o", "dot", path).stdout).stdout
    edges = len(json.loads(run(tool, "graph", "-o", "json", path).stdout)["links"])
    assert len(re.findall("(?m)^edge ", drawn)) == edges, "Graphviz draws another number of connections"


def main():
    tool = os.path.abspath(sys.argv[1])
    browser = shutil.which("chromium")
    assert browser, "there is no chromium; scripts/packages.txt names the package"
    with tempfile.TemporaryDirectory() as folder:
        for name in INPUTS:
            check(tool, browser, ROOT / name, pathlib.Path(folder))
            print(f"{name}: passed")


main()
