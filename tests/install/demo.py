"""tools/demo as a newcomer runs it: it ends well, tells what it should, and leaves nothing behind; also without root.
"""
import os
import pathlib
import re
import subprocess

import pytest

from lab.cluster import cgroup2
from project import BIN, SOURCE

DEMO = SOURCE / "tools/demo"
NOBODY = 65534
LIMIT = 300


def left_behind(user):
    files = [pathlib.Path(f"/tmp/troupe-demo-{user}")]
    groups = list(mount.glob(f"troupe-lab-*-troupe-demo-{user}")) if (mount := cgroup2()) else []
    mine = []
    for p in pathlib.Path("/proc").iterdir():
        try:
            if p.name.isdigit() and f"/tmp/troupe-demo-{user}/".encode() in (p / "cmdline").read_bytes():
                mine.append(p)
        except OSError:
            pass  # it ended while we looked
    return [str(p) for p in files if p.exists()] + [str(p) for p in groups + mine]


def run(*args, user=None):
    as_user = ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"] if user else []
    return subprocess.run([*as_user, DEMO, "--bin", BIN, *args], capture_output=True, text=True, timeout=LIMIT)


def check_story(text):
    for part in (r"troupe status", r"troupe apply cluster.toml", r"curl", r"runs the web server and loses power",
                 r"\d\.\d\d  n\d is lost", r"\d\.\d\d  n\d fenced: ", r"\d\.\d\d  starting site on n\d",
                 r"\d\.\d\d  http://127\.0\.0\.1:\d+/ answers: n\d", r"troupe why", r"nothing ran twice"):
        assert re.search(part, text), f"'{part}' is not told:\n{text}"


def test_it_ends_well():
    done = run()
    assert done.returncode == 0, done.stdout + done.stderr
    check_story(done.stdout)
    assert left_behind(os.getuid()) == [], left_behind(os.getuid())


def test_kept_and_ended(request):
    done = run("--keep")
    assert done.returncode == 0, done.stdout + done.stderr
    request.addfinalizer(lambda: run("--stop"))
    node = f"/tmp/troupe-demo-{os.getuid()}/n2/troupe"
    assert node + " status" in done.stdout.replace("n1/", "n2/")
    assert "online" in subprocess.run([node, "status"], capture_output=True, text=True).stdout
    second = run()
    assert (second.returncode, "is already running" in second.stderr) == (1, True), second
    ended = run("--stop")
    assert ended.returncode == 0, ended
    assert left_behind(os.getuid()) == [], left_behind(os.getuid())
    assert "No demo is running" in run("--stop").stdout


def test_without_root():
    if os.geteuid() != 0:
        pytest.skip("the other demo tests already ran without root")
    if subprocess.run(["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "test", "-x",
                       BIN / "trouped"]).returncode != 0:
        pytest.skip(f"user {NOBODY} cannot run {BIN}/trouped")
    done = run(user=NOBODY)
    if "refuses user namespaces" in done.stderr:
        pytest.skip(done.stderr)
    assert done.returncode == 0, done.stdout + done.stderr
    check_story(done.stdout)
    assert left_behind(NOBODY) == [], left_behind(NOBODY)
