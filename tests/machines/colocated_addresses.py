"""An address that must run with another resource waits while that resource is blocked, although no order says so."""
import pytest

from lab import address_client
from lab.cluster import toml
from lab.events import actions, events

IP = "10.66.0.200"
CONFIGURATION = """
[resource.db]
agent = "{agent}"
{settings}
[resource.vip]
agent = "troupe:address"
params.ip = "{ip}/24"
[[colocation]]
resource = "vip"
with = {target}
"""


@pytest.mark.parametrize("is_primary", [True, pytest.param(False, marks=pytest.mark.slow)], ids=["primary", "plain"])
def test_the_address_waits_until_the_node_is_fenced(make_lab, is_primary):
    lab = make_lab()
    if is_primary:
        db = {"agent": "ocf:pacemaker:Stateful", "settings": "promotable = {}", "target": '{ promoted = "db" }'}
    else:
        db = {"agent": "ocf:troupe:service", "target": '"db"',
              "settings": f'params = {{ log = {toml(lab.run_log.path)}, run = "/run" }}'}
    lab.form(lab.config(CONFIGURATION.format(ip=IP, **db), tolerate="3s"))
    [lost] = lab.wait("a node has the address", lambda: address_client.holders(lab, IP))
    lab["n1"].order("wait")
    survivor = next(node for node in lab if node.name != lost)

    lab.power.broken.add(lost)
    lab[lost].machine.crash()
    lab.wait("the lease has expired", lambda: not any(
        holder["resource"] == "vip" and holder["node"] == lost for holder in survivor.says()["cluster"]["holders"]))
    failures = len(events(survivor, "fence_failed", node=lost))
    lab.wait("fencing fails twice more", lambda: len(events(survivor, "fence_failed", node=lost)) >= failures + 2)
    assert len(actions(survivor, "start", "vip")) == 1
    assert not address_client.holders(lab, IP)

    lab.power.broken.remove(lost)
    [successor] = lab.wait("the address fails over", lambda: address_client.holders(lab, IP))
    assert actions(survivor, "promote" if is_primary else "start", "db", node=successor)
