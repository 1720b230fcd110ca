"""The steps of a dry run are those that the real command then causes. all_commands.py checks that for every command."""
import os
import random

import pytest

from catalog import agents_of, append_to_config, form, ok
from planned_steps import causing, planned_actions, wait_until_idle
from secret_values import executable

AGENT = """#!/bin/sh
state=${0%/*}/${OCF_RESOURCE_INSTANCE%:*}.state
case $1 in
meta-data) echo '<resource-agent name="roles"><parameters><parameter name="port"/></parameters><actions>
<action name="promote"/><action name="demote"/></actions></resource-agent>' ;;
start | demote) echo 0 > "$state" ;;
promote) echo 8 > "$state" ;;
stop) rm -f "$state" ;;
monitor) read -r code < "$state" || exit 7; exit "$code" ;;
esac
"""
RESOURCES = {"fs": "", "app": "", "cache": "clone = {}", "db": "promotable = { score = 1 }", "vip": "", "mail": ""}
CONSTRAINTS = """
[group.web]
members = ["fs", "app"]
[[colocation]]
resource = "vip"
with = { promoted = "db" }
[[order]]
first = { promote = "db" }
then = "vip"
[[order]]
first = "cache"
then = "app"
[[ticket]]
name = "post"
resource = "mail"
"""
NODES = ["n1", "n2", "n3"]
# S is a resource or group, R a resource, N a node, and # a number.
REQUESTS = ["restart S", "restart S --node N", "switchover S", "switchover S --to N", "stop S", "start S", "start S",
            "move S N", "unmove S", "ban S N", "unban S", "standby N", "unstandby N", "unstandby N", "cleanup R",
            "maintenance on S", "maintenance off S", "set resource.R.params.port #", "set cluster.stickiness #",
            "rollback", "ticket grant post", "ticket revoke post"]


def form_services(c):
    for n in c:
        executable(agents_of(n) / "roles", AGENT)
    form(c)
    append_to_config(c, "".join(f'[resource.{name}]\nagent = "ocf:test:roles"\nmonitor.interval = "1s"\n{more}\n'
                                for name, more in RESOURCES.items()) + CONSTRAINTS)
    ok(c, "ticket", "grant", "post")
    ok(c, "wait")
    wait_until_idle(c)


def compare(c, *words, node="n1"):
    """Returns the actions, or None if the request is refused or would never end."""
    tried = c[node].troupe(*words, "--dry-run", "--yes", "--json")
    if tried.status != 0 or (words[0] == "restart" and tried.json["plan"]["waits"]):
        return None
    with causing(c, tried.json, words):
        opt_out = ["--no-settle"] if words[0] in ("stop", "standby", "ban", "move", "ticket") else []
        real = c[node].troupe(*words, "--yes", "--json", *opt_out)
        assert real.status == 0, (words, real)
    return planned_actions(tried.json)


def test_a_restart_lists_dependents_and_every_instance(c):
    form_services(c)
    actions = compare(c, "restart", "fs")
    assert {name: each for (name, _), each in actions.items()} == {"fs": ["stop", "start"], "app": ["stop", "start"]}
    actions = compare(c, "restart", "db")
    assert sorted(node for (name, node), each in actions.items() if name == "db" and "start" in each) == NODES


@pytest.mark.slow
def test_a_restart_says_what_it_would_wait_for(c):
    form_services(c)
    ok(c, "maintenance", "on", "app")
    plan = ok(c, "restart", "fs", "--dry-run", "--json").json["plan"]
    assert (plan["steps"], [(w["resource"], w["blocking_resource"]) for w in plan["waits"]]) == ([], [("fs", "app")])


@pytest.mark.slow
@pytest.mark.parametrize("line, node, lock", [("leave", "n3", False), ("leave", "n3", True),
                                              ("node remove n3", "n1", False)])
def test_a_node_goes(c, line, node, lock):
    form_services(c)
    ok(c, "switchover", "web", "--to", "n3", "--if-needed")
    if lock:
        ok(c, "set", "cluster.shutdown-lock", "1h")
    actions = compare(c, *line.split(), *["--settle"] * (line == "leave"), node=node)
    assert actions["cache", "n3"] == actions["app", "n3"] == ["stop"]
    assert any(name == "app" and each == ["start"] for (name, _), each in actions.items()) == (not lock)


@pytest.mark.slow
def test_a_shutdown_lists_every_instance(c):
    form_services(c)
    running = {(path.stem, n.name) for n in c for path in agents_of(n).glob("*.state")}
    actions = planned_actions(ok(c, "shutdown", "--all", "--yes", "--dry-run", "--json").json)
    assert {instance: each[-1] for instance, each in actions.items()} == dict.fromkeys(running, "stop")


@pytest.mark.slow
@pytest.mark.parametrize("seed", os.environ.get("TROUPE_DRY_RUN_SEEDS", "1 2").split())
def test_generated_requests(c, seed):
    form_services(c)
    dice = random.Random(int(seed))
    with_actions = 0
    for _ in range(60):
        values = {"S": dice.choice([*RESOURCES, "web"]), "R": dice.choice([*RESOURCES]), "N": dice.choice(NODES),
                  "#": str(dice.randrange(3))}
        words = dice.choice(REQUESTS).translate(str.maketrans(values)).split()
        print(*words)
        with_actions += bool(compare(c, *words))
    assert with_actions >= 5
