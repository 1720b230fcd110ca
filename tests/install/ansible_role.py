"""Runs the Ansible role with Debian's ansible-core over ssh. Needs root and the results of tools/package.

n1 is the control node and gets the Debian packages. n2 gets the tarball. n3 joins later as a witness, from the RPMs.
"""
import json
import re

import pytest

from package_machines import SERVICE, machines

pytestmark = [pytest.mark.manual, pytest.mark.timeout(3600)]

FILES = {"n1": ("troupe_*.deb", "troupe-server_*.deb"), "n2": ("*.tar.gz",), "n3": ("troupe-0*.rpm", "*server*.rpm")}
CONFIG = f"""[cluster]
name = "troupe"
fencing = "off"
[node.n2]
attributes = {{ rack = "2" }}
{SERVICE}[resource.db]
agent = "ocf:heartbeat:Dummy"
params = {{ fake = {{ secret = "db" }} }}
[resource.plain]
agent = "ocf:heartbeat:Dummy"
params = {{ fake = "password=HIDDEN-inline" }}
"""


class Ansible:
    def __init__(self, nodes):
        self.nodes, self.control = nodes, nodes[0]
        self.hosts, self.output = {}, ""
        self.variables = {"troupe_config": CONFIG, "troupe_secrets": {"db": "HIDDEN-one"}, "ansible_pipelining": True,
                          "ansible_python_interpreter": "/usr/bin/python3"}
        self.control.must("dpkg-deb --extract troupe_*.deb unpacked; mv unpacked/usr/share/troupe/ansible .")
        key = self.control.must("mkdir -p .ssh; ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519; cat .ssh/*.pub")
        for node in nodes:
            node.must(f"mkdir -p .ssh; echo '{key}' >.ssh/authorized_keys")
            self.control.must(f"ssh-keyscan -T 60 -t ed25519 {node.address} >>.ssh/known_hosts")

    def add(self, node, **variables):
        files = self.control.must("realpath " + " ".join(FILES[node.name])).split()
        self.hosts[node.name] = {"ansible_host": node.address, "troupe_addresses": [node.address], **variables,
                                 "troupe_package_files": files}

    def play(self, options="", status=0):
        """Returns the hosts that have changed."""
        self.control.path("/root/hosts.json").write_text(
            json.dumps({"troupe": {"hosts": self.hosts, "vars": self.variables}}))
        done = self.control.run(f"ansible-playbook -i hosts.json ansible/site.yml -vvv --diff {options}")
        self.output = done.stdout + done.stderr
        assert done.returncode == status, re.findall(r"(?ms)^(?:fatal|failed|ERROR).{0,2000}", self.output)
        logs = self.output + "".join(node.must("journalctl") for node in self.nodes)
        assert not re.findall(r".{0,200}(?:HIDDEN|troupe1_).{0,50}", logs)
        return re.findall(r"(?m)^(n\d) +: ok=\d+ +changed=[1-9]", self.output)


def form(ansible, n1, n2):
    ansible.add(n1)
    ansible.add(n2)
    assert ansible.play("--check") == ["n1", "n2"]
    assert not any(node.path(name).exists() for node in (n1, n2)
                   for name in ("/etc/troupe", "/var/cache/troupe-ansible"))
    assert ansible.play() == ["n1", "n2"]
    n2.wait_until_running("web", "db")


def add_witness(ansible, n1, n3):
    n3.imitate_rpm_system()
    ansible.add(n3)
    ansible.play("--limit n3", status=2)
    assert "cannot be formed safely" in ansible.output and not n3.path("/etc/troupe/node.toml").exists()
    ansible.add(n3, troupe_addresses=["10.0.0.3:99999"])
    ansible.play("--limit n1,n3", status=2)
    assert re.search("n3 cannot join: .*99999", ansible.output)
    ansible.add(n3, troupe_node_type="witness")
    assert ansible.play("--limit n1,n3") == ["n3"]
    assert [(each["node"], each["state"], each["witness"]) for each in n1.cluster()["members"]] == [
        ("n1", "joined", False), ("n2", "joined", False), ("n3", "joined", True)]
    assert {each["state"] for each in json.loads(n1.must("troupe token list --json"))["tokens"]} <= {"revoked"}


def reconfigure(ansible, n1):
    version = n1.cluster()["version"]
    assert ansible.play() == []
    assert ansible.play("--check") == []
    ansible.variables.update(troupe_config=CONFIG.replace('-inline" }', '-inline" '))
    assert ansible.play("--limit n1", status=2) == []
    ansible.variables.update(troupe_config=CONFIG.replace("inline", "new"), troupe_secrets={"db": "HIDDEN-two"})
    for options in ("--check", ""):
        assert n1.cluster()["version"] == version
        ansible.play(f"--limit n1 {options}")
        assert "changed=2 " in ansible.output and "~ resource plain (requires a restart)" in ansible.output
    assert "HIDDEN-new" in n1.must("troupe config") and "rack" in n1.must("troupe config")


def test_the_role_forms_extends_and_reconfigures_a_cluster(folder):
    with machines(folder, 3) as (n1, n2, n3):
        ansible = Ansible([n1, n2, n3])
        form(ansible, n1, n2)
        add_witness(ansible, n1, n3)
        reconfigure(ansible, n1)
