"""Signed repositories with throw-away keys, and a lab machine that serves one."""
import contextlib
import os
import shutil
import subprocess

from lab.waiting import wait_for
from package_machines import APT
from project import SOURCE
from services.manual import page_blocks

KEY, OTHER_KEY = "right@troupe.invalid", "other@troupe.invalid"


class Signer:
    def __init__(self, home):
        self.environment = {**os.environ, "GNUPGHOME": str(home)}

    def run(self, *command):
        return subprocess.run(command, env=self.environment, text=True, capture_output=True, stdin=subprocess.DEVNULL)

    def must(self, *command):
        done = self.run(*command)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def publish(self, packages, directory, key=KEY, suite="bookworm"):
        return self.run(SOURCE / "packaging/repository.py", directory, "--key", key, "--add", packages, suite)

    def public_key(self, key):
        return self.must("gpg", "--armor", "--export", key)


@contextlib.contextmanager
def signer(directory):
    (directory / "gnupg").mkdir(mode=0o700)
    made = Signer(directory / "gnupg")
    try:
        for key in (KEY, OTHER_KEY):
            made.must("gpg", "--batch", "--passphrase=", "--quick-generate-key", key, "rsa3072", "sign", "never")
        yield made
    finally:
        made.run("gpgconf", "--kill", "all")


class Server:
    def __init__(self, machine, keys):
        self.keys, self.url, self.directory = keys, f"http://{machine.address}/troupe", machine.folder / "repository"
        self.machine = machine
        machine.must("mkdir -p /srv/troupe; systemd-run python3 -m http.server --directory /srv 80")
        wait_for("the web server listens", lambda: machine.must("ss -Hlt sport = 80"))

    def publish(self, packages):
        done = self.keys.publish(packages, self.directory)
        assert done.returncode == 0, done.stderr
        shutil.copytree(self.directory, self.machine.path("/srv/troupe"), dirs_exist_ok=True, copy_function=shutil.copy)

    def prepare(self, client):
        """Leaves this server as the only one that apt asks. Debian's lists and downloaded packages stay usable."""
        client.path("/etc/apt/apt.conf.d/zz-test").write_text(
            'APT::Get::Assume-Yes "true";\nAPT::Get::List-Cleanup "false";\nAcquire::http::Proxy "DIRECT";\n'
            f'Acquire::http::Proxy::{self.machine.address} "DIRECT";\n')
        client.must(f"{APT} install curl")
        client.path("/usr/local/bin/apt").write_text(
            '#!/bin/sh\n[ "$1" != update ] || set -- -o Dir::Etc::SourceList=/dev/null "$@"\n'
            'DEBIAN_FRONTEND=noninteractive exec /usr/bin/apt "$@"\n')
        client.must("chmod +x /usr/local/bin/apt")

    def instructions(self, heading):
        block, = page_blocks(SOURCE / "docs/guide/install.md", heading)
        return block.replace("https://example.com/troupe", self.url)
