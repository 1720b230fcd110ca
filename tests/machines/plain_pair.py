"""Two nodes without a witness or a fence device, judged by the answers on the wire."""
import contextlib
import signal
import subprocess
import time

import pytest

from lab import address_client
from lab.address_observer import IPV4, IPV6, Observer
from lab.cluster import DEADLINE
from lab.events import events
from lab.keepalived import inside

TOLERATE = 3  # seconds
REQUIRED = ('track = { command = ["/usr/bin/test", "!", "-e", "/run/unhealthy"], interval = "200ms", timeout = "20s", '
            "required = true }\n")


def addresses(keys):
    keys += "stickiness = 1000\n"
    return (f'[resource.vip]\nagent = "troupe:address"\nparams = {{ ip = "{IPV4}/24" }}\n{keys}'
            f'[resource.vip6]\nagent = "troupe:address"\nparams = {{ ip = "{IPV6}/64", interface = "eth0" }}\n{keys}'
            f'{REQUIRED}[group.front]\nmembers = ["vip", "vip6"]\n')


class Pair:
    def __init__(self, c, wire, keys):
        self.c, self.wire = c, wire
        c.form(c.config(addresses(keys), fencing="", tolerate=f"{TOLERATE}s"))
        self.voter = c[c.settled()]
        self.other = next(node for node in c if node is not self.voter)
        wire.expect(*c.nodes)

    def move_to(self, node):
        self.voter.order("move", "front", node.name, "--settle")
        self.voter.order("unmove", "front")
        self.wire.expect(node.name)

    def peer_of(self, node):
        return self.other if node is self.voter else self.voter

    def await_log(self, holder):
        """Both nodes are online, and the log has only this holder, without a failure."""
        self.c.settled()
        self.c.wait(f"the log has {holder.name} as the holder", lambda: all(
            sorted((held["resource"], held["node"]) for held in node.says()["cluster"]["holders"]) ==
            [("vip", holder.name), ("vip6", holder.name)] for node in self.c))
        assert self.voter.says()["cluster"]["failures"] == []

    def outages(self):
        return [each for each in self.voter.order("history", "--outages", "--json").json if not each["planned"]]


@pytest.fixture
def form(make_lab):
    with contextlib.ExitStack() as cleanup:
        def make(keys="pair-failover = true\n"):
            c = make_lab(names=("n1", "n2"))
            return Pair(c, cleanup.enter_context(Observer(c, (IPV4, IPV6))), keys)
        yield make


def run(node, *command):
    subprocess.run([*inside(node), *command], check=True, timeout=DEADLINE)


def set_health(node, healthy):
    run(node, *(["rm", "/run/unhealthy"] if healthy else ["touch", "/run/unhealthy"]))


@contextlib.contextmanager
def powered_off(node):
    node.machine.tell(str(int(signal.SIGSTOP)))  # otherwise the daemon may log that its cable goes first
    node.machine.crash()
    yield
    node.machine.boot()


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


@pytest.mark.parametrize("fault", [powered_off, pytest.param(frozen, marks=pytest.mark.slow),
                                   pytest.param(killed, marks=pytest.mark.slow)])
def test_either_holder_is_lost_and_returns(form, fault):
    pair = form()
    pair.move_to(pair.voter)
    for count, lost in enumerate((pair.voter, pair.other), 1):
        survivor = pair.peer_of(lost)
        with fault(lost):
            pair.wire.expect(survivor.name)
            taken_over = pair.wire.next_round()
        pair.await_log(survivor)
        pair.wire.expect_no_gap(taken_over)
        assert address_client.holders(pair.c, IPV4) == [survivor.name]
        recorded = pair.outages()
        assert len(recorded) == count
        assert all(each["ended"] and each["downtime_ms"] > 0 for each in recorded)


@pytest.mark.slow
def test_the_voter_hands_its_addresses_over_at_a_graceful_shutdown(form):
    pair = form()
    pair.move_to(pair.voter)
    pair.voter.machine.signal_daemon(signal.SIGTERM)
    pair.wire.expect(pair.other.name)
    pair.voter.machine.start_daemon()
    pair.await_log(pair.other)
    last = pair.voter.order("history", "--outages", "--json").json[-1]
    assert last["planned"] and last["downtime_ms"] < 1000 * TOLERATE


@pytest.mark.slow
def test_the_return_of_the_old_holders_cable_records_no_outage(form):
    pair = form()
    pair.move_to(pair.other)
    pair.other.cable.cut()
    pair.wire.expect(pair.voter.name)
    pair.c.wait("the voter has lost its peer", lambda: events(pair.voter, "node_lost", node=pair.other.name))
    pair.c.wait("the peer has been alone for a while", lambda: pair.other.says()["unled_ms"] > 3000 * TOLERATE)
    pair.other.cable.mend()
    pair.await_log(pair.voter)
    pair.c.wait("the peer reports that it is healthy", lambda: pair.other.says()["health"] == "ok")
    assert len(pair.outages()) == 1


