"""The daemon tests its assumption about libsodium before it starts (transport/stream_self_test.hpp)."""
import os
import subprocess

from project import TROUPED

# A libsodium whose sender makes other frames from the state that the daemon gives it.
CHANGED_PUSH = 'extern "C" int crypto_secretstream_xchacha20poly1305_push() { return -1; }'


def test_the_daemon_names_a_libsodium_that_breaks_its_streams(folder):
    library = folder / "changed.so"
    subprocess.run(["c++", "-shared", "-fPIC", "-xc++", "-", "-o", library], input=CHANGED_PUSH, text=True, check=True)
    done = subprocess.run([TROUPED, "--config", folder / "node.toml"], capture_output=True, text=True,
                          env={**os.environ, "LD_PRELOAD": str(library), "ASAN_OPTIONS": "verify_asan_link_order=0"})
    assert done.returncode == 1 and "self-test of stream encryption failed" in done.stderr, done
