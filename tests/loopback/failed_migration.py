"""A healthy guest survives a live migration that fails, with real daemons on loopback."""
import pathlib
from typing import Any

import pytest

from restricted_nodes import succeeds

AGENTS = pathlib.Path(__file__).resolve().parents[1] / "resource.d"


class Guest:
    """It runs on n1, and its migrations fail."""

    def __init__(self, c: Any, more: str = "") -> None:
        self.c, self.file = c, c.folder / "vm"
        self.refusal = c.folder / "vm.refuses"
        self.refusal.touch()
        for n in c:
            n.write_config(**{"resource-agents": f'["{AGENTS}"]'})
        c.form()
        path = c.config(tolerate="3s")
        path.write_text(path.read_text() + '[resource.vm]\nagent = "ocf:troupe-test:guest"\n'
                        f'params.file = "{self.file}"\nmigrate = {{}}\nmonitor.interval = "500ms"\n'
                        + more.replace("FOLDER", str(c.folder)))
        succeeds(c["n1"], "apply", path, "--settle")
        assert self.node() == "n1"

    def node(self) -> str:
        return str(self.file.read_text()).strip()

    def calls(self, action: str) -> list[str]:
        lines = pathlib.Path(f"{self.file}.log").read_text().splitlines()
        return [line.split()[-1] for line in lines if line.split()[0] == action]

    def has_settled_on(self, node: str) -> bool:
        holders = self.c["n2"].status()["cluster"]["holders"]
        return [(h["node"], h["phase"]) for h in holders] == [(node, "running")]


@pytest.mark.parametrize("command", [("move", "vm", "n2"), ("switchover", "vm", "--to", "n2")])
def test_the_guest_stays(c: Any, command: tuple[str, ...]) -> None:
    vm = Guest(c)
    c["n1"].troupe(*command)
    c.wait("the target is cleared", lambda: "n2" in vm.calls("stop"))
    c["n1"].troupe("wait")
    assert vm.calls("start") == ["n1"] and "n1" not in vm.calls("stop")
    c.wait("the guest runs on n1 alone", lambda: vm.has_settled_on("n1"))
    assert vm.calls("migrate_to") == ["n1"]
    failure, = c["n1"].status()["cluster"]["failures"]
    assert failure["node"] == "n2" and "live migration from n1 failed" in failure["note"]


def test_a_standby_tries_again_until_the_guest_has_migrated(c: Any) -> None:
    vm = Guest(c)
    c["n2"].troupe("standby", "n1", "--no-settle")
    c.wait("both targets were tried", lambda: {"n2", "n3"} <= set(vm.calls("stop")))
    vm.refusal.unlink()
    c.wait("the guest has arrived", lambda: vm.calls("migrate_from"))
    assert vm.calls("start") == ["n1"]


def test_retries_do_not_keep_a_dependent_down(c: Any) -> None:
    vm = Guest(c, '[resource.app]\nagent = "ocf:troupe-test:guest"\nparams.file = "FOLDER/app"\n'
                  'monitor.interval = "9s"\n[group.both]\nmembers = ["vm", "app"]\n')
    c["n2"].troupe("standby", "n1", "--no-settle")
    c.wait("app has started again", lambda: (c.folder / "app.log").read_text().count("start on") == 2)
    assert vm.calls("migrate_to") == ["n1", "n1"], "each target was tried once"


def test_a_node_that_shuts_down_does_not_wait_for_the_migration(c: Any) -> None:
    vm = Guest(c)
    assert c["n1"].end() == 0
    c.wait("the guest has booted elsewhere", lambda: len(vm.calls("start")) == 2)
    assert vm.calls("migrate_to") == ["n1"]
