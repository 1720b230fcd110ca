"""This version opens, whole, what released ones have stored: journals, snapshots, history and genesis of real clusters,
kept beside the project.

An archive holds the folder that a cluster of the lab had below /tmp, and was made while everything ran and n3 was on
standby. Only where agents are is put right: what was stored stays as it was.
"""
import datetime
import fcntl
import importlib.util
import os
import pathlib
import re
import tarfile

import pytest

from lab import cluster
from lab.events import events
from project import BIN, SOURCE

KEPT = SOURCE.parent / "shared/released"
pytestmark = pytest.mark.skipif(not KEPT.is_dir() or os.geteuid() != 0, reason="needs root and ../shared/released")

CLONES = ("cache",)
STANDBY_LASTS = datetime.timedelta(hours=100)
MIGRATE_IN_SECONDS = """
[resource.vm]
agent = "ocf:heartbeat:Dummy"
target = "stopped"
migrate = { timeout = "90s" }
"""


def unpack(archive, c):
    with tarfile.open(archive) as stored:
        stored.extractall(c.folder.parent)
    for node in c:
        file = node.folder / "node.toml"
        for key, folder in (("resource-agents", cluster.AGENTS), ("fence-agents", cluster.FENCE_AGENTS)):
            file.write_text(re.sub(f"(?m)^{key} = .*", f"{key} = {cluster.toml([folder])}", file.read_text()))


def standby_stands(c):
    """That of n3 was stored with an end, and such a cluster goes by the calendar."""
    said = events(c["n1"], "standby_on", node="n3")[0]
    stored = datetime.datetime.fromisoformat(said["at"].replace("Z", "+00:00"))
    return datetime.datetime.now(datetime.timezone.utc) < stored + STANDBY_LASTS


@pytest.mark.parametrize("name", ["822ad3b.tar.gz"])
def test_opens(name):
    archive = KEPT / name
    with tarfile.open(archive) as stored:
        folder = pathlib.Path("/tmp") / stored.getnames()[0].split("/")[0]
    assert not folder.exists(), f"{folder} is in the way"
    folder.mkdir()
    with cluster.Cluster(BIN, folder=folder, switched=True) as c:
        unpack(archive, c)
        c.boot()
        c.settled()
        stands = standby_stands(c)
        c.wait("all services run where they did",
               lambda: (h := c.holders()) and len(h) == 4 and len(h["cache"]) == (2 if stands else 3))
        config = c["n1"].troupe("config").out
        for key in ("failure-threshold = 3", "score = -10", "members = "):
            assert key in config, config
        assert events(c["n1"], "node_lost"), c["n1"].history()
        assert not events(c["n1"], "other", applied=None)
        if stands:
            c["n1"].order("unstandby", "n3")
        c.wait("n3 serves again", lambda: (h := c.holders()) and len(h.get("cache", [])) == 3)
        in_seconds = c.folder / "migrate.toml"
        in_seconds.write_text(config + MIGRATE_IN_SECONDS)
        refused = c["n1"].troupe("apply", "--yes", in_seconds)
        assert refused.status != 0 and "raise-level" in refused.err, refused
        assert ".migrate.timeout" in refused.err, refused
        c["n1"].order("raise-level")
        c["n1"].order("apply", "--yes", in_seconds)
        c.wait("n2 has the timeout", lambda: '"90s"' in c["n2"].troupe("config").out)
        c["n2"].order("standby", "n1", "--expires", "1h")
        c.wait("n1 has nothing", lambda: (h := c.holders()) and all("n1" not in nodes for nodes in h.values()))
        assert not c.run_log.faults(CLONES), c.run_log.faults(CLONES)


@pytest.mark.parametrize("release", sorted(file.parent.name for file in KEPT.glob("*/flags.txt")))
def test_data_and_interfaces(release):
    spec = importlib.util.spec_from_file_location("release", KEPT / "release.py")
    script = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(script)
    script.BIN = BIN
    # Only the probe results have an exit code, and timing decides whether they are among the last 20 entries.
    # So the fields of `history` are collected from all entries that this build has written.
    new_entries, fields = "history --since 1h --last 1000", script.fields
    script.QUESTIONS += (new_entries,)
    script.fields = lambda value, path: fields(value, "history" if path == new_entries else path)
    with open(KEPT / "release.py") as lock:  # the data of every release names the same directory
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert not script.main("check", KEPT / release), "the captured output names what broke"
