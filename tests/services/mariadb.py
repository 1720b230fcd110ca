"""MariaDB with one primary and two replicas."""
import re
import time
from typing import Any

from . import advice, machines
from .mysql import SOCKET, Mysql
from .trial import wait

# What `SET GLOBAL gtid_slave_pos = '0-SERVER-NUMBER'` does, which a server cannot while it is being set up.
POSITION = "INSERT INTO mysql.gtid_slave_pos VALUES (0, 1, {}, {});\n"


class Mariadb(Mysql):
    page, resource = "mariadb", "mariadb"
    replication_port = 3306
    refused_start = "a former primary with an unreplicated write does not start until its data is copied again"

    def prepare(self, c: Any) -> None:
        self.install(c, self.files[1] + POSITION.format(9, 1))

    def write_alone(self, node: Any) -> None:
        self.ask(node, f"INSERT INTO app.written VALUES (-{time.time_ns()})", patience=1.0)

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

    def mend(self, c: Any, status: advice.Status) -> str | None:
        """Who has crashed with a write that no replica had got cannot follow."""
        diverged = status.failed_with(self.resource, "has diverged")
        primary = next((n for n in c.up() if self.is_only_primary(n)), None)
        if not diverged or not primary:
            return None
        node = c[diverged[0]]
        self.manager.standby(node, True)
        wait("it has ended", lambda: node.name not in self.manager.holders(node).get(self.resource, [node.name]))
        self.copy_anew(node, primary)
        self.manager.cleanup(node, self.resource)
        self.manager.standby(node, False)
        return "copy the old primary again"

    def copy_anew(self, node: Any, primary: Any) -> None:
        dump = machines.say("mariadb-dump", "--no-defaults", f"--socket={primary.machine.path(SOCKET)}", "--gtid",
                            "--master-data=2", "--single-transaction", "--skip-extended-insert", "app")
        position = re.search(r"gtid_slave_pos='0-(\d+)-(\d+)'", dump)
        assert position, dump[:2000]
        rows = "".join(f"{line}\n" for line in dump.splitlines() if line.startswith("INSERT"))
        data = machines.disk(node, "/var/lib/mysql")
        machines.say("find", str(data), "-mindepth", "1", "-delete")
        self.make_data(data, f"{self.files[1]}{POSITION.format(*position.groups())}USE app;\nBEGIN;\n{rows}COMMIT;\n")

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        return advice.follow_positions(status, self.manager.attribute(newest, "mariadb-gtid"), newest, behind)
