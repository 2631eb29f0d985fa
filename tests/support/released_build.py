"""Lists the released commits, and builds them from the git history for the tests that read what they stored."""
import fcntl
import os
import pathlib
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
RELEASES = ("69744f7", "eb6d549", "06c057b4", "51a3a2b1", "7c1c3eb2", "a4d1476d", "23aefe45")  # Oldest first.
OLDEST, LATEST = RELEASES[0], RELEASES[-1]


def releases_since(commit):
    """Returns that release and all later ones."""
    return RELEASES[RELEASES.index(commit):]


def released_build(commit):
    """Returns the build directory, which has the command and call_driver. The first call takes several minutes."""
    cache = pathlib.Path(os.environ.get("PRAVEGAGEN_CACHE", pathlib.Path.home() / ".cache/pravegagen"))
    source = cache / f"release-{commit}"
    source.mkdir(parents=True, exist_ok=True)
    with (source / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (source / "built").exists():
            subprocess.run(["tar", "-xC", source], input=subprocess.check_output(["git", "-C", ROOT, "archive", commit]), check=True)
            for arguments in (["--preset=release", "-DPRAVEGAGEN_TESTS=ON"], ["--build", "build/release", "--target", "pravegagen", "call_driver"]):
                subprocess.run(["cmake", *arguments], cwd=source, check=True, stdout=subprocess.DEVNULL)
            (source / "built").touch()
    return source / "build/release"
