#!/usr/bin/env python3
"""A virtual IP in front of HAProxy on three machines or a pair: Debian's Keepalived against Troupe without fencing.

Each trial has new machines. A client opens a connection every 5 ms, and an observer sends SYNs to every machine.
  gap   the longest time between two answers to the client, from the fault until shortly after its repair
  two   for how long two machines answered. `+` means that only the repair ended it
Both are medians in seconds. All contenders check HAProxy every second, which is Keepalived's minimum. Troupe reacts to
the second failure by default, and the others to the first.
Needs root, and the packages keepalived, haproxy and nftables.
"""
import argparse
import contextlib
import os
import pathlib
import random
import shutil
import signal
import statistics
import subprocess
import sys
import time
from typing import NamedTuple

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import address_client, measure, network  # noqa: E402
from lab.address_contenders import KeepalivedContender, TroupeContender, processes, send  # noqa: E402
from lab.address_observer import IPV4, Observer  # noqa: E402
from lab.cluster import Cluster  # noqa: E402

# In seconds.
DEFAULT_TOLERATE = 2.0
CLIENT_INTERVAL, PROBE_INTERVAL = 0.005, 0.01
FAILOVER_LIMIT = 20
AFTER_TAKEOVER, AFTER_REPAIR = 1, 2  # for how long a trial goes on
LONGEST_PERIOD = 1  # of the contenders' adverts and checks
TARGET_OVER_TOLERATE, TARGET_FASTEST, TARGET_GRACEFUL = 0.15, 0.3, 0.05
PAIR_TARGET_OVER_TOLERATE = 0.5

FAULTS = {
    "power": "the holder loses power",
    "power-leader": "the same, and it is Troupe's leader",
    "pair": "the holder of a pair loses power, and Troupe's voter survives",
    "pair-voter": "the holder of a pair loses power, and it is Troupe's only voter",
    "proxy": "HAProxy is killed on the holder",
    "stop": "the holder's manager stops gracefully",
    "move": "troupe move",
    "cut": "the holder is cut from its peers, but not from the client",
    "frozen": "the holder's manager is frozen",
    "idle": "no fault and no client",
}
ONLY_TROUPE = ("power-leader", "move")
IN_PAIR = ("pair", "pair-voter")
HOLDER_LEADS = ("power-leader", "pair-voter")  # the only voter is always the leader
CONTENDERS = ("keepalived", "keepalived-tuned", "troupe", "troupe-tuned")


class Trial(NamedTuple):
    gap: float
    shared: float
    shared_until_repair: bool


def contender_named(name, fastest):
    tuned = name.endswith("-tuned")
    if name.startswith("keepalived"):
        return KeepalivedContender(tuned)
    return TroupeContender(fastest if tuned else DEFAULT_TOLERATE, tuned)


def inflict(fault, contender, holder):
    """Returns the repair, if the trial includes one."""
    c = holder.cluster
    if fault in ("power", "power-leader", *IN_PAIR):
        holder.machine.crash()
    elif fault == "proxy":
        send(holder, "haproxy", signal.SIGKILL)
    elif fault == "stop":
        send(holder, contender.process, signal.SIGTERM)
    elif fault == "move":
        holder.order("move", "vip", next(node.name for node in c if node is not holder), "--no-settle")
    elif fault == "cut":
        address_client.partition(c, holder.name)
        return lambda: address_client.heal(c)
    else:
        send(holder, contender.process, signal.SIGSTOP)
        return lambda: send(holder, contender.process, signal.SIGCONT)
    return None


@contextlib.contextmanager
def serving(programs, contender, fault):
    with Cluster(programs, switched=True, names=("n1", "n2") if fault in IN_PAIR else ("n1", "n2", "n3")) as c:
        c.poll_interval = 0.1
        address_client.wire(c)
        yield contender.start(c, fault in HOLDER_LEADS)


def trial(programs, contender, fault):
    with (serving(programs, contender, fault) as holder,
          Observer(c := holder.cluster, [IPV4], PROBE_INTERVAL) as wire,
          address_client.Client(c, IPV4, CLIENT_INTERVAL, count_holders=False) as client):
        client.next_answer()
        time.sleep(random.uniform(0, LONGEST_PERIOD))  # so that the fault comes at any phase of the timers
        wire.expect(holder.name)
        first, began = wire.next_round(), client.next_answer()
        repair = inflict(fault, contender, holder)
        c.wait("another machine answers", lambda: wire.answering(first) - {holder.name}, FAILOVER_LIMIT)
        time.sleep(AFTER_TAKEOVER)
        until_repair = wire.next_round() in wire.shared_rounds(IPV4)
        if repair:
            repair()
            time.sleep(AFTER_REPAIR)
        return Trial(client.longest_gap(began, client.next_answer()), wire.shared_seconds(IPV4), until_repair)


