"""What Nova cannot tell the next worker: that a request is on its way, and that an instance in ERROR was stopped.

Each entry is an attribute of the fenced node. It is committed before the request is sent, and removed after the
instance has arrived."""
import json
from typing import Dict, NamedTuple, Optional

from troupe_api import Cluster, ClusterError

PREFIX = "nova-evacuate."


class Request(NamedTuple):
    after: Optional[int]  # the id of the instance's last migration record before the request; None: Nova refused it
    status: str  # of the instance, at the time of the request
    stopped: bool  # the instance was not running when its host failed


class RequestLog:
    def __init__(self, cluster: Cluster, node: str):
        self.cluster, self.node = cluster, node
        self.entries: Dict[str, Request] = {}
        for each in cluster.attributes():
            if each["node"] == node and each["name"].startswith(PREFIX):
                try:
                    self.entries[each["name"][len(PREFIX):]] = Request(**json.loads(each["value"]))
                except (ValueError, TypeError) as error:
                    raise ClusterError(f"an attribute is damaged. Run `troupe attribute unset {node} {each['name']}`"
                                       ) from error

    def put(self, instance: str, request: Request) -> None:
        self.cluster.set_attribute(self.node, PREFIX + instance, json.dumps(request._asdict()))
        self.entries[instance] = request

    def remove(self, instance: str) -> None:
        self.cluster.set_attribute(self.node, PREFIX + instance, None)
        del self.entries[instance]

    def clear(self) -> None:
        for instance in list(self.entries):
            self.remove(instance)
