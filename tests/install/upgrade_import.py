"""The import of docs/guide/upgrade.md, on clusters that the real previous release runs at an older level."""
import json
import signal
import subprocess

import pytest

from lab import network
from mixed_versions import MARKS, NEW, NEW_LEVEL, OLD, OLD_LEVEL, install, troupe, wait_level
from release_lab import CLONES, DATA, configuration_of, lab_in, reopen

pytestmark = MARKS


@pytest.fixture(autouse=True)
def needs_lab():
    if reason := network.check_possible():
        pytest.skip(reason)


def run_previous_release(c, release, shape="three"):
    for node in c:
        install(node, OLD)
    recorded = json.loads((DATA / release / f"{shape}.json").read_text())
    reopen(c, DATA / release / f"{shape}.tar.gz", recorded["keys"])
    troupe(OLD, c["n1"], "wait")
    return recorded


def advice(node):
    done = subprocess.run([NEW / "trouped", "--check-upgrade", "--config", node.folder / "node.toml"],
                          capture_output=True, text=True)
    return done.returncode, done.stdout


def stop(node):
    assert node.machine.signal_daemon(signal.SIGTERM) == 0


def start(node, programs):
    install(node, programs)
    node.machine.start_daemon()


def wait_for_advice(node, older):
    node.cluster.wait("the new daemon names the old ones and the procedure",
                      lambda: node.findings("join-blocked", cause=f"{older}. Unless the cluster is in maintenance"))


@pytest.mark.parametrize("release, shape", [("084a5d7", "three"), ("43a0489", "pair"), ("c45f940", "three")])
def test_resources_keep_running_through_an_import(release, shape):
    with lab_in(shape=shape) as c:
        recorded = run_previous_release(c, release, shape)
        before = c.run_log.lines()
        for node in c:
            status, text = advice(node)
            assert status == 3 and "Do NOT restart the nodes one at a time" in text, text
        troupe(OLD, c["n1"], "maintenance", "on", "--reason", "upgrade")
        for node in c:
            stop(node)
        for node in c:
            start(node, NEW)
        c["n1"].says()  # `systemctl start` returns once the daemon answers
        troupe(NEW, c["n1"], "wait", *(node.name for node in c))
        troupe(NEW, c["n1"], "maintenance", "off")
        troupe(NEW, c["n1"], "wait")
        wait_level(c, NEW_LEVEL)
        assert c.run_log.lines() == before
        assert configuration_of(c) == recorded["config"]
        c.wait("each node has a snapshot", lambda: all(advice(node)[0] == 0 for node in c))

        c["n2"].machine.crash()
        c.wait("db fails over", lambda: (c.holders(c["n1"]) or {}).get("db") not in (None, ["n2"]))
        assert c.run_log.faults(CLONES) == []


def test_a_rolling_upgrade_by_mistake_names_the_procedure_and_can_be_undone():
    with lab_in() as c:
        run_previous_release(c, "c45f940")
        before = c.run_log.lines()
        troupe(NEW, c["n1"], "maintenance", "on")
        for node, older in ((c["n1"], "n2, n3"), (c["n2"], "still runs on n3")):  # n2 makes a quorum of new daemons
            stop(node)
            start(node, NEW)
            wait_for_advice(node, older)
        for node in (c["n1"], c["n2"]):
            assert not list((node.folder / "data").glob("snapshot-*"))
            stop(node)
            start(node, OLD)
        c.settled()
        wait_level(c, 11)
        troupe(OLD, c["n1"], "maintenance", "off")
        troupe(OLD, c["n1"], "wait")
        assert c.run_log.lines() == before


def test_changes_after_a_downgrade_survive_an_import_that_failed_on_full_disks():
    """The journal is preallocated, so it has room for the import. The snapshot has none."""
    with lab_in() as c:
        for node in c:
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=24m", "none", node.folder / "data"], check=True)
            c.undo.callback(subprocess.run, ["umount", "--lazy", node.folder / "data"], check=True)
        run_previous_release(c, "c45f940")
        troupe(OLD, c["n1"], "maintenance", "on")
        for node in c:
            stop(node)
        for node in c:
            assert subprocess.run(["cp", "/dev/zero", node.folder / "data/fill"]).returncode == 1
            start(node, NEW)
        c.wait("a disk is reported", lambda: any("data disk error" in node.machine.log.read_text() for node in c))
        for node in c:
            node.machine.crash()
            (node.folder / "data/fill").unlink()
        for node in c:
            install(node, OLD)
            node.machine.boot()
        c.settled()
        for value in ("71", "72"):
            troupe(OLD, c["n1"], "set", "resource.db.stickiness", value, "--yes")
        for node in c:
            stop(node)
        for node in c:
            start(node, NEW)
        wait_level(c, NEW_LEVEL)
        assert configuration_of(c)["resource"]["db"]["stickiness"] == 72

        stop(c["n1"])
        start(c["n1"], OLD)
        assert c["n1"].machine.expect("ended") != "0"
        assert "level 1011" in c["n1"].machine.log.read_text()


def test_a_forgotten_old_daemon_is_refused_after_the_import():
    with lab_in() as c:
        run_previous_release(c, "c45f940")
        troupe(OLD, c["n1"], "maintenance", "on")
        for node in c:
            stop(node)
        for node in (c["n1"], c["n2"]):
            start(node, NEW)
        wait_level(c, NEW_LEVEL, [c["n1"], c["n2"]])
        start(c["n3"], OLD)
        c.wait("n3 is named", lambda: c["n1"].findings("connection-rejected", node="n3", cause="old version"))
        c.wait("n3 has no quorum", lambda: "Quorum: NO" in c["n3"].troupe("status").out)
        stop(c["n3"])
        start(c["n3"], NEW)
        c.settled()
        wait_level(c, NEW_LEVEL)
        assert c.run_log.faults(CLONES) == []


def test_a_node_without_a_snapshot_of_the_level_fetches_one_from_the_previous_release():
    """After a raise, n1 was offline when the other nodes wrote their first snapshot. They still have the log."""
    with lab_in() as c:
        run_previous_release(c, "c45f940")
        troupe(OLD, c["n1"], "raise-level")
        wait_level(c, OLD_LEVEL)
        assert advice(c["n1"])[0] == 3
        troupe(OLD, c["n2"], "maintenance", "on", "n1")
        stop(c["n1"])
        text = "".join(line for line in troupe(OLD, c["n2"], "config").out.splitlines(True) if not line.startswith("#"))
        for letter in "abcdefghijkl":  # 8 MiB of entries cause a snapshot
            params = "".join(f'params.env_P{i} = "{letter * 4000}"\n' for i in range(200))
            (c.folder / "filler.toml").write_text(
                f'{text}[resource.filler]\nagent = "ocf:troupe:command"\ntarget = "stopped"\n'
                f'params.command = "/bin/true"\n{params}')
            troupe(OLD, c["n2"], "apply", c.folder / "filler.toml", "--yes")
        c.wait("the others have a snapshot", lambda: advice(c["n2"])[0] == advice(c["n3"])[0] == 0)
        start(c["n1"], NEW)
        c.settled()
        troupe(NEW, c["n1"], "maintenance", "off", "n1")
        troupe(NEW, c["n1"], "wait")
        wait_level(c, OLD_LEVEL)
        assert advice(c["n1"])[0] == 0
        assert c.run_log.faults(CLONES) == []
