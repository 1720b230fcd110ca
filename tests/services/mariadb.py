"""MariaDB with one primary and two replicas."""
import contextlib
import time
from typing import Any, Iterator

from . import advice
from .by_position import ByPosition
from .mysql import Mysql


class Mariadb(Mysql, ByPosition):
    page, resource = "mariadb", "mariadb"
    replication_port = 3306
    kills_waiting_commits = True

    def prepare(self, c: Any) -> None:
        self.install(c, self.files[1])

    def write_alone(self, node: Any) -> None:
        self.ask(node, f"INSERT INTO app.written VALUES (-{time.time_ns()})", patience=1.0)

    def is_only_primary(self, node: Any) -> bool:
        return self.ask(node, "SELECT @@read_only", patience=1.0) == ["0"]

    def replicates(self, nodes: list[Any]) -> bool:
        primaries = [n for n in nodes if self.is_only_primary(n)]
        if len(primaries) != 1:
            return False
        told = dict(line.split("\t") for line in self.ask(primaries[0], "SHOW STATUS LIKE 'Rpl_semi%'") or [])
        replicas = int(told.get("Rpl_semi_sync_master_clients", 0))  # one that is off is counted for minutes
        return (told.get("Rpl_semi_sync_master_status") == "ON" and replicas >= len(nodes) - 1
                and all(self.ask(n, "SHOW STATUS LIKE 'Slave_running'") == ["Slave_running\tON"]
                        for n in nodes if n not in primaries))

    @contextlib.contextmanager
    def slow_to_apply(self, node: Any, primary: Any) -> Iterator[None]:
        """It is for the agent to start the thread again."""
        assert self.ask(node, "STOP SLAVE SQL_THREAD") is not None
        yield

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        positions = {each["node"]: each["position"] for each in self.record(newest)["instances"]}
        if None in (positions.get(newest.name), positions.get(behind.name)) or not status.of_kind("primary-unproven"):
            return None
        assert positions[newest.name] > positions[behind.name], positions
        return self.accept_loss(newest)
