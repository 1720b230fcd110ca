"""Runs random sites and events on the real Keepalived and on their import. The holders and notify calls must agree.

TROUPE_KEEPALIVED_SEEDS=FIRST..LAST, or a list such as 3,8..10, replaces the seeds of test_seed.
"""
import os

import pytest

from comparison.accepted import FIRST_TO_JOIN, NOPREEMPT_AFTER_QUORUM, RULES
from comparison.configuration import configuration
from comparison.generator import draw
from comparison.products import run_keepalived, run_troupe
from comparison.scenario import Instance, Scenario, Service, Track
from lab import keepalived
from project import SOURCE

SINGLE = (Instance("VI_1", ("10.66.0.200",)),)
SEVERAL = (Instance("VI_1", ("10.66.0.200", "10.66.0.201", "10.66.0.202")),)
SYNCED = (*SINGLE, Instance("VI_2", ("10.66.0.201",)))
PAIR, THREE = {"n1": 150, "n2": 100}, {"n1": 150, "n2": 100, "n3": 50}
# The smallest scenario of each disagreement that has been found. A seed changes its meaning with the generator.
CASES = {
    "only-voter-loses-its-link": Scenario.of(Service(SINGLE, THREE), "stop n2; restart n3; down n1 eth0"),
    "restart-without-quorum": Scenario.of(Service(SINGLE, THREE), "crash n2; crash n3; restart n1"),
    "start-without-the-only-voter": Scenario.of(Service(SINGLE, THREE),
                                                "stop n1; stop n2; start n1; crash n3; start n2"),
    "weighted-link-in-a-sync-group": Scenario.of(Service(SYNCED, PAIR, tracks=(Track("eth1", -15),)), "down n1 eth1"),
    "group-returns-to-its-only-candidate": Scenario.of(
        Service(SEVERAL, {"n1": 100, "n2": 150}, tracks=(Track("web"),)),
        "fail n1 web; down n2 eth0; up n2 eth0; down n2 eth0; up n2 eth0"),
}


def chosen_seeds():
    ranges = [part.split("..") for part in os.environ.get("TROUPE_KEEPALIVED_SEEDS", "1..12").split(",")]
    return [seed for ends in ranges for seed in range(int(ends[0]), int(ends[-1]) + 1)]


def disagreements(make_lab, scenario, **options):
    """Prints the scenario, and each step of both products."""
    if reason := keepalived.missing():
        pytest.skip(reason)
    print(f"{scenario!r}\n\nkeepalived.conf of n1:\n{configuration(scenario, 'n1')}")
    found = []
    for number, step in enumerate(run_troupe(make_lab, scenario, run_keepalived(make_lab, scenario), **options)):
        print(f"    accepted differences: {', '.join(step.accepted) or 'none'}")
        found += [f"step {number}, `{step.event or 'the start'}`: {text}" for text in step.lasting + step.calls]
        if step.lasting:  # later steps would begin in different states
            break
    return found


def check(make_lab, name, scenario):
    if found := disagreements(make_lab, scenario):
        pytest.fail("\n".join([f"{name}: {'; '.join(map(str, scenario.events))}", *map(repr, scenario.services),
                               *found]), pytrace=False)


@pytest.mark.parametrize("seed, length", [pytest.param(32, 2, id="pair"), pytest.param(19, 3, id="three")])
def test_short_sequence(make_lab, seed, length):
    check(make_lab, f"seed {seed}", draw(seed, length))


@pytest.mark.slow
@pytest.mark.parametrize("seed", chosen_seeds())
def test_seed(make_lab, seed):
    check(make_lab, f"seed {seed}", draw(seed))


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_case(make_lab, name):
    check(make_lab, name, CASES[name])


@pytest.mark.slow
def test_a_planted_failback_is_found(make_lab):
    scenario = Scenario.of(Service(SINGLE, THREE, preempt=False, tracks=(Track("web"),)), "fail n1 web; pass n1 web")
    found = disagreements(make_lab, scenario, edit=lambda text: text.replace("stickiness = 100000", "stickiness = 1"))
    assert found[0] == "step 2, `pass n1 web`: holders of 10.66.0.200: Keepalived ['n2'], Troupe ['n1']"


@pytest.mark.slow
def test_a_planted_needless_call_is_found(make_lab):
    extra = '{ on = ["active"], command = ["/run/node/record", "notify_states", "INSTANCE", "VI_1", "BACKUP"] }, '
    scenario = Scenario.of(Service(SINGLE, PAIR, notify=("notify_states",)), "stop n1")
    found = disagreements(make_lab, scenario, edit=lambda text: text.replace("hook = [", f"hook = [{extra}"))
    assert found == ["step 1, `stop n1`: calls of n2 notify_states INSTANCE VI_1: "
                     "Keepalived MASTER; Troupe BACKUP, MASTER"]


@pytest.mark.parametrize("page, sentence",
                         [*((each.page, each.sentence) for each in RULES), NOPREEMPT_AFTER_QUORUM, FIRST_TO_JOIN],
                         ids=[*(each.name for each in RULES), "nopreempt_after_quorum", "first_to_join"])
def test_the_manual_names_the_accepted_difference(page, sentence):
    assert sentence in " ".join((SOURCE / page).read_text().split())


def test_the_seeds_cover_every_event_and_setting():
    scenarios = [draw(seed) for seed in range(1, 41)]
    services = [service for each in scenarios for service in each.services]
    assert {event.kind for each in scenarios for event in each.events} == {
        "fail", "pass", "down", "up", "stop", "start", "restart", "crash", "boot"}
    assert {(track.name == "eth1", (track.weight > 0) - (track.weight < 0)) for each in services
            for track in each.tracks} == {(is_link, sign) for is_link in (False, True) for sign in (-1, 0, 1)}
    assert [field for field in Service._fields if len({repr(getattr(each, field)) for each in services}) < 2] == []
