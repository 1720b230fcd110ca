"""Predicts the state of Keepalived after each event. The real Keepalived must confirm each prediction."""
from dataclasses import dataclass, replace

from .scenario import SERVICE_LINK, TRACKED_LINK, Event

LOWEST_PRIORITY, HIGHEST_PRIORITY = 1, 254  # Keepalived keeps a weighted priority in this range


@dataclass(frozen=True)
class World:
    services: tuple
    masters: tuple  # a node or None for each service
    stopped: frozenset = frozenset()
    crashed: frozenset = frozenset()
    faults: frozenset = frozenset()  # (node, script or link)
    promotions: frozenset = frozenset()  # (node, index of the service) that became master in the last event

    @classmethod
    def initial(cls, services):
        return cls(services, (None,) * len(services)).elect()

    @property
    def nodes(self):
        return sorted(self.services[0].priorities)

    @property
    def running(self):
        return [node for node in self.nodes if node not in self.stopped | self.crashed]

    @property
    def connected(self):
        return [node for node in self.running if (node, SERVICE_LINK) not in self.faults]

    def candidates(self, service):
        """{node: effective priority} of the nodes that run without a fault."""
        found = {}
        for node in self.connected:
            tracks = [(track.weight, (node, track.name) in self.faults) for track in service.effective_tracks]
            if (0, True) not in tracks:
                change = sum(weight for weight, fails in tracks if fails == (weight < 0))
                found[node] = min(max(service.priorities[node] + change, LOWEST_PRIORITY), HIGHEST_PRIORITY)
        return found

    def state(self, node, service):
        """None for a machine that is off."""
        if node not in self.running:
            return None if node in self.crashed else "STOP"
        if node == self.masters[self.services.index(service)]:
            return "MASTER"
        return "BACKUP" if node in self.candidates(service) else "FAULT"

    def elect(self):
        masters = []
        for service, master in zip(self.services, self.masters):
            candidates = self.candidates(service)
            stays = master in candidates and not service.preempt
            masters.append(master if stays else max(candidates, key=candidates.get, default=None))
        promoted = {(new, index) for index, new in enumerate(masters) if new not in (None, self.masters[index])}
        return replace(self, masters=tuple(masters), promotions=self.promotions | promoted)

    def after(self, event):
        kind, node, subject = event
        if kind == "restart":
            between = self.after(Event("stop", node))
            end = between.after(Event("start", node))
            return replace(end, promotions=between.promotions | end.promotions)
        links = {(node, SERVICE_LINK), (node, TRACKED_LINK)}  # a machine boots with its links up
        change = {
            "fail": {"faults": self.faults | {(node, subject)}},
            "down": {"faults": self.faults | {(node, subject)}},
            "pass": {"faults": self.faults - {(node, subject)}},
            "up": {"faults": self.faults - {(node, subject)}},
            "stop": {"stopped": self.stopped | {node}},
            "start": {"stopped": self.stopped - {node}},
            "crash": {"crashed": self.crashed | {node}, "faults": self.faults - links},
            "boot": {"crashed": self.crashed - {node}},
        }[kind]
        return replace(self, promotions=frozenset(), **change).elect()
