"""The Pacemaker cluster of the takeover tests: promotable Redis, a group with its address, a clone and a unit."""
from lab.debian_root import write
from lab.pacemaker_cluster import TIMEOUT
from lab.waiting import wait_for

ADDRESS = "10.66.0.200"
RESOURCES = f"""
<clone id="redis-clone">
  <meta_attributes id="redis-meta">
    <nvpair id="redis-promotable" name="promotable" value="true"/>
    <nvpair id="redis-notify" name="notify" value="true"/>
  </meta_attributes>
  <primitive id="redis" class="ocf" provider="heartbeat" type="redis">
    <operations>
      <op id="redis-start" name="start" interval="0" timeout="120s"/>
      <op id="redis-primary" name="monitor" interval="10s" timeout="60s" role="Promoted"/>
      <op id="redis-replica" name="monitor" interval="11s" timeout="60s" role="Unpromoted"/>
    </operations>
  </primitive>
</clone>
<group id="front">
  <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="address-params">
      <nvpair id="address-ip" name="ip" value="{ADDRESS}"/>
      <nvpair id="address-mask" name="cidr_netmask" value="24"/>
    </instance_attributes>
    <operations><op id="address-monitor" name="monitor" interval="20s" timeout="60s"/></operations>
  </primitive>
  <primitive id="app" class="systemd" type="app">
    <operations><op id="app-monitor" name="monitor" interval="20s" timeout="60s"/></operations>
  </primitive>
</group>
<clone id="cache-clone">
  <primitive id="cache" class="ocf" provider="heartbeat" type="Dummy">
    <operations><op id="cache-monitor" name="monitor" interval="20s" timeout="60s"/></operations>
  </primitive>
</clone>
<primitive id="job" class="ocf" provider="heartbeat" type="Dummy">
  <operations><op id="job-monitor" name="monitor" interval="20s" timeout="60s"/></operations>
</primitive>
"""
CONSTRAINTS = """
<rsc_colocation id="with-primary" rsc="front" with-rsc="redis-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="after-primary" first="redis-clone" first-action="promote" then="front" then-action="start"/>
"""
UNIT = """[Service]
ExecStartPre=sh -c 'echo start app %H >>/lab/actions'
ExecStart=sleep infinity
ExecStopPost=sh -c 'echo stop app %H >>/lab/actions'
Restart=always
"""


def start(c):
    write(c.layer, "etc/systemd/system/app.service", UNIT)
    c.start(RESOURCES, CONSTRAINTS)
    primary(c)
    c.settle()


def primary(c):
    """Waits until one node serves, and all others that are on replicate from it."""
    def find():
        info = {n: n.run("redis-cli info replication; systemctl is-active app").stdout.split() for n in c if n.on()}
        others = [n for n, words in info.items() if "master_link_status:up" not in words]
        return others[0] if len(others) == 1 and {"role:master", "active"} <= set(info[others[0]]) else None
    return wait_for("Redis has one primary", find, TIMEOUT, 1)
