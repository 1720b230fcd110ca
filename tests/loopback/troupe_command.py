"""The `troupe` command as a user runs it: exit statuses, what is on which stream, files left behind."""
import json
import os
import pathlib
import re
import stat
import subprocess

import pytest

from project import SOURCE, TROUPE

EXAMPLES = SOURCE / "conf/examples"
KEY = re.compile(r"troupe-ed25519:[A-Za-z0-9+/]{43}=\n")


def run(*args, text=None):
    done = subprocess.run([TROUPE, *map(str, args)], input=text, capture_output=True, text=True, timeout=60)
    return done.returncode, done.stdout, done.stderr


def test_usage(folder):
    for args in ([], ["chekc"], ["check"], ["check", "a", "b"], ["check", "--jsn", "a"], ["keygen"],
                 ["check", "--as", "both", "a"], ["fence", "n1", "--confirmed-off"], ["fence", "n1", "--reason", "x"],
                 ["fence", "n1", "--confirmed-off", "--reason", ""], ["move", "db", "n1", "--expires", "soon"],
                 ["unmove", "db", "--expires", "1h"], ["simulate"], ["simulate", "--cib", "a", "--status", "b"]):
        status, out, err = run(*args)
        assert (status, out) == (2, "")
        assert err, args
    assert run("chekc")[2] == "troupe: unknown command 'chekc'; did you mean 'check'?\n"
    for args, why in (["stats"], "unknown command 'stats'; did you mean 'status'?"), (["standby"], "NODE is required"):
        status, out, err = run(*args, "--json")
        assert (status, json.loads(out)) == (2, {"error": why, "kind": "usage", "subjects": {}})
        assert why in err, err


def test_what_is_no_cib_or_no_time(folder):
    cib = folder / "cib.xml"
    cib.write_text("""<cib have-quorum="1"><configuration><nodes><node id="1" uname="n1"/></nodes>
      <resources><primitive id="a" class="ocf" type="D"/><primitive id="b" class="ocf" type="D"/></resources>
      <constraints><rsc_order id="o1" first="a" then="b"/><rsc_order id="o2" first="b" then="a"/></constraints>
      </configuration><status/></cib>""")
    loop = "o1, o2: ordering loop in which a, b wait for each other: the plan ignores this ordering"
    for time in ("", "tomorrow", "9999999999", "2026-13-01"):
        for command in (["simulate", "--cib", cib], ["import-cib", cib]):
            status, out, err = run(*command, "--now", time)
            assert (status, out) == (2, "")
            assert f'--now: "{time}" is not a valid date; example: 2026-11-24T12:00:00Z\n' in err, err
    assert run("simulate", "--cib", folder) == (1, "", f"troupe simulate: {folder} is a directory, not a CIB file\n")
    assert run("import-cib", folder) == (1, "", f"troupe import-cib: {folder} is a directory, not a CIB file\n")
    status, out, err = run("simulate", "--cib", cib, "--now", "2026-11-24T12:00:00Z", "--json")
    assert (status, err, json.loads(out)["warnings"]) == (0, f"warning: {loop}\n", [loop])
    status, out, err = run("simulate", "--cib", cib, "--why", "a", "--why", "b", "--json")
    assert (status, [answer["resource"] for answer in json.loads(out)]) == (0, ["a", "b"])
    assert run("simulate", "--cib", cib, "--why", "ab")[::2] == (
        1, f"warning: {loop}\ntroupe simulate: there is no resource ab; did you mean 'a'?\n")
    status, out, _ = run("import-cib", cib, "--now", "2026-11-24T12:00:00Z")
    assert status == 0 and "o1, o2: ordering loop" in out, out


def test_an_answer_that_cannot_be_written_is_a_failure(folder):
    with open("/dev/full", "w") as full:
        done = subprocess.run([TROUPE, "timers", "--tolerate", "2s"], stdout=full, stderr=subprocess.PIPE, text=True, timeout=60)
    assert done.returncode == 1 and "could not be written" in done.stderr, done
    status, _, err = run("standby", "n1", "--reason", "two\nlines")
    assert status == 2 and "one line of plain UTF-8" in err, err


