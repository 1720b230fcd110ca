"""MariaDB with one primary and two replicas."""
import re
from typing import Any

from . import advice
from .mysql import Mysql

# What `SET GLOBAL gtid_slave_pos = '0-9-1'` does, which a server cannot while it is being set up.
FIRST_POSITION = "INSERT INTO mysql.gtid_slave_pos VALUES (0, 1, 9, 1);\n"


class Mariadb(Mysql):
    heading, resource = "MariaDB with replicas", "mariadb"

    def prepare(self, c: Any) -> None:
        self.install(c, self.files[1] + FIRST_POSITION)

    def is_only_primary(self, node: Any) -> bool:
        return self.ask(node, "SELECT @@read_only", patience=1.0) == ["0"]

    def is_whole(self, nodes: list[Any]) -> bool:
        primaries = [n for n in nodes if self.is_only_primary(n)]
        if len(primaries) != 1:
            return False
        told = dict(line.split("\t") for line in self.ask(primaries[0], "SHOW STATUS LIKE 'Rpl_semi%'") or [])
        replicas = int(told.get("Rpl_semi_sync_master_clients", 0))  # one that is off is counted for minutes
        return (told.get("Rpl_semi_sync_master_status") == "ON" and replicas >= len(nodes) - 1
                and all(self.ask(n, "SHOW STATUS LIKE 'Slave_running'") == ["Slave_running\tON"]
                        for n in nodes if n not in primaries))

    def go_on_without(self, c: Any, status: str, newest: Any, behind: Any) -> str | None:
        positions = {node: int(n) for node, n in re.findall(r"(n\d): [^;]*mariadb-gtid = \d+-\d+-(\d+)", status)}
        if len(positions) < 2:
            return None
        assert positions[newest.name] > positions[behind.name], status
        return advice.follow(status, newest)
