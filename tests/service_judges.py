"""The judges of tools/test-services accept a true account of an outage, and reject each kind of false one."""
import datetime

import pytest

from services import alert_rules, downtime
from services.recipient import Message

TOLERANCE = 3.0
GAP = downtime.Gap(downtime.NODE_LOST, downtime.Span(1000, 1010))


def date(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc).strftime("%Y-%m-%d %H:%M:%S.000Z")


def record(began=1000, ended=1010, **fields):
    return {"id": 1, "cause": "node-lost", "planned": False, "ended": date(ended),
            "downtime_ms": (ended - began) * 1000, "uncertain": None, "relapses": 0, "text": "", **fields}


@pytest.mark.parametrize("records, problem", [
    ([record()], None),
    ([record(began=998)], None),
    ([record(began=991, uncertain="estimated-begin")], None),
    ([record(began=991)], "begins -9.0 s"),
    ([record(began=980, uncertain="estimated-begin")], "begins -20.0 s"),
    ([record(began=1005, uncertain="estimated-begin")], "begins +5.0 s"),
    ([record(began=1005, ended=1015)], "ends +5.0 s"),
    ([record() | {"ended": None}], "has not ended"),
    ([record(cause="standby", planned=True)], "has the cause standby"),
    ([record(planned=True)], "planned is True"),
    ([], "0 are recorded"),
    ([record(), record(id=2)], "2 are recorded"),
])
def test_record_is_compared_with_the_gap(records, problem):
    _, problems = downtime.judge([GAP], [], records, TOLERANCE)
    assert [problem in each for each in problems] == ([True] if problem else [])


@pytest.mark.parametrize("began, own_timeout, is_accepted", [(1000, 15, True), (1000, 8, False), (995, 15, False)])
def test_only_the_timeout_of_the_service_explains_a_longer_gap(began, own_timeout, is_accepted):
    _, problems = downtime.judge([GAP], [], [record(began=began, ended=1002)], TOLERANCE, own_timeout)
    assert (problems == []) == is_accepted


@pytest.mark.parametrize("began, latest, monitor_time, is_accepted", [
    (990, 1009, 4, True), (990, 1009, 0, False), (988, 1009, 4, False), (990, 995, 4, False), (1005, 1009, 4, False),
])
def test_a_slow_monitor_explains_only_an_early_range_that_contains_the_fault(began, latest, monitor_time, is_accepted):
    found = record(began=began, cause="resource-failed", latest_begin=date(latest))
    _, problems = downtime.judge([GAP._replace(causes=downtime.FAILURE)], [], [found], TOLERANCE, 0, monitor_time)
    assert (problems == []) == is_accepted


@pytest.mark.parametrize("ended, is_accepted", [(991, True), (995, False)])
def test_a_short_gap_may_be_another_pause_than_a_short_record(ended, is_accepted):
    short = GAP._replace(span=downtime.Span(1000, 1001))
    assert (downtime.judge([short], [], [record(began=990, ended=ended)], TOLERANCE)[1] == []) == is_accepted


@pytest.mark.parametrize("first_ended, problems",
                         [(950, []), (800, ["outage 1 is continued, but this is no crash loop"])])
def test_crash_loop_is_compared_by_its_added_downtime(first_ended, problems):
    before = record(first_ended - 5, first_ended, cause="resource-failed")
    after = record(cause="resource-failed", downtime_ms=15_000)
    assert downtime.judge([GAP._replace(causes=downtime.FAILURE)], [before], [after], TOLERANCE) == (
        [downtime.Comparison(10, 10)], problems)


def message(sequence, event, **fields):
    return Message(**{"sender": "n2", "node_sequence": str(sequence), "event": event, "node": "n1",
                      "severity": "critical", **fields})


LOST = message(1, "node-lost", outage="1", outage_state="began")
FENCED = message(2, "fenced")
FAILED = message(3, "action-failed", rsc="db")
OVERDUE = message(4, "problem-raised", outage="1", outage_state="overdue")
ENDED = message(5, "problem-cleared", outage="1", outage_state="ended", resources="db vip")
JOINED = message(6, "node-joined")


def problems_of(messages, outage):
    messages = alert_rules.without_repeated_calls(messages)
    return [*alert_rules.misreported_outages(messages, [outage]), *alert_rules.out_of_order(messages),
            *(f"open {m.event}" for m in alert_rules.open_faults(messages))]


@pytest.mark.parametrize("messages, outage, problem", [
    ([LOST, FENCED, FAILED, ENDED, JOINED], record(), None),
    ([LOST, FENCED, FENCED._replace(sender="n3"), ENDED, JOINED], record(), None),
    ([LOST, FENCED, FENCED, ENDED, JOINED], record(), "sent twice"),
    ([LOST, FENCED, ENDED, FENCED._replace(sender="n3"), JOINED], record(), "sent twice"),
    ([LOST, FENCED, JOINED], record(), "has sent: began"),
    ([], record(), "has sent: nothing"),
    ([LOST, ENDED._replace(outage="2"), JOINED], record(), "no such outage"),
    ([LOST, ENDED._replace(severity="info"), JOINED], record(), "not critical"),
    ([LOST, ENDED], record(), "open node-lost"),
    ([LOST, ENDED, FAILED, JOINED], record(), "sent after its end"),
    ([LOST, ENDED, JOINED, message(7, "action-failed", rsc="db")], record(), "open action-failed"),
    ([], record(planned=True), None),
    ([LOST, ENDED, JOINED], record(planned=True), "has sent: began ended"),
    ([OVERDUE, ENDED], record(planned=True), "has sent: overdue ended"),
    ([OVERDUE, ENDED], record(began=970, planned=True), None),
])
def test_alerts_are_judged(messages, outage, problem):
    problems = problems_of(messages, outage)
    assert any(problem in each for each in problems) if problem else problems == []