def test_socket_from_the_environment(folder):
    done = subprocess.run([TROUPE, "status", "--json"], env={"TROUPE_SOCKET": "/nonexistent/s"}, capture_output=True,
                          text=True, timeout=60)
    assert done.returncode == 3 and "/nonexistent/s" in json.loads(done.stdout)["error"], done


def test_help(folder):
    status, out, _ = run("help", "--all")
    assert status == 0
    for command in ("check", "keygen"):
        assert re.search(rf"^  {command} ", out, re.M), out
        status, out_of_command, _ = run(command, "--help")
        assert status == 0
        assert f"Examples:\n  troupe {command} " in out_of_command, out_of_command
        assert "--json" in out_of_command
    assert re.fullmatch(r"troupe \d+\.\d+\.\d+ \(build [^ ]+(, modified)?\)\n", run("--version")[1])


def test_check_good(folder):
    for example in sorted(EXAMPLES.iterdir()):
        status, out, err = run("check", "--no-agents", example)
        assert (status, err) == (0, "")
        kind = "node" if example.name == "node.toml" else "cluster"
        assert out == f"{example}: {kind} file, 0 errors, 0 warnings\n"


@pytest.mark.slow
def test_check_with_the_agents_of_this_machine(folder):
    for example in EXAMPLES.iterdir():  # if it has them; else they are named
        assert run("check", example)[0] == 0
    agents = EXAMPLES.parent.parent / "agents"
    slow = folder / "slow" / "t" / "hangs"
    slow.parent.mkdir(parents=True)
    slow.write_text("#!/bin/sh\necho '<resource-agent>'\nsleep 1000 &\nsleep 1000\n")
    slow.chmod(0o755)
    path = folder / "cluster.toml"
    path.write_text((EXAMPLES / "cluster.toml").read_text() + """
[resource.d]
agent = "ocf:troupe:nameplate"
params = { fil = "x" }
[resource.p]
agent = "ocf:troupe:nameplate"
params = { file = "/x" }
promotable = {}
[resource.none]
agent = "ocf:nobody:nothing"
[resource.slow]
agent = "ocf:t:hangs"
[fence.f]
agent = "fence_pid"
targets = ["n1"]
params = { foldr = "/x" }
""")
    where = ["--resource-agents", agents / "resource.d", "--resource-agents", folder / "slow",
             "--fence-agents", agents / "fence"]
    status, out, err = run("check", path, *where)
    assert (status, err) == (1, "")
    assert ": error: resource.d.params.fil: not a parameter of ocf:troupe:nameplate; did you mean 'file'?" in out, out
    assert ": error: resource.p.promotable: ocf:troupe:nameplate does not support promote and demote; " in out, out
    assert ": error: fence.f.params.foldr: not a parameter of fence_pid; did you mean 'folder'?" in out, out
    assert "\n  ocf:nobody:nothing: " in out, out
    assert "\n  ocf:t:hangs: cannot read its metadata: timed out\n" in out, out
    assert json.loads(run("check", path, "--json", *where)[1])["agents"]["compared"] == [
        "ocf:troupe:nameplate", "fence_pid"]
    assert run("check", path, "--no-agents")[0] == 0
    path.write_text(path.read_text() + "[resource.e]\nagnet = 1\n")  # one run names the faults of both kinds
    status, out, _ = run("check", path, *where)
    assert "error: resource.e.agnet" in out and "error: resource.d.params.fil" in out, out


def test_check_bad(folder):
    bad = folder / "node.toml"
    bad.write_text('name = "n1"\nlisten = ["10.0.1"]\ndta = 1\n')
    status, out, err = run("check", bad)
    assert (status, err) == (1, "")
    lines = out.splitlines()
    assert len(lines) == 4
    assert lines[1].startswith(f"{bad}:2:11: error: listen[0]: invalid address; "), lines[1]
    assert lines[2] == f"{bad}:3:1: error: dta: unknown key; did you mean 'data'?"
    assert lines[3] == f"{bad}: node file, 2 errors, 1 warning"


