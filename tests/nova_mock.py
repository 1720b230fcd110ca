"""The part of Nova's API that evacuation uses, on loopback. It follows Nova 26 at microversion 2.53.

The test takes the part of the conductor and the destination, so each step of a rebuild lasts until the test ends it."""
import copy
import http.server
import itertools
import json
import threading
import time
import urllib.parse

HOST, TASK, POWER = "OS-EXT-SRV-ATTR:host", "OS-EXT-STS:task_state", "OS-EXT-STS:power_state"
NO_STATE, RUNNING, SHUT_DOWN = 0, 1, 4
PAGE = 2


class NovaModel:
    """`host` is the compute host that will fail."""

    def __init__(self, host):
        self.host, self.available = host, True
        self.clock = itertools.count(1)
        self.services, self.servers, self.migrations = [], {}, []
        self.requests, self.first_request_at = [], None  # accepted evacuations
        self.guests = {}  # the destinations on which each instance runs
        self.stop_again = set()  # ids of migrations
        self.refusals = {}  # the status and message with which Nova always refuses to evacuate an instance
        self.service = self.add_service(host)

    def touch(self, service):
        service["updated_at"] = f"2026-01-01T00:00:00.{next(self.clock):06}"

    def add_service(self, host, **more):
        service = {"id": f"s{next(self.clock)}", "host": host, "state": "up", "forced_down": False}
        self.touch(service)
        self.services.append(service)
        service.update(more)
        return service

    def add(self, name, status="ACTIVE", task=None, host=None, power=None, extra_specs=None):
        power = (SHUT_DOWN if status == "SHUTOFF" else RUNNING) if power is None else power
        self.servers[name] = {"id": name, "status": status, HOST: host or self.host, TASK: task, POWER: power,
                              "flavor": {"extra_specs": extra_specs or {}}}
        self.guests[name] = []

    def migration(self, name):
        return [m for m in self.migrations if m["instance_uuid"] == name][-1]

    def claim(self, name):
        """compute/manager.py: the destination accepts the instance, and finds no guest for it."""
        self.migration(name).update(status="pre-migrating", dest_compute=f"y{self.migration(name)['id']}")
        self.servers[name][POWER] = NO_STATE

    def spawn(self, name):
        """The guest runs and the task state is cleared, but the instance still has its old host."""
        self.claim(name)
        self.guests[name].append(self.migration(name)["dest_compute"])
        self.servers[name].update({"status": "ACTIVE", TASK: None, POWER: RUNNING})
        if self.migration(name)["id"] in self.stop_again:
            self.power_off(name)

    def record_host(self, name):
        """compute/resource_tracker.py, finish_evacuation"""
        self.servers[name][HOST] = self.migration(name)["dest_compute"]
        self.migration(name)["status"] = "done"

    def finish(self, name, status=None):
        self.spawn(name)
        self.servers[name].update({"status": status} if status else {})
        self.record_host(name)

    def fail(self, name, message, details=""):
        """In the conductor, or on the destination after claim()."""
        self.migration(name)["status"] = "error" if self.migration(name)["status"] == "accepted" else "failed"
        self.servers[name].update({"status": "ERROR", TASK: None, "fault": {"message": message, "details": details}})

    def power_off(self, name):
        self.guests[name].clear()
        self.servers[name].update({"status": "SHUTOFF", TASK: None, POWER: SHUT_DOWN})

    def heartbeat(self):
        """The failed host's nova-compute has started again."""
        for each in self.migrations:
            if each["status"] in ("accepted", "pre-migrating", "done"):
                each["status"] = "completed"
        self.touch(self.service)

    def shown(self, server):
        view = {key: value for key, value in server.items() if key != "fault"}
        if (server[TASK] or "").startswith("rebuild"):
            return {**view, "status": "REBUILD"}
        return server if server["status"] == "ERROR" else view

    def answer(self, method, path, query, body):
        return copy.deepcopy(self.route(method, path, query, body))

    def route(self, method, path, query, body):
        if not self.available:
            return 503, "No server is available"
        if path == ["os-services"]:
            return 200, {"services": self.services}
        if path[0] == "os-services":
            return self.force(next(s for s in self.services if s["id"] == path[1]), body["forced_down"])
        if path == ["os-migrations"]:
            return 200, {"migrations": [m for m in reversed(self.migrations) if query.items() <= m.items()]}
        if path == ["servers", "detail"]:
            page = [self.shown(s) for name, s in sorted(self.servers.items())
                    if s[HOST] == query["host"] and name > query.get("marker", "")][:PAGE]
            return 200, {"servers": page, "servers_links": [{"rel": "next"}] * (len(page) == PAGE)}
        if path[1] not in self.servers:
            return 404, "no such instance"
        server = self.servers[path[1]]
        if method == "GET":
            return 200, {"server": self.shown(server)}
        return self.stop(server) if "os-stop" in body else self.evacuate(server)

    def force(self, service, down):
        if not down and any((m["source_compute"], m["status"]) == (service["host"], "done") for m in self.migrations):
            return 400, "evacuations are not completed"
        service.update(forced_down=down, state="down" if down else "up")
        self.touch(service)
        return 200, {}

    def stop(self, server):
        if server["status"] not in ("ACTIVE", "ERROR") or server[TASK]:
            return 409, "the instance cannot be stopped now"
        server[TASK] = "powering-off"
        return 202, {}

    def evacuate(self, server):
        """compute/api.py: the task state is not checked."""
        if server["id"] in self.refusals:
            return self.refusals[server["id"]]
        if "hw:tpm_version" in server["flavor"]["extra_specs"]:
            return 400, "not supported for this instance."
        if server["status"] not in ("ACTIVE", "SHUTOFF", "ERROR"):
            return 409, f"the instance is {server['status']}"
        if not any((s["host"], s["state"]) == (server[HOST], "down") for s in self.services):
            return 400, "the compute service is still in use"
        server[TASK] = "rebuilding"
        self.migrations.append({"id": next(self.clock), "instance_uuid": server["id"], "status": "accepted",
                                "migration_type": "evacuation", "source_compute": server[HOST], "dest_compute": None})
        if server["status"] == "SHUTOFF":
            self.stop_again.add(self.migrations[-1]["id"])
        self.first_request_at = self.first_request_at or time.time()
        self.requests.append(server["id"])
        return 200, {}


class NovaMock(NovaModel):
    """Serves the model over HTTP. `clouds` is a clouds.yaml with the cloud `mock`."""

    def __init__(self, folder, host):
        super().__init__(host)
        mock = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def serve(self):
                url = urllib.parse.urlsplit(self.path)
                body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
                status, answer = mock.answer(self.command, url.path.split("/")[1:],
                                             dict(urllib.parse.parse_qsl(url.query)), body)
                self.send_response(status)
                self.end_headers()
                self.wfile.write(json.dumps(answer if status < 400 else {"error": {"message": answer}}).encode())

            do_GET = do_PUT = do_POST = serve

            def log_message(self, *_):
                pass

        self.http = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.http.serve_forever, daemon=True).start()
        self.clouds = folder / "clouds.yaml"
        self.clouds.write_text(json.dumps({"clouds": {"mock": {
            "auth_type": "none", "compute_endpoint_override": f"http://127.0.0.1:{self.http.server_port}"}}}))

    def close(self):
        self.http.shutdown()
        self.http.server_close()
