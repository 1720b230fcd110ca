#!/usr/bin/env python3
"""Many nodes on one machine: cluster creation time, idle cost per node, and failover time. Needs root."""
import argparse
import os
import pathlib
import statistics
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.cluster import Node  # noqa: E402

SEEDS = 3


def cpu(node: Node) -> float:
    """Seconds that its daemon has used."""
    first = node.machine.first
    children = pathlib.Path(f"/proc/{first}/task/{first}/children").read_text().split()
    pid = next(p for p in children if pathlib.Path(f"/proc/{p}/comm").read_text().strip() == "trouped")
    tasks = pathlib.Path(f"/proc/{pid}/task").iterdir()
    return sum(int((task / "schedstat").read_text().split()[0]) for task in tasks) / 1e9


def keep_first_seeds(node: Node) -> None:
    path = node.folder / "node.toml"
    path.write_text("[seed.".join(path.read_text().split("[seed.")[:SEEDS + 1]))


def all_joined(node: Node) -> bool:
    told = node.status()
    return bool(told and told["cluster"] and all(m["state"] == "joined" for m in told["cluster"]["members"]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench crowd")
    parser.add_argument("--nodes", type=int, default=3, help="number of full nodes")
    parser.add_argument("--light", type=int, default=100)
    parser.add_argument("--seconds", type=int, default=30, help="idle time to measure")
    parser.add_argument("--losses", type=int, default=3)
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    names = [f"n{i:03}" for i in range(o.nodes)] + [f"x{i:03}" for i in range(o.light)]
    print(f"{measure.machine_line()}; {o.nodes} full nodes and {o.light} light ones; {os.cpu_count()} cores for all")
    with measure.Bench(o.bin, names=names) as c:
        def config(on: str) -> pathlib.Path:
            path: pathlib.Path = c.config_of(c.services(1, on=on))
            text = path.read_text()
            for name in names[o.nodes:]:
                text = text.replace(f"[node.{name}]\n", f"[node.{name}]\nlight = true\n")
            path.write_text(text)
            return path

        for node in c:
            keep_first_seeds(node)
        c.boot()
        first = c[names[0]]
        began = time.monotonic()
        first.order("init", config(names[-1]))
        c.wait("all have joined", lambda: all_joined(first), limit=300)
        measure.tell("formed", [time.monotonic() - began], 0.0, 20)

        c.quiet(1, on=names[-1])
        time.sleep(70)  # until the links of the forming have ended
        before = {n.name: cpu(n) for n in c}
        time.sleep(o.seconds)  # what is measured is that time passes
        used = {n.name: (cpu(n) - before[n.name]) * 60 / o.seconds for n in c}
        told = first.says()
        voters = {v["node"] for v in told["cluster"]["voters"]}
        measure.tell("CPU seconds a minute, without a vote", [s for n, s in used.items() if n not in voters], 0.0, 0.3)
        print(f"the same of the leader: {used[told['leader']]:.2f}; of the other voters: "
              f"{statistics.median(used[n] for n in voters if n != told['leader']):.2f}")

        losses = []
        for gone in names[::-1][:o.losses]:
            first.order("apply", config(gone))
            c.quiet(1, on=gone)
            killed = time.monotonic()
            c[gone].machine.crash()
            losses.append(c.started(1, since=killed, but=gone) - killed)
            time.sleep(20)  # the loss brake forgets it
        agents = measure.bare(measure.fence_calls() + measure.start_calls(1), 1)
        measure.tell("a node is lost, until its service runs elsewhere", losses, agents, 2.3)


if __name__ == "__main__":
    main()
