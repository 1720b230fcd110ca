"""The steps of nova-evacuate in this process, with a model of Nova, a cluster in memory, and a clock that jumps."""
import importlib

from nova_mock import NovaModel
from project import SOURCE

AGENT = SOURCE / "agents/resource.d/troupe/.nova-evacuate"


class MemoryCluster:
    def __init__(self, node):
        self.tasks = [{"node": node, "state": "running", "fenced": 1, "problem": ""}]
        self.configured = {node: {"evacuate": True, "nova_host": None}}
        self.values = {}

    def evacuations(self):
        return self.tasks

    def nodes(self):
        return {name: dict(keys) for name, keys in self.configured.items()}

    def attributes(self):
        return [{"node": node, "name": name, "value": value} for (node, name), value in self.values.items()]

    def set_attribute(self, node, name, value):
        self.values[node, name] = value
        if value is None:
            del self.values[node, name]


class Worker:
    """Set `before_call` to act between two calls to Nova, or to raise an error instead of one."""

    def __init__(self, monkeypatch, node="x1", host="x1", parallel=8):
        monkeypatch.setattr("sys.dont_write_bytecode", True)
        monkeypatch.syspath_prepend(AGENT)
        self.recovery, self.names, self.api = map(importlib.import_module, ("host_recovery", "host_names", "nova_api"))
        for module in (self.recovery, self.names):
            monkeypatch.setattr(module, "time", self)
        self.now, self.node, self.parallel = 1000.0, node, parallel
        self.nova, self.cluster = NovaModel(host), MemoryCluster(node)
        self.client = self.api.Nova.__new__(self.api.Nova)
        self.client.call = self.call
        self.before_call = lambda method, path: None
        self.restart()

    def monotonic(self):
        return self.now

    def call(self, method, path, body=None, **query):
        self.before_call(method, path)
        status, answer = self.nova.answer(method, path.split("/")[1:], query, body)
        if status >= 400:
            raise self.api.NovaError(answer, status)
        return answer

    def restart(self):
        self.job = self.recovery.Evacuation(self.client, self.cluster, self.cluster.tasks[0], self.parallel, 600)

    def begin_return(self):
        self.job = self.recovery.Return(self.client, self.cluster, self.node)

    def run(self, seconds=3):
        """One step a second. Returns the progress of the last."""
        for _ in range(seconds):
            progress = self.job.step()
            self.now += 1
            if progress.finished:
                break
        return progress

    def drill(self):
        names = self.names.HostNames(self.cluster.nodes(), self.node)
        return self.names.check_host(self.client, self.client.services(), names)
