"""Addresses in a service network of their own (eth1), and in a pair."""
import json
import signal
import subprocess

import pytest

from addresses import VIP4, output_of, run
from lab import address_client
from lab.address_observer import IPV4, Observer

FRONT = "10.77.0.200"


def mac_of(node):
    return "06" + node.cable.mac[2:]


@pytest.fixture
def c(make_lab):
    """Three nodes without resources. n1 has the interface s1 on the switch, and so on."""
    lab = make_lab()
    lab.form(lab.config("", fencing="", tolerate="3s"))
    lab.network.ip("link add br2 address 02:00:00:00:00:65 type bridge", "link set br2 up",
                   "address add 10.77.0.100/24 dev br2")
    for number, node in enumerate(lab, 1):
        lab.network.ip(f"link add s{number} type veth peer name eth1 address {mac_of(node)} netns {node.machine.first}",
                       f"link set s{number} master br2 up")
        run(node, "sh", "-ec", f"ip address add 10.77.0.{number}/24 dev eth1; ip link set eth1 up")
    return lab


def serve(c, *options):
    c["n1"].order("address", "add", "vip", f"{FRONT}/24", "--prefer", "n1", *options)
    await_holder(c, "n1")
    await_ok(c)


def await_holder(c, *names):
    c.wait(f"one of {names} holds the address", lambda: (c.holders() or {}).get("vip") in [[name] for name in names])


def await_ok(c):
    c.wait("status is OK", lambda: c["n2"].says()["health"] == "ok")


def test_a_lost_vlan_and_a_second_machine_are_found(c):
    in_use = c["n1"].troupe("address", "add", "other", "10.77.0.100/24")
    assert in_use.status == 1 and "02:00:00:00:00:65" in in_use.err
    c["n1"].order("set", "cluster.stickiness", "100")
    serve(c)

    c.network.ip("link set s1 nomaster")
    await_holder(c, "n2", "n3")
    c.wait("status reports n1", lambda: c["n2"].findings("address-network-cut", node="n1", resource="vip"))
    c.network.ip("link set s1 master br2")
    await_holder(c, "n1")
    await_ok(c)

    run(c["n2"], "ip", "address", "add", f"{FRONT}/24", "dev", "eth1")
    found, = c.wait("status reports it", lambda: c["n3"].findings("address-duplicate", cause=mac_of(c["n2"])))
    assert found["nodes"] == ["n2"]
    drill = c["n1"].troupe("drill", "vip")
    assert drill.status == 1 and mac_of(c["n2"]) in drill.out
    run(c["n2"], "ip", "address", "delete", f"{FRONT}/24", "dev", "eth1")
    await_ok(c)


def test_a_second_interface_in_the_vlan_hides_no_cut(c):
    """Linux answers ARP for the address of eth1 on eth2 too."""
    for number, node in enumerate(c, 1):
        c.network.ip(f"link add t{number} type veth peer name eth2 netns {node.machine.first}",
                     f"link set t{number} master br2 up")
        run(node, "sh", "-ec", f"ip address add 10.78.0.{number}/24 dev eth2; ip link set eth2 up; "
            "for each in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 2 >$each; done")
    serve(c)
    c.network.ip("link set s1 nomaster", "link set s1 arp off")
    await_holder(c, "n2", "n3")
    c.wait("status reports n1", lambda: c["n2"].findings("address-network-cut", node="n1", resource="vip"))


@pytest.mark.slow
def test_a_router_with_proxy_arp_is_no_second_machine(c):
    settings = "ip_forward=1 conf/br2/proxy_arp_pvlan=1 neigh/br2/proxy_delay=0"
    subprocess.run([*address_client.on_switch(c), "sh", "-ec",
                    f"for each in {settings}; do echo ${{each#*=}} >/proc/sys/net/ipv4/${{each%=*}}; done"], check=True)
    in_use = c["n1"].troupe("address", "add", "other", "10.77.0.100/24")
    assert in_use.status == 1 and "02:00:00:00:00:65" in in_use.err
    serve(c)

    def duplicates():
        run(c["n2"], "ip", "address", "replace", f"{FRONT}/24", "dev", "eth1")  # a background probe may remove it
        return c["n3"].findings("address-duplicate")

    found, = c.wait("status reports a second machine", duplicates)
    assert found["nodes"] == ["n2"]
    run(c["n2"], "ip", "address", "flush", "dev", "eth1", "to", FRONT)
    c["n1"].order("cleanup")
    await_ok(c)


