"""A round has a storm of faults and commands, a recovery, and a calm period in which each command is judged."""
import random
import time
from collections import Counter
from collections.abc import Iterable, Iterator

from ..cluster import Answer, Node
from .commands import Commands, Request
from .faults import Faults
from .judges import Outcome, wrong_status
from .recovery import Recovery, require
from .world import World, say

STORM_FAULTS, STORM_COMMANDS, CALM_COMMANDS = 6, 4, 6  # in each round
PAUSE = (0.05, 4.0)                  # seconds between two events of a storm
END_PROBABILITY = 0.4                # that an open fault ends after an event
STORM_TIMEOUT, CALM_TIMEOUT = 3, 90  # seconds, for a command


def deck(kinds: Iterable[str], draw: random.Random) -> Iterator[str]:
    """Every kind comes once before any comes again, so a short run leaves none out."""
    cards = sorted(kinds)
    while True:
        draw.shuffle(cards)
        yield from cards


class Rounds:
    def __init__(self, world: World) -> None:
        self.world, self.draw = world, world.draw
        self.faults, self.commands, self.recovery = Faults(world), Commands(world), Recovery(world)
        self.fault_deck = deck(self.faults.kinds, self.draw)
        self.storm_deck, self.calm_deck = deck(self.commands.kinds, self.draw), deck(self.commands.kinds, self.draw)
        self.drawn, self.succeeded, self.judged = Counter[str](), Counter[str](), Counter[str]()
        self.statuses_judged = self.disturbed = 0

    def play(self) -> None:
        accepted = self.storm()
        say("all faults end")
        status, log = self.recovery.rejoin(), self.world.log()
        for request in accepted:
            require(request.lasting(Outcome(log, len(log), status)), f"`{' '.join(request.words)}` had succeeded")
        self.recovery.restore()
        say("the cluster is healthy")
        for _ in range(CALM_COMMANDS):
            self.calm_command()
            self.recovery.restore()

    def command(self, kind: str, node: Node, timeout: int) -> tuple[Request, Answer]:
        request = self.commands.kinds[kind](node)
        answer = self.commands.carry_out(node, request, timeout)
        self.drawn[kind] += 1
        self.succeeded[kind] += answer.status == 0
        text = "; ".join("troupe " + " ".join(words) for words in (request.first, request.words) if words)
        result = "done" if answer.status == 0 else " ".join(repr(answer).split())[:200]
        say(f"{node.name}: {text}{f' ({request.interrupt.name})' if request.interrupt else ''}: {result}")
        crashed = answer.status < 0 and -answer.status != request.interrupt
        require([repr(answer)] if crashed else [], f"`{text}` has crashed")
        return request, answer

    def storm(self) -> list[Request]:
        """Returns the requests that have succeeded."""
        accepted = []
        events = ["fault"] * STORM_FAULTS + ["command"] * STORM_COMMANDS
        self.draw.shuffle(events)
        try:
            for event in events:
                if event == "fault":
                    self.drawn[kind := next(self.fault_deck)] += 1
                    say(self.faults.inject(kind))
                elif up := self.world.cluster.up():
                    request, answer = self.command(next(self.storm_deck), self.draw.choice(up), STORM_TIMEOUT)
                    accepted += [request] if answer.status == 0 else []
                time.sleep(self.draw.uniform(*PAUSE))
                if self.draw.random() < END_PROBABILITY and self.faults.open:
                    say(self.faults.end(self.draw.choice(sorted(self.faults.open))))
        finally:
            self.faults.end_all()
        return accepted

    def calm_command(self) -> None:
        kind, node, began = next(self.calm_deck), self.world.some_node(), len(self.world.log())
        request, answer = self.command(kind, node, CALM_TIMEOUT)
        log = self.world.log()
        if answer.status != 0:
            return
        status = next((s for each in (node, *self.world.nodes)
                       if each.machine.on() and (s := each.status()) and s["cluster"]), None)
        # An overloaded host causes faults of its own, and a command promises nothing about those.
        fenced = kind != "fence" and any(line[3] == "dead" for line in self.world.log()[began:])
        if status is None or fenced:
            self.disturbed += 1
            say("not judged: a node was fenced, or none answers")
            return
        context = f"`{' '.join(request.words)}` has succeeded"
        require(request.effect(Outcome(log, began, status)), context)
        self.judged[kind] += 1
        self.judge_settled_status(self.world.cluster[status["node"]], context)

    def judge_settled_status(self, node: Node, context: str) -> None:
        """No grace here: this node has just reported that the cluster is settled, and no agent has acted since."""
        if self.commands.send(node, ["wait"], CALM_TIMEOUT).status != 0:
            return
        log, status, real = self.world.log(), node.status(), self.world.real_places()
        if status and status["cluster"] and log == self.world.log():
            require(wrong_status(status, real), f"{context}, and so has `wait`")
            self.statuses_judged += 1

    def summary(self) -> str:
        rows = [f"{'FAULT':20}DRAWN", *(f"{kind:20}{self.drawn[kind]:5}" for kind in self.faults.kinds),
                f"{'COMMAND':20}DRAWN  SUCCEEDED  EFFECT JUDGED",
                *(f"{kind:20}{self.drawn[kind]:5}{self.succeeded[kind]:11}{self.judged[kind]:15}"
                  for kind in self.commands.kinds),
                f"{self.statuses_judged} settled statuses judged, {self.disturbed} calm commands disturbed"]
        return "\n".join(rows)
