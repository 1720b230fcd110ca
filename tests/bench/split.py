#!/usr/bin/env python3
"""The link between two nodes is cut while both live, each time in a new cluster: exactly one must be switched off, and
nothing may start twice. Where the services run, and what they are worth, changes from run to run. Needs root.
"""
import argparse
import concurrent.futures
import itertools
import pathlib
import statistics
import sys
import time
from typing import NamedTuple

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure, network  # noqa: E402
from lab.cluster import Cluster, Node, toml  # noqa: E402

NODES = ("n1", "n2")
# Where db and site run, and the priority of db: with 0 neither node is worth more.
LAYOUTS = list(itertools.product(NODES, NODES, (5, 0)))


class Outcome(NamedTuple):
    shot: set[str]
    twice: list[str]
    took: float | None  # until the one that is left runs everything; None: none did


def both_vote(node: Node) -> bool:
    s = node.status()
    return bool(s and s["leader"] and [v["standing"] for v in s["cluster"]["voters"]] == ["votes", "votes"])


def runs_all(c: Cluster, node: Node) -> bool:
    return bool(c.run_log.running() == {"db": [node.name], "site": [node.name]} and len(c.up()) == 1)


def cut_once(programs: pathlib.Path, number: int, tolerate: str) -> Outcome:
    db, site, priority = LAYOUTS[number % len(LAYOUTS)]
    with Cluster(programs, switched=True, names=NODES) as c:
        services = "".join(f'[resource.{name}]\nagent = "ocf:troupe:service"\npriority = {worth}\n'
                           f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
                           'monitor = { interval = "5s" }\n'
                           f'[[location]]\nresource = "{name}"\nnode = "{on}"\nscore = 100\n'
                           for name, on, worth in (("db", db, priority), ("site", site, 0)))
        device = (f'[fence.power]\nagent = "fence_pid"\ntargets = {toml(list(NODES))}\naction = "off"\n'
                  f'params = {{ switch = {toml(c.power.path)} }}\n')
        c.form(c.config(services, fencing=device, tolerate=tolerate))
        c.wait("both vote, and all runs",
               lambda: all(both_vote(n) for n in c) and c.holders() == {"db": [db], "site": [site]})
        since = time.monotonic()
        c[NODES[number // len(LAYOUTS) % 2]].cable.cut()
        try:
            c.wait("one runs everything", lambda: any(runs_all(c, n) and n.says()["leader"] == n.name for n in c.up()))
            took: float | None = time.monotonic() - since
        except AssertionError:
            print(f"run {number}:\n{c.story()}", file=sys.stderr)
            took = None
        return Outcome({name for _, action, name in c.power.acts if action == "off"}, c.run_log.faults(), took)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench split")
    parser.add_argument("--runs", type=int, default=100)
    parser.add_argument("--at-once", type=int, default=2, help="clusters")
    parser.add_argument("--tolerate", default="2s")
    parser.add_argument("--bin", type=pathlib.Path, default=SOURCE / "build/bin")
    o = parser.parse_args()
    if why := network.check_possible():
        parser.error(why)
    print(f"{measure.machine_line()}; tolerate {o.tolerate}", flush=True)
    with concurrent.futures.ThreadPoolExecutor(o.at_once) as pool:
        runs = list(pool.map(lambda number: cut_once(o.bin, number, o.tolerate), range(o.runs)))
    print(f"exactly one is switched off: {sum(len(r.shot) == 1 for r in runs)} of {o.runs} (target: all)")
    print(f"services that were started twice: {sum(len(r.twice) for r in runs)} (target: 0)")
    if times := [r.took for r in runs if r.took is not None]:
        print(f"the other one runs everything: {len(times)} of {o.runs}, after {statistics.median(times):.1f} s "
              f"({min(times):.1f} to {max(times):.1f}), agents included")
    return 0


if __name__ == "__main__":
    sys.exit(main())
