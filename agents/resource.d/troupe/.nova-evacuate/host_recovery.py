"""The steps for one fenced host. Each step reads Nova's state again, so another worker can continue at any point."""
import dataclasses
import time
from typing import Optional

from nova_api import Nova, NovaError, Record

FIRST_PAUSE, LONGEST_PAUSE = 5.0, 300.0  # seconds between two requests for one instance
CLEAN_ROUNDS = 2  # Nova lists no instances, and reports no error, while the database of their cell is down


@dataclasses.dataclass
class Attempt:
    not_before: float = 0.0
    pause: float = FIRST_PAUSE
    rebuilding_since: Optional[float] = None
    rebuild_ended: bool = False
    error: str = ""


@dataclasses.dataclass
class Progress:
    finished: bool
    problems: list[str]


def task_of(server: Record) -> str:
    return server.get("OS-EXT-STS:task_state") or ""


def fault_of(server: Record) -> str:
    return str(server.get("fault", {}).get("message", "the rebuild failed. See `openstack server event list`"))


class Evacuation:
    """Moves the instances off a host that is known to have been powered off."""

    def __init__(self, nova: Nova, node: str, parallel: int, rebuild_timeout: int):
        self.nova, self.node, self.parallel, self.rebuild_timeout = nova, node, parallel, rebuild_timeout
        self.attempts: dict[str, Attempt] = {}
        self.clean_rounds = 0
        self.free_slots = 0

    def step(self) -> Progress:
        clean_before, self.clean_rounds = self.clean_rounds, 0
        service = self.nova.service(self.node)
        if not service["forced_down"]:
            self.nova.force_down(service, True)
        left = [s for s in self.nova.servers_on(service["host"]) if task_of(s) not in ("deleting", "soft-deleting")]
        self.free_slots = self.parallel
        left.sort(key=lambda s: (not task_of(s).startswith("rebuild"), s["id"]))  # rebuilds take their slots first
        problems = [(s, self.advance(s)) for s in left]
        if not left:
            problems = [(s, fault_of(s)) for s in self.nova.evacuated_from(service["host"]) if s["status"] == "ERROR"]
            self.clean_rounds = 0 if problems else clean_before + 1
        return Progress(self.clean_rounds >= CLEAN_ROUNDS,
                        sorted(f"instance {s['id']}: {problem}" for s, problem in problems if problem))

    def advance(self, server: Record) -> str:
        """Returns the problem of this instance, if it has one."""
        attempt, now = self.attempts.setdefault(server["id"], Attempt()), time.monotonic()
        # Nova accepts a request in any task state, but during a rebuild or migration a copy may run on another host.
        if task_of(server).startswith("rebuild"):
            attempt.rebuilding_since = attempt.rebuilding_since or now
            if now - attempt.rebuilding_since > self.rebuild_timeout:
                return f"still rebuilding after {self.rebuild_timeout} s"
            self.free_slots -= 1
            return attempt.error
        if task_of(server).startswith(("migrating", "resize")):
            return "it was migrating, and may run on the destination"
        if attempt.rebuilding_since:
            attempt.rebuilding_since, attempt.rebuild_ended = None, True
            attempt.not_before = max(attempt.not_before, now + FIRST_PAUSE)
        # After a successful rebuild, Nova clears the task state a moment before it records the new host.
        if attempt.rebuild_ended and ("fault" in server or now >= attempt.not_before):
            attempt.rebuild_ended, attempt.error = False, fault_of(server)
        if now >= attempt.not_before and self.free_slots > 0:
            self.request(server, attempt)
        return attempt.error

    def request(self, server: Record, attempt: Attempt) -> None:
        try:
            self.nova.evacuate(server)
            attempt.rebuilding_since = time.monotonic()
            self.free_slots -= 1
        except NovaError as error:
            attempt.error = str(error)
        finally:  # a request that timed out may have been accepted
            attempt.not_before = time.monotonic() + attempt.pause
            attempt.pause = min(2 * attempt.pause, LONGEST_PAUSE)


class Return:
    """Clears forced_down after a new heartbeat. Any earlier, Nova could schedule instances on a host that is off."""

    def __init__(self, nova: Nova, node: str):
        self.nova, self.node = nova, node
        self.heartbeat: Optional[str] = None

    def step(self) -> Progress:
        service = self.nova.service(self.node)
        self.heartbeat = self.heartbeat or service["updated_at"]
        if service["forced_down"]:
            if service["updated_at"] == self.heartbeat:
                return Progress(False, [])
            self.nova.force_down(service, False)
        return Progress(True, [])
