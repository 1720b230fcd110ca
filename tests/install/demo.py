"""tools/demo as a newcomer runs it: it ends well, tells what it should, and leaves nothing behind; also without root.
"""
import os
import pathlib
import re
import shlex
import subprocess

import pytest

from lab import machine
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
    assert re.search(r"Last failover: .*: n\d stopped responding and was fenced; service resumed on n\d\n", text), text
    assert "the host is up" not in text


def test_it_ends_well():
    done = run()
    assert done.returncode == 0, done.stdout + done.stderr
    check_story(done.stdout)
    assert ("stays off" if machine.missing(os.geteuid() == 0) else "has rejoined") in done.stdout
    assert left_behind(os.getuid()) == [], left_behind(os.getuid())


def test_kept_and_ended(request):
    done = run("--keep")
    assert done.returncode == 0, done.stdout + done.stderr
    request.addfinalizer(lambda: run("--stop"))
    node = re.search(r"(/\S+/troupe) status", done.stdout)[1]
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
    assert done.returncode == 0, done.stdout + done.stderr
    check_story(done.stdout)
    assert left_behind(NOBODY) == [], left_behind(NOBODY)


@pytest.mark.parametrize("user", ["root", pytest.param("nobody", marks=pytest.mark.slow)])
def test_in_a_container(user):
    container = [SOURCE / "tools/as-container", "--user", user]
    if reason := machine.failure_of([*container, "ls", DEMO, BIN / "trouped"]):
        pytest.skip(reason)
    # The processes are listed inside, because the end of the container would remove any that are left.
    script = f"""{shlex.join(map(str, [DEMO, "--bin", BIN, "--keep"]))}
        for node in /tmp/troupe-demo-$(id -u)/n?; do $node/troupe actors >/dev/null && echo daemon answers; done
        {shlex.quote(str(DEMO))} --stop
        exec cat /proc/[0-9]*/stat"""
    done = subprocess.run([*container, "sh", "-ec", script], capture_output=True, text=True, timeout=LIMIT)
    assert done.returncode == 0, done.stdout + done.stderr
    check_story(done.stdout)
    assert "as plain processes" in done.stdout and done.stdout.count("daemon answers") == 2
    assert re.findall(r"^(?!1 )\d+ \((.*)\) [^Z]", done.stdout, re.MULTILINE) == ["cat"]
    assert left_behind(0 if user == "root" else NOBODY) == []
