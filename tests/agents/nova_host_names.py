"""nova-evacuate finds the fenced node among Nova's compute services, and never takes another host for it."""
import pytest

from nova_worker import Worker

UNUSED = {"state": "down", "updated_at": "2024-01-01T00:00:00.000000"}


def forced_down(w):
    return [s["host"] for s in w.nova.services if s["forced_down"]]


@pytest.mark.parametrize("node, host", [("x1", "x1.example.org"), ("x1.example.org", "x1"), ("X1", "x1.Example.org"),
                                        ("x1.example.org", "X1.example.org.")])
def test_domain_and_case_may_differ(monkeypatch, node, host):
    w = Worker(monkeypatch, node, host)
    w.nova.add_service("x10")
    w.nova.add("a")
    assert w.drill() == ""
    w.run(1)
    assert (w.nova.requests, forced_down(w)) == (["a"], [host])


@pytest.mark.parametrize("node, host", [("x1", "rack1-x1"), ("x1.a.org", "x1.b.org")])
def test_any_other_name_needs_the_attribute(monkeypatch, node, host):
    w = Worker(monkeypatch, node, host)
    w.nova.add("a")
    assert f"Nova has no compute host named {node}" in w.drill()
    assert w.run() == (False, [w.drill()])
    w.cluster.configured[node]["nova_host"] = host
    assert (w.drill(), w.run().problems, w.nova.requests) == ("", [], ["a"])


@pytest.mark.parametrize("old, host, seconds", [("x1", "x1.example.org", 26), ("x1.old.org", "x1.example.org", 26),
                                                ("x1.example.org", "x1", 1)])
def test_the_record_of_an_earlier_name_is_passed_over(monkeypatch, old, host, seconds):
    w = Worker(monkeypatch, host=host)
    w.nova.add_service(old, **UNUSED)
    w.nova.add("a")
    assert (w.drill() == "") == (seconds == 1)
    assert not w.run(seconds).finished
    assert (w.nova.requests, forced_down(w)) == (["a"], [host])
    w.restart()
    w.nova.finish("a")
    assert w.run().finished
    w.begin_return()
    assert not w.run().finished
    w.nova.heartbeat()
    assert (w.run().finished, forced_down(w)) == (True, [])


def test_instances_under_both_names_are_evacuated(monkeypatch):
    w = Worker(monkeypatch, host="x1.example.org")
    w.nova.add_service("x1", **UNUSED)
    w.nova.add("a")
    w.nova.add("b", host="x1")
    w.run(30)
    assert sorted(w.nova.requests) == ["a", "b"]


@pytest.mark.parametrize("own", [{}, UNUSED], ids=["was up", "was down"])
@pytest.mark.parametrize("host", ["x1", "x1.a.org"])
def test_a_host_that_reports_is_not_the_fenced_one(monkeypatch, host, own):
    w = Worker(monkeypatch, host=host)
    w.nova.service.update(own)
    other = w.nova.add_service("x1.b.org")
    w.nova.add("a")
    w.nova.add("b", host="x1.b.org")
    for _ in range(4):
        w.run(10)
        w.nova.touch(other)
    assert w.nova.requests == ["a"] and not other["forced_down"]
    w.nova.finish("a")
    assert w.run().finished


def test_two_silent_hosts_are_left_to_the_operator(monkeypatch):
    w = Worker(monkeypatch, host="x1.a.org")
    w.nova.add_service("x1.b.org", **UNUSED)
    w.nova.add("a")
    w.nova.add("b", host="x1.b.org")
    assert w.run(100) == (False, [w.drill()])
    assert (w.nova.requests, forced_down(w)) == ([], [])


def test_the_record_of_another_node_is_never_used(monkeypatch):
    w = Worker(monkeypatch, host="x1.b.org")
    w.cluster.configured["x1.b.org"] = {"evacuate": True, "nova_host": None}
    w.nova.add("a")
    assert not w.run(100).finished
    assert forced_down(w) == []
