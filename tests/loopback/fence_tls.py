"""Debian's fence agents do not send a password over plain HTTP, unless `ssl` is false."""
import shutil
import socket
from typing import Any

import pytest

from project import TROUPE, TROUPED
from real_nodes import DEADLINE, own_cluster
from restricted_nodes import config, succeeds

TLS_HANDSHAKE = b"\x16\x03"


@pytest.mark.parametrize("agent, more, begins", [("fence_vmware_rest", "", TLS_HANDSHAKE),
                                                 ("fence_rhevm", "", TLS_HANDSHAKE),
                                                 ("fence_vmware_rest", ", ssl = false", b"POST")])
def test_the_first_bytes_of_the_login(agent: str, more: str, begins: bytes) -> None:
    if not shutil.which(agent, path="/usr/sbin"):
        pytest.skip("the package fence-agents is not installed")
    c: Any
    with socket.create_server(("127.0.0.1", 0)) as server, own_cluster(TROUPE, TROUPED, names=["n1", "n2"]) as c:
        c.form()
        path = config(c, f'[fence.host]\nagent = "{agent}"\ntargets = ["n1", "n2"]\nparams = {{ ip = "127.0.0.1", '
                         f'ipport = {server.getsockname()[1]}, username = "troupe", password = "hunter2"{more} }}\n')
        path.write_text(path.read_text().replace('fencing = "off"\n', ""))
        succeeds(c["n1"], "apply", path, "--no-agents")
        server.settimeout(DEADLINE)
        with server.accept()[0] as login:  # of the device's first check
            assert login.recv(len(begins), socket.MSG_WAITALL) == begins
