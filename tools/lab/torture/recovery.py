"""The way back to a healthy cluster once the faults have ended. It does only what an operator would do."""
import signal
import time
from collections.abc import Callable

from ..cluster import Node
from ..waiting import wait_for
from .judges import FalseHealth, Json, Places, wrong_status
from .world import CLONES, PLAIN, World, say, tell

LIMIT = 180   # seconds for each step
GRACE = 30    # seconds: a monitor's interval and timeout, and a margin for a loaded machine
POLL = 0.5    # seconds
CANCEL = {"standby": ["unstandby"], "maintenance": ["maintenance", "off"], "target role": ["start", "--as-configured"],
          "move": ["unmove"], "ban": ["unban"], "fence": ["fence", "--take-back"]}


def require(complaints: list[str], context: str) -> None:
    if complaints:
        raise AssertionError(f"{context}: {'; '.join(complaints)}")


class Recovery:
    def __init__(self, world: World) -> None:
        self.world = world
        self.stopped_sessions: set[int] = set()

    def stop_daemon_once(self, status: Json) -> None:
        if status["session"] not in self.stopped_sessions:
            self.stopped_sessions.add(status["session"])
            say(f"the daemon of {status['node']} is restarted: {status['history-trouble']}")
            tell(self.world.cluster[status["node"]], int(signal.SIGTERM))

    def start_everything(self) -> None:
        """A daemon can end at any time before the cluster is healthy, for example by a `leave` that was waiting."""
        for node in self.world.nodes:
            with node.machine.lock:
                if not node.machine.on():
                    node.machine.crash()
                    node.machine.boot()
            tell(node, "start")

    def until(self, what: str, reached: Callable[[list[Json]], bool]) -> list[Json]:
        """Polls all nodes, and judges each status that claims to be healthy."""
        judge = FalseHealth(GRACE)

        def status_of(node: Node) -> Json | None:
            status: Json | None = node.status()
            require(judge.observe(time.monotonic(), node.name, status, self.world.real_places()), f"for {GRACE} s")
            return status

        def poll() -> list[Json]:
            self.start_everything()
            statuses = map(status_of, self.world.nodes)
            joined = [s for s in statuses if s and s["cluster"] and s["session"] and s["leader"]]
            return joined if len(joined) == len(self.world.nodes) and reached(joined) else []
        return wait_for(what, poll, LIMIT, POLL)

    def rejoin(self) -> Json:
        """The status after a new commit, which therefore has all earlier requests."""
        node = self.world.nodes[0]
        self.until("all nodes have joined", lambda _: bool(node.troupe("cleanup").status == 0))
        return self.until("the first node answers", lambda _: True)[0]

    def cancel_requests(self, status: Json) -> bool:
        """Whether there were none."""
        state = status["cluster"]
        commands = [[*CANCEL[d["kind"]], *d["subject"].split()] for d in state["directives"]
                    if d["kind"] in CANCEL and d["origin"]["kind"] == "operator"]
        # The cluster completes the other operations by itself.
        if any(each["kind"] == "rolling-update" and each["state"] in ("running", "cancelling")
               for each in state["operations"]):
            commands.append(["rolling", "--cancel", "--force"])
        if state["failures"] or any(each["needs_attention"] for each in state["operations"]) or any(
                each["rests"] for each in state["members"]):
            commands.append(["cleanup"])
        for words in commands:
            self.world.nodes[0].troupe(*words, "--wait", 10)  # the next status shows whether it has worked
        return not commands

    def is_complete(self, real: Places) -> bool:
        expected = {**dict.fromkeys(PLAIN, 1), **dict.fromkeys(CLONES, len(self.world.nodes))}
        return ({name: len(nodes) for name, nodes in real.items()} == expected
                and list(real["store"].values()).count("promoted") == 1)

    def restore(self) -> None:
        """Returns when the first configuration runs, no request is left, and all nodes rightly report ok."""
        applied = False

        def healthy(statuses: list[Json]) -> bool:
            nonlocal applied
            for status in statuses:  # after a full disk, `status` asks for a restart
                if status["history-trouble"]:
                    self.stop_daemon_once(status)
                    return False
            idle = self.cancel_requests(statuses[0])
            if not applied or (idle and len(statuses[0]["cluster"]["services"]) != len(PLAIN + CLONES)):
                applied = self.world.nodes[0].troupe("apply", self.world.configurations[0]).status == 0
                return False
            real = self.world.real_places()
            return idle and self.is_complete(real) and all(
                s["health"] == "ok" and not wrong_status(s, real) for s in statuses)
        self.until("all resources run, and all nodes report ok", healthy)
        require(self.world.cluster.run_log.faults(CLONES), "ran twice")
