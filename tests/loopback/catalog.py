"""`troupe agent`, `troupe resource`, and adding and removing fence devices."""
import tomllib

import pytest

from json_page import assert_documented
from project import TROUPE
from real_nodes import cluster_run
from secret_values import executable

# Each node has its own copy. Files beside it decide what it does: ACTION.sh runs first in that action.
AGENT = """#!/bin/sh
here=${0%/*}
state=$here/$OCF_RESOURCE_INSTANCE.running
echo "$1 $OCF_RESOURCE_INSTANCE" >> "$here/calls"
[ ! -e "$here/$1.sh" ] || . "$here/$1.sh"
case $1 in
meta-data) cat <<END ;;
<resource-agent name="store"><shortdesc>A test store</shortdesc><parameters>
<parameter name="port" required="1"><content type="integer"/></parameter>
<parameter name="login"><content type="string" default="guest"/></parameter>
</parameters><actions>
<action name="start" timeout="3min"/><action name="stop" timeout="5s"/><action name="validate-all"/>
<action name="monitor" interval="1h" depth="20"/><action name="monitor" interval="30s" timeout="45s"/>
<action name="monitor" interval="7s" role="Master"/>
<action name="promote" timeout="90s"/><action name="demote"/><action name="notify"/>
</actions></resource-agent>
END
start) touch "$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
"""
# Plugs 1 to 3 are on, plug 8 is an unused outlet, and no other exists. It switches nothing.
SWITCH = """#!/bin/sh
here=${0%/*}
eval "$(cat)"
echo "$action $plug" >> "$here/calls"
case $action:$plug in
metadata:*) echo '<resource-agent name="fence_strip"><parameters><parameter name="plug" required="1"/>
<parameter name="ip" required="1"/><parameter name="password"/></parameters></resource-agent>' ;;
monitor:*) [ ! -e "$here/no-route" ] ;;
status:[123]) echo "Status: ON" ;;
status:8) echo "Status: OFF"; exit 2 ;;
*) echo "no such plug" >&2; exit 1 ;;
esac
"""


def agents_of(node):
    return node.folder / "agents/test"


def form(c):
    for n in c:
        executable(agents_of(n) / "store", AGENT)
        executable(n.folder / "fence/fence_strip", SWITCH)
        n.write_config(**{"resource-agents": f'["{n.folder / "agents"}"]', "fence-agents": f'["{n.folder / "fence"}"]'})
        n.start()
    ok(c, "init", c.config(tolerate="20s"))
    c.settled()


def ok(c, *args):
    answer = c["n1"].troupe(*args)
    assert answer.status == 0, answer
    return answer


def add(c, name, *more):
    return ok(c, "resource", "add", name, "ocf:test:store", "port=1", *more)


def add_strip(c, *plugs):
    ok(c, "device", "add", "strip", "fence_strip", "ip=x", *(f"--target=n{i}={p}" for i, p in enumerate(plugs, 1)))


def append_to_config(c, text):
    path = c.folder / "next.toml"
    path.write_text(ok(c, "config").out + text)
    ok(c, "apply", path)


def configured(c):
    return tomllib.loads(ok(c, "config").out)


def runs_on(c, name):
    return [n.name for n in c if (agents_of(n) / f"{name}.running").exists()]


@pytest.fixture
def agent(folder):
    for name in ("test/store", "test/twin", "other/twin", "test/.helper"):
        executable(folder / "ocf" / name, AGENT)
    executable(folder / "fence/fence_strip", SWITCH)
    return lambda *args: cluster_run(TROUPE, "agent", *args, "--json", "--resource-agents", folder / "ocf",
                                     "--fence-agents", folder / "fence", "--socket", folder / "none")


def test_agents_are_listed_without_a_daemon(agent):
    def names(pattern):
        return [each["name"] for each in agent("list", pattern).json["agents"]]
    assert names("ocf") == ["ocf:other:twin", "ocf:test:store", "ocf:test:twin"]
    assert names("fence") == ["fence_strip", "sbd"]
    assert names("TEST:st") == ["ocf:test:store"]
    assert agent("list", "no-such-agent").status == 1


def test_agents_are_described(agent, folder):
    store = agent("describe", "store").json
    assert_documented("agent describe", store)
    assert (store["name"], store["summary"]) == ("ocf:test:store", "A test store")
    assert [(p["name"], p["required"], p["default"]) for p in store["parameters"]] == [
        ("port", True, None), ("login", False, "guest")]
    assert [p["name"] for p in agent("describe", "fence_strip").json["parameters"] if p["required"]] == ["ip"]
    executable(folder / "init", "#!/bin/sh\n# Short-Description: An old service\n")
    assert agent("describe", f"lsb:{folder}/init").json["summary"] == "An old service"
    assert "ocf:test:store" in agent("describe", "ocf:tset:store").json["error"]
    for name in ("fence_ipmilan", "fence_ibmz"):
        executable(folder / "fence" / name, SWITCH)
    assert agent("describe", "fence_ipmi").json["error"].endswith("Did you mean 'fence_ipmilan'?")
    assert [agent("describe", *name).status for name in (["twin"], ["systemd:no-such-unit"], [])] == [1, 1, 2]


