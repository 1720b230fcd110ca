#!/usr/bin/env python3
"""Builds the RPMs and the tarball from the files of the Debian packages. Called by tools/package."""
import argparse
import os
import platform
import shutil
import sys
import tempfile
from pathlib import Path

import licences
import linking
from linking import run

HERE = Path(__file__).resolve().parent
PACKAGES = ("troupe", "troupe-server", "troupe-simulator", "troupe-pacemaker-commands")
DEBIAN_ONLY = ("DEBIAN", "lintian", "changelog*", "copyright")
# Debian's path: the path on other systems.
MOVED = {"lib/systemd": "usr/lib/systemd", "usr/share/zsh/vendor-completions": "usr/share/zsh/site-functions"}
NEEDRESTART = "etc/needrestart/conf.d/troupe.conf"


def stage_files(source: Path, build: Path, stage: Path) -> None:
    """Fills one directory in `stage` for each package."""
    libraries: dict[str, Path] = {}
    for package in PACKAGES:
        root = stage / package
        shutil.copytree(source / "debian" / package, root, symlinks=True, ignore=shutil.ignore_patterns(*DEBIAN_ONLY))
        if package != "troupe":
            shutil.rmtree(root / "usr/share/doc")
        for old, new in MOVED.items():
            if (root / old).exists():
                os.renames(root / old, root / new)
        for program in linking.elf_files(root):
            if program.name != linking.RUNTIME:
                linking.relink(build, program)
                libraries |= linking.libraries_of(program)
    del libraries[linking.RUNTIME]
    linking.bundle(libraries, stage / "troupe")
    gcc = linking.compiler_version(build)
    licences.collect(libraries.values(), gcc, source, stage / "troupe/usr/share/licenses/troupe")


def make_tarball(stage: Path, tree: Path, out: Path) -> None:
    for package in PACKAGES:
        shutil.copytree(stage / package / "usr", tree, symlinks=True, dirs_exist_ok=True)
    for unit in tree.glob("lib/systemd/system/*.service"):
        text = unit.read_text().replace("=/usr/sbin/troupe", "=/usr/local/sbin/troupe")
        unit.write_text(text.replace("=/usr/libexec/troupe", "=/usr/local/libexec/troupe"))
    shutil.copy(stage / "troupe-server" / NEEDRESTART, tree / "share/troupe/needrestart.conf")
    shutil.copy(HERE / "install", tree)
    (tree / "share/troupe/tarball").write_text(tree.name + "\n")  # identifies the installed version
    linking.check(tree)
    run("tar", "--create", "--gzip", "--sort=name", "--owner=0", "--group=0", "--mode=u=rwX,go=rX",
        "--file", out / f"{tree.name}.tar.gz", tree.name, cwd=tree.parent)


def rpm_file_list(root: Path) -> str:
    lines = ["%defattr(-,root,root,-)"]
    for path in sorted(root.rglob("*")):
        name = f"/{path.relative_to(root)}"
        if name == f"/{NEEDRESTART}":
            lines.append(f"%config(noreplace) {name}")
        elif not path.is_dir():
            lines.append(f"%license {name}" if name.startswith("/usr/share/licenses/") else name)
        elif "troupe" in name or name.endswith(".service.d"):  # the other directories belong to the system
            lines.append(f"%dir {name}")
    return "\n".join(lines) + "\n"


def make_rpms(stage: Path, work: Path, out: Path, version: str, release: str) -> None:
    (work / "BUILD").mkdir(parents=True)
    for package in PACKAGES:
        (work / f"BUILD/{package}.files").write_text(rpm_file_list(stage / package))
    macros = {"_topdir": work, "_dbpath": work / "db", "troupe_stage": stage, "troupe_version": version,
              "troupe_release": release, "troupe_glibc": linking.GLIBC}
    run("rpmbuild", "-bb", *(f"--define={name} {value}" for name, value in macros.items()), HERE / "troupe.spec")
    for rpm in work.glob("RPMS/*/*.rpm"):
        shutil.copy(rpm, out)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", type=Path, help="the source tree in which dpkg-buildpackage has run")
    parser.add_argument("build", type=Path, help="the build directory with the object files")
    parser.add_argument("out", type=Path, help="the directory for the results")
    parser.add_argument("version")
    parser.add_argument("release")
    args = parser.parse_args()
    os.umask(0o022)
    with tempfile.TemporaryDirectory(prefix="troupe-package-") as directory:
        work, out = Path(directory), args.out.resolve()
        try:
            stage_files(args.source, args.build, work / "stage")
            make_tarball(work / "stage", work / f"troupe-{args.version}-{args.release}.{platform.machine()}", out)
            make_rpms(work / "stage", work / "rpm", out, args.version, args.release)
        except linking.PackagingError as error:
            sys.exit(f"tools/package: cannot build the RPMs and the tarball: {error}")


if __name__ == "__main__":
    main()
