"""Applies events to lab machines, and observes their addresses and notify calls. The same for both products."""
import signal
import subprocess
import time
from typing import NamedTuple

from lab import address_client
from lab.cluster import DEADLINE
from lab.keepalived import inside

from .configuration import configuration
from .scenario import SERVICE_LINK, TRACKED_LINK

# /run/node is the node's directory, so the faults of scripts and the records survive a crash.
SCRIPTS = {
    "check": 'echo >>"/run/node/$1.runs"; test ! -e "/run/node/$1.fails"',
    "record": 'echo "$$ $*" >>/run/node/calls',
    "launch": f"""if ! test -e /run/node; then
    ln -s "${{0%/*}}" /run/node
    ip link add {TRACKED_LINK} up type veth peer name far-end
    ip link set far-end up
    until ip link show {TRACKED_LINK} | grep -q 'state UP'; do sleep 0.1; done
fi
exec "$@"
""",
}
RUNS_TO_NOTICE = 3  # the first run may have begun before the event, and the third begins after the second has counted


class Source(NamedTuple):
    """One notify setting on one node."""
    node: str
    keyword: str
    kind: str
    name: str


class Call(NamedTuple):
    state: str
    priority: str = ""  # only `notify` gets one


class Step(NamedTuple):
    """What a product has done after an event."""
    holders: dict  # address: nodes
    states: dict  # Source: the state of its last call in this boot, or None
    calls: dict  # Source: its calls since the previous step
    before: dict  # the states before those calls


def ip_link(node, *words):
    return subprocess.check_output([*inside(node), "ip", "link", *words], text=True, timeout=DEADLINE)


class Machines:
    def __init__(self, make_lab, scenario, command=lambda folder: ()):
        """`command` replaces the daemon. It gets the daemon's command line as further arguments."""
        self.scenario = scenario
        self.lab = make_lab(names=scenario.nodes, launcher=lambda folder: (str(folder / "launch"), *command(folder)))
        self.sources = [Source(node, *each) for node in scenario.nodes for service in scenario.services
                        for each in service.notifiers]
        self.states = dict.fromkeys(self.sources)
        self.lines_read = dict.fromkeys(scenario.nodes, 0)
        for node in self.lab:
            (node.folder / "keepalived.conf").write_text(configuration(scenario, node.name))
            (node.folder / "calls").touch()
            for name, text in SCRIPTS.items():
                (node.folder / name).write_text(f"#!/bin/sh\n{text}\n")
                (node.folder / name).chmod(0o755)

    def apply(self, event, world):
        """Returns when the product has had the results of the scripts that the event concerns. `world` follows it."""
        node = self.lab[event.node]
        match event.kind:
            case "fail":
                (node.folder / f"{event.subject}.fails").touch()
            case "pass":
                (node.folder / f"{event.subject}.fails").unlink()
            case "down" | "up" if event.subject == SERVICE_LINK:
                (node.cable.cut if event.kind == "down" else node.cable.mend)()
            case "down" | "up":
                ip_link(node, "set", "far-end", event.kind)
                self.lab.wait(f"Linux reports {TRACKED_LINK} as {event.kind}",
                              lambda: ("state UP" in ip_link(node, "show", TRACKED_LINK)) == (event.kind == "up"))
            case "stop" | "restart":
                assert node.machine.signal_daemon(signal.SIGTERM) == 0
            case "crash":
                # Its last packets must reach nobody, but it must not see its carrier go.
                self.lab.network.ip(f"link set {node.cable.end} nomaster")
                node.machine.crash(silently=False)
                self.states |= {source: None for source in self.sources if source.node == node.name}
            case "boot":
                node.machine.boot()
        if event.kind in ("start", "restart"):
            node.machine.start_daemon()
        if node.name in world.running and event.subject in self.scenario.scripts:
            self.await_runs(node, event.subject)

    def await_runs(self, node, script):
        def runs():
            path = node.folder / f"{script}.runs"
            return path.stat().st_size if path.exists() else 0
        enough = runs() + RUNS_TO_NOTICE
        self.lab.wait(f"{node.name} has run the script {script}", lambda: runs() >= enough)

    def new_calls(self, node):
        lines = (node.folder / "calls").read_text().splitlines()[self.lines_read[node.name]:]
        # Keepalived does not wait for a notify script, so only the process ids show the order of its calls.
        for _, keyword, kind, name, *call in sorted(map(str.split, lines), key=lambda words: int(words[0])):
            yield Source(node.name, keyword, kind, name), Call(*call)

    def observe(self):
        calls = {source: [] for source in self.sources}
        for node in self.lab:
            for source, call in self.new_calls(node):
                calls[source].append(call)
        holders = {ip: address_client.holders(self.lab, ip) for each in self.scenario.services for ip in each.addresses}
        states = self.states | {source: made[-1].state for source, made in calls.items() if made}
        return Step(holders, states, calls, dict(self.states))

    def settle(self, is_expected, quiet):
        """Returns the step once it is expected and has not changed for `quiet` seconds, or as it is at the deadline.

        A slow machine only prolongs the wait. A call that comes even later counts for the next step.
        """
        step, since = None, time.monotonic()
        deadline = since + DEADLINE
        while (now := time.monotonic()) < deadline:
            if (latest := self.observe()) != step:
                step, since = latest, now
            elif now - since >= quiet:
                if is_expected(step) and self.observe() == step:
                    break
                time.sleep(0.5)
            time.sleep(0.1)
        self.states = dict(step.states)
        for source, made in step.calls.items():
            self.lines_read[source.node] += len(made)
        return step
