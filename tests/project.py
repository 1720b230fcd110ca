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

# The releases whose data is in tests/install/released.
RELEASES = {"084a5d7": 8, "43a0489": 9, "1ec0c2d": 10, "c45f940": 11, "d214545": 12}  # commit: level
# The upgrade tests start from this release. `tools/build-release` builds it.
LAST_RELEASE = list(RELEASES)[-1]
RELEASED_BIN = SOURCE / os.environ.get("TROUPE_RELEASED_BIN", f"build-release/{LAST_RELEASE}/build/bin")
RELEASED_PACKAGES = SOURCE / os.environ.get("TROUPE_RELEASED_PACKAGES", f"build-release/{LAST_RELEASE}/build-package")
