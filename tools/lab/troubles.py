"""What happens to real clusters, done to one of the lab's: drawn from a seed, each trouble with its end.

A trouble is a method that does something and returns what it did, in words, and how that is ended later (None: it ends
by itself). `end_all` ends whatever is left, so that the cluster can come to rest.
"""
import contextlib
import pathlib
import random
import signal
import subprocess
import time
from collections.abc import Callable

from .cluster import Cluster, Node

Ending = Callable[[], None] | None
FAKETIME = pathlib.Path("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1")
CALENDAR = "calendar"  # a file in a node's folder: what its daemon's calendar is off by
WRONG_BY = ("-40000000", "-7200", "-90", "-5", "+5", "+90", "+7200", "+40000000")  # seconds
ACTIONS = ("start", "stop", "monitor")
EXIT_CODES = (1, 2, 3, 4, 5, 6, 7)
PATIENCE = 120  # seconds until somebody takes an order


def own_calendar(folder: pathlib.Path) -> list[str]:
    """For Cluster(launcher=...): the daemon's calendar follows a file; its monotonic clock is the real one."""
    folder.mkdir(exist_ok=True)
    (folder / CALENDAR).write_text("+0\n")
    return ["/usr/bin/env", f"LD_PRELOAD={FAKETIME}", f"FAKETIME_TIMESTAMP_FILE={folder / CALENDAR}",
            "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"]


