"""Nodes that answer but make no progress: a frozen data disk, blocked TCP, a one-way link."""
import os
import shutil
import subprocess

import pytest

from lab.cluster import toml
from lab.data_disk import DataDisk
from lab.machine import Refused

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
TWO, THREE = ("n1", "n2"), ("n1", "n2", "n3")


def run(*command, check=True):
    return subprocess.run([str(word) for word in command], check=check, capture_output=True)


def data_disk(node):
    try:
        return DataDisk(node)
    except Refused as why:
        pytest.skip(str(why))


def filter_input(node, rule):
    if not shutil.which("nft"):
        pytest.skip("needs nftables")
    run("nsenter", "-t", node.machine.first, "--net", "nft", "add table ip test; "
        f"add chain ip test in {{ type filter hook input priority 0; }}; add rule ip test in {rule}")


def form(c):
    """Forms the cluster, with db on n1."""
    c.form(c.config('[resource.db]\nagent = "ocf:troupe:service"\n'
                    f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                    '[[location]]\nresource = "db"\nnode = "n1"\nscore = 100\n', tolerate="2s"))
    c.wait("all nodes vote", lambda: all(len(n.says()["cluster"]["voters"]) == len(c.nodes) for n in c))
    c.wait("db runs on n1", lambda: all(c.holders(n) == {"db": ["n1"]} for n in c))
    c.settled()
    return c.run_log.path.read_text()


def fenced(c):
    return [name for _, action, name in c.power.acts if action == "off"]


def wait_for_status(node, kind, stalled):
    node.cluster.wait(f"status on {node.name} shows {kind}", lambda: node.findings(kind, node=stalled))


def assert_db_untouched(c, before):
    assert "stopping resources on this node" not in c["n1"].machine.log.read_text()
    assert c.run_log.path.read_text().count(" db") == before.count(" db") > 0


def test_short_freeze_restarts_nothing(make_lab):
    c = make_lab(names=TWO)
    disk = data_disk(c["n2"])
    before = form(c)
    disk.freeze()
    for n in c:
        wait_for_status(n, "disk-stalled", "n2")
    assert c["n1"].troupe("attribute", "set", "n1", "a", "1", "--wait", 3).status != 0  # outlasts no-contact-stop
    disk.thaw()
    c["n1"].order("attribute", "set", "n1", "a", "2")
    assert fenced(c) == []
    assert_db_untouched(c, before)


@pytest.mark.slow
@pytest.mark.parametrize("names", [TWO, THREE], ids=["two", "three"])
def test_node_with_hung_disk_is_fenced(make_lab, names):
    c = make_lab(names=names)
    disk = data_disk(c["n1"])
    form(c)
    disk.freeze()
    wait_for_status(c["n2"], "disk-stalled", "n1")
    refused = c["n2"].troupe("leave")
    assert refused.status != 0
    c.wait("n1 is fenced", lambda: fenced(c), 120)
    c.wait("db fails over", lambda: (c.holders(c["n2"]) or {}).get("db") in (["n2"], ["n3"]))
    assert fenced(c) == ["n1"]
    if names == THREE:
        assert "n1 is stalled" in refused.err
        assert "stalled: writes to its data disk" in c["n2"].troupe("history", "--last", 200).out


@pytest.mark.slow
@pytest.mark.parametrize("verdict", ["drop", "reject with tcp reset"])
def test_blocked_tcp_fences_the_idle_node(make_lab, verdict):
    c = make_lab(names=TWO)
    before = form(c)
    filter_input(c["n2"], f"ip protocol tcp {verdict}")
    c.wait("a node is fenced", lambda: fenced(c), 120)
    c["n1"].order("attribute", "set", "n1", "a", "1")
    assert fenced(c) == ["n2"]
    assert_db_untouched(c, before)


def test_fence_without_leader(make_lab):
    c = make_lab(names=TWO)
    form(c)
    filter_input(c["n1"], "ip protocol tcp drop")
    wait_for_status(c["n2"], "network-stalled", "n1")
    c["n2"].order("fence", "n1")  # without the request, n1 would win
    c.wait("db fails over", lambda: c.holders(c["n2"]) == {"db": ["n2"]})
    assert fenced(c) == ["n1"]