def test_check_names_what_is_not_on_this_machine(folder):
    path = folder / "node.toml"
    run("keygen", folder / "key")
    rest = (f'identity = "{folder}/key"\nmachine-id = "{folder}/key"\ndata = "{folder}/disk/troupe"\n'
            f'resource-agents = ["{folder}", "{folder}/agents"]\n')
    path.write_text('name = "n1"\nlisten = ["127.0.0.1:1"]\n' + rest)
    status, out, _ = run("check", path)
    missing = [line.split("; ")[0] for line in out.splitlines() if "does not exist on this machine" in line]
    assert (status, missing) == (0, [f"{path}:5:1: warning: data: {folder}/disk does not exist on this machine",
                                     f"{path}:6:1: warning: resource-agents: {folder}/agents does not exist on this machine"])
    path.write_text('name = "n1"\nlisten = ["192.0.2.1:1"]\n' + rest)  # of another machine
    assert "does not exist on this machine" not in run("check", path)[1]


def test_check_warnings_are_good(folder):
    lone = folder / "lone.toml"
    lone.write_text('name = "n1"\nlisten = ["10.0.0.1:1"]\n')
    assert run("check", lone)[0] == 0


def test_check_json(folder):
    bad = folder / "cluster.toml"
    bad.write_text('[cluster]\nnmae = "c"\n')
    status, out, err = run("check", "--json", bad)
    assert (status, err) == (1, "")
    answer = json.loads(out)
    assert {k: v for k, v in answer.items() if k not in ("diagnostics", "agents")} == {
        "file": str(bad), "kind": "cluster", "good": False, "errors": 3, "warnings": 1, "notes": []}
    assert {"severity": "error", "line": 2, "column": 1, "key": "cluster.nmae", "what": "unknown key",
            "fix": "did you mean 'name'?"} in answer["diagnostics"], answer


def test_what_cannot_be_used_is_told_as_json_too(folder):
    bad = folder / "cluster.toml"
    bad.write_text('[cluster]\nnmae = "c"\n')
    for command in ("apply", "plan", "init"):
        status, out, err = run(command, "--json", "--no-agents", bad)
        answer = json.loads(out)
        assert (status, answer["error"]) == (1, f"{bad} cannot be used; nothing was done")
        assert {"severity": "error", "line": 2, "column": 1, "key": "cluster.nmae", "what": "unknown key",
                "fix": "did you mean 'name'?"} in answer["diagnostics"], answer
        assert f"{bad}:2:1: error: cluster.nmae: unknown key" in err, err
    status, out, err = run("apply", "--json", folder / "none")
    assert (status, [d["what"] for d in json.loads(out)["diagnostics"]]) == (
        1, [f"{folder}/none: cannot be opened: No such file or directory"])
    assert err.splitlines()[0] == f"troupe: {folder}/none: cannot be opened: No such file or directory"


def test_a_misspelt_agent(folder):
    mine = folder / "agents" / "mine"
    mine.mkdir(parents=True)
    (mine / "apache").write_text("#!/bin/sh\n")
    (mine / "apache").chmod(0o755)
    (folder / "fence_ipmilan").write_text("#!/bin/sh\n")
    (folder / "fence_ipmilan").chmod(0o755)
    path = folder / "cluster.toml"
    path.write_text(f'[cluster]\nname = "c"\n[node.n1]\nkey = "{run("keygen", folder / "k")[1].strip()}"\n'
                    'addresses = ["10.0.0.1:1"]\n[resource.web]\nagent = "ocf:mine:apche"\nmonitor = { interval = "10s" }\n'
                    '[resource.far]\nagent = "ocf:mine:galera"\nmonitor = { interval = "10s" }\n'
                    '[fence.ipmi]\nagent = "fence_ipmiln"\ntargets = ["n1"]\n')
    status, out, _ = run("check", "--json", "--resource-agents", folder / "agents", "--fence-agents", folder, path)
    found = {d["key"]: (d["severity"], d["what"], d["fix"]) for d in json.loads(out)["diagnostics"]}
    fix = "did you mean '{}'? Ignore this if it is installed on the nodes that will run it"
    assert found.get("resource.web.agent") == ("warning", "ocf:mine:apche is not installed on this machine", fix.format("apache"))
    assert found.get("fence.ipmi.agent") == (
        "warning", "fence_ipmiln is not installed on this machine", fix.format("fence_ipmilan"))
    assert "resource.far.agent" not in found, found


