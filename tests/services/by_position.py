"""What the services that are promoted by position have in common: the cluster's record of their synchronous set."""
import abc
from typing import Any

from .service import Service


class ByPosition(Service):
    @abc.abstractmethod
    def replicates(self, nodes: list[Any]) -> bool:
        """By the servers' own word, one of these is the primary, and the others follow it."""

    def record(self, asked: Any) -> dict[str, Any]:
        cluster = (asked.status() or {}).get("cluster") or {}
        return next(iter(cluster.get("replication", [])), {"primary": None, "instances": []})

    def members(self, asked: Any) -> list[str]:
        return [each["node"] for each in self.record(asked)["instances"] if each["synchronous"]]

    def is_whole(self, nodes: list[Any]) -> bool:
        record = self.record(nodes[0])
        current = [each["node"] for each in record["instances"]
                   if each["synchronous"] and (each["node"] == record["primary"] or each["lag"] == 0)]
        return current == [n.name for n in nodes] == self.members(nodes[0]) and self.replicates(nodes)

    def accept_loss(self, chosen: Any) -> str | None:
        """The command is refused until the old primary is fenced."""
        answer = chosen.troupe("promote", self.resource, chosen.name, "--lose-data")
        return "choose a primary" if answer.status == 0 else None
