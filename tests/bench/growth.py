#!/usr/bin/env python3
"""Growth: what common work costs the leader of three nodes as the number of resources grows, and the disk writes of an
idle cluster. Each 20 resources are a clone, four groups of four that depend on it, and three single resources.
Times are CPU times of the daemon without its agents. Needs root and a C compiler.

Each node searches for stray instances on a timer, with one agent call for each resource that it does not run. That work
has its own row. The other rows are measured between two searches, and are marked if a search overlaps them."""
import argparse
import contextlib
import mmap
import pathlib
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from typing import NamedTuple

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.cluster import Node, toml  # noqa: E402

PARTS = SOURCE / "tests/bench/growth_parts"
BLOCK = 20  # resources
PATIENCE = 600  # seconds
READINGS = struct.Struct("4q")  # see meter.c
IDLE_SHARE = 0.03  # of a processor; a daemon that uses less has finished its work
DAY = 24 * 3600
MIB = 2**20
BASE_SIZE, TARGET_SIZE = 500, 5000
MAX_GROWTH = 13  # from BASE_SIZE to TARGET_SIZE
MAX_IDLE_SYNCS = 10_000  # a day
REPEATS = 3  # of a change and the `status` after it; the table has the median
EARLY_SEARCHES = 110  # seconds; a new daemon searches after 5, 25 and 105 s, and then after 425 s
EARLY_SYNCS = 25  # seconds until an idle leader has reached its longest pause
ROWS: dict[str, tuple[str, str, float | None]] = {  # name: (label, unit, target with TARGET_SIZE resources)
    "apply": ("`apply` until all run, CPU", "s", 12),
    "failover": ("failover of a node, CPU", "s", 2),
    "change": ("change one key, CPU", "s", 0.1),
    "status": ("`status`, CPU", "s", 0.2),
    "quorum": ("`crm_node -q`, CPU", "ms", 2),
    "search": ("search for stray instances, CPU", "s", None),
    "turn": ("longest turn of the event loop during a change", "ms", 50),
    "memory": ("memory (RSS)", "MiB", 120),
}


def compile_parts(folder: pathlib.Path) -> None:
    (folder / "bench").mkdir()
    subprocess.run(["cc", "-O2", "-static", PARTS / "agent.c", "-o", folder / "bench/compiled"], check=True)
    subprocess.run(["cc", "-O2", "-shared", "-fPIC", PARTS / "meter.c", "-o", folder / "meter.so"], check=True)


class Figure(NamedTuple):
    value: float
    searched: bool = False  # it includes a part of a search for stray instances that the step did not ask for


class Daemon:
    """The counters of one node's daemon."""

    def __init__(self, node: Node) -> None:
        self.node = node
        first = node.machine.first
        children = [pathlib.Path("/proc", pid) for pid in
                    pathlib.Path(f"/proc/{first}/task/{first}/children").read_text().split()]
        self.proc = next(child for child in children if (child / "comm").read_text() == "trouped\n")
        with open(node.folder / "meter", "r+b") as file:
            self.readings = mmap.mmap(file.fileno(), READINGS.size)

    def cpu(self) -> float:
        # The id that clock_getcpuclockid(3) returns. /proc/PID/stat counts only in steps of 10 ms.
        return time.clock_gettime(~int(self.proc.name) << 3 | 2)

    def memory(self) -> int:
        return 1024 * int((self.proc / "status").read_text().partition("VmRSS:")[2].split()[0])

    def writes(self) -> tuple[int, int]:
        _, syncs, written, _ = READINGS.unpack(self.readings)
        return syncs, written

    def searches(self) -> int:
        return int(READINGS.unpack(self.readings)[3])

    def take_longest_turn(self) -> float:
        seconds = int(READINGS.unpack(self.readings)[0]) / 1e9
        struct.pack_into("q", self.readings, 0, 0)
        return seconds

    def is_idle(self) -> bool:
        before, seconds = self.cpu(), 0.5
        time.sleep(seconds)
        return self.cpu() - before < IDLE_SHARE * seconds

    def cost(self, work: Callable[[], object]) -> Figure:
        before, searches = self.cpu(), self.searches()
        work()
        return Figure(self.cpu() - before, self.searches() != searches)


