"""What the lab must know of a service."""
import abc
import contextlib
from typing import Any

from lab import network

from . import advice, machines, manual
from .manager import Manager

ADDRESS = network.Switch.PREFIX + "200"  # where its clients find it
PASSWORD = "CHANGE-ME"                   # as the recipes print it


class Service(abc.ABC):
    page: str                          # its recipe in docs/recipes
    heading = "Set up"                 # of the section with its blocks
    resource: str                      # its name there
    address = "address"                # and that of its virtual IP
    nodes: tuple[str, ...] = ("n1", "n2", "n3")
    witnesses: tuple[str, ...] = ()
    program: str                       # the processes that are killed, or hang
    needs: list[str]                   # files of its packages
    folders: dict[str, str]            # that each machine has of its own, with their owners
    left_out = {"broken": "the test cannot make its start fail"}  # faults that are not tried, and why
    refused_start = ""                 # why the start of a former primary may fail, which sends further alerts
    start_error = "failed to start"    # what its agent says in the fault `broken`
    guard = ""                         # a resource that serves no client; an outage of it alone has no gap to compare
    own_timeout = 0.0                  # seconds for which its members may take no write after they lose a peer
    monitor_time = 0.0                 # seconds that a good monitor takes, if that is more than one
    replication_port = 0               # of the primary, to which its replicas connect; 0: they do not
    kills_waiting_commits = False      # a demotion kills the server while a commit waits for a replica that has left
    manager: Manager                   # once its machines are there

    def __init__(self) -> None:
        self.resources, *self.files = manual.blocks(self.page, self.heading)

    def agents(self) -> list[str]:
        """Folders of agents that are not installed."""
        return []

    @abc.abstractmethod
    def prepare(self, c: Any) -> None:
        """The service, with nothing written yet, on each machine's disk."""

    def begin(self, c: Any) -> None:
        """What is said once, when the cluster is formed."""

    def logs(self, c: Any) -> str:
        """For a test that has failed."""
        return ""

    def load(self) -> contextlib.AbstractContextManager[None]:
        """Other clients, which keep the service busy."""
        return contextlib.nullcontext()

    @abc.abstractmethod
    def write(self, number: int) -> bool:
        """Through the address. True: the service has acknowledged it."""

    def admits_strangers(self) -> bool:
        """A machine outside the cluster gets data without a password."""
        return False

    def write_alone(self, node: Any) -> None:
        """One that is cut off gets a write which nobody else hears of, as by chance it may."""

    def broken(self, node: Any) -> contextlib.AbstractContextManager[None]:
        """Ends the server on the node. Its start fails there until the context ends."""
        raise NotImplementedError

    @abc.abstractmethod
    def is_whole(self, nodes: list[Any]) -> bool:
        """These work together, by the service's own word, and are ready for the next fault."""

    def stored(self, node: Any) -> set[int] | None:
        """The numbers in this node's copy. None: its server does not answer."""
        raise NotImplementedError

    def lost(self, nodes: list[Any], acknowledged: set[int]) -> set[int]:
        """What one of these, which are whole, does not have."""
        return {number for n in nodes for number in acknowledged - (self.stored(n) or set())}

    def difference(self, nodes: list[Any], newest: int) -> str:
        """How the copies differ in the writes up to this number, acknowledged or not. Empty if they are equal."""
        copies = {n.name: {number for number in self.stored(n) or () if number <= newest} for n in nodes}
        every = set[int]().union(*copies.values())
        return ", ".join(f"{name} lacks {sorted(every - its)[:10]}" for name, its in copies.items() if its != every)

    def is_only_primary(self, node: Any) -> bool:
        """It takes writes, and no other may."""
        return False

    # For the faults `lagging` and `restarted`. Each context ends just after the primary has lost power.

    def disconnected(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        """The replica receives nothing from the primary."""
        if not self.replication_port:
            return contextlib.nullcontext()
        return machines.dropping(node, f"tcp sport {self.replication_port}")

    def lagging(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        """The replica falls behind, while the other replica confirms the writes."""
        return self.disconnected(node, primary)

    def slow_to_apply(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        """The other replica confirms writes without applying them, if the service can do that."""
        return contextlib.nullcontext()

    def backlog(self, node: Any, primary: Any, acknowledged: set[int]) -> int:
        """How many of these writes the lagging replica lacks, by its own answer."""
        stored = self.stored(node)
        return 0 if stored is None else len(acknowledged - stored)

    def is_running(self, node: Any) -> bool:
        """After a crash of its server: the restart has come so far that the primary shall lose power."""
        return self.stored(node) is not None

    def has_lost_majority(self, nodes: list[Any]) -> bool:
        """The remaining servers fail their monitors, which is a second outage."""
        return False

    # What an operator must do for the service. Each answers what that was, or None where there was nothing to do.

    def before_boot(self, c: Any, node: Any) -> str | None:
        """For a machine that is off, while the others serve."""
        return None

    def mend(self, c: Any, status: advice.Status) -> str | None:
        """What `troupe status` asks for."""
        return None

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        """The third node stays away, and may have had more than `newest`."""
        return None
