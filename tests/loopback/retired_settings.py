"""Until its stop, an agent gets the answers that it got while its resource was configured."""
import re

import pytest

AGENT = """#!/bin/sh
state=$OCF_RESKEY_directory/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node
answers() {
  env | grep -E '^OCF_RESKEY_(port|CRM_meta_(clone_|promot|master_|notify=))' | sort
  for name in notify promotable clone-max interleave; do crm_resource -r db --meta -g $name; done
  crm_resource -r db -g port
  crm_resource -r ms --locate -Q | grep -x "$OCF_RESKEY_CRM_meta_on_node"
  crm_master -l reboot -G -q
  crm_failcount -r db -G
  cibadmin -Q --xpath '//clone[@id="ms"]'
  crm_mon -X | grep -o '<clone id="ms" multi_state="true"'
  crm_simulate -Ls | grep -c "db allocation score"
}
case $1 in
meta-data) exec echo '<resource-agent name="curious"><parameters><parameter name="directory"/><parameter name="port"/>
  </parameters><actions><action name="start"/><action name="stop"/><action name="monitor"/><action name="promote"/>
  <action name="demote"/><action name="notify"/></actions></resource-agent>' ;;
monitor) [ -e "$state" ] || exit 7; exit "$(cat "$state")" ;;
start) echo 0 > "$state"; [ -z "$OCF_RESKEY_CRM_meta_promoted_max" ] || crm_master -l reboot -v 5 ;;
promote) echo 8 > "$state" ;;
demote) answers > "$state.demote" 2>&1; echo 0 > "$state" ;;
stop) answers > "$state.stop" 2>&1; rm -f "$state" ;;
notify) echo "$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation" \\
  $OCF_RESKEY_CRM_meta_notify_stop_uname >> "$state.notices" ;;
esac
"""
CLONE = 'clone = { notify = true, interleave = true }\nclone-id = "ms"\n'
SHAPES = {"clone": "promotable = {}\n" + CLONE, "group": 'promotable = {}\n[group.store]\nmembers = ["db"]\n' + CLONE}


def config(c, db=None, port=1, name="db", **settings):
    path = c.config(tolerate="3s", **settings)
    if db is not None:
        path.write_text(path.read_text() + f'[resource.{name}]\nagent = "ocf:test:curious"\nmonitor.interval = "1s"\n'
                        f'params = {{ directory = "{c.folder}", port = "{port}" }}\n{db}')
    return path


def run(c, *words):
    done = c["n1"].troupe(*words)
    assert done.status == 0, done
    return done


def take(c, kind):
    """The contents of these files, by node."""
    files = {node.name: c.folder / f"db.{node.name}.{kind}" for node in c}
    found = {name: path.read_text() for name, path in files.items() if path.exists()}
    for name in found:
        files[name].unlink()
    return found


def wait_for_primary(c):
    c.wait("db has a primary", lambda: any(path.read_text() == "8\n" for path in c.folder.glob("db.n?")))
    run(c, "wait")


@pytest.fixture
def c(loopback):
    agent = loopback.folder / "resource.d/test/curious"
    agent.parent.mkdir(parents=True)
    agent.write_text(AGENT)
    agent.chmod(0o755)
    for node in loopback:
        node.write_config(**{"resource-agents": f'["{agent.parents[1]}"]'})
        node.start()
    return loopback


CHANGES = {"removed": {}, "renamed": {"db": SHAPES["clone"], "name": "pg"}, "replaced": {"db": "", "port": 2},
           "no_longer_cloned": {"db": 'target = "stopped"\n'}}


@pytest.mark.parametrize("shape, change", [
    ("group", "removed"), *(pytest.param(shape, change, marks=pytest.mark.slow) for shape, change in (
        ("clone", "removed"), ("clone", "renamed"), ("clone", "replaced"), ("clone", "no_longer_cloned")))])
def test_the_last_stop_gets_the_same_answers(c, shape, change):
    run(c, "init", config(c, SHAPES[shape]))
    c.settled()
    wait_for_primary(c)
    run(c, "restart", "db" if shape == "clone" else "store")
    wait_for_primary(c)
    expected = take(c, "stop")
    assert len(expected) == 3
    assert all("CRM_meta_notify=true" in text and "<clone " in text for text in expected.values())
    take(c, "demote")
    take(c, "notices")

    run(c, "maintenance", "on")
    run(c, "apply", "--yes", config(c, **CHANGES[change]))
    run(c, "apply", "--yes", config(c, **CHANGES[change], stickiness=2))
    leader = c[c.leader()]
    leader.kill()
    leader.start()
    c.settled()
    run(c, "maintenance", "off")
    c.wait("db has stopped", lambda: len(list(c.folder.glob("db.n?.stop"))) == 3)
    run(c, "wait")

    def without_target(answers):
        return {node: [line for line in text.splitlines() if not re.search("target-role|meta_attributes", line)]
                for node, text in answers.items()}
    (primary, demoted), = take(c, "demote").items()
    assert without_target({primary: demoted})[primary] == without_target(expected)[primary]
    assert without_target(take(c, "stop")) == without_target(expected)
    notices = take(c, "notices")
    assert "pre-demote" in notices[primary], notices
    assert all(re.search(f"pre-stop .*{node.name}", notices[node.name]) for node in c), notices
    assert not c["n1"].status()["cluster"]["failures"]
