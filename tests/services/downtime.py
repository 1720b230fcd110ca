"""Compares the client's gaps with `troupe history --outages`. The rules are docs/reference/outages.md."""
import datetime
from typing import Any, NamedTuple

Record = dict[str, Any]

NODE_LOST = ("node-lost",)
ALL_OFF = ("node-rebooted", "node-lost", "node-fenced")  # depends on whether the node returns in time
FAILURE = ("resource-failed", "unit-restarted")
STANDBY = ("standby",)

CRASH_LOOP = 120.0  # seconds within which a further failure continues an outage
LAST_WRITE = 10.0   # seconds by which an estimated begin may be early
ESTIMATED = "the begin is estimated from the last write to the data directory"
SLOW_MONITOR = "the range begins with the last good monitor, and each monitor takes seconds"
OWN_TIMEOUT = "the service waits for its own timeout, while its monitors pass"


class Span(NamedTuple):
    began: float  # seconds since 1970
    ended: float

    def seconds(self) -> float:
        return self.ended - self.began


class Gap(NamedTuple):
    """What the client saw of one cause."""
    causes: tuple[str, ...]  # the record must have one of them
    span: Span


class Comparison(NamedTuple):
    gap: float
    recorded: float
    explained: str = ""  # why they differ
    problem: str = ""


def seconds_of(date: str) -> float:
    return datetime.datetime.fromisoformat(date).timestamp()


def early_begin(o: Record, gap: Span, monitor_time: float) -> tuple[float, str]:
    """Seconds by which the begin may be early beyond the tolerance, and why."""
    if o["uncertain"] == "estimated-begin":
        return LAST_WRITE, ESTIMATED
    # The fault may hit at the end of the next monitor. The range must still contain it.
    if monitor_time and o["cause"] in FAILURE and seconds_of(o["latest_begin"]) >= gap.began:
        return 2 * monitor_time, SLOW_MONITOR
    return 0, ""


def compare(gap: Span, recorded: Span, tolerance: float, early: tuple[float, str], own_timeout: float) -> Comparison:
    """The begin may be early, but not late. The client's gap may end late, within the service's timeout."""
    result = Comparison(gap.seconds(), recorded.seconds())
    if max(gap.seconds(), recorded.seconds()) <= tolerance:
        return result  # so short a gap may be another pause of the service than the recorded one
    if abs(gap.began - recorded.began) <= tolerance < gap.ended - recorded.ended and gap.seconds() <= own_timeout:
        return result._replace(explained=OWN_TIMEOUT)
    if abs(gap.ended - recorded.ended) <= tolerance:
        excess = recorded.seconds() - gap.seconds()
        if abs(excess) <= tolerance:
            return result
        if 0 < excess <= early[0] + tolerance:
            return result._replace(explained=early[1])
    return result._replace(problem=f"the record begins {recorded.began - gap.began:+.1f} s and ends "
                                   f"{recorded.ended - gap.ended:+.1f} s from the client's gap; "
                                   f"the tolerance is {tolerance:.1f} s")


def judge(gaps: list[Gap], before: list[Record], after: list[Record],
          tolerance: float, own_timeout: float = 0, monitor_time: float = 0) -> tuple[list[Comparison], list[str]]:
    """One comparison for each gap, and the problems."""
    old = {o["id"]: o for o in before}
    changed = [o for o in after if o["id"] not in old or o["downtime_ms"] != old[o["id"]]["downtime_ms"]]
    if unfinished := [f"outage {o['id']} has not ended" for o in after if not o["ended"]]:
        return [], unfinished
    if len(changed) != len(gaps):
        texts = [o["text"] for o in changed]
        return [], [f"{len(gaps)} outages are expected, and {len(changed)} are recorded: {texts}"]
    comparisons, problems = [], []
    for gap, o in zip(gaps, changed):
        earlier = old.get(o["id"])
        ended = seconds_of(o["ended"])
        recorded = Span(ended - (o["downtime_ms"] - (earlier["downtime_ms"] if earlier else 0)) / 1000, ended)
        if o["cause"] not in gap.causes or o["planned"] != (gap.causes == STANDBY):
            problems.append(f"outage {o['id']} has the cause {o['cause']}, and planned is {o['planned']}")
        if earlier and (gap.causes != FAILURE or recorded.began - seconds_of(earlier["ended"]) > CRASH_LOOP):
            problems.append(f"outage {o['id']} is continued, but this is no crash loop")
        comparisons.append(compare(gap.span, recorded, tolerance, early_begin(o, gap.span, monitor_time), own_timeout))
        if comparisons[-1].problem:
            problems.append(f"outage {o['id']}: {comparisons[-1].problem}")
    return comparisons, problems
