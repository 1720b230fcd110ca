"""The cases. Guests move between n1 and n2; n3 could take them, and must have no part in it."""
from lab.cluster import Cluster

from . import hosts
from .counter import Counter
from .steps import PATIENCE, called, form, migration, resource, run_on
from lab.events import events


def move(c: Cluster) -> None:
    vm = Counter(c, "vm")
    form(c, resource(vm), "vm", vm)
    for order, source, target in (("move vm n2", "n1", "n2"), ("unmove vm", "n2", "n1"),
                                  ("standby n1", "n1", "n2"), ("unstandby n1", "n2", "n1")):
        c["n3"].order(*order.split())
        run_on(c, target, vm, boots=1)
        called(c, *migration("vm", source, target))


def unreachable(c: Cluster) -> None:
    vm = Counter(c, "vm")
    hosts.listen(c["n2"], "127.0.0.1")
    form(c, resource(vm), "vm", vm)
    c["n3"].order("move", "vm", "n2")
    failure, = c.wait("the migration has failed", lambda: c["n2"].says()["cluster"]["failures"], PATIENCE)
    assert failure["node"] == "n2" and "live migration from n1 failed" in failure["note"], failure
    run_on(c, "n1", vm, boots=1)
    called(c, {"n1 migrate_to vm 1"}, {"n2 stop vm 0"})


def power(c: Cluster) -> None:
    vm = Counter(c, "vm", ballast=64)
    form(c, resource(vm, ", migration_speed = 1"), "vm", vm)  # MiB a second
    c["n3"].order("move", "vm", "n2", "--no-settle")
    c.wait("its memory is on the way", lambda: "Memory processed" in str(hosts.virsh(c["n1"], "domjobinfo", "vm")),
           PATIENCE)
    assert hosts.virsh(c["n2"], "domstate", "vm") == ["paused"]
    c.power.broken.add("n1")  # so the proof is late, and a start that does not wait for it would show
    c["n1"].machine.crash()
    c.wait("fencing has failed", lambda: events(c["n2"], "fence_failed", node="n1"), PATIENCE)
    assert (vm.boots(), vm.ticks_on(c["n2"])) == (1, 0), "it runs before n1 is proved dead"
    c.power.broken.clear()
    run_on(c, "n2", vm, boots=2)
    called(c, {"n2 stop vm 0"}, {"n2 start vm 0"})


def group(c: Cluster) -> None:
    web, app = Counter(c, "web"), Counter(c, "app")  # not in the order of their names
    form(c, resource(web) + resource(app) + '[group.both]\nmembers = ["web", "app"]\n', "both", web, app)
    c["n3"].order("move", "both", "n2")
    run_on(c, "n2", web, app, boots=1)
    called(c, *migration("web", "n1", "n2"), *migration("app", "n1", "n2"))


ALL = {story.__name__: story for story in (move, unreachable, power, group)}
