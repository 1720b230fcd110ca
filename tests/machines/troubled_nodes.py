"""A node with hung monitors, waiting health checks or a full /run still recovers its resources, and is not fenced."""
import os
import subprocess

import pytest

from lab.cluster import toml
from lab.events import events
from lab.findings import select

MORE_THAN_SLOTS = max(8, 2 * os.cpu_count()) + 4


def resource(c, name, more='monitor.interval = "1s"\n', agent="troupe:service"):
    return (f'[resource.{name}]\nagent = "ocf:{agent}"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
            f'{more}[[location]]\nresource = "{name}"\nnode = "n1"\nscore = 100\n')


def checked(flag, more=""):
    """The check passes on a node without this file."""
    return f'check.command = ["/usr/bin/test", "!", "-e", "{flag}"]\nstart.timeout = "1h"\n{more}'


def form(c, text, count, max_operations=512, **settings):
    path = c.config(text, tolerate="3s", **settings)
    path.write_text(path.read_text().replace("[cluster]\n", f"[cluster]\nmax-operations = {max_operations}\n"))
    c.form(path)
    c.wait("everything runs", lambda: len(c.holders() or {}) == count and c["n1"].says()["health"] == "ok")


def kill(c, name):
    machine = c["n1"].machine
    machine.kill_inside(machine.path(f"/run/troupe-service-{name}").read_text().split()[0])


def inside(node, line):
    subprocess.run(["nsenter", "-t", str(node.machine.first), "-m", "sh", "-c", line], check=True)


def hang_mounts(make_lab, **settings):
    c = make_lab(names=("n1",))
    mounts = "".join(resource(c, f"fs{i}", 'monitor = { interval = "1s", timeout = "1h" }\n', "troupe-test:mount")
                     for i in range(MORE_THAN_SLOTS))
    form(c, mounts + resource(c, "db"), MORE_THAN_SLOTS + 1, fencing="", **settings)
    c["n1"].machine.path("/run/server-away").touch()
    return c


def test_hung_monitors_keep_no_slot(make_lab):
    c = hang_mounts(make_lab)
    run = c["n1"].machine.path("/run")
    c.wait("all monitors hang at once", lambda: len(list(run.glob("hanging-*"))) == MORE_THAN_SLOTS)
    kill(c, "db")
    c.wait("db is restarted", lambda: len(c.run_log.starts("db")) == 2)


@pytest.mark.slow
def test_monitors_beyond_the_hard_limit_are_reported(make_lab):
    c = hang_mounts(make_lab, max_operations=4)
    late, = c.wait("late monitors are reported", lambda: [
        f for f in c["n1"].findings("monitors-late") if "db" in f["resources"]])
    assert late["node"] == "n1" and c["n1"].says()["health"] == "warning"
    assert len(list(c["n1"].machine.path("/run").glob("hanging-*"))) == 2
    kill(c, "db")
    c.wait("db is restarted", lambda: len(c.run_log.starts("db")) == 2)


def test_a_waiting_check_survives_the_daemon_and_gives_way_to_recovery(make_lab):
    c = make_lab(names=("n1",))
    form(c, resource(c, "db") + resource(c, "app", checked("/run/cold")) + resource(c, "web")
         + '[group.stack]\nmembers = ["db", "app", "web"]\n', 3, fencing="")
    n1 = c["n1"]
    n1.machine.path("/run/cold").touch()
    n1.order("restart", "app", "--no-settle")
    c.wait("app waits", lambda: n1.findings("check-pending", resource="app", cause="exit code 1"))
    n1.machine.restart_daemon()
    c.wait("the new daemon has probed", lambda: len(events(n1, "node_joined")) == 2
           and n1.says()["cluster"]["members"][0]["not_probed"] == 0)
    assert n1.findings("check-pending", resource="app")
    kill(c, "db")
    c.wait("db is restarted", lambda: len(c.run_log.starts("db")) == 2)
    assert len(c.run_log.starts("web")) == 1
    n1.machine.path("/run/cold").unlink()
    c.wait("web starts", lambda: len(c.run_log.starts("web")) == 2)


def test_a_failed_resource_is_a_problem_until_it_is_healthy(make_lab):
    c = make_lab(names=("n1",))
    form(c, resource(c, "site", checked("/run/sick", 'monitor.interval = "1s"\n')), 1, fencing="")
    c["n1"].machine.path("/run/sick").touch()
    status = c.wait("the restart waits for the check", lambda: select(s := c["n1"].says(), "check-pending") and s)
    assert status["health"] == "critical" and select(status, "resource-failed", resource="site", cause="health check")
    c["n1"].machine.path("/run/sick").unlink()
    c.wait("all is well", lambda: c["n1"].says()["health"] == "ok")


@pytest.mark.slow
def test_the_recipe_moves_a_resource_that_fails_its_check(make_lab):
    c = make_lab()
    recipe = 'monitor = { interval = "1s", tolerate-failures = 1 }\nfailure-threshold = 1\nfailure-timeout = "1h"\n'
    form(c, resource(c, "site", checked("/run/sick", recipe)), 1)
    c["n1"].machine.path("/run/sick").touch()
    c.wait("site runs on another node", lambda: (c.holders() or {}).get("site") in (["n2"], ["n3"]))
    assert len(c.run_log.starts("site")) == 2  # it was not restarted on n1 first


def test_a_full_run_is_reported_and_no_node_is_fenced(make_lab):
    c = make_lab()
    form(c, resource(c, "db"), 1)

    def stays_full():  # each call that ends frees a page
        inside(c["n1"], "mount -o remount,size=4m /run; head -c 5m /dev/zero >>/run/leak 2>/dev/null; true")
        return c["n2"].findings("launch-failing", node="n1")
    c.wait("the fault is reported", stays_full)
    assert c.holders(c["n2"]) == {"db": ["n1"]}
    inside(c["n1"], "rm /run/leak")
    c.wait("all is well", lambda: c["n2"].says()["health"] == "ok")
    assert len(c.run_log.starts("db")) == 1 and events(c["n2"], "fence_started") == []
    assert c["n2"].says()["cluster"]["failures"] == []
