"""The switch to Troupe and the faults after it, judged by the clients and by the notifications to Masakari."""
import contextlib
import pathlib
import time
import traceback
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from lab import debian_root, findings
from services.watch import Watch

from . import recipe
from .api import Notification
from .client import Client
from .cloud import ADDRESSES, Cloud, running
from .deployment import MONITOR
from .host import Host, unit_of

# At the next boot, Docker creates /run/troupe for its mount before trouped does.
AFTER_DOCKER = "[Service]\nExecStartPre=/bin/sh -c 'until [ -d /run/troupe ]; do sleep 1; done'\n"


class Case(NamedTuple):
    title: str
    act: Callable[[Cloud], None]  # leaves all hosts and containers running
    interrupts: bool = False  # whether requests may fail
    fences: str = ""  # the compute host that must be powered off and reported
    monitors: int = 3  # how many run at that time


def current_holder(cloud: Cloud) -> Host:
    holder = cloud.holder()
    assert holder, "no single controller has both addresses"
    return holder


def wait_for_move(cloud: Cloud, old: Host) -> Host:
    cloud.wait(f"the addresses have left {old.name}", lambda: cloud.holder() not in (old, None))
    return current_holder(cloud)


def check_containers(cloud: Cloud) -> None:
    """Nothing is left of Keepalived and Pacemaker, and a later deployment does not bring them back."""
    cloud.deployment.deploy()
    for host in cloud.hosts.values():
        wanted = {"haproxy", "proxysql", MONITOR} if host in cloud.controllers else set()
        units = set(host.script("find /etc/systemd/system -name 'kolla-*' -printf '%f\\n'").split())
        assert (host.containers(), units) == (wanted, set(map(unit_of, wanted))), f"{host.name} has {units}"


def switch(cloud: Cloud) -> None:
    holder = current_holder(cloud)
    recipe.form_cluster(cloud)
    recipe.replace_keepalived(cloud)
    recipe.replace_pacemaker(cloud)
    check_containers(cloud)
    assert current_holder(cloud) is holder, "the addresses have moved"


def stop_container(name: str, cloud: Cloud) -> None:
    """The controller that Keepalived preferred loses the addresses, so that a failback would show."""
    old = cloud.controllers[-1]
    old.script(f"troupe move kolla_internal_vip_51 {old.name} --settle; troupe unmove kolla_internal_vip_51")
    old.script(f"systemctl stop {unit_of(name)}")
    new = wait_for_move(cloud, old)
    old.script(f"systemctl start {unit_of(name)}")
    cloud.wait_until_healthy()
    cloud.wait_for_polls()
    assert current_holder(cloud) is new, "the addresses have failed back"


def restart_daemons(cloud: Cloud) -> None:
    first = cloud.controllers[0]
    for name, host in cloud.hosts.items():
        first.script(f"troupe maintenance on {name} --reason upgrade")
        host.script("systemctl restart trouped")
        first.script(f"troupe wait {name}; troupe maintenance off {name}")


def power_off_controller(cloud: Cloud) -> None:
    old = current_holder(cloud)
    debian_root.write(old.path("/etc/systemd/system"), "trouped.service.d/late.conf", AFTER_DOCKER)
    old.crash()
    new = wait_for_move(cloud, old)
    cloud.wait_for_polls()
    old.boot(0).result()
    cloud.wait_until_healthy()
    check_containers(cloud)
    assert current_holder(cloud) is new, "the addresses have failed back"


def boot_when_reported(cloud: Cloud, host: Host) -> None:
    cloud.wait(f"each monitor has reported {host.name}", lambda: len(cloud.notifications) >= len(cloud.up()))
    assert not host.on(), f"{host.name} has power"
    host.boot(0).result()


def power_off_compute(cloud: Cloud) -> None:
    host = cloud.hosts["compute1"]
    host.crash()
    boot_when_reported(cloud, host)


