"""packaging/repository.py with tiny packages. The tests in repositories.py install the real ones."""
import re
import shutil
import subprocess

import pytest

from package_repository import KEY, OTHER_KEY, signer
from project import SOURCE

pytestmark = pytest.mark.slow


def deb(directory, version):
    control = directory / "tree/DEBIAN/control"
    control.parent.mkdir(parents=True)
    control.write_text(f"Package: tiny\nVersion: {version}\nArchitecture: amd64\nMaintainer: a\nDescription: b\n")
    subprocess.run(["dpkg-deb", "--build", directory / "tree", directory], check=True, capture_output=True)
    return directory


@pytest.mark.skipif(not (shutil.which("apt-ftparchive") and shutil.which("gpg")), reason="needs apt-utils and gnupg")
def test_versions_accumulate_and_a_refusal_changes_nothing(folder):
    repository = folder / "repository"

    def versions(suite):
        index = repository / f"apt/dists/{suite}/main/binary-amd64/Packages"
        return sorted(re.findall(r"^Version: (.*)", index.read_text(), re.M))

    def contents():
        return {path: path.read_bytes() for path in repository.rglob("*") if path.is_file()}

    with signer(folder) as keys:
        for version, suite in (("1", "bookworm"), ("2", "bookworm"), ("3", "trixie")):
            assert keys.publish(deb(folder / version, version), repository, suite=suite).returncode == 0
        assert (versions("bookworm"), versions("trixie")) == (["1", "2"], ["3"])
        keys.must("gpg", "--verify", repository / "apt/dists/bookworm/InRelease")
        assert all(path.stat().st_mode & 0o004 for path in repository.rglob("*"))
        before, new = contents(), deb(folder / "4", "4")
        for packages, key, error in ((new, OTHER_KEY, "is signed with the key"), (new, "nobody", "0 secret keys"),
                                     (new, "troupe.invalid", "2 secret keys"), (folder, KEY, "contains no packages")):
            done = keys.publish(packages, repository, key)
            assert done.returncode == 1 and error in done.stderr and contents() == before


@pytest.mark.parametrize("arguments", ["--repository r", "--key k", "--repository build-package/r --key k"])
def test_usage_errors(arguments):
    assert subprocess.run(["tools/package", *arguments.split()], cwd=SOURCE, capture_output=True).returncode == 2
