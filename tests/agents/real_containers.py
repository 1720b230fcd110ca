"""An agent inside of a real container sets its promotion score and is promoted: podman, and an image that has nothing
but a static shell. By hand, as root: it needs Debian's podman, runc and busybox-static, and keeps its images to itself.
"""
import os
import shutil
import subprocess

import pytest

from project import TROUPE, TROUPED
from real_nodes import own_cluster

pytestmark = pytest.mark.manual

AGENT = """#!/bin/sh
[ "$OCF_RESKEY_word $FROM_OPTIONS" = "a=b c" ] || exit 6
case $1 in
start) echo 0 > /role && crm_master -l reboot -v 7 ;;
promote) echo 8 > /role ;;
demote) echo 0 > /role ;;
stop) rm -f /role ;;
monitor) exit "$(cat /role 2>/dev/null || echo 7)" ;;
esac
"""


def engine_in(folder):
    path = folder / "podman"
    path.write_text(f'#!/bin/sh\nexec podman --root {folder}/images --runroot {folder}/run --storage-driver vfs '
                    '--runtime runc --cgroup-manager cgroupfs --events-backend none "$@"\n')
    path.chmod(0o755)
    return path


def make_image(folder, engine):
    root = folder / "image"
    agent = root / "usr/lib/ocf/resource.d/test/primary"
    agent.parent.mkdir(parents=True)
    agent.write_text(AGENT)
    agent.chmod(0o755)
    (root / "bin").mkdir()
    shutil.copy(shutil.which("busybox"), root / "bin")
    for name in ("sh", "cat", "rm", "tail"):
        (root / "bin" / name).symlink_to("busybox")
    subprocess.run(["tar", "-C", root, "-cf", folder / "image.tar", "."], check=True)
    subprocess.run([engine, "import", "--quiet", folder / "image.tar", "localhost/primary"], check=True)


@pytest.fixture
def c():
    if os.geteuid() != 0 or not all(map(shutil.which, ("podman", "runc", "busybox"))):
        pytest.skip("needs root, podman, runc and busybox-static")
    with own_cluster(TROUPE, TROUPED, names=("n1",)) as cluster:
        yield cluster


def test_it_is_promoted_by_its_own_score(c):
    engine = engine_in(c.folder)
    make_image(c.folder, engine)
    path = c.config("2s")
    path.write_text(path.read_text() + f"""
[resource.db]
agent = "ocf:troupe:container"
params = {{ engine = "{engine}", image = "localhost/primary", inside = "ocf:test:primary", commands = true, \
name = "box", network = "none", inside_params = "word=a=b\\nodd-name=d", \
options = "-e FROM_OPTIONS=c --ulimit nofile=1024:1024 --ulimit nproc=1024:1024" }}
monitor = {{ interval = "1s", role = "promoted" }}
promotable = {{}}
""")
    node = c["n1"]
    node.start()
    try:
        assert node.troupe("init", path).status == 0

        def held():
            s = node.status()
            return s and s["cluster"] and [(h["role"], h["phase"], h["open_act"]) for h in s["cluster"]["holders"]]
        c.wait("it is promoted", lambda: held() == [("promoted", "running", None)])
        assert "master-db" in node.troupe("attributes").out
        assert node.troupe("stop", "db").status == 0
        c.wait("it is gone", lambda: held() == [])
    finally:
        subprocess.run([engine, "rm", "--all", "--force", "--time", "0"], capture_output=True)
