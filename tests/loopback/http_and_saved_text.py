"""Servers that end a connection badly, and files as other editors save them."""
import contextlib
import socket
import struct
import subprocess
import threading

import pytest

from project import TROUPE
from real_nodes import DEADLINE

FORMS = {"crlf": lambda text: text.replace("\n", "\r\n").encode(), "bom": lambda text: text.encode("utf-8-sig"),
         "utf-16": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
         "no newline": lambda text: text.rstrip().encode(), "extra newline": lambda text: text.encode() + b"\n"}


def resetting_server(status):
    """It resets each connection after the headers, as a script behind inetd can."""
    return raw_server(f"HTTP/1.1 {status} Text\r\nConnection: close\r\n\r\n", reset=True)


@contextlib.contextmanager
def raw_server(reply, reset):
    """Yields its URL."""
    def serve():
        with contextlib.suppress(OSError):
            while True:
                with listener.accept()[0] as connection:
                    request = b""
                    while not request.endswith(b"}" if request.startswith(b"POST") else b"\r\n\r\n"):
                        request += connection.recv(65536) or b"}\r\n\r\n"
                    connection.sendall(reply.encode())
                    if reset:
                        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=serve, daemon=True).start()
        yield f"http://127.0.0.1:{listener.getsockname()[1]}/"
        listener.shutdown(socket.SHUT_RDWR)


def apply(c, sections):
    path = c.config()
    path.write_text(path.read_text() + sections)
    answer = c["n1"].troupe("apply", path, "--no-agents")
    assert answer.status == 0, answer


def run(*words, **options):
    return subprocess.run([TROUPE, *words], capture_output=True, timeout=DEADLINE, **options)


def test_the_http_status_decides(loopback):
    c = loopback
    c.form()
    with resetting_server(200) as good, resetting_server(401) as denied, resetting_server(503) as down:
        apply(c, f'[resource.api]\nagent = "ocf:heartbeat:Dummy"\nparams.state = "{c.folder}/api"\n'
                 f'check.http = "{good}"\n[[location]]\nresource = "api"\nwhere = "node != n1"\n'
                 'score = "-infinity"\nlook = false\n'
                 + "".join(f'[alert.{name}]\nurl = "{url}"\n' for name, url in zip("abc", (good, denied, down))))
        c.wait("api runs", lambda: [h["phase"] for h in c["n1"].status()["cluster"]["holders"]] == ["running"])
        results = c["n1"].troupe("alert", "test", "--json").json
    assert [each["why"].partition(":")[0] for each in results] == ["", "HTTP status 401", "HTTP status 503"]


def test_an_error_status_without_the_end_of_the_headers_fails_the_check(loopback):
    c = loopback
    c.form()
    with raw_server("HTTP/1.1 503 Service Unavailable\n", reset=False) as url:
        apply(c, '[resource.api]\nagent = "ocf:heartbeat:Dummy"\nstart.timeout = "1s"\n'
                 f'params.state = "{c.folder}/api"\ncheck.http = "{url}"\n[[location]]\nresource = "api"\n'
                 'where = "node != n1"\nscore = "-infinity"\nlook = false\n')
        c.wait("the check has failed", lambda: "failed: status 503" in c["n1"].troupe("why", "api").out)


@pytest.mark.slow
def test_secrets_passphrases_and_backups_in_every_form(loopback):
    c = loopback
    c.form()
    daemon = ("--socket", c["n1"].control)
    backup, copy, passphrase = (c.folder / name for name in ("backup", "copy", "passphrase"))
    passphrase.write_text("a long passphrase\n")
    assert run("secret", "set", "db", *daemon, input=b"Correct-horse9\n").returncode == 0
    assert run("backup", backup, "--passphrase-file", passphrase, *daemon).returncode == 0
    for name, saved in FORMS.items():
        done = run("secret", "set", "db", *daemon, input=saved("Correct-horse9\n"))
        assert (done.returncode, done.stderr) == (0, b""), name
        copy.write_bytes(saved(backup.read_text()))
        passphrase.write_bytes(saved("a long passphrase\n"))
        answer = c["n1"].troupe("restore", copy, "--passphrase-file", passphrase, "--dry-run", "--json")
        assert answer.status == 0 and answer.json["secrets_set"] == [], (name, answer)  # the value is the same
    for ambiguous in (b"Correct-horse9 \n", b"Correct-horse9\nsecond line\n"):
        assert b"warning" in run("secret", "set", "db", *daemon, input=ambiguous).stderr


@pytest.mark.parametrize("form", FORMS)
def test_files_without_a_daemon(tmp_path, form):
    keepalived = "\nvrrp_instance V {\ninterface eth0\nvirtual_router_id 5\nvirtual_ipaddress {\n192.0.2.9/24\n}\n}\n"
    cib = '<cib><configuration>\n<nodes><node id="1" uname="n1"/></nodes></configuration></cib>\n'
    (tmp_path / "cib").write_text(cib)
    cluster = run("import-cib", tmp_path / "cib").stdout.decode()

    def result(words, content):
        (tmp_path / "file").write_bytes(content)
        done = run(*words, cwd=tmp_path)
        return done.returncode, [line for line in done.stdout.splitlines() if not line.startswith(b"#")]

    for words, text in ((["check", "file"], cluster), (["import-cib", "file"], cib),
                        (["import-cib", "cib", "--corosync", "file"], "totem {\ntoken: 5000\n}\n"),
                        (["import-keepalived", "n1=file"], keepalived)):
        clean = result(words, text.encode())
        assert clean[0] == 0 and result(words, FORMS[form](text)) == clean, words
