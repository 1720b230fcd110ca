"""What the lab asks of a cluster manager, and how Troupe answers."""
import abc
from typing import Any

from lab import cluster

from . import advice
from .recipient import Recipient


class Manager(abc.ABC):
    name: str
    folders: dict[str, str] = {}  # that each machine has of its own, with their owners

    def __init__(self, c: Any) -> None:
        self.c = c

    @abc.abstractmethod
    def form(self, resources: str, witnesses: tuple[str, ...] = ()) -> None:
        """Switches the machines on. `resources` is their part of cluster.toml. What is fenced stays off: a real machine
        is not back within a second either."""

    @abc.abstractmethod
    def holders(self, node: Any) -> dict[str, list[str]]:
        """Where each resource runs, by this node's word. Nothing, while something is under way."""

    @abc.abstractmethod
    def status(self, node: Any) -> advice.Status:
        """What an operator reads."""

    @abc.abstractmethod
    def standby(self, node: Any, on: bool) -> None: ...

    @abc.abstractmethod
    def cleanup(self, node: Any, resource: str) -> None: ...

    @abc.abstractmethod
    def set_attribute(self, node: Any, name: str, value: str) -> None: ...

    @abc.abstractmethod
    def attribute(self, asked: Any, name: str) -> dict[str, str]:
        """By node."""

    @abc.abstractmethod
    def story(self) -> str:
        """For whoever has to find out what went wrong."""


class Troupe(Manager):
    name = "Troupe"

    def __init__(self, c: Any) -> None:
        super().__init__(c)
        self.recipient = Recipient(c.folder)

    def form(self, resources: str, witnesses: tuple[str, ...] = ()) -> None:
        c = self.c
        targets = [name for name in c.nodes if name not in witnesses]
        fencing = (f'[fence.power]\nagent = "fence_pid"\ntargets = {cluster.toml(targets)}\naction = "off"\n'
                   f'params = {{ switch = {cluster.toml(c.power.path)} }}\n')
        config = c.config(self.recipient.config() + resources, fencing=fencing, late_margin="1s")
        for name in witnesses:
            config.write_text(config.read_text().replace(f"[node.{name}]\n", f"[node.{name}]\nwitness = true\n"))
        c.form(config)

    def holders(self, node: Any) -> dict[str, list[str]]:
        return self.c.holders(node) or {}

    def status(self, node: Any) -> advice.Status:
        answer = node.troupe("status", "--json").json
        return advice.Status(answer.get("findings", []), (answer.get("cluster") or {}).get("failures", []))

    def standby(self, node: Any, on: bool) -> None:
        node.order("standby" if on else "unstandby", node.name, "--no-settle")

    def cleanup(self, node: Any, resource: str) -> None:
        node.order("cleanup", resource)

    def set_attribute(self, node: Any, name: str, value: str) -> None:
        node.order("attribute", "set", node.name, name, value)

    def attribute(self, asked: Any, name: str) -> dict[str, str]:
        noted = asked.troupe("attributes", "--json")
        every = noted.json["attributes"] if noted.status == 0 else []
        return {a["node"]: a["value"] for a in every if a["name"] == name}

    def outages(self, node: Any) -> list[dict[str, Any]]:
        return list(node.order("history", "--outages", "--all", "--json").json)

    def doubts(self, node: Any) -> list[str]:
        """Why the cluster is not healthy, would not survive the loss of a node, or cannot be patched."""
        status = node.says()
        found = [] if status["health"] == "ok" else [f"health is {status['health']}: {status['findings']}"]
        if not (status["survival"] or {}).get("tolerated_losses"):
            found.append(f"failover is not assured: {status['survival']}")
        update = self.c.run("rolling", "--dry-run", "--socket", node.control, "--ssh", "true", "--", "install-updates")
        return found + ([f"the dry run of `rolling` is refused: {update}"] if update.status != 0 else [])

    def current_findings(self, node: Any) -> set[str]:
        """The kinds, as alerts name them."""
        status = node.says()
        not_assured = status["survival"] and status["survival"]["obstacle"]
        return {f["kind"] for f in status["findings"]} | ({"failover-not-assured"} if not_assured else set())

    def story(self) -> str:
        outages = [n.troupe("history", "--outages", "--verbose").out for n in self.c.up()[:1]]
        return "\n".join([self.c.story(), "--- outages", *outages, "--- alerts", *map(str, self.recipient.messages())])
