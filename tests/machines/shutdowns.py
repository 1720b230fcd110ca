"""Machines that are shut down together, as by a UPS."""
import pathlib
import signal

from lab.cluster import toml


def test_the_last_node_stops_its_resources_without_quorum(make_lab):
    c = make_lab()
    params = f'params = {{ log = {toml(c.run_log.path)}, run = "/run" }}\n'
    c.form(c.config(f'[resource.db]\nagent = "ocf:troupe:service"\n{params}'
                    f'[resource.app]\nagent = "ocf:troupe-test:stubborn"\n{params}'
                    '[group.stack]\nmembers = ["db", "app"]\n'
                    '[[location]]\nresource = "stack"\nnode = "n1"\nscore = 100\n', no_quorum="freeze"))
    c.wait("the group runs on n1", lambda: c.holders() == {"db": ["n1"], "app": ["n1"]})
    hold = pathlib.Path(c["n1"].machine.path("/run/hold-stop"))
    hold.touch()
    assert c["n2"].machine.signal_daemon(signal.SIGTERM) == 0
    c["n3"].machine.crash()  # a graceful shutdown would leave the only vote to n1
    c["n1"].machine.tell(str(int(signal.SIGTERM)))
    c.wait("n1 stops its resources itself",
           lambda: "stopping resources on this node" in c["n1"].machine.log.read_text())
    hold.unlink()
    assert c["n1"].machine.expect("ended") == "0"
    assert [name for _, _, name, action in c.run_log.lines() if action == "stop"] == ["app", "db"]
