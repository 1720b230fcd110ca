"""ocf:troupe:container against an engine that keeps containers in a folder, and runs what is inside on this machine.
"""
import os
import shutil
import subprocess

import pytest

from lab import network
from lab.waiting import wait_for
from project import SOURCE

AGENT = SOURCE / "agents/resource.d/troupe/container"

# What podman does with `ps`, `run`, `exec`, `stop`, `rm` and `logs`, as far as the agent asks for it.
ENGINE = r"""#!/bin/sh
at=$(dirname "$0"); verb=$1; shift
echo "$verb $*" >> "$at/calls"
[ ! -e "$at/dumb" ] || exit 125
case $verb in
ps)
  case $* in *label=*) [ ! -e "$at/foreign" ] || exit 0 ;; esac
  [ ! -e "$at/state" ] || case $* in *.ID*) echo 12ab ;; *) cat "$at/state" ;; esac ;;
rename) rm "$at/state" "$at/foreign" ;;
run)
  cat > "$at/input"
  [ ! -e "$at/refuses" ] || { echo "no such image" >&2; exit 125; }; echo "Up 1 second" > "$at/state" ;;
stop) echo "Exited (0)" > "$at/state" ;;
rm) [ -e "$at/sticks" ] || rm -f "$at/state" ;;
container) [ ! -e "$at/process" ] || cat "$at/process" ;;
logs) echo "last words" ;;
exec)
  cat > "$at/input"
  while [ "$1" = --env ] || [ "$1" = --env-file ]; do
    case $2 in *=*) export "$2" ;; esac
    shift 2
  done
  shift; program=$1; shift
  exec "$at/image${program#/usr/lib/ocf/resource.d}" "$@" ;;
esac
"""
INSIDE = r"""#!/bin/sh
on=$(dirname "$0")/on
echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_text" >> "$on.log"
case $1 in
start) touch "$on" ;;
stop) rm -f "$on" ;;
monitor) [ -e "$on" ] || exit 7 ;;
promote) exit 0 ;;
*) exit 3 ;;
esac
"""


class Box:
    def __init__(self, folder):
        self.folder, self.inside = folder, folder / "image/test/web"
        self.inside.parent.mkdir(parents=True)
        for path, text in ((folder / "engine", ENGINE), (self.inside, INSIDE)):
            path.write_text(text)
            path.chmod(0o755)
        self.params = {"engine": folder / "engine", "image": "i:1", "inside": "ocf:test:web", "inside_name": "httpd",
                       "inside_params": "text=a b = c\nport=80", "storage": f"{folder}/data:/data:ro /etc:/etc",
                       "ports": "80 443:8443 3000-3010", "options": "--user root"}

    def call(self, action, prefix=(), **variables):
        given = {f"OCF_RESKEY_{k}": str(v) for k, v in self.params.items() if v}
        done = subprocess.run([*prefix, AGENT, action], capture_output=True, text=True, timeout=60, input="",
                              env={"PATH": os.environ["PATH"], "OCF_RESOURCE_INSTANCE": "web", **given, **variables})
        self.said = done.stderr
        return done.returncode

    def calls(self):
        return (self.folder / "calls").read_text()


@pytest.fixture
def c(folder):
    return Box(folder)


def test_a_life(c):
    assert [c.call(a) for a in ("monitor", "start", "monitor", "start", "promote")] == [7, 0, 0, 0, 0]
    assert (f"run --label troupe.resource=web --detach --name web --volume {c.folder}/data:/data:ro "
            "--volume /etc:/etc --publish 80:80 "
            "--publish 443:8443 --publish 3000-3010:3000-3010 --stop-signal KILL --user root i:1 tail -f /dev/null\n"
            in c.calls()), c.calls()
    assert c.calls().count("run ") == 1
    assert (c.folder / "data").is_dir()
    assert (c.inside.parent / "on.log").read_text().splitlines()[0] == "start httpd a b = c"
    assert [c.call(a) for a in ("stop", "monitor", "stop")] == [0, 7, 0]


