"""The process behind ocf:troupe:nova-evacuate: worker.py PID_FILE CLOUD PARALLEL REBUILD_TIMEOUT

It follows `troupe evacuation`, with one thread for each affected host."""
import contextlib
import fcntl
import os
import re
import sys
import syslog
import threading
import time
from typing import Dict, List, Union

from host_recovery import Evacuation, Progress, Return
from nova_api import Nova, Record
from startup import connect
from troupe_api import Cluster, ClusterError

CLUSTER_POLL, NOVA_POLL, RETURN_POLL, TOKEN_POLL = 0.25, 1, 3, 60  # seconds
MAX_ERROR = 400  # characters; the cluster stores 1024 bytes


def summary(problems: List[str]) -> str:
    """Without object addresses and request ids, so that a repeated error is recorded once."""
    if not problems:
        return ""
    first = re.sub(r" at 0x[0-9a-f]+| \(Request-ID: .*?\)", "", " ".join(problems[0].split()))[:MAX_ERROR]
    return first + (f" (and {len(problems) - 1} more)" if len(problems) > 1 else "")


class Worker:
    def __init__(self, nova: Nova, cluster: Cluster, parallel: int, rebuild_timeout: int):
        self.nova, self.cluster, self.parallel, self.rebuild_timeout = nova, cluster, parallel, rebuild_timeout

    def work(self, task: Record, job: Union[Evacuation, Return], pause: float, then: str) -> None:
        """Ends early if the node was fenced again, or an operator has changed the state."""
        while task in self.cluster.evacuations():
            try:
                progress = job.step()
            except ClusterError as error:
                progress = Progress(False, [str(error)])
            except Exception as error:  # the SDK and its libraries have no common base class
                progress = Progress(False, [f"OpenStack API: {error}"])
            if progress.finished:
                return self.cluster.report(task, then)
            problem = summary(progress.problems)
            if problem != task["problem"]:
                self.cluster.report(task, task["state"], problem)
                for each in progress.problems:
                    syslog.syslog(syslog.LOG_ERR, f"evacuation of {task['node']}: {each}")
            time.sleep(pause)

    def recover(self, task: Record) -> None:
        node = task["node"]
        try:
            if task["state"] == "pending":
                self.cluster.report(task, "running")
            if task["state"] == "running":
                evacuation = Evacuation(self.nova, self.cluster, task, self.parallel, self.rebuild_timeout)
                self.work(task, evacuation, NOVA_POLL, "done")
            else:
                self.work(task, Return(self.nova, self.cluster, node), RETURN_POLL, "cleared")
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
        threads: Dict[str, threading.Thread] = {}
        while True:
            threads = {node: thread for node, thread in threads.items() if thread.is_alive()}
            with contextlib.suppress(ClusterError):  # trouped is restarting
                for task in self.cluster.evacuations():
                    if task["node"] not in threads:
                        threads[task["node"]] = threading.Thread(target=self.recover, args=(task,), daemon=True)
                        threads[task["node"]].start()
            time.sleep(CLUSTER_POLL)


def main(pid_file: str, cloud: str, parallel: str, rebuild_timeout: str) -> None:
    nova, cluster = connect(cloud)
    worker = Worker(nova, cluster, int(parallel), int(rebuild_timeout))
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
