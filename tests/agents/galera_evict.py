"""ocf:troupe:galera-evict with stand-ins for the server's client and for the attributes.
`tools/test-services galera` has the real ones.
"""
import os
import shutil
import subprocess

import pytest

from project import SOURCE

AGENT = SOURCE / "agents/resource.d/troupe/galera-evict"
ID = "3abe8353-0316-11f2-ab98-5a479df52695"

# After an eviction it gathers its members until it has been asked twice.
CLIENT = r"""#!/bin/sh
cd "$(dirname "$0")"
[ ! -e dumb ] || exit 1
for question; do :; done
case $question in
*wsrep_gcomm_uuid*) printf 'name\t%s\n' "$(cat id)" ;;
*wsrep_evs_evict_list*) printf 'name\t%s\n' "$(cat evicted)" ;;
*wsrep_evs_state*)
  state=$(head -n 1 states | grep . || echo OPERATIONAL)
  sed -i 1d states
  echo "$state" >>told
  printf 'name\t%s\n' "$state" ;;
*pid_file) echo "$PWD/pid" ;;
*evs.evict=*)
  echo "$question" | cut -d "'" -f 2 | tee -a told | cut -d = -f 2 >evicted
  ! grep -q . evicted || printf 'GATHER\nINSTALL\n' >states ;;
esac
"""
ATTRIBUTES = r"""#!/bin/sh
cd "$(dirname "$0")"
case $* in
*--delete) rm -f "of-$NODE" ;;
*--update*) echo "$5" >"of-$NODE" ;;
--query*) value=$(cat "of-$5") && echo "name=\"$3\" host=\"$5\" value=\"$value\"" ;;
esac
"""
EVICTION = [f"evs.evict={ID}", "GATHER", "INSTALL", "OPERATIONAL", "evs.evict="]


class Pair:
    """The server of n1 is a process; `told` is what that of n2 has heard."""

    def __init__(self, folder):
        self.folder = folder
        shutil.copy(shutil.which("sleep"), folder / "mariadbd")
        for name, text in {"mariadb": CLIENT, "attrd_updater": ATTRIBUTES, "id": ID, "told": "", "evicted": "",
                           "states": ""}.items():
            (folder / name).write_text(text)
            (folder / name).chmod(0o755)
        self.serve()

    def serve(self):
        self.server = subprocess.Popen([self.folder / "mariadbd", "600"])
        (self.folder / "pid").write_text(str(self.server.pid))

    def call(self, action, node="n1", **meta):
        given = {f"OCF_RESKEY_CRM_meta_{key}": value for key, value in {"notify": "true", **meta}.items()}
        done = subprocess.run([AGENT, action], capture_output=True, text=True, timeout=60, env={
            "PATH": f"{self.folder}:{os.environ['PATH']}", "HA_RSCTMP": str(self.folder), "NODE": node,
            "OCF_RESOURCE_INSTANCE": "evict", **given})
        self.said = done.stderr
        return done.returncode

    def told(self, when="post", of="stop"):
        (self.folder / "told").write_text("")
        assert self.call("notify", "n2", notify_type=when, notify_operation=of, notify_stop_uname="n1 n3") == 0
        return (self.folder / "told").read_text().split()

    def kill(self):
        """It is not collected."""
        self.server.kill()
        os.waitid(os.P_PID, self.server.pid, os.WEXITED | os.WNOWAIT)


@pytest.fixture
def c(folder):
    pair = Pair(folder)
    yield pair
    pair.server.kill()
    pair.server.wait()


def test_who_has_died_is_evicted_and_forgotten_when_the_others_go_on(c):
    assert [c.call(a) for a in ("monitor", "start", "monitor")] == [7, 0, 0]
    c.kill()
    assert [c.call(a) for a in ("stop", "monitor", "stop")] == [0, 7, 0]
    assert c.told(when="pre") == []
    assert c.told() == EVICTION


def test_who_lives_is_not_evicted(c):
    (c.folder / "of-n1").write_text(ID)  # of an earlier death
    assert [c.call(a) for a in ("start", "stop")] == [0, 0]
    assert c.told() == []


def test_the_monitor_follows_to_the_next_server(c):
    assert c.call("start") == 0
    c.kill()
    (c.folder / "dumb").touch()
    assert c.call("monitor") == 0
    (c.folder / "dumb").unlink()
    c.server.wait()
    c.serve()
    assert [c.call(a) for a in ("monitor", "stop")] == [0, 0]
    assert c.told() == []


def test_only_an_id_reaches_the_server(c):
    (c.folder / "of-n1").write_text(f"{ID};pc.bootstrap=1")
    assert c.told() == []


def test_what_a_joiner_has_learned_is_forgotten_at_its_start(c):
    assert c.told(of="start") == []
    (c.folder / "evicted").write_text(ID)
    assert c.told(of="start") == EVICTION[-2:]


def test_what_cannot_work_says_why(c):
    assert c.call("start", notify="false") == 6
    assert "notify = true" in c.said, c.said
    (c.folder / "pid").write_text(str(os.getpid()))
    assert c.call("start") == 1
    assert "cannot find the database server" in c.said, c.said
    (c.folder / "dumb").touch()
    assert c.call("start") == 1
    assert "Galera does not respond" in c.said, c.said
    assert [c.call(a) for a in ("monitor", "stop")] == [7, 0]
