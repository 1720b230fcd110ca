"""ocf:troupe:nova-evacuate on lab machines, with the real openstacksdk and a mock of Nova."""
import contextlib
import datetime
import importlib.util

import pytest

from lab.cluster import toml
from lab.events import actions, events, indexes
from nova_mock import TASK, NovaMock

pytestmark = pytest.mark.skipif(not importlib.util.find_spec("openstack"), reason="needs python3-openstacksdk")


@pytest.fixture
def nova(folder):
    with contextlib.closing(NovaMock(folder, "x1.example.org")) as mock:
        yield mock


@pytest.fixture
def c(make_lab, nova):
    c = make_lab(names=("n1", "n2", "n3", "x1"), switched=False)
    path = c.config(f'''
[resource.evacuate]
agent = "ocf:troupe:nova-evacuate"
params = {{ cloud = "mock", clouds_file = {toml(nova.clouds)}, parallel = 2 }}
monitor = {{ interval = "1s" }}
[resource.compute]
agent = "ocf:troupe:service"
params = {{ log = {toml(c.run_log.path)}, run = "/run" }}
[[location]]
resource = "compute"
where = "node != x1"
score = "-infinity"
[[location]]
resource = "evacuate"
node = "x1"
score = "-infinity"
''', tolerate="1s", restart_grace="2s", late_margin="1s")
    compute = "light = true\nevacuate = true\n"
    path.write_text(path.read_text().replace("[node.x1]\n", "[node.x1]\n" + compute))
    c.form(path)
    c.wait("both resources run", lambda: len(c.holders() or {}) == 2)
    return c


def wait_for_problem(c, text):
    c.wait(f"status shows '{text}'", lambda: any(
        text in f["what"] for f in c["n1"].findings("evacuation-failing", node="x1")))


def test_host_returns_to_service_only_after_its_evacuation(c, nova):
    for name in "abc":
        nova.add(name)
    c["x1"].machine.crash()
    c.wait("two instances are rebuilding", lambda: nova.requests == ["a", "b"])
    c.wait("x1 is back", lambda: len(events(c["n1"], "probe_result", node="x1", resource="compute")) >= 2)
    fenced = datetime.datetime.fromisoformat(events(c["n1"], "fenced", node="x1", result="power")[0]["at"])
    print(f"first evacuation {nova.first_request_at - fenced.timestamp():.2f} s after fencing")
    assert c["n1"].findings("evacuation-running", node="x1")
    nova.finish("a")
    nova.fail("b", "No valid host")
    wait_for_problem(c, "instance b: No valid host")
    c.wait("b is retried", lambda: sorted(nova.requests) == ["a", "b", "b", "c"])
    nova.finish("b")
    nova.finish("c", "ERROR")
    wait_for_problem(c, "instance c")
    nova.servers["c"]["status"] = "ACTIVE"
    c.wait("compute starts again", lambda: len(actions(c["n1"], "start", "compute")) == 2)
    assert indexes(c["n1"], "evacuation_ended", node="x1", result="ok")[0] < actions(c["n1"], "start", "compute")[1]
    assert nova.service["forced_down"]
    c.wait("x1 is in service", lambda: nova.heartbeat() or events(c["n1"], "evacuation_cleared", node="x1"))
    assert not nova.service["forced_down"]


@pytest.mark.slow
def test_evacuation_survives_an_api_outage_and_the_loss_of_leader_and_worker(c, nova):
    leader = c.settled()
    other = next(n for n in c if n.name != leader)
    other.order("move", "evacuate", leader)
    c.wait("the worker runs on the leader", lambda: (c.holders() or {}).get("evacuate") == [leader])
    other.order("unmove", "evacuate")
    for name in "abc":
        nova.add(name)
    nova.available = False
    c["x1"].machine.crash()
    wait_for_problem(c, "503")
    nova.available = True
    c.wait("two instances are rebuilding", lambda: nova.requests == ["a", "b"])
    c[leader].machine.crash()
    nova.finish("a")
    c.wait("another worker continues", lambda: "c" in nova.requests)
    nova.finish("b")
    nova.finish("c")
    c.wait("the evacuation ends", lambda: events(other, "evacuation_ended", node="x1", result="ok"))
    assert nova.requests == ["a", "b", "c"]


@pytest.mark.slow
def test_operator_abandons_instances_that_cannot_be_evacuated(c, nova):
    nova.add("a", task="migrating")
    nova.add("b", status="PAUSED")
    nova.add("c")
    assert c["n1"].troupe("evacuation", "start", "x1").status == 1
    c["x1"].machine.crash()
    wait_for_problem(c, "may run on the destination (and 1 more)")
    assert nova.requests == ["c"]
    nova.finish("c")
    c["n1"].order("evacuation", "abandon", "x1")
    c.wait("compute starts again", lambda: len(actions(c["n1"], "start", "compute")) == 2)
    assert events(c["n1"], "evacuation_ended", node="x1", result="cancelled")


@pytest.mark.slow
def test_a_restarted_worker_keeps_a_stopped_instance_stopped_and_rebuilds_it_once(c, nova):
    def restart_worker():
        c["n1"].order("restart", "evacuate")

    nova.add("a", "SHUTOFF")
    c["x1"].machine.crash()
    c.wait("a is rebuilding", lambda: nova.requests == ["a"])
    nova.claim("a")
    nova.fail("a", "Kein Gerät")
    restart_worker()
    wait_for_problem(c, "instance a: Kein Gerät")
    c.wait("a is retried", lambda: nova.requests == ["a", "a"])
    nova.spawn("a")
    nova.add("b")
    restart_worker()
    c.wait("the worker has seen both", lambda: "b" in nova.requests)
    nova.finish("b")
    nova.record_host("a")
    c.wait("a is being stopped", lambda: nova.servers["a"][TASK] == "powering-off")
    assert not events(c["n1"], "evacuation_ended")
    nova.power_off("a")
    c.wait("the evacuation ends", lambda: events(c["n1"], "evacuation_ended", node="x1", result="ok"))
    assert nova.requests == ["a", "a", "b"]
    assert not [a for a in c["n1"].troupe("attributes", "--json").json["attributes"] if "nova" in a["name"]]


@pytest.mark.slow
def test_drill_finds_an_unknown_host_and_its_evacuation_sends_an_alert(c, nova, folder):
    def failed_checks():
        checks = c["n1"].troupe("drill", "evacuate", "--node", "n1", "--no-devices", "--json").json["checks"]
        return [each["detail"] for each in checks if each["result"] != "passed"]

    log, program, path = folder / "alerts", folder / "alert", c.folder / "cluster.toml"
    program.write_text(f'#!/bin/sh\necho "$CRM_alert_event $CRM_alert_finding $CRM_alert_node" >>{log}\n')
    program.chmod(0o755)
    log.touch()
    path.write_text(f'{path.read_text()}[alert.file]\nprogram = {toml(program)}\n')
    c["n1"].order("apply", path)
    assert failed_checks() == []
    nova.service["host"] = nova.host = "rack1-x1"
    assert ["Nova has no compute host named x1" in detail for detail in failed_checks()] == [True]
    c["x1"].machine.crash()
    c.wait("the alert is sent", lambda: "problem-raised evacuation-failing x1" in log.read_text(), 120)
    c["n1"].order("attribute", "set", "x1", "nova-host", "rack1-x1")
    c.wait("the evacuation ends", lambda: events(c["n1"], "evacuation_ended", node="x1", result="ok"))
    assert failed_checks() == []
