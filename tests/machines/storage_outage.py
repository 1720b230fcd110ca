"""A group on shared storage recovers by itself after an outage in which its stops have failed."""
from lab.cluster import toml

AGENT = """#!/bin/sh
state=/run/$OCF_RESOURCE_INSTANCE.state
[ "$1" != meta-data ] && [ -e "$OCF_RESKEY_outage" ] && exit 1
case $1 in
meta-data) echo '<resource-agent name="mount"><parameters>
  <parameter name="outage"/><parameter name="path"/></parameters>
  <actions><action name="start"/><action name="stop"/><action name="monitor"/></actions></resource-agent>' ;;
start) touch "$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
esac
"""


def test_a_group_returns_with_its_storage(make_lab, tmp_path):
    agent = tmp_path / "storage/mount"
    agent.parent.mkdir()
    agent.write_text(AGENT)
    agent.chmod(0o755)
    c = make_lab(resource_agents=[tmp_path])
    outage = c.folder / "outage"
    resources = "".join(f'[resource.{name}]\nagent = "ocf:storage:mount"\nmonitor = {{ interval = "1s" }}\n'
                        f'params = {{ outage = {toml(outage)}, path = "/{name}" }}\n' for name in ("data", "logs"))
    c.form(c.config(resources + '[group.mounts]\nmembers = ["data", "logs"]\n', tolerate="3s", late_margin="2s"))

    def running():
        return sorted(path.stem for n in c.up() for path in n.machine.path("/run").glob("*.state"))

    def is_healthy():
        return running() == ["data", "logs"] and all(n.machine.on() and n.troupe("status").status == 0 for n in c)

    def withheld_on():
        return {f["node"] for n in c.up() for f in n.findings("fencing-withheld")}

    c.wait("the group runs", is_healthy)
    outage.touch()
    c.wait("fencing is withheld on two nodes", lambda: len(withheld_on()) >= 2, 120)
    outage.unlink()
    c.wait("the group runs again", is_healthy, 120)