@pytest.mark.slow
def test_nothing_moves_if_the_whole_network_fails(c):
    serve(c)
    c.network.ip(*(f"link set s{number} nomaster" for number in (1, 2, 3)))
    c.wait("status reports it", lambda: c["n2"].findings("address-network-silent", nodes=["n1", "n2", "n3"]))
    assert c.holders() == {"vip": ["n1"]}


@pytest.mark.slow
def test_an_address_on_a_node_is_adopted(c):
    run(c["n1"], "ip", "address", "add", f"{FRONT}/24", "dev", "eth1")
    serve(c)


@pytest.mark.slow
def test_a_check_that_starts_a_service_fails(c):
    script = "[ ! -e /run/dead ] || setsid --fork sleep 600 >/dev/null 2>&1 </dev/null"
    serve(c, "--check-command", f'/bin/sh -c "{script}"')
    c["n1"].machine.path("/run/dead").touch()
    await_holder(c, "n2", "n3")
    assert c["n2"].findings("track-failed", node="n1", cause="left processes running")


def test_a_pair_serves_while_the_only_voter_is_shut_down(make_lab):
    c = make_lab(names=("n1", "n2"))
    with Observer(c, [IPV4]) as wire:
        c.form(c.config(VIP4 + '[[location]]\nresource = "vip"\nnode = "n2"\nscore = 100\n', fencing="", tolerate="1s"))
        wire.expect("n2")
        c.settled()
        first = wire.next_round()
        c["n1"].machine.signal_daemon(signal.SIGTERM)
        c.wait("no-quorum would have stopped it", lambda: (c["n2"].says()["unled_ms"] or 0) > 6000)
        wire.expect_no_gap(first)
        assert address_client.holders(c, IPV4) == ["n2"]


def test_a_late_interface_is_no_failure(c):
    c["n1"].order("address", "add", "vip", f"{FRONT}/24", "--prefer", "n1", "--interface", "late0")
    c.wait("status names the interface", lambda: "interface late0 does not exist" in c["n1"].troupe("status").out)
    for name in ("n2", "n1", "n3"):
        run(c[name], "sh", "-ec", "ip link set eth1 down; ip link set eth1 name late0; ip link set late0 up")
        await_holder(c, "n2" if name == "n2" else "n1")
    await_ok(c)
    assert "failed to start" not in c["n1"].order("history").out


@pytest.mark.parametrize("own", ["10.77.0.1/24", pytest.param("10.77.0.1/16", marks=pytest.mark.slow)])
def test_the_address_is_not_the_source_after_the_node_has_lost_its_own(c, own):
    def source():
        return json.loads(output_of(c["n1"], "ip", "-json", "route", "get", "10.77.0.100"))[0]["prefsrc"]

    serve(c, "--interface", "eth1", "--set", "params.label=eth1:v")
    run(c["n1"], "sh", "-ec", "echo 1 >/proc/sys/net/ipv4/conf/eth1/promote_secondaries; "
                              "ip address del 10.77.0.1/24 dev eth1")
    assert source() == FRONT
    run(c["n1"], "ip", "address", "add", own, "dev", "eth1")
    c.wait("the node's own address is the source", lambda: source() == "10.77.0.1")
    c.wait("the address is back", lambda: FRONT in output_of(c["n1"], "ip", "address", "show", "label", "eth1:v"))
    assert c["n1"].says()["cluster"]["failures"] == []


def test_drill_finds_an_interface_that_cannot_take_the_address(c):
    run(c["n3"], "sh", "-ec", "echo 1 >/proc/sys/net/ipv6/conf/eth1/disable_ipv6")
    c["n1"].order("address", "add", "vip", "fd77::200/64", "--interface", "eth1", "--stopped")
    checks = c["n1"].troupe("drill", "vip", "--json").json["checks"]
    refused = [each for each in checks if "IPv6 is disabled" in each["detail"]]
    assert [(each["node"], each["result"]) for each in refused] == [("n3", "failed")]
