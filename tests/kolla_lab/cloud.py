"""Three controllers and two compute hosts, as kolla-ansible leaves them. Troupe is installed, but not set up."""
import concurrent.futures
import contextlib
import pathlib
import tempfile
from collections.abc import Callable, Iterator
from typing import TypeVar

from lab import bmc, network, power
from lab.waiting import wait_for
from storage import vm

from . import api, roots
from .deployment import BACKEND, EXTERNAL, INTERNAL, MONITOR, Deployment
from .host import Host

LIMIT = 240  # seconds
ADDRESSES = (INTERNAL, EXTERNAL)
T = TypeVar("T")


class Cloud:
    def __init__(self, switch: network.Switch, cleanup: contextlib.ExitStack) -> None:
        directory = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="troupe-kolla-")))
        self.controllers = [Host(f"ctl{i}", 10 + i, directory / f"ctl{i}", switch) for i in (1, 2, 3)]
        self.computes = [Host(f"compute{i}", 20 + i, directory / f"compute{i}", switch) for i in (1, 2)]
        self.hosts = {host.name: host for host in (*self.controllers, *self.computes)}
        for host in self.hosts.values():
            cleanup.callback(host.crash)
        self.strip = power.PowerStrip(directory / "power.sock", {host.name: host for host in self.computes})
        cleanup.callback(self.strip.end)
        switch.ip(f"addr add {BACKEND}/24 dev br0")
        self.rack = cleanup.enter_context(bmc.Rack(switch, self.strip, directory / "bmc"))
        self.notifications = cleanup.enter_context(api.serving(lambda name: self.hosts[name].on()))
        self.deployment = Deployment(self.controllers, self.computes)

    def create(self) -> None:
        for booting in [host.boot(0) for host in self.hosts.values()]:
            booting.result()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.import_image, self.hosts.values()))
        self.deployment.deploy()
        # Keepalived's first election can have two masters for a moment.
        self.wait("Keepalived runs on each controller", lambda: all(
            "Entering BACKUP STATE" in host.script("docker logs keepalived 2>&1") for host in self.controllers))
        self.wait("Keepalived has one master", self.holder)

    def wait(self, what: str, condition: Callable[[], T]) -> T:
        return wait_for(what, condition, LIMIT, 0.5)

    def up(self) -> list[Host]:
        return [host for host in self.controllers if host.first]

    def holder(self) -> Host | None:
        """The controller that has both addresses, if no other has one."""
        found = [host for host in self.up() for address in ADDRESSES if host.has_address(address)]
        return found[0] if len(found) == len(ADDRESSES) and len(set(found)) == 1 else None

    def wait_until_healthy(self) -> None:
        self.wait("the cluster is healthy",
                  lambda: all(host.run("troupe status").returncode == 0 for host in self.controllers))

    def wait_for_polls(self) -> None:
        """Until each running controller's monitor has read the cluster's state after this moment, and acted on it."""
        def polls(host: Host) -> int:
            return host.run(f"docker logs {MONITOR} 2>&1").stdout.count(f"'{self.computes[-1].name}' is '")

        # The first poll may have begun earlier. The monitor logs before it notifies, so the third proves the second.
        for host, before in [(host, polls(host)) for host in self.up()]:
            self.wait(f"the monitor on {host.name} polls", lambda: polls(host) >= before + 3)

    def diagnostics(self) -> str:
        command = f"troupe status --all; troupe history --last 30; docker ps -a; docker logs --tail 15 {MONITOR} 2>&1"
        return "".join(f"--- {host.name}\n{host.run(command).stdout}" for host in self.up())


@contextlib.contextmanager
def running(build: pathlib.Path) -> Iterator[Cloud]:
    """Inside the context, this thread is on the lab's network and on no other."""
    roots.prepare_host(build)
    roots.prepare_image()
    with vm.private_network() as switch, contextlib.ExitStack() as cleanup:
        yield Cloud(switch, cleanup)
