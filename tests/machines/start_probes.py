"""A resource that somebody has started by hand is not started a second time."""
import pytest

from commands import inside

MOUNT = """[resource.data]
agent = "ocf:heartbeat:Filesystem"
params = { device = "tmpfs", directory = "/run/data", fstype = "tmpfs" }
monitor = { interval = "60s" }
stickiness = 1000

[[location]]
resource = "data"
node = "n1"
score = 100
"""


@pytest.fixture
def c(make_lab):
    cluster = make_lab()
    cluster.form(cluster.config(MOUNT, tolerate="3s"))
    cluster.wait("data is mounted", lambda: cluster.holders() == {"data": ["n1"]})
    return cluster


def mount(node, directory):
    assert inside(node, "sh", "-c", f"mkdir -p {directory} && mount -t tmpfs tmpfs {directory}").status == 0


def mounted(c, directory):
    return [n.name for n in c if inside(n, "mountpoint", "-q", directory).status == 0]


def test_a_mount_made_by_hand_is_adopted_at_the_start(c):
    c["n1"].order("stop", "data", "--settle")
    mount(c["n2"], "/run/data")
    c["n1"].order("start", "data", "--settle")
    assert (mounted(c, "/run/data"), c.holders()) == (["n2"], {"data": ["n2"]})
    assert not c["n1"].findings("ran-twice")


@pytest.mark.slow
def test_new_parameters_name_a_mount_on_another_node(c):
    mount(c["n2"], "/run/other")
    c["n1"].order("set", "resource.data.params.directory=/run/other", "--yes", "--settle")
    assert (mounted(c, "/run/other"), mounted(c, "/run/data")) == (c.holders()["data"], [])


@pytest.mark.slow
def test_the_warning_of_a_double_run_outlasts_the_node(c):
    mount(c["n2"], "/run/data")
    c["n1"].order("cleanup", "data")  # searches now
    c.wait("status warns", lambda: c["n1"].findings("ran-twice"))
    c["n2"].machine.crash()
    c["n2"].machine.boot()
    c.wait("n2 is online", lambda: c["n2"].findings("ran-twice") and c.holders() == {"data": ["n1"]})
    warning, = c["n2"].findings("ran-twice")
    assert (warning["node"], warning["nodes"]) == ("n2", ["n1"])
    c["n1"].order("cleanup", "data")
    c.wait("the warning has ended", lambda: not c["n1"].findings("ran-twice"))