def power_off_both(cloud: Cloud) -> None:
    """The monitors reach Masakari only after the addresses have moved."""
    controller, compute = current_holder(cloud), cloud.hosts["compute1"]
    controller.crash()
    compute.crash()
    boot_when_reported(cloud, compute)
    cloud.wait(f"the return of {compute.name} is reported", lambda: len(cloud.notifications) >= 2 * len(cloud.up()))
    controller.boot(0).result()


def isolate_compute(cloud: Cloud) -> None:
    host = cloud.hosts["compute2"]
    cloud.rack.unplug(host.name)
    host.cable.cut()
    cloud.wait("the fencing has failed",
               lambda: findings.select(cloud.controllers[0].troupe("status"), "fencing-failed"))
    cloud.wait_for_polls()
    assert cloud.notifications == [], f"a running host was reported: {cloud.notifications}"
    cloud.rack.plug_in(host.name)
    boot_when_reported(cloud, host)


SWITCH = Case("the switch to Troupe", switch)
FAULTS = {
    "containers": [Case(f"{name} stops", partial(stop_container, name), interrupts=True)
                   for name in ("haproxy", "proxysql")],
    "daemons": [Case("trouped restarts", restart_daemons)],
    "controller": [Case("a controller loses power", power_off_controller, interrupts=True)],
    "compute": [Case("compute1 loses power", power_off_compute, fences="compute1"),
                Case("compute2 is cut off", isolate_compute, fences="compute2")],
    "both": [Case("both lose power at once", power_off_both, interrupts=True, fences="compute1", monitors=2)],
}


def wait_for_answers(cloud: Cloud, clients: list[Client]) -> None:
    now = time.monotonic()
    cloud.wait("both addresses answer", lambda: all(client.is_answered_since(now) for client in clients))


def try_case(cloud: Cloud, case: Case) -> str:
    """Returns the measurements, or raises AssertionError."""
    cloud.strip.acts.clear()
    cloud.notifications.clear()
    clients = [Client(address) for address in ADDRESSES]
    watches = [Watch(cloud, partial(Host.has_address, address=address), 0.02) for address in ADDRESSES]
    with contextlib.ExitStack() as cleanup:
        for end in [client.end for client in clients] + [watch.end for watch in watches]:
            cleanup.callback(end)
        wait_for_answers(cloud, clients)
        case.act(cloud)
        cloud.wait_until_healthy()
        cloud.wait_for_polls()
        wait_for_answers(cloud, clients)
    failures = [failure for client in clients for failure in client.failures]
    assert case.interrupts or not failures, f"{len(failures)} requests failed: {failures[:5]}"
    assert not any(watch.twice for watch in watches), "two controllers had an address"
    switched = {(action, name) for _, action, name in cloud.strip.acts}
    assert switched <= {("off", case.fences)}, f"the BMCs did this: {switched}"
    reports = [Notification(case.fences, "STOPPED", False), Notification(case.fences, "STARTED", True)]
    expected = [report for report in reports for _ in range(case.monitors) if case.fences]
    assert cloud.notifications == expected, f"Masakari got {cloud.notifications}"
    return (f"gap {max(client.longest_gap() for client in clients):5.1f} s   {len(failures)} of "
            f"{len(failures) + sum(len(client.answered) for client in clients)} requests failed")


def run(build: pathlib.Path, wanted: list[str]) -> int:
    """Stops at the first failure, because the later faults need a healthy cloud. Returns the exit status."""
    cases = [SWITCH, *(case for name in wanted for case in FAULTS[name])]
    passed = 0
    with running(build) as cloud:
        try:
            cloud.create()
            for case in cases:
                print(f"  {case.title:28}", end="", flush=True)
                print(try_case(cloud, case), flush=True)
                passed += 1
        except AssertionError:
            print(traceback.format_exc(), cloud.diagnostics())
    failed = int(passed < len(cases))
    print(f"{passed} passed, {failed} failed, {len(cases) - passed - failed} skipped")
    return failed
