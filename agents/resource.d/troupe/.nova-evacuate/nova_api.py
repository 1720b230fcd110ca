"""The calls to Nova that an evacuation needs. openstacksdk provides credentials, tokens and endpoints."""
import importlib
import urllib.parse
from typing import Any, Optional

Record = dict[str, Any]
MICROVERSION = "2.53"  # services have UUIDs. From 2.95 on, Nova would leave evacuated instances stopped.
REQUEST_TIMEOUT = 20  # seconds
MAX_PAGES = 100


class NovaError(Exception):
    def __init__(self, text: str, status: int = 0):
        super().__init__(text)
        self.status = status


class Nova:
    def __init__(self, cloud: str):
        """Reads clouds.yaml, and sends no request."""
        self.region = importlib.import_module("openstack.config").get_cloud_region(
            cloud=cloud, api_timeout=REQUEST_TIMEOUT)
        self.session = self.region.get_session()

    def endpoint(self) -> str:
        """Renews the token if it is about to expire."""
        url = self.region.get_endpoint("compute") or self.session.get_endpoint(
            service_type="compute", interface=self.region.get_interface("compute"),
            region_name=self.region.get_region_name("compute") or None)
        return str(url).rstrip("/")

    def call(self, method: str, path: str, body: Optional[Record] = None, **query: str) -> Any:
        url = self.endpoint() + path + ("?" + urllib.parse.urlencode(query) if query else "")
        answer = self.session.request(url, method, json=body, raise_exc=False, log=False,
                                      headers={"OpenStack-API-Version": f"compute {MICROVERSION}"})
        if answer.ok:
            return answer.json() if answer.content else None
        try:
            message = next(iter(answer.json().values()))["message"]
        except (ValueError, AttributeError, KeyError, TypeError, StopIteration):
            message = answer.reason
        raise NovaError(f"Nova answered {answer.status_code}: {message}", answer.status_code)

    def service(self, node: str) -> Record:
        """The nova-compute service of a cluster node. Its host name may have a domain."""
        services: list[Record] = self.call("GET", "/os-services", binary="nova-compute")["services"]
        found = ([s for s in services if s["host"] == node]
                 or [s for s in services if s["host"].startswith(node + ".")])
        if len(found) != 1:
            raise NovaError(f"Nova has {len(found)} compute hosts named {node}, and exactly one is needed")
        return found[0]

    def force_down(self, service: Record, down: bool) -> None:
        self.call("PUT", f"/os-services/{service['id']}", {"forced_down": down})

    def servers_on(self, host: str) -> list[Record]:
        found: list[Record] = []
        for _ in range(MAX_PAGES):
            after = {"marker": found[-1]["id"]} if found else {}
            page = self.call("GET", "/servers/detail", None, all_tenants="1", host=host, **after)
            found += page["servers"]
            if not page.get("servers_links"):
                return [s for s in found if s["OS-EXT-SRV-ATTR:host"] == host]
        raise NovaError(f"the list of instances on {host} has more than {MAX_PAGES} pages")

    def evacuated_from(self, host: str) -> list[Record]:
        """The instances that were rebuilt elsewhere since the host's nova-compute last started."""
        found = []
        done = self.call("GET", "/os-migrations", source_compute=host, migration_type="evacuation", status="done")
        for migration in done["migrations"]:
            try:
                found.append(self.call("GET", f"/servers/{migration['instance_uuid']}")["server"])
            except NovaError as error:
                if error.status != 404:  # deleted by its owner
                    raise
        return found

    def evacuate(self, server: Record) -> None:
        self.call("POST", f"/servers/{server['id']}/action", {"evacuate": {}})
