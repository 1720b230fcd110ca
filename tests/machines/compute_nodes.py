"""The node keys `always-fence` and `opt-in`, and what Masakari's host monitor sees.

To test the real monitor, set TROUPE_MASAKARI to the directory that contains the Python package masakarimonitors.
"""
import os
import subprocess
import sys
from xml.etree import ElementTree

import pytest

from lab.cluster import DEADLINE, toml
from lab.events import events
from project import SOURCE

CONTROLLERS = ["n1", "n2", "n3"]
COMPUTES = ["c1", "c2", "c3", "c4"]


def config(c, services=""):
    device = (f'[fence.power]\nagent = "fence_pid"\ntargets = {toml(list(c.nodes))}\naction = "off"\n'
              f'params = {{ switch = {toml(c.power.path)} }}\n')
    path = c.config(services, fencing=device, tolerate="4s")
    for name in COMPUTES:
        table = f"[node.{name}]\n"
        path.write_text(path.read_text().replace(table, table + "light = true\nalways-fence = true\nopt-in = true\n"))
    return path


@pytest.fixture(params=["commands", pytest.param("masakari", marks=pytest.mark.manual)])
def watched(request, make_lab):
    """A cluster, and a function that lists each offline host twice: from cibadmin and from crm_mon."""
    c = make_lab(names=CONTROLLERS + COMPUTES)
    c.form(config(c))
    env = {"PATH": f"{c.bin}/agent-commands:{os.defpath}", "TROUPE_CONTROL": str(c["n1"].control)}

    def output(*command):
        return subprocess.check_output(command, env=env, text=True, timeout=DEADLINE)

    def from_commands():
        cib = ElementTree.fromstring(output("cibadmin", "--query"))
        status = ElementTree.fromstring(output("crm_mon", "-X"))
        return sorted([n.get("uname") for n in cib.findall("status/node_state[@crmd='offline']")]
                      + [n.get("name") for n in status.findall("nodes/node[@type='remote'][@online='false']")])

    def from_masakari():
        print(file=monitor.stdin, flush=True)
        line = monitor.stdout.readline()
        assert line, "the host monitor has exited"
        return line.split()

    assert "S_IDLE" in output("crmadmin", "-S", c.leader())
    if request.param == "commands":
        yield c, from_commands
        return
    with subprocess.Popen([sys.executable, "-BP", SOURCE / "tools/lab/masakari_monitor.py", "n1"], text=True,
                          env={**env, "PYTHONPATH": os.environ.get("TROUPE_MASAKARI", "")},
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as monitor:
        yield c, from_masakari


def test_host_is_offline_only_after_fencing(watched):
    c, reported = watched

    def offline():
        hosts = reported()
        assert not [name for name in hosts if c[name].machine.on()]
        return hosts

    assert offline() == []
    c["c4"].order("leave")
    c.wait("c4 has left", lambda: events(c["n1"], "node_left", node="c4"))
    assert offline() == []

    rack = COMPUTES[:3]
    for name in rack:
        c[name].cable.cut()
    c.wait("two hosts are fenced", lambda: len(offline()) == 4)
    c.wait("the brake has held back the third", lambda: len(events(c["n1"], "node_lost")) >= 3)
    (spared,) = set(rack) - set(offline())
    for name in (spared, "c4"):
        c["n1"].order("fence", name)
    c.wait("all hosts are offline", lambda: offline() == sorted(2 * COMPUTES))


def test_opt_in_node_probes_and_runs_only_assigned_resources(make_lab):
    c = make_lab(names=[*CONTROLLERS, "c1"], clones=["web"])
    web = (f'[resource.web]\nagent = "ocf:troupe:service"\nclone = {{}}\nmonitor = {{ interval = "10s" }}\n'
           f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n')

    def runs_on(nodes):
        c.wait(f"web runs on {nodes}", lambda: sorted((c.holders(c["n1"]) or {}).get("web", [])) == nodes)

    c.form(config(c, web))
    runs_on(CONTROLLERS)
    assert not events(c["n1"], "probe_result", node="c1")
    c.wait("the cluster is healthy", lambda: c["n1"].troupe("status").status == 0)
    c["n1"].order("apply", "--yes", config(c, web + '[[location]]\nresource = "web"\nnode = "c1"\nscore = 0\n'))
    runs_on(["c1", *CONTROLLERS])
    assert events(c["n1"], "probe_result", node="c1")
    c["n1"].order("apply", "--yes", config(c, web))
    runs_on(CONTROLLERS)


def test_always_fence_without_a_device_is_reported(make_lab):
    c = make_lab(names=CONTROLLERS + ["c1"])
    path = config(c)
    path.write_text(path.read_text().replace(toml(list(c.nodes)), toml(CONTROLLERS)))
    c.form(path)
    assert [f["nodes"] for f in c["n1"].findings("node-not-fenceable")] == [["c1"]]