def test_an_agent_that_is_not_executable(folder):
    (folder / "mine").mkdir()
    closed = {"resource.web.agent": ("ocf:mine:nox", folder / "mine" / "nox"),
              "fence.ipmi.agent": ("fence_nox", folder / "fence_nox")}
    for _, path in closed.values():
        path.write_text("#!/bin/sh\n")
        path.chmod(0o644)
    config = folder / "cluster.toml"
    config.write_text(f'[cluster]\nname = "c"\n[node.n1]\nkey = "{run("keygen", folder / "k")[1].strip()}"\n'
                      'addresses = ["10.0.0.1:1"]\n[resource.web]\nagent = "ocf:mine:nox"\nmonitor = { interval = "10s" }\n'
                      '[fence.ipmi]\nagent = "fence_nox"\ntargets = ["n1"]\n')
    status, out, _ = run("check", "--json", "--resource-agents", folder, "--fence-agents", folder, config)
    assert status == 0
    answer = json.loads(out)
    found = {d["key"]: (d["severity"], d["what"], d["fix"]) for d in answer["diagnostics"]}
    for key, (name, path) in closed.items():
        assert found.get(key) == ("warning", f"{name} is not executable on this machine", f"chmod +x {path}")
        assert any(why.startswith(name) and f"{path}, which is not executable" in why
                   for why in answer["agents"]["not_compared"]), answer


def test_a_file_that_is_too_large_as_a_whole(folder):
    path = folder / "cluster.toml"
    long = "\n".join(f'p{i} = "{os.urandom(24000).hex()}"' for i in range(140))  # each is within its limit
    path.write_text((EXAMPLES / "cluster.toml").read_text() +
                    f'[resource.long]\nagent = "ocf:nobody:nothing"\nmonitor = {{ interval = "10s" }}\n[resource.long.params]\n{long}\n')
    status, out, _ = run("check", "--no-agents", path)
    assert status == 1
    assert "error: the configuration is too large: the command takes " in out, out[-500:]


def fence_agent(folder, name, parameters, actions):
    """One that does nothing but say what it takes."""
    (folder / name).write_text(f"""#!/bin/sh
cat <<'X'
<resource-agent name="{name}"><parameters>{parameters}</parameters><actions>{actions}</actions></resource-agent>
X
""")
    (folder / name).chmod(0o755)


SWITCHES = "".join(f'<action name="{a}"/>' for a in ("on", "off", "reboot", "status", "monitor"))


def device_faults(folder, device):
    """[(severity, key, what)] of one fence device, as `check` has them."""
    config = folder / "cluster.toml"
    if not config.exists():
        config.write_text('[cluster]\nname = "c"\n' + "".join(
            f'[node.n{i}]\nkey = "{run("keygen", folder / f"k{i}")[1].strip()}"\naddresses = ["10.0.0.{i}:1"]\n'
            for i in (1, 2, 3)))
    config.write_text(config.read_text().split("[fence.f]\n")[0] + "[fence.f]\n" + device)
    status, out, _ = run("check", "--json", "--fence-agents", folder, config)
    found = [(d["severity"], d["key"], d["what"]) for d in json.loads(out)["diagnostics"] if d["key"].startswith("fence")]
    assert status == (1 if any(severity == "error" for severity, _, _ in found) else 0)
    return found


def test_what_switches_no_power_is_no_fence_device(folder):
    fence_agent(folder, "fence_disks", "", '<action name="on" automatic="1"/><action name="off"/><action name="status"/>')
    fence_agent(folder, "fence_ping", "", '<action name="off"/><action name="monitor"/>')
    fence_agent(folder, "fence_sbd", "", SWITCHES)
    cases = {"fence_disks": "only cuts off storage or network access, so the node keeps running",
             "fence_ping": "cannot report whether a node is off", "fence_kdump": "cannot report whether a node is off",
             "fence_sbd": "asks a node to reset itself and does not verify the reset"}
    for agent, why in cases.items():  # fence_kdump is known by its name: it is not here
        assert device_faults(folder, f'agent = "{agent}"\ntargets = ["n1", "n2", "n3"]\n') == [
            ("error", "fence.f.agent", f"{agent} {why}: this device cannot confirm that a node is off and is not used")]


