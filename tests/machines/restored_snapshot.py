"""A node is restored from a snapshot that was taken while it had the only vote. On machines of the lab."""
import shutil
import signal
import subprocess

import pytest

from lab.cluster import toml


def config(c, resources, boot_grace):
    text = "".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\n'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n' for name in resources)
    program = c.folder / "alert"
    if not program.exists():
        program.write_text(f'#!/bin/sh\necho "$CRM_alert_node $CRM_alert_desc" >> {c.folder}/alerts\n')
        program.chmod(0o755)
    text += f'[alert.file]\nprogram = {toml(program)}\nevents = ["node"]\n'
    return c.config(text, tolerate="2s", boot_grace=boot_grace)


def both_vote(c):
    def agrees(node):
        status = node.status()
        return status and status["cluster"] and [v["standing"] for v in status["cluster"]["voters"]] == ["votes"] * 2
    c.wait("both nodes vote", lambda: all(agrees(n) and n.says()["leader"] for n in c))


def runs(c, node, resource):
    return (c.holders(c[node]) or {}).get(resource)


def shut_down(node):
    node.machine.signal_daemon(signal.SIGTERM)
    node.machine.crash()


def leave_n1_the_only_vote(c, boot_grace):
    c.form(config(c, ["db"], boot_grace))
    both_vote(c)
    shut_down(c["n2"])
    shut_down(c["n1"])


def boot_n1_from_snapshot(c, boot_grace):
    """Returns with the network cut. n2 serves and has a newer configuration."""
    leave_n1_the_only_vote(c, boot_grace)
    data = c["n1"].folder / "data"
    snapshot = shutil.copytree(data, c.folder / "snapshot")
    c.boot()
    both_vote(c)
    c["n2"].order("apply", config(c, ["db", "added"], boot_grace))
    shut_down(c["n1"])
    c.wait("n2 serves", lambda: runs(c, "n2", "db") == ["n2"])
    shutil.rmtree(data)
    shutil.copytree(snapshot, data)
    c["n2"].cable.cut()
    c["n1"].machine.boot()


def wait_until_n1_waits(c):
    c.wait("n1 waits for n2", lambda: c["n1"].findings("join-blocked", cause="boot-grace for n2"))


def reconnect(c):
    c["n2"].cable.mend()
    both_vote(c)
    c.wait("both have the newer configuration", lambda: all("resource.added" in n.troupe("config").out for n in c))
    assert not [act for act in c.power.acts if act[1] == "off"]


def test_a_restored_sole_voter_waits_for_its_peer(make_lab):
    c = make_lab(names=("n1", "n2"))
    boot_n1_from_snapshot(c, "10m")
    wait_until_n1_waits(c)
    reconnect(c)
    assert not list((c["n1"].folder / "data").glob("forked.*"))


@pytest.mark.slow
def test_the_stale_side_of_a_fork_stops_and_follows(make_lab):
    c = make_lab(names=("n1", "n2"), clones=("db",))  # db runs twice until the network returns
    boot_n1_from_snapshot(c, "3s")
    c.wait("n1 starts db alone", lambda: runs(c, "n1", "db") == ["n1"])
    c["n1"].order("apply", config(c, ["db", "stale"], "3s"))
    c.wait("n1 starts a resource that n2 does not know", lambda: c.run_log.running().get("stale"))
    reconnect(c)
    assert not c.run_log.running().get("stale")
    c.wait("db runs once", lambda: len(c.run_log.running()["db"]) == 1)
    c.wait("both report the fork", lambda: all(n.findings("log-forked", node="n1") for n in c))
    c.wait("the alert arrives", lambda: "n1 forked" in (c.folder / "alerts").read_text())
    assert "stale" not in c["n1"].troupe("history").out

    data = c["n1"].folder / "data"
    assert "stale" in (data / "forked.history").read_text()
    assert list(data.glob("forked.journal*"))
    for file in data.glob("forked.*"):
        file.unlink()
    c.wait("the report is withdrawn", lambda: all(n.troupe("status").status == 0 for n in c))


@pytest.mark.slow
def test_the_newer_log_wins_although_its_node_was_off(make_lab):
    c = make_lab(names=("n1", "n2"))
    boot_n1_from_snapshot(c, "10m")
    shut_down(c["n2"])
    c.wait("n1 starts db alone", lambda: runs(c, "n1", "db") == ["n1"])
    c["n2"].machine.boot()
    reconnect(c)


@pytest.mark.slow
def test_data_that_is_restored_without_a_reboot_is_not_merged(make_lab):
    c = make_lab(names=("n1", "n2"), clones=("db",))
    c.form(config(c, ["db"], "10m"))
    both_vote(c)
    shut_down(c["n2"])
    data = c["n1"].folder / "data"
    backup = shutil.copytree(data, c.folder / "backup")
    c["n2"].machine.boot()
    both_vote(c)
    c["n2"].order("apply", config(c, ["db", "added"], "10m"))
    c["n1"].machine.signal_daemon(signal.SIGTERM)
    shutil.rmtree(data)
    shutil.copytree(backup, data)
    c["n2"].cable.cut()
    c["n1"].machine.start_daemon()
    c.wait("n1 starts db alone", lambda: "n1" in c.run_log.running().get("db", []))
    reconnect(c)
    c.wait("db runs once", lambda: len(c.run_log.running().get("db", [])) == 1)


@pytest.mark.slow
def test_a_sole_voter_starts_at_once_if_its_peer_is_off(make_lab):
    c = make_lab(names=("n1", "n2"))
    leave_n1_the_only_vote(c, "10m")
    c["n1"].machine.boot()
    c.wait("n1 serves", lambda: runs(c, "n1", "db") == ["n1"])


@pytest.mark.slow
def test_a_confirmation_ends_the_wait(make_lab):
    c = make_lab(names=("n1", "n2"))
    leave_n1_the_only_vote(c, "10m")
    c.power.broken.add("n2")
    c["n1"].machine.boot()
    wait_until_n1_waits(c)
    command = [c.bin / "troupe", "fence", "n2", "--confirmed-off", "--reason", "unplugged", "--socket", c["n1"].control]
    c.wait("the confirmation is accepted",
           lambda: subprocess.run(command, input=b"n2\n", capture_output=True, timeout=60).returncode == 0)
    c.wait("n1 serves", lambda: runs(c, "n1", "db") == ["n1"])
