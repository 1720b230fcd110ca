"""This version opens the data that each release has stored, and keeps the flags and JSON fields of the last one.

released/README.md describes the data.
"""
import datetime
import hashlib
import json
import pathlib
import re
import signal
import subprocess
import tarfile

import pytest

from lab import cluster, network
from lab.events import events
from mixed_versions import NEW_LEVEL
from project import LAST_RELEASE, RELEASES, TROUPE
from release_lab import (CLONES, DATA, SHAPES, ask_questions, configuration_of, fields_of, help_of, lab_in,
                         outages_of, passphrase_option, reopen, unpack_nodes, wait_for_resources)

FIRST_LEVEL_WITH_BACKUPS = 9
FIRST_LEVEL_WITH_OUTAGES = FIRST_LEVEL_WITH_STAND_INS = 12
STANDBY_LASTS = datetime.timedelta(hours=100)


def releases_since(first_level):
    """The default tier opens the data of the first and the latest release, and imports that of the one before."""
    return [pytest.param(commit, marks=pytest.mark.slow if level < RELEASES[LAST_RELEASE] - 1 else ())
            for commit, level in RELEASES.items() if level >= first_level]


@pytest.fixture
def needs_lab():
    if reason := network.check_possible():
        pytest.skip(reason)


def unpack(archive, c):
    with tarfile.open(archive) as stored:
        stored.extractall(c.folder.parent)
    for node in c:
        file = node.folder / "node.toml"
        for key, folder in (("resource-agents", cluster.AGENTS), ("fence-agents", cluster.FENCE_AGENTS)):
            file.write_text(re.sub(f"(?m)^{key} = .*", f"{key} = {cluster.toml([folder])}", file.read_text()))
        cgroup = f"cgroup = {cluster.toml(node.machine.cgroup)}" if node.machine.cgroup else ""
        file.write_text(re.sub("(?m)^cgroup = .*", cgroup, file.read_text()))


def standby_stands(c):
    """That of n3 was stored with an end, and such a cluster goes by the calendar."""
    said = events(c["n1"], "standby_on", node="n3")[0]
    stored = datetime.datetime.fromisoformat(said["at"].replace("Z", "+00:00"))
    return datetime.datetime.now(datetime.timezone.utc) < stored + STANDBY_LASTS


def test_first_release_opens(needs_lab):
    with lab_in(pathlib.Path("/tmp/troupe-compat")) as c:
        unpack(DATA / "822ad3b.tar.gz", c)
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
        again = c["n1"].troupe("raise-level")
        assert again.status == 1 and "is already" in again.err and "upgrade" not in again.err.lower(), again
        c["n2"].order("standby", "n1", "--expires", "1h")
        c.wait("n1 has nothing", lambda: (h := c.holders()) and all("n1" not in nodes for nodes in h.values()))
        assert not c.run_log.faults(CLONES), c.run_log.faults(CLONES)


def test_every_recorded_release_is_listed():
    assert {path.name for path in DATA.iterdir() if path.is_dir()} == {*RELEASES, "imports", "replays"}


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("release", releases_since(0))
def test_cluster_opens_after_a_power_cut(needs_lab, release, shape):
    recorded = json.loads((DATA / release / f"{shape}.json").read_text())
    level = RELEASES[release]
    with lab_in(shape=shape) as c:
        reopen(c, DATA / release / f"{shape}.tar.gz", recorded["keys"])
        assert c["n1"].says()["cluster"]["level"] == (level if release == LAST_RELEASE else NEW_LEVEL)
        answers = ask_questions(c)
        for text, since in {"kept comment": 8, "kept reason": 8, "kept-rack": 8, "kept ban": 9}.items():
            assert level < since or text in json.dumps(answers)
        if release == LAST_RELEASE:
            assert set(recorded["fields"]) - fields_of(answers) == set()
        assert configuration_of(c) == recorded["config"]
        assert c.run_log.faults(CLONES) == []
        if level >= FIRST_LEVEL_WITH_OUTAGES:
            assert [outage for outage in recorded["outages"] if outage not in outages_of(answers)] == []
            subprocess.run([TROUPE, "config", "--socket", c["n1"].control], check=True, capture_output=True,
                           env={"TROUPE_API_TOKEN": recorded["api_token"]})
            c.wait("the hook runs", (c.folder / "hook-ran").exists)
            c.wait("the command resource runs", lambda: "worker" in (c.holders(c["n1"]) or {}))


