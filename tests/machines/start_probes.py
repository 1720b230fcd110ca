"""A resource that somebody has started by hand is not started a second time."""
import pytest

# It runs where its file exists.
DATA = """[resource.data]
agent = "ocf:heartbeat:Dummy"
params = { state = "/run/data" }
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
    cluster.form(cluster.config(DATA, tolerate="3s"))
    cluster.wait("data runs", lambda: cluster.holders() == {"data": ["n1"]})
    return cluster


def start_by_hand(node, file):
    node.machine.path(file).touch()


def running(c, file):
    return [n.name for n in c if n.machine.path(file).exists()]


def test_an_instance_that_was_started_by_hand_is_adopted(c):
    c["n1"].order("stop", "data", "--settle")
    start_by_hand(c["n2"], "/run/data")
    c["n1"].order("start", "data", "--settle")
    assert (running(c, "/run/data"), c.holders()) == (["n2"], {"data": ["n2"]})
    assert not c["n1"].findings("ran-twice")


@pytest.mark.slow
def test_new_parameters_name_an_instance_on_another_node(c):
    start_by_hand(c["n2"], "/run/other")
    c["n1"].order("set", "resource.data.params.state=/run/other", "--yes", "--settle")
    assert (running(c, "/run/other"), running(c, "/run/data")) == (c.holders()["data"], [])


@pytest.mark.slow
def test_the_warning_of_a_double_run_outlasts_the_node(c):
    start_by_hand(c["n2"], "/run/data")
    c["n1"].order("cleanup", "data")  # searches now
    c.wait("status warns", lambda: c["n1"].findings("ran-twice"))
    c["n2"].machine.crash()
    c["n2"].machine.boot()
    c.wait("n2 is online", lambda: c["n2"].findings("ran-twice") and c.holders() == {"data": ["n1"]})
    warning, = c["n2"].findings("ran-twice")
    assert (warning["node"], warning["nodes"]) == ("n2", ["n1"])
    c["n1"].order("cleanup", "data")
    c.wait("the warning has ended", lambda: not c["n1"].findings("ran-twice"))
