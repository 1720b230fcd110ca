"""The record of a failure across a cold start and the removal of its resource."""
import time

from lab.cluster import toml

DOWNTIME = 3  # seconds; the cluster ignores a clock offset below one second


def test_failure_keeps_its_date_and_is_removed_with_its_resource(make_lab):
    c = make_lab()
    file = c.folder / "vm"
    c.form(c.config(f'[resource.vm]\nagent = "ocf:troupe-test:guest"\nparams = {{ file = {toml(file)} }}\n'
                    'monitor = { interval = "1s" }\n'))

    def failures():
        return c["n1"].says()["cluster"]["failures"]

    c.wait("vm runs", c.holders)
    file.unlink()
    before = c.wait("the monitor fails", failures)
    c.wait("vm runs again", c.holders)

    for node in c:
        node.machine.crash()
    file.unlink()
    time.sleep(DOWNTIME)
    c.boot()
    c.settled()
    c.wait("vm runs after the cold start", lambda: file.exists() and c.holders())
    assert failures() == before

    c["n1"].order("apply", c.config(""), "--yes")
    c.wait("the failure is removed", lambda: failures() == [])
