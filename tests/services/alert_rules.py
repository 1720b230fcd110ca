"""Judges the messages that a recipient got. The rules are docs/reference/alerts.md."""
import re

from .downtime import Record
from .recipient import Message

OVERDUE_MS = 30_000
BRIEF_MS = 1000
LOCAL = ("quorum-lost", "quorum-regained")  # each node sends its own

# For each fault, the events that end it and the fields in which both agree.
FINDING = ("finding", "node", "rsc", "device", "name")
ENDS = {
    "node-lost": {"node-joined": ("node",)},
    "node-assumed-off": {"node-joined": ("node",)},
    "fenced": {"node-joined": ("node",)},
    "fence-failed": {"fenced": ("node",), "node-joined": ("node",)},
    "action-failed": {"action-succeeded": ("rsc",)},
    "stop-failed": {"action-succeeded": ("rsc", "node"), "fenced": ("node",)},
    "quorum-lost": {"quorum-regained": ("node",)},
    "device-unusable": {"device-usable": ("device", "checked_from")},
    "warning-raised": {"warning-cleared": FINDING},
    "problem-raised": {"problem-cleared": FINDING},
}


def ends(end: Message, fault: Message) -> bool:
    if end.outage_state == "ended":
        if fault.event == "action-failed":
            return fault.rsc in end.resources.split()
        return fault.event == "problem-raised" and fault.outage == end.outage
    fields = ENDS.get(fault.event, {}).get(end.event)
    return fields is not None and all(getattr(end, f) == getattr(fault, f) for f in fields)


def is_same_event(a: Message, b: Message) -> bool:
    return a._replace(sender="") == b._replace(sender="")


def without_repeated_calls(messages: list[Message]) -> list[Message]:
    """A new leader may repeat the last call of the previous one."""
    kept: list[Message] = []
    last = None
    for m in messages:
        if m.event in LOCAL or not (last and last.sender != m.sender and is_same_event(last, m)):
            kept.append(m)
        if m.event not in LOCAL:
            last = m
    return kept


def open_faults(messages: list[Message]) -> list[Message]:
    return [m for at, m in enumerate(messages)
            if m.event in ENDS and not any(ends(later, m) for later in messages[at + 1:])]


def out_of_order(messages: list[Message]) -> list[str]:
    problems = []
    for at, m in enumerate(messages):
        if any(is_same_event(earlier, m) for earlier in messages[:at]):
            problems.append(f"sent twice: {m}")
        if m.event not in LOCAL and any(ends(earlier, m) and int(earlier.node_sequence) > int(m.node_sequence)
                                        for earlier in messages[:at]):
            problems.append(f"sent after its end: {m}")
    return problems


def misreported_outages(messages: list[Message], records: list[Record]) -> list[str]:
    known = {str(o["id"]) for o in records}
    problems = [f"no such outage is recorded: {m}" for m in messages if m.outage and m.outage not in known]
    problems += [f"not critical: {m}" for m in messages if m.outage and m.severity != "critical"
                 and m.event != "warning-cleared"]
    for o in records:
        states = "".join(f"{m.outage_state} " for m in messages if m.outage == str(o["id"]))
        overdue = "(overdue )?" if o["downtime_ms"] >= OVERDUE_MS else ""
        if o["planned"]:
            expected = "(overdue ended )?" if overdue else ""
        else:  # each failure of a crash loop may begin it again
            expected = f"(began {overdue}ended ){{1,{1 + o['relapses']}}}"
            if o["relapses"] or o["downtime_ms"] <= BRIEF_MS:
                expected = f"ended |(ended )?{expected}"
        if not re.fullmatch(expected, states):
            problems.append(f"outage {o['id']} ({o['text']}) has sent: {states.strip() or 'nothing'}")
    return problems
