#!/usr/bin/env python3
"""What a small cluster costs, each figure beside its peer or its floor from the same run.

Needs root, a C compiler, and the packages keepalived, haproxy, curl, nftables and resource-agents.
CPU times include child processes.
"""
import argparse
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Sequence

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tools"))
from lab import address_contenders, keepalived, machine, measure  # noqa: E402
from lab.cluster import Node, toml  # noqa: E402
from lab.fenced_clusters import wait_for_voters  # noqa: E402
from lab.metered import Daemon, Estate, children_cpu, compiled_parts  # noqa: E402
from lab.network import Switch  # noqa: E402

URL = "http://127.0.0.1/"
ANNOUNCEMENTS = 6  # seconds for which both programs repeat their gratuitous ARP
EARLY_SYNCS = 25  # seconds until an idle leader has reached its longest pause
MONITORS = 20  # a second
REAL_AGENTS = {"Dummy": {}, "Stateful": {}, "pgsql": {}, "IPaddr2": {"ip": f"{Switch.PREFIX}99"},
               "symlink": {"link": "/run/a", "target": "/run/b"},
               "Filesystem": {"device": "tmpfs", "directory": "/run/b", "fstype": "tmpfs"}}


def compare(label: str, own: float, unit: str, other: float, name: str, target: float | None) -> None:
    verdict = "" if target is None else f"   target {target:g} x{'   MISSED' * (own / other > target)}"
    print(f"{label:<44}{own:7.3g} {unit:<6}{other:7.3g} {name:<32}{own / other:5.1f} x{verdict}", flush=True)


def rates(meters: Sequence[Callable[[], float]], seconds: int) -> list[float]:
    """The growth of each meter in a minute."""
    before = [read() for read in meters]
    time.sleep(seconds)
    return [(read() - first) * 60 / seconds for read, first in zip(meters, before)]


class Peer:
    """Keepalived on all machines, beside Troupe, with addresses of another network. A cgroup counts its CPU time."""

    def __init__(self, c: Estate, master: Node, addresses: int, check: str) -> None:
        self.services = [keepalived.Keepalived(n, self.configuration(n is master, addresses, check)) for n in c]
        self.cgroups = {n.name: c.cgroup / f"keepalived-{n.name}" for n in c}
        for each in self.services:
            cgroup = self.cgroups[each.node.name]
            cgroup.mkdir(exist_ok=True)
            c.undo.callback(machine.remove_cgroup, cgroup)
            each.start(cgroup)
        log = next(each.log for each in self.services if each.node is master)
        c.wait("Keepalived has its addresses", lambda: log.read_text().count("Entering MASTER") >= addresses)
        time.sleep(ANNOUNCEMENTS)

    @staticmethod
    def configuration(is_master: bool, addresses: int, check: str) -> str:
        lines = ["global_defs {", "script_user root", "}"]
        lines += ["vrrp_script proxy {", f'script "{check}"', "}"] if check else []
        for i in range(addresses):
            lines += [f"vrrp_instance vip{i} {{", "interface eth0", f"virtual_router_id {i + 1}",
                      f"priority {200 if is_master else 100}", "virtual_ipaddress {", f"10.99.0.{i + 1}/16", "}",
                      *(["track_script {", "proxy", "}"] if check else []), "}"]
        return "\n".join(lines) + "\n"

    def meter(self, node: Node) -> Callable[[], float]:
        return lambda: int((self.cgroups[node.name] / "cpu.stat").read_text().split()[1]) / 1e6

    def stop(self) -> None:
        for each in self.services:
            each.stop()


def serve_addresses(c: Estate, holder: Node, count: int, track: str = "") -> None:
    text = "".join(f'[resource.vip{i}]\nagent = "troupe:address"\n{track}'
                   f'params = {{ ip = "10.98.{i // 200}.{i % 200 + 1}/16", interface = "eth0" }}\n'
                   f'[[location]]\nresource = "vip{i}"\nnode = "{holder.name}"\nscore = 100\n' for i in range(count))
    holder.order("apply", c.config(text, fencing=""))
    c.quiet(count, on=holder.name)


