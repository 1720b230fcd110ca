#!/usr/bin/env python3
"""PostgreSQL on three machines, under Troupe and under Debian's Patroni with etcd, both with default timers and
synchronous replication. Measures the longest pause of a client's writes at a power loss of the primary and at a
switchover, and the time from the old primary's boot until it streams. Needs root and the packages postgresql, patroni
and etcd-server.
"""
import argparse
import collections
import contextlib
import pathlib
import statistics
import sys
import time
from collections.abc import Callable
from typing import Any

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(SOURCE / "tools"), str(SOURCE / "tests")]
from lab import measure, waiting  # noqa: E402
from services import manager, patroni, postgres, postgresql, trial, writer  # noqa: E402

TARGETS = {"power loss": 4.0, "switchover": 1.0, "old primary streams": 5.0}  # seconds
Times = dict[str, list[float]]


def measure_runs(c: Any, service: postgresql.Postgresql, switch_over: Callable[[], Any], runs: int) -> Times:
    times: Times = collections.defaultdict(list)
    nodes = list(c)

    def await_writes() -> None:
        since = time.monotonic()
        trial.wait("the client writes", lambda: client.count(since) >= trial.ENOUGH)

    def pause_after(event: Callable[[], Any]) -> float:
        trial.wait("all replicas are ready", lambda: service.is_whole(nodes))
        await_writes()
        since = time.monotonic()
        event()
        await_writes()
        return client.longest_gap(since)

    def lose_power(node: Any) -> None:
        """With a change that no replica has, so that it needs a rewind."""
        node.cable.cut()
        service.write_alone(node)
        node.machine.crash()

    def streams(node: Any) -> bool:
        """A diverged server can connect for a moment."""
        recent = sorted(client.acknowledged())[-trial.ENOUGH // 2]
        return bool(service.ask(node, f"SELECT 1 FROM written WHERE number = {recent}"))

    with contextlib.ExitStack() as at_end:
        client = writer.Writer(service.write)
        at_end.callback(client.end)
        for _ in range(runs):
            trial.wait("all replicas are ready", lambda: service.is_whole(nodes))
            old, = (n for n in nodes if service.is_only_primary(n))
            times["power loss"].append(pause_after(lambda: lose_power(old)))
            booted = time.monotonic()
            old.machine.boot()
            waiting.wait_for("the old primary streams", lambda: streams(old), trial.LIMIT)
            times["old primary streams"].append(time.monotonic() - booted)
            times["switchover"].append(pause_after(switch_over))
        confirmed = client.acknowledged()
        trial.wait("each copy has all confirmed writes", lambda: not service.lost(nodes, confirmed))
    return times


def with_troupe(programs: pathlib.Path, scale: int, runs: int) -> Times:
    service = postgresql.Postgresql()
    service.scale = scale
    with trial.configured(service, manager.Troupe, programs) as c:
        return measure_runs(c, service, lambda: c["n1"].order("switchover", service.resource), runs)


def with_patroni(programs: pathlib.Path, scale: int, runs: int) -> Times:
    with patroni.running(programs, scale) as service:
        return measure_runs(service.c, service, service.switch_over, runs)


def cell(times: list[float]) -> str:
    return f"{statistics.median(times):6.2f} s ({min(times):.2f} to {max(times):.2f})"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench postgresql")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--scale", type=int, default=10, help="of pgbench's tables; 15 MB each")
    parser.add_argument("--bin", type=pathlib.Path, default=SOURCE / "build/bin")
    parser.add_argument("--alone", action="store_true", help="do not measure Patroni")
    o = parser.parse_args()
    if not o.alone and not patroni.is_installed():
        parser.error("install the packages patroni and etcd-server, or add --alone")
    print(f"{measure.machine_line()}; {postgres.BIN}; medians of {o.runs} runs", flush=True)
    own = with_troupe(o.bin, o.scale, o.runs)
    peer = {} if o.alone else with_patroni(o.bin, o.scale, o.runs)
    for name, target in TARGETS.items():
        median = statistics.median(own[name])
        compared = f"   Patroni {cell(peer[name])}: {statistics.median(peer[name]) / median:.1f} times" if peer else ""
        print(f"{name:22} Troupe {cell(own[name])}{compared}   target {target:g} s" + "   MISSED" * (median > target))
    return 0


sys.exit(main())
