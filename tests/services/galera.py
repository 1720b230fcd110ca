"""MariaDB with Galera: three primaries, and an address where one of them is."""
import contextlib
import socket
import subprocess
from typing import Any, Iterator

from . import advice, machines
from .mysql import CLIENT, SOCKET, Mysql
from .service import ADDRESS
from .trial import wait


class Galera(Mysql):
    page, resource = "galera", "galera"

    def prepare(self, c: Any) -> None:
        options = 'wsrep_provider_options = "'
        self.files[0] = self.files[0].replace(options, f"{options}gcache.size=32M;")
        self.install(c)

    def admits_strangers(self) -> bool:
        """A member greets each address that may join."""
        with contextlib.suppress(ConnectionError), socket.create_connection((ADDRESS, 4567), 10) as line:
            return line.recv(1) != b""
        return False

    def is_whole(self, nodes: list[Any]) -> bool:
        wanted = {f"wsrep_cluster_size\t{len(nodes)}", "wsrep_local_state\t4", "wsrep_cluster_status\tPrimary"}
        return all(wanted <= set(self.ask(n, "SHOW STATUS LIKE 'wsrep_%'") or []) for n in nodes)

    @contextlib.contextmanager
    def lagging(self, node: Any, primary: Any) -> Iterator[None]:
        """A backup holds the read lock. The member applies nothing, and the others do not wait for it."""
        client = [*CLIENT, f"--socket={node.machine.path(SOCKET)}", "--user=root"]
        with subprocess.Popen(client, stdin=subprocess.PIPE, text=True) as session:
            print("FLUSH TABLES WITH READ LOCK;", file=session.stdin, flush=True)
            wait("the member has left flow control",
                 lambda: self.ask(node, "SHOW STATUS LIKE 'wsrep_local_state'") == ["wsrep_local_state\t2"])
            yield

    def is_running(self, node: Any) -> bool:
        """The server is about to join. Before that, the agent runs one that only recovers the position."""
        commands = (machines.read(f"/proc/{pid}/cmdline") for pid in machines.processes(node, self.program))
        return any("--wsrep-cluster-address" in command for command in commands)

    def has_lost_majority(self, nodes: list[Any]) -> bool:
        question = "SHOW STATUS LIKE 'wsrep_cluster_status'"
        return not any(self.ask(n, question) == ["wsrep_cluster_status\tPrimary"] for n in nodes)

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        return advice.follow_positions(status, self.manager.attribute(newest, "galera-last-committed"), newest, behind)
