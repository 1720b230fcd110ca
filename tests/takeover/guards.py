"""The parts of a migration that need no installed Pacemaker. A renamed `cat` stands in for its daemon."""
import fcntl
import os
import shutil
import subprocess

from project import BIN, TROUPE


def inside(node):
    return ["nsenter", "-t", str(node.machine.first), "--pid", "--mount", "--net"]


def test_a_running_pacemaker_is_noticed(make_lab):
    c = make_lab()
    n1, n2, config = c["n1"], c["n2"], c.config("")
    c.boot()
    program = shutil.copy("/bin/cat", c.folder / "pacemakerd")
    with subprocess.Popen([*inside(n2), program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as daemon:
        daemon.stdin.write(b"up\n")
        assert daemon.stdout.readline() == b"up\n"
        assert subprocess.run([*inside(n2), TROUPE, "init", config]).returncode == 1
        n1.order("init", config)  # from this computer, for which n2 is a container
        assert [f["node"] for f in c.wait("n1 warns", lambda: n1.findings("pacemaker-running"))] == ["n2"]
    c.wait("the warning ends", lambda: not n1.findings("pacemaker-running"))


def test_a_version_query_is_not_a_running_pacemaker(make_lab):
    """ocf_local_nodename runs this command. A full pipe keeps it from exiting."""
    c = make_lab(names=("n1",))
    c.boot()
    on_n1 = inside(c["n1"])
    reader, writer = os.pipe()
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
    with subprocess.Popen([*on_n1, BIN / "agent-commands/pacemakerd", "-$"], stdout=writer) as query, open(reader):
        os.close(writer)
        c.wait("the query runs", lambda: subprocess.run([*on_n1, "pgrep", "-x", "pacemakerd"]).returncode == 0)
        assert subprocess.run([*on_n1, TROUPE, "init", c.config("", fencing="")]).returncode == 0
        assert query.poll() is None


def test_agents_read_and_override_configured_cluster_attributes(make_lab):
    c = make_lab(names=("n1",))
    c.form(c.config('[cluster.attributes]\ndb_REPL_INFO = "n2"\n', fencing=""))
    command = [*inside(c["n1"]), BIN / "agent-commands/crm_attribute", "-t", "crm_config", "-n", "db_REPL_INFO", "-q"]
    assert subprocess.check_output([*command, "-G"]) == b"n2\n"
    subprocess.run([*command, "-v", "n1"], check=True)
    assert subprocess.check_output([*command, "-G"]) == b"n1\n"
