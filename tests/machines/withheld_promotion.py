"""After the loss of a primary, no replica is promoted that lags, or before the notification has succeeded."""
import pytest

from lab.cluster import toml
from promotion import NODES, instances, wait_promoted

# It logs its notifications. The one after a demotion fails while the node has the file /run/busy.
AGENT = """#!/bin/sh
state=/run/replica-role
case $1 in
meta-data) echo '<resource-agent name="replica"><parameters><parameter name="log"/></parameters><actions>
<action name="promote"/><action name="demote"/><action name="notify"/></actions></resource-agent>' ;;
start) echo 0 > $state; crm_master -l reboot -v 1000 ;;
stop) rm -f $state; crm_master -l reboot -D; exit 0 ;;
promote) echo 8 > $state ;;
demote) echo 0 > $state ;;
monitor) exit "$(cat $state 2>/dev/null || echo 7)" ;;
notify)
  what=$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation
  echo $OCF_RESKEY_CRM_meta_on_node $what $OCF_RESKEY_CRM_meta_notify_demote_uname >> "$OCF_RESKEY_log"
  [ "$what" != post-demote ] || [ ! -e /run/busy ] ;;
esac
"""


@pytest.fixture
def c(make_lab):
    c = make_lab()
    agent = c.folder / "agents/test/replica"
    agent.parent.mkdir(parents=True)
    agent.write_text(AGENT)
    agent.chmod(0o755)
    c.resource_agents = [c.folder / "agents"]
    for n in c:
        n.write_config()
    c.form(c.config('[resource.db]\nagent = "ocf:test:replica"\n'
                    f'params = {{ log = {toml(c.folder / "notifications")} }}\n'
                    'clone = { notify = true }\npromotable = {}\n'
                    'monitor = [{ interval = "1s", role = "promoted" }, { interval = "2s", role = "started" }]\n',
                    tolerate="2s", restart_grace="5s", late_margin="1s"))
    return c


def notifications(c, node):
    lines = (c.folder / "notifications").read_text().splitlines()
    return [line.removeprefix(f"{node} ") for line in lines if line.startswith(f"{node} ")]


def primaries(c, asked):
    return [n for n, role in (instances(c, "db", c[asked]) or {}).items() if role == "promoted"]


def test_a_failed_notification_holds_up_the_failover(c):
    old = wait_promoted(c, "db")
    busy, other = (n for n in NODES if n != old)
    c[busy].machine.path("/run/busy").touch()
    c[old].machine.crash()
    found = c.wait("status names the cause", lambda: c[other].findings("demotion-notice-failed"))
    assert found[0]["node"] == busy
    c.wait("it is repeated", lambda: notifications(c, busy).count(f"post-demote {old}") >= 3)
    after_loss = notifications(c, other)[notifications(c, other).index(f"post-demote {old}"):]
    assert after_loss[:2] == [f"post-demote {old}", "post-stop"]
    assert after_loss.count(f"post-demote {old}") == 1 and "pre-promote" not in after_loss
    c[busy].machine.path("/run/busy").unlink()
    wait_promoted(c, "db")


def test_a_replica_that_lags_is_promoted_only_on_request(c):
    old = wait_promoted(c, "db")
    replica, spare = (n for n in NODES if n != old)
    c[replica].order("ban", "db", spare)
    wait_promoted(c, "db", tuple(n for n in NODES if n != spare))
    c[replica].order("attribute", "set", replica, "master-db", "5", "--until-reboot")
    assert "lags" in c[replica].troupe("why", "db").out
    assert "is behind" in c[replica].order("standby", old).err
    c.wait("the primary has stopped", lambda: instances(c, "db", c[replica]) == {replica: "started"})
    c[replica].order("stop", "db", "--settle")
    c[replica].order("start", "db")  # the agent gives it the score 1000 again
    found = c.wait("status names the cause", lambda: c[replica].findings("replicas-lag"))
    assert found[0]["command"] == f"troupe promote db {replica} --lose-data"
    assert found[0]["way_out"].startswith("Bring the last primary back on n")
    assert primaries(c, replica) == []
    c[replica].order("promote", "db", replica, "--lose-data", "--yes")
    c.wait("the replica is promoted", lambda: primaries(c, replica) == [replica])
