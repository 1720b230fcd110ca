"""Real database servers on loopback, driven through their agent. The test plays the cluster and keeps its record."""
import os
import pathlib
import re
import signal
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from project import SOURCE

AGENTS = SOURCE / "agents/resource.d/troupe"
NODES = N1, N2, N3 = "127.0.0.2", "127.0.0.3", "127.0.0.4"  # a node's name must resolve
LIMIT = 90.0  # seconds for anything that is awaited
PASSWORD = "it's \\ \"secret\""


def wait(what, condition):
    deadline = time.monotonic() + LIMIT
    while not (result := condition()):
        assert time.monotonic() < deadline, f"not within {LIMIT:.0f} s: {what}"
        time.sleep(0.1)
    return result


def free_port():
    with socket.socket() as probe:
        probe.bind(("", 0))
        return probe.getsockname()[1]


class Result(NamedTuple):
    status: int
    out: str
    reason: str

    def lines(self, name):
        return re.findall(rf"(?m)^troupe-{name}: (.*)$", self.out)

    def lags(self):
        return {line.split()[0]: int(line.split()[1]) for line in self.lines("lag")}


class Servers:
    agent: str

    def __init__(self, folder: pathlib.Path):
        folder.chmod(0o755)
        self.folder, self.port, self.params = folder, free_port(), {}
        self.promotion, self.generation, self.last_primary, self.primary = 0, 0, "", ""
        self.instances, self.members = [], []

    def params_of(self, node):
        raise NotImplementedError

    def pid_file(self, node):
        return self.folder / node / "run/pid"

    def call(self, node, action, **variables):
        params = {**self.params_of(node), **self.params, "CRM_meta_on_node": node, "CRM_meta_timeout": 90_000}
        environment = {
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "OCF_ROOT": "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE": "db",
            "HA_RSCTMP": self.folder / node / "state", "TROUPE_PROMOTION": self.promotion,
            "TROUPE_GENERATION": self.generation, "TROUPE_LAST_PRIMARY": self.last_primary,
            "TROUPE_PRIMARY": self.primary, "TROUPE_INSTANCES": " ".join(self.instances),
            "TROUPE_SYNC_SET": " ".join(self.members),
            **{f"OCF_RESKEY_{name}": value for name, value in params.items()}, **variables}
        done = subprocess.run([AGENTS / self.agent, action], capture_output=True, text=True, timeout=LIMIT, cwd="/",
                              env={name: str(value) for name, value in environment.items() if value is not None})
        assert "secret" not in done.stdout + done.stderr
        return Result(done.returncode, done.stdout, done.stderr)

    def must(self, node, action, status=0):
        result = self.call(node, action)
        assert result.status == status, (node, action, result)
        return result

    def start(self, *nodes):
        self.instances = sorted({*self.instances, *nodes})
        self.members = sorted({*self.members, *nodes}) if len(self.members) > 1 else self.members
        self.generation += 1
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.must(node, "start"), nodes))

    def remove(self, node):
        self.instances = [other for other in self.instances if other != node]
        self.primary = "" if self.primary == node else self.primary
        self.generation += 1

    def stop(self, node):
        self.must(node, "stop")
        self.remove(node)

    def send(self, node, number):
        os.kill(int(self.pid_file(node).read_text()), number)

    def crash(self, node):
        self.send(node, signal.SIGKILL)
        wait("the server has ended", lambda: self.call(node, "monitor").status == 7)
        self.remove(node)

    def promote(self, node):
        self.promotion, self.generation = self.promotion + 1, self.generation + 1
        self.last_primary, self.members = node, [node]
        self.must(node, "promote")
        self.primary = node

    def demote(self):
        self.must(self.primary, "demote")
        self.primary = ""

    def monitor_primary(self):
        """Grants its request."""
        result = self.must(self.primary, "monitor", status=8)
        for members in result.lines("sync-set"):
            self.generation += members.split() != self.members
            self.members = members.split()
        return result

    def settle(self):
        """Until all instances are members, and no replica lags."""
        replicas = [node for node in self.instances if node != self.primary]

        def is_settled():
            for node in replicas:
                self.must(node, "monitor")
            return self.monitor_primary().lags() == dict.fromkeys(replicas, 0) and self.members == self.instances

        wait("the replicas follow", is_settled)

    def form(self, *nodes):
        self.start(*nodes)
        self.promote(nodes[0])
        self.settle()

    def position(self, node):
        number, = self.must(node, "position").lines("position")
        return int(number)

    def end(self):
        """Each server works in this test's directory."""
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            try:
                if (process / "cwd").readlink().is_relative_to(self.folder):
                    os.kill(int(process.name), signal.SIGKILL)
            except OSError:
                pass  # it has ended
