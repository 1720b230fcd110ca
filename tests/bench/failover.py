#!/usr/bin/env python3
"""Failover: from the loss of a machine (SIGKILL to its process 1 and its cable cut: only silence) to its services
started elsewhere; a process that dies; a planned move. Needs root.
"""
import argparse
import pathlib
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.demo_story import seconds  # noqa: E402
from lab.events import events  # noqa: E402

PARALLEL = 8  # operations at a time on one node


def formed(c, count, leads, tolerate):
    """All on one node, which leads or not: its name."""
    leader = c.form(c.config_of("", tolerate))
    node = leader if leads else next(n.name for n in c if n.name != leader)
    c[leader].order("apply", c.config_of(c.services(count, on=node), tolerate))
    c.quiet(count, on=node)
    if len(c.nodes) == 2:  # the second one is elected once it has the log
        c.wait("both vote",
               lambda: all((s := n.status()) and s["leader"] and len(s["cluster"]["voters"]) == 2 for n in c))
    return node


def loss(programs, count, leads, tolerate, nodes=3):
    """(seconds from the loss to the last start, of these after NodeLost was proposed, the stages)."""
    with measure.Bench(programs, names=[f"n{i + 1}" for i in range(nodes)]) as c:
        gone = formed(c, count, leads, tolerate)
        other = next(n for n in c if n.name != gone)
        killed, at = time.monotonic(), time.time()
        c[gone].machine.crash()
        last = c.started(count, since=killed, but=gone)
        lost = c.wait("it is in the history", lambda: events(other, "node_lost", node=gone))[0]
        stages = {f"{t.what}": t.at - killed for t in c.ear.after(killed) if t.resource == "-"}
        first = min(t.at for t in c.ear.after(killed) if t.what == "start")
        lost_after = seconds(lost["at"]) - at
        stages = {"lost": lost_after, **stages, "first start": first - killed, "last start": last - killed}
        return last - killed, last - killed - lost_after, stages


def process_death(programs):
    """(from the monitor that finds it to running again, the stages)."""
    with measure.Bench(programs) as c:
        node = formed(c, 1, False, "2s")
        c[node].order("apply", c.config_of(c.services(1, on=node, interval="1s")))
        c.quiet(1, on=node)
        since = time.monotonic()
        c[node].machine.path("/run/marker-r0").write_text("0\n")
        told = c.ear.wait("it is started again", lambda told: any(t.what == "start" for t in told), since)
        at = {t.what: t.at for t in told}
        return at["start"] - at["lost"], {"stop": at["stop"] - at["lost"], "start": at["start"] - at["lost"]}


def process_killed(programs):
    """From kill -9 to running again; the next monitor is an hour away."""
    with measure.Bench(programs) as c:
        c.form(c.config_of(f'[resource.db]\nagent = "ocf:troupe:service"\nmonitor = {{ interval = "1h" }}\n'
                           f'params = {{ log = "{c.run_log.path}", run = "/run" }}\n'))
        node, = c.wait("it runs", lambda: (c.holders() or {}).get("db"))
        pid = c[node].machine.path("/run/troupe-service-db").read_text().split()[0]
        killed = time.time()
        c[node].machine.kill_inside(pid)
        c.wait("it is started again", lambda: len(c.run_log.starts("db")) == 2)
        return float(c.run_log.lines()[-1][0]) - killed


def move(programs):
    with measure.Bench(programs) as c:
        node = formed(c, 1, False, "2s")
        since, at = time.monotonic(), time.time()
        c[node].order("standby", node)
        moved = c.started(1, since=since, but=node)
        order = events(c[node], "standby_on")[0]
        return moved - since - (seconds(order["at"]) - at), moved - since


def stages_of(runs):
    """Medians of each stage, in the order of their times."""
    names = {name for stages in runs for name in stages}
    medians = {n: measure.statistics.median([s[n] for s in runs if n in s]) for n in names}
    return ", ".join(f"{n} {medians[n]:.3f}" for n in sorted(medians, key=medians.get))


def main():
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench failover")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--tolerate", type=float, default=2.0, help="seconds")
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    parser.add_argument("--only", choices=("loss", "process", "move"))
    parser.add_argument("--nodes", type=int, choices=(2, 3), default=3, help="cluster size")
    o = parser.parse_args()
    tolerate = f"{round(o.tolerate * 1000)}ms"
    print(f"{measure.machine_line()}; tolerate {tolerate}; all times net of agents")
    for count in (1, 50) if o.only in (None, "loss") else ():
        agents = measure.bare(measure.fence_calls() + measure.start_calls(count), PARALLEL)
        for leads in (False, True):
            runs = [loss(o.bin, count, leads, tolerate, o.nodes) for _ in range(o.runs)]
            name = f"loss of the holder of {count}, {'which leads' if leads else 'another leads'}"
            measure.tell(name, [r[0] for r in runs], agents, o.tolerate + (0.3 if count == 1 else 1.0))
            measure.tell("  of which after NodeLost", [r[1] for r in runs], agents, 0.1 if count == 1 else None)
            print(f"  stages, gross: {stages_of([r[2] for r in runs])}", flush=True)
    again = measure.bare(measure.stop_calls(1) + measure.start_calls(1), 1)
    if o.only in (None, "process"):
        runs = [process_death(o.bin) for _ in range(o.runs)]
        measure.tell("a process dies: from its detection to running again", [r[0] for r in runs], again, 0.05)
        print(f"  stages, gross: {stages_of([r[1] for r in runs])}", flush=True)
        killed = [process_killed(o.bin) for _ in range(o.runs)]
        measure.tell("kill -9, at any monitor interval: until its next start, agents included", killed, 0, 0.2)
    if o.only in (None, "move"):
        runs = [move(o.bin) for _ in range(o.runs)]
        measure.tell("planned move, from the order's stamp", [r[0] for r in runs], again, 0.06)
        measure.tell("  the same from the start of the `troupe` command", [r[1] for r in runs], again, None)


main()
