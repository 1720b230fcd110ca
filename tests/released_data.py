#!/usr/bin/env python3
"""This version opens, whole, what released ones have stored: journals, snapshots, history and genesis of real clusters,
kept beside the project. Usage: released_data.py BIN. Needs root. Where there are none it says so and skips (status 77).
Closes with `N passed, N failed`.

An archive holds the folder that a cluster of the lab had below /tmp, and was made while everything ran and n3 was on
standby. Only where agents are is put right: what was stored stays as it was.
"""
import datetime
import os
import pathlib
import re
import sys
import tarfile
import traceback

SOURCE = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import cases, cluster  # noqa: E402

KEPT = SOURCE.parent / "shared/released"
CLONES = ("cache",)
STANDBY_LASTS = datetime.timedelta(hours=100)


def unpack(archive, c):
    with tarfile.open(archive) as stored:
        stored.extractall(c.folder.parent)
    for node in c:
        file = node.folder / "node.toml"
        for key, folder in (("resource-agents", cluster.AGENTS), ("fence-agents", cluster.FENCE_AGENTS)):
            file.write_text(re.sub(f"(?m)^{key} = .*", f"{key} = {cluster.toml([folder])}", file.read_text()))


def standby_stands(c):
    """That of n3 was stored with an end, and such a cluster goes by the calendar."""
    said = next(e for e in c["n1"].history() if e["what"].startswith("standby n3"))
    stored = datetime.datetime.fromisoformat(said["at"].replace("Z", "+00:00"))
    return datetime.datetime.now(datetime.timezone.utc) < stored + STANDBY_LASTS


def opens(archive, programs):
    with tarfile.open(archive) as stored:
        folder = pathlib.Path("/tmp") / stored.getnames()[0].split("/")[0]
    assert not folder.exists(), f"{folder} is in the way"
    folder.mkdir()
    with cluster.Cluster(programs, folder=folder, switched=True) as c:
        unpack(archive, c)
        c.boot()
        c.settled()
        stands = standby_stands(c)
        c.wait("all services run where they did",
               lambda: (h := c.holders()) and len(h) == 4 and len(h["cache"]) == (2 if stands else 3))
        config, told = c["n1"].troupe("config").out, [e["what"] for e in c["n1"].history()]
        for key in ("failure-threshold = 3", "score = -10", "members = "):
            assert key in config, config
        assert any("is lost" in what for what in told), f"of the time before the history knows nothing: {told}"
        if stands:
            c["n1"].order("unstandby", "n3")
        c.wait("n3 serves again", lambda: (h := c.holders()) and len(h.get("cache", [])) == 3)
        c["n1"].order("raise-level")
        c["n2"].order("standby", "n1", "--expires", "1h")
        c.wait("n1 has nothing", lambda: (h := c.holders()) and all("n1" not in nodes for nodes in h.values()))
        assert not c.run_log.faults(CLONES), c.run_log.faults(CLONES)


def main():
    stored = sorted(KEPT.glob("*.tar.gz"))
    if not stored:
        return cases.skip_all(f"{KEPT} has no data of released versions")
    if os.geteuid() != 0:
        return cases.skip_all("needs root")
    failed = 0
    for archive in stored:
        try:
            opens(archive, sys.argv[1])
        except Exception:  # whatever it was, the others are still to be opened
            failed += 1
            print(f"{archive.name}:\n{traceback.format_exc()}")
    print(f"{len(stored) - failed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
