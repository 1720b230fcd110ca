"""What the alert of the guide sends for one incident, and what the survivor of a pair says without its voter."""
import collections
import signal
import time

import pytest

from lab import bmc
from lab.address_observer import IPV4
from lab.cluster import toml

RECORDER = """#!/bin/sh
echo "$(date +%s.%N)|$CRM_alert_event|$CRM_alert_severity|$CRM_alert_outage_state|$CRM_alert_finding|$CRM_alert_text" \\
  >>"$CRM_alert_recipient"
"""
Message = collections.namedtuple("Message", "at event severity state finding text")
MOST_MESSAGES = 6
TWO_LOOKS = 45  # seconds, after which the leader has sent every lasting warning


def address(keys="", track=""):
    return (f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{IPV4}/24" }}\nstickiness = 100\n{keys}'
            f'track = {{ command = ["/usr/bin/test", "!", "-e", "/run/down"], interval = "500ms", fall = 2{track} }}\n'
            '[[location]]\nresource = "vip"\nnode = "n1"\nscore = 10\n')


def services(c):
    return "".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\n'
                   f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                   f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = 10\n'
                   for name, node in {"front": "n1", "db": "n2", "shop": "n3"}.items())


def form(c, text, **settings):
    (c.folder / "recorder").write_text(RECORDER)
    (c.folder / "recorder").chmod(0o755)
    (c.folder / "alerts").touch()
    c.form(c.config(text + f'[alert.chat]\nprogram = "{c.folder}/recorder"\nrecipients = ["{c.folder}/alerts"]\n'
                    'min-severity = "warning"\nfold-repeats = "10m"\n', **settings))
    await_health(c)


def await_health(c):
    c.wait("the cluster is healthy", lambda: all((s := n.status()) and s["health"] == "ok" for n in c), 180)


def messages(c, **fields):
    found = [Message(*line.split("|", 5)) for line in (c.folder / "alerts").read_text().splitlines()]
    return [m for m in found if all(getattr(m, key) == value for key, value in fields.items())]


def expect(c, **fields):
    return c.wait(f"an alert with {fields}", lambda: messages(c, **fields), 90)[-1]


def report(c):
    return "\n".join(f"{float(m.at) % 1000:.1f} {m.severity} {m.event}: {m.text}" for m in messages(c))


def lose_power(*nodes):
    for node in nodes:
        node.machine.tell(str(int(signal.SIGSTOP)))  # otherwise the daemon may log that its cable goes first
    for node in nodes:
        node.machine.crash()


def set_service(node, up):
    path = node.machine.path("/run/down")
    path.unlink() if up else path.touch()


@pytest.mark.slow
@pytest.mark.skipif(bool(bmc.missing()), reason=str(bmc.missing()))
def test_a_node_that_dies_with_its_bmc_is_one_incident(make_lab):
    c = make_lab()
    with bmc.Rack(c.network, c.power, c.folder / "bmc") as bmcs:
        form(c, address() + services(c), fencing=bmcs.devices())
        bmcs.unplug("n1")
        lose_power(c["n1"])
        expect(c, event="fence-failed")
        time.sleep(2 * TWO_LOOKS)  # the incident itself
        c["n2"].order("fence", "n1", "--confirmed-off", "--reason", "burnt", "--yes")
        expect(c, state="ended")
        time.sleep(TWO_LOOKS)
        bmcs.plug_in("n1")
        c["n1"].machine.boot()
        expect(c, event="node-joined")
        await_health(c)
        time.sleep(TWO_LOOKS)
    assert len(messages(c)) <= MOST_MESSAGES, report(c)


@pytest.mark.slow
@pytest.mark.parametrize("late", [0, 45])
def test_a_power_cut_is_one_incident(make_lab, late):
    c = make_lab()
    form(c, address() + services(c))
    lose_power(*c)
    time.sleep(10)  # the outage itself
    for node in c:
        node.machine.boot()
        time.sleep(late)
    expect(c, state="ended")
    await_health(c)
    time.sleep(TWO_LOOKS)
    assert len(messages(c)) <= MOST_MESSAGES, report(c)


def outages(node):
    return node.troupe("history", "--outages", "--json").json


def test_a_service_that_is_down_on_all_nodes_is_an_outage(make_lab):
    c = make_lab()
    form(c, address(), fencing="")
    for node in c:
        set_service(node, up=False)
    expect(c, state="began", severity="critical")
    for node in c:
        set_service(node, up=True)
    expect(c, state="ended")
    assert {(o["cause"], o["planned"]) for o in outages(c["n1"])} == {("address-unfit", False)}


@pytest.mark.slow
def test_a_failover_by_a_weighted_track_is_not_planned(make_lab):
    c = make_lab()
    form(c, address(track=", weight = -1000"), fencing="")
    set_service(c["n1"], up=False)
    expect(c, state="ended")
    assert [(o["cause"], o["planned"], o["nodes"]) for o in outages(c["n1"])] == [("address-unfit", False, ["n1"])]


@pytest.mark.slow
def test_the_survivor_of_a_pair_alerts_its_own_track(make_lab):
    c = make_lab(names=("n1", "n2"))
    form(c, address("pair-failover = true\n", ", required = true"), fencing="")
    lose_power(c["n1"])
    assert "n1 is down or cut off; n2 serves vip" in expect(c, event="quorum-lost").text
    assert c["n2"].says()["health"] == "warning"
    set_service(c["n2"], up=False)
    expect(c, event="problem-raised", finding="address-not-served")
    set_service(c["n2"], up=True)
    expect(c, event="problem-cleared", finding="address-not-served")
    c["n1"].machine.boot()
    expect(c, event="quorum-regained")
    await_health(c)
    assert ("address-unfit", ["n2"]) in [(o["cause"], o["nodes"]) for o in outages(c["n1"])]
