"""The part of the Ansible role that applies the configuration, against daemons on loopback."""
import json
import os
import shutil
import subprocess

import pytest

from catalog import agents_of, form, runs_on
from project import BIN, SOURCE

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not shutil.which("ansible-playbook"), reason="needs ansible-core")]

PLAY = [{"hosts": "all", "gather_facts": False, "tasks": [{"import_role": {"name": "troupe", "tasks_from": "configure",
                                                                           "rolespec_validate": False}}]}]
CONFIG = """[cluster]
name = "loopback"
tolerate = "20s"
fencing = "off"
[resource.fs]
agent = "ocf:test:store"
params = { port = 1, login = "db://user:HIDDEN-1@host/" }
[resource.site]
agent = "ocf:test:store"
params = { port = 80 }
monitor = { interval = "10s" }
[group.web]
members = ["fs", "site"]
"""


def play(c, config, *options, status=0, **variables):
    """Returns the output, without Ansible's line breaks."""
    (c.folder / "play.json").write_text(json.dumps(PLAY))
    (c.folder / "variables.json").write_text(json.dumps({
        "troupe_config": config, "ansible_python_interpreter": "/usr/bin/python3", "ansible_pipelining": True,
        **variables}))
    environment = {"PATH": f"{BIN}:{os.environ['PATH']}", "TROUPE_SOCKET": str(c["n1"].control), "LC_ALL": "C.UTF-8",
                   "ANSIBLE_ROLES_PATH": str(SOURCE / "packaging/ansible/roles"), "HOME": str(c.folder),
                   "ANSIBLE_REMOTE_TEMP": str(c.folder / "remote")}
    done = subprocess.run(["ansible-playbook", "-i", "localhost,", "-c", "local", "-e", "@variables.json", "-vvv",
                           *options, "play.json"], cwd=c.folder, env=environment, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=300)
    output = " ".join((done.stdout + done.stderr).split())
    assert done.returncode == status and "HIDDEN" not in output, done.stdout + done.stderr
    return output


def test_a_change_shows_its_plan_and_an_outage_fails_the_play(c):
    form(c)
    assert "[WARNING]: cluster.fencing" in play(c, CONFIG)
    assert runs_on(c, "site")

    for n in c:
        (agents_of(n) / "start.sh").write_text('[ "$OCF_RESKEY_port" != 2 ] || exit 1\n')
    broken = CONFIG.replace("port = 1,", "port = 2,").replace("HIDDEN-1", "HIDDEN-2")
    version = c["n1"].version()
    preview = play(c, broken, "--check", "--diff")
    assert "params.port: 1 -> 2" in preview and "demotes: site, fs" in preview, preview
    assert c["n1"].version() == version

    output = play(c, broken, status=2)
    assert "changed=1" in output and "fs failed to start" in output and "1 -> 2" not in output, output
    assert "changed=0" in play(c, broken, status=2)
    play(c, broken, troupe_wait_timeout=0)
    play(c, CONFIG)
    assert runs_on(c, "site")
