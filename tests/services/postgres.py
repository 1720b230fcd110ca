"""What the agents of PostgreSQL have in common: the server, its table, its client, and a new copy of the data."""
import contextlib
import glob
import pathlib
import shutil
from typing import Any, Iterator

from . import machines, manual, writer
from .service import ADDRESS, PASSWORD, Service
from .trial import wait

BIN = max(glob.glob("/usr/lib/postgresql/*/bin"), default="/usr/lib/postgresql/15/bin")
HOME = "/var/lib/postgresql"
AS_OWNER = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"]
PSQL = [f"{BIN}/psql", "--no-psqlrc", "--tuples-only", "--no-align"]
TIMELINE = "SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int"
FOLLOWED = "SELECT received_tli FROM pg_stat_wal_receiver WHERE status = 'streaming'"
TABLE = (f"CREATE USER client PASSWORD '{PASSWORD}'; CREATE TABLE written (number bigint PRIMARY KEY); "
         "GRANT INSERT ON written TO client;")
SMALL = "shared_buffers = 16MB\nlogging_collector = on\n"


class Postgres(Service):
    page = "postgresql-imported"
    program = "postgres"
    data = f"{HOME}/data"
    needs = [f"{BIN}/postgres"]
    folders = {HOME: "postgres"}
    replication_port = 5432
    refused_start = "a former primary does not start until its data is copied again"

    def __init__(self) -> None:
        super().__init__()
        self.resources = self.resources.replace("/usr/lib/postgresql/15/bin", BIN)

    def file(self, node: Any, path: str) -> pathlib.Path:
        return machines.disk(node, path)

    def install(self, c: Any, settings: str, **scripts: str) -> None:
        """Copies of one database cluster. `scripts`: SQL for each database."""
        first, *others = (machines.disk(n, f"{HOME}/data") for n in c)
        machines.say(*AS_OWNER, f"{BIN}/initdb", "--no-sync", "--locale=C", "--wal-segsize=1", str(first))
        common, access, replica, passwords = manual.blocks(self.page, "Both agents")
        for database, sql in [("postgres", TABLE + replica), *scripts.items()]:
            machines.say(*AS_OWNER, f"{BIN}/postgres", "--single", "-j", "-c", "exit_on_error=on", "-D", str(first),
                         database, text=sql)
        (first / "pg_hba.conf").write_text(access)
        (first / "postgresql.conf").write_text(common + settings + SMALL)
        for other in others:
            machines.say("cp", "-a", str(first), str(other))
        for n in c:
            machines.say("install", "--owner=postgres", "--mode=600", "/dev/stdin",
                         str(machines.disk(n, f"{HOME}/.pgpass")), text=passwords)

    def copy_anew(self, node: Any) -> bool:
        """From who has the address. False: nobody serves yet."""
        data, fresh = machines.disk(node, f"{HOME}/data"), machines.disk(node, f"{HOME}/fresh")
        source = f"--dbname=host={ADDRESS} user=replica password={PASSWORD} connect_timeout=2"
        if machines.answer(*AS_OWNER, f"{BIN}/pg_basebackup", source,
                           "--checkpoint=fast", "--no-sync", f"--pgdata={fresh}", patience=120) is None:
            shutil.rmtree(fresh, ignore_errors=True)
            return False
        data.rename(machines.disk(node, f"{HOME}/old"))
        fresh.rename(data)
        shutil.rmtree(machines.disk(node, f"{HOME}/old"))
        return True

    def write(self, number: int) -> bool:
        where = (f"host={ADDRESS} user=client password={PASSWORD} dbname=postgres sslmode=disable gssencmode=disable "
                 "tcp_user_timeout=1000")
        return machines.answer(*PSQL, where, f"--command=INSERT INTO written VALUES ({number})",
                               patience=writer.PATIENCE) is not None

    def ask(self, node: Any, question: str, patience: float = 10.0) -> list[str] | None:
        inside = "nsenter", "-t", str(node.machine.first), "--mount"
        return machines.answer(*inside, *AS_OWNER, *PSQL, "host=/run/postgresql", f"--command={question}",
                               patience=patience)

    def admits_strangers(self) -> bool:
        logins = "user=postgres", "user=postgres replication=true", "user=replica replication=true"
        return any(machines.answer(*PSQL, "--no-password", f"host={ADDRESS} {login}", "--command=SHOW port")
                   for login in logins)

    @contextlib.contextmanager
    def setting(self, node: Any, name: str, value: str) -> Iterator[None]:
        """The server may be down at the end."""
        changes = self.file(node, f"{self.data}/postgresql.auto.conf")
        before = changes.read_text()
        changes.write_text(f"{before}{name} = '{value}'\n")
        assert self.ask(node, "SELECT pg_reload_conf()")
        wait(f"{name} is {value}", lambda: self.ask(node, f"SHOW {name}") == [value])
        yield
        changes.write_text(before)
        self.ask(node, "SELECT pg_reload_conf()")

    @contextlib.contextmanager
    def connected_without_wal(self, node: Any, primary: Any) -> Iterator[None]:
        """Like a very slow replica, it stays in `pg_stat_replication`. Only packets without data reach it."""
        with (self.setting(primary, "wal_sender_timeout", "1h"), self.setting(node, "wal_receiver_timeout", "1h"),
              machines.dropping(node, f"tcp sport {self.replication_port} ip length > 60")):
            yield

    def slow_to_apply(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        return self.setting(node, "recovery_min_apply_delay", "1h")

    def is_running(self, node: Any) -> bool:
        """PAF also starts a crashed server in order to stop it."""
        return super().is_running(node) and node.name in self.manager.holders(node).get(self.resource, [])

    def cannot_follow(self, node: Any) -> int:
        """How often the server has logged that it has diverged from the primary."""
        logs = machines.disk(node, f"{HOME}/data/log").glob("*.log")
        return sum(machines.read(str(log)).count("forked off current database system timeline") for log in logs)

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
