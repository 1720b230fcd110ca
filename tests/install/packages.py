"""Debian packages as their users meet them: installed on this computer, a cluster formed from /usr, upgraded, removed.

Needs root. Installs the packages in build-package, or in TROUPE_PACKAGES, and purges them at the end.
"""
import os
import pathlib
import re
import subprocess

import pytest

import real_nodes
from project import PACKAGES

pytestmark = pytest.mark.manual

DEBS = [str(p.resolve()) for p in PACKAGES.glob("*.deb") if "dbgsym" not in p.name]
NAMES = sorted({pathlib.Path(p).name.split("_")[0] for p in DEBS})
RESOURCE = '[resource.{0}]\nagent = "ocf:heartbeat:Dummy"\nparams = {{ state = "{1}/{0}.state" }}\n'


def apt(*words, **more):
    done = subprocess.run(["apt-get", "-q", "-y", "--no-install-recommends", *words], capture_output=True, text=True,
                          env={**os.environ, "DEBIAN_FRONTEND": "noninteractive", **more})
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


class Services:
    """A cluster of the installed programs that runs two services, one of which is on the first node."""

    def __init__(self, folder):
        self.cluster = real_nodes.Cluster("/usr/bin/troupe", "/usr/sbin/trouped", folder)
        self.n1 = self.cluster["n1"]
        try:
            self.begin(folder)
        except BaseException:
            self.cluster.end()
            raise

    def begin(self, folder):
        self.cluster.form()
        path = self.cluster.config(fencing='"off"')
        text = path.read_text() + RESOURCE.format("first", folder)
        path.write_text(text + '[[location]]\nresource = "first"\nnode = "n1"\nscore = "infinity"\n')
        answer = self.n1.troupe("apply", path)
        assert answer.status == 0, answer
        self.cluster.wait("the service runs", self.runs)

    def runs(self):
        status = self.n1.status()
        holders = status["cluster"]["holders"] if status else []
        return any(h["resource"] == "first" and h["phase"] == "running" for h in holders)


@pytest.fixture(scope="module", autouse=True)
def installed():
    assert DEBS, f"no packages in {PACKAGES}: run tools/package"
    if os.geteuid() != 0 or not real_nodes.cgroup_base():
        pytest.skip("needs root, to install packages, and a cgroup2 that is mounted")
    if subprocess.run(["dpkg-query", "-W", "troupe-server"], capture_output=True).returncode == 0:
        pytest.skip("troupe-server is installed here, and would be purged in the end")
    had_group = subprocess.run(["getent", "group", "troupe"], capture_output=True).returncode == 0
    apt("install", *DEBS)
    yield
    apt("purge", *NAMES)
    if not had_group:  # a purge leaves it, and the daemons of later tests would use it
        subprocess.run(["groupdel", "troupe"], check=False)


def test_a_cluster_forms_and_outlives_an_upgrade(folder):
    services = Services(folder)
    try:
        process = services.n1.process
        told = apt("install", "--reinstall", *DEBS)
        assert process.poll() is None and services.runs(), told
        assert "the old daemon is still running" in told and "trouped --check-upgrade" in told, told
    finally:
        services.cluster.end()


def test_removal_names_what_the_daemon_holds(folder):
    """It has no process, as an address has none."""
    services = Services(folder)
    try:
        told = apt("remove", "troupe-server", TROUPE_SOCKET=str(services.n1.control))
        assert "WARNING: this node runs cluster resources: first" in told, told
    finally:
        services.cluster.end()
        apt("install", *DEBS)


def test_removal_names_what_runs_here(folder):
    """Without a daemon a process in the service's cgroup counts, whoever started it."""
    node = real_nodes.cgroup_base().with_name("troupe") / "n1"
    processes = []
    try:
        for name in ("database", "check::0", "fence::bmc"):  # only the first is a resource
            group = node / f"{name}.slice/1.scope"
            group.mkdir(parents=True)
            processes.append(subprocess.Popen(["sleep", "infinity"]))
            (group / "cgroup.procs").write_text(str(processes[-1].pid))
        told = apt("remove", "troupe-server")
        assert re.findall(r"WARNING: this node runs cluster resources:(.*)", told)[0].split() == ["database"], told
        assert processes[0].poll() is None
    finally:
        for process in processes:
            process.kill()
            process.wait()
        real_nodes.clear_cgroup(node.parent)
        apt("install", *DEBS)


def test_every_program_has_its_page():
    for page in ("troupe", "trouped", "node.toml", "cluster.toml"):
        found = subprocess.run(["dpkg-query", "-S", f"*/{page}.[158].gz"], capture_output=True, text=True)
        assert found.returncode == 0, page


def test_the_links_of_the_installed_pages_lead_somewhere(folder):
    """Unpacked, as small systems tell dpkg to leave documents out."""
    for deb in DEBS:
        subprocess.run(["dpkg-deb", "--extract", deb, folder], check=True)
    pages = list(pathlib.Path(folder).glob("usr/share/doc/troupe/**/*.md"))
    dead = [(page.name, link) for page in pages for link in re.findall(r"\]\(([^)#:]+)[)#]", page.read_text())
            if not (page.parent / link).exists()]
    assert pages and not dead, dead
