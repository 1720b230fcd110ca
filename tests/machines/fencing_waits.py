"""Fencing waits only for a reason: for an `off` that was sent, for the levels below a last resort, and for `tolerate`
unless a proven plug reads off."""
import time

import pytest

from lab.cluster import toml
from lab.events import events


def form(lab, fencing=None, **settings):
    service = (f'[resource.db]\nagent = "ocf:troupe:service"\nmonitor = {{ interval = "1s" }}\n'
               f'params = {{ log = {toml(lab.run_log.path)}, run = "/run" }}\n'
               f'[[location]]\nresource = "db"\nnode = "{list(lab.nodes)[-1]}"\nscore = 100\n')
    lab.form(lab.config(service, fencing=fencing, **settings))
    lab.wait("db runs", lambda: lab.holders() == {"db": [list(lab.nodes)[-1]]})
    lab.wait("all nodes vote", lambda: len(lab["n1"].says()["cluster"]["voters"]) == len(lab.nodes))


NAMES = [("n1", "n2", "n3"), pytest.param(("n1", "n2"), marks=pytest.mark.slow)]


@pytest.mark.parametrize("names", NAMES, ids=len)
def test_a_failing_fence_test_does_not_block_a_recovery(make_lab, names):
    lab = make_lab(names=names)
    form(lab, late_margin="1h")
    lab.power.broken.add(names[-1])
    lab["n1"].order("fence", names[-1], "--force", "--no-settle")
    lab.wait("fencing fails", lambda: events(lab["n1"], "fence_failed", node=names[-1]))
    machine = lab[names[-1]].machine
    machine.kill_inside(machine.path("/run/troupe-service-db").read_text().split()[0])
    lab.wait("db starts again", lambda: len(lab.run_log.starts("db")) == 2)
    assert not lab.power.acts


@pytest.mark.parametrize("names", NAMES, ids=len)
def test_a_slow_hypervisor_is_not_passed_over_for_a_last_resort(make_lab, names):
    lab = make_lab(names=names)
    guest, answers_at = names[-1], 0.0
    device = f'agent = "fence_pid"\ntargets = {toml(list(names))}\nparams = {{ switch = {toml(lab.power.path)} }}\n'
    host_plugs = ", ".join(f'{name} = "host-{name}"' for name in names)
    act, host_calls = lab.power.act, []

    def answer(action, plug):
        if plug.startswith("host-"):
            host_calls.append(action)
            return 0, "Status: ON"
        lab.power.delays[guest] = max(0.0, answers_at - time.monotonic())
        return act(action, plug)
    lab.power.act = answer
    form(lab, f'[fence.hypervisor]\n{device}action = "off"\n'
              f"[fence.host]\n{device}level = 2\nlast-resort = true\nplugs = {{ {host_plugs} }}\n")
    lab["n1"].order("device", "test")
    answers_at = time.monotonic() + 9  # the reading begins within 2 s, and counts as silent after 4 s
    lab[guest].machine.crash()
    lab.wait("db fails over", lambda: len(lab.run_log.starts("db")) == 2)
    assert [each["subjects"]["devices"] for each in events(lab["n1"], "fenced", node=guest)] == [["hypervisor"]]
    assert not events(lab["n1"], "fence_failed") and "off" not in host_calls


@pytest.mark.slow
def test_a_fence_test_does_not_use_a_last_resort(make_lab):
    lab = make_lab()
    device = f'agent = "fence_pid"\ntargets = ["n1", "n2", "n3"]\nparams = {{ switch = {toml(lab.power.path)} }}\n'
    act, host_calls = lab.power.act, []

    def answer(action, plug):
        if plug == "host":
            host_calls.append(action)
            return 0, "Status: ON"
        return (1, "no such domain") if plug == "n3" else act(action, plug)
    lab.power.act = lambda action, plug: answer(action, plug) if plug == "host" else act(action, plug)
    form(lab, f'[fence.hypervisor]\n{device}retries = 0\n[fence.host]\n{device}level = 2\nlast-resort = true\n'
              'plugs = { n1 = "host", n2 = "host", n3 = "host" }\nshared-plugs = true\n')
    lab.power.act = answer
    assert lab["n1"].troupe("fence", "n3").status == 1
    assert len(events(lab["n1"], "fence_failed")) == 2 and "off" not in host_calls


def test_a_node_is_lost_as_soon_as_its_proven_plug_reads_off(make_lab):
    lab = make_lab()
    form(lab, tolerate="6s", late_margin="1s")

    def untested():
        return [node for finding in lab["n1"].findings("plugs-untested") for node in finding["nodes"]]
    assert untested() == ["n1", "n2", "n3"]
    lab["n1"].order("fence", "n3")
    lab.wait("the plug is proven", lambda: untested() == ["n1", "n2"])
    lab.wait("db is back", lambda: len(lab.run_log.starts("db")) == 3 and lab.holders() == {"db": ["n3"]})
    lab["n3"].machine.crash()
    lab.wait("db fails over", lambda: len(lab.run_log.starts("db")) == 4)
    assert "its power is off" in events(lab["n1"], "node_lost", node="n3")[-1]["what"]
