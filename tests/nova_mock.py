"""The part of Nova's API that evacuation uses, on loopback. It refuses what Nova 26 refuses."""
import http.server
import json
import threading
import time
import urllib.parse

HOST, TASK = "OS-EXT-SRV-ATTR:host", "OS-EXT-STS:task_state"
PAGE = 2


class NovaMock:
    """One compute host, `host`. A rebuild stays in progress until the test ends it."""

    def __init__(self, folder, host):
        self.host, self.available = host, True
        self.service = {"id": "s1", "host": host, "forced_down": False, "updated_at": "0"}
        self.servers, self.done, self.requests = {}, [], []
        self.first_request_at = None
        mock = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def serve(self):
                url = urllib.parse.urlsplit(self.path)
                body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
                status, answer = mock.answer(self.command, url.path.split("/")[1:],
                                             dict(urllib.parse.parse_qsl(url.query)), body)
                self.send_response(status)
                self.end_headers()
                self.wfile.write(json.dumps(answer if status == 200 else {"error": {"message": answer}}).encode())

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

    def add(self, name, status="ACTIVE", task=None):
        self.servers[name] = {"id": name, "status": status, HOST: self.host, TASK: task}

    def finish(self, name, status="ACTIVE"):
        self.done.append(name)
        self.servers[name].update({"status": status, HOST: "elsewhere", TASK: None})

    def fail(self, name, message):
        self.servers[name].update({"status": "ERROR", TASK: None, "fault": {"message": message}})

    def heartbeat(self):
        self.done.clear()
        self.service["updated_at"] = str(time.time())

    def answer(self, method, path, query, body):
        if not self.available:
            return 503, "No server is available"
        if path == ["os-services"]:
            return 200, {"services": [self.service]}
        if (method, path) == ("PUT", ["os-services", "s1"]):
            if self.done and not body["forced_down"]:
                return 400, "evacuations are not completed"
            self.service.update(body, updated_at=str(time.time()))
            return 200, {}
        if path == ["os-migrations"]:
            return 200, {"migrations": [{"instance_uuid": name} for name in self.done]}
        if path == ["servers", "detail"]:
            page = [s for name, s in sorted(self.servers.items())
                    if s[HOST] == query["host"] and name > query.get("marker", "")][:PAGE]
            return 200, {"servers": page, "servers_links": [{"rel": "next"}] * (len(page) == PAGE)}
        server = self.servers[path[1]]
        if method == "GET":
            return 200, {"server": server}
        if server["status"] not in ("ACTIVE", "SHUTOFF", "ERROR"):
            return 409, f"the instance is {server['status']}"
        if not self.service["forced_down"] or server[HOST] != self.host:
            return 400, "the compute service is still in use"
        server[TASK] = "rebuilding"
        self.first_request_at = self.first_request_at or time.time()
        self.requests.append(server["id"])
        return 200, {}
