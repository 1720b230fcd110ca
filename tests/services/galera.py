"""MariaDB with Galera: three primaries, and an address where one of them is."""
from typing import Any

from . import advice
from .mysql import Mysql


class Galera(Mysql):
    page, resource = "galera", "galera"

    def prepare(self, c: Any) -> None:
        options = 'wsrep_provider_options = "'
        self.files[0] = self.files[0].replace(options, f"{options}gcache.size=32M;")
        self.install(c)

    def is_whole(self, nodes: list[Any]) -> bool:
        wanted = {f"wsrep_cluster_size\t{len(nodes)}", "wsrep_local_state\t4", "wsrep_cluster_status\tPrimary"}
        return all(wanted <= set(self.ask(n, "SHOW STATUS LIKE 'wsrep_%'") or []) for n in nodes)

    def go_on_without(self, c: Any, status: advice.Status, newest: Any, behind: Any) -> str | None:
        return advice.follow_positions(status, self.manager.attribute(newest, "galera-last-committed"), newest, behind)
