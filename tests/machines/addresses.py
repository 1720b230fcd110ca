"""Addresses without a fence device, judged by the answers on the wire. An IPv4 and an IPv6 address move as a group."""
import contextlib
import json
import re
import signal
import subprocess

import pytest

from lab import address_client
from lab.address_observer import IPV4, IPV6, Observer
from lab.cluster import DEADLINE, toml
from lab.events import actions, events, indexes
from lab.keepalived import inside

TOLERATE = 3  # seconds
PREFIXED = {IPV4: f"{IPV4}/24", IPV6: f"{IPV6}/64"}
VIP4 = f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{IPV4}/24" }}\n'
VIP6 = f'[resource.vip6]\nagent = "troupe:address"\nparams = {{ ip = "{IPV6}/64", interface = "eth0" }}\n'
BOTH = VIP4 + VIP6 + '[group.front]\nmembers = ["vip", "vip6"]\n'
TRACK = 'track = { command = ["/usr/bin/test", "!", "-e", "/run/unhealthy"], interval = "200ms", timeout = "20s" }\n'
LONGEST_PAUSE = 3  # seconds between the first announcements of an address; later ones come once a minute


@pytest.fixture
def c(make_lab):
    return make_lab(clones=["proxy"])


@pytest.fixture
def observe(c):
    with contextlib.ExitStack() as cleanup:
        yield lambda *ips: cleanup.enter_context(Observer(c, ips))


@pytest.fixture
def start(c, observe):
    """Forms the cluster, and returns an observer and the first holder."""
    def form(resources=BOTH, ips=(IPV4, IPV6), healthy=True):
        wire = observe(*ips)
        c.form(c.config(resources, fencing="", tolerate=f"{TOLERATE}s"))
        holder = wire.expect(*c.nodes)
        if healthy:
            await_health(c)
        return wire, holder
    return form


