"""Faults for the control plane, judged by a client that writes to Keystone continuously."""
import contextlib
import os
import pathlib
import signal
import time
import traceback
from collections.abc import Callable
from functools import partial

from services.faults import LATE
from services.watch import Watch
from services.writer import Writer

from . import api
from .cloud import Cloud, running
from .evacuation import PAUSE, evacuate, evacuate_with_pause, evacuate_without_room
from .node import Node

# Injects a fault, waits until the cluster has reacted, and returns the names of the nodes that it must have fenced.
Fault = Callable[[Cloud, Writer], set[str]]


def wait_for_writes(cloud: Cloud, client: Writer) -> None:
    since = time.monotonic()
    cloud.wait("Keystone accepts writes", lambda: client.count(since) >= 10)


def serving(cloud: Cloud) -> Node:
    return next(node for node in cloud.up() if node.has_address(api.ADDRESS))


def fenced(cloud: Cloud) -> set[str]:
    return {name for _, _, name in cloud.strip.acts}


def power(name: str, cloud: Cloud, client: Writer) -> set[str]:
    """The worst case: the controller has the virtual IP."""
    node = cloud.nodes[name]
    node.script(f"troupe move address {name}")
    cloud.wait("the virtual IP has moved", lambda: node.has_address(api.ADDRESS))
    node.script("troupe unmove address")
    wait_for_writes(cloud, client)
    node.crash()
    cloud.wait(f"{name} is fenced and powered on", node.on)
    return {name}


def send(number: signal.Signals, resource: str, cloud: Cloud, client: Writer) -> set[str]:
    node = cloud.controllers[0] if resource == "galera" else serving(cloud)  # HAProxy prefers the first database
    processes = node.processes(resource)
    assert processes, f"{resource} has no process on {node.name}"
    for pid in processes:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)
    cloud.wait(f"{resource} is restarted", lambda: (now := node.processes(resource)) and not now & processes)
    return set()


def standby(cloud: Cloud, client: Writer) -> set[str]:
    node = serving(cloud)
    node.script(f"troupe standby {node.name}")
    cloud.wait("the node is drained", lambda: cloud.is_running_on([n for n in cloud.controllers if n is not node]))
    wait_for_writes(cloud, client)
    node.script(f"troupe unstandby {node.name}")
    return set()


def outage(cloud: Cloud, client: Writer) -> set[str]:
    for node in cloud.nodes.values():
        node.cable.cut()  # so that no node sees another one fail
    for node in cloud.nodes.values():
        node.crash()
    for booting in [node.boot(LATE if node is cloud.controllers[0] else 0) for node in cloud.nodes.values()]:
        booting.result()
    return set()


SERVICES = ("keystone", "haproxy", "galera")
FAULTS: dict[str, dict[str, Fault]] = {
    "power": {f"{name} loses power": partial(power, name) for name in ("ctl1", "ctl2", "ctl3")},
    "kill": {f"{name} is killed": partial(send, signal.SIGKILL, name) for name in SERVICES},
    "hang": {f"{name} is frozen": partial(send, signal.SIGSTOP, name) for name in SERVICES},
    "standby": {"standby": standby},
    "outage": {f"outage, ctl1 {LATE} s late": outage},
}
FULL_FAULTS: dict[str, dict[str, Fault]] = {
    "evacuate": {"compute1 loses power": evacuate, f"destination pauses {PAUSE} s": evacuate_with_pause,
                 "no valid host at first": evacuate_without_room},
    **FAULTS}


def check_other_services(cloud: Cloud) -> None:
    server = cloud.api.create_server()["id"]
    volume = cloud.api.attach_new_volume(server)
    cloud.api.detach(server, volume)
    cloud.api.call("DELETE", api.NOVA, f"/v2.1/servers/{server}")
    cloud.api.call("DELETE", api.CINDER, f"/v3/volumes/{volume}")


def try_fault(cloud: Cloud, client: Writer, fault: Fault) -> str:
    """Returns the measurements, or raises AssertionError."""
    wait_for_writes(cloud, client)
    cloud.strip.acts.clear()
    watches = {"the virtual IP": Watch(cloud, lambda n: n.has_address(api.ADDRESS), 0.1),
               "cinder-volume": Watch(cloud, lambda n: bool(n.processes("cinder-volume")), 0.5)}
    since = time.monotonic()
    try:
        victims = fault(cloud, client)
        wait_for_writes(cloud, client)
        cloud.wait_until_complete()
        recovered = time.monotonic() - since
        wait_for_writes(cloud, client)
    finally:
        for watch in watches.values():
            watch.end()
    gap, acknowledged = client.longest_gap(since), client.acknowledged()
    for name, watch in watches.items():
        assert not watch.twice, f"{name} ran twice"
    assert fenced(cloud) == victims, f"fenced: {fenced(cloud)}, expected: {victims}"
    for node in cloud.controllers:
        stored = set(map(int, node.script("mariadb -Ne 'SELECT name FROM keystone.group'").split()))
        assert acknowledged <= stored, f"{node.name} lost the writes {sorted(acknowledged - stored)}"
    if cloud.full:
        check_other_services(cloud)
    return f"gap {gap:5.1f} s   all running after {recovered:5.1f} s   none of {len(acknowledged)} writes lost"


def run(build: pathlib.Path, full: bool, wanted: list[str]) -> int:
    """Stops at the first failure, because the later faults need a healthy cloud. Returns the exit status."""
    cases = [case for name in wanted for case in FULL_FAULTS[name].items()]
    passed = 0
    with running(build, full) as cloud, contextlib.ExitStack() as cleanup:
        try:
            cloud.wait_until_complete()
            client = Writer(cloud.api.write)
            cleanup.callback(client.end)
            for title, fault in cases:
                print(f"  {title:24}", end="", flush=True)
                print(try_fault(cloud, client, fault), flush=True)
                passed += 1
        except AssertionError:
            print(traceback.format_exc(), cloud.diagnostics())
    failed = int(passed < len(cases))
    print(f"{passed} passed, {failed} failed, {len(cases) - passed - failed} skipped")
    return failed
