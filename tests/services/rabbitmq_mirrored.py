"""RabbitMQ under ocf:heartbeat:rabbitmq-cluster, with queues that are mirrored on all nodes."""
from typing import Any

from .rabbit import Rabbit

WIPED = "the agent begins with empty queues"


class RabbitmqMirrored(Rabbit):
    page = "rabbitmq-cluster"
    queue = {"destination": "/queue/written"}
    left_out = Rabbit.left_out | dict.fromkeys(("outage", "behind", "deposed", "missing", "rested"), WIPED)

    def is_whole(self, nodes: list[Any]) -> bool:
        told = self.ask(nodes[0], "rabbitmqctl", "list_queues", "synchronised_slave_pids")
        return len(told) == 1 and told[0].count("<rabbit@") == len(nodes) - 1
