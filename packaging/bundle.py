"""Adds the libraries, gnuplot and their licences to an unpacked wheel. dist.sh calls it with conda-forge's Python.

    bundle.py PREFIX LIBRARIES SOURCES TOOLS

PREFIX is the wheel's folder of data, with bin/synod. The other three are folders of the cache. `auditwheel repair`
does not add these libraries itself: it misses those that synod loads on demand, and it expects every system to have
GLib and X11.
"""
import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

from auditwheel.lddtree import ldd

PACKAGING = Path(__file__).resolve().parent
# These packages give only headers, or another package has their licence.
WITHOUT_LICENCE = ("libsleef-dev", "libxgboost-dev", "libarchive-dev", "libglib2.0-dev", "libgsl-dev")
OWN_CXX = "libsynod-stdc++.so.6"
ORIGINS = """\
synod's own source is under the MIT licence. The program contains GSL, which is under the GNU General Public License,
version 3 or later (GPL-3.txt). These terms therefore apply to the compiled program. The other files here are the
licences of everything that the package contains.

The source of synod, with the scripts that have built this package, is the file synod-{version}-source.tar.gz. The
source of GSL is in the files gsl_*. `./dev dist` writes both beside the packages. If you pass a package on, pass them
on too.

Lua is compiled from the archive that subprojects/lua.wrap names in synod's source.

These parts are from Debian, whose archive of snapshots keeps the source package of each version:

{debian}

These shared libraries are conda-forge's. Some are under the GNU Lesser General Public License, and you may replace them
in lib/synod/. The recipe in each conda package (info/recipe/) names its source:

{conda}
"""


def output_of(*words: object) -> str:
    return subprocess.run([str(word) for word in words], check=True, stdout=subprocess.PIPE, text=True).stdout


def needed_from(folder: Path, program: Path) -> dict[str, Path]:
    """The libraries in the folder that the program needs, directly or not, by the names under which it needs them."""
    found = ldd(program, ldpaths={"conf": [], "env": [str(folder)], "interp": []}).libraries
    return {name: (folder / name).resolve() for name in found if (folder / name).exists()}


def add_conda_licences(environment: Path, files: set[Path], licences: Path) -> list[str]:
    """Copies the licences of the packages to which the files belong, and returns a line for each package."""
    lines = []
    found = [json.loads(path.read_text()) for path in sorted(environment.glob("conda-meta/*.json"))]
    packages = {package["name"]: package for package in found}
    for name, package in packages.items():
        if files & {environment / file for file in package["files"]}:
            owner = packages["freetype"] if name == "libfreetype6" else package
            if name not in ("libgcc", "libgomp", "libstdcxx"):  # libstdc++.txt has their licence
                shutil.copytree(Path(owner["extracted_package_dir"]) / "info/licenses", licences / name)
            lines.append(f"    {name} {package['version']} {package['build']}: {package['license']}")
    return lines


def add_debian_licences(unpacked: Path, sources: Path, licences: Path) -> list[str]:
    """The same for Debian's binary and source packages."""
    versions = {}
    for package in sorted(unpacked.glob("*.deb")):
        binary, name, version = output_of(
            "dpkg-deb", "--show", "--showformat=${Package} ${source:Package} ${source:Version}", package).split()
        if binary not in WITHOUT_LICENCE:
            shutil.copyfile(unpacked / "usr/share/doc" / binary / "copyright", licences / f"{name}.txt")
            versions[name] = version
    for changelog in sorted(sources.glob("*/debian/changelog")):
        name, version = changelog.read_text().split()[:2]
        shutil.copyfile(changelog.with_name("copyright"), licences / f"{name}.txt")
        versions[name] = version.strip("()")
    for name in "Apache-2.0", "LGPL-2.1":  # Debian's files refer to these texts
        shutil.copyfile(f"/usr/share/common-licenses/{name}", licences / f"{name}.txt")
    shutil.copyfile("/usr/share/doc/libpcre2-8-0/copyright", licences / "pcre2.txt")  # conda-forge's package lacks it
    return [f"    {name}={version}" for name, version in sorted(versions.items())]


def complete_installation(prefix: Path) -> None:
    """Mends what a wheel's installation gets wrong, since it has no fixed prefix."""
    description = prefix / "share/pkgconfig/synod.pc"
    description.write_text(re.sub(r"(?m)^prefix=.*", "prefix=${pcfiledir}/../..", description.read_text()))


def main(prefix: Path, libraries: Path, sources: Path, tools: Path) -> None:
    complete_installation(prefix)
    folder = prefix / "lib/synod"
    folder.mkdir(parents=True)
    gnuplot, libarchive = libraries / "gnuplot/src/gnuplot", libraries / "libarchive/libarchive.so.13"
    environment = libraries / "conda"
    xgboost = environment / "lib/libxgboost.so"
    conda = {"libxgboost.so.0": xgboost}
    for program in gnuplot, libarchive, xgboost:
        conda |= needed_from(environment / "lib", program)
    built = {"gnuplot-program": gnuplot, libarchive.name: libarchive,
             "libsleef.so.3": next(libraries.glob("debian/usr/lib/*/libsleef.so.3"))}
    for name, path in (conda | built).items():
        shutil.copy(path, folder / name)
        output_of(tools / f"bin/{libraries.name}-conda-linux-gnu-strip", folder / name)
        output_of("patchelf", "--set-rpath", "$ORIGIN", folder / name)
    # A user's module may load the system's C++ library first, which is too old for XGBoost.
    (folder / "libstdc++.so.6").rename(folder / OWN_CXX)
    output_of("patchelf", "--set-soname", OWN_CXX, folder / OWN_CXX)
    output_of("patchelf", "--replace-needed", "libstdc++.so.6", OWN_CXX, folder / "libxgboost.so.0")
    output_of("patchelf", "--set-rpath", "$ORIGIN/../lib/synod", prefix / "bin/synod")
    shutil.copy(PACKAGING / "gnuplot.sh", folder / "gnuplot")
    shutil.copy(PACKAGING / "fonts.conf", folder)
    for font in "DejaVuSans.ttf", "DejaVuSans-Bold.ttf":
        shutil.copy(libraries / "debian/usr/share/fonts/truetype/dejavu" / font, folder)

    licences = prefix / "share/doc/synod/licences"
    licences.mkdir()
    shutil.copy(PACKAGING / "GPL-3.txt", licences)
    shutil.copyfile(PACKAGING.parent / "debian/copyright", licences / "synod.txt")
    lua_header = next(sources.parent.glob("source/subprojects/lua-*/src/lua.h")).read_text()
    (licences / "lua.txt").write_text(lua_header[lua_header.rindex("/***"):lua_header.rindex("#endif")])
    shutil.copyfile(next(tools.glob("share/licenses/gcc*/RUNTIME.LIBRARY.EXCEPTION")), licences / "libstdc++.txt")
    from_conda = {*conda.values(), environment / "lib/libarchive.a"}
    (licences / "README.txt").write_text(ORIGINS.format(
        version=prefix.parent.name.removeprefix("synod-").removesuffix(".data"),
        debian="\n".join(add_debian_licences(libraries / "debian", sources, licences)),
        conda="\n".join(add_conda_licences(environment, from_conda, licences))))


if __name__ == "__main__":
    main(*(Path(word).resolve() for word in sys.argv[1:]))
