"""The cluster disturbs nothing that the operator has protected, and says what the operator can do."""
import pytest

from rehearse_and_report import with_services
from restricted_nodes import succeeds
from secret_values import executable

AGENT = """#!/bin/sh
state=${0%/*}/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node
case $1 in
start) : >"$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
"""


def resource(name):
    return f'[resource.{name}]\nagent = "ocf:test:plain"\nmonitor.interval = "9s"\n'


def places(c, name):
    return [h["node"] for h in c["n1"].status()["cluster"]["holders"]
            if h["resource"] == name and h["phase"] == "running"]


def location(name, node, score):
    return f'[[location]]\nresource = "{name}"\nnode = "{node}"\nscore = {score}\n'


@pytest.mark.parametrize("stickiness, kind, command", [
    ("100", "move-would-help", "troupe move db n3"),
    pytest.param('"infinity"', "ban-would-help", "troupe ban db n2", marks=pytest.mark.slow)])
def test_the_offered_command_lets_a_minor_service_run(c, stickiness, kind, command):
    n1 = c["n1"]
    executable(c.folder / "agents/test/plain", AGENT)
    for node in c:
        node.write_config(**{"resource-agents": f'["{c.folder / "agents"}"]'})
    with_services(c, resource("db") + "priority = 10\n"
                  f"stickiness = {stickiness}\n" + resource("report") + location("db", "n2", 10)
                  + location("report", "n3", '"-infinity"')
                  + '[[colocation]]\nresource = "report"\nwith = "db"\nscore = "-infinity"\n', tolerate="5s")
    c.wait("both run", lambda: (places(c, "db"), places(c, "report")) == (["n2"], ["n1"]))
    succeeds(n1, "standby", "n1", "--yes")
    c.wait("the move is offered", lambda: kind in n1.troupe("status", "--json").out)
    assert places(c, "db") == ["n2"]
    assert f"`{command}`" in n1.troupe("status").out and f"`{command}`" in n1.troupe("why", "report").out
    succeeds(n1, *command.split()[1:], "--yes")
    c.wait("both run again", lambda: (places(c, "db"), places(c, "report")) == (["n3"], ["n2"]))
    assert kind not in n1.troupe("status", "--json").out
