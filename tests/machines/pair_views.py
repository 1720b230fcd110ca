"""What an operator, a load balancer and an alert recipient see of a pair whose address has `pair-failover`."""
import contextlib
import http.client
import os
import re
import shutil
import signal
import subprocess
import tomllib

import pytest

from json_page import assert_documented
from lab import address_client
from lab.cluster import DEADLINE, Answer
from lab.keepalived import inside
from lab.network import Switch, free_ports

IP = f"{Switch.PREFIX}200"


@pytest.fixture
def start(make_lab):
    """Forms the pair. Returns the cluster, the voter and the other node, when `holder` serves the address."""
    def form(holder="n1", *options):
        c = make_lab(names=("n1", "n2"))
        address_client.wire(c)
        c.form(c.config("", fencing="", tolerate="3s"))
        added = c["n1"].order("address", "add", "vip", f"{IP}/24", "--pair-failover", "--prefer", holder, *options)
        assert "both serve vip" in added.err
        await_health(c)
        assert [each["node"] for each in c["n1"].says()["cluster"]["voters"]] == ["n1"]
        await_holder(c, holder)
        return c, c["n1"], c["n2"]
    return form


def await_health(c):
    c.wait("both nodes are healthy", lambda: all(n.troupe("status").status == 0 for n in c))


def listed(node):
    answer = node.troupe("address", "list", "--json")
    return [(each["node"], each["stand_in"]) for each in answer.json["addresses"]] if answer.status == 0 else None


def await_holder(c, name, stand_in=False):
    """On the wire, and in the words of that node."""
    c.wait(f"{name} serves, and says so",
           lambda: address_client.holders(c, IP) == [name] and listed(c[name]) == [(name, stand_in)])


def kinds(node):
    return {each["kind"] for each in node.says()["findings"]}


def run(node, *command, stdin=""):
    return Answer(subprocess.run([*inside(node), *map(str, command)], input=stdin, capture_output=True, text=True,
                                 timeout=DEADLINE))


def firewall(node, action):
    peer = next(n for n in node.cluster if n is not node).cable.host
    for rule in (("INPUT", "-s"), ("OUTPUT", "-d")):
        assert run(node, "iptables-nft", action, *rule, peer, "-j", "DROP").status == 0


@contextlib.contextmanager
def role_url(node):
    """A function that returns the HTTP status of the address's role URL on this boot of the node."""
    port, = free_ports(1)
    command = [node.cluster.bin / "troupe-web", "--socket", node.control, "--roles", f"127.0.0.1:{port}", "--no-page"]

    def fetch():
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=DEADLINE)) as connection:
            connection.request("GET", "/v1/resources/vip/running")
            return connection.getresponse().status
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as web:
        try:
            assert "/v1/resources/" in web.stderr.readline()
            yield fetch
        finally:
            web.kill()


def record_alerts(c):
    log, program = c.folder / "alerts", c.folder / "alert"
    program.write_text(f'#!/bin/sh\necho "$CRM_alert_text" >>{log}\n')
    program.chmod(0o755)
    log.touch()
    c["n1"].order("alert", "add", "log", f"program={program}")
    c.wait("n2 knows the alert", lambda: "alert.log" in c["n2"].order("config").out)
    return log


def test_the_stand_in_is_named_while_the_voter_is_dead(start):
    c, n1, n2 = start()
    healthy = n1.says()
    assert (healthy["findings"], healthy["survival"]["tolerated_losses"]) == ([], 1)
    assert n1.order("rehearse").out.startswith("Any one node can fail.\n")
    assert "n2 would still take over vip" in n1.order("plan", "--fail", "n1").out
    assert "warning" not in n1.order("drill").out
    rolling = c.run("rolling", "--socket", n1.control, "--dry-run", "--ssh", "true", "--", "true")
    assert rolling.status == 0, rolling
    assert n2.troupe("address", "stand-in", "vip", "off", "--json").json["kind"] == "wrong-state"
    alerts = record_alerts(c)

    with role_url(n2) as fetch:
        assert fetch() == 503
        n1.machine.crash()
        await_holder(c, "n2", stand_in=True)
        c.wait("the role URL names the stand-in", lambda: fetch() == 200)
    status = n2.troupe("status")
    assert status.status == 1 and re.search(r"(?m)^  vip +n2 +running \(stand-in\)$", status.out), status
    assert kinds(n2) - {"peers-unreachable"} == {"pair-peer-down", "address-stand-in"}
    assert "vip runs on n2 as a stand-in" in n2.troupe("why", "vip").out
    c.wait("the alert names the stand-in", lambda: "n1 is down or cut off; n2 serves vip" in alerts.read_text())

    n1.machine.boot()
    await_holder(c, "n1")
    await_health(c)


