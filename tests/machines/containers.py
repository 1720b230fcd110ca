"""Containers of the real podman and Docker in a cluster. units_and_containers.py has what they share with units."""
import pytest

import container_engines as engines
from container_engines import IMAGE
from lab.events import events
from systemd_cluster import SystemdCluster

SERVE = "trap 'echo server >>/records; exit' TERM\nsleep 9999 & wait"
CLIENT = {"client.service": "[Service]\nExecStart=/bin/sleep infinity\nExecStop=/bin/sleep 2\n"
                            "ExecStopPost=RECORD client\n"}
PROMOTABLE = """case $1 in
start) echo 0 >/role && crm_master -l reboot -v 7 ;;
promote) echo 8 >/role ;;
demote) echo 0 >/role ;;
stop) rm -f /role ;;
monitor) exit "$(cat /role 2>/dev/null || echo 7)" ;;
esac"""
ADD = f"troupe resource add server ocf:troupe:container image={IMAGE} network=none --monitor 1s"


def cluster(make_lab, engine, names=("n1", "n2"), units=None, program=SERVE):
    c = SystemdCluster(make_lab, units or {}, names, engine)
    c.import_image(program, {"usr/lib/ocf/resource.d/test/primary": PROMOTABLE})
    return c


def serving(c):
    return [n.name for n in c.lab.up() if "/bin/sh /bin/serve" in c.run(n.name, "ps -eo args").splitlines()]


@pytest.mark.parametrize("engine", ["docker", pytest.param("podman", marks=pytest.mark.slow)])
def test_a_container_is_added_like_a_program(make_lab, engine):
    c = cluster(make_lab, engine, ["n1"])
    c.run("n1", engines.import_command(engine, c.lab.folder / "image", IMAGE, "--change 'VOLUME /data'"))
    c.run("n1", "printf tiger-lily | troupe secret set key && printf /bin/serve | troupe secret set program")
    add = f"{ADD} engine={engine} --secret command=program --env MODE=live --secret KEY=key --open-files 900"
    refused = c.try_run("n1", add)
    assert refused.status == 1 and "add SOURCE:/data to storage" in refused.err, refused
    c.run("n1", f"mkdir /run/data && {add} storage=/run/data:/data options={engines.PROCESS_LIMIT} --settle")
    assert c.run("n1", f"{engine} exec server sh -c 'echo $MODE $KEY'") == "live tiger-lily"
    assert c.run("n1", "prlimit --pid $(pgrep -x serve) --nofile --noheadings --output SOFT") == "900"
    shown = c.run("n1", "ps -eww -o args; troupe config; troupe history") + c.lab["n1"].machine.log.read_text()
    assert "tiger" not in shown


@pytest.mark.slow
def test_an_agent_inside_is_promoted_by_its_own_score(make_lab):
    c = cluster(make_lab, "podman", ["n1"])
    c.run("n1", f"{ADD} inside=ocf:test:primary commands=true --promotable --settle")
    c.lab.wait("it is promoted", lambda: c.run("n1", "podman exec server cat /role") == "8")
    assert "master-server" in c.run("n1", "troupe attributes")
    c.run("n1", "troupe stop server --settle")
    assert c.run("n1", "podman ps --all --quiet") == ""


@pytest.mark.slow
def test_an_adopted_container_stays_down_after_a_crash(make_lab):
    c = cluster(make_lab, "docker")
    c.run("n1", f"docker run --detach --name server --network none --restart=always {IMAGE} /bin/serve")
    pid = c.run("n1", "pgrep -x serve")
    c.run("n1", f"{ADD} engine=docker command=/bin/serve --settle")
    c.await_holders(server="n1")
    assert c.run("n1", "pgrep -x serve") == pid
    c.lab["n1"].machine.crash()
    c.await_holders(server="n2")
    c.lab.settled()  # the fence device has powered n1 on again
    c.run("n1", "systemctl start docker")  # returns after the starts of its restart policies
    assert c.run("n1", "docker ps --all --format '{{.Names}} {{.State}}'") == "server exited"
    assert serving(c) == ["n2"]


@pytest.mark.slow
def test_a_script_that_calls_docker_run_does_not_run_twice(make_lab):
    c = cluster(make_lab, "docker", program="sleep 9999 & wait")
    script = c.script("serve", f"docker run --rm --network none {IMAGE} /bin/serve")
    c.run("n1", f"troupe resource add server --command {script} --set stop.timeout=8s --settle")
    old, = c.lab.wait("it runs", lambda: serving(c))
    new = "n2" if old == "n1" else "n1"
    c.try_run(new, f"troupe move server {new} --no-settle")
    c.lab.wait("it has moved", lambda: events(c.lab[new], "action_result", node=new, resource="server", action="start"))
    assert c.fenced() == [old] and "is still running" in c.run(new, "troupe history")


@pytest.mark.slow
def test_the_container_of_a_unit_keeps_its_turn_at_a_reboot(make_lab):
    # The unit has started long before its container exists.
    unit = ("[Service]\nExecStart=/bin/sh -c 'sleep 3; exec podman run --name server --network none "
            f"--volume /run/records:/records {IMAGE} /bin/serve'\nExecStop=podman stop server\n")
    c = cluster(make_lab, "podman", units={**CLIENT, "server.service": unit})
    for n in c.lab:
        c.run(n.name, f"ln -s {c.record_file} /run/records")
    c.apply('[resource.server]\nagent = "systemd:server"\n[resource.client]\nagent = "systemd:client"\n'
            '[group.g]\nmembers = ["server", "client"]\n[[location]]\nresource = "g"\nnode = "n1"\nscore = 10\n',
            server="n1", client="n1")
    c.lab.wait("it runs", lambda: serving(c))
    c.await_order("libpod-*.scope")
    c.shut_down("n1")
    assert c.records() == ["client", "server"]
