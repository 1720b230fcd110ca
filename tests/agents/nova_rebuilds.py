"""nova-evacuate rebuilds each instance once, and keeps its power state."""
import pytest

from nova_mock import NO_STATE, SHUT_DOWN, TASK
from nova_worker import Worker

with_restart = pytest.mark.parametrize("restart", [False, True], ids=["one worker", "restarted worker"])


@pytest.fixture
def w(monkeypatch):
    return Worker(monkeypatch)


def fail_next_request(w, error):
    def before_call(method, path):
        if method == "POST":
            w.before_call = lambda *_: None
            raise error
    w.before_call = before_call


@with_restart
def test_a_late_host_record_causes_no_second_request(w, restart):
    w.nova.add("a")
    w.run()
    w.nova.spawn("a")
    if restart:
        w.restart()
    assert w.run(590) == (False, [])
    assert w.run(20) == (False, [f"instance a: still rebuilding on {w.nova.guests['a'][0]} after 600 s"])
    w.nova.record_host("a")
    assert w.run().finished
    assert (w.nova.requests, w.cluster.values) == (["a"], {})


def test_the_owners_rebuild_on_the_fenced_host_is_not_awaited(w):
    w.nova.add("a")
    w.nova.servers["a"][TASK] = "rebuild_spawning"
    w.run(10)
    assert w.nova.requests == []
    w.run(60)
    assert w.nova.requests == ["a"]
    w.nova.finish("a")
    assert w.run().finished


def test_a_reset_of_the_state_does_not_end_a_rebuild(w):
    w.nova.add("a")
    w.run()
    w.nova.servers["a"].update({"status": "ERROR", TASK: None})
    assert not w.run(1000).finished
    assert w.nova.requests == ["a"]
    w.client.evacuate("a")  # the manual's remedy
    w.nova.finish("a")
    assert w.run().finished


@with_restart
@pytest.mark.parametrize("status", [0, 502, 504])
def test_an_unanswered_request_may_still_arrive(w, restart, status):
    w.nova.add("a")
    fail_next_request(w, w.api.NovaError("gateway", status) if status else TimeoutError())
    w.run(1)
    if restart:
        w.restart()
    w.run(100)
    assert w.nova.requests == []
    w.client.evacuate("a")
    w.run(100)
    assert w.nova.requests == ["a"]


@pytest.mark.parametrize("status, seconds", [(503, 5), (504, 121)])
def test_a_refused_or_lost_request_is_repeated(w, status, seconds):
    w.nova.add("a")
    fail_next_request(w, w.api.NovaError("gateway", status))
    assert (w.run(seconds), w.nova.requests) == ((False, ["instance a: gateway"]), [])
    w.run(1)
    assert w.nova.requests == ["a"]


@pytest.mark.parametrize("step", ["claim", "spawn", "finish"])
def test_a_rebuild_that_began_after_the_listing_is_noticed(w, step):
    def before_call(method, path):
        if path == "/servers/a" and not w.nova.requests:
            w.nova.evacuate(w.nova.servers["a"])
            getattr(w.nova, step)("a")
    w.nova.add("a")
    w.before_call = before_call
    assert w.run(30).problems == []
    assert w.nova.requests == ["a"]


def test_no_request_follows_an_abandon(w):
    w.nova.add("a")
    w.cluster.tasks = []
    w.run()
    assert w.nova.requests == []


def test_records_of_an_earlier_failure_do_not_delay_the_instance(w):
    w.nova.add("a")
    w.nova.migrations = [{"id": number, "instance_uuid": "a", "status": status, "migration_type": "evacuation",
                          "source_compute": "x1"} for number, status in ((1, "accepted"), (2, "completed"))]
    w.run(1)
    assert w.nova.requests == ["a"]


@with_restart
@pytest.mark.parametrize("on_destination", [False, True], ids=["no valid host", "failed on the destination"])
@pytest.mark.parametrize("status", ["ACTIVE", "SHUTOFF"])
def test_a_retry_keeps_the_power_state(w, restart, on_destination, status):
    w.nova.add("a", status)
    w.run(1)
    if on_destination:
        w.nova.claim("a")
    w.nova.fail("a", "no room")
    if restart:
        w.restart()
    assert w.run(10) == (False, ["instance a: no room"])
    assert w.nova.requests == ["a", "a"]
    w.nova.finish("a")
    if restart:
        w.restart()
    assert w.run().finished == (status == "ACTIVE")
    assert w.nova.servers["a"][TASK] == (None if status == "ACTIVE" else "powering-off")
    if status == "SHUTOFF":
        w.nova.power_off("a")
        assert w.run().finished


@pytest.mark.parametrize("state, task", [
    ({"status": "ERROR"}, None), ({"status": "ERROR", "power": SHUT_DOWN}, "powering-off"),
    ({"status": "ERROR", "power": NO_STATE}, "powering-off"), ({"task": "powering-off"}, "powering-off")])
def test_an_instance_that_was_not_running_is_stopped_after_its_rebuild(w, state, task):
    w.nova.add("a", **state)
    w.run()
    w.nova.finish("a")
    w.run()
    assert w.nova.servers["a"][TASK] == task


def test_the_owner_may_start_an_instance_that_has_arrived(w):
    w.nova.add("a", "SHUTOFF")
    w.run()
    w.nova.finish("a")
    w.nova.servers["a"]["status"] = "ACTIVE"
    assert w.run().finished
    assert w.nova.servers["a"][TASK] is None


def test_running_instances_get_their_destinations_first(w):
    w.nova.add("a", "SHUTOFF")
    w.nova.add("b")
    w.run()
    assert w.nova.requests == ["b"]
    w.nova.claim("b")
    w.run()
    assert w.nova.requests == ["b", "a"]


def test_an_instance_with_a_vtpm_names_the_way_out(w):
    w.nova.add("a", extra_specs={"hw:tpm_version": "2.0"})
    w.nova.add("b")
    w.run()
    w.nova.finish("b")
    finished, (problem,) = w.run(30)
    assert not finished and "vTPM" in problem and "`troupe evacuation abandon x1`" in problem
    w.begin_return()
    w.run()
    assert w.cluster.values == {}


@pytest.mark.parametrize("status, message, cause", [
    (400, "Feature not supported with Ports that have accelerators.", "an accelerator port"),
    (409, "Feature not supported with instances that have shares.", "a Manila share")])
def test_an_instance_with_a_share_or_an_accelerator_port_names_the_way_out(w, status, message, cause):
    w.nova.add("a")
    w.nova.refusals["a"] = status, message
    w.nova.add("b")
    w.nova.add("paused", "PAUSED")
    w.run()
    w.nova.finish("b")
    finished, (problem, other) = w.run(30)
    assert not finished and cause in problem and "`troupe evacuation abandon x1`" in problem
    assert "abandon" not in other


def test_a_missing_service_token_is_named(w):
    for name, detail in (("a", "ConflictNovaUsingAttachment: Detach volume from instance a (HTTP 409)"),
                         ("b", "Gateway Timeout (HTTP 504)")):
        w.nova.add(name)
        w.run()
        w.nova.claim(name)
        w.nova.fail(name, "ClientException", f"Traceback\ncinderclient.exceptions.ClientException: {detail}\n")
    problem, other = w.run().problems
    assert "service token" in problem and "[service_user]" in problem
    assert other == "instance b: ClientException"


def test_an_instance_may_be_deleted_during_its_rebuild(w):
    w.nova.add("a")
    w.run()
    del w.nova.servers["a"]
    assert w.run().finished
