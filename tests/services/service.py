"""What the lab must know of a service."""
import abc
import contextlib
from typing import Any

from lab import network

from . import advice, manual
from .manager import Manager

ADDRESS = network.Switch.PREFIX + "200"  # where its clients find it


class Service(abc.ABC):
    page: str                          # its recipe in docs/recipes
    resource: str                      # its name there
    program: str                       # the processes that are killed, or hang
    needs: list[str]                   # files of its packages
    folders: dict[str, str]            # that each machine has of its own, with their owners
    left_out = {"broken": "the test cannot make its start fail"}  # faults that are not tried, and why
    refused_start = ""                 # why the start of a former primary may fail, which sends further alerts
    own_timeout = 0.0                  # seconds for which its members may take no write after they lose a peer
    manager: Manager                   # once its machines are there

    def __init__(self) -> None:
        self.resources, *self.files = manual.blocks(self.page)

    def agents(self) -> list[str]:
        """Folders of agents that are not installed."""
        return []

    @abc.abstractmethod
    def prepare(self, c: Any) -> None:
        """The service, with nothing written yet, on each machine's disk."""

    def begin(self, c: Any) -> None:
        """What is said once, when the cluster is formed."""

    @abc.abstractmethod
    def write(self, number: int) -> bool:
        """Through the address. True: the service has acknowledged it."""

    def write_alone(self, node: Any) -> None:
        """One that is cut off gets a write which nobody else hears of, as by chance it may."""

    def broken(self, node: Any) -> contextlib.AbstractContextManager[None]:
        """Ends the server on the node. Its start fails there until the context ends."""
        raise NotImplementedError

    @abc.abstractmethod
    def is_whole(self, nodes: list[Any]) -> bool:
        """These work together, by the service's own word, and are ready for the next fault."""

    @abc.abstractmethod
    def lost(self, nodes: list[Any], acknowledged: set[int]) -> set[int]:
        """What one of these, which are whole, does not have."""

    def is_only_primary(self, node: Any) -> bool:
        """It takes writes, and no other may."""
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