class Estate(measure.Bench):
    poll_interval = 0.2

    def __init__(self, programs: str, parts: pathlib.Path, tolerate: str) -> None:
        def launcher(folder: pathlib.Path) -> list[str]:
            # With real-time priority, one busy daemon would keep the others from the shared processors.
            return ["/usr/bin/env", "setpriv", "--bounding-set", "-sys_nice",
                    "env", f"LD_PRELOAD={parts}/meter.so", f"TROUPE_BENCH_METER={folder}/meter"]
        super().__init__(programs, launcher=launcher)
        self.tolerate = tolerate
        self.resource_agents.append(parts)
        for n in self:
            n.write_config()
            (n.folder / "meter").write_bytes(bytes(READINGS.size))

    def begin(self) -> Daemon:
        """Forms an empty cluster, and returns its leader."""
        self.form(self.config_of("", "3s"))
        self["n1"].order("set", "cluster.tolerate", self.tolerate)  # a long one would delay the first election
        leader = Daemon(self[self.leader()])
        self.wait("the leader is idle", leader.is_idle)
        return leader

    def block(self, number: int) -> str:
        clone, *rest = names = [f"r{number * BLOCK + i:05}" for i in range(BLOCK)]
        text = ""
        for name in names:
            text += (f'[resource.{name}]\nagent = "ocf:bench:compiled"\nparams = {{ told = {toml(self.ear.path)} }}\n'
                     'monitor = { interval = "1h" }\n')
            text += "clone = { interleave = true }\n" if name == clone else ""
        for i in range(4):
            group, node = f"g{number * 4 + i:05}", list(self.nodes)[(number * 4 + i) % len(self.nodes)]
            text += (f"[group.{group}]\nmembers = {toml(rest[4 * i:4 * i + 4])}\n"
                     f'[[order]]\nfirst = "{clone}"\nthen = "{group}"\n'
                     f'[[colocation]]\nresource = "{group}"\nwith = "{clone}"\n'
                     f'[[location]]\nresource = "{group}"\nnode = "{node}"\nscore = 100\n')
        return text + f'[[colocation]]\nresource = "{rest[-3]}"\nwith = "{rest[-2]}"\nscore = -100\n'

    def until_running(self, leader: Daemon, size: int, lost: str = "") -> None:
        nodes = set(self.nodes) - {lost}
        instances = size // BLOCK * (BLOCK - 1 + len(nodes))

        def all_run() -> bool:
            last = {(t.resource, t.node): t.what for t in list(self.ear.told) if t.node in nodes}
            return list(last.values()).count("start") == instances and leader.is_idle()
        self.wait(f"{instances} instances run", all_run, PATIENCE)

    def ask_quorum(self, node: Node) -> None:
        subprocess.run(["crm_node", "-q"], executable=self.bin / "troupe-agent-commands",
                       check=True, capture_output=True,
                       env={"TROUPE_CONTROL": str(node.control), "OCF_RESKEY_CRM_meta_on_node": node.name})


