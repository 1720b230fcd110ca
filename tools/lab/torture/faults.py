"""The faults. Each method injects one, and returns its description and the function that ends it."""
import contextlib
import signal
import subprocess
from collections.abc import Callable

from ..cluster import Node
from .links import Links
from .world import CLOCK_SKEW, CLONES, PLAIN, SICK, World, if_on, service_pid, tell

Ending = Callable[[], object]
Fault = tuple[str, Ending]
SKEWS = (-40_000_000, -7200, -90, -5, 5, 90, 7200, 40_000_000)  # seconds
AGENT_DELAYS = (0, 1, 3, 25)  # seconds; the last exceeds all timeouts
FENCE_DELAYS = (2, 8, 25)     # the same


def nothing() -> None:
    pass


def create(node: Node, path: str, text: str) -> Ending:
    """A file in the node's /run."""
    if_on(node, lambda: node.machine.path(path).write_text(text))
    return lambda: if_on(node, lambda: node.machine.path(path).unlink(missing_ok=True))


class Faults:
    def __init__(self, world: World) -> None:
        self.world, self.draw, self.links = world, world.draw, Links(world.cluster)
        self.kinds: dict[str, Callable[[Node], Fault]] = {kind.__name__.replace("_", "-"): kind for kind in (
            self.power_loss, self.daemon_paused, self.daemon_killed, self.daemon_stopped, self.clock_skew,
            self.cable_cut, self.one_way_link, self.tcp_blocked, self.udp_blocked, self.packet_loss,
            self.mtu_black_hole, self.disk_stalled, self.disk_full, self.agent_fault, self.service_killed,
            self.check_failing, self.fence_device_dead, self.fence_device_slow)}
        self.open: dict[str, Fault] = {}

    def inject(self, kind: str) -> str:
        """One fault of each kind is open at a time. Disk faults share that limit: a frozen disk cannot be filled."""
        slot = "disk" if kind.startswith("disk-") else kind
        ended = self.end(slot) + "; " if slot in self.open else ""
        self.open[slot] = self.kinds[kind](self.world.some_node())
        return ended + self.open[slot][0]

    def end(self, slot: str) -> str:
        description, ending = self.open.pop(slot)
        ending()
        return f"ended: {description}"

    def end_all(self) -> None:
        for slot in sorted(self.open):
            self.end(slot)

    def power_loss(self, node: Node) -> Fault:
        def boot() -> None:
            with node.machine.lock:
                if not node.machine.on():
                    node.machine.boot()
        node.machine.crash()
        return f"{node.name} loses power", boot

    def daemon_paused(self, node: Node) -> Fault:
        tell(node, int(signal.SIGSTOP))
        return f"the daemon of {node.name} is paused", lambda: tell(node, int(signal.SIGCONT))

    def daemon_killed(self, node: Node) -> Fault:
        tell(node, int(signal.SIGKILL))
        return f"the daemon of {node.name} is killed", lambda: tell(node, "start")

    def daemon_stopped(self, node: Node) -> Fault:
        tell(node, int(signal.SIGTERM))
        return f"the daemon of {node.name} gets SIGTERM", lambda: tell(node, "start")

    def clock_skew(self, node: Node) -> Fault:
        def set_skew(seconds: int) -> None:  # by a rename, because the daemon reads the file all the time
            (node.folder / "new-skew").write_text(f"{seconds:+}\n")
            (node.folder / "new-skew").replace(node.folder / CLOCK_SKEW)
        set_skew(skew := self.draw.choice(SKEWS))
        return f"the clock of {node.name} is off by {skew} s", lambda: set_skew(0)

    def cable_cut(self, node: Node) -> Fault:
        if_on(node, node.cable.cut)
        return f"the cable of {node.name} is cut", lambda: if_on(node, node.cable.mend)

    def filtered(self, kind: str, node: Node, match: str, both_ways: bool = True) -> Fault:
        """Drops packets between the node and one peer, or all of them."""
        peer = self.draw.choice([None, *(other for other in self.world.nodes if other is not node)])
        ports = (f'"{node.cable.end}"', f'"{peer.cable.end}"' if peer else '"m*"')
        ways = [("from", f"iifname {ports[0]} oifname {ports[1]}"), ("to", f"iifname {ports[1]} oifname {ports[0]}")]
        chosen = ways if both_ways else [self.draw.choice(ways)]
        self.links.drop(kind, *(f"{way} {match}" for _, way in chosen))
        return (f"{kind} {' and '.join(word for word, _ in chosen)} {node.name}, "
                f"with {peer.name if peer else 'all peers'} ({match})", lambda: self.links.drop(kind))

    def one_way_link(self, node: Node) -> Fault:
        return self.filtered("no packets", node, "ether type ip", both_ways=False)

    def tcp_blocked(self, node: Node) -> Fault:
        return self.filtered("no TCP", node, "ip protocol tcp")

    def udp_blocked(self, node: Node) -> Fault:
        return self.filtered("no UDP", node, "ip protocol udp")

    def packet_loss(self, node: Node) -> Fault:
        return self.filtered("packet loss", node, f"numgen random mod 100 < {self.draw.choice((5, 20, 60))}")

    def mtu_black_hole(self, node: Node) -> Fault:
        return self.filtered("no large packets", node, f"ip length > {self.draw.choice((576, 1400))}")

    def disk_stalled(self, node: Node) -> Fault:
        disk = self.world.disks[node.name]
        disk.freeze()
        return f"the data disk of {node.name} stalls", disk.thaw

    def disk_full(self, node: Node) -> Fault:
        disk = self.world.disks[node.name]
        disk.fill()
        return f"the data disk of {node.name} is full", disk.free

    def agent_fault(self, node: Node) -> Fault:
        action = self.draw.choice(("start", "stop", "monitor", "promote", "demote"))
        # "Not running" from the monitor of a running service would be a lie that no cluster can detect.
        code = self.draw.choice(("", *range(1, 7 if action == "monitor" else 8)))
        seconds = self.draw.choice(AGENT_DELAYS)
        return (f"{action} on {node.name} takes {seconds} s longer" + (f" and exits with {code}" if code else ""),
                create(node, f"/run/moody.{action}", f"{seconds} {code}\n"))

    def service_killed(self, node: Node) -> Fault:
        name = self.draw.choice((*PLAIN, *CLONES))
        for each in (node, *self.world.nodes):
            if pid := service_pid(each, name):
                with contextlib.suppress(subprocess.CalledProcessError):  # it has just stopped
                    if_on(each, lambda: each.machine.kill_inside(pid))
                return f"{name} on {each.name} is killed", nothing
        return f"{name} would be killed, but does not run", nothing

    def check_failing(self, node: Node) -> Fault:
        holders = sorted(self.world.real_places().get("site", {}))
        node = self.world.cluster[holders[0]] if holders else node
        return f"the health check of site fails on {node.name}", create(node, SICK, "")

    def fence_device_dead(self, node: Node) -> Fault:
        broken = self.world.cluster.power.broken
        broken.add(node.name)
        return f"the fence device fails for {node.name}", lambda: broken.discard(node.name)

    def fence_device_slow(self, node: Node) -> Fault:
        delays = self.world.cluster.power.delays
        delays[node.name] = self.draw.choice(FENCE_DELAYS)
        return f"the fence device takes {delays[node.name]} s for {node.name}", lambda: delays.pop(node.name)
