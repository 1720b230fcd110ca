"""Installs from signed repositories with the commands of the manual. Needs root and the results of tools/package."""
import pytest

from package_machines import APT, SERVICE, machines
from package_repository import KEY, OTHER_KEY, Server, signer
from project import PACKAGES

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]


@pytest.fixture
def lab(folder):
    with signer(folder) as keys, machines(folder, 1) as (machine,):
        server = Server(machine, keys)
        server.publish(PACKAGES)
        server.prepare(machine)
        yield machine, server


def offer_key(m, server, key):
    m.path("/srv/troupe/troupe.asc").write_text(server.keys.public_key(key))


def refusal(m, script):
    done = m.run(f"set -e; {script}")
    assert done.returncode != 0 and not m.path("/usr/sbin/trouped").exists()
    return done.stdout + done.stderr


def runs_a_service(m):
    m.form_cluster(SERVICE)
    m.wait_until_running("web")
    m.must("test -f /usr/share/troupe/ansible/roles/troupe/tasks/main.yml")


def test_apt_installs_only_with_the_right_key(lab):
    m, server = lab
    offer_key(m, server, OTHER_KEY)
    assert "NO_PUBKEY" in refusal(m, server.instructions("apt"))
    assert "Unable to locate package" in refusal(m, "apt install troupe-server")
    offer_key(m, server, KEY)
    m.must(server.instructions("apt"))
    runs_a_service(m)


def test_dnf_installs_only_with_the_right_key(lab):
    m, server = lab
    m.must(f"{APT} install dnf; mkdir -p /etc/yum.repos.d /etc/dnf")
    m.path("/etc/dnf/dnf.conf").write_text("[main]\nassumeyes=1\n")
    m.imitate_rpm_system()
    commands = server.instructions("dnf")
    offer_key(m, server, OTHER_KEY)
    assert "repomd.xml GPG signature verification error" in refusal(m, commands)
    assert "GPG check FAILED" in refusal(m, commands.replace("repo_gpgcheck=1", "repo_gpgcheck=0"))
    offer_key(m, server, KEY)
    m.must(f"rm -r /var/cache/dnf\n{commands}")
    runs_a_service(m)