def costs(c: Estate, size: int) -> dict[str, Figure]:
    """One value for each of ROWS."""
    leader = c.begin()
    node = leader.node
    path = c.config_of("".join(c.block(i) for i in range(size // BLOCK)), c.tolerate)
    other = next(n for n in c if n is not node)

    def apply() -> None:
        node.order("apply", path, "--wait", PATIENCE)
        c.until_running(leader, size)

    def change(priority: int) -> dict[str, Figure]:
        def set_key() -> None:
            node.order("set", f"resource.r{BLOCK - 1:05}.priority", priority, "--wait", PATIENCE)
            c.wait("the leader is idle", leader.is_idle)
        leader.take_longest_turn()
        cost = leader.cost(set_key)
        turn = Figure(1000 * leader.take_longest_turn(), cost.searched)
        return {"change": cost, "turn": turn, "status": leader.cost(lambda: node.troupe("status"))}

    def search() -> None:
        node.order("cleanup", "--wait", PATIENCE)
        c.wait("the search has ended", lambda: not leader.cost(lambda: time.sleep(2)).searched, PATIENCE)

    def fail_over() -> None:
        other.machine.crash()
        c.until_running(leader, size, other.name)

    time.sleep(EARLY_SEARCHES)
    found = {"apply": leader.cost(apply)}
    changes = [change(i + 1) for i in range(REPEATS)]
    found |= {name: sorted(each[name] for each in changes)[REPEATS // 2] for name in changes[0]}
    asked = [leader.cost(lambda: c.ask_quorum(node)) for _ in range(5)]
    found["quorum"] = Figure(1000 * statistics.mean(f.value for f in asked), any(f.searched for f in asked))
    found["memory"] = Figure(leader.memory() / MIB)
    found["failover"] = leader.cost(fail_over)
    searched = leader.cost(search)
    assert searched.searched, "the meter has not seen the search"
    found["search"] = Figure(searched.value)
    assert c.leader() == node.name, "the leader has changed, so the figures are wrong: repeat on an idle machine"
    return found


def growth_cell(columns: dict[int, dict[str, Figure]], name: str) -> str:
    if BASE_SIZE not in columns or TARGET_SIZE not in columns:
        return "-"
    growth = columns[TARGET_SIZE][name].value / columns[BASE_SIZE][name].value
    return f"{growth:.1f} x{' MISSED' if growth > MAX_GROWTH else ''}"


def print_table(columns: dict[int, dict[str, Figure]]) -> None:
    sizes = "".join(f"{size:>8,}     " for size in columns)
    print(f"{'The leader, by number of resources':<48}{sizes}  {'growth':<15}target with {TARGET_SIZE:,}")
    for name, (label, unit, target) in ROWS.items():
        figures = {size: found[name] for size, found in columns.items()}
        digits = 2 if unit == "s" else 1
        cells = "".join(f"{f.value:8.{digits}f} {unit + '*' * f.searched:<4}" for f in figures.values())
        missed = target is not None and any(f.value > target for size, f in figures.items() if size <= TARGET_SIZE)
        verdict = "none" if target is None else f"{target:g} {unit}{' MISSED' if missed else ''}"
        print(f"{label:<48}{cells}  {growth_cell(columns, name):<15}{verdict}")
    print(f"Growth is from {BASE_SIZE:,} to {TARGET_SIZE:,} resources, and its target is {MAX_GROWTH} x.", flush=True)
    if any(f.searched for found in columns.values() for f in found.values()):
        print("* includes a part of a periodic search for stray instances: repeat on an idle machine", flush=True)


def print_idle_writes(c: Estate, seconds: int) -> None:
    leader = c.begin()
    leader.node.order("apply", c.config_of(c.block(0), c.tolerate))
    c.until_running(leader, BLOCK)
    daemons = [Daemon(n) for n in c]
    time.sleep(EARLY_SYNCS)
    before = [d.writes() for d in daemons]
    time.sleep(seconds)
    print(f"Idle disk writes a day, from {seconds} s with tolerate = {c.tolerate}, without the file system's overhead")
    for d, first in zip(daemons, before):
        name = d.node.name + (" (leader)" if d.node is leader.node else "")
        syncs, written = ((now - then) * DAY / seconds for now, then in zip(d.writes(), first))
        verdict = f"target {MAX_IDLE_SYNCS:,} syncs{' MISSED' if syncs > MAX_IDLE_SYNCS else ''}"
        print(f"{name:<14}{syncs:10,.0f} syncs{written / MIB:8,.0f} MiB   {verdict}")


def size_of(text: str) -> int:
    if not text.isdigit() or int(text) == 0 or int(text) % BLOCK != 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive multiple of {BLOCK}")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench growth")
    parser.add_argument("--sizes", type=size_of, nargs="+", default=[BASE_SIZE, TARGET_SIZE], help="resource counts")
    parser.add_argument("--idle-seconds", type=int, default=120, help="how long to count idle writes; 0 skips that")
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(measure.machine_line(), flush=True)
    with contextlib.ExitStack() as stack:
        parts = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="troupe-growth-")))
        compile_parts(parts)
        columns = {}
        for size in o.sizes:
            with Estate(o.bin, parts, "10s") as c:
                columns[size] = costs(c, size)
        print_table(columns)
        if o.idle_seconds > 0:
            print_idle_writes(stack.enter_context(Estate(o.bin, parts, "3s")), o.idle_seconds)


main()
