"""Runs the checks of Masakari's real host monitor once for each input line, and prints the hosts it has reported down.

The notifications are collected here instead of being sent to masakari-api. The argument is the name of this node.
"""
import importlib
import sys
from typing import Any


class Notifications:
    def __init__(self) -> None:
        self.stopped: set[str] = set()

    def send_notification(self, _retries: int, _interval: int, event: dict[str, Any]) -> None:
        if event["notification"]["payload"]["event"] == "STOPPED":
            self.stopped.add(event["notification"]["hostname"])


def main() -> None:
    masakari = importlib.import_module("masakarimonitors.hostmonitor.host_handler.handle_host")
    importlib.import_module("masakarimonitors.privsep").monitors_priv.set_client_mode(False)  # already root: no sudo
    masakari.CONF.set_override("disable_ipmi_check", True, group="host")
    by_cib, by_remotes = masakari.HandleHost(), masakari.HandleHost()
    for monitor in (by_cib, by_remotes):
        monitor.my_hostname = sys.argv[1]
        monitor.notifier = Notifications()
    for _ in sys.stdin:
        if by_cib._check_host_status_by_crmadmin() == 0:
            by_cib._check_host_status_by_cibadmin()
            by_remotes._check_host_status_by_crm_mon()
        print(*sorted([*by_cib.notifier.stopped, *by_remotes.notifier.stopped]), flush=True)


if __name__ == "__main__":
    main()
