"""A user of the cloud, who knows only the virtual IP."""
import contextlib
import http.client
import json
from typing import Any

from lab.waiting import wait_for

ADDRESS = "172.16.0.10"
KEYSTONE, GLANCE, NOVA, CINDER = 15000, 19292, 18774, 18776
ADMIN = {"name": "admin", "domain": {"id": "default"}}
LOGIN = {"auth": {"identity": {"methods": ["password"], "password": {"user": {**ADMIN, "password": "CHANGE-ME"}}},
                  "scope": {"project": ADMIN}}}
LIMIT = 300  # seconds
SCHEDULERS = 3


class Api:
    def __init__(self) -> None:
        self.token = self.last_error = ""
        self.template: dict[str, str] = {}

    def attempt(self, method: str, port: int, path: str, body: Any = None, timeout: float = 90) -> Any:
        """The JSON response, True for an empty one, or None if the request failed."""
        raw = isinstance(body, bytes)
        headers = {"Content-Type": "application/octet-stream" if raw else "application/json",
                   **({"X-Auth-Token": self.token} if body is not LOGIN else {}),
                   **({"OpenStack-API-Version": "compute 2.53"} if port == NOVA else {})}
        try:
            with contextlib.closing(http.client.HTTPConnection(ADDRESS, port, timeout=timeout)) as connection:
                connection.request(method, path, body if raw or body is None else json.dumps(body), headers)
                response = connection.getresponse()
                text = response.read()
        except (OSError, http.client.HTTPException) as error:
            self.last_error = f"{method} {path}: {error!r}"
            return None
        if response.status >= 300:
            self.last_error = f"{method} {path}: {response.status} {text[:500]!r}"
            return None
        self.token = response.getheader("X-Subject-Token", self.token)
        return json.loads(text) if text else True

    def call(self, method: str, port: int, path: str, body: Any = None) -> Any:
        """Retries until the request succeeds."""
        return wait_for(f"{method} {path}", lambda: self.attempt(method, port, path, body), LIMIT, 2,
                        lambda: self.last_error)

    def log_in(self) -> None:
        self.call("POST", KEYSTONE, "/v3/auth/tokens", LOGIN)

    def write(self, number: int) -> bool:
        return bool(self.attempt("POST", KEYSTONE, "/v3/groups", {"group": {"name": str(number)}}, timeout=10))

    def create(self, port: int, path: str, kind: str, body: dict[str, Any], ready: str) -> dict[str, Any]:
        created = self.call("POST", port, path, {kind: body})[kind]["id"]

        def finished() -> Any:
            found = self.call("GET", port, f"{path}/{created}")[kind]
            assert found["status"].lower() != "error", found
            return found["status"] == ready and found

        return dict(wait_for(f"the {kind} is {ready}", finished, LIMIT, 2))

    def create_volume(self) -> dict[str, Any]:
        return self.create(CINDER, "/v3/volumes", "volume", {"size": 1}, "available")

    def await_volume(self, volume: str, status: str, server: str) -> None:
        """Fails as soon as Nova records an error for `server`. The volume would only return to its earlier status."""
        def reached() -> bool:
            actions = self.call("GET", NOVA, f"/v2.1/servers/{server}/os-instance-actions")["instanceActions"]
            assert not actions[0]["message"], f"volume {volume} did not become {status}: {actions[0]}"
            return bool(self.call("GET", CINDER, f"/v3/volumes/{volume}")["volume"]["status"] == status)

        wait_for(f"the volume is {status}", reached, LIMIT, 2)

    def attach_new_volume(self, server: str) -> str:
        volume = str(self.create_volume()["id"])
        self.call("POST", NOVA, f"/v2.1/servers/{server}/os-volume_attachments",
                  {"volumeAttachment": {"volumeId": volume}})
        self.await_volume(volume, "in-use", server)
        return volume

    def detach(self, server: str, volume: str) -> None:
        self.call("DELETE", NOVA, f"/v2.1/servers/{server}/os-volume_attachments/{volume}")
        self.await_volume(volume, "available", server)

    def create_server_on_volume(self, **more: Any) -> dict[str, Any]:
        volume = self.create_volume()["id"]
        self.call("POST", CINDER, f"/v3/volumes/{volume}/action", {"os-set_bootable": {"bootable": True}})
        disk = {"boot_index": 0, "uuid": volume, "source_type": "volume", "destination_type": "volume"}
        return self.create_server(imageRef="", block_device_mapping_v2=[disk], **more)

    def create_server(self, **more: Any) -> dict[str, Any]:
        if not self.template:
            image = self.call("POST", GLANCE, "/v2/images", {"disk_format": "raw", "container_format": "bare"})["id"]
            self.call("PUT", GLANCE, f"/v2/images/{image}/file", bytes(1024))
            flavor = self.call("POST", NOVA, "/v2.1/flavors",
                               {"flavor": {"name": image, "ram": 64, "vcpus": 1, "disk": 1}})["flavor"]["id"]
            self.template = {"name": "test", "imageRef": image, "flavorRef": flavor, "networks": "none"}
        return self.create(NOVA, "/v2.1/servers", "server", {**self.template, **more}, "ACTIVE")

    def services_are_up(self, compute_nodes: int) -> bool:
        """Whether the schedulers of Nova and Cinder know their hosts."""
        hosts = self.call("GET", NOVA, "/v2.1/os-hypervisors")["hypervisors"]
        # Cinder's schedulers answer in turn, and one that has just started may know no pool for a minute.
        pools = (self.call("GET", CINDER, "/v3/scheduler-stats/get_pools")["pools"] for _ in range(2 * SCHEDULERS))
        return all(pools) and [host["state"] for host in hosts] == ["up"] * compute_nodes
