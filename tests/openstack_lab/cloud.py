"""conf/examples/control-plane.toml on lab machines, which form their cluster as in docs/recipes/openstack.md."""
import contextlib
import pathlib
import tempfile
import tomllib
from collections.abc import Callable, Iterator
from typing import Any

from lab import bmc, network, power
from lab.cluster import SOURCE
from lab.waiting import wait_for
from services import manual
from storage import vm

from . import image
from .api import Api
from .node import Node

LIMIT = 900  # seconds; a cold start of all services on two busy cores takes several minutes


def example(full: bool) -> str:
    text = (SOURCE / "conf/examples/control-plane.toml").read_text()
    return text if full else text[:text.index("# --- Other services")]


class Cloud:
    def __init__(self, full: bool, switch: network.Switch, cleanup: contextlib.ExitStack) -> None:
        self.full, self.text, self.api = full, example(full), Api()
        self.config = tomllib.loads(self.text)
        layers = image.layers(full, switch)
        directory = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="troupe-openstack-")))
        self.nodes = {name: Node(name, node["addresses"][0].partition(":")[0], layers, directory / name, switch)
                      for name, node in self.config["node"].items()}
        self.computes = [n for n in self.nodes.values() if self.config["node"][n.name].get("light")]
        self.controllers = [n for n in self.nodes.values() if n not in self.computes]
        for node in self.nodes.values():
            cleanup.callback(node.crash)
        self.strip = power.PowerStrip(directory / "power.sock", self.nodes)
        cleanup.callback(self.strip.end)
        # The client is on the bridge, whose MAC address would otherwise change with each cable.
        switch.ip("link set br0 address 02:00:00:00:00:fa", "addr add 172.16.0.250/24 dev br0")
        for name, device in self.config["fence"].items():
            address = device["params"]["ip"]
            switch.ip(f"addr add {address}/32 dev br0")
            cleanup.enter_context(bmc.serving(device["targets"][0], address, self.strip, directory / name))

    def create(self) -> None:
        for booting in [node.boot(0) for node in self.nodes.values()]:
            booting.result()
        for node in self.nodes.values():
            role = "controllers" if node in self.controllers else "compute nodes"
            node.script("".join(image.blocks(f"Set up the {role}")))
        setup, join, create_token, join_light, apply = image.blocks("Create the cluster")
        first, *others = self.controllers
        for nodes, invite, accept in ((others, setup, join), (self.computes, create_token, join_light)):
            command = manual.join_command(accept, first.script(invite))
            for node in nodes:
                node.script(command)
        first.path("/root/cluster.toml").write_text(self.text)
        first.path("/root/password").write_text(bmc.PASSWORD)
        first.script(apply)

    def up(self) -> list[Node]:
        return [node for node in self.controllers if node.first]

    def wait(self, what: str, condition: Callable[[], Any]) -> Any:
        return wait_for(what, condition, LIMIT, 2, self.diagnostics)

    def diagnostics(self) -> str:
        reports = (node.run("troupe status --all; troupe history --last 60").stdout for node in self.up()[:1])
        return f"{''.join(reports)}last API error: {self.api.last_error}"

    def state(self) -> Any:
        """`status.cluster` from a controller that has quorum, or None."""
        answers = (node.troupe("status") for node in self.up())
        return next((answer["cluster"] for answer in answers if answer.get("leader")), None)

    def is_running_on(self, controllers: list[Node]) -> bool:
        """Whether every resource is running, with its clones on exactly these controllers or the compute nodes."""
        state = self.state()
        if not state or any(service["state"] != "good" for service in state["services"]):
            return False
        wanted = [{n.name for n in controllers}, {n.name for n in self.computes}]
        for name, resource in self.config["resource"].items():
            nodes = {h["node"] for h in state["holders"] if h["resource"] == name and h["phase"] == "running"
                     and (h["role"] == "promoted") == ("promotable" in resource)}
            if not nodes or not (nodes in wanted if "clone" in resource else nodes <= wanted[0]):
                return False
        return True

    def wait_until_complete(self) -> None:
        self.wait("all resources are running", lambda: self.is_running_on(self.controllers))
        self.api.log_in()
        if self.full:
            self.wait("Nova and Cinder know their hosts", lambda: self.api.services_are_up(len(self.computes)))


@contextlib.contextmanager
def running(build: pathlib.Path, full: bool) -> Iterator[Cloud]:
    """Inside the context, this thread is on the lab's network and on no other."""
    image.install(build, full)
    with vm.private_network() as switch, contextlib.ExitStack() as cleanup:
        cloud = Cloud(full, switch, cleanup)
        cloud.create()
        yield cloud
