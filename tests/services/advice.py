"""An operator who follows the advice of `troupe status`."""
import re
from typing import Any, NamedTuple


class Status(NamedTuple):
    """Two lists of `troupe status --json`."""
    findings: list[dict[str, Any]] = []
    failures: list[dict[str, Any]] = []

    def of_kind(self, *kinds: str) -> list[dict[str, Any]]:
        return [f for f in self.findings if f["kind"] in kinds]

    def failed_with(self, resource: str, agent_message: str) -> list[str]:
        """The names of the nodes on which the agent reported this."""
        return [f["node"] for f in self.failures if f["resource"] == resource and agent_message in f["note"]]


def follow(status: Status, chosen: Any) -> str | None:
    """Runs the commands that the advice gives for choosing a primary. Returns None if there is no such advice."""
    for finding in status.of_kind("primary-undecided"):
        commands = re.findall(r"`troupe (attribute set NODE [^`]*)`", finding["way_out"])
        assert commands, finding
        for command in commands:
            chosen.order(*command.replace("NODE", chosen.name).split())
        return "choose a primary"
    return None


def follow_positions(status: Status, positions: dict[str, str], newest: Any, behind: Any) -> str | None:
    """Like follow(), once the advice shows both replication positions. A position ends with a sequence number."""
    values = [positions.get(n.name, "") for n in (newest, behind)]
    shown = "".join(f["impact"] for f in status.of_kind("primary-undecided"))
    if not all(value and value in shown for value in values):
        return None
    first, second = (int(value.rpartition("-")[2]) for value in values)
    assert first > second, positions
    return follow(status, newest)


def asks_back(status: Status, node: Any) -> bool:
    """Whether the operator is told that the service needs this node, which may have newer data."""
    findings = status.of_kind("primary-undecided", "primary-unproven", "peers-awaited")
    return (any(node.name in f["nodes"] for f in findings)
            or any(node.name in f["way_out"].split(".")[0] for f in status.of_kind("replicas-lag")))
