"""The calls to Nova that an evacuation needs. openstacksdk provides credentials, tokens and endpoints."""
import importlib
import urllib.parse
from typing import Any, Dict, List, Optional

Record = Dict[str, Any]
MICROVERSION = "2.53"  # services have UUIDs. From 2.95 on, Nova would leave evacuated instances stopped.
REQUEST_TIMEOUT = 20  # seconds
MAX_PAGES = 100
HOST = "OS-EXT-SRV-ATTR:host"


class NovaError(Exception):
    def __init__(self, text: str, status: int = 0):
        super().__init__(text)
        self.status = status

    def is_final(self) -> bool:
        """Whether the request has ended. After a proxy's 502 or 504, Nova may still be working on it."""
        return 400 <= self.status <= 500 or self.status == 503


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
        answer = self.session.request(url, method, json=body, raise_exc=False, log=False, connect_retries=0,
                                      headers={"OpenStack-API-Version": f"compute {MICROVERSION}"})
        if answer.ok:
            return answer.json() if answer.content else None
        try:
            message = next(iter(answer.json().values()))["message"]
        except (ValueError, AttributeError, KeyError, TypeError, StopIteration):
            message = answer.reason
        raise NovaError(f"Nova answered {answer.status_code}: {message}", answer.status_code)

    def services(self) -> List[Record]:
        return list(self.call("GET", "/os-services", binary="nova-compute")["services"])

    def force_down(self, service: Record, down: bool) -> None:
        self.call("PUT", f"/os-services/{service['id']}", {"forced_down": down})

    def servers_on(self, host: str) -> List[Record]:
        found: List[Record] = []
        for _ in range(MAX_PAGES):
            after = {"marker": found[-1]["id"]} if found else {}
            page = self.call("GET", "/servers/detail", None, all_tenants="1", host=host, **after)
            found += page["servers"]
            if not page.get("servers_links"):
                return [s for s in found if s[HOST] == host]
        raise NovaError(f"the list of instances on {host} has more than {MAX_PAGES} pages")

    def server(self, instance: str) -> Optional[Record]:
        """None if the instance was deleted."""
        try:
            return dict(self.call("GET", f"/servers/{instance}")["server"])
        except NovaError as error:
            if error.status != 404:
                raise
        return None

    def evacuations_from(self, host: str, **filters: str) -> List[Record]:
        """Migration records, the oldest first. At this microversion the list has no pages."""
        answer = self.call("GET", "/os-migrations", None, source_compute=host, migration_type="evacuation", **filters)
        return sorted(answer["migrations"], key=lambda record: int(record["id"]))

    def evacuate(self, instance: str) -> None:
        self.call("POST", f"/servers/{instance}/action", {"evacuate": {}})

    def stop(self, instance: str) -> None:
        self.call("POST", f"/servers/{instance}/action", {"os-stop": None})