def test_old_names_of_a_fence_agent_s_parameters(folder):
    fence_agent(folder, "fence_mine",
                '<parameter name="ip" required="1" obsoletes="ipaddr"/><parameter name="ipaddr" deprecated="1"/>'
                '<parameter name="username" required="1" obsoletes="login"/>'
                '<parameter name="plug" required="1" obsoletes="port"/><parameter name="port" deprecated="1"/>', SWITCHES)
    device = 'agent = "fence_mine"\ntargets = ["n1", "n2", "n3"]\nparams = { ipaddr = "h", login = "x" }\n'
    assert device_faults(folder, device) == [("warning", f"fence.f.params.{old}", "fence_mine has deprecated this parameter")
                                             for old in ("ipaddr", "login")]
    one_for_all = device.replace('"x"', '"x", port = "server-17"')
    assert [fault for fault in device_faults(folder, one_for_all) if fault[0] == "error"] == [
        ("error", "fence.f.params.port", "this parameter names one machine, but the device has 3 targets")]
    assert [fault for fault in device_faults(folder, one_for_all.replace('"n1", "n2", ', "")) if fault[0] == "error"] == [
        ]


def test_one_board_cannot_switch_several_nodes(folder):
    fence_agent(folder, "fence_board", '<parameter name="ip"/><parameter name="plug"/><parameter name="port_as_ip"/>',
                SWITCHES)
    device = 'agent = "fence_board"\ntargets = ["n1", "n2", "n3"]\n'
    assert device_faults(folder, device + 'params = { ip = "h" }\n') == [
        ("error", "fence.f.targets",
         "fence_board controls only the machine at its address, but this device has 3 targets")]
    assert device_faults(folder, device + 'params = { port_as_ip = "1" }\nplugs = { n1 = "a", n2 = "b", n3 = "c" }\n') == [
        ]


def test_a_plug_that_two_nodes_share(folder):
    fence_agent(folder, "fence_strip", '<parameter name="plug"/>', SWITCHES)
    device = 'agent = "fence_strip"\ntargets = ["n1", "n2", "n3"]\nplugs = { n1 = "1,2", n2 = "3, 4", n3 = "4 ,5" }\n'
    assert device_faults(folder, device) == [
        ("error", "fence.f.plugs.n3",
         "nodes 'n2' and 'n3' both use plug 4 of fence_strip, so fencing one of them can hit the other")]
    assert device_faults(folder, device + "shared-plugs = true\n") == []
    fence_agent(folder, "fence_strip", '<parameter name="plug"/><parameter name="plug_separator"/>', SWITCHES)
    assert device_faults(folder, device + 'params = { plug_separator = ";" }\n') == []


def test_check_unreadable(folder):
    closed = folder / "closed.toml"
    closed.write_text("")
    closed.chmod(0)
    cases = {folder: "is a directory; name a file", folder / "none": "cannot be opened: No such file or directory",
             "/dev/zero": "is not a regular file", f"{closed}/x": "cannot be opened: Not a directory"}
    if os.geteuid() != 0:  # root reads everything
        cases[closed] = "cannot be opened: Permission denied"
    for path, why in cases.items():
        assert run("check", path) == (1, "", f"troupe: {path}: {why}\n")
        status, out, err = run("check", "--json", path)
        assert (status, err, json.loads(out)["good"]) == (1, "", False)


def test_check_any_bytes(folder):
    for name, content in {"empty": b"", "zeros": bytes(4096), "latin": b'name = "\xe4"\n', "deep": b"[" * 10**6,
                          "dots": b"a." * 10**6 + b"a=1", "tables": b"[a.b]\n" * 10**5, "long": b"#" * (9 << 20),
                          "elf": pathlib.Path(TROUPE).read_bytes()[:1 << 20]}.items():
        path = folder / name
        path.write_bytes(content)
        status, out, err = run("check", path)
        assert status == 1
        assert ("error" in out or path.name in err) is True


def test_check_pipe(folder):
    status, out, _ = run("check", "/dev/stdin", text=(EXAMPLES / "node.toml").read_text())
    assert (status, out) == (0, "/dev/stdin: node file, 0 errors, 0 warnings\n")


def test_check_odd_name(folder):
    path = os.fsencode(folder) + b"/\xff.toml"
    pathlib.Path(os.fsdecode(path)).write_text('name = "n1"\nlisten = ["10.0.0.1:1"]\n')
    done = subprocess.run([TROUPE, "check", "--json", path], capture_output=True, timeout=60)
    assert done.returncode == 0
    assert json.loads(done.stdout)["file"].endswith("/\ufffd.toml")


