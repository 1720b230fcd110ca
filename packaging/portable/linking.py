"""Links the objects of a build for an older glibc, bundles their libraries, and checks the symbol versions."""
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

GLIBC = "2.34"  # RHEL 9
# The newest symbol version of each family that the target system must have.
NEWEST = {"GLIBC": GLIBC, "GCC": "7.0.0"}
SYSTEM_LIBRARY = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|gcc_s))\.so\.\d+")
LIBRARIES = Path("usr/lib/troupe")
RUNTIME = "libstdc++.so.6"  # the Debian packages already have it in LIBRARIES
STANDALONE = "libexec/troupe/standalone/lib/*"  # brings its own glibc, so it runs anywhere as it is


class PackagingError(Exception):
    pass


def run(*command: str | Path, cwd: Path | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, env={**os.environ, "LC_ALL": "C"}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode != 0:
        raise PackagingError(f"{command[0]} failed:\n{done.stdout[-4000:]}")
    return done.stdout


def elf_files(root: Path) -> list[Path]:
    """The programs and libraries that use the system's glibc."""
    return [path for path in sorted(root.rglob("*"))
            if path.is_file() and not path.is_symlink() and not path.match(STANDALONE)
            and path.read_bytes().startswith(b"\x7fELF")]


def link_command(build: Path, name: str) -> list[str]:
    return shlex.split(run("ninja", "-t", "commands", "-s", f"bin/{name}", cwd=build))


def compiler_version(build: Path) -> str:
    return run(link_command(build, "trouped")[0], "-dumpfullversion").strip()


def relink(build: Path, program: Path) -> None:
    """Replaces `program`. Nothing is written to `build`."""
    command = link_command(build, program.name)
    command[command.index("-o") + 1] = str(program)
    # Packed relocations need glibc 2.36. DT_RPATH, unlike DT_RUNPATH, also applies to the libraries' own dependencies.
    run(*(word for word in command if "pack-relative-relocs" not in word), "-Wl,--strip-debug",
        "-Wl,--disable-new-dtags", cwd=build)


def libraries_of(program: Path) -> dict[str, Path]:
    """The libraries that `program` loads on this machine, without those that every target system has."""
    found = re.findall(r"^\t(\S+) => (/.*) \(0x", run("ldd", program), re.MULTILINE)
    return {name: Path(path).resolve() for name, path in found if not SYSTEM_LIBRARY.fullmatch(name)}


def bundle(libraries: dict[str, Path], root: Path) -> None:
    for name, path in libraries.items():
        shutil.copyfile(path, root / LIBRARIES / name)


def numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]


def too_new(path: Path) -> list[str]:
    """The symbol versions that `path` needs and the oldest supported system lacks."""
    needs = run("objdump", "--private-headers", path).partition("Version References:")[2]
    return sorted({f"{family}_{version}" for family, version in re.findall(r" (GLIBC|GCC)_(\S+)", needs)
                   if not version[0].isdigit() or numbers(version) > numbers(NEWEST[family])})


def check(prefix: Path) -> None:
    """Refuses an installed tree that would not load on the oldest supported system."""
    problems = []
    bundled = (prefix / LIBRARIES.relative_to("usr")).resolve()
    for path in elf_files(prefix):
        problems += [f"{path.name} needs {version}" for version in too_new(path)]
        if path.parent.resolve() != bundled:
            problems += [f"{path.name} loads {library}, which is not bundled"
                         for library in libraries_of(path).values() if library.parent != bundled]
            problems += [f"{path.name}: {line.strip()}" for line in run("ldd", "-r", path).splitlines()
                         if re.search("undefined symbol|not found|not defined", line)]
    if problems:
        raise PackagingError(f"the programs would not run on glibc {GLIBC}:\n  " + "\n  ".join(problems) +
                             "\nFind the symbols with `objdump -T`, and avoid them.")
