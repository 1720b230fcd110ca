"""A service on its machines, its client, and an operator who does only what cannot be avoided."""
import contextlib
import math
import pathlib
import time
from typing import Any, Callable, Iterator, NamedTuple

from lab import cluster, network

from . import advice, machines
from .manager import Manager, Troupe
from .service import ADDRESS, Service
from .watch import Watch
from .writer import Writer

LIMIT = 300.0  # seconds for anything that is awaited
READY_WITHIN = 60.0  # seconds, for agents that score their replicas in a later monitor
PAUSE = 0.3    # between two looks, which cost the machine more than the services do
ENOUGH = 10    # acknowledged writes: the client writes


def wait(what: str, so: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + LIMIT
    while not (result := so()):
        assert time.monotonic() < deadline, f"not within {LIMIT:.0f} s: {what}"
        time.sleep(PAUSE)
    return result


class Cause(NamedTuple):
    """Something that was done to the service, and that must become one outage."""
    at: float               # monotonic
    kinds: tuple[str, ...]  # what the record may call it
    stalled: bool = False   # the test has blocked the writes before, which is no part of this outage


class Trial:
    def __init__(self, c: Any, service: Service) -> None:
        self.c, self.service, self.manager = c, service, service.manager
        self.nodes = [c[name] for name in service.nodes]
        self.client = Writer(service.write)
        self.address = Watch(c, lambda n: machines.serves_address(n, ADDRESS), 0.05)
        self.primary = Watch(c, service.is_only_primary, 1.0)
        self.by_hand: list[str] = []
        self.causes: list[Cause] = []

    def begin_outage(self, kinds: tuple[str, ...], stalled: bool = False) -> float:
        self.causes.append(Cause(time.monotonic(), kinds, stalled))
        return self.causes[-1].at

    def gap(self, cause: Cause, until: float = math.inf) -> tuple[float, float]:
        """The begin and the end of the client's longest pause after a cause."""
        began, ended = self.client.longest_pause(cause.at, until)
        return max(began, cause.at) if cause.stalled else began, ended

    def successor(self, primary: Any) -> Any:
        """The node that the cluster would promote now, or else give the address. Without a plan, the first by name."""
        plan = ("plan", "--fail", primary.name, "--json")
        wait("the mass-loss brake has forgotten the earlier faults", lambda: primary.troupe(*plan).status == 0)
        steps = primary.order(*plan).json["steps"]
        names = [s["node"] for wanted in ((self.service.resource, "promote"), (self.service.address, "start"))
                 for s in steps if (s.get("resource"), s.get("action")) == wanted]
        return self.c[names[0]] if names else next(n for n in self.c if n is not primary)

    def status(self) -> advice.Status:
        return self.manager.status(self.c.up()[0]) if self.c.up() else advice.Status()

    def did(self, step: str | None) -> None:
        if step:
            self.by_hand.append(step)

    def serving(self) -> Any:
        return wait("one machine has the address", self.address.nodes)[0]

    def writes(self, meanwhile: Callable[[], str | None] = lambda: None) -> None:
        """Until enough writes that begin from now on are acknowledged."""
        since = time.monotonic()

        def so() -> bool:
            if self.client.count(since) == 0:
                self.did(meanwhile())
            return self.client.count(since) >= ENOUGH

        wait("the client writes", so)

    def mend(self) -> str | None:
        return self.service.mend(self.c, self.status())

    def is_at_rest(self, nodes: list[Any]) -> bool:
        """The manager has nothing more to do, and the service agrees."""
        held = self.manager.holders(nodes[0])
        return (held.get(self.service.resource) == [n.name for n in nodes]
                and len(held.get(self.service.address, [])) == 1 and self.service.is_whole(nodes))

    def become_whole(self) -> None:
        """Machines that are off are switched on."""
        def so() -> bool:
            for n in self.c:
                if not n.machine.on():
                    self.did(self.service.before_boot(self.c, n))
                    n.machine.boot()
            self.did(self.mend())
            return self.is_at_rest(self.nodes)

        wait("the service is whole", so)
        self.writes(self.mend)

    def check_readiness(self, manager: Troupe) -> None:
        """A cluster from a recipe is healthy, promises a failover, and accepts a rolling update."""
        deadline = time.monotonic() + READY_WITHIN
        while doubts := manager.doubts(self.c.up()[0]):
            assert time.monotonic() < deadline, "\n".join(doubts)
            time.sleep(PAUSE)

    def close(self) -> None:
        self.client.end()
        self.address.end()
        self.primary.end()


@contextlib.contextmanager
def lab(programs: pathlib.Path, agents: list[str], names: tuple[str, ...] = Service.nodes) -> Iterator[Any]:
    """Meanwhile we are on its network, and on no other."""
    with cluster.Cluster(programs, switched=True, launcher=machines.launcher, resource_agents=agents,
                         names=names) as c:
        # The client is at the switch, which would else change its hardware address with each cable.
        c.network.ip("link set br0 address 02:00:00:00:00:fa", f"addr add {network.Switch.PREFIX}250/24 dev br0")
        with machines.in_network_of(c.network.holder.pid):
            yield c


@contextlib.contextmanager
def formed(service: Service, kind: type[Manager], programs: pathlib.Path) -> Iterator[Any]:
    with lab(programs, service.agents(), service.nodes + service.witnesses) as c:
        service.manager = kind(c)
        machines.install(c, {**service.folders, **kind.folders})
        service.prepare(c)
        service.manager.form(service.resources, service.witnesses)
        yield c


@contextlib.contextmanager
def configured(service: Service, kind: type[Manager], programs: pathlib.Path) -> Iterator[Any]:
    with formed(service, kind, programs) as c:
        service.begin(c)
        yield c


@contextlib.contextmanager
def of(service: Service, kind: type[Manager], programs: pathlib.Path) -> Iterator[Trial]:
    with configured(service, kind, programs) as c:
        with service.load(), contextlib.closing(Trial(c, service)) as t:
            t.become_whole()
            assert not service.admits_strangers(), "the recipe's service answers without a password"
            if isinstance(service.manager, Troupe):
                t.check_readiness(service.manager)
            yield t