@pytest.mark.slow
def test_deaf_node_is_fenced(make_lab):
    c = make_lab(names=TWO)
    before = form(c)
    c.power.broken.add("n1")
    filter_input(c["n2"], "drop")
    c.wait("n2 is fenced", lambda: fenced(c), 90)
    c["n1"].order("attribute", "set", "n1", "a", "1")
    assert fenced(c) == ["n2"]
    assert_db_untouched(c, before)


@pytest.mark.parametrize("requested", [True, False], ids=["request", "automatic"])
@pytest.mark.slow
def test_rebooted_node_fences_its_stalled_peer(make_lab, requested):
    c = make_lab(names=TWO)
    disk = data_disk(c["n2"])
    form(c)
    disk.freeze()
    wait_for_status(c["n2"], "disk-stalled", "n2")
    c["n1"].machine.crash()
    c["n1"].machine.boot()
    c.wait("n1 answers", c["n1"].status)
    wait_for_status(c["n1"], "disk-stalled", "n2")
    if requested:
        c.wait("the request is accepted", lambda: c["n1"].troupe("fence", "n2", "--wait", 5).status == 0, 10)
    c.wait("db starts again", lambda: c.run_log.starts("db") == ["n1", "n1"], 60)
    assert fenced(c) == ["n2"]


@pytest.mark.slow
def test_wrong_plug_proves_nothing_while_the_peer_answers(make_lab):
    c = make_lab(names=TWO)
    form(c)
    act = c.power.act
    c.power.act = lambda action, plug: (2, "Status: OFF") if (action, plug) == ("status", "n1") else act(action, plug)
    filter_input(c["n1"], "ip protocol tcp drop")
    wait_for_status(c["n2"], "network-stalled", "n1")
    c["n2"].order("fence", "n1")
    c.wait("n2 discards the proof", lambda: "n1 is not fenced: it still answers" in c["n2"].machine.log.read_text())
    assert c.run_log.starts("db") == ["n1"]


def test_one_way_link_is_relayed(make_lab):
    c = make_lab()
    before = form(c)
    leader = c[c.leader()]
    unheard = next(n for n in c if n is not leader)
    filter_input(leader, f"ip saddr {unheard.cable.host} drop")
    unheard.order("attribute", "set", unheard.name, "a", "1")
    assert fenced(c) == []
    assert_db_untouched(c, before)


def alert_log(c):
    """Adds an alert, and returns the file in which it notes each finding."""
    program, log = c.folder / "alert", c.folder / "alerts"
    program.write_text(f'#!/bin/sh\necho "$CRM_alert_event $CRM_alert_finding $CRM_alert_node" >>{log}\n')
    program.chmod(0o755)
    log.touch()
    path = c.folder / "cluster.toml"
    path.write_text(f'{path.read_text()}[alert.file]\nprogram = "{program}"\n')
    c["n1"].order("apply", path)
    return log


@pytest.mark.slow
def test_a_stall_sends_an_alert_before_the_node_is_fenced(make_lab):
    c = make_lab()
    disk = data_disk(c["n3"])
    form(c)
    log = alert_log(c)
    disk.freeze()
    c["n1"].order("attribute", "set", "n1", "a", "1")
    c.wait("the stall is sent", lambda: "problem-raised disk-stalled n3" in log.read_text())
    disk.thaw()
    c.wait("its end is sent", lambda: "problem-cleared disk-stalled n3" in log.read_text())
    assert fenced(c) == []


@pytest.mark.slow
def test_a_forecast_without_failover_sends_an_alert(make_lab):
    c = make_lab(names=TWO)
    form(c)
    log = alert_log(c)
    c["n1"].order("standby", "n2")
    c.wait("the forecast is sent", lambda: "warning-raised failover-not-assured" in log.read_text(), 120)
    c["n1"].order("unstandby", "n2")
    c.wait("its end is sent", lambda: "warning-cleared failover-not-assured" in log.read_text())
