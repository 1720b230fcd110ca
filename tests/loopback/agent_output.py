"""The output of a failed agent reaches `why` on any node, the log and the report, without secrets."""
import tarfile

from secret_values import executable, seal

CAUSE = 'Device "eth9" does not exist.'
AGENT = f"""#!/bin/sh
case $1 in
monitor) exit 7 ;;
start)
  seq 5000 >&2
  printf '\\033[31m%s\\033[0m\\n' '{CAUSE}' "logged in with $OCF_RESKEY_login" >&2
  echo "ocf-exit-reason:[findif] failed" >&2
  exit 6 ;;
esac
"""


def test_the_cause_outlives_its_node(loopback):
    c = loopback
    executable(c.folder / "agents/test/noisy", AGENT)
    c["n3"].write_config(**{"resource-agents": f'["{c.folder / "agents"}"]'})
    c.form()
    seal(c["n1"], "login", "planted-value")
    path = c.config()
    path.write_text(path.read_text() + '[resource.ip]\nagent = "ocf:test:noisy"\n'
                    'params = { login = { secret = "login" } }\n')
    assert c["n1"].troupe("apply", path, "--no-agents").status == 0
    c.wait("why shows the cause", lambda: CAUSE in c["n1"].troupe("why", "ip").out)
    c.wait("the log has the cause", lambda: CAUSE in c["n3"].log.read_text())
    c["n3"].kill()

    [output] = c["n1"].troupe("why", "ip", "--json").json["outputs"]
    assert (output["node"], output["exit_code"], len(output["text"].splitlines())) == ("n3", 6, 12)
    assert c["n1"].troupe("report", "--output", c.folder / "report.tar.gz").status == 0
    with tarfile.open(c.folder / "report.tar.gz") as archive:
        [report] = (archive.extractfile(m).read().decode() for m in archive if m.name.endswith("/failures.txt"))
    for text in (output["text"], report, c["n3"].log.read_text()):
        assert CAUSE in text and "planted-value" not in text and "[31m" not in text, text