@pytest.mark.parametrize("release", releases_since(FIRST_LEVEL_WITH_STAND_INS))
def test_stand_in_serves_after_a_power_cut(needs_lab, release):
    recorded = json.loads((DATA / release / "stand-in.json").read_text())
    with lab_in(shape="pair") as c:
        unpack_nodes(c, DATA / release / "stand-in.tar.gz", recorded["keys"])
        c["n2"].machine.boot()
        c.wait("n2 serves the address without quorum", (c.folder / "hook-ran").exists)
        c["n1"].machine.boot()
        c.settled()
        c.wait("the standby of n2 applies again", lambda: c.holders(c["n1"]) == {"vip": ["n1"]})
        assert configuration_of(c) == recorded["config"]


def test_a_snapshot_that_cannot_be_imported_is_named_and_kept(needs_lab):
    """Its file is intact, but its state is cut short."""
    recorded = json.loads((DATA / "43a0489/pair.json").read_text())
    with lab_in(shape="pair") as c:
        unpack_nodes(c, DATA / "43a0489/pair.tar.gz", recorded["keys"])
        data = c["n1"].folder / "data"
        state = (DATA / "imports/level-9-43a0489-pair/expected").read_bytes()[:1000]
        body = b"TRS1" + (1).to_bytes(8, "little") + bytes(16) + len(state).to_bytes(8, "little") + state
        snapshot = data / f"snapshot-{1:020}"
        checksum = hashlib.blake2b(len(body).to_bytes(8, "little") + body, digest_size=32).digest()
        snapshot.write_bytes(content := checksum + body)
        c["n1"].machine.boot()
        c.wait("status names the file", lambda: f"cannot import the file {snapshot.name}"
               in c["n1"].troupe("status").out.replace("\n", " "))
        assert c["n1"].machine.signal_daemon(signal.SIGTERM) == 0
        assert [path.read_bytes() for path in data.glob("snapshot-*")] == [content]
        assert c.run_log.lines() == []


def test_recover_imports_old_data(needs_lab):
    recorded = json.loads((DATA / "43a0489/three.json").read_text())
    with lab_in() as c:
        unpack_nodes(c, DATA / "43a0489/three.tar.gz", recorded["keys"])
        subprocess.run([TROUPE, "recover", "--config", c["n1"].folder / "node.toml", "--yes",
                        "--gone", "n2=burnt", "--gone", "n3=burnt"], check=True)
        c["n1"].machine.boot()
        wait_for_resources(c)
        assert c["n1"].says()["cluster"]["level"] == NEW_LEVEL
        assert configuration_of(c) == recorded["config"]


@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("release", releases_since(FIRST_LEVEL_WITH_BACKUPS))
def test_backup_restores_on_new_machines(needs_lab, release, shape):
    with lab_in(shape=shape) as c:
        c.form(c.config("", tolerate="3s"))
        c["n1"].order("restore", DATA / release / f"{shape}.backup", "--yes", *passphrase_option(c))
        c["n1"].order("maintenance", "off")
        c["n1"].troupe("ticket", "grant", "site")
        wait_for_resources(c)
        status = json.dumps(c["n1"].says())
        assert "kept reason" in status
        assert "kept ban" in status


def test_flags_remain():
    flags = [line.split() for line in (DATA / LAST_RELEASE / "flags.txt").read_text().splitlines()]
    assert flags
    assert [(command, flag) for command, flag in flags if not re.search(rf"{flag}(?![\w-])", help_of(command))] == []