@pytest.mark.slow
def test_a_holder_behind_a_firewall_stays_the_only_one(form):
    pair = form()
    pair.move_to(pair.other)
    first = pair.wire.next_round()
    peer = pair.voter.cable.host
    run(pair.other, "nft", f"add table ip cut; add chain ip cut in {{ type filter hook input priority 0; }}; "
        f"add chain ip cut out {{ type filter hook output priority 0; }}; "
        f"add rule ip cut in ip saddr {peer} drop; add rule ip cut out ip daddr {peer} drop")
    pair.c.wait("the voter has lost its peer", lambda: events(pair.voter, "node_lost", node=pair.other.name))
    pair.wire.expect_no_gap(first)
    assert pair.outages() == []
    run(pair.other, "nft", "delete table ip cut")
    pair.await_log(pair.other)
    pair.wire.expect_no_gap(first)
    assert pair.outages() == []


@pytest.mark.slow
def test_a_failover_completes_while_only_tcp_is_blocked(form):
    pair = form()
    pair.move_to(pair.voter)
    run(pair.other, "nft", "add table ip cut; add chain ip cut in { type filter hook input priority 0; }; "
        f"add rule ip cut in ip saddr {pair.voter.cable.host} ip protocol tcp drop")
    set_health(pair.voter, False)
    pair.wire.expect(pair.other.name)
    run(pair.other, "nft", "delete table ip cut")
    pair.await_log(pair.other)


@pytest.mark.slow
def test_the_node_that_has_served_throughout_remains_after_a_total_split(form):
    pair = form()
    pair.move_to(pair.c["n2"])
    address_client.partition(pair.c, "n1")
    first = pair.wire.next_round()
    pair.c.wait("both nodes serve", lambda: pair.wire.answering(first) == {"n1", "n2"})
    address_client.heal(pair.c)
    pair.await_log(pair.c["n2"])
    assert address_client.holders(pair.c, IPV4) == ["n2"]


@pytest.mark.slow
def test_a_stand_in_survives_its_reboot_and_ends_with_its_daemon(form):
    pair = form()
    pair.move_to(pair.voter)
    pair.voter.machine.crash()
    pair.wire.expect(pair.other.name)
    pair.other.machine.crash()
    pair.wire.expect_silence()
    pair.other.machine.boot()
    pair.wire.expect(pair.other.name)
    pair.other.machine.signal_daemon(signal.SIGTERM)
    assert address_client.holders(pair.c, IPV4) == []


@pytest.mark.slow
def test_the_outage_omits_the_time_in_which_a_stand_in_served_before_its_restart(form):
    pair = form()
    pair.move_to(pair.voter)
    pair.voter.cable.cut()  # the voter logs a start on its peer, which learns of it only at the end
    pair.c.wait("the start is logged", lambda: any(
        held["node"] == pair.other.name for held in pair.voter.says()["cluster"]["holders"]))
    with powered_off(pair.voter):
        pair.wire.expect(pair.other.name)
        began = time.monotonic()
        pair.c.wait("the voter has been off for a while", lambda: pair.other.says()["unled_ms"] > 4000 * TOLERATE)
        served = time.monotonic() - began
        pair.other.machine.signal_daemon(signal.SIGTERM)
        pair.other.machine.start_daemon()
        pair.wire.expect(pair.other.name)
        elapsed = time.monotonic() - began
    pair.await_log(pair.other)
    pair.c.wait("the link fault and the restart each have a record", lambda: len(pair.outages()) == 2)
    assert TOLERATE < sum(each["downtime_ms"] for each in pair.outages()) / 1000 < elapsed - served + 2 * TOLERATE


@pytest.mark.parametrize("keys", ["", pytest.param("pair-failover = true\n", marks=pytest.mark.slow)])
def test_without_quorum_a_required_track_takes_the_whole_group_down_until_it_recovers(form, keys):
    pair = form(keys)
    pair.move_to(pair.other)
    with powered_off(pair.voter):
        set_health(pair.other, False)
        pair.wire.expect_silence()
        set_health(pair.other, True)
        pair.wire.expect(pair.other.name)
    pair.await_log(pair.other)
    # The track's failure reaches the log before the node's report of both addresses.
    pair.c.wait("one outage has both addresses", lambda: [["vip", "vip6"]] == [
        sorted(each["name"] for each in outage["resources"]) for outage in pair.outages()])