def addresses(o: argparse.Namespace, parts: pathlib.Path) -> None:
    with Estate(o.bin, parts, "2s") as c:
        master = c[c.form(c.config("", fencing=""))]
        holder, other = (Daemon(n) for n in c if n is not master)
        address_contenders.start_haproxy(c)
        script = c.folder / "check"
        script.write_text(address_contenders.PROCESS_CHECK)
        serve_addresses(c, holder.node, 1, f'track = {{ http = "{URL}" }}\n')
        for name, check, targets in (("Keepalived, process check", f"/bin/sh {script}", (4, 2.5)),
                                     ("Keepalived, curl", f"/usr/bin/curl -fso /dev/null {URL}", (0.7, 0.7))):
            peer = Peer(c, master, 1, check)
            used = rates([holder.cpu_with_agents, peer.meter(master), other.cpu_with_agents, peer.meter(other.node)],
                         o.seconds)
            compare("idle address with an HTTP check: holder", used[0], "s/min", used[1], name, targets[0])
            compare("the same: other node", used[2], "s/min", used[3], name, targets[1])
            peer.stop()
        for count, target in ((100, 6), (255, None)):  # VRRP has 255 router ids
            serve_addresses(c, holder.node, count)
            peer = Peer(c, master, count, "")
            own, theirs = rates([holder.cpu_with_agents, peer.meter(master)], o.seconds)
            compare(f"{count} idle addresses: holder", own, "s/min", theirs, "Keepalived", target)
            peer.stop()


def compiled(c: Estate, count: int, more: str) -> str:
    return "".join(f'[resource.r{i}]\nagent = "ocf:bench:compiled"\nparams = {{ told = {toml(c.ear.path)} }}\n{more}'
                   for i in range(count))


def monitor(o: argparse.Namespace, parts: pathlib.Path) -> None:
    with Estate(o.bin, parts, "5s") as c:
        leader = c.form(c.config_of(compiled(c, MONITORS, 'clone = {}\nmonitor = { interval = "1s" }\n'), "5s"))
        c.quiet(MONITORS)
        follower = Daemon(next(n for n in c if n.name != leader))
        calls = MONITORS * o.seconds
        own, bare, began = follower.cpu_with_agents(), children_cpu(), time.monotonic()
        subprocess.run([parts / "spawn", str(calls), parts / "bench/compiled"], check=True)
        each = (follower.cpu_with_agents() - own) / (MONITORS * (time.monotonic() - began))
        compare("one monitor of a compiled agent", 1000 * each, "ms", 1000 * (children_cpu() - bare) / calls,
                "posix_spawn", 2.5)


def change(o: argparse.Namespace, parts: pathlib.Path) -> None:
    real = "".join(f'[resource.{name}]\nagent = "ocf:heartbeat:{name}"\ntarget = "stopped"\n'
                   + "".join(f"params.{key} = {toml(value)}\n" for key, value in params.items())
                   for name, params in REAL_AGENTS.items())
    with Estate(o.bin, parts, "5s") as c:
        leader = Daemon(c[c.form(c.config_of(real + compiled(c, 9, 'monitor = { interval = "1h" }\n'), "5s"))])
        c.quiet(9)
        costs = [leader.command_cost("set", "resource.r0.priority", i + 1, *["--no-agents"] * (i % 2)).value
                 for i in range(14)]
        compare("`set`, 15 resources of 7 agents", 1000 * statistics.median(costs[::2]), "ms",
                1000 * statistics.median(costs[1::2]), "with --no-agents", 1.5)


def syncs(o: argparse.Namespace, parts: pathlib.Path) -> None:
    with Estate(o.bin, parts, "2s", ("n1", "n2")) as pair, Estate(o.bin, parts, "2s") as three:
        leaders = []
        for c in (pair, three):
            c.form(c.config_of(c.services(1)))
            wait_for_voters(c)
            leaders.append(Daemon(c[c.leader()]))
        time.sleep(EARLY_SYNCS)
        of_pair, of_three = rates([lambda: leaders[0].writes()[0], lambda: leaders[1].writes()[0]], 2 * o.seconds)
        compare("disk syncs of an idle pair", of_pair, "/min", of_three, "three voters", 3)


def main() -> None:
    parts = {each.__name__: each for each in (addresses, monitor, change, syncs)}
    parser = argparse.ArgumentParser(description=__doc__, prog="tools/bench costs")
    parser.add_argument("--only", nargs="+", choices=parts, default=list(parts))
    parser.add_argument("--seconds", type=int, default=15, help="of an idle measurement (default: 15)")
    parser.add_argument("--bin", default=SOURCE / "build/bin")
    o = parser.parse_args()
    print(measure.machine_line(), flush=True)
    with compiled_parts() as folder:
        for name in o.only:
            parts[name](o, folder)


main()
