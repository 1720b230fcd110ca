"""Partial network faults, changed addresses, a filling data disk and a blocked log, on lab machines."""
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess

import pytest

from lab.cluster import toml

FIRST, SECOND = 'iifname "m*"', 'iifname "s*"'  # the switch ports of each network
TWO_NODES = ("n1", "n2")
# The packet filter must see single TCP segments, which a veth device would otherwise merge.
LAUNCHER = ["/bin/sh", "-c", 'ip link set eth0 gso_max_segs 1; . "$0"; exec "$@"']


@pytest.fixture
def lab(make_lab):
    """Creates machines that run their file `boot.sh` before the daemon."""
    if not shutil.which("nft"):
        pytest.skip("needs nftables")

    def make(**options):
        c = make_lab(launcher=lambda folder: [*LAUNCHER, str(folder / "boot.sh")], **options)
        for node in c:
            (node.folder / "boot.sh").touch()
        return c
    return make


def drop(pid, family, hook, *matches):
    """Replaces the packet filter in the network namespace of a lab process."""
    script = [f"add table {family} faults", f"flush table {family} faults",
              f"add chain {family} faults filter {{ type filter hook {hook} priority 0; }}",
              *(f"add rule {family} faults filter {match} drop" for match in matches)]
    subprocess.run(["nsenter", "-t", str(pid), "-n", "nft", "-f", "-"], input="\n".join(script) + "\n", text=True,
                   check=True)


def drop_in_switch(c, *matches):
    drop(c.network.holder.pid, "bridge", "forward", *matches)


def config(c, resources=("db",)):
    return c.config("".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\n'
                            f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                            f'[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 100\n' for name in resources),
                    tolerate="3s")


def form(c, path=None):
    c.form(path or config(c))
    c.poll_interval = 0.5
    c.wait("db runs on n1", lambda: c.holders() == {"db": ["n1"]})


def add_second_cable(node, number):
    connect_first = node.cable.connect

    def connect(pid):
        connect_first(pid)
        node.cluster.network.ip(f"link add s{number} type veth peer name eth1 netns {pid}",
                                f"link set s{number} master spare up")
    node.cable.connect = connect
    (node.folder / "boot.sh").write_text(f"ip addr add 10.67.0.{number}/24 dev eth1; ip link set eth1 up\n")


def form_on_two_networks(c):
    path = config(c)
    c.network.ip("link add spare type bridge", "link set spare up")
    for number, node in enumerate(c, 1):
        add_second_cable(node, number)
        both = toml([node.address, f"10.67.0.{number}:5410"])
        for file in (path, *(each.folder / "node.toml" for each in c)):
            file.write_text(file.read_text().replace(toml([node.address]), both))
    form(c, path)


@contextlib.contextmanager
def no_failover(c):
    def db_events():
        return [line for line in c.run_log.lines() if line[2] in ("db", "-")]
    before = db_events()
    yield
    assert db_events() == before


@pytest.mark.parametrize("mtu, severity", [(1400, "remark"), pytest.param(576, "pending", marks=pytest.mark.slow)])
def test_mtu_black_hole(lab, mtu, severity):
    c = lab(names=TWO_NODES)
    form(c)
    with no_failover(c):
        drop_in_switch(c, f"ip length > {mtu}")
        c["n2"].order("attribute", "set", "n1", "large", os.urandom(2000).hex(), "--wait", 20)
        kind = "mtu-below-ethernet" if severity == "remark" else "mtu-too-small"
        found = c.wait("status names the fault", lambda: c["n1"].findings(kind, node="n1", cause="n2"))
    assert [each["severity"] for each in found] == [severity]


@pytest.mark.parametrize("firewall", ["switch", "hosts"])
@pytest.mark.slow
def test_tcp_blocked_on_the_first_network(lab, firewall):
    c = lab(names=TWO_NODES)
    form_on_two_networks(c)
    with no_failover(c):
        if firewall == "switch":
            drop_in_switch(c, f"{FIRST} ip protocol tcp")
        else:
            for node in c:
                drop(node.machine.first, "ip", "output", "oifname eth0 ip protocol tcp")
        c["n2"].order("attribute", "set", "n1", "moved", "yes")
        c.wait("n2 shows the warning of n1", lambda: c["n2"].findings("tcp-blocked", node="n1"))
        (own,) = c["n1"].findings("tcp-blocked", node="n1")
        assert "n2 at 10.66.0.2" in own["cause"]


@pytest.mark.slow
def test_closed_port_withdraws_the_failover_promise(lab):
    c = lab()
    form(c)
    leader = c[c.leader()]
    closed = next(node for node in c if node is not leader and node.name != "n1")
    other = next(node for node in c if node not in (leader, closed))
    c.wait("one loss is tolerated", lambda: leader.says()["survival"]["tolerated_losses"] == 1)
    address = other.address.split(":")[0]
    drop(closed.machine.first, "ip", "input", f"ip saddr {address} th dport 5410")

    def reports(node):
        return node.findings("peer-unreachable") + node.findings("link-down")
    for node in c:
        found = c.wait(f"{node.name} names the link", lambda: reports(node))
        assert ":5410" in found[0]["cause"]
    assert leader.says()["survival"]["obstacle"]["kind"] == "cut-link"
    drop(closed.machine.first, "ip", "input")
    c.wait("the promise returns", lambda: not reports(leader) and leader.says()["survival"]["tolerated_losses"] == 1)


