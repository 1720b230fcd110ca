"""For benchmarks: clusters whose daemons are metered, with an agent that costs next to nothing."""
import contextlib
import mmap
import pathlib
import resource
import struct
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from . import measure
from .cluster import Node, toml

PARTS = measure.BENCH / "growth_parts"
BLOCK = 20  # resources
PATIENCE = 600  # seconds
READINGS = struct.Struct("4q")  # see meter.c
IDLE_SHARE = 0.03  # of a processor; a daemon that uses less has finished its work


@contextlib.contextmanager
def compiled_parts() -> Iterator[pathlib.Path]:
    with tempfile.TemporaryDirectory(prefix="troupe-bench-") as name:
        folder = pathlib.Path(name)
        (folder / "bench").mkdir()
        subprocess.run(["cc", "-O2", "-static", PARTS / "agent.c", "-o", folder / "bench/compiled"], check=True)
        subprocess.run(["cc", "-O2", "-shared", "-fPIC", PARTS / "meter.c", "-o", folder / "meter.so"], check=True)
        subprocess.run(["cc", "-O2", PARTS / "spawn.c", "-o", folder / "spawn"], check=True)
        yield folder


def children_cpu() -> float:
    """Of the programs that this process has run and waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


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

    def cpu_with_agents(self) -> float:
        assert self.node.machine.cgroup, "the benchmark needs cgroup v2"
        stat = self.node.machine.cgroup / "cpu.stat"
        return self.cpu() + int(stat.read_text().split()[1]) / 1e6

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
        before, seconds = self.cpu(), 0.3
        time.sleep(seconds)
        return self.cpu() - before < IDLE_SHARE * seconds

    def cost(self, work: Callable[[], object]) -> Figure:
        before, searches = self.cpu(), self.searches()
        work()
        return Figure(self.cpu() - before, self.searches() != searches)

    def command_cost(self, *words: object) -> Figure:
        """Of the client, and of the daemon until it is idle again."""
        def run() -> None:
            self.node.order(*words)
            self.node.cluster.wait("the daemon is idle", self.is_idle, PATIENCE)
        before = children_cpu()
        daemon = self.cost(run)
        return Figure(daemon.value + children_cpu() - before, daemon.searched)


class Estate(measure.Bench):
    poll_interval = 0.2

    def __init__(self, programs: str, parts: pathlib.Path, tolerate: str,
                 names: Sequence[str] = ("n1", "n2", "n3")) -> None:
        def launcher(folder: pathlib.Path) -> list[str]:
            # With real-time priority, one busy daemon would keep the others from the shared processors.
            return ["/usr/bin/env", "setpriv", "--bounding-set", "-sys_nice",
                    "env", f"LD_PRELOAD={parts}/meter.so", f"TROUPE_BENCH_METER={folder}/meter"]
        super().__init__(programs, launcher=launcher, names=names)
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
