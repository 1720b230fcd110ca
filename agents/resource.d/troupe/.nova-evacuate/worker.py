"""The process behind ocf:troupe:nova-evacuate: worker.py PID_FILE CLOUD PARALLEL REBUILD_TIMEOUT

It follows `troupe evacuation`, with one thread for each affected host."""
import contextlib
import fcntl
import json
import os
import re
import shutil
import subprocess
import sys
import syslog
import threading
import time
from typing import NoReturn, Union

from host_recovery import Evacuation, Progress, Return
from nova_api import Nova, Record

VERBS = {"running": "start", "done": "complete", "abandoned": "abandon", "cleared": "clear"}
CLUSTER_POLL, NOVA_POLL, RETURN_POLL, TOKEN_POLL, COMMAND_TIMEOUT = 0.25, 1, 3, 60, 60  # seconds
MAX_ERROR = 240  # characters; the cluster stores 1024 bytes
OCF_ERR_INSTALLED = 5


class ClusterError(Exception):
    pass


def run(*command: str) -> str:
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=COMMAND_TIMEOUT)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise ClusterError(str(error)) from error
    if done.returncode != 0:
        raise ClusterError(f"{command[0]}: {(done.stderr or done.stdout).strip()}")
    return done.stdout


def summary(problems: list[str]) -> str:
    """Without object addresses and request ids, so that a repeated error is recorded once."""
    if not problems:
        return ""
    first = re.sub(r" at 0x[0-9a-f]+| \(Request-ID: .*?\)", "", " ".join(problems[0].split()))[:MAX_ERROR]
    return first + (f" (and {len(problems) - 1} more)" if len(problems) > 1 else "")


class Worker:
    def __init__(self, cloud: str, parallel: int, rebuild_timeout: int):
        self.nova, self.parallel, self.rebuild_timeout = Nova(cloud), parallel, rebuild_timeout
        # In a build directory, troupe is beside the directory of the agent commands.
        self.troupe = shutil.which("troupe", path=os.path.dirname(os.environ["HA_SBIN_DIR"])) or "troupe"

    def command(self, *words: str) -> str:
        return run(self.troupe, "evacuation", *words, "--json", "--socket", os.environ["TROUPE_CONTROL"])

    def evacuations(self) -> list[Record]:
        return list(json.loads(self.command())["evacuations"])

    def report(self, task: Record, state: str, problem: str = "") -> None:
        """Returns when the change is committed. The cluster rejects it if the node was fenced again."""
        self.command(VERBS[state], task["node"], f"--fenced={task['fenced']}",
                     *([f"--problem={problem}"] if problem else []))
        task.update(state=state, problem=problem)

    def work(self, task: Record, job: Union[Evacuation, Return], pause: float, then: str) -> None:
        """Ends early if the node was fenced again, or an operator has changed the state."""
        while task in self.evacuations():
            try:
                progress = job.step()
            except Exception as error:  # the SDK and its libraries have no common base class
                progress = Progress(False, [f"OpenStack API: {error}"])
            if progress.finished:
                return self.report(task, then)
            if (problem := summary(progress.problems)) != task["problem"]:
                self.report(task, task["state"], problem)
                for each in progress.problems:
                    syslog.syslog(syslog.LOG_ERR, f"evacuation of {task['node']}: {each}")
            time.sleep(pause)

    def recover(self, task: Record) -> None:
        node = task["node"]
        try:
            if task["state"] == "pending":
                self.report(task, "running")
            if task["state"] == "running":
                self.work(task, Evacuation(self.nova, node, self.parallel, self.rebuild_timeout), NOVA_POLL, "done")
            else:
                self.work(task, Return(self.nova, node), RETURN_POLL, "cleared")
        except ClusterError as error:
            syslog.syslog(syslog.LOG_WARNING, f"evacuation of {node} will be retried: {error}")
            time.sleep(NOVA_POLL)

    def keep_token(self) -> None:
        """Saves the login when a host fails, and shows wrong credentials before that."""
        while True:
            try:
                self.nova.endpoint()
            except Exception as error:
                syslog.syslog(syslog.LOG_WARNING, f"cannot log in to OpenStack: {error}")
            time.sleep(TOKEN_POLL)

    def serve(self) -> None:
        threading.Thread(target=self.keep_token, daemon=True).start()
        threads: dict[str, threading.Thread] = {}
        while True:
            threads = {node: thread for node, thread in threads.items() if thread.is_alive()}
            with contextlib.suppress(ClusterError):  # trouped is restarting
                for task in self.evacuations():
                    if task["node"] not in threads:
                        threads[task["node"]] = threading.Thread(target=self.recover, args=(task,), daemon=True)
                        threads[task["node"]].start()
            time.sleep(CLUSTER_POLL)


def refuse(reason: str) -> NoReturn:
    print(f"ocf-exit-reason:{reason}", file=sys.stderr)
    sys.exit(OCF_ERR_INSTALLED)


def main(pid_file: str, cloud: str, parallel: str, rebuild_timeout: str) -> None:
    if "TROUPE_CONTROL" not in os.environ:
        refuse("this agent needs trouped and its agent commands")
    try:
        worker = Worker(cloud, int(parallel), int(rebuild_timeout))
        worker.evacuations()
    except ImportError:
        refuse("openstacksdk is not installed. Install python3-openstacksdk.")
    except ClusterError as error:
        refuse(str(error))
    except Exception as error:  # only the first line: a YAML error goes on to quote the file
        refuse(f"cannot load cloud {cloud} from {os.environ['OS_CLIENT_CONFIG_FILE']}: " + str(error).split("\n")[0])
    lock = os.open(pid_file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    fcntl.flock(lock, fcntl.LOCK_EX)
    if os.fork():
        return
    os.write(lock, f"{os.getpid()}\n".encode())
    with open(os.devnull, "r+b") as null:
        for stream in range(3):
            os.dup2(null.fileno(), stream)
    syslog.openlog("nova-evacuate")
    worker.serve()


if __name__ == "__main__":
    main(*sys.argv[1:])
