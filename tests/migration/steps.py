"""What the cases share: a cluster with guests, and what is awaited of it."""
from lab.cluster import Cluster
from services import manual

from . import hosts
from .counter import Counter

PATIENCE = 240  # seconds
TICKS = 10      # so many show that a guest runs


def resource(guest: Counter, more_params: str = "") -> str:
    """As docs/recipes/virtual-machines.md has it."""
    text = manual.blocks(hosts.RECIPE)[0].replace("resource.vm", f"resource.{guest.name}")
    return text.replace('vm.xml"', f'{guest.name}.xml"{more_params}')


def form(c: Cluster, services: str, placed: str, *guests: Counter) -> None:
    """Until the guests run on n1. `placed`, a resource or group, returns there when it can, and else takes n2."""
    for node, score in (("n1", 2000), ("n2", 1000)):
        services += f'[[location]]\nresource = "{placed}"\nnode = "{node}"\nscore = {score}\n'
    c.boot()
    for n in c:  # the first question makes it try out the emulators, which takes long
        c.wait(f"the libvirtd of {n.name} answers", lambda: hosts.virsh(n, "capabilities"), PATIENCE)
    c["n1"].order("init", c.config(services, tolerate="8s"))
    c.settled()
    run_on(c, "n1", *guests, boots=1)
    called(c, *({f"n1 start {g.name} 0"} for g in guests))


def run_on(c: Cluster, node: str, *guests: Counter, boots: int) -> None:
    """The cluster, the guests themselves and each libvirtd say so."""
    names = sorted(g.name for g in guests)
    c.wait(f"{names} on {node}", lambda: c.holders(c[node]) == dict.fromkeys(names, [node]), PATIENCE)
    for g in guests:
        before = g.ticks_on(c[node])
        c.wait(f"{g.name} counts on {node}", lambda: g.ticks_on(c[node]) >= before + TICKS, PATIENCE)
        assert g.boots() == boots, f"{g.name} has booted {g.boots()} times, not {boots}"
    for n in c.up():
        has, = c.wait(f"the libvirtd of {n.name} answers",
                      lambda: (said := hosts.virsh(n, "list", "--name")) is not None and [said], PATIENCE)
        assert sorted(filter(None, has)) == (names if n.name == node else []), f"{n.name} has {has}"


def called(c: Cluster, *steps: set[str]) -> None:
    """The agent was called for these and nothing else, since this was last asked. Within a step in any order."""
    log = c.folder / "calls"
    seen = rest = log.read_text().splitlines()
    log.write_text("")
    for step in steps:
        assert set(rest[:len(step)]) == step, f"the agent's calls were {seen}, not {steps}"
        rest = rest[len(step):]
    assert not rest, f"the agent was also called for {rest}"


def migration(name: str, source: str, target: str) -> list[set[str]]:
    return [{f"{source} migrate_to {name} 0"}, {f"{source} stop {name} 0"}, {f"{target} migrate_from {name} 0"}]
