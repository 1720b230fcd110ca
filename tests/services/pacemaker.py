"""Pacemaker with Corosync on the same machines, with the same agents and settings: what Troupe is measured against.

It is tuned: with a token of 1 s it takes as long to give a node up as Troupe does by default, and it waits 5 s in
place of 20 for a leader after an outage.
"""
import os
import pathlib
import shutil
import tomllib
import xml.etree.ElementTree as tree
from typing import Any

from lab import cluster

from . import advice, machines, pacemaker_cib
from .manager import Manager
from .trial import wait

NEEDS = ("/usr/sbin/pacemakerd", "/usr/sbin/corosync", "/usr/sbin/crm_mon")
FAULTS = ("power", "kill", "standby", "outage")  # that it is measured in
NODE = str(pathlib.Path(__file__).with_name("pacemaker-node"))
HOME = "/var/lib/pacemaker"
COROSYNC = """totem {
  version: 2
  cluster_name: lab
  token: 1000
  token_coefficient: 0
}
system {
  move_to_root_cgroup: no
}
logging {
  to_syslog: no
}
quorum {
  provider: corosync_votequorum
}
"""


def is_installed() -> bool:
    return all(map(os.path.exists, NEEDS))


def why_not(resources: str) -> str:
    """Why it cannot run these; empty: it can."""
    if not resources or "by-position" in resources:
        return "Pacemaker does not promote by position"
    if any("check" in each for each in tomllib.loads(resources)["resource"].values()):
        return "Pacemaker has no equivalent of `check`"
    if '"ocf:heartbeat:pgsql"' in resources and " 2.1.5" in machines.say(NEEDS[0], "--version"):
        return "the agent's start never ends, because crm_attribute 2.1.5 takes `-v -INFINITY` for options"
    return ""


class Pacemaker(Manager):
    name = "Pacemaker"
    folders = {"/etc/corosync": "root", "/var/lib/corosync": "root", HOME: "hacluster"}

    def form(self, resources: str, witnesses: tuple[str, ...] = ()) -> None:
        c = self.c
        members = "".join(f"  node {{\n    name: {n.name}\n    nodeid: {i}\n    ring0_addr: {n.cable.host}\n  }}\n"
                          for i, n in enumerate(c, 1))
        agents = ":".join(str(pathlib.Path(folder).parent) for folder in [*c.resource_agents, cluster.AGENTS])
        for n in c:
            machines.disk(n, "/etc/corosync/corosync.conf").write_text(f"{COROSYNC}nodelist {{\n{members}}}\n")
            for folder in ("cib", "pengine", "cores"):
                machines.disk(n, f"{HOME}/{folder}").mkdir()
                shutil.chown(machines.disk(n, f"{HOME}/{folder}"), "hacluster", "haclient")
            cib = machines.disk(n, f"{HOME}/cib/cib.xml")
            cib.write_text(pacemaker_cib.of(resources, list(c.nodes), c.power.path))
            shutil.chown(cib, "hacluster", "haclient")
            n.machine.program = [*machines.launcher(n.folder), NODE, str(n.machine.cgroup), str(cluster.FENCE_AGENTS),
                                 agents]
            n.machine.boot()
        wait("all have joined", lambda: len(self.look(c["n1"]).findall("nodes/node[@online='true']")) == len(c.nodes))

    def ask(self, node: Any, *command: str) -> list[str] | None:
        return machines.answer(*machines.beside(node.machine.first), *command)

    def order(self, node: Any, *command: str) -> None:
        machines.say(*machines.beside(node.machine.first), *command)

    def look(self, node: Any) -> tree.Element:
        return tree.fromstring("\n".join(self.ask(node, "crm_mon", "--output-as=xml") or ["<nothing/>"]))

    def holders(self, node: Any) -> dict[str, list[str]]:
        seen = self.look(node)
        leader = seen.find("summary/current_dc[@present='true']")
        if leader is None or "S_IDLE" not in str(self.ask(node, "crmadmin", "--status", leader.attrib["name"])):
            return {}
        found: dict[str, list[str]] = {}
        for each in seen.findall("resources//resource[@active='true'][@failed='false']"):
            found.setdefault(each.attrib["id"].partition(":")[0], []).extend(n.attrib["name"] for n in each)
        return {name: sorted(nodes) for name, nodes in found.items()}

    def status(self, node: Any) -> advice.Status:
        return advice.Status(failures=[
            {"resource": f.attrib["op_key"].partition("_")[0], "node": f.attrib["node"],
             "note": f.get("exitreason", "")} for f in self.look(node).findall("failures/failure")])

    def standby(self, node: Any, on: bool) -> None:
        self.set_attribute(node, "standby", "on" if on else "off")

    def cleanup(self, node: Any, resource: str) -> None:
        self.order(node, "crm_resource", "--cleanup", "--resource", resource)

    def set_attribute(self, node: Any, name: str, value: str) -> None:
        self.order(node, "crm_attribute", "--type=nodes", "--node", node.name, "--name", name, "--update", value)

    def attribute(self, asked: Any, name: str) -> dict[str, str]:
        return {n.attrib["name"]: a.attrib["value"] for n in self.look(asked).findall("node_attributes/node")
                for a in n if a.attrib["name"] == name}

    def story(self) -> str:
        return "\n".join(line for n in self.c.up()[:1] for line in self.ask(n, "crm_mon", "-1rfA") or [])
