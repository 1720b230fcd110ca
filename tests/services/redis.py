"""Redis with one primary and two replicas. A write counts when a replica has it as well."""
import socket
from typing import Any

from . import advice, machines, writer
from .by_position import ByPosition
from .service import ADDRESS, PASSWORD


class Redis(ByPosition):
    page, resource, program = "redis", "redis", "redis-server"
    needs = ["/usr/bin/redis-server"]
    folders = {"/var/lib/redis": "redis", "/etc/redis": "redis"}
    replication_port = 6379

    def prepare(self, c: Any) -> None:
        for n in c:
            machines.disk(n, "/etc/redis/redis.conf").write_text(self.files[0])

    def write(self, number: int) -> bool:
        try:
            with socket.create_connection((ADDRESS, 6379), 1.0) as line, line.makefile("rb") as answers:
                line.settimeout(writer.PATIENCE)
                line.sendall(f"AUTH {PASSWORD}\r\nSADD written {number}\r\nWAIT 1 2000\r\n".encode())
                return (answers.readline() == b"+OK\r\n" and answers.readline() == b":1\r\n"
                        and answers.readline() in (b":1\r\n", b":2\r\n"))
        except OSError:
            return False

    def ask(self, node: Any, *words: str, patience: float = 10.0) -> list[str]:
        door = node.machine.path("/run/redis/redis.sock")
        client = "env", f"REDISCLI_AUTH={PASSWORD}", "redis-cli", "-s", str(door)
        return machines.answer(*client, *words, patience=patience) or []

    def admits_strangers(self) -> bool:
        return machines.answer("redis-cli", "-h", ADDRESS, "PING") == ["PONG"]

    def is_only_primary(self, node: Any) -> bool:
        return self.ask(node, "ROLE", patience=1.0)[:1] == ["master"]

    def replicates(self, nodes: list[Any]) -> bool:
        told = [set(self.ask(n, "INFO", "replication")) for n in nodes]
        return (sum({"role:master", f"connected_slaves:{len(nodes) - 1}"} <= each for each in told) == 1
                and sum("master_link_status:up" in each for each in told) == len(nodes) - 1)

    def stored(self, node: Any) -> set[int] | None:
        words = self.ask(node, "SMEMBERS", "written")
        is_answer = words and all(word.isdigit() for word in words if word)  # an empty set is one empty line
        return {int(word) for word in words if word} if is_answer else None

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        """A restarted server knows no position, so the operator compares the data."""
        copies = self.stored(newest), self.stored(behind)
        if copies[0] is None or copies[1] is None or not status.of_kind("primary-unproven"):
            return None
        assert copies[0] > copies[1], copies
        return self.accept_loss(newest)
