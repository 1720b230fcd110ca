"""Paths of the source tree and of the build under test. TROUPE_BUILD selects another build directory."""
import os
import pathlib

SOURCE = pathlib.Path(__file__).resolve().parents[1]
BUILD = (SOURCE / os.environ.get("TROUPE_BUILD", "build")).resolve()
BIN = BUILD / "bin"
TROUPE, TROUPED, SIM = (str(BIN / name) for name in ("troupe", "trouped", "troupe-sim"))
TEST_AGENTS = SOURCE / "tests/resource.d"
PACKAGES = SOURCE / os.environ.get("TROUPE_PACKAGES", "build-package")
SCHEDULER_CASES = SOURCE / os.environ.get("TROUPE_SCHEDULER_CASES", "../shared/scheduler-cases")
RELEASED_BIN = SOURCE / os.environ.get("TROUPE_RELEASED_BIN", "build-release/084a5d7/build/bin")
LEVEL_9_BIN = SOURCE / os.environ.get("TROUPE_LEVEL_9_BIN", "build-release/43a0489/build/bin")
LEVEL_9_PACKAGES = SOURCE / os.environ.get("TROUPE_LEVEL_9_PACKAGES", "build-release/43a0489/build-package")