def service(c, name):
    return (f'[resource.{name}]\nagent = "ocf:troupe:service"\n'
            f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n')


def others(c, name):
    return [node.name for node in c if node.name != name]


def peer(c, name):
    return c[others(c, name)[0]]


def run(node, *command):
    return subprocess.run([*inside(node), *command], check=True, stdout=subprocess.PIPE, text=True,
                          timeout=DEADLINE).stdout


def output_of(node, *command):
    return subprocess.check_output([*inside(node), *command], timeout=DEADLINE, text=True)


def await_health(c):
    c.settled()
    c.wait("every node reports ok", lambda: all(node.says()["health"] == "ok" for node in c))


def disturbances(node, resource="vip"):
    return indexes(node, "address_lease_expired") + actions(node, "stop", resource)


@contextlib.contextmanager
def cut_off(node):
    address_client.partition(node.cluster, node.name)
    yield
    address_client.heal(node.cluster)


@contextlib.contextmanager
def frozen(node):
    node.machine.tell(str(int(signal.SIGSTOP)))
    yield
    node.machine.tell(str(int(signal.SIGCONT)))


@contextlib.contextmanager
def killed(node):
    node.machine.signal_daemon()
    yield
    node.machine.start_daemon()


@contextlib.contextmanager
def powered_off(node):
    node.machine.crash()
    yield
    node.machine.boot()


def fail_over(c, wire, fault):
    """The holder is lost, another node takes over, and the holder rejoins without the address."""
    old = wire.expected[-1]
    witness = peer(c, old)
    before = {kind: len(events(witness, kind, node=old)) for kind in ("address_lease_expired", "node_lost")}
    with fault(c[old]):
        new = wire.expect(*others(c, old))
        for kind, count in before.items():
            c.wait(f"{kind} of {old} is in the history", lambda: len(events(witness, kind, node=old)) > count)
        taken_over = wire.next_round()
    await_health(c)
    wire.expect_no_gap(taken_over)
    assert address_client.holders(c, IPV4) == ([new] if IPV4 in wire.claims else [])
    assert events(witness, "fenced") == []


def move(c, wire, resource, name):
    c[name].order("move", resource, name, "--settle")
    c[name].order("unmove", resource)
    return wire.expect(name)


def firewall(node):
    """The rules, without the contents of the sets and the addresses that identify the packets of a renewal."""
    items = json.loads(re.sub(r"127(\.\d+){3}", "", run(node, "nft", "--json", "list", "ruleset")))["nftables"]
    return sorted(json.dumps({**item["rule"], "handle": 0}) for item in items if "rule" in item)


def flush_until_repaired(c, node):
    rules = firewall(node)
    assert rules
    run(node, "nft", "flush", "ruleset")
    c.wait("the rules are back", lambda: firewall(node) == rules)


def test_the_observer_notices_a_gap_and_a_second_holder(c, observe):
    def change(name, verb, ip):
        run(c[name], "ip", "address", verb, PREFIXED[ip], "dev", "eth0", *(["nodad"] if ip == IPV6 else []))

    c.boot()
    wire = observe(IPV4, IPV6)
    for ip in PREFIXED:
        change("n1", "add", ip)
    wire.expect("n1")
    first = wire.next_round()
    wire.expect_no_gap(first)

    c["n1"].cable.cut()
    wire.expect_silence()
    c["n1"].cable.mend()
    with pytest.raises(AssertionError, match="missed"):
        wire.expect_no_gap(first)

    for ip in (IPV6, IPV4):  # the observer reports the first of its IPs that has a fault
        assert (wire.holders(ip), wire.shared_seconds(ip)) == (["n1"], 0)
        change("n2", "add", ip)
        c.wait("both machines answer", lambda: wire.shared_seconds(ip) > 0)
        with pytest.raises(AssertionError, match=f"{ip} was claimed in"):
            wire.expect("n1")
    assert wire.answering(0) == {"n1", "n2"}


def test_one_holder_when_the_holder_is_cut_off_frozen_or_killed(c, start):
    wire, _ = start()
    for fault in (cut_off, frozen, killed):
        fail_over(c, wire, fault)
    assert len(wire.expected) == 4


@pytest.mark.slow
def test_no_gap_in_a_firewall_reload_a_daemon_restart_or_the_loss_of_the_leader(c, start):
    wire, holder = start()
    witness = peer(c, holder)
    first, before = wire.next_round(), disturbances(witness)

    flush_until_repaired(c, c[holder])
    wire.expect_no_gap(first)

    witness.order("maintenance", "on", holder)
    assert c[holder].machine.signal_daemon(signal.SIGTERM) == 0
    stopped = wire.rounds[wire.next_round()]
    c.wait("a lease would have ended", lambda: wire.rounds[-1] > stopped + 1.5 * TOLERATE)
    c[holder].machine.start_daemon()
    c.settled()
    witness.order("maintenance", "off", holder)
    await_health(c)
    c.wait("the address has a gate again", lambda: firewall(c[holder]))
    wire.expect_no_gap(first)
    assert disturbances(witness) == before

    if (leader := c.leader()) == holder:
        holder = move(c, wire, "front", witness.name)
        first, before = wire.next_round(), disturbances(c[holder])
    with powered_off(c[leader]):
        c.wait("the leader is lost", lambda: events(c[holder], "node_lost", node=leader))
    await_health(c)
    wire.expect_no_gap(first)
    assert disturbances(c[holder]) == before

    # A repaired gate still closes by itself.
    flush_until_repaired(c, c[holder])
    fail_over(c, wire, frozen)


def test_power_loss_frees_the_address_but_not_a_database(c, start):
    prefer = "".join(f'[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 1000\n' for name in ("front", "db"))
    wire, holder = start(BOTH + service(c, "db") + prefer, healthy=False)
    c.wait("all run on n1", lambda: c.holders() == {"vip": ["n1"], "vip6": ["n1"], "db": ["n1"]})
    wire.expect("n1")
    starts = c.run_log.starts("db")
    with powered_off(c["n1"]):
        wire.expect("n2", "n3")
        c.wait("the database waits for fencing", lambda: c["n2"].findings("no-fence-device", node="n1"))
        assert (c.run_log.starts("db"), events(c["n2"], "fenced")) == (starts, [])
        assert {each["subjects"]["resource"] for each in events(c["n2"], "address_released")} == {"vip", "vip6"}
    wire.expect("n1")
    c.wait("the reboot has released the database", lambda: "db" in c.run_log.running())


@pytest.mark.slow
@pytest.mark.parametrize("fault", [cut_off, frozen, killed, powered_off], ids=lambda fault: fault.__name__)
@pytest.mark.parametrize("leads", [True, False], ids=["leader", "follower"])
def test_failover_of_a_single_address(c, start, fault, leads):
    resource, name, ip = (VIP6, "vip6", IPV6) if leads else (VIP4, "vip", IPV4)
    wire, _ = start(resource, [ip])
    move(c, wire, name, c.leader() if leads else peer(c, c.leader()).name)
    fail_over(c, wire, fault)


@pytest.mark.slow
def test_a_graceful_stop_moves_the_address_without_an_expiry(c, start):
    wire, old = start()
    assert c[old].machine.signal_daemon(signal.SIGTERM) == 0
    new = wire.expect(*others(c, old))
    assert (address_client.holders(c, IPV4), events(c[new], "address_lease_expired")) == ([new], [])


@pytest.mark.slow
def test_a_group_stops_in_reverse_order_after_the_lease_of_its_middle_member_expired(c, start):
    group = service(c, "fs") + VIP4 + service(c, "db") + '[group.shop]\nmembers = ["fs", "vip", "db"]\n'
    _, holder = start(group, [IPV4], healthy=False)
    witness = peer(c, holder)
    witness.order("set", "cluster.restart-grace", "5m")
    c.wait("the group runs", lambda: c.holders() == dict.fromkeys(("fs", "vip", "db"), [holder]))
    with killed(c[holder]):
        c.wait("the address is released", lambda: events(witness, "address_released", resource="vip"))
        witness.order("stop", "shop", "--no-settle")
    c.wait("fs is stopping", lambda: actions(witness, "stop", "fs"))
    db_stopped = indexes(witness, "action_result", action="stop", resource="db")
    assert db_stopped and db_stopped[0] < actions(witness, "stop", "fs")[0]


@pytest.mark.slow
def test_a_saved_ruleset_does_not_prolong_the_lease(c, start):
    wire, holder = start()
    rules = firewall(c[holder])
    saved = c.folder / "nftables.conf"
    saved.write_text("flush ruleset\n" + run(c[holder], "nft", "list", "ruleset"))
    run(c[holder], "nft", "--file", saved)
    c.wait("the rules are back", lambda: firewall(c[holder]) == rules)
    fail_over(c, wire, cut_off)


@pytest.mark.slow
def test_the_address_of_a_frozen_daemon_ends_even_without_its_gate(c, start):
    """Nothing repairs the rules, so two nodes may answer until Linux removes the address."""
    wire, old = start()
    with frozen(c[old]):
        run(c[old], "nft", "flush", "ruleset")

        def only_another_node_answers():
            first = wire.next_round()
            wire.next_round()
            return wire.answering(first) and old not in {each.node for ip in PREFIXED for each in wire.since(ip, first)}
        c.wait("only the new holder answers", only_another_node_answers)
        alone = wire.next_round()
    await_health(c)
    assert old not in {each.node for ip in PREFIXED for each in wire.since(ip, alone)}


@pytest.mark.slow
def test_a_minority_stops_serving_until_quorum_is_back(c, start):
    wire, holder = start()
    with cut_off(c[holder]), powered_off(peer(c, holder)):
        wire.expect_silence()
    await_health(c)  # the old holder may serve again briefly before the address moves
    wire.expect(*c.nodes)


@pytest.mark.slow
def test_the_address_follows_its_track_and_stays_if_it_fails_everywhere(c, start):
    def fail(name):
        c[name].machine.path("/run/unhealthy").touch()
        c.wait(f"the track has failed on {name}", lambda: events(c[name], "track_failed", node=name))

    wire, old = start(VIP4 + TRACK, [IPV4])
    fail(old)
    new = wire.expect(*others(c, old))
    c.wait("the move is complete", lambda: c.holders() == {"vip": [new]})
    third, = set(c.nodes) - {old, new}
    first, before = wire.next_round(), disturbances(c[new])
    fail(third)
    fail(new)
    c.wait("status reports it", lambda: c[new].findings("track-failed-on-holder", node=new, resource="vip"))
    c[new].order("wait")
    wire.expect_no_gap(first)
    assert disturbances(c[new]) == before

    c[third].machine.path("/run/unhealthy").unlink()
    wire.expect(third)
    for name in (old, new):
        c[name].machine.path("/run/unhealthy").unlink()
    await_health(c)
    wire.expect(third)


@pytest.mark.slow
def test_the_address_follows_the_carrier(c):
    """The address is on a second interface, so the cluster keeps its own network."""
    c.boot()
    macs = {}
    for node in c:
        macs[node.name] = "06" + node.cable.mac[2:]
        c.network.ip(f"link add {node.name} type veth peer name eth1 address {macs[node.name]} netns "
                     f"{node.machine.first}", f"link set {node.name} master br0 up")
        run(node, "ip", "link", "set", "eth1", "up")
        # Otherwise eth1 would also answer ARP for the node's own address.
        run(node, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/conf/all/arp_ignore")
    with Observer(c, [IPV6], macs=macs) as wire:
        c["n1"].order("init", c.config(VIP6.replace("eth0", "eth1"), fencing="", tolerate=f"{TOLERATE}s"))
        old = wire.expect(*c.nodes)
        await_health(c)
        c.network.ip(f"link set {old} down")
        new = wire.expect(*others(c, old))
        c.wait("status reports it", lambda: c[new].findings("no-carrier", node=old, resource="vip6"))
        first = wire.next_round()
        c.network.ip(f"link set {old} up")
        await_health(c)
        wire.expect_no_gap(first)
    assert events(c[new], "carrier_lost", node=old, resource="vip6")
    assert events(c[new], "address_lease_expired") + events(c[new], "node_lost") == []


@pytest.mark.slow
def test_the_address_is_announced_again_when_a_partition_heals(c, start):
    def quiet(ip):
        rounds = wire.announcements(ip)
        return rounds and wire.rounds[-1] - wire.rounds[rounds[-1]] > 1.5 * LONGEST_PAUSE

    wire, holder = start()
    first, away = wire.next_round(), peer(c, holder)
    with cut_off(away):
        c.wait("the node is lost", lambda: events(c[holder], "node_lost", node=away.name))
        c.wait("the first announcements are over", lambda: all(map(quiet, PREFIXED)))
        healed = wire.next_round()
    # More than the recurring announcement could give before the deadline.
    c.wait("both addresses are announced", lambda: all(len(wire.announcements(ip, healed)) >= 3 for ip in PREFIXED))
    await_health(c)
    wire.expect_no_gap(first)


@pytest.mark.slow
def test_the_address_follows_a_clone_and_fails_over_without_fencing(c, start):
    colocation = '[[colocation]]\nresource = "vip"\nwith = "proxy"\n'
    wire, old = start(VIP4 + service(c, "proxy") + "clone = {}\n" + colocation, [IPV4], healthy=False)
    c.wait("the clone runs everywhere", lambda: (c.holders() or {}).get("proxy") == list(c.nodes))
    c[old].order("ban", "proxy", old, "--settle")
    new = wire.expect(*others(c, old))
    third, = set(c.nodes) - {old, new}
    with cut_off(c[new]):
        wire.expect(third)
        assert events(c[third], "fenced") == []
    c.settled()
    c.wait("the clone runs on both nodes", lambda: c.holders() == {"vip": [third], "proxy": sorted([new, third])})
    wire.expect(third)
