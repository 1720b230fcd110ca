"""Instance HA with real Nova: a compute host with instances loses power."""
import datetime
import json
from typing import Any

from services.writer import Writer

from . import api
from .cloud import Cloud

INSTANCES = 3


def evacuate(cloud: Cloud, client: Writer) -> set[str]:
    victim, target = cloud.computes

    def nova(path: str) -> Any:
        return cloud.api.call("GET", api.NOVA, f"/v2.1/{path}")

    def history() -> Any:
        return json.loads(cloud.up()[0].script("troupe history --json --last 1000"))

    def entries(kind: str, **subjects: str) -> list[Any]:
        return [entry for entry in history() for item in (entry, *entry["parts"])
                if entry["index"] > before and entry["outcome"] == "applied" and item["kind"] == kind
                and {"node": victim.name, **subjects}.items() <= item["subjects"].items()]

    def seconds_after_fencing(kind: str) -> float:
        fenced, later = (datetime.datetime.fromisoformat(entries(each)[0]["at"]) for each in ("fenced", kind))
        return (later - fenced).total_seconds()

    servers = [cloud.api.create_server(availability_zone=f"nova:{victim.name}")["id"] for _ in range(INSTANCES)]
    before = history()[-1]["index"]
    victim.crash()
    ended = cloud.wait("the evacuation is complete", lambda: entries("evacuation_ended", result="ok"))[0]
    for name in servers:
        server = nova(f"servers/{name}")["server"]
        assert (server["status"], server["OS-EXT-SRV-ATTR:host"]) == ("ACTIVE", target.name), server
    cloud.wait(f"{victim.name} is back in service", lambda: entries("evacuation_cleared"))
    assert entries("action_requested", action="start")[0]["index"] > ended["index"], "nova-compute started too early"
    assert not nova(f"os-services?host={victim.name}")["services"][0]["forced_down"]
    for name in servers:
        rebuilds = [m for m in nova(f"os-migrations?instance_uuid={name}")["migrations"] if m["status"] == "completed"]
        assert len(rebuilds) == 1, rebuilds
        cloud.api.call("DELETE", api.NOVA, f"/v2.1/servers/{name}")
    print(f"evacuation from {seconds_after_fencing('evacuation_started'):.1f} s "
          f"to {seconds_after_fencing('evacuation_ended'):.1f} s after fencing   ", end="")
    return {victim.name}
