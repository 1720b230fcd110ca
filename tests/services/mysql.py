"""What Galera and MariaDB with replicas have in common: the server, its table, and its client."""
import pathlib
import shutil
from typing import Any

from . import machines, writer
from .service import ADDRESS, Service

SMALL = "innodb_buffer_pool_size = 32M\ninnodb_log_file_size = 16M\nskip-name-resolve\nlog_warnings = 1\n"

# The server has no grants yet when it reads this.
FIRST_WORDS = """FLUSH PRIVILEGES;
CREATE DATABASE app;
CREATE TABLE app.written (number BIGINT PRIMARY KEY) ENGINE=InnoDB;
CREATE USER app@'%' IDENTIFIED BY 'app';
GRANT ALL ON app.* TO app@'%';
"""
SOCKET = "/run/mysqld/mysqld.sock"
CLIENT = ["mariadb", "--no-defaults", "--skip-ssl", "--skip-column-names"]


class Mysql(Service):
    program = "mariadbd"
    needs = ["/usr/sbin/mariadbd"]
    folders = {"/var/lib/mysql": "mysql", "/etc/mysql": "root", "/var/log": "root"}

    def make_data(self, folder: pathlib.Path, words: str) -> None:
        # Each server that starts deletes the temporary tables in its tmpdir, also those of other servers.
        options = ["--no-defaults", f"--datadir={folder}", f"--tmpdir={folder}", "--user=mysql",
                   "--innodb-log-file-size=16M"]
        machines.say("mariadb-install-db", *options, "--skip-test-db", "--auth-root-authentication-method=socket")
        machines.say("/usr/sbin/mariadbd", *options, "--bootstrap", text=FIRST_WORDS + words)

    def install(self, c: Any, grants: str = "") -> None:
        first = c.folder / "first"
        self.make_data(first, grants)
        for number, n in enumerate(c, 1):
            machines.say("cp", "-a", f"{first}/.", str(machines.disk(n, "/var/lib/mysql")))
            machines.say("sh", "-ec", self.files[-1].replace(" /var/", f" {machines.disk(n)}/var/"))
            own = self.files[0].replace("server_id = 1", f"server_id = {number}")
            own = own.replace("wsrep_node_address = n1", f"wsrep_node_address = {n.name}")
            machines.disk(n, "/etc/mysql/my.cnf").write_text(own + SMALL)
        shutil.rmtree(first)

    def write(self, number: int) -> bool:
        return machines.answer(*CLIENT, f"--host={ADDRESS}", "--user=app", "--password=app", "--connect-timeout=1",
                               f"--execute=INSERT INTO app.written VALUES ({number})",
                               patience=writer.PATIENCE) is not None

    def ask(self, node: Any, question: str, patience: float = 10.0) -> list[str] | None:
        socket = node.machine.path(SOCKET)
        return machines.answer(*CLIENT, f"--socket={socket}", "--user=root", f"--execute={question}", patience=patience)

    def stored(self, node: Any) -> set[int] | None:
        rows = self.ask(node, "SELECT number FROM app.written")
        return None if rows is None else set(map(int, rows))