def target_of(contender, fault):
    if contender.tolerate is None:
        return None
    if fault in IN_PAIR:
        return contender.tolerate + PAIR_TARGET_OVER_TOLERATE
    if fault in ("power", "power-leader"):
        return TARGET_FASTEST if contender.tuned else contender.tolerate + TARGET_OVER_TOLERATE
    return TARGET_GRACEFUL if fault in ("stop", "move") else None


def report(programs, contender, fault, runs):
    trials = [trial(programs, contender, fault) for _ in range(runs)]
    gaps = [each.gap for each in trials]
    gap, shared = statistics.median(gaps), statistics.median(each.shared for each in trials)
    text = f"gap {gap:6.3f}   two {shared:6.3f}{'+' if any(each.shared_until_repair for each in trials) else ' '}"
    if runs > 1:
        text += f"   (gap {min(gaps):.3f} to {max(gaps):.3f}, two at most {max(t.shared for t in trials):.3f})"
    if target := target_of(contender, fault):
        text += f"   target {target:g} s{'' if gap <= target else '   MISSED'}"
    if contender.tolerate and any(each.shared for each in trials):
        text += "   TWO HOLDERS"
    return text


def cpu_seconds(node, name):
    """Of the manager's processes, and of the checks that they have run."""
    fields = [(each / "stat").read_text().rpartition(")")[2].split() for each in processes(node, name)]
    return sum(int(ticks) for each in fields for ticks in each[11:15]) / os.sysconf("SC_CLK_TCK")


def report_idle(programs, contender, seconds):
    with serving(programs, contender, "idle") as holder:
        c = holder.cluster
        leader = c.leader() if contender.tolerate else None
        before = {node.name: cpu_seconds(node, contender.process) for node in c}
        time.sleep(seconds)
        used = {node.name: (cpu_seconds(node, contender.process) - before[node.name]) * 60 / seconds for node in c}
        other = next(name for name in used if name not in (holder.name, leader))
        return (f"CPU seconds a minute: holder {used[holder.name]:.2f}, other node {used[other]:.2f}"
                + (f", leader {used[leader]:.2f}" if leader else ""))


def options():
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench address",
                                     formatter_class=argparse.RawDescriptionHelpFormatter,
                                     epilog="faults:\n" + "\n".join(f"  {k:14}{v}" for k, v in FAULTS.items()))
    parser.add_argument("--contenders", nargs="+", choices=CONTENDERS, default=CONTENDERS, metavar="NAME",
                        help=f"of {', '.join(CONTENDERS)} (default: all)")
    parser.add_argument("--faults", nargs="+", choices=FAULTS, default=FAULTS, metavar="NAME", help="default: all")
    parser.add_argument("--runs", type=int, default=1, help="trials of each fault (default: 1)")
    parser.add_argument("--fastest", type=float, default=0.2, help="`tolerate` of troupe-tuned (default: 0.2 s)")
    parser.add_argument("--seconds", type=int, default=15, help="duration of the idle measurement (default: 15)")
    parser.add_argument("--bin", type=pathlib.Path, default=SOURCE / "build/bin")
    o = parser.parse_args()
    if o.runs < 1 or o.seconds < 1:
        parser.error("--runs and --seconds must be at least 1")
    if why := network.check_possible():
        parser.error(why)
    needed = {"haproxy", "nft"} | {"keepalived" for name in o.contenders if name.startswith("keepalived")}
    if missing := sorted(name for name in needed if not shutil.which(name)):
        parser.error(f"not installed: {', '.join(missing)}. Install the packages keepalived, haproxy and nftables")
    return o


def main():
    o = options()
    print(f"{measure.machine_line()}\nkeepalived: adverts every 1 s, tuned 0.1 s; "
          f"troupe: tolerate {DEFAULT_TOLERATE:g} s, tuned {o.fastest:g} s", flush=True)
    failures = 0
    for fault in o.faults:
        print(f"{fault}: {FAULTS[fault]}")
        for name in o.contenders:
            contender = contender_named(name, o.fastest)
            if fault in ONLY_TROUPE and contender.tolerate is None:
                continue
            try:
                text = (report_idle(o.bin, contender, o.seconds) if fault == "idle"
                        else report(o.bin, contender, fault, o.runs))
            except (AssertionError, subprocess.SubprocessError) as error:
                text = f"NOT MEASURED: {error}"
                failures += 1
            print(f"  {name:18}{text}", flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
