#!/usr/bin/env python3
"""Pressure: three nodes on this computer under CPU overload and repeated memory exhaustion.
Prints the longest response time. The exit status is 1 if a node was lost or its daemon was killed. Needs root and a
memory cgroup, so that only what belongs to this bench is killed.
"""
import argparse
import os
import pathlib
import signal
import subprocess
import sys
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.events import events  # noqa: E402

PROCESSORS = os.cpu_count() or 1
ROOM = 64 << 20  # bytes that the eaters of memory fight for
SPIN = "while :; do :; done"
EAT = ("while :; do python3 -S -c 'import itertools\n"
       "with open(\"/proc/self/oom_score_adj\", \"w\") as f: f.write(\"1000\")\n"
       "all = [bytearray(1 << 20) for _ in itertools.count()]'; done")


class MemoryGroup:
    """A memory cgroup (v1 or v2) of this process and all that it starts."""

    def __init__(self) -> None:
        self.old = pathlib.Path("/sys/fs/cgroup/memory")
        v1 = self.old.exists()
        self.top = (self.old if v1 else pathlib.Path("/sys/fs/cgroup")) / f"troupe-pressure-{os.getpid()}"
        self.used, self.limit = (("memory.usage_in_bytes", "memory.limit_in_bytes") if v1 else
                                 ("memory.current", "memory.max"))
        self.top.mkdir()
        if not (self.top / self.limit).exists():
            self.top.rmdir()
            sys.exit("this computer has no memory cgroup that can be written")
        (self.top / "cgroup.procs").write_text(str(os.getpid()))

    def leave_room(self, size: int) -> None:
        (self.top / self.limit).write_text(str(int((self.top / self.used).read_text()) + size))

    def killed(self) -> int:
        """How often memory ran out."""
        for name in ("memory.oom_control", "memory.events"):
            if (self.top / name).exists():
                words = (self.top / name).read_text().split()
                return int(words[words.index("oom_kill") + 1])
        return 0

    def end(self) -> None:
        (self.top.parent / "cgroup.procs").write_text(str(os.getpid()))
        self.top.rmdir()


def press(seconds: int, cluster: measure.Bench, group: MemoryGroup, hogs: int) -> float:
    """The longest time that a node took for an answer."""
    slowest = 0.0
    group.leave_room(ROOM)
    others = [subprocess.Popen(["sh", "-c", what], start_new_session=True, stderr=subprocess.DEVNULL)
              for what in [SPIN] * hogs + [EAT] * PROCESSORS]
    try:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            for n in cluster:
                began = time.monotonic()
                n.troupe("actors")  # may itself be killed
                slowest = max(slowest, time.monotonic() - began)
    finally:
        for p in others:
            os.killpg(p.pid, signal.SIGKILL)
            p.wait()
    return slowest


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench pressure")
    parser.add_argument("--seconds", type=int, default=30)
    parser.add_argument("--hogs", type=int, default=8, help="busy processes per CPU")
    parser.add_argument("--tolerate", default="2s")
    parser.add_argument("--resources", type=int, default=20)
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(f"{measure.machine_line()}; {o.resources} resources, monitored every second; tolerate {o.tolerate}")
    group = MemoryGroup()
    try:
        with measure.Bench(o.bin) as c:
            c.form(c.config_of(c.services(o.resources, interval="1s"), o.tolerate))
            c.quiet(o.resources)
            sessions = {n.name: n.status()["session"] for n in c}
            slowest = press(o.seconds, c, group, o.hogs * PROCESSORS)
            print(f"memory ran out {group.killed()} times; the slowest answer took {slowest:.2f} s")
            now = {n.name: (s := n.status()) and s["session"] for n in c}
            lost = [e for n in c for e in events(n, "node_lost", applied=None)]
            print("nobody was lost" if now == sessions and not lost else f"sessions {sessions} -> {now}, {lost[:3]}")
            return 0 if now == sessions and not lost else 1
    finally:
        group.end()


sys.exit(main())
