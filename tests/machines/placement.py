"""Placements that need a repair, on lab machines. The agents' own log says what runs."""
import pytest

from gated_agent import GatedAgent, resource

MONITOR = 'monitor = { interval = "500ms" }\n'


def colocation(name, other, score="infinity"):
    return f'[[colocation]]\nresource = {name}\nwith = {other}\nscore = "{score}"\n'


def depends(name, other):
    return colocation(f'"{name}"', f'"{other}"') + f'[[order]]\nfirst = "{other}"\nthen = "{name}"\n'


def ban(name, node):
    return f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = "-infinity"\n'


@pytest.fixture
def agent(folder):
    return GatedAgent(folder)


@pytest.fixture
def c(make_lab, agent):
    return make_lab(resource_agents=[agent.folder])


def test_two_colocations_and_their_conflict(c, agent):
    services = (resource("web", prefers="n1") + resource("disk") + resource("vip")
                + depends("web", "disk") + depends("web", "vip"))
    c.form(c.config(services, tolerate="5s"))
    c.wait("web runs on n1", lambda: agent.nodes("web") == ["n1"])
    c["n1"].order("standby", "n1", "--yes", "--settle")
    assert agent.nodes("web") == agent.nodes("disk") == agent.nodes("vip") in (["n2"], ["n3"])
    c["n1"].order("unstandby", "n1", "--settle")

    only_n1 = c.config(services + ban("disk", "n2") + ban("vip", "n3"), file="n1.toml", tolerate="5s")
    rules = ["web must run with disk", "web must run with vip", "location of vip on n3", "location of disk on n2"]
    rehearsed = c["n1"].troupe("rehearse", only_n1, "--no-agents", "--json").json
    losses = {loss["name"]: loss for loss in rehearsed["losses"]}
    assert losses["n2"]["conflicts"] == []
    assert losses["n1"]["conflicts"] == [
        {"resource": "web", "role": "started", "rules": [*rules, "n1: offline (fenced)"]}]
    c["n1"].order("apply", only_n1, "--no-agents", "--yes", "--settle")
    c["n1"].order("standby", "n1", "--yes")
    assert "".join(f"    {rule}\n" for rule in [*rules, "n1: in standby"]) in c["n1"].troupe("why", "web").out


def test_check_warns_of_a_resource_that_can_never_run(c):
    services = resource("web") + resource("proxy", "clone = {}") + depends("web", "proxy") + ban("web", "n1")
    before = c.run("check", c.config(services), "--no-agents", "--json").json["diagnostics"]
    answer = c.run("check", c.config(services + ban("proxy", "n2") + ban("proxy", "n3")), "--no-agents", "--json")
    assert answer.status == 0
    [warning] = [d for d in answer.json["diagnostics"] if d["what"] not in {known["what"] for known in before}]
    assert warning["key"] == "resource.web" and "web must run with proxy; location of" in warning["what"]


def test_a_replica_replaces_a_primary_that_cannot_restart(c, agent):
    services = (resource("db", "promotable = { score = 10 }\n" + MONITOR) + resource("vip")
                + '[[location]]\nresource = { promoted = "db" }\nnode = "n1"\nscore = 1000\n'
                + colocation('"vip"', '{ promoted = "db" }'))
    c.form(c.config(services, tolerate="5s"))
    c["n1"].order("wait")
    assert "promote db n1" in agent.new_calls()
    agent.fail("start db n1")
    agent.crash("db n1")
    [node] = c.wait("vip has left n1", lambda: agent.nodes("vip") not in ([], ["n1"]) and agent.nodes("vip"))
    c.wait(f"db is promoted on {node}", lambda: f"promote db {node}" in agent.new_calls())
    agent.release()
    c.wait("the old primary is retried", lambda: agent.nodes("db") == ["n1", "n2", "n3"])
