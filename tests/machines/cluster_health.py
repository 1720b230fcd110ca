"""`status` says OK only when every wanted instance runs and is monitored, and shows failovers and their obstacles."""
import subprocess
import threading

import pytest

from json_page import assert_documented
from lab.cluster import toml


def resource(c, name, more="", agent="troupe:service"):
    return (f'[resource.{name}]\nagent = "ocf:{agent}"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            f'{more}[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 100\n')


def await_health(c, health, on="n1"):
    c.wait(f"the health is {health}", lambda: c[on].says()["health"] == health)


def form(c, resources, **settings):
    c.form(c.config(resources, tolerate="3s", **settings))
    c.wait("resources run", c.holders)
    await_health(c, "ok")


def test_a_reboot_in_maintenance_is_an_outage(make_lab):
    c = make_lab(clones=["cache"])
    form(c, resource(c, "db") + resource(c, "cache", "clone = {}\n"))
    c["n1"].order("maintenance", "on")
    c["n1"].machine.crash()
    c["n1"].machine.boot()
    c.wait("db is down", lambda: c["n2"].findings("down-in-maintenance", resources=["db"]))
    c.wait("one instance is down", lambda: c["n2"].findings("down-in-maintenance", resources=["cache"], node="n1"))
    assert c["n2"].troupe("status").status == 1
    c["n2"].order("maintenance", "off")
    await_health(c, "ok", on="n2")


def test_a_monitor_that_times_out_is_late(make_lab):
    c = make_lab(names=("n1",))
    monitor = 'monitor = { interval = "1s", timeout = "2s", tolerate-timeouts = 100 }\n'
    form(c, resource(c, "fs", monitor, "troupe-test:mount"), fencing="")
    flag = c["n1"].machine.path("/run/server-away")
    flag.touch()
    c.wait("the monitor is late", lambda: c["n1"].findings("monitors-late", resources=["fs"]))
    flag.unlink()
    await_health(c, "ok")
    assert len(c.run_log.starts("fs")) == 1


@pytest.mark.slow
def test_the_first_failed_fence_call_and_the_last_failover_are_shown(make_lab):
    c = make_lab()
    form(c, resource(c, "db"))
    assert c["n2"].says()["last_failover"] is None
    refused, repaired, act = threading.Event(), threading.Event(), c.power.act

    def failing(action, plug):
        if action == "off" and not repaired.is_set():
            refused.set()
            return 1, "no route to the BMC"
        if action == "status" and plug == "n1" and refused.is_set():
            repaired.wait(60)
        return act(action, plug)

    c.power.act = failing
    try:
        c["n1"].machine.crash()
        for name in ("n2", "n3"):
            [finding] = c.wait("the call is reported", lambda n=c[name]: n.findings("fence-call-failed", node="n1"))
            assert "no route to the BMC" in finding["cause"]
        assert "Fencing: FAILING" in c["n2"].troupe("status").out
    finally:
        repaired.set()
    await_health(c, "ok", on="n2")
    last = c["n2"].says()["last_failover"]
    assert (last["node"], last["recovered"], last["complete"]) == ("n1", 1, True)
    assert_documented("status.last_failover", last)
    assert "n1 stopped responding and was fenced" in c["n2"].troupe("status").out


@pytest.mark.slow
def test_an_outage_beyond_the_row_limit(make_lab):
    c = make_lab(names=("n1",))
    stopped = "".join(f'[resource.m{i}]\nagent = "ocf:troupe:service"\nparams = {{ log = "/run/m{i}" }}\n'
                      'target = "stopped"\n' for i in range(4100))
    path = c.config(stopped + resource(c, "web"), tolerate="30s", fencing="")
    path.write_text(path.read_text().replace("[node.n1]\n", "[node.n1]\nopt-in = true\n"))  # spares the probes
    c.form(path)
    c["n1"].order("wait", "web")
    await_health(c, "ok")
    c["n1"].order("ban", "web", "n1")
    c.wait("web is down", lambda: c["n1"].findings("no-eligible-node", resource="web"))
    assert c["n1"].troupe("wait", "web").status == 1


@pytest.mark.slow
def test_a_healthy_cluster_stays_ok_beside_busy_loops(make_lab):
    names = ["a", "b", "c", "d"]
    c = make_lab(clones=names)
    form(c, "".join(resource(c, name, 'monitor.interval = "1s"\nclone = {}\n') for name in names))
    loops = [subprocess.Popen(["timeout", "300", "sh", "-c", "while :; do :; done"]) for _ in range(4)]
    try:
        for _ in range(40):
            for n in c:
                status = n.says()
                assert status["health"] == "ok", status["pending"]
    finally:
        for loop in loops:
            loop.terminate()
            loop.wait()
