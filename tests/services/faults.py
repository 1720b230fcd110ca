"""What is done to a service, and how it is judged: by its client.

A fault ends when the client writes again, and answers the moment from which the gap counts. It hits the node that has
the address.
"""
import contextlib
import signal
import time
from typing import Any, Callable, Iterator, NamedTuple

from . import advice, downtime, machines
from .account import Account, Witness
from .manager import Troupe
from .trial import ENOUGH, Trial, wait

LATE = 20  # seconds by which the last node's boot follows the others after an outage
LOOKS = 5  # for a write that a replica has not got yet, with further writes between them


def power(t: Trial, node: Any) -> float:
    """power loss"""
    since = t.begin_outage(downtime.NODE_LOST)
    node.machine.crash()
    t.writes()
    return since


@contextlib.contextmanager
def successor_behind(t: Trial, node: Any) -> Iterator[Any]:
    """The replica that the cluster would promote lacks acknowledged writes. Yields the other replica."""
    stale = t.successor(node)
    other, = (n for n in t.c if n not in (node, stale))
    with t.service.slow_to_apply(other, node), t.service.lagging(stale, node):
        since = time.monotonic()
        t.writes()
        wait(f"{stale.name} lacks acknowledged writes",
             lambda: t.service.backlog(stale, node, t.client.acknowledged(since)) >= ENOUGH)
        assert t.serving() is node, f"{node.name} has lost the address before its power"
        yield other


def lagging(t: Trial, node: Any) -> float:
    """a replica lags, power"""
    with successor_behind(t, node):
        since = t.begin_outage(downtime.NODE_LOST)
        node.machine.crash()
    t.writes()
    return since


def restarted(t: Trial, node: Any) -> float:
    """replica restart, power"""
    can_lag = "lagging" not in t.service.left_out
    with (successor_behind(t, node) if can_lag else contextlib.nullcontext(t.successor(node)) as other,
          t.service.disconnected(other, node)):
        killed = machines.signal_all(other, t.service.program)
        wait("its server has ended", lambda: not killed & set(machines.processes(other, t.service.program)))
        wait(f"the server on {other.name} has restarted", lambda: t.service.is_running(other))
        since = t.begin_outage(downtime.NODE_LOST, stalled=True)
        node.machine.crash()

    def operate() -> str | None:
        if t.causes[-1].at == since and t.service.has_lost_majority(t.c.up()):
            t.begin_outage(downtime.FAILURE, stalled=True)
        if node.machine.on():
            return t.mend()
        if not advice.asks_back(t.status(), node):
            return None
        node.machine.boot()
        return "switch the old primary on"

    t.writes(operate)
    return since


def signalled(t: Trial, node: Any, number: int) -> float:
    since = t.begin_outage(downtime.FAILURE)
    pids = machines.signal_all(node, t.service.program, number)
    t.writes()
    wait("what was hit is gone", lambda: not pids & set(machines.processes(node, t.service.program)))
    return since


def kill(t: Trial, node: Any) -> float:
    """kill -9"""
    return signalled(t, node, signal.SIGKILL)


def hang(t: Trial, node: Any) -> float:
    """it hangs"""
    return signalled(t, node, signal.SIGSTOP)


def broken(t: Trial, node: Any) -> float:
    """it cannot restart"""
    since = t.begin_outage(downtime.FAILURE)
    with t.service.broken(node):
        wait("its start has failed",
             lambda: node.name in t.status().failed_with(t.service.resource, t.service.start_error))
        wait("a replica is promoted", lambda: [n for n in t.primary.nodes() if n is not node])
        t.writes()
        assert node.machine.on(), f"{node.name} was fenced"
    t.manager.cleanup(node, t.service.resource)
    t.did("fix the server, and clean up")
    return since


def standby(t: Trial, node: Any) -> float:
    """standby"""
    since = t.begin_outage(downtime.STANDBY)
    t.manager.standby(node, True)
    wait("the others serve", lambda: t.is_at_rest([n for n in t.c if n is not node]))
    t.writes()
    t.manager.standby(node, False)
    return since


def link(t: Trial, node: Any) -> float:
    """link cut"""
    since = t.begin_outage(downtime.NODE_LOST)
    node.cable.cut()  # the next boot has its cable again
    t.service.write_alone(node)
    wait("it is fenced", lambda: not node.machine.on())
    t.writes()
    return since