def test_added_resources_follow_the_agents_advice(c):
    form(c)
    add(c, "db", "login=007", "--group", "all", "--set", "failure-threshold=3", "--set", "monitor.on-fail=stop")
    add(c, "disk", "--group", "all", "--before", "db", "--monitor", "none")
    add(c, "cache", "--clone", "--set", "clone.max=2")
    add(c, "pair", "--promotable", "--stopped", "--secret", "login=pair")
    now = configured(c)
    assert now["group"] == {"all": {"members": ["disk", "db"]}}
    assert now["resource"]["db"] == {
        "agent": "ocf:test:store", "params": {"login": "007", "port": "1"}, "start": {"timeout": "3m"},
        "monitor": {"interval": "30s", "timeout": "45s", "on-fail": "stop"}, "failure-threshold": 3}
    assert now["resource"]["disk"]["monitor"] == []
    pair = now["resource"]["pair"]
    assert {m["role"]: m["interval"] for m in pair["monitor"]} == {"started": "30s", "promoted": "7s"}
    assert (pair["clone"], pair["target"], pair["params"]["login"]) == ({"notify": True}, "stopped", {"secret": "pair"})
    c.wait("they run", lambda: [len(runs_on(c, name)) for name in ("disk", "db", "cache")] == [1, 1, 2])


def test_bad_input_changes_nothing(c):
    form(c)
    add(c, "db")
    version = c["n1"].version()
    new, device = "resource add x ocf:test:store", "device add d fence_strip"
    for status, lines in {
        1: [new, f"{new} port=1 logni=a", f"{new} port=http", "resource add x ocf:test:stroe port=1",
            "resource add db store port=1", f"{new} port=1 --set stickyness=1", f"{new} port=1 --group db",
            f"{new} port=1 --group g --after nobody", "resource add x fence_strip", "resource remove db bd",
            f"{device} --target n1", f"{device} ip=x --target n9", "device add d fence_stirp --target n1",
            "device remove d", "device test d", "drill bd", "drill --node n9", "debug-start bd"],
        2: ["resource add x", f"{new} port", f"{new} port=1 port=2", "resource add a/b store port=1",
            f"{new} port=1 --monitor often", "resource remove db --clone", f"{device} ip=x", "device remove",
            f"{device} ip=x --target n1=", f"{device} ip=x --target n1=1 --target n1=2"],
    }.items():
        for line in lines:
            answer = c["n1"].troupe(*line.split(), "--json")
            assert answer.status == status and "internal error" not in answer.json["error"], (line, answer)
    assert c["n1"].version() == version


def test_removal_cleans_up(c):
    form(c)
    for name, *more in ("a", "--group=g"), ("b", "--group=g"), ("c", "--group=h"), ("d",):
        add(c, name, *more)
    append_to_config(c, '[[location]]\nresource = "a"\nnode = "n1"\nscore = 5\n'
                        '[[colocation]]\nresource = "d"\nwith = "g"\n'
                        '[[order]]\nfirst = "g"\nor = ["h"]\nthen = "d"\n')
    c.wait("all run", lambda: all(runs_on(c, name) for name in "abcd"))

    def remove(name):
        return {d["key"] for d in ok(c, "resource", "remove", name, "--json").json["diagnostics"] if d["line"] == 0}
    ok(c, "stop", "b", "d")
    assert remove("a") == {"group", "location"}
    assert remove("b") == {"group", "colocation", "order"}
    assert configured(c)["order"] == [{"first": {"start": "h"}, "then": {"start": "d"}}]
    assert remove("h") == {"resource", "order"}
    assert set(configured(c)) == {"cluster", "node", "resource"}
    ok(c, "start", "d")
    c.wait("only d runs", lambda: [name for name in "abcd" if runs_on(c, name)] == ["d"])


def test_the_first_device_turns_fencing_on(c):
    form(c)
    ok(c, "set", "cluster.fencing", "off")
    add(c, "db")
    add_strip(c, "1", "2,3")
    now = configured(c)
    assert now["fence"]["strip"] == {
        "agent": "fence_strip", "targets": ["n1", "n2"], "plugs": {"n1": "1", "n2": "2,3"}, "params": {"ip": "x"}}
    assert "fencing" not in now["cluster"] and "accepts" not in now["resource"]["db"]
    ok(c, "device", "remove", "strip")
    assert "fence" not in configured(c)
