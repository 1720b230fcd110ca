"""A change to reloadable parameters calls reload-agent, and restarts nothing."""
import pytest

from lab.findings import select

AGENT = """#!/bin/sh
state=$OCF_RESKEY_directory/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node
case $1 in
meta-data) exec echo '<resource-agent name="tunable"><parameters><parameter name="directory"/><parameter name="port"/>
  <parameter name="size" reloadable="1"/></parameters><actions><action name="start"/><action name="stop"/>
  <action name="monitor"/><action name="reload-agent"/></actions></resource-agent>' ;;
monitor) [ -e "$state" ] && exit 0 || exit 7 ;;
start) touch "$state" ;;
stop) rm -f "$state" ;;
reload-agent) while [ -e "$OCF_RESKEY_directory/gate" ]; do sleep 0.1; done ;;
esac
echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_size" >> "$OCF_RESKEY_directory/calls"
[ "$1 $OCF_RESKEY_size" != "reload-agent huge" ] || exit 3
"""


def config(c, **params):
    path = c.config(tolerate="3s")
    common = f'agent = "ocf:test:tunable"\nmonitor.interval = "1s"\nparams.directory = "{c.folder}"\n'
    path.write_text(path.read_text() + f'[group.g]\nmembers = ["db", "web"]\n[resource.web]\n{common}'
                    f"[resource.db]\n{common}" + "".join(f'params.{k} = "{v}"\n' for k, v in params.items()))
    return path


def run(c, *words):
    done = c["n1"].troupe(*words)
    assert done.status == 0, done
    return done


def take_calls(c):
    run(c, "wait")
    log = c.folder / "calls"
    log.touch()
    calls = [line.strip() for line in log.read_text().splitlines()]
    log.unlink()
    return calls


@pytest.fixture
def c(loopback):
    agent = loopback.folder / "resource.d/test/tunable"
    agent.parent.mkdir(parents=True)
    agent.write_text(AGENT)
    agent.chmod(0o755)
    for node in loopback:
        node.write_config(**{"resource-agents": f'["{agent.parents[1]}"]'})
        node.start()
    return loopback


def form(c):
    run(c, "init", config(c, size=1))
    c.settled()
    return take_calls(c)


def test_reloadable_parameter(c):
    form(c)
    plan = run(c, "plan", "--json", config(c, size=2)).json
    assert [(change["restarts"], change["reloads"]) for change in plan["changes"]] == [(False, True)]
    (c.folder / "gate").touch()
    run(c, "apply", config(c, size=2))
    assert [f["resources"] for f in select(c["n1"].status(), "reload-pending")] == [["db"]]
    (c.folder / "gate").unlink()
    assert take_calls(c) == ["reload-agent db 2"]

    run(c, "maintenance", "on", "db")
    run(c, "set", "resource.db.params.size", "3")
    run(c, "apply", config(c))
    assert take_calls(c) == []
    run(c, "maintenance", "off", "db")
    assert take_calls(c) == ["reload-agent db"]

    run(c, "apply", config(c, size=4, port=80))
    assert take_calls(c) == ["stop web", "stop db", "start db 4", "start web"]


def test_failed_reload_stops_with_the_old_parameters(c):
    form(c)
    before = sorted(c.folder.glob("db.*"))
    run(c, "apply", config(c, size="huge"))
    assert take_calls(c) == ["reload-agent db huge", "stop web", "stop db 1", "start db huge", "start web"]
    assert sorted(c.folder.glob("db.*")) == before
    assert [f["operation"] for f in c["n1"].status()["cluster"]["failures"]] == ["reload-agent"]


def test_adopted_resource_is_reported_until_it_restarts(c):
    def adopted():
        return [f["resources"] for f in select(c["n1"].status(), "resource-adopted")]

    (c.folder / "db.n2").touch()
    assert form(c) == ["start web"]
    run(c, "apply", config(c, size=2))
    assert (take_calls(c), adopted()) == (["reload-agent db 2"], [["db"]])
    run(c, "apply", config(c, port=80))
    take_calls(c)
    assert adopted() == []
