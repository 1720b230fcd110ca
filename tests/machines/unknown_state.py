"""A resource whose state is unknown counts neither as stopped nor as running."""
import subprocess
from xml.etree import ElementTree

import pytest

from lab.cluster import toml


@pytest.fixture
def c(make_lab):
    cluster = make_lab()
    (cluster.folder / "actions").touch()
    return cluster


def volume(c, name, disk, node=None):
    text = (f'[resource.{name}]\nagent = "ocf:troupe-test:volume"\nmonitor = {{ interval = "10m", timeout = "2m" }}\n'
            f'params = {{ disk = "{disk}", log = {toml(c.folder / "actions")} }}\n')
    return text + (f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = 100\n' if node else "")


def order(first, then):
    return f'[[order]]\nfirst = "{first}"\nthen = "{then}"\n'


def config(c, text):
    return c.config(text, tolerate="10s")


def actions(c):
    return (c.folder / "actions").read_text().splitlines()


def rows(c, table):
    return ((c["n1"].status() or {}).get("cluster") or {}).get(table, [])


def wait_running(c, **nodes):
    c.wait(f"resources run on {nodes}", lambda: c.holders() == {name: [node] for name, node in nodes.items()})


def test_rename_restarts_in_order(c):
    def stack(name):
        return config(c, volume(c, name, "fs", "n2") + volume(c, "db", "db", "n2") + order(name, "db"))
    c.form(stack("old"))
    wait_running(c, old="n2", db="n2")
    c["n1"].order("apply", stack("new"))
    wait_running(c, new="n2", db="n2")
    assert actions(c)[2:] == ["stop db n2", "stop fs n2", "start fs n2", "start db n2"]


def test_adoption_waits_for_a_slow_probe(c):
    c.boot()
    for name in ("volume.fs", "volume.db", "hold.monitor.fs"):
        c["n2"].machine.path(f"/run/{name}").touch()
    c["n1"].order("init", config(c, volume(c, "fs", "fs") + volume(c, "db", "db") + order("fs", "db")))
    c.wait("db is placed", lambda: any(s["resource"] == "db" and s["places"] for s in rows(c, "services")))
    c["n2"].machine.path("/run/hold.monitor.fs").unlink()
    wait_running(c, fs="n2", db="n2")
    assert actions(c) == []


@pytest.mark.slow
def test_dependent_waits_for_a_late_node(c):
    c.form(config(c, volume(c, "db", "db", "n3") + volume(c, "app", "app", "n1") + volume(c, "other", "other", "n1")
                  + order("db", "app")))
    wait_running(c, db="n3", app="n1", other="n1")
    for node in c:
        node.machine.crash()
    for name in ("n1", "n2"):
        c[name].machine.boot()
    c.wait("the independent resource starts", lambda: "start other n1" in actions(c)[3:])
    xml = subprocess.check_output([c.bin / "agent-commands/crm_mon", "-X"], timeout=60,
                                  env={"TROUPE_CONTROL": str(c["n1"].control)})
    assert ElementTree.fromstring(xml).find(".//resource[@id='db']").get("active") == "false"
    c["n3"].machine.boot()
    c.wait("app starts", lambda: "start app n1" in actions(c)[3:])
    assert actions(c)[3:] == ["start other n1", "start db n3", "start app n1"]
