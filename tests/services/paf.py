"""PostgreSQL under ocf:heartbeat:pgsqlms, of PostgreSQL Automatic Failover."""
import contextlib
import pathlib
import subprocess
import tempfile
from typing import Any, Iterator

from . import advice, machines
from .postgres import AS_OWNER, BIN, HOME, Postgres

INSTALLED = pathlib.Path("/usr/lib/ocf/resource.d/heartbeat/pgsqlms")


class Paf(Postgres):
    heading, resource = "PAF", "pgsqlms"
    guard = "two-servers"
    left_out: dict[str, str] = {}

    def __init__(self) -> None:
        super().__init__()
        self.sql = self.files[2]
        self.unpacked = tempfile.TemporaryDirectory(prefix="troupe-paf-")

    def agents(self) -> list[str]:
        """Its package would install Pacemaker and Corosync, and start them: it is only unpacked."""
        if INSTALLED.exists():
            return []
        folder = pathlib.Path(self.unpacked.name)
        folder.chmod(0o755)
        subprocess.run(["apt-get", "download", "resource-agents-paf"], cwd=folder, check=True, capture_output=True)
        machines.say("dpkg-deb", "--extract", str(next(folder.glob("*.deb"))), str(folder / "files"))
        return [str(folder / "files/usr/lib/ocf/resource.d")]

    def prepare(self, c: Any) -> None:
        self.install(c, self.files[0], postgres=self.sql)
        for n in c:
            machines.disk(n, f"{HOME}/node.conf").write_text(self.files[1].replace("name=n1", f"name={n.name}"))

    def begin(self, c: Any) -> None:
        node, name, value = self.files[3].removeprefix("troupe attribute set ").split()
        self.manager.set_attribute(c[node], name, value)

    @contextlib.contextmanager
    def broken(self, node: Any) -> Iterator[None]:
        """A library is missing, as after a bad upgrade. The server shuts down cleanly: after a crash, the agent's stop
        would fail too, and fencing would cause the failover."""
        settings = machines.disk(node, f"{HOME}/node.conf")
        working = settings.read_text()
        settings.write_text(f"{working}\nshared_preload_libraries = 'missing'\n")
        inside = machines.beside(node.machine.first)
        machines.say(*inside, *AS_OWNER, f"{BIN}/pg_ctl", "stop", "--mode=fast", "--no-wait", f"--pgdata={HOME}/data")
        yield
        settings.write_text(working)

    def lagging(self, node: Any, primary: Any) -> contextlib.AbstractContextManager[None]:
        """It keeps its promotion score."""
        return self.connected_without_wal(node, primary)

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        """The agent notes no position: the servers are asked."""
        places = [self.ask(n, "SELECT pg_last_wal_replay_lsn() - '0/0'") for n in (newest, behind)]
        if not status.of_kind("primary-undecided") or not (places[0] and places[1]):
            return None
        assert int(places[0][0]) > int(places[1][0]), places
        return advice.follow(status, newest)

    def before_boot(self, c: Any, node: Any) -> str | None:
        """Who died as the primary must not meet the cluster as that."""
        data = machines.disk(node, f"{HOME}/data")
        if "in production" not in machines.say(f"{BIN}/pg_controldata", str(data)):
            return None
        assert self.copy_anew(node), "nobody serves"
        return "copy the old primary again"
