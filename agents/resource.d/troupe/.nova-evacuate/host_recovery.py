"""The steps for one fenced host. Each step reads Nova's state again, so another worker can continue at any point."""
import collections
import time
from typing import Dict, List, NamedTuple, Optional, Tuple

from host_names import FencedHost, HostNames
from instance_state import (Instance, awaits_destination, fault_of, is_deleted, is_migrating, is_rebuilding,
                            open_records, request_failed, request_is_open, task_of, tie_to_host, was_stopped)
from nova_api import HOST, Nova, NovaError, Record
from request_log import Request, RequestLog
from troupe_api import Cluster

FIRST_PAUSE, LONGEST_PAUSE = 5.0, 300.0  # seconds between two requests for one instance
REQUEST_LIFETIME = 120.0  # seconds after which a request that left no trace in Nova counts as lost
RECORD_DELAY = 15.0  # seconds that Nova may need to create the migration record of someone else's evacuation
CLEAN_ROUNDS = 2  # Nova lists no instances, and reports no error, while the database of their cell is down


class Attempts:
    """Of one instance, by this worker."""

    def __init__(self) -> None:
        self.not_before, self.pause = 0.0, FIRST_PAUSE
        self.waiting_since: Optional[float] = None
        self.error = ""

    def waited(self) -> float:
        if self.waiting_since is None:
            self.waiting_since = time.monotonic()
        return time.monotonic() - self.waiting_since

    def back_off(self) -> None:
        self.not_before, self.waiting_since = time.monotonic() + self.pause, None
        self.pause = min(2 * self.pause, LONGEST_PAUSE)


class Progress(NamedTuple):
    finished: bool
    problems: List[str]


