"""Light nodes, guests and numbered clones on machines of the lab; that nothing ran twice is checked after each case.
"""
import select
import subprocess

import pytest

from lab.cluster import DEADLINE, FENCE_AGENTS, toml

FULL = ["n1", "n2", "n3"]


def service(c, name, on, more=""):
    return (f'[resource.{name}]\nagent = "ocf:troupe:service"\nmonitor = {{ interval = "1s", timeout = "20s" }}\n'
            f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n{more}'
            + (f'[[location]]\nresource = "{name}"\nnode = "{on}"\nscore = 100\n' if on else ""))


def config(c, text, kinds):
    """`kinds`: what is said of these nodes."""
    targets = [n.name for n in c if "runs-in" not in kinds.get(n.name, "")]
    device = (f'[fence.power]\nagent = "fence_pid"\ntargets = {toml(targets)}\naction = "off"\n'
              f'params = {{ switch = {toml(c.power.path)} }}\n')
    path = c.config(text, fencing=device, tolerate="2s")
    for name, said in kinds.items():
        path.write_text(path.read_text().replace(f"[node.{name}]\n", f"[node.{name}]\n{said}\n"))
    return path


def runs(c, **where):
    def so():
        held = c.holders(c["n3"])
        return held is not None and all(held.get(name) == ([node] if node else None) for name, node in where.items())
    c.wait(f"it runs so: {where}", so)


def written(node):
    return {f.name: f.read_bytes() for f in (node.folder / "data").rglob("*") if "journal" in str(f) and f.is_file()}


@pytest.fixture
def c(make_lab):
    return make_lab(names=[*FULL, "x1", "x2"])


def test_light_node_is_served_by_whoever_leads_and_is_fenced(c):
    for light in ("x1", "x2"):  # a link to a seed lasts for a minute
        path = c[light].folder / "node.toml"
        path.write_text(path.read_text().split("[seed.x")[0])
    leader = c.form(config(c, service(c, "db", "x1"), {"x1": "light = true", "x2": "light = true"}))
    runs(c, db="x1")
    c.wait("it keeps in touch with the full ones only",
           lambda: {k["peer"] for k in c["x1"].says()["links"]} == set(FULL))
    assert "light" in c["x2"].troupe("status").out
    with subprocess.Popen([c.bin / "troupe", "trace", "detector", "--node", "x2", "--socket", c["x1"].control],
                          stdout=subprocess.PIPE, text=True) as far:  # and reaches the other one when it has to
        try:
            assert select.select([far.stdout], [], [], DEADLINE)[0] and "pinging n" in far.stdout.readline()
        finally:
            far.kill()

    before = written(c["x1"]), written(c["n3"])
    for number in range(20):
        c["x1"].order("attribute", "set", "x1", "count", number)
    c.wait("a voter has written them", lambda: written(c["n3"]) != before[1])
    assert before[0] and written(c["x1"]) == before[0]

    c["x1"].machine.restart_daemon()
    c.settled()
    if leader != "n3":
        c[leader].machine.crash()
        c.wait("another one leads", lambda: c.leader_now() not in (None, leader))
    runs(c, db="x1")
    assert c.run_log.starts("db") == ["x1"]

    c["x1"].cable.cut()
    c.wait("it is fenced, and db runs elsewhere", lambda: c.run_log.next_start("db", "x1"))
    assert {v["node"] for v in c["n3"].says()["cluster"]["voters"]} == set(FULL)


def form_with_guest(c):
    machine = ('[resource.vm]\nagent = "ocf:troupe-test:machine"\nmonitor = { interval = "1s", timeout = "20s" }\n'
               f'params = {{ plug = "x1", switch = {toml(c.power.path)}, '
               f'fence_pid = {toml(FENCE_AGENTS / "fence_pid")} }}\n'
               '[[location]]\nresource = "vm"\nnode = "n2"\nscore = 100\n')
    path = config(c, machine + service(c, "db", "x1"), {"x1": 'runs-in = "vm"', "x2": "light = true"})
    for n in c:
        if n.name != "x1":
            n.machine.boot()
            c.wait(f"{n.name} answers", lambda: n.troupe("actors").status == 0)
    c["n1"].order("init", path)


def test_guest_is_emptied_fenced_and_dies_with_its_host(c):
    form_with_guest(c)
    runs(c, vm="n2", db="x1")
    assert "guest in vm" in c["n3"].troupe("status").out

    c["n3"].order("stop", "vm")
    runs(c, vm=None)
    assert [act for _, node, _, act in c.run_log.lines() if node == "x1"][-2:] == ["stop", "dead"]
    c["n3"].order("start", "vm")
    runs(c, vm="n2", db="x1")

    boots = c["x1"].machine.boots
    c["x1"].cable.cut()
    c.wait("its machine was stopped, and started again", lambda: c["x1"].machine.boots > boots)
    runs(c, vm="n2", db="x1")
    assert c["n2"].machine.boots == 1

    c["x1"].machine.crash()
    c["n2"].machine.crash()
    c.wait("its machine runs elsewhere", lambda: (c.holders(c["n3"]) or {}).get("vm", ["n2"]) != ["n2"])
    runs(c, db="x1")


@pytest.mark.slow
def test_guest_that_is_heard_is_not_started_again(c):
    """Somebody has started it by hand, where no agent sees it."""
    form_with_guest(c)
    runs(c, vm="n2", db="x1")
    c["n2"].machine.path("/run/machine.vm").unlink()
    c.wait("status says what its machine waits for",
           lambda: any((w["why"], w["blocking_node"]) == ("guest-alive", "x1")
                       for w in c["n3"].says()["cluster"]["waits"]))
    c.wait("db has left it", lambda: (c.holders(c["n3"]) or {}).get("db", ["x1"]) != ["x1"])
    assert c["x1"].machine.boots == 1 and c["x1"].machine.on()
    c["x1"].machine.crash()
    runs(c, vm="n2", db="x1")


def test_numbered_instances_share_a_node(c):
    c.form(config(c, service(c, "ip", None, "clone = { max = 6, node-max = 2, numbered = true }\n"), {}))
    numbers = {f"ip:{number}" for number in range(6)}
    c.wait("all run", lambda: set(c.holders() or {}) == numbers == set(c.run_log.running()))
    c["n1"].machine.restart_daemon()
    c.settled()
    c["x2"].machine.crash()
    c.wait("its number runs elsewhere",
           lambda: set(held := c.holders(c["n3"]) or {}) == numbers and ["x2"] not in held.values())
    assert sum(len(c.run_log.starts(name)) for name in numbers) == 7
    assert "numbered = true" in c["n3"].order("config").out
    assert c["n3"].troupe("why", "ip:0").status == 0
