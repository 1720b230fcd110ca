"""The operator's commands. Each method draws one, with the effect that its success promises."""
import json
import signal
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from ..cluster import Answer, Node
from . import judges
from .judges import Effect
from .world import AGENT, CLONES, GROUP, World

ADDED = "extra"
UPDATE = "lab-update"
# Stands in for ssh, and connects nowhere. It records the host of each update, and the length of the agents' log.
SSH = f"""while [ "$1" = -o ]; do shift 2; done
[ "$2" != {UPDATE} ] || echo "$1 $(wc -l < "${{0%/*}}/runs.log")" >> "${{0%/*}}/visits"
"""
INTERRUPT_DELAYS = (0.02, 0.05, 0.1, 0.2, 0.4, 0.8)  # seconds


@dataclass
class Request:
    words: list[str]
    effect: Effect = judges.all_of()   # holds when the command returns, if no fault interferes
    lasting: Effect = judges.all_of()  # holds after any faults, until the operator cancels the request
    first: list[str] = field(default_factory=list)  # a command that must succeed before
    interrupt: signal.Signals | None = None


def members(name: str) -> tuple[str, ...]:
    return ("address", "site") if name == GROUP else (name,)


class Commands:
    def __init__(self, world: World) -> None:
        self.world, self.draw = world, world.draw
        self.ssh, self.visits = world.cluster.folder / "ssh", world.cluster.folder / "visits"
        self.ssh.write_text(SSH)
        self.kinds: dict[str, Callable[[Node], Request]] = {kind.__name__.replace("_", "-"): kind for kind in (
            self.standby, self.move, self.ban, self.stop, self.maintenance, self.restart, self.rolling, self.switchover,
            self.leave, self.cleanup, self.fence, self.apply, self.set, self.resource_add, self.resource_remove,
            self.rollback, self.interrupted, self.operation_cancel)}

    def send(self, node: Node, words: list[str], timeout: int, interrupt: signal.Signals | None = None) -> Answer:
        """`timeout` limits each of the command's waits, in seconds."""
        waits = "--settle" in words or words[0] in ("restart", "rolling", "switchover", "operation", "wait")
        line = [str(self.world.cluster.bin / "troupe"), words[0], "--socket", str(node.control), "--json",
                "--wait", str(timeout), *(["--timeout", f"{timeout}s"] if waits else []), *words[1:]]
        with subprocess.Popen(line, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              text=True) as process:
            try:
                if interrupt:
                    time.sleep(self.draw.choice(INTERRUPT_DELAYS))
                    process.send_signal(interrupt)
                # `rolling` has up to four steps for each node.
                out, err = process.communicate(timeout=60 + 4 * timeout * len(self.world.nodes))
            except subprocess.TimeoutExpired:
                raise AssertionError(f"`troupe {' '.join(words)}` on {node.name} ignores its timeouts") from None
            finally:
                process.kill()
        return Answer(subprocess.CompletedProcess(line, process.returncode, out, err))

    def carry_out(self, node: Node, request: Request, timeout: int) -> Answer:
        """An ID in the words stands for the operation that the first command has begun."""
        words = request.words
        if request.first:
            if (answer := self.send(node, request.first, timeout)).status != 0:
                return answer
            if "ID" in words:
                listed = self.send(node, ["operation", "list"], timeout)
                if listed.status != 0:
                    return listed
                newest = max(each["id"] for each in json.loads(listed.out)["operations"])
                words = [str(newest) if word == "ID" else word for word in words]
                request.effect = judges.not_in_progress(newest)
        return self.send(node, words, timeout, request.interrupt)

    def standby(self, _: Node) -> Request:
        node = self.world.some_node().name
        return Request(["standby", node, "--yes", "--settle"], judges.absent(node=node),
                       judges.has_directive("standby", node))

    def placement(self, name: str, node: str) -> Effect:
        return judges.all_of(*(judges.runs(each, node, "promoted" if name == "store" else None)
                               for each in members(name)))

    def move(self, _: Node) -> Request:
        name, node = self.draw.choice(("db", GROUP, "store")), self.world.some_node().name
        return Request(["move", name, node, "--settle"], self.placement(name, node))

    def switchover(self, _: Node) -> Request:
        name = self.draw.choice((GROUP, "store"))  # db would move back to its preferred node
        now = self.world.real_places().get(members(name)[0], {})
        source = [node for node, role in now.items() if name != "store" or role == "promoted"]
        node = self.draw.choice([each.name for each in self.world.nodes if each.name not in source[:1]])
        return Request(["switchover", name, "--to", node], self.placement(name, node))

    def ban(self, _: Node) -> Request:
        name, node = self.draw.choice(("db", GROUP, *CLONES)), self.world.some_node().name
        return Request(["ban", name, node, "--yes", "--settle"],
                       judges.all_of(*(judges.absent(each, node) for each in members(name))),
                       judges.has_directive("ban", name) if name == "cache" else judges.all_of())  # a move lifts a ban

    def stop(self, _: Node) -> Request:
        name = self.draw.choice(("db", "site", *CLONES))
        return Request(["stop", name, "--settle"], judges.absent(name), judges.has_directive("target role", name))

    def maintenance(self, _: Node) -> Request:
        subject = self.draw.choice(("", "db", "store", self.world.some_node().name))
        recorded = judges.has_directive("maintenance", subject)
        return Request(["maintenance", "on", *subject.split(), "--settle"], judges.all_of(recorded, judges.undisturbed),
                       recorded)

    def restart(self, _: Node) -> Request:
        name = self.draw.choice(("db", GROUP, *CLONES))
        return Request(["restart", name], judges.all_of(*map(judges.restarted, members(name))))

    def rolling(self, _: Node) -> Request:
        names = {node.cable.host: node.name for node in self.world.nodes}
        self.visits.write_text("")

        def visits() -> list[tuple[str, int]]:
            return [(names[host], int(length)) for host, length in map(str.split, self.visits.read_text().splitlines())]
        return Request(["rolling", "--yes", "--pause", "0", "--ssh", f"sh {self.ssh}", "--", UPDATE],
                       judges.updated_while_empty(list(names.values()), visits))

    def leave(self, node: Node) -> Request:
        return Request(["leave", "--settle"], judges.all_of(judges.absent(node=node.name), judges.runs("db")))

    def cleanup(self, _: Node) -> Request:
        return Request(["cleanup", "--settle"], judges.all_of(judges.no_failures, judges.undisturbed))

    def fence(self, asked: Node) -> Request:
        node = self.draw.choice([each.name for each in self.world.nodes if each is not asked])
        return Request(["fence", node, "--settle"], judges.powered_off(node))

    def apply(self, _: Node) -> Request:
        return Request(["apply", str(self.draw.choice(self.world.configurations)), "--settle"], judges.runs("db"))

    def set(self, _: Node) -> Request:
        name = self.draw.choice(("db", "site", "cache"))  # a changed parameter restarts the resource
        return Request(["set", f"resource.{name}.params.address", f"127.0.0.{self.draw.randint(2, 254)}", "--yes",
                        "--settle"], judges.restarted(name))

    def resource_add(self, _: Node) -> Request:
        group = ["--group", GROUP] if self.draw.choice((False, True)) else []
        return Request(["resource", "add", ADDED, AGENT, f"log={self.world.cluster.run_log.path}", "run=/run", *group,
                        "--yes", "--settle"], judges.runs(ADDED))

    def resource_remove(self, node: Node) -> Request:
        return Request(["resource", "remove", ADDED, "--yes", "--settle"], judges.absent(ADDED),
                       first=self.resource_add(node).words)

    def rollback(self, node: Node) -> Request:
        return Request(["rollback", "--yes", "--settle"], judges.absent(ADDED), first=self.resource_add(node).words)

    def interrupted(self, node: Node) -> Request:
        kind = self.draw.choice((self.restart, self.rolling, self.switchover, self.leave, self.resource_add))
        request = kind(node)
        request.interrupt = self.draw.choice((signal.SIGINT, signal.SIGKILL))
        return request

    def operation_cancel(self, _: Node) -> Request:
        return Request(["operation", "cancel", "ID"], first=["restart", self.draw.choice(CLONES), "--no-settle"])
