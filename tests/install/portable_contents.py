"""Quick checks of the RPMs and the tarball that install nothing. `tools/package --try` runs them."""
import importlib.util
import shutil
import subprocess

import pytest

import real_nodes
from project import BIN, PACKAGES, SOURCE

pytestmark = pytest.mark.manual


@pytest.fixture(scope="module")
def tree(tmp_path_factory):
    tarball, = PACKAGES.glob("troupe-*.tar.gz")
    directory = tmp_path_factory.mktemp("tarball")
    subprocess.run(["tar", "-xf", tarball, "--strip-components=1", "-C", directory], check=True)
    yield directory
    shutil.rmtree(directory)


def test_the_unpacked_tarball_forms_a_cluster_with_its_own_libraries(tree):
    with real_nodes.own_cluster(tree / "bin/troupe", tree / "sbin/trouped") as cluster:
        cluster.form()
        with open(f"/proc/{cluster['n1'].process.pid}/maps") as maps:
            assert f"{tree}/lib/troupe/libstdc++.so.6" in maps.read()


def test_the_tarball_has_units_pages_and_licences(tree):
    assert "ExecStart=/usr/local/sbin/trouped\n" in (tree / "lib/systemd/system/trouped.service").read_text()
    for name in ("lib/systemd/system/sbd.service.d/10-troupe.conf", "share/man/man1/troupe.1.gz",
                 "share/man/man8/trouped.8.gz", "share/doc/troupe/docs/guide/install.md",
                 "share/troupe/selinux/troupe.cil", "libexec/troupe/standalone/crm_mon",
                 "lib/firewalld/services/troupe.xml", "share/troupe/ansible/site.yml",
                 "share/troupe/ansible/roles/troupe/library/troupe_config.py"):
        assert (tree / name).is_file(), name
    for name in ("LICENSE", "libcaf-core*.copyright", "libstdc++6.copyright", "libcli11*", "libmnl0.copyright",
                 "libc6.copyright", "common-licenses/GPL"):
        assert list(tree.glob(f"share/licenses/troupe/{name}")), name


def test_the_rpms_have_the_same_files_and_provide_no_library(tree, folder):
    def query(option):
        return subprocess.check_output(["rpm", "--dbpath", folder, "-qp", option, *PACKAGES.glob("*.rpm")], text=True)
    files = {str(path.relative_to(tree)) for path in tree.rglob("*") if not path.is_dir()}
    packaged = {name.removeprefix("/usr/") for name in query("--list").split()}
    assert files - packaged == {"install", "share/troupe/tarball", "share/troupe/needrestart.conf"}
    assert "/etc/needrestart/conf.d/troupe.conf" in query("--configfiles").split()
    assert ".so" not in query("--provides") and "libc.so.6(GLIBC_2.34)(64bit)" in query("--requires")


def test_the_check_refuses_what_needs_a_newer_system(folder):
    spec = importlib.util.spec_from_file_location("linking", SOURCE / "packaging/portable/linking.py")
    linking = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(linking)
    subprocess.run(["gcc", "-xc", "-", "-o", folder / "new"], text=True, check=True,
                   input="#include <stdlib.h>\nint main(void) { return arc4random(); }")
    shutil.copy(BIN / "troupe-fence-sbd", folder)
    with pytest.raises(linking.PackagingError, match=r"(?s)new needs GLIBC_2\.36.*libstdc\+\+.*not bundled"):
        linking.check(folder)
