"""PostgreSQL under ocf:heartbeat:pgsql: one primary, one replica that it waits for, and one more."""
import contextlib
from typing import Any, Iterator

from . import advice, machines
from .postgres import HOME, Postgres
from .service import ADDRESS
from .trial import wait


class Pgsql(Postgres):
    heading, resource = "pgsql", "pgsql"

    def __init__(self) -> None:
        super().__init__()
        self.sql, = self.files

    def prepare(self, c: Any) -> None:
        self.install(c, "", postgres="CREATE DATABASE agent", agent=self.sql)
        for n in c:
            machines.say("install", "--directory", "--owner=postgres", str(machines.disk(n, f"{HOME}/tmp")))

    def mend(self, c: Any, status: advice.Status) -> str | None:
        """Who was the primary keeps a lock, because it may have what the new one has not."""
        for name in (f["node"] for f in status.of_kind("primary-locked") if not f["nodes"]):
            if (lock := machines.disk(c[name], f"{HOME}/tmp/PGSQL.lock")).exists():
                lock.unlink()
                self.manager.cleanup(c[name], self.resource)
                return "remove the last primary's lock"
        for name in status.failed_with(self.resource, "PGSQL.lock"):
            lock = machines.disk(c[name], f"{HOME}/tmp/PGSQL.lock")
            serves = any(machines.has_address(n, ADDRESS) for n in c if n.name != name)
            if lock.exists() and serves and self.copy_anew(c[name]):
                lock.unlink()
                self.manager.cleanup(c[name], self.resource)
                return "copy the old primary again"
        alone = [c[f["node"]] for f in status.of_kind("replica-disconnected")]
        return next((self.take_back(n) for n in alone if self.cannot_follow(n)), None)

    @contextlib.contextmanager
    def lagging(self, node: Any, primary: Any) -> Iterator[None]:
        """Commits wait for the synchronous replica, so it lags only after the agent has replaced it."""
        other, = (n.name for n in self.manager.c if n not in (node, primary))
        with self.disconnected(node, primary):
            wait(f"{other} is the synchronous replica",
                 lambda: self.manager.attribute(primary, f"master-{self.resource}").get(other) == "100")
            yield

    def take_back(self, node: Any) -> str:
        self.manager.standby(node, True)
        wait("its server has ended", lambda: not machines.processes(node, self.program))
        wait("it has a new copy", lambda: self.copy_anew(node))
        self.manager.standby(node, False)
        return "copy a replica again"
