"""What both ways to run RabbitMQ have in common. A write counts when the broker has confirmed it."""
import itertools
from typing import Any

from . import machines, stomp, writer
from .service import ADDRESS, Service

COOKIE = "/var/lib/rabbitmq/.erlang.cookie"
# The most messages that a reader can get without acknowledging one. Unless asked, a quorum queue stops at 2,000.
MAX_UNTOLD = 65_535
# Brokers and their tools share two processors here: none may spin while it waits.
FRUGAL = "".join(f'{which}_ERL_ARGS="+S 1 +sbwt none +sbwtdcpu none +sbwtdio none"\n'
                 for which in ("SERVER_ADDITIONAL", "CTL"))


class Rabbit(Service):
    resource, program = "broker", "beam.smp"
    needs = ["/usr/sbin/rabbitmq-server"]
    folders = {"/var/lib/rabbitmq": "rabbitmq", "/etc/rabbitmq": "rabbitmq", "/var/log/rabbitmq": "rabbitmq"}
    own_timeout = 15.0  # up to 1.25 times net_ticktime, and an election
    queue: dict[str, str]

    def __init__(self) -> None:
        super().__init__()
        self.marks = itertools.count(-1, -1)

    def prepare(self, c: Any) -> None:
        for n in c:
            machines.disk(n, COOKIE).write_text("OFTHELABONLY")
            machines.say("chown", "rabbitmq:", str(machines.disk(n, COOKIE)))
            machines.disk(n, COOKIE).chmod(0o400)
            own = {"rabbitmq.conf": self.files[0] + "log.connection.level = none\n",
                   "rabbitmq-env.conf": f"NODENAME=rabbit@{n.name}\n{FRUGAL}", "enabled_plugins": "[rabbitmq_stomp].\n"}
            for name, text in own.items():
                machines.disk(n, f"/etc/rabbitmq/{name}").write_text(text)

    def write(self, number: int) -> bool:
        try:
            with stomp.connect(ADDRESS, writer.PATIENCE) as line:
                line.send("SEND", {**self.queue, "persistent": "true", "receipt": "it"}, str(number))
                line.expect("RECEIPT")
                return True
        except OSError:
            return False

    def ask(self, node: Any, tool: str, *words: str) -> list[str]:
        pids = machines.processes(node, self.program)
        if not pids:
            return []
        return machines.answer(*machines.beside(min(pids)), f"/usr/sbin/{tool}", "--silent", *words, patience=60) or []

    def evaluate(self, node: Any, erlang: str) -> str:
        return "".join(self.ask(node, "rabbitmqctl", "eval", erlang))

    def lost(self, nodes: list[Any], acknowledged: set[int]) -> set[int]:
        """All are read, up to a mark that is put behind them. The broker is not told so, and keeps them."""
        mark, found = next(self.marks), set[int]()
        with stomp.connect(ADDRESS, 60) as line:
            line.send("SEND", {**self.queue, "persistent": "true", "receipt": "it"}, str(mark))
            line.expect("RECEIPT")
            line.send("SUBSCRIBE", {**self.queue, "id": "all", "ack": "client", "prefetch-count": str(MAX_UNTOLD)})
            while mark not in found:
                found.add(int(line.expect("MESSAGE")))
        return acknowledged - found
