"""The cluster under test: its configuration, and what really runs on its machines."""
import contextlib
import pathlib
import random
import time
from collections.abc import Callable

from ..cluster import Cluster, Node, toml
from ..data_disk import DataDisk
from .judges import Places, places_in

PLAIN = ("db", "address", "site")
CLONES = ("cache", "store")  # store is promotable
GROUP = "front"              # address and site
AGENT = "ocf:troupe-lab:moody"
AGENTS = pathlib.Path(__file__).resolve().parents[1] / "resource.d"
FAKETIME = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1"
CLOCK_SKEW = "clock-skew"  # a file in each node's directory, in seconds
SICK = "/run/sick"         # the health check of site fails on a node with this file


def launcher(directory: pathlib.Path) -> list[str]:
    """The daemon's wall clock follows a file. Its TCP segments stay separate, so the packet filter sees their size."""
    directory.mkdir(exist_ok=True)
    (directory / CLOCK_SKEW).write_text("+0\n")
    return ["/bin/sh", "-c", 'ip link set eth0 gso_max_segs 1; exec env "$@"', "sh", f"LD_PRELOAD={FAKETIME}",
            f"FAKETIME_TIMESTAMP_FILE={directory / CLOCK_SKEW}", "FAKETIME_NO_CACHE=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1"]


def resources(log: pathlib.Path, home: str) -> str:
    special = {"cache": "clone = {}\n", "store": "promotable = {}\n",
               "site": f'check.command = ["/usr/bin/test", "!", "-e", "{SICK}"]\n'}
    text = "".join(
        f'[resource.{name}]\nagent = "{AGENT}"\nparams = {{ log = {toml(log)}, run = "/run" }}\n'
        'failure-timeout = "20s"\nstart.timeout = "15s"\nstop.timeout = "15s"\n'
        'monitor = { interval = "2s", timeout = "10s" }\n' + special.get(name, "") for name in (*PLAIN, *CLONES))
    return (f'{text}[group.{GROUP}]\nmembers = ["address", "site"]\n[[order]]\nfirst = "db"\nthen = "{GROUP}"\n'
            f'[[location]]\nresource = "db"\nnode = "{home}"\nscore = 100\n')


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {text}", flush=True)


def if_on(node: Node, action: Callable[[], object]) -> None:
    """The cluster may fence the node at any time."""
    with node.machine.lock:
        if node.machine.on():
            action()


def tell(node: Node, word: object) -> None:
    """Sends `start` or a signal's number to process 1, which ignores what does not apply to the daemon's state."""
    if_on(node, lambda: node.machine.tell(str(word)))


def service_pid(node: Node, resource: str) -> int | None:
    """The live process of a service, as its machine numbers it."""
    with contextlib.suppress(OSError, ValueError):
        pid, started = node.machine.path(f"/run/troupe-service-{resource}").read_text().split()
        fields = node.machine.path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()
        if fields[0] != "Z" and fields[19] == started:
            return int(pid)
    return None


class World:
    def __init__(self, cluster: Cluster, draw: random.Random, tolerate: str) -> None:
        self.cluster, self.draw = cluster, draw
        self.nodes: list[Node] = list(cluster)
        self.disks = {node.name: DataDisk(node) for node in self.nodes}
        self.configurations = [
            cluster.config(resources(cluster.run_log.path, node.name), file=f"{node.name}.toml", tolerate=tolerate,
                           restart_grace="5s", late_margin="2s") for node in self.nodes]

    def some_node(self) -> Node:
        return self.draw.choice(self.nodes)

    def log(self) -> list[list[str]]:
        return list(self.cluster.run_log.lines())

    def real_places(self) -> Places:
        """The agents' log, without the processes that have died since their last monitor."""
        alive = {name: {node: role for node, role in nodes.items() if service_pid(self.cluster[node], name)}
                 for name, nodes in places_in(self.log()).items()}
        return {name: nodes for name, nodes in alive.items() if nodes}
