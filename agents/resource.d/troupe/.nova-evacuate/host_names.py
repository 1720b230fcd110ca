"""Finds a node's compute services in Nova.

Nova keeps a service record until it is deleted, so a node can have several. A record with a similar name can also
belong to another host. That host is not fenced, and its instances would run twice if they were evacuated."""
import time
from typing import Dict, List, Optional, Set, Tuple

from nova_api import Nova, Record
from troupe_api import HOST_ATTRIBUTE

SILENCE = 25.0  # seconds; by default, nova-compute reports every 10 s
HEARTBEATS = 2  # one change of a record can be an operator's, or a report that was sent before the fencing


def normalized(name: str) -> str:
    return name.lower().rstrip(".")


class HostNames:
    """`nodes` is the result of Cluster.nodes()."""

    def __init__(self, nodes: Dict[str, Record], node: str):
        self.nodes, self.node = nodes, node
        self.name = self.name_of(node)

    def name_of(self, node: str) -> str:
        return str(self.nodes.get(node, {}).get("nova_host") or node)

    def is_exact(self, host: str, node: str) -> bool:
        return normalized(host) == normalized(self.name_of(node))

    def is_similar(self, host: str, node: str) -> bool:
        """Whether one name is the other with a domain. A name from the attribute must match exactly."""
        short, full = sorted((normalized(host), normalized(node)), key=len)
        return not self.nodes.get(node, {}).get("nova_host") and full.startswith(short + ".")

    def candidates(self, services: List[Record]) -> List[Record]:
        return [s for s in services if self.is_exact(s["host"], self.node) or (
            self.is_similar(s["host"], self.node) and not any(self.is_exact(s["host"], n) for n in self.nodes))]

    def is_certain(self, service: Record, candidates: List[Record]) -> bool:
        """Whether the name alone shows that the service is the node's."""
        return self.is_exact(service["host"], self.node) or (
            len(candidates) == 1 and not any(self.is_similar(service["host"], n) for n in self.nodes if n != self.node))

    def doubtful(self, candidates: List[Record]) -> List[Record]:
        """A host runs one nova-compute. If that reports under the exact name, another one that is up is not its own."""
        reports = any(self.is_exact(s["host"], self.node) and s["state"] == "up" for s in candidates)
        return [s for s in candidates if not self.is_certain(s, candidates) and not (reports and s["state"] == "up")]

    def remedy(self) -> str:
        return f"`troupe attribute set {self.node} {HOST_ATTRIBUTE} NAME`"

    def unknown(self) -> str:
        return f"Nova has no compute host named {self.name}. Set its name in Nova with {self.remedy()}"

    def ambiguous(self, services: List[Record]) -> str:
        return (f"it is unclear whether node {self.node} is Nova's host {' or '.join(s['host'] for s in services)}. "
                f"Delete unused compute services, or run {self.remedy()}")


def check_host(nova: Nova, services: List[Record], names: HostNames) -> str:
    """Returns what would delay or prevent the evacuation of a node that is running now."""
    candidates = names.candidates(services)
    if not candidates:
        return names.unknown()
    unclear = [s for s in names.doubtful(candidates) if s["state"] == "up" or nova.servers_on(s["host"])]
    if unclear or not any(names.is_certain(s, candidates) for s in candidates):
        return names.ambiguous(candidates)
    return ""


class FencedHost:
    """Where names do not decide, heartbeats do: a fenced host sends none."""

    def __init__(self, nova: Nova):
        self.nova = nova
        self.first_seen: Dict[str, float] = {}  # by service id, as are the next two
        self.updates: Dict[str, Set[Optional[str]]] = {}
        self.foreign: Set[str] = set()

    def force_down(self, names: HostNames) -> Tuple[List[str], str]:
        """Returns the hosts to evacuate, and a problem if there may be more."""
        candidates = names.candidates(self.nova.services())
        possible = [s for s in candidates if not self.is_foreign(s, names, candidates)]
        if not possible:
            return [], names.unknown()
        own, unclear = possible, []
        doubtful = names.doubtful(candidates)
        if len(candidates) > 1 or doubtful:
            occupied = [s for s in possible if s["state"] == "up" or self.nova.servers_on(s["host"])]
            in_use = [s for s in possible if s in occupied or s["forced_down"]]
            own = [s for s in in_use if s not in doubtful or self.is_last_to_report(s, possible, doubtful, in_use)]
            unclear = [s for s in occupied if s not in own]
        # An earlier name is down already. Forcing it would change its time, and no heartbeat would ever clear it.
        latest = max(possible, key=lambda s: str(s["updated_at"] or ""))
        for service in own:
            if not service["forced_down"] and (service is latest or service["state"] == "up"):
                self.nova.force_down(service, True)
        return [s["host"] for s in own], names.ambiguous(unclear) if unclear else ""

    def is_foreign(self, service: Record, names: HostNames, candidates: List[Record]) -> bool:
        """Remembers the answer, because the evidence is lost when a service is forced down."""
        self.first_seen.setdefault(service["id"], time.monotonic())
        updates = self.updates.setdefault(service["id"], set())
        if len(updates) <= HEARTBEATS:
            updates.add(service["updated_at"])
        if names.is_exact(service["host"], names.node):
            return False
        reports = service["state"] == "up" and len(updates) > HEARTBEATS
        if not names.is_certain(service, candidates) and (reports or service not in names.doubtful(candidates)):
            self.foreign.add(service["id"])
        return service["id"] in self.foreign

    def is_last_to_report(self, service: Record, possible: List[Record], doubtful: List[Record],
                          in_use: List[Record]) -> bool:
        """Whether the service has fallen silent, and the others look like records of the node's earlier names."""
        is_silent = service["state"] == "down" or (
            len(self.updates[service["id"]]) == 1 and time.monotonic() - self.first_seen[service["id"]] >= SILENCE)
        return is_silent and all(
            other["state"] == "down" and not (other in doubtful and other in in_use)
            and (other["updated_at"] or "") < (service["updated_at"] or "") for other in possible if other != service)