def all_off(t: Trial, back: list[Any]) -> float:
    """As at one moment: none hears of the end of another. The last node of `back` boots late."""
    since = t.begin_outage(downtime.ALL_OFF)
    for n in t.c:
        n.cable.cut()
    for n in t.c:
        n.machine.crash()
    for n in back[:-1]:
        n.machine.boot()
    time.sleep(LATE)
    back[-1].machine.boot()
    return since


def outage(t: Trial, node: Any) -> float:
    """all off at once"""
    since = all_off(t, list(t.c))
    t.writes(t.mend)
    return since


def fall_behind(t: Trial, node: Any) -> tuple[Any, Any]:
    """One that is off, and one that has what was written since. The former comes first wherever names decide."""
    stale, other = (n for n in t.c if n is not node)
    stale.machine.crash()
    wait("two serve", lambda: t.is_at_rest([n for n in t.c if n is not stale]))
    t.writes()
    return stale, other


def behind(t: Trial, node: Any) -> float:
    """one off, then all"""
    stale, other = fall_behind(t, node)
    since = all_off(t, [stale, other, node])
    t.writes(t.mend)
    return since


def deposed(t: Trial, node: Any) -> float:
    """primary off, then all"""
    power(t, node)
    since = all_off(t, list(t.c))
    t.writes(t.mend)
    return since


def missing(t: Trial, node: Any) -> float:
    """the last stays off"""
    stale, other = fall_behind(t, node)
    since = all_off(t, [stale, other])

    def operate() -> str | None:
        return t.mend() or t.service.go_on_without(t.c, t.status(), other, stale)

    wait("two have a leader", lambda: t.c.leader_now([stale, other]))
    stale.order("fence", node.name, "--no-settle")  # by itself the cluster does that after `boot-grace`
    t.writes(operate)
    return since


def rested(t: Trial, node: Any) -> float:
    """the last on standby"""
    def retire(n: Any) -> None:
        t.manager.standby(n, True)
        wait("its instance has stopped",
             lambda: not machines.processes(n, t.service.program) and t.c.holders(n) is not None)

    stale, other = (n for n in t.c if n is not node)
    t.manager.standby(stale, True)
    wait("two serve", lambda: t.is_at_rest([n for n in t.c if n is not stale]))
    t.writes()
    last = [other, node]
    if t.service.kills_waiting_commits:
        retire(last.pop(0))
        t.writes()
    since = t.begin_outage(downtime.STANDBY)
    for n in last:
        retire(n)
    alone = time.monotonic()
    t.manager.standby(stale, False)
    wait("the operator is asked", lambda: t.client.count(alone) or advice.asks_back(t.status(), node))
    assert not t.client.count(alone), f"{stale.name} serves without what it has missed"
    for n in (node, other):
        t.manager.standby(n, False)
    t.writes(t.mend)
    return since


ALL: dict[str, Callable[[Trial, Any], float]] = {
    f.__name__: f for f in (power, lagging, restarted, kill, hang, broken, standby, link,
                            outage, behind, deposed, missing, rested)}


class Verdict(NamedTuple):
    gap: float          # the longest between two acknowledged writes
    whole: float        # until all was as before
    lost: int           # acknowledged writes
    difference: str     # between the copies at the end
    twice: list[str]    # what was on two machines
    by_hand: list[str]  # what an operator had to do
    account: Account | None  # what Troupe has recorded and sent

    def is_good(self) -> bool:
        return not (self.lost or self.difference or self.twice or (self.account and self.account.problems))


def try_one(t: Trial, fault: str) -> Verdict:
    t.by_hand, t.causes = [], []
    witness = Witness(t, t.manager) if isinstance(t.manager, Troupe) else None
    since = ALL[fault](t, hit := t.serving())
    t.become_whole()
    whole = time.monotonic() - since
    began, ended = t.gap(next(cause for cause in t.causes if cause.at == since))
    lost = t.client.acknowledged()
    newest = max(lost)
    for _ in range(LOOKS):
        lost = lost and t.service.lost(list(t.c), lost)
        difference = t.service.difference(list(t.c), newest)
        if not lost and not difference:
            break
        t.writes()
    account = witness.judge(fault, hit.name) if witness else None
    twice = [what for what, watch in (("address", t.address), ("primary", t.primary)) if watch.twice]
    return Verdict(ended - began, whole, len(lost), difference, twice, t.by_hand, account)
