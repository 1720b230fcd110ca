"""`troupe-web` for tests: the program, what it answers, and its stream of events."""
import contextlib
import http.client
import json
import signal
import subprocess
import time

from lab.network import free_ports
from real_nodes import DEADLINE


class Web:
    """The program; as a context it ends in order, whoever still looks."""

    def __init__(self, programs, control, *args):
        self.port = free_ports(1)[0]
        self.process = subprocess.Popen([programs / "troupe-web", "--socket", control, "--listen",
                                         f"127.0.0.1:{self.port}", *args], stderr=subprocess.PIPE, text=True)
        assert self.process.stderr.readline() == f"troupe-web: http://127.0.0.1:{self.port}/\n"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGTERM)
        try:
            assert self.process.wait(DEADLINE) == 0
        finally:
            self.process.kill()
            self.process.stderr.close()

    def ask(self, path, method="GET", **headers):
        """The answer, and the connection that it comes by."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE)
        connection.request(method, path, headers={name.replace("_", "-"): value for name, value in headers.items()})
        return connection.getresponse()

    def status(self, path, method="GET", **headers):
        with self.ask(path, method, **headers) as answer:
            return answer.status

    @contextlib.contextmanager
    def live(self, query="", tab=None):
        with self.ask(f"/live?{query}" + (f"&tab={tab}" if tab else "")) as answer:
            assert (answer.status, answer.getheader("Content-Type")) == (200, "text/event-stream")
            yield Stream(answer)


class Stream:
    def __init__(self, answer):
        self.answer = answer

    def await_event(self, name, so):
        """The data of the next event of this name of which it is so."""
        seen = None
        deadline = time.monotonic() + DEADLINE  # signs of life keep the connection's own from ending
        for line in self.answer:
            assert time.monotonic() < deadline, f"not within {DEADLINE}s; the last {name}: {seen}"
            word, _, rest = line.decode().rstrip("\n").partition(": ")
            if word == "event":
                kind = rest
            if word == "data" and kind == name:
                seen = json.loads(rest)
                if so(seen):
                    return seen
        raise AssertionError(f"the stream has ended; the last {name}: {seen}")
