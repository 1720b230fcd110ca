"""Collects the licences of the bundled code from the Debian packages that it came from."""
import re
import shutil
from collections.abc import Iterable
from pathlib import Path

from linking import PackagingError, run

HEADER_ONLY = ("libcli11-dev", "nlohmann-json3-dev")
GLIBC = "libc6"  # only in libexec/troupe/standalone
COMMON = Path("/usr/share/common-licenses")
INTRODUCTION = """Troupe is licensed under Apache-2.0 (LICENSE). It includes code from the Debian packages below.
PACKAGE.copyright has the terms of each, and common-licenses/ has the texts that those files refer to.
Get the source code with `apt-get source SOURCE=VERSION` on Debian 12.
libstdc++ and libgcc_s are those of the compiler, GCC {gcc}. Their source code is at https://gcc.gnu.org/,
and their terms are in libstdc++6.copyright. The code of all libraries is unchanged.

PACKAGE SOURCE=VERSION
"""


def package_of(library: Path) -> str:
    # dpkg may know the file under /lib or under /usr/lib.
    return run("dpkg-query", "--search", "*" + str(library).removeprefix("/usr")).partition(":")[0]


def collect(libraries: Iterable[Path], gcc: str, source: Path, target: Path) -> None:
    (target / COMMON.name).mkdir(parents=True)
    shutil.copy(source / "LICENSE", target)
    packages = sorted({*map(package_of, libraries), *HEADER_ONLY, GLIBC})
    for package in (*packages, "libstdc++6"):
        terms = Path("/usr/share/doc") / package / "copyright"
        if not terms.exists():
            raise PackagingError(f"{terms} is missing. Remove dpkg's path-exclude for it, and reinstall {package}.")
        shutil.copyfile(terms, target / f"{package}.copyright")
        for name in re.findall(r"common-licenses/([\w.-]*\w)", terms.read_text(encoding="utf-8")):
            shutil.copyfile(COMMON / name, target / COMMON.name / name)
    (target / "README").write_text(INTRODUCTION.format(gcc=gcc) + run(
        "dpkg-query", "--show", "--showformat=${Package} ${source:Package}=${source:Version}\n", *packages))
