"""Each judge of tools/torture accepts a correct history and rejects a wrong one."""
import pytest

from lab.run_log import RunLog
from lab.torture import judges

BEFORE = "n1 db start, n1 store start, n2 store start, n1 store/promoted start"
PLACES = {"db": {"n1": "started"}, "store": {"n1": "promoted", "n2": "started"}}
FAILOVER = "n1 - dead, n2 db start, n2 store/promoted start"


def log(*parts):
    return [["0", *line.split()] for part in parts for line in part.split(",") if line]


def status(places=PLACES, health="ok", open_act=None, **lists):
    holders = [{"resource": name, "node": node, "role": role, "phase": "running", "open_act": open_act}
               for name, nodes in places.items() for node, role in nodes.items()]
    return {"node": "n1", "health": health, "cluster": {"holders": holders, **lists}}


def outcome(since="", **lists):
    return judges.Outcome(log(BEFORE, since), len(log(BEFORE)), status(**lists))


def test_the_log_gives_places_and_roles():
    assert judges.places_in(log(BEFORE)) == PLACES
    assert judges.places_in(log(BEFORE, FAILOVER)) == {"db": {"n2": "started"}, "store": {"n2": "promoted"}}


@pytest.mark.parametrize("since, resource", [
    ("n1 db stop", "db"), ("n1 db stop, n2 db start", "db"), ("n2 db start", "db"), ("n3 extra start", "extra"),
    ("n1 store/promoted stop", "store"), ("n1 store/promoted stop, n2 store/promoted start", "store")])
def test_a_wrong_place_or_role_in_status(since, resource):
    real = judges.places_in(log(BEFORE, since))
    assert judges.wrong_status(status(real), real) == []
    complaint, = judges.wrong_status(status(), real)
    assert f"shows {resource} on" in complaint


def test_an_open_action_is_no_excuse_if_the_health_is_ok():
    assert judges.wrong_status(status(health="in-progress", open_act="stop"), {}) == []
    assert len(judges.wrong_status(status(open_act="stop"), PLACES)) == 2


def test_false_health_has_a_limited_grace():
    judge, real = judges.FalseHealth(grace=10), {"store": PLACES["store"]}
    timeline = [(0, status()), (9, status(health="critical")), (12, status()), (22, status()), (23, status())]
    assert [len(judge.observe(now, "n1", shown, real)) for now, shown in timeline] == [0, 0, 0, 0, 1]


RESTART = "n1 db stop, n1 db start"
EFFECTS = {
    "node": (judges.runs("db", "n2"), outcome(FAILOVER), outcome()),
    "role": (judges.runs("store", "n2", "promoted"), outcome(FAILOVER), outcome()),
    "stop": (judges.absent("db"), outcome("n1 db stop"), outcome(FAILOVER)),
    "standby": (judges.absent(node="n2"), outcome("n2 store stop"), outcome()),
    "no restart": (judges.restarted("db"), outcome(RESTART), outcome()),
    "half a restart": (judges.restarted("db"), outcome(RESTART), outcome("n1 db stop")),
    "maintenance": (judges.undisturbed, outcome(), outcome("n1 db stop")),
    "fence": (judges.powered_off("n1"), outcome(FAILOVER), outcome("n2 - dead")),
    "lost request": (judges.has_directive("standby", "n1"), outcome(directives=[{"kind": "standby", "subject": "n1"}]),
                     outcome(directives=[{"kind": "standby", "subject": "n2"}])),
    "cleanup": (judges.no_failures, outcome(failures=[]), outcome(failures=[{"resource": "db", "node": "n1"}])),
    "cancel": (judges.not_in_progress(7), outcome(operations=[{"id": 8, "state": "running"}]),
               outcome(operations=[{"id": 7, "state": "cancelling"}])),
    "rolling": (judges.updated_while_empty(["n2"], lambda: [("n2", 5)]), outcome("n2 store stop, n2 store start"),
                outcome("n1 db stop, n2 store stop")),
    "several": (judges.all_of(judges.runs("store"), judges.runs("db")), outcome(), outcome("n1 db stop")),
}


@pytest.mark.parametrize("effect, right, wrong", EFFECTS.values(), ids=EFFECTS)
def test_the_effect_of_a_command(effect, right, wrong):
    assert effect(right) == []
    assert len(effect(wrong)) == 1


def test_rolling_must_visit_every_node():
    assert len(judges.updated_while_empty(["n3", "n4"], lambda: [("n3", 0)])(outcome())) == 1


@pytest.mark.parametrize("since, faults", [(FAILOVER, 0), ("n2 db start", 1), ("n2 store/promoted start", 1)])
def test_two_instances_or_two_primaries(folder, since, faults):
    run_log = RunLog(folder / "runs.log")
    run_log.path.write_text("".join(" ".join(line) + "\n" for line in log(BEFORE, since)))
    assert len(run_log.faults(clones=["store"])) == faults
