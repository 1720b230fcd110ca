"""Alerts whose URL or parameters are secrets, with real daemons on loopback."""
import contextlib
from typing import Any

from alerts import Hook
from restricted_nodes import RESTRICTED, apply, form, readers, succeeds
from secret_values import executable, seal

LIGHT = RESTRICTED + "light = true\n"
WEBHOOK = '[alert.chat]\nurl = { secret = "url" }\nparams.X-Token = { secret = "token" }\nevents = ["attribute"]\n'
TOKEN = 'MARK "quoted" \\'


def test_a_light_node_does_not_get_the_secrets_of_an_alert(c: Any) -> None:
    form(c, n3=LIGHT)
    n1, log = c["n1"], c.folder / "log"
    executable(c.folder / "alert", f'#!/bin/sh\nprintf "%s\\n" "$KEY" >>{log}\n')
    with contextlib.ExitStack() as stack:
        hook = stack.enter_context(Hook())
        stack.callback(hook.shutdown)
        seal(n1, "url", f"http://127.0.0.1:{hook.server_address[1]}/MARK", readers=2)
        apply(c, WEBHOOK + f'[alert.file]\nprogram = "{c.folder}/alert"\nparams.KEY = {{ secret = "token" }}\n'
              'events = ["attribute"]\n', n3=LIGHT)
        succeeds(n1, "attribute", "set", "n1", "a", "1")
        c.wait("both alerts fail", lambda: len(n1.findings("alert-failing")) == 2)
        assert (hook.told, log.exists()) == ([], False), "nothing is sent without its secret"
        seal(n1, "token", TOKEN, readers=2)
        c.wait("both alerts are sent", lambda: hook.told and log.exists() and log.read_text())
        assert (hook.told[0][0], log.read_text().splitlines()[0]) == (TOKEN, TOKEN)
        succeeds(n1, "alert", "test")
        assert (TOKEN, "test") in [(token, body["event"]) for token, body in hook.told]
    assert readers(c, "url") == readers(c, "token") == ["n1", "n2"]
    assert "MARK" not in c["n3"].troupe("config").out + "".join(n.log.read_text() for n in c)
    assert "used by alert chat" in n1.troupe("secret", "remove", "url").err


def test_a_witness_gets_them_for_its_quorum_alerts(c: Any) -> None:
    witness = RESTRICTED + "witness = true\n"
    form(c, n3=witness)
    with contextlib.ExitStack() as stack:
        hook = stack.enter_context(Hook())
        stack.callback(hook.shutdown)
        for name in ("url", "other"):
            seal(c["n1"], name, f"http://127.0.0.1:{hook.server_address[1]}/{name}", readers=2)
        succeeds(c["n1"], "alert", "add", "chat", "url=secret:url", "events=node")
        c.wait("the witness has the URL", lambda: c["n3"].troupe("alert", "test").status == 0)
        assert readers(c, "other") == ["n1", "n2"]
        for name in ("n1", "n2"):
            c[name].kill()
        c.wait("the witness reports the loss of quorum",
               lambda: ("quorum-lost", "n3") in [(body["event"], body["node"]) for _, body in hook.told])
