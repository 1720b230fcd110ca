"""What both agents of PostgreSQL have in common: the server, its table, its client, and a new copy of the data."""
import glob
import shutil
from typing import Any

from . import machines, manual, writer
from .service import ADDRESS, Service

BIN = max(glob.glob("/usr/lib/postgresql/*/bin"), default="/usr/lib/postgresql/15/bin")
HOME = "/var/lib/postgresql"
AS_OWNER = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"]
PSQL = [f"{BIN}/psql", "--no-psqlrc", "--tuples-only", "--no-align"]
TIMELINE = "SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int"
FOLLOWED = "SELECT received_tli FROM pg_stat_wal_receiver WHERE status = 'streaming'"
SMALL = "shared_buffers = 16MB\nlogging_collector = on\n"


class Postgres(Service):
    program = "postgres"
    needs = [f"{BIN}/postgres"]
    folders = {HOME: "postgres"}
    replication_port = 5432
    refused_start = "a former primary does not start until its data is copied again"

    def __init__(self) -> None:
        super().__init__()
        self.resources = self.resources.replace("/usr/lib/postgresql/15/bin", BIN)

    def install(self, c: Any) -> None:
        """Copies of one database."""
        first, *others = (machines.disk(n, f"{HOME}/data") for n in c)
        machines.say(*AS_OWNER, f"{BIN}/initdb", "--no-sync", "--locale=C", "--wal-segsize=1", str(first))
        machines.say(*AS_OWNER, f"{BIN}/postgres", "--single", "-D", str(first), "postgres",
                     text="CREATE USER client;\nCREATE TABLE written (number bigint PRIMARY KEY);\n"
                          "GRANT INSERT ON written TO client;\n")
        (first / "pg_hba.conf").write_text(manual.blocks("postgresql")[2])
        (first / "postgresql.conf").write_text(self.files[0] + SMALL)
        for other in others:
            machines.say("cp", "-a", str(first), str(other))

    def copy_anew(self, node: Any) -> bool:
        """From who has the address. False: nobody serves yet."""
        data, fresh = machines.disk(node, f"{HOME}/data"), machines.disk(node, f"{HOME}/fresh")
        source = f"--dbname=host={ADDRESS} user=postgres connect_timeout=2"
        if machines.answer(*AS_OWNER, f"{BIN}/pg_basebackup", source,
                           "--checkpoint=fast", "--no-sync", f"--pgdata={fresh}", patience=120) is None:
            shutil.rmtree(fresh, ignore_errors=True)
            return False
        data.rename(machines.disk(node, f"{HOME}/old"))
        fresh.rename(data)
        shutil.rmtree(machines.disk(node, f"{HOME}/old"))
        return True

    def write(self, number: int) -> bool:
        where = f"host={ADDRESS} user=client dbname=postgres sslmode=disable gssencmode=disable tcp_user_timeout=1000"
        return machines.answer(*PSQL, where, f"--command=INSERT INTO written VALUES ({number})",
                               patience=writer.PATIENCE) is not None

    def ask(self, node: Any, question: str, patience: float = 10.0) -> list[str] | None:
        where = f"host={node.machine.path('/run/postgresql')} user=postgres"
        return machines.answer(*PSQL, where, f"--command={question}", patience=patience)

    def is_only_primary(self, node: Any) -> bool:
        return self.ask(node, "SELECT pg_is_in_recovery()", patience=1.0) == ["f"]

    def is_whole(self, nodes: list[Any]) -> bool:
        """One of the replicas is waited for, and the agent has let it know that it may take over."""
        primaries = [n for n in nodes if self.is_only_primary(n)]
        if len(primaries) != 1:
            return False
        rows = [row.split("|") for row in self.ask(primaries[0], "SELECT application_name, sync_state "
                                                   "FROM pg_stat_replication WHERE state = 'streaming'") or []]
        timeline = self.ask(primaries[0], TIMELINE)
        if any(self.ask(n, FOLLOWED) != timeline for n in nodes if n not in primaries):
            return False
        scores = self.manager.attribute(primaries[0], f"master-{self.resource}")
        ready = {node for node, score in scores.items() if score.isdigit()}
        waited_for = {name for name, how in rows if how in ("sync", "quorum")}
        return len(rows) == len(nodes) - 1 and bool(waited_for) and waited_for <= ready

    def stored(self, node: Any) -> set[int] | None:
        rows = self.ask(node, "SELECT number FROM written")
        return None if rows is None else set(map(int, rows))
