"""A rolling upgrade from a released daemon. TROUPE_OLD_DAEMON is the path of its trouped."""
import os
import signal

import pytest

from lab.cluster import toml
from project import TROUPED

pytestmark = pytest.mark.manual


@pytest.mark.parametrize("names", [("n1", "n2"), ("n1", "n2", "n3")], ids=len)
def test_mixed_versions_fail_over_and_raise_the_level(make_lab, names):
    c = make_lab(names=names)
    for node in c:
        node.machine.program[0] = os.environ["TROUPE_OLD_DAEMON"]
    db = f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
    c.form(c.config(db, late_margin="1s"))

    def healthy():
        c.settled()
        c.wait("status reports no problem", lambda: all(n.troupe("status").status == 0 for n in c))

    def upgrade(node):
        healthy()
        assert node.machine.signal_daemon(signal.SIGTERM) == 0
        node.machine.crash()
        node.machine.program[0] = TROUPED
        node.machine.boot()

    def fail_over_from(node):
        healthy()
        node.order("move", "db", node.name)
        c.wait(f"db runs on {node.name}", lambda: c.holders() == {"db": [node.name]})
        starts = len(c.run_log.starts("db"))
        node.machine.crash()
        c.wait("db starts again", lambda: c.run_log.starts("db")[starts:])

    old_level = c["n1"].says()["cluster"]["level"]
    upgrade(c["n1"])
    fail_over_from(c["n1"])
    fail_over_from(c["n2"])
    healthy()
    assert c["n1"].troupe("raise-level").status == 1
    for name in names[1:]:
        upgrade(c[name])
    healthy()
    c["n1"].order("raise-level")
    fail_over_from(c["n1"])
    healthy()
    assert all(n.says()["cluster"]["level"] > old_level for n in c)
