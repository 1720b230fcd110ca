"""As much of STOMP 1.2 as it takes to put a number into a queue, and to take all out: no library is needed for it."""
import contextlib
import socket
from typing import BinaryIO, Iterator

PORT = 61613


class Line:
    def __init__(self, connection: socket.socket, answers: BinaryIO) -> None:
        self.connection, self.answers = connection, answers

    def send(self, command: str, headers: dict[str, str], body: str = "") -> None:
        lines = [command, *(f"{name}:{value}" for name, value in headers.items()), "", body]
        self.connection.sendall("\n".join(lines).encode() + b"\0")

    def expect(self, command: str) -> str:
        """The body of the next frame. Raises OSError if that is another one."""
        frame = bytearray()
        while (byte := self.answers.read(1)) not in (b"", b"\0"):
            frame += byte
        head, _, body = frame.decode().lstrip("\n").partition("\n\n")
        if not byte or head.split("\n")[0] != command:
            raise OSError(f"no {command}, but {head!r} {body!r}")
        return body


@contextlib.contextmanager
def connect(host: str, patience: float) -> Iterator[Line]:
    with socket.create_connection((host, PORT), 1.0) as connection, connection.makefile("rb") as answers:
        connection.settimeout(patience)
        line = Line(connection, answers)
        line.send("CONNECT", {"accept-version": "1.2", "host": "/", "login": "app", "passcode": "CHANGE-ME"})
        line.expect("CONNECTED")
        yield line
        line.send("DISCONNECT", {})
