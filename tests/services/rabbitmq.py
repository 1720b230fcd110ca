"""RabbitMQ that forms its cluster by itself, with quorum queues."""
import os
import signal
from typing import Any

from . import advice, machines
from .rabbit import Rabbit


class Rabbitmq(Rabbit):
    page = "rabbitmq"
    queue = {"destination": "/queue/written", "x-queue-type": "quorum"}

    def is_whole(self, nodes: list[Any]) -> bool:
        """A queue is on the brokers that were there when it was made."""
        told = self.ask(nodes[0], "rabbitmqctl", "list_queues", "members", "online")
        if len(told) != 1 or "\t" not in told[0]:  # the client has not made it yet, or it has no leader
            return False
        members, online = (each.count("rabbit@") for each in told[0].split("\t"))
        for n in nodes if members < len(nodes) else []:
            self.ask(nodes[0], "rabbitmq-queues", "grow", f"rabbit@{n.name}", "all")
        return online == len(nodes)

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        """The file is what `rabbitmqctl force_boot` leaves for the next start."""
        word = machines.disk(newest, f"/var/lib/rabbitmq/mnesia/rabbit@{newest.name}/force_load")
        if word.exists() or not any("rabbitmqctl force_boot" in f["way_out"] for f in status.of_kind("peers-awaited")):
            return None
        word.touch()
        for pid in machines.processes(newest, self.program):
            os.kill(pid, signal.SIGKILL)
        return "force one to boot"