@pytest.mark.slow
def test_a_peer_behind_a_firewall_is_shown_as_serving(start):
    c, n1, n2 = start("n2")
    alerts = record_alerts(c)
    firewall(n2, "-A")
    c.wait("n1 sees that n2 serves", lambda: n1.findings("address-on-lost-node", node="n2"))
    c.wait("n2 has lost quorum", lambda: n2.findings("pair-peer-down"))
    assert listed(n1) == listed(n2) == [("n2", False)]
    for text in (n1.troupe("status").out, n1.troupe("why", "vip").out, n1.troupe("why", "n2").out,
                 n1.troupe("plan").out):
        assert not re.search("(?i)confirmed-off|blocked|unclean|take over", text), text
    c.wait("the loss is reported", lambda: "n2 is lost" in alerts.read_text())
    assert "vip" not in next(line for line in alerts.read_text().splitlines() if "n2 is lost" in line)
    assert n1.troupe("node", "remove", "n2", "--yes", "--json").json["kind"] == "node-unclean"

    stop = n1.troupe("stop", "vip", "--json")
    assert (stop.status, [each["kind"] for each in stop.json["warnings"]]) == (1, ["peer-misses-change"])
    assert listed(n1) == [("n2", False)]
    n2.order("address", "stand-in", "vip", "off")
    c.wait("nobody serves", lambda: not address_client.holders(c, IP) and listed(n1) == listed(n2) == [(None, False)])
    firewall(n2, "-D")
    await_health(c)


@pytest.mark.slow
def test_the_failed_rule_is_named_if_nobody_is_fit(start):
    c, n1, n2 = start("n2", "--check-command", "/usr/bin/test ! -e /run/unhealthy", "--set", "track.required=true")
    n1.machine.crash()
    c.wait("n2 has lost quorum", lambda: n2.findings("pair-peer-down"))
    n2.machine.path("/run/unhealthy").touch()
    found, = c.wait("n2 says why", lambda: n2.findings("address-not-served", name="track-failed"))
    assert "/usr/bin/test" in found["cause"]
    assert listed(n2) == [(None, False)]
    c.wait("the address is gone", lambda: not address_client.holders(c, IP))
    n2.machine.path("/run/unhealthy").unlink()
    await_holder(c, "n2")


@pytest.mark.slow
def test_an_override_survives_a_reboot_and_ends_with_quorum(start):
    c, n1, n2 = start()
    n1.order("ban", "vip", "n2")
    c.wait("n2 knows the ban", lambda: n2.says()["cluster"]["directives"])
    n1.machine.crash()
    c.wait("n2 says why", lambda: n2.findings("address-not-served", name="banned"))
    assert n2.order("address", "stand-in", "vip", "on", "--dry-run", "--json").json["would_change"]
    assert "address-overridden" not in kinds(n2)
    assert_documented("address stand-in", n2.order("address", "stand-in", "vip", "on", "--json").json)
    assert not n2.order("address", "stand-in", "vip", "on", "--json").json["changed"]
    await_holder(c, "n2", stand_in=True)

    n2.machine.crash()
    n2.machine.boot()
    await_holder(c, "n2", stand_in=True)
    assert n2.findings("address-overridden", name="on") and not n2.says()["session"]
    with role_url(n2) as fetch:
        c.wait("the role URL names the stand-in", lambda: fetch() == 200)

    n1.machine.boot()
    await_holder(c, "n1")
    c.wait("the override has ended", lambda: not (n2.folder / "data/stand-in").exists())
    assert "address-overridden" not in kinds(n2)


@pytest.mark.slow
def test_a_dead_voter_is_replaced(start):
    c, n1, n2 = start()
    n1.machine.crash()
    await_holder(c, "n2", stand_in=True)
    n2.machine.signal_daemon(signal.SIGTERM)
    recovered = run(n2, c.bin / "troupe", "recover", "--config", n2.folder / "node.toml", "--gone", "n1=dead", "--yes")
    assert recovered.status == 0, recovered
    n2.machine.start_daemon()
    c.settled([n2])
    await_holder(c, "n2")

    shutil.rmtree(n1.folder / "data")
    (n1.folder / "machine-id").write_text(os.urandom(16).hex() + "\n")
    (n1.folder / "identity.key").unlink()
    c.run("keygen", n1.folder / "identity.key")
    settings = n1.folder / "node.toml"
    settings.write_text(settings.read_text().split("[seed.")[0])
    n1.machine.boot()
    n1.machine.signal_daemon()
    token = n2.order("token", "create", "--replace", "n1", "--json").json["token"]
    joined = run(n1, c.bin / "troupe", "join", "-", "--directory", n1.folder, "--no-start", stdin=token)
    assert joined.status == 0, joined
    n1.machine.start_daemon()
    await_holder(c, "n1")
    c.wait("the pair survives a loss again", lambda: (n2.says()["survival"] or {}).get("tolerated_losses") == 1)


@pytest.mark.slow
def test_options_become_keys(start):
    c, n1, _ = start("n1", "--ignore-arp", "--group", "front", "--hook", "active=/bin/true",
                     "--hook", 'backup,fault=/bin/echo "a b"')
    vip = tomllib.loads(n1.order("config").out)["resource"]["vip"]
    assert (vip["pair-failover"], vip["ignore-arp"]) == (True, True)
    assert vip["hook"] == [{"on": ["active"], "command": ["/bin/true"]},
                           {"on": ["backup", "fault"], "command": ["/bin/echo", "a b"]}]
    add = ("address", "add", "api", f"{Switch.PREFIX}201/24")
    for wrong in (["--hook", "master=/bin/true"], ["--hook", "active"], ["--hook", "=/bin/true"], ["--ignore-arp"]):
        assert n1.troupe(*add, *wrong).status == 2, wrong
    refused = n1.troupe(*add, "--group", "front")
    assert refused.status == 1 and "resource.vip.pair-failover=false" in refused.err, refused
