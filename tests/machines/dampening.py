"""attrd_updater --delay, with real daemons."""
import subprocess

from lab.cluster import toml


def update(c, node, value, delay):
    subprocess.run([c.bin / "agent-commands/attrd_updater", "-N", node, "-n", "pingd", "-U", value, "-d", delay],
                   env={"TROUPE_CONTROL": str(c[node].control)}, check=True, timeout=60)


def values(c):
    listed = c["n1"].troupe("attributes", "--json").json["attributes"]
    return {a["node"]: a["value"] for a in listed if a["name"] == "pingd"}


def test_a_change_on_all_nodes_moves_nothing(make_lab):
    c = make_lab()
    c.form(c.config(f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, '
                    'run = "/run" }\n[[location]]\nresource = "db"\nwhere = "pingd > 0"\nscore = 100000\n'
                    '[[location]]\nresource = "db"\nnode = "n1"\nscore = 100\n'))
    for node in c.nodes:
        update(c, node, "1000", "0")
    c.wait("db runs on n1", lambda: c.holders() == {"db": ["n1"]} and len(values(c)) == 3)
    starts = c.run_log.starts("db")
    for node in c.nodes:
        update(c, node, "0", "8s")
        assert values(c) == dict.fromkeys(c.nodes, "1000")
    c.wait("the change takes effect", lambda: values(c) == dict.fromkeys(c.nodes, "0"))
    c["n1"].order("wait")
    assert c.run_log.starts("db") == starts


def test_the_value_from_before_a_shutdown_starts_nothing(make_lab):
    """The stop of ocf:pacemaker:ping deletes pingd with a delay, which the shutdown interrupts."""
    c = make_lab()
    c.form(c.config(f'[resource.db]\nagent = "ocf:troupe:service"\nparams = {{ log = {toml(c.run_log.path)}, '
                    'run = "/run" }\n[[location]]\nresource = "db"\nwhere = "not pingd"\nscore = "-infinity"\n'))
    for node in c.nodes:
        update(c, node, "1000", "0")
    c.wait("db runs", lambda: "db" in (c.holders() or {}) and len(values(c)) == 3)
    for node in c.nodes:
        subprocess.run([c.bin / "agent-commands/attrd_updater", "-N", node, "-n", "pingd", "-D", "-d", "1h"],
                       env={"TROUPE_CONTROL": str(c[node].control)}, check=True, timeout=60)
    starts = c.run_log.starts("db")
    c["n1"].order("shutdown", "--all", "--force")
    for node in c:
        node.machine.expect("ended")
    for node in c:
        node.machine.start_daemon()
    c.wait("all nodes are back", lambda: c["n1"].troupe("wait", *c.nodes, "--timeout", "5s").status == 0)
    assert values(c) == {} and c.run_log.starts("db") == starts
