"""A client that sends one request after the other through HAProxy, and counts those that fail."""
import http.client
import itertools
import threading
import time

from .deployment import KEYSTONE_PORT

PAUSE = 0.02  # seconds between two requests
# Below TCP's first retransmission, so one lost packet is a failure. The kernel answers, so the load does not matter.
CONNECT_TIMEOUT = 0.9
RESPONSE_TIMEOUT = 30


class Client:
    def __init__(self, address: str) -> None:
        self.address = address
        self.answered: list[float] = []  # when each successful request began
        self.failures: list[str] = []
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.work, daemon=True)
        self.thread.start()

    def work(self) -> None:
        while not self.ended.wait(PAUSE):
            began = time.monotonic()
            if error := self.request():
                self.failures.append(f"{self.address}: {error}")
            else:
                self.answered.append(began)

    def request(self) -> str:
        """Returns the error, or an empty text."""
        connection = http.client.HTTPConnection(self.address, KEYSTONE_PORT, timeout=CONNECT_TIMEOUT)
        try:
            connection.connect()
            connection.sock.settimeout(RESPONSE_TIMEOUT)
            connection.request("GET", "/")
            response = connection.getresponse()
            response.read()
            return "" if response.status == 200 else f"status {response.status}"
        except (OSError, http.client.HTTPException) as error:
            return repr(error)
        finally:
            connection.close()

    def is_answered_since(self, moment: float) -> bool:
        return bool(self.answered) and self.answered[-1] > moment

    def longest_gap(self) -> float:
        return max(later - earlier for earlier, later in itertools.pairwise(self.answered))

    def end(self) -> None:
        self.ended.set()
        self.thread.join()
