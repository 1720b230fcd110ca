"""Debian's stock PostgreSQL under Troupe's own agent, set up by the recipe's command, and kept busy by pgbench."""
import contextlib
import pathlib
import shlex
import subprocess
import threading
from typing import Any, Iterator

from lab import cluster

from . import advice, machines, volatile_disk
from .by_position import ByPosition
from .postgres import AS_OWNER, BIN, FOLLOWED, HOME, TABLE, TIMELINE, Postgres
from .service import ADDRESS, PASSWORD
from .trial import PAUSE, Trial

VERSION = pathlib.Path(BIN).parent.name
CONFIG = f"/etc/postgresql/{VERSION}/main"
LOG = f"/var/log/postgresql/postgresql-{VERSION}-main.log"
CLIENT = f"host={ADDRESS} user=client password={PASSWORD} dbname=postgres connect_timeout=2 tcp_user_timeout=1000"
BALANCES = ("SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(bbalance) FROM pgbench_branches), "
            "(SELECT coalesce(sum(delta), 0) FROM pgbench_history)")


def on(node: Any, *command: str) -> list[str]:
    return [*machines.beside(node.machine.first), *command]


class Postgresql(Postgres, ByPosition):
    page, resource, address = "postgresql", "db", "db-address"
    data = f"{HOME}/{VERSION}/main"
    folders = {HOME: "postgres", "/etc/postgresql": "postgres", "/var/log/postgresql": "postgres"}
    left_out: dict[str, str] = {}
    refused_start = ""
    start_error = 'could not access file "missing"'
    scale = 1  # of pgbench: 15 MB each

    def __init__(self) -> None:
        super().__init__()
        self.resources = ""
        self.command = shlex.split(self.files[0].replace("15/main", f"{VERSION}/main"))[1:]

    def file(self, node: Any, path: str) -> pathlib.Path:
        """It may be on a volatile disk, so the machine must be on."""
        return pathlib.Path(node.machine.path(path))

    def create_cluster(self, node: Any) -> None:
        """As the package does, on a machine that is off."""
        machines.say("unshare", "--mount", *machines.launcher(node.folder), "pg_createcluster", "--locale=C",
                     "--port=5432", VERSION, "main", "--", "--no-sync")

    def prepare(self, c: Any) -> None:
        for name in self.nodes:
            self.create_cluster(c[name])

    def start_by_hand(self, node: Any) -> None:
        machines.say(*on(node, "pg_ctlcluster", VERSION, "main", "start"))

    def start_unmanaged(self, c: Any) -> None:
        """Each node runs its own server, and the first has data."""
        for name in self.nodes:
            self.start_by_hand(c[name])
        self.fill(c["n1"])

    def fill(self, node: Any) -> None:
        machines.say(*on(node, *AS_OWNER, f"{BIN}/pgbench", "--host=/run/postgresql", "--initialize",
                         f"--scale={self.scale}", "--quiet", "postgres"))
        assert self.ask(node, TABLE + "GRANT ALL ON ALL TABLES IN SCHEMA public TO client")

    def add(self, node: Any, *more: str) -> cluster.Answer:
        command = on(node, str(node.cluster.bin / "troupe"), *self.command, *more)
        return cluster.Answer(subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL,
                                             timeout=300))

    def begin(self, c: Any) -> None:
        self.start_unmanaged(c)
        self.added = self.add(c["n1"], "--yes")
        assert self.added.status == 0, f"{self.added}\n{self.logs(c)}"

    def logs(self, c: Any) -> str:
        return "".join(f"\n--- the server on {name}\n{machines.read(str(machines.disk(c[name], LOG)))[-5000:]}"
                       for name in self.nodes)

    @contextlib.contextmanager
    def load(self) -> Iterator[None]:
        ends = threading.Event()

        def work() -> None:
            while not ends.wait(PAUSE):
                command = [f"{BIN}/pgbench", "--no-vacuum", "--client=2", "--rate=50", "--time=3600", CLIENT]
                with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
                    while run.poll() is None and not ends.wait(PAUSE):
                        pass
                    run.kill()

        thread = threading.Thread(target=work, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ends.set()
            thread.join()

    def difference(self, nodes: list[Any], newest: int) -> str:
        """Each transaction of pgbench adds the same amount to three tables."""
        sums = {n.name: (self.ask(n, BALANCES) or ["no|answer"])[0] for n in nodes}
        return super().difference(nodes, newest) or ", ".join(
            f"{name} has the balances {its}" for name, its in sums.items() if len(set(its.split("|"))) != 1)

    def write_alone(self, node: Any) -> None:
        """It would unbalance a copy that kept it."""
        self.ask(node, "SET synchronous_commit = local; "
                       "INSERT INTO pgbench_history (delta, filler) VALUES (1, 'never confirmed')")

    def lose_with_unconfirmed_changes(self, t: Trial) -> Any:
        """The primary loses power with WAL that no replica has. Returns its node."""
        primary = t.serving()
        with contextlib.ExitStack() as until_off:
            for n in t.nodes:
                until_off.enter_context(self.disconnected(n, primary))
            self.write_alone(primary)
            primary.machine.crash()
        return primary

    def remove_old_wal(self, primary: Any) -> None:
        with self.setting(primary, "wal_keep_size", "0"):
            for sql in ("SELECT pg_switch_wal()", "CHECKPOINT") * 3:
                assert self.ask(primary, sql)

    def replicates(self, nodes: list[Any]) -> bool:
        primaries = [n for n in nodes if self.is_only_primary(n)]
        if len(primaries) != 1:
            return False
        states = self.ask(primaries[0], "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming'")
        timeline = self.ask(primaries[0], TIMELINE)
        return (states == ["quorum"] * (len(nodes) - 1)
                and all(self.ask(n, FOLLOWED) == timeline for n in nodes if n not in primaries))

    def is_whole(self, nodes: list[Any]) -> bool:
        return ByPosition.is_whole(self, nodes)

    def slow_to_apply(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        """It is for the agent to resume."""
        assert self.ask(node, "SELECT pg_wal_replay_pause()")
        return contextlib.nullcontext()

    @contextlib.contextmanager
    def broken(self, node: Any) -> Iterator[None]:
        """A library is missing, as after a bad upgrade."""
        settings = machines.disk(node, f"{CONFIG}/conf.d/broken.conf")
        settings.write_text("shared_preload_libraries = 'missing'\n")
        machines.signal_all(node, self.program)
        yield
        settings.unlink()

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        return self.accept_loss(newest) if status.of_kind("primary-unproven") else None


class VolatileDisks(Postgresql):
    def prepare(self, c: Any) -> None:
        super().prepare(c)
        for n in c:
            volatile_disk.install(n, [HOME], "2G")


class Pair(Postgresql):
    nodes = ("n1", "n2")


class PairWithWitness(Pair):
    witnesses = ("w",)
