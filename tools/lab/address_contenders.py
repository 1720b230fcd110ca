"""Keepalived or Troupe with one virtual IP in front of HAProxy on lab machines, for `tools/bench address`."""
import abc
import pathlib
import signal
import subprocess

from . import address_client, keepalived
from .address_observer import IPV4
from .cluster import Cluster, Node

HAPROXY = """global
    nbthread 1
    maxconn 500
defaults
    mode http
    timeout client 5s
frontend web
    bind :80
    http-request return status 200
"""
HAPROXY_PID = "/run/haproxy.pid"
PROCESS_CHECK = f'read -r pid < {HAPROXY_PID} && kill -0 "$pid"\n'


def processes(node: Node, name: str) -> list[pathlib.Path]:
    """The directories in the machine's /proc of the processes with this name."""
    found = []
    for directory in node.machine.path("/proc").glob("[0-9]*"):
        try:
            if (directory / "comm").read_text() == f"{name}\n":
                found.append(directory)
        except OSError:  # it has just ended
            continue
    return found


def send(node: Node, name: str, number: signal.Signals) -> None:
    """To all processes with this name, with one command."""
    pids = " ".join(directory.name for directory in processes(node, name))
    assert pids, f"{name} is not running on {node.name}"
    subprocess.run([*keepalived.inside(node), "sh", "-c", f"kill -{int(number)} {pids}"], check=True)


def start_haproxy(c: Cluster) -> None:
    file = c.folder / "haproxy.cfg"
    file.write_text(HAPROXY)
    for node in c:
        subprocess.run([*keepalived.inside(node), "haproxy", "-D", "-p", HAPROXY_PID, "-f", file], check=True)


class Contender(abc.ABC):
    process: str  # the name of the manager's processes
    tolerate: float | None = None  # seconds; only Troupe has it

    @abc.abstractmethod
    def start(self, c: Cluster, holder_leads: bool) -> Node:
        """Boots the machines, and returns the holder once the others are ready to take over."""


class KeepalivedContender(Contender):
    process = "keepalived"

    def __init__(self, tuned: bool) -> None:
        self.tuned = tuned

    def configuration(self, c: Cluster) -> str:
        check = c.folder / "check"
        check.write_text(PROCESS_CHECK)
        # Only version 3 has intervals below a second. The extra advert corrects ARP caches after a split brain.
        tuning = ["version 3", "advert_int 0.1", "higher_prio_send_advert true"] if self.tuned else []
        return "\n".join([
            "global_defs {", "script_user root", "}",
            "vrrp_script proxy {", f'script "/bin/sh {check}"', "}",
            "vrrp_instance vip {", "interface eth0", "virtual_router_id 51", *tuning,
            "@n1 priority 150", "@n2 priority 100", "@n3 priority 50",
            "virtual_ipaddress {", f"{IPV4}/24", "}", "track_script {", "proxy", "}", "}", ""])

    def start(self, c: Cluster, holder_leads: bool) -> Node:
        for node in c:
            node.machine.program = ["/bin/true"]  # instead of trouped
            node.machine.boot()
        start_haproxy(c)
        services = [keepalived.Keepalived(node, self.configuration(c)) for node in c]
        for service in services:
            service.start()
        for service, state in zip(services, ("MASTER", "BACKUP", "BACKUP")):
            service.wait_for_state(state)
        c.wait("only n1 has the address", lambda: address_client.holders(c, IPV4) == ["n1"])
        return services[0].node


class TroupeContender(Contender):
    process = "trouped"
    tolerate: float

    def __init__(self, tolerate: float, tuned: bool) -> None:
        self.tolerate, self.tuned = tolerate, tuned

    def start(self, c: Cluster, holder_leads: bool) -> Node:
        c.boot()
        start_haproxy(c)
        first = c["n1"]
        first.order("init", c.config("", fencing="", tolerate=f"{round(self.tolerate * 1000)}ms"))
        c.settled()
        quick = ["--fall", "1"] if self.tuned else []  # Keepalived's default
        pair = ["--pair-failover"] if len(c.nodes) == 2 else []
        first.order("address", "add", "vip", f"{IPV4}/24", "--check", "http://127.0.0.1/", *quick, *pair, "--settle")
        leader = c.leader()
        holder: Node = next(node for node in c if (node.name == leader) == holder_leads)
        first.order("move", "vip", holder.name, "--settle")
        first.order("unmove", "vip")
        c.wait("the cluster is healthy", lambda: all(node.says()["health"] == "ok" for node in c))
        return holder
