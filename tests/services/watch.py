"""Whether something is ever true of two machines at once."""
import threading
from typing import Any, Callable


class Watch:
    def __init__(self, c: Any, so: Callable[[Any], bool], pause: float) -> None:
        """`pause`: seconds between two looks."""
        self.c, self.so, self.pause = c, so, pause
        self.twice = False
        self.ends = threading.Event()
        self.thread = threading.Thread(target=self.look, daemon=True)
        self.thread.start()

    def nodes(self) -> list[Any]:
        return [n for n in self.c.up() if self.so(n)]

    def look(self) -> None:
        while not self.ends.wait(self.pause):
            found = self.nodes()
            if len(found) > 1 and self.so(found[0]):  # before and after the other: it has not just moved
                self.twice = True

    def end(self) -> None:
        self.ends.set()
        self.thread.join()
