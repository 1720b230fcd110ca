"""The calls to Troupe that an evacuation needs, made with the `troupe` command."""
import json
import os
import shutil
import subprocess
from typing import Any, Dict, List, Optional

Record = Dict[str, Any]
VERBS = {"running": "start", "done": "complete", "abandoned": "abandon", "cleared": "clear"}
COMMAND_TIMEOUT = 60  # seconds
HOST_ATTRIBUTE = "nova-host"


class ClusterError(Exception):
    pass


def find_troupe() -> str:
    """Prefers the daemon's own installation. Its agent commands are in bin/agent-commands of a build directory, or in
    libexec/troupe below the prefix."""
    above = os.path.dirname(os.environ["HA_SBIN_DIR"].rstrip("/"))
    directories = [above, os.path.join(os.path.dirname(above), "bin"), os.environ.get("PATH", os.defpath)]
    found = shutil.which("troupe", path=os.pathsep.join(directories))
    if not found:
        raise ClusterError(f"the troupe command is not in {directories[1]} or in PATH. Install it on this node.")
    return found


class Cluster:
    def __init__(self) -> None:
        if "TROUPE_CONTROL" not in os.environ or "HA_SBIN_DIR" not in os.environ:
            raise ClusterError("this agent needs trouped and its agent commands")
        self.troupe = find_troupe()

    def command(self, *words: str) -> str:
        # Agents run in the C locale, in which Python 3.6 would use ASCII.
        line = [w.encode() for w in (self.troupe, *words, "--json", "--socket", os.environ["TROUPE_CONTROL"])]
        try:
            done = subprocess.run(line, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8",
                                  errors="replace", timeout=COMMAND_TIMEOUT)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise ClusterError(str(error)) from error
        if done.returncode != 0:
            raise ClusterError(f"troupe {words[0]}: {(done.stderr or done.stdout).strip()}")
        return done.stdout

    def evacuations(self) -> List[Record]:
        return list(json.loads(self.command("evacuation"))["evacuations"])

    def report(self, task: Record, state: str, problem: str = "") -> None:
        """Returns when the change is committed. The cluster rejects it if the node was fenced again."""
        self.command("evacuation", VERBS[state], task["node"], f"--fenced={task['fenced']}",
                     *([f"--problem={problem}"] if problem else []))
        task.update(state=state, problem=problem)

    def attributes(self) -> List[Record]:
        answer = json.loads(self.command("attributes"))
        if answer["left_out"]:
            raise ClusterError("the cluster has too many attributes to list. Remove those that are unused.")
        return list(answer["attributes"])

    def set_attribute(self, node: str, name: str, value: Optional[str]) -> None:
        """Returns when the change is committed. None removes the attribute."""
        self.command("attribute", *(["unset", node, name] if value is None else ["set", node, name, value]))

    def nodes(self) -> Dict[str, Record]:
        """For each node: `evacuate`, and `nova_host` or None."""
        configured = json.loads(self.command("config"))["configuration"]["node"]
        hosts = {a["node"]: a["value"] for a in self.attributes() if a["name"] == HOST_ATTRIBUTE}
        return {name: {"evacuate": keys.get("evacuate", False), "nova_host": hosts.get(name)}
                for name, keys in configured.items()}
