"""Compares what Troupe did after an event with what Keepalived did."""
from typing import NamedTuple

from .accepted import RULES, calls_of_first_to_join
from .scenario import Event
from .vrrp import World


class Context(NamedTuple):
    event: Event | None  # None for the start
    world: World  # after the event
    quorate: bool = True  # this and the next two are what Troupe reports
    voters: int = 0
    settled: bool = True
    previous: "Context | None" = None

    def after(self, event):
        return Context(event, self.world.after(event), previous=self)


class Comparison(NamedTuple):
    event: Event | None
    lasting: list[str]  # differences of holders and last states
    calls: list[str]  # differences of the calls that led there
    accepted: list[str]  # the names of the rules that applied


def text_of(calls):
    return ", ".join(" ".join(call).strip() for call in calls) or "none"


def describe(product, event, step):
    lines = [f"{product}, after `{event or 'the start'}`: "
             + ", ".join(f"{ip} on {'+'.join(nodes) or 'no node'}" for ip, nodes in step.holders.items())]
    lines += [f"    {' '.join(source)}: {text_of(calls)}" for source, calls in step.calls.items() if calls]
    return "\n".join(lines)


def compare(context, keepalived, troupe):
    expected, accepted = keepalived, []
    for rule in RULES:
        if (adjusted := rule.adjust(context, expected, troupe.before)) != expected:
            expected = adjusted
            accepted.append(rule.name)
    lasting = [f"holders of {ip}: Keepalived {keepalived.holders[ip]}, Troupe {nodes}"
               for ip, nodes in troupe.holders.items() if nodes != expected.holders[ip]]
    lasting += [f"last state of {' '.join(source)}: Keepalived {keepalived.states[source]}, Troupe {state}"
                for source, state in troupe.states.items() if state != expected.states[source]]
    if not context.settled:
        lasting.append("Troupe has not settled: it lacks quorum, misjudges a node, or has an action in progress")

    def is_expected(source, made):
        return made in (expected.calls[source], calls_of_first_to_join(context, keepalived, source, troupe.before))

    # The calls at the start are not comparable: Keepalived boots, but Troupe gets new addresses in a running cluster.
    calls = [f"calls of {' '.join(source)}: Keepalived {text_of(keepalived.calls[source])}; Troupe {text_of(made)}"
             + (f"; expected of Troupe {text_of(expected.calls[source])}" if accepted else "")
             for source, made in troupe.calls.items() if context.event and not is_expected(source, made)]
    return Comparison(context.event, lasting, calls, accepted)
