"""Compares what the cluster claims with the agents' own log. Pure. Each judge returns its complaints."""
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]
Log = Sequence[Sequence[str]]        # the lines of run_log.py
Places = dict[str, dict[str, str]]   # resource: {node: role}
ROLE_SUFFIX = "/promoted"            # see resource.d/troupe-lab/moody


def places_in(log: Log) -> Places:
    active: set[tuple[str, str]] = set()
    for _, node, instance, action in log:
        if action == "dead":
            active = {each for each in active if each[1] != node}
        elif action == "stop":
            active.discard((instance, node))
        else:
            active.add((instance, node))
    places: Places = {}
    for instance, node in sorted(active):  # a role sorts after its resource
        role = "promoted" if instance.endswith(ROLE_SUFFIX) else "started"
        places.setdefault(instance.removesuffix(ROLE_SUFFIX), {})[node] = role
    return places


def wrong_status(status: Json, real: Places) -> list[str]:
    """Unless the health is ok, a resource that is shown as failed or in transition makes no claim."""
    shown: Places = {}
    undecided = set()
    for holder in status["cluster"]["holders"]:
        if holder["phase"] == "running" and not holder["open_act"]:
            shown.setdefault(holder["resource"], {})[holder["node"]] = holder["role"]
        elif status["health"] != "ok":
            undecided.add(holder["resource"])
    return [f"status of {status['node']} ({status['health']}) shows {name} on {shown.get(name, {})}, "
            f"but it runs on {real.get(name, {})}"
            for name in sorted({*shown, *real} - undecided) if shown.get(name) != real.get(name)]


@dataclass
class FalseHealth:
    """After a fault, a node may report ok until a monitor or the log has caught up, but no longer than `grace`."""
    grace: float
    since: dict[str, tuple[float, list[str]]] = field(default_factory=dict)

    def observe(self, now: float, node: str, status: Json | None, real: Places) -> list[str]:
        wrong = wrong_status(status, real) if status and status["health"] == "ok" else []
        if node not in self.since or self.since[node][1] != wrong:
            self.since[node] = (now, wrong)
        return wrong if now - self.since[node][0] > self.grace else []


@dataclass
class Outcome:
    """What is known when a command has reported success."""
    log: Log
    began: int    # the length of the log before the command
    status: Json  # of the node that took the command, or of another if that one has gone

    @property
    def places(self) -> Places:
        return places_in(self.log)

    def happened(self, node: str, instance: str, action: str) -> bool:
        return any(list(line[1:]) == [node, instance, action] for line in self.log[self.began:])


Effect = Callable[[Outcome], list[str]]


def unless(condition: bool, complaint: str) -> list[str]:
    return [] if condition else [complaint]


def all_of(*effects: Effect) -> Effect:
    return lambda o: [complaint for effect in effects for complaint in effect(o)]


def runs(resource: str, node: str | None = None, role: str | None = None) -> Effect:
    def judge(o: Outcome) -> list[str]:
        real = o.places.get(resource, {})
        return unless(any(node in (None, n) and role in (None, r) for n, r in real.items()),
                      f"{resource} is not {role or 'running'} on {node or 'any node'}: {real}")
    return judge


def absent(resource: str | None = None, node: str | None = None) -> Effect:
    return lambda o: [f"{name} still runs on {n}" for name, nodes in o.places.items() for n in nodes
                      if resource in (None, name) and node in (None, n)]


def restarted(resource: str) -> Effect:
    """Each earlier instance has stopped, and as many run again."""
    def judge(o: Outcome) -> list[str]:
        before, after = places_in(o.log[:o.began]).get(resource, {}), o.places.get(resource, {})
        kept = [node for node in before if not o.happened(node, resource, "stop")]
        return (unless(not kept, f"{resource} was not stopped on {kept}")
                + unless(sorted(before.values()) == sorted(after.values()), f"{resource} was {before}, and is {after}"))
    return judge


def undisturbed(o: Outcome) -> list[str]:
    return [f"unexpected action: {' '.join(line[1:])}" for line in o.log[o.began:]]


def powered_off(node: str) -> Effect:
    return lambda o: unless(o.happened(node, "-", "dead"), f"{node} was not powered off")


def has_directive(kind: str, subject: str) -> Effect:
    return lambda o: unless((kind, subject) in [(d["kind"], d["subject"]) for d in o.status["cluster"]["directives"]],
                            f"there is no {kind} directive for '{subject}'")


def no_failures(o: Outcome) -> list[str]:
    return [f"{f['resource']} still has a fail count on {f['node']}" for f in o.status["cluster"]["failures"]]


def not_in_progress(operation: int) -> Effect:
    return lambda o: [f"operation {operation} is still {each['state']}" for each in o.status["cluster"]["operations"]
                      if each["id"] == operation and each["state"] in ("running", "cancelling")]


def updated_while_empty(nodes: Sequence[str], visits: Callable[[], list[tuple[str, int]]]) -> Effect:
    """`visits`: each node on which the command of `rolling` ran, with the length of the log at that time."""
    def judge(o: Outcome) -> list[str]:
        visited = sorted(node for node, _ in visits())
        return unless(visited == sorted(nodes), f"the command ran on {visited}, not once on each of {nodes}") + [
            f"{name} ran on {node} during its update" for node, length in visits()
            for name, where in places_in(o.log[:length]).items() if node in where]
    return judge