class Troubles:
    def __init__(self, cluster: Cluster, draw: random.Random, configurations: list[pathlib.Path]) -> None:
        self.cluster, self.draw, self.configurations = cluster, draw, configurations
        self.kinds: list[Callable[[], tuple[str, Ending]]] = [
            self.power_loss, self.cut, self.pause, self.daemon_killed, self.daemon_restarted, self.calendar, self.agent,
            self.service_killed, self.device, self.standby, self.move, self.fence, self.cleanup, self.apply]
        self.open: dict[str, Callable[[], None]] = {}
        self.owed: set[tuple[str, ...]] = set()  # orders that take back, and have found no leader

    def some(self) -> Node:
        nodes: list[Node] = list(self.cluster)
        return self.draw.choice(nodes)

    def strike(self) -> str:
        """One trouble; what was left of an earlier one of its kind is ended first."""
        kind = self.draw.choice(self.kinds)
        self.end(kind.__name__)
        said, ending = kind()
        if ending:
            self.open[kind.__name__] = ending
        return said

    def end(self, name: str) -> None:
        if ending := self.open.pop(name, None):
            ending()

    def end_one(self) -> None:
        if self.open:
            self.end(self.draw.choice(sorted(self.open)))

    def end_all(self) -> None:
        for name in sorted(self.open):
            self.end(name)
        for node in self.cluster:
            with node.machine.lock:
                if not node.machine.on():
                    node.machine.crash()  # what is left of it
                    node.machine.boot()
        while self.owed:
            self.settle(*self.owed.pop())

    def same_boot(self, node: Node, act: Callable[[], object]) -> Callable[[], None]:
        """Later, unless the machine was off meanwhile: then it is as good as new."""
        boot = node.machine.boots

        def later() -> None:
            with node.machine.lock:
                if node.machine.boots == boot and node.machine.on():
                    act()
        return later

    # --- machines and daemons ---
    def power_loss(self) -> tuple[str, Ending]:
        node = self.some()
        node.machine.crash()
        return f"{node.name} loses its power", None  # whoever fences it switches it on, or end_all does

    def cut(self) -> tuple[str, Ending]:
        node = self.some()
        if not node.machine.on():
            return f"{node.name} is off", None
        node.cable.cut()
        return f"{node.name} is cut off", self.same_boot(node, node.cable.mend)

    def signalled(self, node: Node, number: signal.Signals) -> None:
        node.machine.tell(str(int(number)))

    def pause(self) -> tuple[str, Ending]:
        node = self.some()
        if not node.machine.on():
            return f"{node.name} is off", None
        self.signalled(node, signal.SIGSTOP)
        return f"the daemon of {node.name} stands still", self.same_boot(
            node, lambda: self.signalled(node, signal.SIGCONT))

    def daemon_killed(self) -> tuple[str, Ending]:
        node = self.some()
        with node.machine.lock:
            if not node.machine.on() or not self.lives(node):
                return f"there is no daemon on {node.name}", None
            node.machine.signal_daemon(signal.SIGKILL)
        return f"the daemon of {node.name} is killed", self.same_boot(node, node.machine.start_daemon)

    def daemon_restarted(self) -> tuple[str, Ending]:
        node = self.some()
        with node.machine.lock:
            if not node.machine.on() or not self.lives(node):
                return f"there is no daemon on {node.name}", None
            node.machine.restart_daemon()
        return f"the daemon of {node.name} is started anew", None

    def lives(self, node: Node) -> bool:
        """It answers: not ended, and not standing still."""
        return bool(node.troupe("actors").status == 0)

    def calendar(self) -> tuple[str, Ending]:
        node, by = self.some(), self.draw.choice(WRONG_BY)
        file = node.folder / CALENDAR
        file.write_text(f"{by}\n")
        return f"the calendar of {node.name} is off by {by} s", lambda: void(file.write_text("+0\n"))

    # --- services, agents, devices ---
    def agent(self) -> tuple[str, Ending]:
        node, action = self.some(), self.draw.choice(ACTIONS)
        if not node.machine.on():
            return f"{node.name} is off", None
        file = node.machine.path(f"/run/moody.{action}")
        seconds = self.draw.choice((0, 1, 3, 25))  # the last is longer than its time
        code = self.draw.choice(("", *EXIT_CODES))
        file.write_text(f"{seconds} {code}\n")
        return (f"{action} on {node.name} takes {seconds} s more" + (f" and ends with {code}" if code else ""),
                self.same_boot(node, lambda: file.unlink(missing_ok=True)))

    def service_killed(self) -> tuple[str, Ending]:
        node = self.some()
        records = list(node.machine.path("/run").glob("troupe-service-*")) if node.machine.on() else []
        if not records:
            return f"nothing runs on {node.name}", None
        record = self.draw.choice(sorted(records))
        with contextlib.suppress(OSError, ValueError, subprocess.CalledProcessError):  # it may be stopping just now
            node.machine.kill_inside(int(record.read_text().split()[0]))
        return f"{record.name.removeprefix('troupe-service-')} on {node.name} is killed", None

    def device(self) -> tuple[str, Ending]:
        node = self.some()
        self.cluster.power.broken.add(node.name)
        return f"the power switch of {node.name} does not answer", lambda: self.cluster.power.broken.discard(node.name)

    # --- operators ---
    def order(self, *words: object) -> str:
        """Given to any node that is up; it may well be refused, or find no leader."""
        up = self.cluster.up()
        if not up:
            return "nobody is up"
        answer = self.draw.choice(up).troupe(*words, "--wait", "3")
        return f"troupe {' '.join(map(str, words))}: {'done' if answer.status == 0 else f'status {answer.status}'}"

    def standby(self) -> tuple[str, Ending]:
        node = self.some().name
        return self.order("standby", node), lambda: self.take_back("unstandby", node)

    def move(self) -> tuple[str, Ending]:
        return self.order("move", "db", self.some().name), lambda: self.take_back("unmove", "db")

    def fence(self) -> tuple[str, Ending]:
        return self.order("fence", self.some().name), None

    def cleanup(self) -> tuple[str, Ending]:
        return self.order("cleanup"), None

    def apply(self) -> tuple[str, Ending]:
        return self.order("apply", self.draw.choice(self.configurations)), None

    def is_decided(self, *words: object) -> bool:
        answers = (node.troupe(*words, "--wait", "3", "--json").out for node in self.cluster.up())
        return any('"applied"' in answer for answer in answers)  # with no answer in time there is none

    def take_back(self, *words: str) -> None:
        """A majority may be off until all troubles end."""
        if not self.is_decided(*words):
            self.owed.add(words)

    def settle(self, *words: object) -> None:
        """An order that takes back, without which the services could not come to rest; refused: it was not in force."""
        deadline = time.monotonic() + PATIENCE
        while time.monotonic() < deadline:
            if self.is_decided(*words):
                return
        raise AssertionError(f"nobody takes `troupe {' '.join(map(str, words))}`")


def void(_: object) -> None:
    pass