def test_who_has_failed_is_not_called_stopped(c):
    assert c.call("start") == 0
    (c.inside.parent / "on").unlink()
    assert c.call("monitor") == 1
    assert "the service inside is not" in c.said
    (c.folder / "state").write_text("Exited (137)")
    assert c.call("monitor") == 1
    assert [c.call("start"), c.call("monitor")] == [0, 0]


def test_a_failure_shows_how_the_container_ended(c):
    (c.folder / "state").write_text("Exited (4) 1 second ago")
    assert c.call("monitor") == 1
    assert "'Exited (4) 1 second ago': last words" in c.said


@pytest.mark.parametrize("state, found", [("Up 1 second", 0), ("Paused", 0), ("Exited (1)", 7)])
def test_a_background_probe_finds_an_unhealthy_container(c, state, found):
    (c.folder / "state").write_text(state)
    c.params.update(CRM_meta_interval="0")
    assert c.call("monitor", TROUPE_BACKGROUND_PROBE="1") == found
    (c.folder / "dumb").touch()
    assert c.call("monitor", TROUPE_BACKGROUND_PROBE="1") == 1


@pytest.mark.parametrize("action, state", [("start", "Exited (0)"), ("stop", "Exited (0)"), ("stop", "Up 1 second")])
def test_a_container_without_the_label_is_kept(c, action, state):
    (c.folder / "state").write_text(state)
    (c.folder / "foreign").touch()
    assert c.call(action) == 0
    assert "rename web web-saved-12ab\n" in c.calls() and "rm --force" not in c.calls()


def test_silence_proves_nothing(c):
    assert c.call("start") == 0
    (c.folder / "dumb").touch()
    assert [c.call(a) for a in ("monitor", "stop")] == [1, 1]
    (c.folder / "dumb").unlink()
    (c.folder / "sticks").touch()
    assert c.call("stop") == 1
    assert "still exists" in c.said


def test_a_container_without_its_process_has_failed(c):
    assert c.call("start") == 0
    (c.folder / "process").write_text(f"{'0' * 64} {os.getpid()}")  # the number now belongs to another process
    assert c.call("monitor") == 1
    assert "process has ended" in c.said
    (c.folder / "process").unlink()
    (c.folder / "state").write_text("Up 3 minutes (Paused)")
    assert c.call("monitor") == 1


def test_without_dockers_daemon_and_containers_it_is_stopped(c):
    alone = ("unshare", "--user", "--map-root-user", "--pid", "--fork", "--mount-proc", "--cgroup")
    if subprocess.run([*alone, "true"], capture_output=True).returncode != 0:
        pytest.skip("needs namespaces, to hide this machine's processes")
    c.params["engine"] = (c.folder / "engine").rename(c.folder / "docker")
    (c.folder / "dumb").touch()
    assert [c.call(action, alone) for action in ("monitor", "stop", "start")] == [7, 0, 1]
    shutil.copy(shutil.which("sleep"), c.folder / "dockerd")
    beside_daemon = (*alone, "sh", "-c",
                     f'{c.folder}/dockerd 60 & until grep -q dockerd /proc/$!/comm; do :; done; "$@"', "sh")
    assert [c.call(action, beside_daemon) for action in ("monitor", "stop")] == [1, 1]


def test_without_an_agent_inside_the_container_is_the_service(c):
    c.params.update(inside="", command="serve --all")
    assert [c.call(a) for a in ("start", "monitor", "promote")] == [0, 0, 3]
    assert c.calls().count("i:1 serve --all\n") == 1 and "exec" not in c.calls()


def test_a_number_gives_it_a_name_and_folders_of_its_own(c):
    c.params.update(CRM_meta_globally_unique="true", CRM_meta_clone="2", storage=f"{c.folder}/data-{{n}}:/data")
    assert c.call("start") == 0
    assert f"--name web-2 --volume {c.folder}/data-2:/data " in c.calls(), c.calls()


def test_commands_inside_need_those_of_the_node(c):
    c.params.update(commands="true", name="box")
    assert c.call("start") == 5
    assert "agent commands are not installed" in c.said and "name=^box$" in c.calls()


