"""Debian's Keepalived on a lab machine, beside the daemon. It ends with the machine."""
import pathlib
import shutil
import signal
import subprocess

from .cluster import DEADLINE, Node

PID_FILES = ("/run/keepalived.pid", "/run/vrrp.pid")  # the parent, then its VRRP process


def missing() -> str:
    """Why it cannot run; empty if it can."""
    return "" if shutil.which("keepalived") else "keepalived is not installed"


def inside(node: Node) -> list[str]:
    """The prefix of a command that runs on the machine, in the lab's directory."""
    return ["nsenter", "-t", str(node.machine.first), "--mount", "--net", "--pid", f"--wdns={node.cluster.folder}"]


def start_service(node: Node, command: list[str], log: pathlib.Path, cgroup: pathlib.Path | None = None) -> None:
    """Starts a program in a session of its own, as a child of the machine's process 1."""
    enter = ["sh", "-c", 'echo $$ > "$0/cgroup.procs" && exec "$@"', str(cgroup)] if cgroup else []
    with log.open("w") as output:
        subprocess.run([*enter, *inside(node), "setsid", "--fork", *command], stdin=subprocess.DEVNULL, stdout=output,
                       stderr=output, check=True, timeout=DEADLINE)


class Keepalived:
    def __init__(self, node: Node, configuration: str) -> None:
        self.node = node
        self.file, self.log = node.folder / "keepalived.conf", node.folder / "keepalived.log"
        self.file.write_text(configuration)

    def pids(self) -> list[int]:
        """Of its running processes, as the machine numbers them."""
        found = []
        for name in PID_FILES:
            try:
                pid = int(self.node.machine.path(name).read_text())
            except (OSError, ValueError):
                continue
            if self.node.machine.path(f"/proc/{pid}").exists():
                found.append(pid)
        return found

    def start(self, cgroup: pathlib.Path | None = None) -> None:
        """Does not wait until it is ready. Does nothing if it runs."""
        if not self.pids():
            start_service(self.node, ["keepalived", "--dont-fork", "--log-console", "--no-syslog", "--vrrp",
                                      "--config-id", self.node.name, "--use-file", str(self.file)], self.log, cgroup)

    def stop(self) -> None:
        for parent in self.pids()[:1]:
            self.node.machine.kill_inside(parent, signal.SIGTERM)
        self.wait_until_ended()

    def send(self, number: signal.Signals) -> None:
        """To all of its processes, as `systemctl kill` does."""
        for pid in self.pids():
            self.node.machine.kill_inside(pid, number)

    def wait_until_ended(self) -> None:
        self.node.cluster.wait(f"Keepalived has ended on {self.node.name}", lambda: not self.pids())

    def wait_for_state(self, state: str) -> None:
        """Until its last transition is to MASTER, BACKUP or FAULT. For a configuration with one instance."""
        self.node.cluster.wait(f"Keepalived is {state} on {self.node.name}",
                               lambda: self.log.read_text().rpartition(") Entering ")[2].startswith(state))
