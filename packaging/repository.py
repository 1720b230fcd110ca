#!/usr/bin/env python3
"""Adds packages to a signed apt and dnf repository. Called by `tools/package --repository`.

DIRECTORY gets the public key (troupe.asc), apt/ and rpm/. Earlier versions stay, so that a node can be downgraded."""
import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


class RepositoryError(Exception):
    pass


def run(*command: str | Path, cwd: Path | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, text=True, capture_output=True)
    if done.returncode != 0:
        raise RepositoryError(f"{command[0]} failed:\n{done.stderr.strip()}")
    return done.stdout


def fingerprints(*listing: str | Path) -> list[str]:
    """The primary keys that gpg lists with these arguments."""
    rows = [line.split(":") for line in run("gpg", "--batch", "--with-colons", *listing).splitlines()]
    return [row[9] for above, row in zip(rows, rows[1:]) if above[0] in ("pub", "sec") and row[0] == "fpr"]


def signing_key(name: str, directory: Path) -> str:
    try:
        found = fingerprints("--list-secret-keys", "--", name)
    except RepositoryError:
        found = []
    if len(found) != 1:
        raise RepositoryError(f"gpg has {len(found)} secret keys that match '{name}'. "
                              "Give a fingerprint from `gpg --list-secret-keys`.")
    published = directory / "troupe.asc"
    if published.exists() and (old := fingerprints("--show-keys", published)) != found:
        raise RepositoryError(f"{directory} is signed with the key {', '.join(old)}, and its users would reject "
                              "another. Use that key, or a new directory.")
    return found[0]


def sign(key: str, mode: str, path: Path, signature: Path) -> None:
    run("gpg", "--yes", "--armor", "--digest-algo", "SHA256", "--local-user", key, "--output", signature, mode, path)


def add_debs(debs: list[Path], root: Path, suite: str, key: str) -> None:
    pool, dist = Path("pool", suite), root / "dists" / suite
    (root / pool).mkdir(parents=True, exist_ok=True)
    for deb in debs:
        shutil.copyfile(deb, root / pool / deb.name)
    architectures = sorted({deb.stem.rpartition("_")[2] for deb in (root / pool).glob("*.deb")})
    with tempfile.TemporaryDirectory() as name:
        work = Path(name)
        for architecture in architectures:
            index = work / f"main/binary-{architecture}/Packages"
            index.parent.mkdir(parents=True)
            index.write_text(run("apt-ftparchive", "--arch", architecture, "packages", pool, cwd=root))
        fields = {"Origin": "Troupe", "Label": "Troupe", "Suite": suite, "Codename": suite, "Components": "main",
                  "Architectures": " ".join(architectures)}
        options = [f"-oAPT::FTPArchive::Release::{field}={value}" for field, value in fields.items()]
        (work / "Release").write_text(run("apt-ftparchive", *options, "release", work))
        sign(key, "--clearsign", work / "Release", work / "InRelease")
        publish(work, dist)


def add_rpms(rpms: list[Path], root: Path, key: str) -> None:
    with tempfile.TemporaryDirectory() as name:
        work = Path(name)
        # Debian's rpm looks for gpg under another name.
        run("rpmsign", "--addsign", f"--define=_gpg_name {key}", f"--define=__gpg {shutil.which('gpg')}",
            "--define=_gpg_digest_algo sha256", f"--dbpath={work}/db", *(shutil.copy(rpm, work) for rpm in rpms))
        root.mkdir(parents=True, exist_ok=True)
        for rpm in rpms:
            shutil.copyfile(work / rpm.name, root / rpm.name)
        run("createrepo_c", "--no-database", "--general-compress-type=gz", "--outputdir", work, root)
        sign(key, "--detach-sign", work / "repodata/repomd.xml", work / "repodata/repomd.xml.asc")
        publish(work / "repodata", root / "repodata")


def publish(signed: Path, target: Path) -> None:
    """Replaces an index only after the new one is signed, so that a wrong passphrase leaves the repository usable."""
    if target.exists():
        shutil.rmtree(target)
    shutil.copytree(signed, target)
    target.chmod(0o755)  # a temporary directory is private


def add(packages: Path, directory: Path, suite: str, key: str) -> None:
    debs, rpms = sorted(packages.glob("*.deb")), sorted(packages.glob("*.rpm"))
    if not debs and not rpms:
        raise RepositoryError(f"{packages} contains no packages. Run tools/package.")
    if debs:
        add_debs(debs, directory / "apt", suite, key)
    if rpms:
        add_rpms(rpms, directory / "rpm", key)
    (directory / "troupe.asc").write_text(run("gpg", "--armor", "--export-options=export-minimal", "--export", key))
    print(f"Added {len(debs)} Debian packages for {suite} and {len(rpms)} RPMs to {directory}, signed with {key}.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directory", type=Path, metavar="DIRECTORY")
    parser.add_argument("--key", required=True, help="a secret key of gpg: its fingerprint or e-mail address")
    parser.add_argument("--add", nargs=2, metavar=("PACKAGES", "SUITE"),
                        help="a directory with packages, and their Debian release; without it, only check the key")
    args = parser.parse_args()
    os.umask(0o022)  # a web server must read the files
    try:
        key = signing_key(args.key, args.directory)
        if args.add:
            add(Path(args.add[0]), args.directory.resolve(), args.add[1], key)
    except (RepositoryError, OSError) as error:
        sys.exit(f"tools/package: cannot write the repository: {error}")


if __name__ == "__main__":
    main()
