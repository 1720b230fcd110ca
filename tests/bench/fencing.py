#!/usr/bin/env python3
"""Failover with Debian's fence_ipmilan and simulated BMCs, under Troupe and under Debian's Pacemaker. Needs root.

The node that runs the only resource loses power. Each node has a BMC on level 1, and a PDU on level 2 serves all.
The time runs until the resource starts on another node, and includes the agents. Each run has a new cluster.
The cases "tested" and "leader" have three nodes under Troupe, a long `tolerate`, and plugs that have passed a test.
The first run installs Pacemaker and the fence agents in a Debian root, in build-other/pacemaker.
"""
import argparse
import pathlib
import statistics
import subprocess
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import bmc, fenced_clusters, measure, network  # noqa: E402

LONG_TOLERATE = 10  # seconds
TARGETS = {"dead": 6, "tested": 3, "leader": 3}  # seconds
TESTED = ("tested", "leader")
MANAGERS = {"troupe": fenced_clusters.troupe, "pacemaker": fenced_clusters.pacemaker}
BMC_STATES = {"working": "the BMC works", "dead": "the BMC loses power too",
              "tested": f"the BMC works and has passed a fence test; tolerate is {LONG_TOLERATE} s",
              "leader": "the same, and the node is the leader"}


def failover_time(manager: str, build: pathlib.Path, nodes: int, state: str) -> float:
    settings = {"tolerate": LONG_TOLERATE, "tested": True, "on_leader": state == "leader"} if state in TESTED else {}
    with MANAGERS[manager](build, [f"n{i + 1}" for i in range(nodes)], **settings) as c:
        if state == "dead":
            c.bmcs.unplug(c.holder)
        lost = time.monotonic()
        c.crash(c.holder)
        told = c.ear.wait("the resource starts elsewhere", lambda told: any(t.what == "start" for t in told), lost,
                          fenced_clusters.TIMEOUT)
        return float(next(t.at for t in told if t.what == "start") - lost)


def figure(manager: str, times: list[float], state: str) -> str:
    median = statistics.median(times)
    text = f"{median:6.1f} s   ({min(times):.1f} to {max(times):.1f}, n={len(times)})"
    if manager == "troupe" and (target := TARGETS.get(state)):
        text += f"   target {target} s" + ("   MISSED" if median > target else "")
    return text


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench fencing",
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--managers", nargs="+", choices=MANAGERS, default=list(MANAGERS), help="default: both")
    parser.add_argument("--nodes", nargs="+", type=int, choices=(3, 2), default=[3, 2], help="default: both")
    parser.add_argument("--bmc", nargs="+", choices=BMC_STATES, default=list(BMC_STATES), help="default: all")
    parser.add_argument("--runs", type=int, default=1, help="of each case (default: 1)")
    parser.add_argument("--build", type=pathlib.Path, default=SOURCE / "build", help="default: build")
    o = parser.parse_args()
    if o.runs < 1:
        parser.error("--runs must be at least 1")
    return o


def main() -> int:
    o = options()
    if why := network.check_possible() or bmc.missing():
        print(f"skipped: {why}")
        return 77
    print(f"{measure.machine_line()}\ntroupe: tolerate {fenced_clusters.TOLERATE} s; "
          f"pacemaker: token {fenced_clusters.TOKEN} s; both are the defaults", flush=True)
    failures = 0
    for nodes in o.nodes:
        for state in o.bmc:
            managers = [m for m in o.managers if state not in TESTED or (m, nodes) == ("troupe", 3)]
            if managers:
                print(f"{nodes} nodes, {BMC_STATES[state]}")
            for manager in managers:
                try:
                    times = [failover_time(manager, o.build.resolve(), nodes, state) for _ in range(o.runs)]
                    text = figure(manager, times, state)
                except (AssertionError, subprocess.SubprocessError) as error:
                    text = f"NOT MEASURED: {error}"
                    failures += 1
                print(f"  {manager:12}{text}", flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
