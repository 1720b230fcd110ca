"""RabbitMQ that forms its cluster by itself, with quorum queues."""
import contextlib
import os
import signal
from typing import Any, Iterator

from . import advice, machines
from .rabbit import Rabbit
from .trial import wait

# Erlang expressions. `Copy` gives the applied Raft index, the term and the number of messages of one broker's copy.
QUEUE = "'%2F_written'"
COPY = f"""Copy = fun(Node) ->
  {{_, Data}} = sys:get_state({{{QUEUE}, Node}}),
  [State] = [S || S <- tuple_to_list(Data), is_map(S), is_map_key(machine_state, S)],
  Messages = rabbit_fifo:query_messages_total(maps:get(machine_state, State)),
  {{maps:get(last_applied, State), maps:get(current_term, State), Messages}} end"""
LEAD = f"ra:transfer_leadership({{{QUEUE}, node()}}, {{{QUEUE}, node()}})."


class Rabbitmq(Rabbit):
    page = "rabbitmq"
    queue = {"destination": "/queue/written", "x-queue-type": "quorum"}
    forced_boot = 0  # the first process of the machine whose broker was last forced to start

    def is_whole(self, nodes: list[Any]) -> bool:
        """A queue is on the brokers that were there when it was made."""
        told = self.ask(nodes[0], "rabbitmqctl", "list_queues", "members", "online")
        if len(told) != 1 or "\t" not in told[0]:  # the client has not made it yet, or it has no leader
            return False
        members, online = (each.count("rabbit@") for each in told[0].split("\t"))
        for n in nodes if members < len(nodes) else []:
            self.ask(nodes[0], "rabbitmq-queues", "grow", f"rabbit@{n.name}", "all")
        return online == len(nodes)

    @contextlib.contextmanager
    def lagging(self, node: Any, primary: Any) -> Iterator[None]:
        """The queue's leader moves to the primary. The replica loses what it is sent meanwhile."""
        wait(f"{primary.name} leads the queue", lambda: self.evaluate(primary, LEAD) == "already_leader")
        assert self.evaluate(node, f"sys:suspend({QUEUE}).") == "ok"
        yield
        assert self.evaluate(node, f"exit(whereis({QUEUE}), kill).") == "true"  # its supervisor starts it again

    def is_running(self, node: Any) -> bool:
        return self.evaluate(node, "rabbit:is_running().") == "true"

    def backlog(self, node: Any, primary: Any, acknowledged: set[int]) -> int:
        """Nobody consumes, so a queue only grows."""
        counts = [self.evaluate(n, f"{COPY}, element(3, Copy(node())).") for n in (primary, node)]
        return int(counts[0]) - int(counts[1]) if all(count.isdigit() for count in counts) else 0

    def difference(self, nodes: list[Any], newest: int) -> str:
        """Raft logs that end with the same index and term are equal. A write may fall between two of the queries."""
        brokers = ", ".join(f"'rabbit@{n.name}'" for n in nodes)
        states = self.evaluate(nodes[0], f"{COPY}, Samples = [lists:usort(lists:map(Copy, [{brokers}])) || "
                                         "_ <- lists:seq(1, 50)], "
                                         "lists:any(fun(S) -> length(S) == 1 end, Samples) orelse hd(Samples).")
        return "" if states == "true" else states or "a copy does not answer"

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        """The file is what `rabbitmqctl force_boot` leaves for the next start."""
        if self.forced_boot == newest.machine.first:  # the advice is shown until the other broker has started too
            return None
        if not any("rabbitmqctl force_boot" in f["way_out"] for f in status.of_kind("peers-awaited")):
            return None
        self.forced_boot = newest.machine.first
        machines.disk(newest, f"/var/lib/rabbitmq/mnesia/rabbit@{newest.name}/force_load").touch()
        for pid in machines.processes(newest, self.program):
            os.kill(pid, signal.SIGKILL)
        return "force one to boot"
