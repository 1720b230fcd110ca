"""Changes of the configuration, and their undoing, on three real daemons on loopback: set, edit, diff, rollback."""
import os
import pathlib
import subprocess

from json_page import assert_documented
from project import TROUPE
from real_nodes import DEADLINE

NOTE = '[resource.note]\nagent = "ocf:heartbeat:Dummy"\ntarget = "stopped"\nmonitor = { interval = "7s" }\n'


def tolerate(node):
    return node.troupe("config", "--json").json["configuration"]["cluster"]["tolerate"]


def test_set_diff_and_rollback(c):
    c.form()
    one, two = c["n1"], c["n2"]
    formed = one.version()
    done = one.troupe("set", "cluster.tolerate", "600ms", "-m", "a slow switch")
    assert done.status == 0 and "tolerate: 500ms -> 600ms" in done.out and "applied: version" in done.out, done
    first = c.wait("n2 has it", lambda: two.version() != formed and two.version())
    assert tolerate(two) == "600ms"
    same = two.troupe("set", "cluster.tolerate", "600ms")
    assert (same.status, same.out) == (0, f"nothing changed: the configuration is identical to version {first}\n")

    shown = two.troupe("diff")
    assert shown.status == 1
    assert shown.out.splitlines()[0] == f"from version {formed} to version {first}"
    versions = two.troupe("history", "--versions", "--json").json["versions"]
    assert [(v["version"], v["in_force"], v["message"]) for v in versions] == [
        (first, True, "a slow switch"), (formed, False, None)]
    assert_documented("history --versions", two.troupe("history", "--versions", "--json").json)
    assert_documented("versions", versions[0])
    assert_documented("versions.changes", versions[0]["changes"][0])
    assert_documented("history", two.troupe("history", "--json").json[-1])
    assert versions[0]["user"].startswith(c.folder.owner()), versions
    assert versions[1]["at"] and versions[1]["at"] <= versions[0]["at"], versions
    assert "version 0, from `troupe init`, 2" in two.troupe("history", "--versions").out
    assert "a slow switch" in two.troupe("history").out
    assert f"`troupe rollback {formed}`" in two.troupe("config", "--version", formed).out

    path = c.config(tolerate="700ms")
    assert two.troupe("apply", path, "-m", "slower still").status == 0
    second = c.wait("n1 has it", lambda: one.version() != first and one.version())
    back = one.troupe("rollback")
    assert back.status == 0
    c.wait("n2 is back", lambda: tolerate(two) == "600ms")
    assert two.troupe("diff", first, two.version()).status == 0
    assert two.troupe("rollback", formed, "--json").json["applied"] is True
    assert tolerate(two) == "500ms"
    newest = two.troupe("history", "--versions", "--json").json["versions"][0]
    assert (newest["message"], len(newest["changes"])) == (f"rollback to version {formed}", 1)
    assert second in [v["version"] for v in two.troupe("history", "--versions", "--json").json["versions"]]


def test_a_new_interval_is_told(c):
    c.form()
    path = c.config()
    path.write_text(path.read_text() + NOTE)
    assert c["n1"].troupe("apply", path).status == 0
    assert c["n1"].troupe("set", "resource.note.monitor.interval", "5s").status == 0
    newest = c["n1"].troupe("history", "--versions", "--json").json["versions"][0]
    assert newest["changes"][0]["details"] == ["monitor.interval: 7s -> 5s"]


def test_what_cannot_be_set_or_brought_back(c):
    c.form()
    node = c["n1"]
    version = node.version()
    for args, why in ((["set", "cluster.tolerate", "soon"], "cluster.tolerate"),
                      (["set", "cluster.tolerat", "3s"], "did you mean 'tolerate'"),
                      (["set", "resource.db.target", "stopped"], "there is no resource"),
                      (["rollback"], "no earlier configuration is stored"),
                      (["rollback", "77"], "version 77 is not stored"),
                      (["config", "--version", "77"], "version 77 is not stored"),
                      (["diff", "/nonexistent"], "/nonexistent")):
        done = node.troupe(*args)
        assert (args, done.status) == (args, 1)
        assert why in done.err, (args, done)
    assert node.troupe("set", "cluster.tolerate").status == 2
    assert node.version() == version


def edit(c, node, script):
    """With an editor that is a line of shell; $1 is the file."""
    program = c.folder / "editor"
    program.write_text(f"#!/bin/sh\n{script}\n")
    program.chmod(0o755)
    environment = {**os.environ, "EDITOR": str(program), "VISUAL": "", "XDG_RUNTIME_DIR": str(c.folder)}
    return subprocess.run([TROUPE, "edit", "--no-agents", "--socket", str(node.control)], capture_output=True,
                          text=True, timeout=DEADLINE, stdin=subprocess.DEVNULL, env=environment)


def test_edit(c):
    c.form()
    node = c["n2"]
    done = edit(c, node, f"stat -c %a \"$1\" > {c.folder}/mode\ncat >> \"$1\" <<'end'\n{NOTE}end")
    assert done.returncode == 0
    assert "+ resource note" in done.stdout, done
    assert (c.folder / "mode").read_text() == "600\n"
    assert "note" in node.troupe("config").out
    assert list(c.folder.glob("troupe-*")) == []
    assert edit(c, node, "true").stderr == "troupe: nothing was changed\n"  # and nothing was checked
    assert edit(c, node, "exit 3").returncode == 1
    bad = edit(c, node, "echo '[resource.x]' >> \"$1\"")  # which has no agent
    assert bad.returncode == 1
    kept = pathlib.Path(bad.stderr.splitlines()[-1].split(" saved in ")[1])
    assert "[resource.x]" in kept.read_text(), bad
