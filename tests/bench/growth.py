#!/usr/bin/env python3
"""Growth: what common work costs the leader of three nodes as the number of resources grows, and the disk writes of an
idle cluster. Each 20 resources are a clone, four groups of four that depend on it, and three single resources.
Times are CPU times of the daemon without its agents. Needs root and a C compiler."""
import argparse
import contextlib
import mmap
import pathlib
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import measure  # noqa: E402
from lab.cluster import Node, toml  # noqa: E402

PARTS = SOURCE / "tests/bench/growth_parts"
BLOCK = 20  # resources
PATIENCE = 600  # seconds
READINGS = struct.Struct("3q")  # see meter.c
IDLE_SHARE = 0.03  # of a processor; a daemon that uses less has finished its work
DAY = 24 * 3600
MIB = 2**20
TARGET_SIZE = 5000
ROWS = {  # name: (label, unit, target with TARGET_SIZE resources)
    "apply": ("`apply` until all run, CPU", "s", 12),
    "failover": ("failover of a node, CPU", "s", 2),
    "change": ("change one key, CPU", "s", 0.1),
    "status": ("`status`, CPU", "s", 0.2),
    "quorum": ("`crm_node -q`, CPU", "ms", 2),
    "turn": ("longest turn of the event loop during a change", "ms", 50),
    "memory": ("memory (RSS)", "MiB", 120),
}


def compile_parts(folder: pathlib.Path) -> None:
    (folder / "bench").mkdir()
    subprocess.run(["cc", "-O2", "-static", PARTS / "agent.c", "-o", folder / "bench/compiled"], check=True)
    subprocess.run(["cc", "-O2", "-shared", "-fPIC", PARTS / "meter.c", "-o", folder / "meter.so"], check=True)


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
        _, syncs, written = READINGS.unpack(self.readings)
        return syncs, written

    def take_longest_turn(self) -> float:
        seconds = int(READINGS.unpack(self.readings)[0]) / 1e9
        struct.pack_into("q", self.readings, 0, 0)
        return seconds

    def is_idle(self) -> bool:
        before, seconds = self.cpu(), 0.5
        time.sleep(seconds)
        return self.cpu() - before < IDLE_SHARE * seconds

    def cost(self, work: Callable[[], object]) -> float:
        before = self.cpu()
        work()
        return self.cpu() - before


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


def costs(c: Estate, size: int) -> dict[str, float]:
    """One value for each of ROWS."""
    leader = c.begin()
    node = leader.node
    path = c.config_of("".join(c.block(i) for i in range(size // BLOCK)), c.tolerate)
    other = next(n for n in c if n is not node)

    def apply() -> None:
        node.order("apply", path, "--wait", PATIENCE)
        c.until_running(leader, size)

    def change() -> None:
        node.order("set", f"resource.r{BLOCK - 1:05}.priority", 1, "--wait", PATIENCE)
        c.wait("the leader is idle", leader.is_idle)

    def fail_over() -> None:
        other.machine.crash()
        c.until_running(leader, size, other.name)

    found = {"apply": leader.cost(apply)}
    leader.take_longest_turn()
    found["change"] = leader.cost(change)
    found["turn"] = 1000 * leader.take_longest_turn()
    found["status"] = leader.cost(lambda: node.troupe("status"))
    found["quorum"] = 1000 * sum(leader.cost(lambda: c.ask_quorum(node)) for _ in range(5)) / 5
    found["memory"] = leader.memory() / MIB
    found["failover"] = leader.cost(fail_over)
    assert c.leader() == node.name, "the leader has changed, so the figures are wrong: repeat on an idle machine"
    return found


def print_table(columns: dict[int, dict[str, float]]) -> None:
    sizes = "".join(f"{size:>12,}" for size in columns)
    print(f"{'The leader, by number of resources':<48}{sizes}   target with {TARGET_SIZE:,}")
    for name, (label, unit, target) in ROWS.items():
        cells = "".join(f"{found[name]:8.{2 if unit == 's' else 1}f} {unit:<3}" for found in columns.values())
        missed = any(found[name] > target for size, found in columns.items() if size <= TARGET_SIZE)
        print(f"{label:<48}{cells}   {target:g} {unit}{'   MISSED' if missed else ''}", flush=True)


def print_idle_writes(c: Estate, seconds: int) -> None:
    leader = c.begin()
    leader.node.order("apply", c.config_of(c.block(0), c.tolerate))
    c.until_running(leader, BLOCK)
    daemons = [Daemon(n) for n in c]
    before = [d.writes() for d in daemons]
    time.sleep(seconds)
    print(f"Idle disk writes a day, from {seconds} s with tolerate = {c.tolerate}, without the file system's overhead")
    for d, first in zip(daemons, before):
        name = d.node.name + (" (leader)" if d.node is leader.node else "")
        syncs, written = ((now - then) * DAY / seconds for now, then in zip(d.writes(), first))
        print(f"{name:<14}{syncs:10,.0f} syncs{written / MIB:8,.0f} MiB")


def size_of(text: str) -> int:
    if not text.isdigit() or int(text) == 0 or int(text) % BLOCK != 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive multiple of {BLOCK}")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench growth")
    parser.add_argument("--sizes", type=size_of, nargs="+", default=[100, 1000, TARGET_SIZE], help="resource counts")
    parser.add_argument("--idle-seconds", type=int, default=30, help="how long to count idle disk writes; 0 skips that")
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