def test_check_as(folder):
    path = folder / "unclear.toml"
    path.write_text("")
    for kind in ("node", "cluster"):
        status, out, _ = run("check", "--as", kind, path)
        assert status == 1
        assert f"{path}: {kind} file, " in out, out


def test_keygen(folder, request):
    previous = os.umask(0)
    request.addfinalizer(lambda: os.umask(previous))
    path = folder / "identity.key"
    status, out, err = run("keygen", path)
    assert (status, err) == (0, "")
    assert KEY.fullmatch(out), out
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    content = path.read_text()
    assert content.endswith("\n" + out), content
    assert run("keygen", path) == (
        1, "", f"troupe: {path}: key already exists. Public key: {out}")
    assert path.read_text() == content
    status, out_of_other, _ = run("keygen", "--json", folder / "other.key")
    other = json.loads(out_of_other)
    assert other["file"] == str(folder / "other.key")
    assert KEY.fullmatch(other["key"] + "\n") and other["key"] != out.strip(), other


def test_keygen_nowhere(folder):
    status, out, err = run("keygen", folder / "no" / "key")
    assert (status, out) == (1, "")
    assert err.endswith("cannot be created: No such file or directory\n"), err
    status, out, again = run("keygen", "--json", folder / "no" / "key")
    assert (status, again) == (1, err)
    assert json.loads(out) == {"error": err.removeprefix("troupe: ").strip(), "kind": "failed", "subjects": {}}


def test_keygen_touches_nothing_that_exists(folder):
    target = folder / "precious"
    target.write_text("precious")
    link = folder / "link"
    link.symlink_to(target)
    for path in (target, link, folder):
        assert run("keygen", path)[:2] == (1, "")
    assert (target.read_text(), link.is_symlink()) == ("precious", True)


def test_key_fits_files(folder):
    key = run("keygen", folder / "n.key")[1].strip()
    path = folder / "node.toml"
    path.write_text(f'name = "n1"\nlisten = ["10.0.0.1:1"]\n[seed.n2]\naddresses = ["10.0.0.2:1"]\nkey = "{key}"\n')
    assert run("check", path)[0] == 0


def test_no_daemon(folder):
    socket = folder / "none.sock"
    for args in (["status"], ["actors"], ["history"], ["trace", "detector"], ["standby", "n1"], ["maintenance", "on"], ["stop", "db"],
                 ["start", "db"], ["cleanup"], ["raise-level"], ["fence", "n1"], ["move", "db", "n1"], ["unmove", "db"], ["why", "db"], ["plan"],
                 ["plan", EXAMPLES / "cluster.toml"], ["plan", "--fail", "n1"],
                 ["fence", "n1", "--confirmed-off", "--reason", "unplugged"], ["init", EXAMPLES / "cluster.toml"], ["apply", EXAMPLES / "cluster.toml"]):
        status, out, err = run(*args, "--socket", socket)
        assert (args, status, out) == (args, 3, "")
        assert f"cannot reach the daemon at {socket}: No such file" in err, err


def test_bad_cluster_reaches_no_daemon(folder):
    path = folder / "cluster.toml"
    path.write_text('[cluster]\nnmae = "c"\n')
    for command in ("init", "apply", "plan"):
        status, out, err = run(command, path, "--socket", folder / "none.sock")
        assert (status, out) == (1, "")
        assert "did you mean 'name'?" in err and "nothing was done" in err, err


def test_timers(folder):
    status, out, err = run("timers", "--tolerate", "500ms", "--json")
    assert (status, err) == (0, "")
    answer = json.loads(out)
    assert {"tolerate": 500.0}.items() <= {t["name"]: t["ms"] for t in answer["timers"]}.items(), answer["timers"][0]
    assert all(c["holds"] for c in answer["checks"])
    table = run("timers", "--tolerate", "500ms")[1]
    assert [t["name"] for t in answer["timers"] if f"  {t['reason']}\n" not in table] == []
    assert run("timers", "--tolerate", "1ms")[0] == 1
    assert run("timers", "--tolerate", "soon")[0] == 2
    assert run("timers", EXAMPLES / "cluster.toml")[0] == 0
    status, out, err = run("timers", "--socket", folder / "none.sock")
    assert (status, err) == (0, "troupe: cannot reach the daemon; showing the timers for the default `tolerate`\n")
    assert "2s" in out, out
