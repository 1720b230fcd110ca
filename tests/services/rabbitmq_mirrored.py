"""RabbitMQ under ocf:heartbeat:rabbitmq-cluster, with queues that are mirrored on all nodes."""
from typing import Any

from .rabbit import Rabbit

WIPED = "the agent begins with empty queues"


class RabbitmqMirrored(Rabbit):
    page = "rabbitmq-cluster"
    monitor_time = 4.0  # it runs rabbitmqctl three times
    queue = {"destination": "/queue/written"}
    left_out = {**Rabbit.left_out, **dict.fromkeys(("outage", "behind", "deposed", "missing", "rested"), WIPED),
                "lagging": "a mirror lags only in a partition, in which this recipe can lose messages"}

    def is_whole(self, nodes: list[Any]) -> bool:
        told = self.ask(nodes[0], "rabbitmqctl", "list_queues", "synchronised_slave_pids")
        return len(told) == 1 and told[0].count("<rabbit@") == len(nodes) - 1

    def difference(self, nodes: list[Any], newest: int) -> str:
        """A mirror cannot be read."""
        return "" if self.is_whole(nodes) else "a mirror is not synchronized"

    def is_running(self, node: Any) -> bool:
        """The broker has lost its data, and has just joined the others."""
        return self.evaluate(node, "rabbit:is_running() andalso rabbit_mnesia:is_clustered().") == "true"