def test_what_cannot_work_says_why(c):
    for changed, code, why in (({"image": ""}, 6, "'image' is missing"), ({"inside": "apache"}, 6, "ocf:PROVIDER:TYPE"),
                               ({"options": "--restart always"}, 6, "outside the cluster's control"),
                               ({"engine": "no-such-engine"}, 5, "no-such-engine is not installed")):
        before = dict(c.params)
        c.params.update(changed)
        assert c.call("start") == code
        assert why in c.said, c.said
        c.params = before
    (c.folder / "refuses").touch()
    assert c.call("start") == 1
    assert "run: no such image" in c.said, c.said


def test_passwords_stay_off_the_command_line(c):
    c.params.update(inside_params="text=SECRET=\nodd-name=SECRET\nname=other")
    assert [c.call("start"), c.call("monitor")] == [0, 0]
    assert (c.inside.parent / "on.log").read_text().splitlines()[0] == "start httpd SECRET="
    assert (c.folder / "input").read_text() == "OCF_RESKEY_odd-name=SECRET\n"
    assert "--env OCF_RESOURCE_INSTANCE " not in c.calls(), "it would override inside_name"
    c.params.update(inside="", options="-e A=SECRET --env=B=SECRET --user root --env C=SECRET -eD=SECRET -e TZ")
    assert [c.call("stop"), c.call("start")] == [0, 0]
    assert (c.folder / "input").read_text().split() == [f"{name}=SECRET" for name in "ABCD"]
    assert "--user root -e TZ --env-file /dev/stdin i:1" in c.calls() and "SECRET" not in c.calls()


@pytest.mark.parametrize("state, probed", [("Created", 7), ("Exited (0) 1 day ago", 7), ("Paused", 1), ("Stopping", 1)])
def test_a_probe_after_a_power_loss_finds_no_failure(c, state, probed):
    (c.folder / "state").write_text(state)
    c.params.update(CRM_meta_interval="10000")
    assert c.call("monitor") == 1
    c.params.update(CRM_meta_interval="0")
    assert [c.call(a) for a in ("monitor", "start", "monitor")] == [probed, 0, 0]


@pytest.fixture
def link(request):
    """Two network namespaces, each with one end of a cable named eth0: the command prefixes that enter them."""
    if reason := network.check_possible():
        pytest.skip(reason)
    node, neighbour = network.Switch(), network.Switch()
    node.ip(f"link add eth0 address 02:00:00:00:00:01 type veth peer name eth0 netns {neighbour.holder.pid}")
    for each in (node, neighbour):
        request.addfinalizer(each.end)
        each.ip("link set eth0 up")
    neighbour.ip("address add 10.9.0.1/24 dev eth0", "address add fd00::1/64 dev eth0 nodad")
    return [["nsenter", "-t", str(each.holder.pid), "--net"] for each in (node, neighbour)]


def ip(prefix, words):
    return subprocess.check_output([*prefix, "ip", *words.split()], text=True)


@pytest.mark.parametrize("address, length, bound", [("10.9.0.5", 24, "10.9.0.5"), ("FD00:0::5", 64, "[FD00:0::5]")])
def test_an_address_is_announced_monitored_and_removed(c, link, address, length, bound):
    node, neighbour = link
    wait_for("the link is up", lambda: all("fe80" in ip(end, "address show dev eth0") for end in link))
    ip(neighbour, f"neighbour add {address} lladdr 02:00:00:00:00:99 dev eth0 nud stale")
    c.params.update(addresses=f"n1={address}/{length}", CRM_meta_on_node="n1", CRM_meta_interval="0")
    assert (c.call("start", node), c.said) == (0, "")
    wait_for("the neighbour knows", lambda: "02:00:00:00:00:01" in ip(neighbour, f"neighbour show {address}"), 20)
    assert f"--publish {bound}:80:80" in c.calls()
    ip(node, f"address delete {address}/{length} dev eth0")
    assert [c.call(a, node) for a in ("monitor", "start", "monitor")] == [1, 0, 0]
    (c.folder / "state").write_text("Exited (0)")
    assert [c.call(a, node) for a in ("monitor", "stop", "monitor")] == [1, 0, 7]
    assert ip(node, f"-oneline address show to {address}") == ""