class Evacuation:
    """Moves the instances off a host that is known to have been powered off."""

    def __init__(self, nova: Nova, cluster: Cluster, task: Record, parallel: int, rebuild_timeout: int):
        self.nova, self.cluster, self.task = nova, cluster, task
        self.parallel, self.rebuild_timeout = parallel, rebuild_timeout
        self.host = FencedHost(nova)
        self.names: Optional[HostNames] = None
        self.log: Optional[RequestLog] = None
        self.attempts: Dict[str, Attempts] = collections.defaultdict(Attempts)
        self.stops: Dict[str, Attempts] = collections.defaultdict(Attempts)
        self.clean_rounds = 0

    def step(self) -> Progress:
        clean_before, self.clean_rounds = self.clean_rounds, 0
        log = self.log = self.log or RequestLog(self.cluster, self.task["node"])
        hosts, host_problem = self.force_down()
        records = [record for host in hosts for record in self.nova.evacuations_from(host)]
        by_instance: Dict[str, List[Record]] = collections.defaultdict(list)
        for record in records:
            by_instance[record["instance_uuid"]].append(record)
        left = {s["id"]: Instance(s, by_instance[s["id"]], log.entries.get(s["id"]))
                for host in hosts for s in self.nova.servers_on(host) if not is_deleted(s)}
        self.start_rebuilds(log, list(left.values()))
        problems = {name: self.problem_of(instance) for name, instance in left.items()}
        if not host_problem:  # otherwise an instance may be on a host that is not listed
            problems.update({name: self.follow_up(log, name, hosts, by_instance[name])
                             for name in set(log.entries) - set(left)})
        if not left and not log.entries:
            problems.update(self.arrived_in_error(records))
            self.clean_rounds = 0 if host_problem or any(problems.values()) else clean_before + 1
        texts = sorted(f"instance {name}: {problem}" for name, problem in problems.items() if problem)
        return Progress(self.clean_rounds >= CLEAN_ROUNDS, ([host_problem] if host_problem else []) + texts)

    def force_down(self) -> Tuple[List[str], str]:
        names = self.names or HostNames(self.cluster.nodes(), self.task["node"])
        hosts, problem = self.host.force_down(names)
        self.names = None if problem else names  # an operator may set the host's name
        return hosts, problem

    def start_rebuilds(self, log: RequestLog, left: List[Instance]) -> None:
        busy, due = [], []
        for instance in sorted(left, key=lambda each: (was_stopped(each), each.server["id"])):
            attempts = self.attempts[instance.server["id"]]
            if self.may_be_in_progress(instance):
                if attempts.waited() <= self.rebuild_timeout:
                    busy.append(instance)
                continue
            if request_failed(instance):
                attempts.error = fault_of(instance.server)
            if time.monotonic() >= attempts.not_before and not is_migrating(instance.server):
                due.append(instance)
        # Stopped instances also take capacity, so they wait until the running ones have their destinations.
        scheduling = any(not was_stopped(each) and awaits_destination(each) for each in busy)
        free_slots = self.parallel - len(busy)
        for instance in due:
            if free_slots > 0 and not (scheduling and was_stopped(instance)) and self.request(log, instance):
                free_slots -= 1
                scheduling = scheduling or not was_stopped(instance)

    def may_be_in_progress(self, instance: Instance) -> bool:
        attempts = self.attempts[instance.server["id"]]
        if is_rebuilding(instance):
            # A rebuild that the owner began on the fenced host has no migration record, and never ends.
            is_owners = instance.request is None and not open_records(instance.records)
            return not is_owners or attempts.waited() < RECORD_DELAY
        return request_is_open(instance) and attempts.waited() < REQUEST_LIFETIME

    def request(self, log: RequestLog, instance: Instance) -> bool:
        """Returns whether a rebuild may have begun."""
        name = instance.server["id"]
        attempts = self.attempts[name]
        try:
            if not self.is_unchanged(instance):
                return False
        except NovaError as error:  # the other instances continue
            attempts.error = str(error)
            attempts.back_off()
            return False
        request = Request(max((r["id"] for r in instance.records), default=0), instance.server["status"],
                          was_stopped(instance))
        log.put(name, request)
        try:
            self.nova.evacuate(name)
        except NovaError as error:
            attempts.error = str(error)
            tie = tie_to_host(instance.server, error)
            if tie:
                attempts.error += (f" An instance with {tie} can only start on its own host. When the others have "
                                   f"left, run `troupe evacuation abandon {self.task['node']}`")
            if error.is_final():
                log.put(name, request._replace(after=None))
                return False
        except Exception as error:  # the SDK and its libraries have no common base class
            attempts.error = f"Nova did not answer: {error}"
        finally:
            attempts.back_off()
        return True

    def is_unchanged(self, instance: Instance) -> bool:
        """The lists are old by now if Nova is slow, and Nova itself would accept the request in any task state."""
        name, host = instance.server["id"], instance.server[HOST]
        server = self.nova.server(name)
        return (server is not None and server[HOST] == host and server["status"] == instance.server["status"]
                and task_of(server) == task_of(instance.server)
                and all(r in instance.records for r in self.nova.evacuations_from(host, instance_uuid=name))
                and self.task in self.cluster.evacuations())

    def problem_of(self, instance: Instance) -> str:
        attempts = self.attempts[instance.server["id"]]
        if is_rebuilding(instance) and attempts.waited() > self.rebuild_timeout:
            where = "".join(f" on {r['dest_compute']}" for r in open_records(instance.records)[-1:]
                            if r.get("dest_compute"))
            return f"still rebuilding{where} after {self.rebuild_timeout} s"
        if is_migrating(instance.server):
            return "it was migrating, and may run on the destination"
        return attempts.error

    def follow_up(self, log: RequestLog, name: str, hosts: List[str], records: List[Record]) -> str:
        """For a requested instance that is no longer listed. Returns its problem, if it has one."""
        request, attempts = log.entries[name], self.attempts[name]
        server = self.nova.server(name)
        if server is None or is_deleted(server):
            log.remove(name)
            return ""
        arrived = any(r["status"] == "done" for r in records)
        if server[HOST] in hosts or (open_records(records) and not arrived):
            overdue = attempts.waited() > self.rebuild_timeout
            return f"Nova has not completed its migration record after {self.rebuild_timeout} s" if overdue else ""
        # Nova starts every instance that it rebuilds, and stops it again only if its status was SHUTOFF.
        if arrived and request.stopped and request.status != "SHUTOFF" and server["status"] == "ACTIVE":
            return self.stop(server)
        log.remove(name)
        return ""

    def stop(self, server: Record) -> str:
        attempts = self.stops[server["id"]]
        if task_of(server):
            if attempts.waited() > self.rebuild_timeout:
                return f"still not stopped after {self.rebuild_timeout} s"
        elif time.monotonic() >= attempts.not_before:
            attempts.back_off()
            try:
                self.nova.stop(server["id"])
            except NovaError as error:
                attempts.error = f"it cannot be stopped again: {error}"
        return attempts.error

    def arrived_in_error(self, records: List[Record]) -> Dict[str, str]:
        servers = (self.nova.server(r["instance_uuid"]) for r in records if r["status"] == "done")
        return {s["id"]: fault_of(s) for s in servers if s and s["status"] == "ERROR"}


class Return:
    """Clears forced_down after a new heartbeat. Any earlier, Nova could schedule instances on a host that is off."""

    def __init__(self, nova: Nova, cluster: Cluster, node: str):
        self.nova, self.cluster, self.node = nova, cluster, node
        self.names: Optional[HostNames] = None
        self.heartbeats: Dict[str, str] = {}

    def step(self) -> Progress:
        if not self.names:
            RequestLog(self.cluster, self.node).clear()  # an abandoned evacuation leaves entries
        names = self.names or HostNames(self.cluster.nodes(), self.node)
        services = names.candidates(self.nova.services())
        self.names = names if services else None
        if not services:
            return Progress(False, [names.unknown()])
        down = [s for s in services if s["forced_down"]]
        # The record of an earlier name never reports again.
        back = [s for s in down if self.heartbeats.setdefault(s["id"], s["updated_at"]) != s["updated_at"]]
        for service in back:
            self.nova.force_down(service, False)
        return Progress(bool(back) or not down, [])
