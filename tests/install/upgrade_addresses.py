"""Virtual IPs during a rolling upgrade, judged by the answers on the wire."""
import contextlib

import pytest

from lab.address_observer import IPV4, IPV6, Observer
from lab.events import events
from machines.addresses import BOTH, TOLERATE, await_health, disturbances, fail_over, firewall, frozen, move, peer
from mixed_versions import MARKS, NEW, OLD, finish_upgrade, form_old_cluster, install, replace_daemon

pytestmark = MARKS

PAIR = ("n1", "n2")


@pytest.fixture
def start(make_lab):
    """Forms a cluster of the release with the addresses on n1. Returns the cluster and an observer."""
    with contextlib.ExitStack() as cleanup:
        def form(names=(*PAIR, "n3"), resources=BOTH, fenced=False, tolerate=TOLERATE):
            c = make_lab(names=names)
            wire = cleanup.enter_context(Observer(c, (IPV4, IPV6)))
            form_old_cluster(c, c.config(resources, fencing=None if fenced else "", tolerate=f"{tolerate}s"))
            wire.expect(*names)
            move(c, wire, "front", "n1")
            return c, wire
        yield form


@contextlib.contextmanager
def without_a_gap(c, wire, tolerate=TOLERATE):
    """The holder answers every probe, until it must have renewed its lease after the block."""
    holder = c[wire.expected[-1]]
    first, before = wire.next_round(), disturbances(holder)
    yield
    c.wait("the addresses have a gate", lambda: firewall(holder))
    done = wire.rounds[wire.next_round()]
    c.wait("a lease would have ended", lambda: wire.rounds[-1] > done + 1.5 * tolerate)
    wire.expect_no_gap(first)
    assert disturbances(holder) == before


def test_three_nodes_keep_one_holder(start):
    """Only its gate silences a frozen holder, so each failover also tests the nftables rules of that version."""
    c, wire = start(resources=BOTH + '[[location]]\nresource = "front"\nnode = "n3"\nscore = "-infinity"\n')
    first = len(wire.expected)
    for name in ("n1", "n3"):  # the majority that grants the lease is first old, then new
        with without_a_gap(c, wire):
            replace_daemon(c[name])
        fail_over(c, wire, frozen)
        fail_over(c, wire, frozen)
    with without_a_gap(c, wire):
        replace_daemon(c["n2"])
        finish_upgrade(c["n1"])
    c["n1"].order("cleanup", "--node", "n1")  # a third loss would count as flapping
    fail_over(c, wire, frozen)
    assert wire.expected[first:] == ["n2", "n1", "n2", "n1", "n2"]


def test_a_downgraded_holder_keeps_serving(start):
    c, wire = start()
    for programs in (NEW, OLD):
        with without_a_gap(c, wire):
            replace_daemon(c["n1"], programs)
    fail_over(c, wire, frozen)


def test_a_new_daemon_takes_over_a_running_lease(start):
    """The old daemon crashes after the package was installed. There is no maintenance, so its gate is in use."""
    tolerate = 10  # outlasts the restart
    c, wire = start(tolerate=tolerate)
    install(c["n1"], NEW)
    with without_a_gap(c, wire, tolerate):
        c["n1"].machine.restart_daemon()
        await_health(c)
    fail_over(c, wire, frozen)


def test_a_pair_with_fence_devices_keeps_one_holder(start):
    c, wire = start(PAIR, fenced=True)
    with without_a_gap(c, wire):
        replace_daemon(c["n1"], whole_cluster=True)
    for lost, survivor in (PAIR, reversed(PAIR)):
        await_health(c)
        c[lost].machine.crash()
        wire.expect(survivor)
        c.settled()
        assert len(events(c[survivor], "fenced", node=lost)) == 1
    await_health(c)
    with without_a_gap(c, wire):
        replace_daemon(c["n2"], whole_cluster=True)
        finish_upgrade(c["n1"])


def test_a_holder_outlasts_the_only_voter_of_a_pair_after_the_upgrade(start):
    c, wire = start(PAIR)
    voter = c[c.leader()]
    holder = c[move(c, wire, "front", peer(c, voter.name).name)]
    with without_a_gap(c, wire):
        for node in (holder, voter):
            replace_daemon(node, whole_cluster=True)
        finish_upgrade(c["n1"])
    assert c.leader() == voter.name
    with without_a_gap(c, wire):
        voter.machine.crash()
        c.wait("the holder has no quorum", lambda: holder.findings("quorum-needs-peer"))
