"""Checks Troupe's account of one case against what the client and the alert recipient saw."""
import time
import tomllib
from typing import Any, NamedTuple

from . import alert_rules, downtime
from .manager import Troupe
from .recipient import Message
from .service import Service
from .trial import PAUSE, Trial

ORDINARY_FAILOVERS = ("power", "link", "kill", "hang")
MOST_MESSAGES = 4  # for one of them
DELIVERY = 15.0    # seconds for a message that is due
# Seconds for which the manual lets the end of a fault wait, after the service is whole.
OUTAGE_END, FINDING_END = 120.0, 40.0


class Account(NamedTuple):
    comparisons: list[downtime.Comparison]  # the last one is for the gap of the case
    messages: int
    notes: list[str]                        # differences that the service or the manual explains
    problems: list[str]


def monitor_interval(service: Service, node: Any) -> float:
    """In seconds, for the instance that serves the client."""
    monitors = tomllib.loads(service.resources or node.order("config").out)["resource"][service.resource]["monitor"]
    serving = [m for m in monitors if m.get("role") != "started"] if isinstance(monitors, list) else [monitors]
    return min(float(m["interval"].removesuffix("s")) for m in serving)


class Witness:
    """Create it before the fault."""

    def __init__(self, t: Trial, troupe: Troupe) -> None:
        self.t, self.troupe = t, troupe
        self.records_before = self.records()
        self.messages_before = len(self.messages())

    def records(self) -> list[downtime.Record]:
        return self.troupe.outages(self.t.c.up()[0])

    def messages(self) -> list[Message]:
        return alert_rules.without_repeated_calls(self.troupe.recipient.messages())

    def gaps(self) -> list[downtime.Gap]:
        to_date = time.time() - time.monotonic()
        limits = [cause.at for cause in self.t.causes[1:]] + [time.monotonic()]
        spans = (self.t.gap(cause, until) for cause, until in zip(self.t.causes, limits))
        return [downtime.Gap(cause.kinds, downtime.Span(began + to_date, ended + to_date))
                for cause, (began, ended) in zip(self.t.causes, spans)]

    def await_ends(self, records: list[downtime.Record]) -> tuple[list[Message], list[Message], list[Message]]:
        """All messages, the faults without an end, and the warnings that `troupe status` still shows."""
        since = time.monotonic()
        while True:
            messages = self.messages()
            faults = alert_rules.open_faults(messages)
            shown = self.troupe.current_findings(self.t.c.up()[0]) if any(m.finding for m in faults) else set()
            lasting = [m for m in faults if not m.outage and m.finding in shown]
            faults = [m for m in faults if m not in lasting]
            delay = max((OUTAGE_END if m.outage else FINDING_END if m.finding else 0 for m in faults), default=0)
            is_complete = not faults and not alert_rules.misreported_outages(messages, records)
            if is_complete or time.monotonic() > since + delay + DELIVERY:
                return messages, faults, lasting
            time.sleep(PAUSE)

    def judge(self, fault: str, hit: str) -> Account:
        """Call it when the service is whole again. `hit`: the name of the node that had the address."""
        service, gaps, records = self.t.service, self.gaps(), self.records()
        served = [o for o in records if [r["name"] for r in o["resources"]] != [service.guard]]
        tolerance = monitor_interval(service, self.t.c.up()[0]) + 1
        comparisons, problems = downtime.judge(gaps, self.records_before, served, tolerance, service.own_timeout,
                                               service.monitor_time)
        notes = [c.explained for c in comparisons if c.explained]
        messages, unended, lasting = self.await_ends(records)
        problems += alert_rules.misreported_outages(messages, records) + alert_rules.out_of_order(messages)
        problems += [f"no end was sent for: {m}" for m in unended]
        new = messages[self.messages_before:]
        notes += [f"still shown by status: {m.text}" for m in new if m in lasting]
        counted = [m for m in new if m not in lasting]
        if fault in ORDINARY_FAILOVERS and len(counted) > MOST_MESSAGES:
            if service.refused_start and any(m.event == "action-failed" for m in starts_on(hit, counted)):
                counted = [m for m in counted if m not in starts_on(hit, counted)]
                notes.append(f"more than {MOST_MESSAGES} messages: {service.refused_start}")
            if len(counted) > MOST_MESSAGES:
                problems.append(f"{len(counted)} messages for one failover: {[m.event for m in counted]}")
        return Account(comparisons, len(new), notes, problems)


def starts_on(node: str, messages: list[Message]) -> list[Message]:
    return [m for m in messages if m.task == "start" and m.node == node]
