#!/usr/bin/python
"""Ansible module: installs Debian packages, RPMs or the tarball from files, unless those versions are installed.

The packages require each other's exact version, so they are installed in one transaction.
"""
import tempfile
from pathlib import Path
from typing import Any, List

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import]

TARBALL_VERSION = Path("/usr/local/share/troupe/tarball")
RPM_INSTALLERS = (["dnf", "--assumeyes", "install"],
                  ["zypper", "--non-interactive", "install", "--allow-unsigned-rpm"],
                  ["rpm", "--upgrade", "--replacepkgs"])


def output(module: Any, *command: str) -> str:
    return str(module.run_command(list(command), check_rc=True)[1])


def is_installed(module: Any, file: str) -> bool:
    if file.endswith(".deb"):
        name, version = output(module, "dpkg-deb", "--show", file).split()
        found = module.run_command(["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Version}", name])[1]
        return bool(found == "installed " + version)
    if file.endswith(".rpm"):
        return bool(module.run_command(["rpm", "-q", output(module, "rpm", "-qp", file).strip()])[0] == 0)
    version = output(module, "tar", "-xOf", file, "--wildcards", "*/share/troupe/tarball")
    return TARBALL_VERSION.exists() and TARBALL_VERSION.read_text() == version


def install(module: Any, files: List[str]) -> str:
    if files[0].endswith(".deb"):
        return output(module, "apt-get", "--quiet", "--yes", "--no-remove", "-o", "DPkg::Lock::Timeout=120",
                      "install", *files)
    if files[0].endswith(".rpm"):
        return output(module, *next(each for each in RPM_INSTALLERS if module.get_bin_path(each[0])), *files)
    with tempfile.TemporaryDirectory(dir="/usr/local") as unpacked:  # /tmp and /var may be mounted noexec
        output(module, "tar", "-xf", files[0], "--strip-components=1", "-C", unpacked)
        return output(module, unpacked + "/install")


def main() -> None:
    module = AnsibleModule({"directory": {"type": "path", "required": True},
                            "files": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True)
    module.run_command_environ_update = {"DEBIAN_FRONTEND": "noninteractive"}
    directory = Path(module.params["directory"])
    files = [str(directory / name) for name in module.params["files"]]
    suffixes = [Path(file).suffix for file in files]
    if set(suffixes) not in ({".deb"}, {".rpm"}) and suffixes != [".gz"]:
        module.fail_json(msg="troupe_package_files is invalid. List only .deb files, only .rpm files, or one .tar.gz.")
    changed = not all(is_installed(module, file) for file in files)
    if module.check_mode or not changed:
        module.exit_json(changed=changed)
    text = install(module, files)
    for cached in directory.glob("troupe*"):
        if str(cached) not in files:
            cached.unlink()
    module.exit_json(changed=True, stdout=text)


if __name__ == "__main__":
    main()
