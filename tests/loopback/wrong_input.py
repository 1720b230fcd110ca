"""Each program refuses a huge or endless wrong input with a plain message, quickly and in little memory."""
import os
import subprocess

import pytest

from project import BIN, SIM, TROUPE, TROUPED

GIB = 1 << 30
FILE = "FILE"  # stands for the input
READERS = {
    "check": [TROUPE, "check", FILE],
    "apply": [TROUPE, "apply", FILE, "--socket", "none"],
    "init": [TROUPE, "init", FILE, "--socket", "none"],
    "plan": [TROUPE, "plan", FILE, "--socket", "none"],
    "diff": [TROUPE, "diff", FILE, FILE, "--socket", "none"],
    "rehearse": [TROUPE, "rehearse", FILE, "--socket", "none"],
    "timers": [TROUPE, "timers", FILE, "--socket", "none"],
    "restore": [TROUPE, "restore", FILE, "--socket", "none"],
    "recover": [TROUPE, "recover", "--config", FILE],
    "join": [TROUPE, "join", "--token-file", FILE, "--directory", "node"],
    "simulate-cib": [TROUPE, "simulate", "--cib", FILE],
    "simulate-config": [TROUPE, "simulate", "--config", FILE],
    "import-cib": [TROUPE, "import-cib", FILE],
    "import-corosync": [TROUPE, "import-cib", "none", "--corosync", FILE],
    "import-keepalived": [TROUPE, "import-keepalived", f"n1={FILE}"],
    "trouped": [TROUPED, "--config", FILE],
    "scenario": [SIM, "plan", "--seed", "1", "--scenario", FILE],
    "storms": [SIM, "storms", FILE],
}


def limited(words, directory, stdin=subprocess.DEVNULL, megabytes=150):
    with open(words[0], "rb") as program:
        sanitized = b"__asan_init" in program.read()  # and so reserves terabytes
    memory = [] if sanitized else [f"--data={megabytes << 20}"]
    return subprocess.run(["prlimit", "--cpu=10", "--core=0", *memory, *map(str, words)], cwd=directory, stdin=stdin,
                          capture_output=True, text=True, errors="replace", timeout=60)


def refusal(words, directory, **how):
    done = limited(words, directory, **how)
    assert done.returncode in (1, 2) and 0 < len(done.stderr) < 2000, done
    assert "bug" not in done.stderr and "alloc" not in done.stderr, done
    return done.stderr


def sparse_file(path, start, size):
    path.write_bytes(start)
    os.truncate(path, size)
    return path


def with_input(words, path):
    return [word.replace(FILE, str(path)) for word in words]


@pytest.mark.parametrize("words", READERS.values(), ids=READERS)
def test_a_wrong_file(folder, words):
    for size in (250 << 20, GIB, 100 * GIB):
        dump = sparse_file(folder / "dump", b"PGDMP", size)
        assert str(dump) in refusal(with_input(words, dump), folder)
    assert "/dev/zero" in refusal(with_input(words, "/dev/zero"), folder)
    with subprocess.Popen(["yes"], stdout=subprocess.PIPE) as endless:
        assert "/dev/stdin" in refusal(with_input(words, "/dev/stdin"), folder, stdin=endless.stdout)


@pytest.mark.parametrize("reader, start", [("restore", b"troupe-backup 1 0\n"), ("import-cib", b"<cib>"),
                                           ("import-cib", b"<cib><configuration></configuration>")])
def test_a_huge_file_with_the_right_start(folder, reader, start):
    for size in (250 << 20, GIB):
        refusal(with_input(READERS[reader], sparse_file(folder / "file", start, size)), folder, megabytes=450)


def test_a_large_compressed_cib_is_recognized(folder):
    assert "gzip -d" in refusal([TROUPE, "import-cib", sparse_file(folder / "cib.gz", b"\x1f\x8b", GIB)], folder)


@pytest.mark.parametrize("words, expected", [([TROUPE, "secret", "set", "db", "--socket", "none"], "at least 65536"),
                                             ([TROUPE, "join", "-", "--directory", "node"], "token"),
                                             ([BIN / "troupe-fence-sbd"], "standard input is longer")])
def test_endless_standard_input(folder, words, expected):
    with open("/dev/zero", "rb") as zeros:
        assert expected in refusal(words, folder, stdin=zeros)


def test_an_endless_confirmation_or_key(c, folder):
    c.form()
    socket = ["--socket", c["n1"].control]
    c["n3"].kill()
    c.wait("n3 is lost", lambda: c["n1"].findings("no-fence-device", node="n3") or c["n1"].findings("node-lost"))
    dump = sparse_file(folder / "dump", b"PGDMP", GIB)
    with dump.open("rb", buffering=0) as answer:
        refusal([TROUPE, "fence", "n3", "--confirmed-off", "--reason", "test", *socket], folder, stdin=answer)
        assert 0 < answer.tell() <= 1 << 20
    assert "is longer than" in refusal([TROUPE, "backup", "new", "--passphrase-file", dump, *socket], folder)
    c["n1"].write_config(identity=f'"{dump}"')
    assert "is longer than" in refusal([TROUPED, "--config", c["n1"].folder / "node.toml"], folder)


@pytest.mark.parametrize("reader", ["check", "trouped", "scenario"])
def test_a_deep_key_after_a_quote(folder, reader):
    (folder / "deep.toml").write_text('a = { b = """x"""", ' + "a." * 200_000 + "a = 1 }\n")
    done = limited(with_input(READERS[reader], "deep.toml"), folder)
    assert done.returncode in (1, 2) and "nested deeper than 16 levels" in done.stdout + done.stderr, done
