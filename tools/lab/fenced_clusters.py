"""One cluster under Troupe or Pacemaker: a BMC for each node on level 1, a PDU on level 2, and one resource.

Timeouts and retries keep their defaults. A fenced node stays off.
"""
import contextlib
import dataclasses
import pathlib
from collections.abc import Callable, Iterator, Sequence

from . import bmc, debian_root, measure, pacemaker_cluster
from .cluster import toml
from .events import events

TOLERATE, TOKEN = 2, 3  # seconds; the defaults of Troupe and of Corosync 3.1
TIMEOUT = 600           # seconds for a failover
PACKAGES = ("fence-agents", "ipmitool")
RESOURCE = """<primitive id="r0" class="ocf" provider="bench" type="marker"><instance_attributes id="r0-params">
  <nvpair id="r0-told" name="told" value="/lab/told"/></instance_attributes>
  <operations><op id="r0-monitor" name="monitor" interval="10s"/></operations></primitive>"""


@dataclasses.dataclass
class FencedCluster:
    holder: str
    bmcs: bmc.Rack
    ear: measure.Ear  # hears the starts of the resource
    crash: Callable[[str], object]


def wait_for_voters(c: measure.Bench) -> None:
    c.wait("all nodes vote", lambda: all(len(n.says()["cluster"]["voters"]) == len(c.nodes) for n in c))


def pass_fence_test(c: measure.Bench, name: str) -> None:
    other = next(n for n in c if n.name != name)
    wait_for_voters(c)
    joins = len(events(other, "node_joined", node=name))
    other.order("fence", name, "--no-settle")
    c.wait("the node is fenced", lambda: events(other, "fenced", node=name))
    c[name].machine.boot()
    c.wait("the node has rejoined", lambda: len(events(other, "node_joined", node=name)) > joins)


@contextlib.contextmanager
def troupe(build: pathlib.Path, names: Sequence[str], tolerate: int = TOLERATE, tested: bool = False,
           on_leader: bool = False) -> Iterator[FencedCluster]:
    """With `tested`, all nodes have passed a fence test. The resource runs on the leader, or on another node."""
    with measure.Bench(build / "bin", names=names) as c, bmc.Rack(c.network, c.power, c.folder / "bmc") as bmcs:
        pdu = (f'[fence.pdu]\nagent = "fence_pid"\ntargets = {toml(list(names))}\nlevel = 2\naction = "off"\n'
               f"params = {{ switch = {toml(c.power.path)} }}\n")
        c.form(c.config(c.services(1), fencing=bmcs.devices('action = "off"\n') + pdu, late_margin="1s"))
        for name in names if tested else ():
            pass_fence_test(c, name)
        wait_for_voters(c)
        leader = c[c.leader()]
        leader.order("set", "cluster.tolerate", f"{tolerate}s")
        holder = next(name for name in reversed(names) if (name == leader.name) == on_leader)
        c.wait("the resource can move", lambda: leader.troupe("move", "r0", holder).status == 0)
        c.quiet(1, on=holder)
        leader.order("device", "test")
        yield FencedCluster(holder, bmcs, c.ear, lambda name: c[name].machine.crash())


def stonith_resource(node: str, params: dict[str, str]) -> str:
    pairs = "".join(f'<nvpair id="bmc-{node}-{name}" name="{name}" value="{value}"/>'
                    for name, value in {**params, "pcmk_host_list": node}.items())
    return (f'<primitive id="bmc-{node}" class="stonith" type="fence_ipmilan">'
            f'<instance_attributes id="bmc-{node}-params">{pairs}</instance_attributes></primitive>')


@contextlib.contextmanager
def pacemaker(build: pathlib.Path, names: Sequence[str]) -> Iterator[FencedCluster]:
    pacemaker_cluster.install_packages(PACKAGES)
    with (pacemaker_cluster.PacemakerCluster(build, names) as c, bmc.Rack(c.switch, c.power, c.folder / "bmc") as bmcs,
          contextlib.ExitStack() as undo):
        ear = measure.Ear(c.shared / "told")
        undo.callback(ear.end)
        debian_root.write(c.layer, "usr/lib/ocf/resource.d/bench/marker", measure.AGENT.read_text(), 0o755)
        places = "".join(f'<rsc_location id="bmc-{n}-away" rsc="bmc-{n}" node="{n}" score="-INFINITY"/>' for n in names)
        c.start(RESOURCE + "".join(stonith_resource(n, bmcs.params(n)) for n in names),
                places + f'<rsc_location id="r0-home" rsc="r0" node="{names[-1]}" score="1000"/>', TOKEN)
        levels = "".join(f'<fencing-level id="{n}-{level}" target="{n}" index="{level}" devices="{device}"/>'
                         for n in names for level, device in enumerate((f"bmc-{n}", "power"), 1))
        c[names[0]].must(f"cibadmin --create -o configuration -X '<fencing-topology>{levels}</fencing-topology>'")
        c.settle()
        running = {r.get("id"): r[0].get("name") for r in c.status().findall("resources/resource[node]")}
        assert len(running) == len(names) + 2 and running["r0"] == names[-1], c.story()
        yield FencedCluster(names[-1], bmcs, ear, lambda name: c[name].crash())
