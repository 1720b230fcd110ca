"""Instance HA with real Nova: a compute host with instances loses power."""
import datetime
import json
import os
import signal
import time
from collections.abc import Callable
from typing import Any

from services.machines import read
from services.writer import Writer

from . import api
from .cloud import Cloud
from .image import PAUSE_FILE
from .node import Node

PAUSE = 15  # seconds
HOST = "OS-EXT-SRV-ATTR:host"


def get(cloud: Cloud, path: str) -> Any:
    return cloud.api.call("GET", api.NOVA, f"/v2.1/{path}")


def create_servers(cloud: Cloud, host: Node) -> dict[str, str]:
    """One has a data volume, one boots from a volume, and one is stopped. Returns the status of each."""
    with_volume, on_volume, stopped = (
        create(availability_zone=f"nova:{host.name}")["id"]
        for create in (cloud.api.create_server, cloud.api.create_server_on_volume, cloud.api.create_server))
    cloud.api.attach_new_volume(with_volume)
    cloud.api.call("POST", api.NOVA, f"/v2.1/servers/{stopped}/action", {"os-stop": None})
    cloud.wait("the instance is stopped", lambda: get(cloud, f"servers/{stopped}")["server"]["status"] == "SHUTOFF")
    return {with_volume: "ACTIVE", on_volume: "ACTIVE", stopped: "SHUTOFF"}


def attachments(cloud: Cloud) -> list[tuple[str, str, str]]:
    """The volume, the instance and the host of each attachment in Cinder."""
    volumes = cloud.api.call("GET", api.CINDER, "/v3/volumes/detail")["volumes"]
    return sorted((v["id"], each["server_id"], each["host_name"]) for v in volumes for each in v["attachments"])


def evacuate(cloud: Cloud, client: Writer) -> set[str]:
    cloud.up()[0].script("troupe drill evacuate --no-devices")
    victim, target = cloud.computes
    return lose_host(cloud, victim, target, lambda servers: None)


def evacuate_with_pause(cloud: Cloud, client: Writer) -> set[str]:
    """The destination is frozen at the worst moment: a guest runs, and Nova still lists it on the failed host."""
    target, victim = cloud.computes

    def pause(servers: dict[str, str]) -> None:
        (pid,) = cloud.wait("nova-compute is frozen", lambda: [
            pid for pid in target.processes("nova-compute") if "State:\tT" in read(f"/proc/{pid}/status")])
        try:
            time.sleep(PAUSE)
            shown = [get(cloud, f"servers/{name}")["server"] for name in servers]
        finally:
            os.kill(pid, signal.SIGCONT)
        assert any(s[HOST] == victim.name and s["status"] == "ACTIVE" for s in shown), shown

    target.script(f"install -o nova /dev/null {PAUSE_FILE}")
    return lose_host(cloud, victim, target, pause)


def evacuate_without_room(cloud: Cloud, client: Writer) -> set[str]:
    """The first attempts end with "No valid host", which puts the stopped instance in ERROR too."""
    victim, target = cloud.computes
    service = f"/v2.1/os-services/{get(cloud, f'os-services?host={target.name}')['services'][0]['id']}"

    def make_room(servers: dict[str, str]) -> None:
        for name in servers:
            cloud.wait("the rebuild fails", lambda: get(cloud, f"servers/{name}")["server"]["status"] == "ERROR")
        cloud.api.call("PUT", api.NOVA, service, {"status": "enabled"})

    cloud.api.call("PUT", api.NOVA, service, {"status": "disabled"})
    return lose_host(cloud, victim, target, make_room, may_fail=True)


def lose_host(cloud: Cloud, victim: Node, target: Node, meanwhile: Callable[[dict[str, str]], None],
              may_fail: bool = False) -> set[str]:
    def nova(path: str) -> Any:
        return get(cloud, path)

    def history() -> Any:
        return json.loads(cloud.up()[0].script("troupe history --json --last 1000"))

    def entries(kind: str, **subjects: str) -> list[Any]:
        return [entry for entry in history() for item in (entry, *entry["parts"])
                if entry["index"] > before and entry["outcome"] == "applied" and item["kind"] == kind
                and {"node": victim.name, **subjects}.items() <= item["subjects"].items()]

    def seconds_after_fencing(kind: str) -> float:
        fenced, later = (datetime.datetime.fromisoformat(entries(each)[0]["at"]) for each in ("fenced", kind))
        return (later - fenced).total_seconds()

    def has_ended() -> list[Any]:
        failed = [m["instance_uuid"] for m in nova("os-migrations?status=failed")["migrations"]]
        assert not failed, f"the rebuild of {failed} failed on the destination"
        return entries("evacuation_ended", result="ok")

    servers = create_servers(cloud, victim)
    attached = [(volume, name) for volume, name, host in attachments(cloud) if name in servers and host == victim.name]
    assert len(attached) == 2, attachments(cloud)
    before = history()[-1]["index"]
    victim.crash()
    meanwhile(servers)
    ended = cloud.wait("the evacuation is complete", has_ended)[0]
    for name, status in servers.items():
        server = nova(f"servers/{name}")["server"]
        assert (server["status"], server[HOST]) == (status, target.name), server
    moved = [each for each in attachments(cloud) if each[1] in servers]
    assert moved == [(volume, name, target.name) for volume, name in attached], moved
    cloud.wait(f"{victim.name} is back in service", lambda: entries("evacuation_cleared"))
    assert entries("action_requested", action="start")[0]["index"] > ended["index"], "nova-compute started too early"
    assert not nova(f"os-services?host={victim.name}")["services"][0]["forced_down"]
    for name in servers:
        rebuilds = [m["status"] for m in nova(f"os-migrations?instance_uuid={name}")["migrations"]]
        assert [status for status in rebuilds if not (may_fail and status == "error")] == ["completed"], rebuilds
        cloud.api.call("DELETE", api.NOVA, f"/v2.1/servers/{name}")
    for volume, _ in attached:
        cloud.api.call("DELETE", api.CINDER, f"/v3/volumes/{volume}")  # refused until Nova has detached it
    print(f"evacuation from {seconds_after_fencing('evacuation_started'):.1f} s "
          f"to {seconds_after_fencing('evacuation_ended'):.1f} s after fencing   ", end="")
    return {victim.name}