@pytest.mark.slow
def test_last_voter_of_a_non_voter_cannot_leave(lab):
    c = lab(names=("n1", "n2", "n3", "n4"))
    path = config(c)
    path.write_text(path.read_text().replace("[node.n1]\n", "[node.n1]\nvoter = false\n"))
    form(c, path)
    leader = c[c.leader()]
    others = [node for node in c if node.name not in ("n1", leader.name)]
    with no_failover(c):
        drop(c["n1"].machine.first, "ip", "input", *(f"ip saddr {node.cable.host}" for node in others))
        c.wait("the leader knows both links", lambda: len(leader.findings("peer-unreachable", node="n1")) == 2)
        for answer in (leader.troupe("leave", "--dry-run"),
                       others[0].troupe("node", "remove", leader.name, "--dry-run")):
            assert answer.status != 0 and "they lose contact" in answer.out + answer.err, answer
        drop(c["n1"].machine.first, "ip", "input")
        c.wait("the leader can leave", lambda: leader.troupe("leave", "--dry-run").status == 0)


@pytest.mark.slow
def test_dead_spare_network(lab):
    c = lab(names=TWO_NODES)
    form_on_two_networks(c)
    with no_failover(c):
        drop_in_switch(c, SECOND)
        c.wait("n2 shows the warning of n1", lambda: c["n2"].findings("network-down", node="n1"))
        assert c["n1"].findings("network-down", node="n1", cause="n2 at 10.67.0.2")
        drop_in_switch(c)
        c.wait("the warning is cleared", lambda: not c["n2"].findings("network-down"))


def pending_connects(c):
    """The local addresses of all sockets in the state SYN_SENT."""
    tables = "".join(pathlib.Path(f"/proc/{node.machine.first}/net/tcp").read_text() for node in c)
    return {row[1] for row in map(str.split, tables.splitlines()) if row[3] == "02"}


def test_all_addresses_change(lab):
    c = lab()
    form(c)
    c["n1"].order("apply", config(c, ("db", "web")))
    c["n1"].order("shutdown", "--all", "--force")
    for node in c:
        node.machine.expect("ended")
    for number, node in enumerate(c, 1):
        node.machine.crash()
        node.cable.host = f"10.68.0.{number}"
        node.cable.address = f"{node.cable.host}/24"
    for node in c:
        node.write_config()
    drop_in_switch(c, FIRST)
    c.boot()
    c.wait("each node has read the stored configuration",
           lambda: all(len((node.says()["cluster"] or {}).get("services", [])) == 2 for node in c))
    early = pending_connects(c)  # these began before that, at the seed addresses
    c.wait("the first connection attempts have ended", lambda: not early & pending_connects(c))
    drop_in_switch(c)
    c.wait("db runs again", lambda: c.run_log.running().get("db"))


@pytest.mark.slow
def test_cold_start_without_the_network_of_the_seeds(lab):
    c = lab()
    form_on_two_networks(c)
    c["n1"].order("shutdown", "--all", "--force")
    for node in c:
        node.machine.expect("ended")
    drop_in_switch(c, FIRST)
    for node in c:
        file = node.folder / "node.toml"
        file.write_text(re.sub(r'(addresses = \["[^"]+").*', r"\1]", file.read_text()))
        node.machine.start_daemon()
    c.wait("db runs again", lambda: c.run_log.running().get("db"))


@pytest.mark.slow
def test_nearly_full_data_disk(lab):
    c = lab(names=TWO_NODES)
    data = c["n2"].folder / "data"
    (c["n2"].folder / "boot.sh").write_text(f"mkdir -p {data}; mount -t tmpfs -o size=40m,mode=700 none {data}\n")
    form(c)
    program, alerts = c.folder / "alert", c.folder / "alerts"
    program.write_text(f"#!/bin/sh\necho $CRM_alert_event $CRM_alert_finding $CRM_alert_node >> {alerts}\n")
    program.chmod(0o755)
    alerts.touch()
    changed = c.folder / "with-alert.toml"
    changed.write_text(c["n1"].troupe("config").out + f'[alert.log]\nprogram = "{program}"\n')
    assert c["n1"].troupe("apply", changed, "--no-agents").status == 0
    filler = c["n2"].machine.path(str(data / "FILLER"))
    filler.write_bytes(bytes(26 << 20))
    c.wait("n1 shows the warning", lambda: c["n1"].findings("disk-space-low", node="n2"))
    c.wait("an alert is sent", lambda: "warning-raised disk-space-low n2\n" in alerts.read_text())
    filler.unlink()
    c.wait("the warning is cleared", lambda: not c["n1"].findings("disk-space-low"))


@pytest.mark.slow
def test_blocked_standard_error(lab):
    c = lab()
    fifo = c["n1"].folder / "stderr"
    os.mkfifo(fifo)
    (c["n1"].folder / "boot.sh").write_text(f"exec 2> {fifo}\n")
    with open(os.open(fifo, os.O_RDWR | os.O_NONBLOCK), "wb", buffering=0) as pipe:
        form(c)
        while pipe.write(b"."):
            pass
        with no_failover(c):
            c["n2"].order("apply", config(c, ("db", "web")))
            c.wait("web runs on n1", lambda: (c.holders(c["n2"]) or {}).get("web") == ["n1"])
        c["n1"].machine.signal_daemon(signal.SIGTERM)  # waits for the exit
